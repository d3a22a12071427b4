import { expect, test } from 'vitest';
import { exerciseRun, type ExerciseRun } from '../../testing/exercise-run.ts';
import { findingsOf, orderCount } from './findings.ts';

function findings(run: ExerciseRun, logs = run.logs()): readonly string[] {
  const { orders = [], newOrders = [] } = run.resolved.scenario.cluster.database ?? {};
  const scene = { exercise: run.exercise, view: run.view(), logs, initialOrders: [...orders, ...newOrders] };
  return findingsOf(scene).map(({ kind, order, isAllowed }) => `${kind} ${order}${isAllowed ? ', allowed' : ''}`);
}

/** Returns every finding that appears in the next seconds. */
function findingsWithin(run: ExerciseRun, seconds: number): readonly string[] {
  const seen = Array.from({ length: seconds * 10 }, () => {
    run.playTo(run.world.nowUs / 1000 + 100);
    return findings(run);
  });
  return [...new Set(seen.flat())];
}

function crashBefore(run: ExerciseRun, line: number): void {
  run.issue({ type: 'crashAtLine', client: run.exercise.client, line });
  run.playToEvent('CrashedAtLine');
}

test.each(['code-bill-once', 'code-thread-pool', 'code-ignored-error', 'code-outbox', 'code-reordering'])(
  'finds nothing while the starting code of %s still holds its orders',
  (id) => expect(findingsWithin(exerciseRun(id), 30)).toEqual([]),
);

test('finds the orders that a crash loses after their offsets were committed', () => {
  const run = exerciseRun('code-bill-once');
  run.playToEvent('RowInserted');
  crashBefore(run, 8);
  expect(findings(run)).toEqual(['missing order #1036', 'missing order #1037']);
});

test('does not miss an order whose insert outlives its process', () => {
  const run = exerciseRun('code-bill-once');
  run.playToEvent('LineReached', { line: 7 });
  while (run.instance().execution?.isBlocked !== true) run.playTo(run.world.nowUs / 1000 + 1);
  run.issue({ type: 'killProcess', machine: 'consumer-1' });
  expect(findingsWithin(run, 2)).toEqual(['missing order #1036', 'missing order #1037']);
});

test('allows the second bill of a goal that asks for at least one', () => {
  const run = exerciseRun('code-commit-first', ({ solution }) => solution);
  run.playToEvent('RowInserted');
  crashBefore(run, 7);
  expect(findingsWithin(run, 25)).toEqual(['duplicate order #1035, allowed']);
});

test('does not count the records of an aborted transaction as duplicates', () => {
  const run = exerciseRun('code-read-process-write', ({ solution }) => solution);
  crashBefore(run, run.exercise.solution.program.indexOf('commitTransaction') + 1);
  expect(findingsWithin(run, 45)).toEqual([]);
  expect(run.logs().flatMap(({ records }) => records.map(({ control }) => control))).toContain('ABORT');
});

test('misses the orders of a program that has ended, but only in a log that it has read', () => {
  const run = exerciseRun('code-exit-early');
  run.playToEvent('ProcessExited');
  expect(findingsWithin(run, 3)).toContain('missing order #1040');
  expect(findings(run, [])).toEqual([]);
});

test('misses a stored order after a crash only if the outbox does not have it', () => {
  const direct = exerciseRun('code-outbox');
  crashBefore(direct, 5);
  expect(findings(direct)).toEqual(['missing order #1035']);
  const withOutbox = exerciseRun('code-outbox', ({ solution }) => solution);
  crashBefore(withOutbox, withOutbox.exercise.solution.program.indexOf('sendAndWait') + 1);
  expect(findingsWithin(withOutbox, 10)).toEqual([]);
});

test('misses every blocked order once the check has stopped waiting', () => {
  const run = exerciseRun('code-dead-letter');
  run.playToEvent('ExceptionThrown');
  expect(findings(run)).toEqual([]);
  const judgedPlace = { table: 'bills' } as const;
  const found = findingsOf({
    exercise: run.exercise,
    view: run.view(),
    logs: run.logs(),
    initialOrders: [],
    judgedPlace,
  });
  expect(found.map(({ order }) => order)).toEqual(['order #1037', 'order #1038']);
  expect(orderCount(['order #1035'], found, judgedPlace)).toBe(3);
});
