import { expect, test } from 'vitest';
import { exerciseRun, type ExerciseRun } from '../../testing/exercise-run.ts';
import { activityOf } from './activity.ts';
import { ExercisePace } from './exercise-pace.ts';

/** Returns each activity of the next seconds with Auto's speed, in the order in which they first appear. */
function activitiesWithin(run: ExerciseRun, seconds: number, hurriesUntilUs = 0): readonly string[] {
  const pace = new ExercisePace();
  const seen = Array.from({ length: seconds * 10 }, () => {
    run.playTo(run.world.nowUs / 1000 + 100);
    return `${activityOf(run.view(), run.instance())} ${pace.speedFor(run.view(), hurriesUntilUs)}`;
  });
  return [...new Set(seen)];
}

test('hurries while a consumer joins its group, and not while it works or has finished', () => {
  const run = exerciseRun('code-bill-once');
  expect(activitiesWithin(run, 35).toSorted()).toEqual([
    'fetching 5',
    'idle 1',
    'joining 5',
    'starting 5',
    'working 1',
  ]);
  expect(activitiesWithin(run, 3, Infinity)).toEqual(['idle 5']);
});

test('names the wait for the session of a crashed member', () => {
  const run = exerciseRun('code-bill-once');
  run.issue({ type: 'crashAtLine', client: 'consumer-1', line: 8 });
  run.playToEvent('CrashedAtLine');
  expect(activitiesWithin(run, 10)).toEqual(expect.arrayContaining(['restarting 5', 'replacing 5']));
});
