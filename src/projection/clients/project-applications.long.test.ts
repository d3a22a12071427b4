import { expect, test } from 'vitest';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { exerciseRun } from '../../testing/exercise-run.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { applyDelta } from '../apply-delta.ts';
import { diffViews } from '../diff-view.ts';

test('projects no applications in a cluster without a database', () => {
  expect(createWhyRun(defaultCluster).view().applications).toBeNull();
});

test('shows the line in which an instance waits, with its order and the last poll', () => {
  const run = exerciseRun('code-bill-once');
  const before = run.view();
  run.playToEvent('RowInserted');
  expect(run.instance().execution).toMatchObject({
    line: 8,
    isBlocked: true,
    order: 'order #1035',
    polled: [{ offset: 0 }, { offset: 1 }, { offset: 2 }],
    positions: [{ key: 'orders-0', offset: 3 }],
  });
  const { applications } = applyDelta(before, diffViews(before, run.view()));
  expect(applications?.tables.bills).toMatchObject([{ id: 1, order: 'order #1035' }]);
});

test('replaces a crash mark with the crash once it has fired', () => {
  const run = exerciseRun('code-bill-once');
  run.issue({ type: 'crashAtLine', client: 'consumer-1', line: 8 });
  run.playToEvent('LineReached');
  expect(run.instance()).toMatchObject({ crashLine: 8, lastCrash: null });
  run.playToEvent('CrashedAtLine');
  expect(run.instance()).toMatchObject({
    status: 'restarting',
    execution: null,
    crashLine: null,
    lastCrash: { line: 8 },
  });
});

test('keeps the last exception after the instance has restarted', () => {
  const run = exerciseRun('code-dead-letter');
  run.playToEvent('ExceptionThrown');
  run.playToEvent('LineReached');
  expect(run.instance().lastException).toMatchObject({ error: 'InvalidOrderException', isCaught: false });
});

test('tells the pool’s running tasks from the queued ones', () => {
  const run = exerciseRun('code-thread-pool');
  run.playUntil(() => run.instance().execution?.tasks.length === 3);
  expect(run.instance().execution?.tasks.map(({ thread }) => thread)).toEqual([1, 2, null]);
});
