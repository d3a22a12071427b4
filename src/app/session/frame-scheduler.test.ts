import { expect, test } from 'vitest';
import { createFrameScheduler } from './frame-scheduler.ts';

function setUp(continues: boolean, minIntervalMs = 0) {
  const requested: ((wallMs: number) => void)[] = [];
  const runs: number[] = [];
  const scheduler = createFrameScheduler(
    { request: (callback) => requested.push(callback), cancel: () => requested.splice(0), minIntervalMs },
    (wallMs) => {
      runs.push(wallMs);
      return continues;
    },
  );
  const showFrames = (...times: number[]): void => times.forEach((wallMs) => requested.shift()?.(wallMs));
  return { scheduler, requested, runs, showFrames };
}

test('several wake-ups before a frame run the work once, and then no frame is requested', () => {
  const { scheduler, requested, runs, showFrames } = setUp(false);
  scheduler.wake();
  scheduler.wake();
  showFrames(0, 16);
  expect([runs, requested]).toEqual([[0], []]);
});

test('continuous work runs in every frame until it is stopped', () => {
  const { scheduler, runs, showFrames } = setUp(true);
  scheduler.wake();
  showFrames(0, 16);
  scheduler.stop();
  showFrames(32);
  expect(runs).toEqual([0, 16]);
});

test('continuous work is throttled to the longer of its own interval and that of the source', () => {
  const { scheduler, runs, showFrames } = setUp(true, 28);
  scheduler.wake();
  showFrames(0, 16, 32);
  scheduler.setMinInterval(60);
  showFrames(48, 64, 80, 96);
  expect(runs).toEqual([0, 32, 96]);
});

test('work that was idle is not throttled', () => {
  const { scheduler, runs, showFrames } = setUp(false, 80);
  for (const wallMs of [0, 16]) {
    scheduler.wake();
    showFrames(wallMs);
  }
  expect(runs).toEqual([0, 16]);
});
