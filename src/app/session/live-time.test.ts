import { expect, test } from 'vitest';
import type { SeekTarget, ToRunWorker } from '../../runtime/api/messages.ts';
import { INITIAL_TIME_STATUS } from '../../runtime/api/time.ts';
import { liveTime } from './live-time.ts';

const LOOKED = {
  type: 'looked',
  atHead: false,
  headUs: 20_000,
  lastActionUs: null,
  hash: '',
  kept: INITIAL_TIME_STATUS.kept,
} as const;

function afterSeeks(...timesUs: number[]) {
  const posted: ToRunWorker[] = [];
  const shown: SeekTarget[] = [];
  const time = liveTime({
    post: (message) => posted.push(message),
    showTime: (at) => shown.push(at),
    wake: () => undefined,
    presentUs: () => 9000,
    findNextStep: () => Promise.resolve(null),
    listener: () => null,
  });
  for (const atUs of timesUs) time.calls.seekTo(atUs);
  return { time, posted, shown };
}

test.each([
  [[4000], 4000],
  [[4000, 2000], 2000],
  [[50_000], 9000],
])('a branch or a command right after seeks to %j forks at %i, before that time is displayed', (timesUs, atUs) => {
  const { time, posted } = afterSeeks(...timesUs);
  expect(time.calls.forkUs()).toBe(atUs);
  time.calls.play('branch');
  expect(posted.at(-1)).toEqual({ type: 'branch', atUs });
  expect(afterSeeks(...timesUs).time.forkTimeForCommand()).toBe(atUs);
});

test('a command right after the return to live is issued at the head', () => {
  const { time } = afterSeeks(9000);
  time.timeTravel.looked({ ...LOOKED, atUs: 9000 });
  time.calls.returnToLive();
  expect(time.forkTimeForCommand()).toBe(LOOKED.headUs);
});

test("a replay right after a seek starts at the seek's target", () => {
  const { time, shown } = afterSeeks(4000);
  time.calls.replayHistory();
  time.frame(0, 1);
  time.frame(1, 1);
  time.timeTravel.looked({ ...LOOKED, atUs: 4000 });
  expect(shown.at(-1)).toEqual({ kind: 'moment', atUs: 5000 });
});

test.each(['play', 'pause'] as const)('%s cancels a Next event whose step has not been found yet', async (call) => {
  const { time, posted } = afterSeeks();
  time.calls.playToNextStep();
  time.calls[call]();
  await Promise.resolve();
  expect(posted.map(({ type }) => type)).toEqual(['pause', call]);
});
