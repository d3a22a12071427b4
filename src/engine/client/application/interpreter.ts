import { required } from '../../kernel/assert.ts';
import type { ClientException } from '../consumer/state/application-state.ts';
import { hasIncompleteBatches } from '../producer/accumulator.ts';
import { isDue, wakeAfter, type ApplicationState, type Calls, type Outcome, type Work } from './application-state.ts';
import { closingLine, enclosingLines } from './compile.ts';
import { CONSUMER_CALLS } from './consumer-calls.ts';
import { DATABASE_CALLS } from './database-calls.ts';
import { exceptionName, isCaughtBy } from './exceptions.ts';
import { PRODUCER_CALLS } from './producer-calls.ts';
import { isExecutable, statementOf, type Program, type Statement, type StatementEffect } from './statements.ts';
import { THREAD_CALLS } from './thread-calls.ts';
import { POOL_CALLS } from './thread-pool.ts';

const CALLS: Readonly<Record<StatementEffect['on'], Calls<StatementEffect>>> = {
  thread: THREAD_CALLS,
  consumer: CONSUMER_CALLS,
  producer: PRODUCER_CALLS,
  database: DATABASE_CALLS,
  pool: POOL_CALLS,
};

/** Runs the main thread. One step finishes at most one line. */
export function runMainThread(work: Work): void {
  const { config, line, isBlocked } = work.state;
  if (!isBlocked && !isDue(work)) return;
  const { effect } = statementAt(config.spec.program, line);
  const outcome = isBlocked ? CALLS[effect.on].resume(work, effect) : CALLS[effect.on].start(work, effect);
  work.state.isBlocked = outcome === 'blocked';
  if (outcome !== 'blocked') finishLine(work, outcome);
}

function finishLine(work: Work, outcome: Exclude<Outcome, 'blocked'>): void {
  const { line, config } = work.state;
  const { program } = config.spec;
  if (typeof outcome === 'object') return throwException(work, outcome);
  if (outcome === 'next') return goTo(work, line + 1);
  if (outcome === 'skipBlock') return goTo(work, closingLine(program, line) + 1);
  const loop = enclosingLines(program, line).find((one) => statementAt(program, one).block === 'loop');
  const end = closingLine(program, required(loop, 'a loop around continue and break'));
  goTo(work, outcome === 'continue' ? end : end + 1);
}

/** Moves the program counter to a line, or past it to the next one that can run. The end of the program ends the JVM. */
export function goTo(work: Work, target: number): void {
  const { state, scope } = work;
  const { program } = state.config.spec;
  const name = program[target - 1];
  if (name === undefined) {
    scope.effects.push({ type: 'exit', code: 0, reason: 'main() returned' });
    return;
  }
  if (isExecutable(name)) return reachLine(work, target, 'fromAbove');
  if (name !== 'end') return goTo(work, closingLine(program, target) + 1);
  const opener = required(enclosingLines(program, target)[0], 'a block to close');
  if (statementAt(program, opener).block === 'loop') reachLine(work, opener, 'fromItsBody');
  else goTo(work, target + 1);
}

function reachLine(work: Work, line: number, from: 'fromAbove' | 'fromItsBody'): void {
  const { state, scope } = work;
  state.line = line;
  state.isRepeating = from === 'fromItsBody';
  wakeAfter(work, state.config.lineUs);
  const client = state.config.consumer.clientId;
  scope.effects.push({
    type: 'trace',
    event: { type: 'LineReached', client, line, order: currentOrder(state), isIdle: isIdle(state) },
  });
}

function throwException(work: Work, exception: ClientException): void {
  const { line, config } = work.state;
  const { program } = config.spec;
  const [error, message] = [exceptionName(exception.error), exception.message];
  const handler = enclosingLines(program, line)
    .filter((one) => statementAt(program, one).block === 'try')
    .map((one) => closingLine(program, one))
    .find((one) => isCaughtBy(required(statementAt(program, one).catches, 'a catch after a try'), error));
  const client = config.consumer.clientId;
  work.scope.effects.push({
    type: 'trace',
    event: { type: 'ExceptionThrown', client, line, error, message, isCaught: handler !== undefined },
  });
  if (handler === undefined) work.scope.effects.push({ type: 'exit', code: 1, reason: `${error}: ${message}` });
  else goTo(work, handler + 1);
}

/** Returns the order of the innermost loop over records or orders around the current line, or null. */
export function currentOrder({ config, line, variables }: ApplicationState): string | null {
  const { program } = config.spec;
  for (const opener of enclosingLines(program, line)) {
    const { declares } = statementAt(program, opener);
    if (declares === 'record') return variables.records[variables.recordIndex]?.value ?? null;
    if (declares === 'order') return variables.order;
  }
  return null;
}

/** Returns whether the application only waits for new records or orders. */
export function isIdle({ foundNothing, pool, producer }: ApplicationState): boolean {
  return foundNothing && pool.tasks.length === 0 && !hasIncompleteBatches(producer);
}

function statementAt(program: Program, line: number): Statement {
  return statementOf(required(program[line - 1], 'a line of the program'));
}
