import { msToUs } from '../../kernel/units.ts';
import { OWNER, type Calls, type Outcome, type Task, type Work } from './application-state.ts';
import { sendQuery } from './database-calls.ts';
import { executionException } from './exceptions.ts';
import { POOL_THREADS, type PoolEffect } from './statements.ts';

/** `Simplified:` the heap is full once this many tasks are unfinished. The pool's queue is unbounded. */
const MAX_TASKS = 1000;

/** The calls of a fixed thread pool, whose tasks check an order for fraud and then bill it if it has no bill. */
export const POOL_CALLS: Calls<PoolEffect> = {
  start(work, { call }) {
    const { pool, variables } = work.state;
    if (call === 'awaitTasks') return awaitTasks(work);
    if (call === 'newTasks') work.state.pool = { ...pool, listId: pool.listId + 1, exception: null };
    else if (pool.tasks.length >= MAX_TASKS) return { error: 'OutOfMemoryError', message: 'Java heap space' };
    else {
      const listId = call === 'submitAndKeep' ? pool.listId : null;
      const task: Task = { order: variables.order, listId, thread: null, checkedUs: Infinity };
      work.state.pool = { ...pool, tasks: [...pool.tasks, task] };
      startQueuedTasks(work);
    }
    return 'next';
  },
  resume: awaitTasks,
};

function awaitTasks({ state: { pool } }: Work): Outcome {
  if (pool.exception !== null) return executionException(pool.exception);
  return pool.tasks.some(({ listId }) => listId === pool.listId) ? 'blocked' : 'next';
}

/** Advances each thread of the pool. */
export function runPool(work: Work): void {
  for (const task of work.state.pool.tasks.slice(0, POOL_THREADS)) {
    const { thread, order, listId, checkedUs } = task;
    if (thread === null) continue;
    if (checkedUs <= work.scope.context.nowUs) {
      sendQuery(work, thread, { op: 'insert', table: 'bills', order, onDuplicate: 'ignore' });
      replaceTask(work, task, [{ ...task, checkedUs: Infinity }]);
    }
    const result = checkedUs === Infinity ? work.resultFor(thread) : null;
    if (result === null) continue;
    replaceTask(work, task, []);
    const { pool } = work.state;
    if (listId === pool.listId) work.state.pool = { ...pool, exception: pool.exception ?? result.exception };
  }
  startQueuedTasks(work);
}

/** Gives the oldest tasks a thread, so the running ones are always at the front. */
function startQueuedTasks(work: Work): void {
  const { state, scope } = work;
  for (const task of state.pool.tasks.slice(0, POOL_THREADS)) {
    if (task.thread !== null) continue;
    const busy = state.pool.tasks.slice(0, POOL_THREADS).map((one) => one.thread);
    let thread = 1;
    while (busy.includes(thread)) thread++;
    const checkedUs = scope.context.nowUs + msToUs(state.config.spec.workMs);
    scope.effects.push({ type: 'setTimer', owner: OWNER, name: `thread-${thread}`, atUs: checkedUs });
    replaceTask(work, task, [{ ...task, thread, checkedUs }]);
  }
}

function replaceTask({ state }: Work, task: Task, replacement: readonly Task[]): void {
  state.pool = { ...state.pool, tasks: state.pool.tasks.flatMap((one) => (one === task ? replacement : [one])) };
}
