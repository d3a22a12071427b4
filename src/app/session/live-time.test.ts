import { expect, test } from 'vitest';
import type { ToRunWorker } from '../../runtime/api/messages.ts';
import { liveTime } from './live-time.ts';

function afterSeeks(...timesUs: number[]) {
  const posted: ToRunWorker[] = [];
  const time = liveTime({
    post: (message) => posted.push(message),
    showTime: () => undefined,
    wake: () => undefined,
    presentUs: () => 9000,
    listener: () => null,
  });
  for (const atUs of timesUs) time.calls.seekTo(atUs);
  return { time, posted };
}

test.each([
  [[4000], 4000],
  [[4000, 2000], 2000],
  [[50_000], 9000],
])('Play or a command right after seeks to %j forks at %i, before that time is displayed', (timesUs, atUs) => {
  const { time, posted } = afterSeeks(...timesUs);
  time.calls.play();
  expect(posted.at(-1)).toEqual({ type: 'branch', atUs });
  expect(afterSeeks(...timesUs).time.forkTimeForCommand()).toBe(atUs);
});
