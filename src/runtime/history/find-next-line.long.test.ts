import { expect, test } from 'vitest';
import { exerciseRun, type ExerciseRun } from '../../testing/exercise-run.ts';
import { toSharedCommand } from '../api/script.ts';
import { findNextLine } from './find-next-line.ts';

/** Steps once, and returns the line that runs next. */
function step(run: ExerciseRun): number | undefined {
  const upcoming = run.resolved.scenario.commands.map(toSharedCommand).filter(({ atUs }) => atUs > run.world.nowUs);
  run.playTo((findNextLine(run.world, upcoming) ?? Number.NaN) / 1000);
  return run.instance().execution?.line;
}

test('passes over the empty polls of a consumer that joins its group', () => {
  const run = exerciseRun('code-bill-once');
  expect(Array.from({ length: 9 }, () => step(run))).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 6]);
  expect(run.view().applications?.tables.bills).toHaveLength(1);
});

test('waits for an order that an upcoming command writes', () => {
  const run = exerciseRun('code-bill-once');
  const upcoming = () => {
    const produce = { type: 'produce', client: 'producer-1', topic: 'orders', partition: null, key: null } as const;
    return [{ atUs: run.world.nowUs + 10_000_000, command: { ...produce, value: 'order #1' } }];
  };
  run.playUntil(() => run.view().applications?.tables.bills.length === 6 && run.instance().execution?.isIdle === true);
  expect(findNextLine(run.world, [])).toBeLessThan(run.world.nowUs + 2_000_000);
  expect(findNextLine(run.world, upcoming())).toBeGreaterThan(run.world.nowUs + 10_000_000);
});

test('stops when the program ends, and finds nothing after that', () => {
  const run = exerciseRun('code-exit-early');
  run.playToEvent('LineReached');
  while (run.instance().status === 'running') step(run);
  expect(run.instance().status).toBe('finished');
  expect(findNextLine(run.world, [])).toBeNull();
});
