import { describe, expect, test } from 'vitest';
import { ANY_EVENT } from '../../projection/event-filter.ts';
import type { SeekTarget } from '../../runtime/api/messages.ts';
import type { TimeStatus } from '../../runtime/api/time.ts';
import { TimeTravelController } from './time-travel-controller.ts';

const HEAD_US = 60_000_000;
const KEPT = { checkpointCount: 6, bytes: 1000, longestGapUs: 10_000_000 };

interface Scene {
  readonly time: TimeTravelController;
  readonly looks: SeekTarget[];
  readonly machines: string[];
  readonly notifications: TimeStatus[];
  answer(atHead?: boolean): void;
}

function scene(): Scene {
  const [looks, machines, notifications]: [SeekTarget[], string[], TimeStatus[]] = [[], [], []];
  const time = new TimeTravelController({
    showTime: (at) => looks.push(at),
    viewed: () => undefined,
    hold: () => machines.push('hold'),
    release: (resumePlayback) => machines.push(resumePlayback ? 'play on' : 'stand'),
    runTo: (atUs) => machines.push(`run to ${atUs}`),
    playTo: (atUs) => machines.push(`play to ${atUs}`),
    play: () => machines.push('play'),
    notify: (status) => notifications.push(status),
  });
  return {
    time,
    looks,
    machines,
    notifications,
    answer: (atHead = false) =>
      time.looked({ type: 'looked', atUs: 5, atHead, headUs: HEAD_US, lastActionUs: null, hash: '00ff', kept: KEPT }),
  };
}

describe('time travel controller', () => {
  test('keeps only the latest seek while one is in flight', () => {
    const { time, looks, answer } = scene();
    for (const atUs of [5, 4, 3, 2]) time.seekTo(atUs);
    answer();
    answer();
    expect(looks).toEqual([
      { kind: 'moment', atUs: 5 },
      { kind: 'moment', atUs: 2 },
    ]);
  });

  test('queues every step, even if they arrive faster than they are shown', () => {
    const { time, looks, answer } = scene();
    for (let i = 0; i < 3; i++) time.step({ kind: 'previousEvent', of: ANY_EVENT });
    for (let i = 0; i < 3; i++) answer();
    expect(looks.map((showTime) => showTime.kind)).toEqual(['previousEvent', 'previousEvent', 'previousEvent']);
  });

  test('holds the machines while history is shown and then resumes them', () => {
    const { time, machines, notifications, answer } = scene();
    time.seekTo(5);
    time.seekTo(7);
    answer();
    answer();
    expect(machines).toEqual(['hold']);
    expect(notifications[notifications.length - 1]).toMatchObject({ mode: 'history', headUs: HEAD_US, kept: KEPT });
    time.returnToLive(true);
    answer(true);
    expect(machines).toEqual(['hold', 'play on']);
    expect(time.status.mode).toBe('live');
  });

  test('seeks to a past target, fast-forwards to a future one, and lets a later seek cancel it', () => {
    const { time, looks, machines, answer } = scene();
    time.reach(HEAD_US + 9);
    answer(true);
    expect(machines.splice(0)).toEqual(['hold', 'stand', `run to ${HEAD_US + 9}`]);
    time.ranPast(HEAD_US + 9);
    answer();
    expect([looks.length, time.status.mode]).toEqual([2, 'history']);
    time.returnToLive(true);
    answer(true);
    time.ranPast(HEAD_US + 9);
    expect(machines).toEqual(['hold', 'play on']);
  });

  test('pauses at the head when stepping beyond the last event', () => {
    const { time, machines, answer } = scene();
    time.seekTo(5);
    answer();
    time.step({ kind: 'nextEvent', of: ANY_EVENT });
    answer(true);
    expect(machines).toEqual(['hold', 'stand']);
  });

  test('replays history frame by frame up to the head', () => {
    const { time, looks, machines, answer } = scene();
    time.seekTo(HEAD_US - 30_000);
    answer();
    time.replayHistory(HEAD_US - 30_000);
    expect(time.status.mode).toBe('replaying');
    time.passed(16_000);
    time.passed(16_000);
    answer();
    answer(true);
    expect(looks.slice(1)).toEqual([
      { kind: 'moment', atUs: HEAD_US - 14_000 },
      { kind: 'moment', atUs: HEAD_US + 2_000 },
    ]);
    expect(machines).toEqual(['hold', 'play on']);
    time.passed(16_000);
    expect(looks).toHaveLength(3);
  });

  test('returns to live with one request during a replay', () => {
    const { time, looks, machines, answer } = scene();
    time.seekTo(5);
    answer();
    time.replayHistory(5);
    time.passed(16_000);
    time.returnToLive(true);
    time.passed(16_000);
    answer();
    expect(looks[looks.length - 1]).toEqual({ kind: 'edge' });
    answer(true);
    expect(time.status.mode).toBe('live');
    expect(machines).toEqual(['hold', 'play on']);
  });

  test('ends a replay at the head even if a seek takes longer than a frame', () => {
    const { time, machines, answer } = scene();
    time.seekTo(HEAD_US - 10_000);
    answer();
    time.replayHistory(HEAD_US - 10_000);
    time.passed(16_000);
    time.passed(16_000);
    answer(true);
    expect(time.status.mode).toBe('live');
    expect(machines).toEqual(['hold', 'play on']);
  });
});
