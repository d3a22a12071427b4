import { expect, test } from 'vitest';
import type { Pace } from '../../projection/story/play-plan.ts';
import { PlaybackClock } from './playback-clock.ts';

const FRAME_MS = 16;
const STEP = { kind: 'decision', atUs: 0, host: 'b1', event: { type: 'ProcessKilled' } } as const;

/** Plays a number of frames on a simulated computer that advances a limited virtual time per frame. */
async function played(pace: {
  readonly speed: 1 | 10;
  readonly mostUs: number;
  readonly frames: number;
  readonly hiddenMs?: number;
  readonly plan?: Pace;
}): Promise<PlaybackClock> {
  let nowUs = 0;
  const run = new PlaybackClock({
    nowUs: () => nowUs,
    advance: async (toUs) => void (nowUs = Math.min(toUs, nowUs + pace.mostUs)),
    changed: () => undefined,
    lastCommandId: () => -1,
    hasStopped: () => false,
  });
  run.begin(true);
  run.setSpeed(pace.speed);
  run.setPace(pace.plan ?? null);
  for (let frame = 0; frame < pace.frames; frame++) {
    run.frame(frame * FRAME_MS + (frame > pace.frames / 2 ? (pace.hiddenMs ?? 0) : 0));
    await new Promise((resolve) => setImmediate(resolve));
  }
  return run;
}

test('reports no reduced speed while the run keeps up', async () => {
  expect((await played({ speed: 10, mostUs: Infinity, frames: 200 })).reachedSpeed).toBeNull();
});

test('reports the actual speed until the requested speed changes', async () => {
  const run = await played({ speed: 10, mostUs: 6 * FRAME_MS * 1000, frames: 200 });
  expect(run.reachedSpeed).toBe(6);
  run.setSpeed(5);
  expect(run.reachedSpeed).toBeNull();
});

test('with Auto, reports a slow computer, but not a step that the plan slows down', async () => {
  const plan = { lastCommandId: -1, maxSpeed: 30, segments: [] };
  expect((await played({ speed: 1, mostUs: FRAME_MS * 500, frames: 200, plan })).reachedSpeed).toBe(0.5);
  const segments = [{ fromUs: 100_000, untilUs: 200_000, speed: 0.05, isWait: false, step: STEP }];
  expect(
    (await played({ speed: 1, mostUs: Infinity, frames: 200, plan: { ...plan, segments } })).reachedSpeed,
  ).toBeNull();
});

test('makes up for the frames that came during a long advance', async () => {
  const targets: number[] = [];
  const first = Promise.withResolvers<void>();
  const run = new PlaybackClock({
    nowUs: () => targets.at(-1) ?? 0,
    advance: (toUs) => (targets.push(toUs), first.promise),
    changed: () => undefined,
    lastCommandId: () => -1,
    hasStopped: () => false,
  });
  run.begin(true);
  for (const wallMs of [0, 16, 32]) run.frame(wallMs);
  first.resolve();
  await new Promise((resolve) => setImmediate(resolve));
  run.frame(48);
  expect(targets).toEqual([0, 48_000]);
});

test('does not report reduced speed after the tab was hidden', async () => {
  expect((await played({ speed: 1, mostUs: Infinity, frames: 200, hiddenMs: 60_000 })).reachedSpeed).toBeNull();
});

test('fast-forwards in short steps to the exact target, unless paused', async () => {
  const edges = [0];
  const nowUs = (): number => edges.at(-1) ?? 0;
  const run = new PlaybackClock({
    nowUs,
    advance: async (toUs) => void edges.push(toUs),
    changed: () => undefined,
    lastCommandId: () => -1,
    hasStopped: () => false,
  });
  let wallMs = 0;
  const frames = async (count: number): Promise<void> => {
    for (let frame = 0; frame < count; frame++) {
      run.frame((wallMs += 500));
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  run.begin(true);
  await run.runTo(300_000_001);
  await frames(40);
  expect([nowUs(), run.needsFrames]).toEqual([300_000_001, false]);
  await run.runTo(86_400_000_000);
  await frames(3);
  run.play(false);
  await frames(3);
  expect(nowUs()).toBe(320_000_001);
});

test('a throttled frame advances the run in full, and a very long one by 200 ms at most', async () => {
  let nowUs = 0;
  const run = new PlaybackClock({
    nowUs: () => nowUs,
    advance: async (toUs) => void (nowUs = toUs),
    changed: () => undefined,
    lastCommandId: () => -1,
    hasStopped: () => false,
  });
  const after = async (wallMs: number): Promise<number> => {
    run.frame(wallMs);
    await new Promise((resolve) => setImmediate(resolve));
    return nowUs;
  };
  run.begin(true);
  expect([await after(0), await after(120), await after(60_000)]).toEqual([0, 120_000, 320_000]);
});

/** A clock that follows a plan with one segment, on a computer that keeps up. */
function paced(segment: { fromUs: number; untilUs: number; speed: number }) {
  const state = { nowUs: 0, lastCommandId: 0, wallMs: 0 };
  const clock = new PlaybackClock({
    nowUs: () => state.nowUs,
    advance: async (toUs) => void (state.nowUs = toUs),
    changed: () => undefined,
    lastCommandId: () => state.lastCommandId,
    hasStopped: () => false,
  });
  clock.begin(true);
  clock.setPace({ lastCommandId: 0, maxSpeed: 30, segments: [{ ...segment, isWait: false, step: STEP }] });
  clock.frame(0);
  const play = async (ms: number): Promise<number> => {
    for (let i = 0; i < ms / 10; i++) {
      await new Promise((resolve) => setImmediate(resolve));
      clock.frame((state.wallMs += 10));
    }
    await new Promise((resolve) => setImmediate(resolve));
    return state.nowUs;
  };
  return { clock, state, play };
}

test('Auto plays a trip so slowly that a frame is less than a microsecond', async () => {
  const { play } = paced({ fromUs: 0, untilUs: 50, speed: 0.00005 });
  expect(await play(500)).toBe(25);
});

test('Auto stops hurrying exactly at the end of a wait', async () => {
  const { play } = paced({ fromUs: 0, untilUs: 1_000_000, speed: 20 });
  expect(await play(100)).toBe(1_050_000);
});

test('after a command, Auto shows its effect, holds the clock for the new plan, and plays on at the usual speed if none comes', async () => {
  const { state, play } = paced({ fromUs: 0, untilUs: 60_000_000, speed: 20 });
  state.lastCommandId = 1;
  expect(await play(400)).toBe(1);
  expect(await play(600)).toBe(510_001);
});

test('Next event plays slowly through a trip, and pauses at its end', async () => {
  const { clock, play } = paced({ fromUs: 0, untilUs: 300_000, speed: 0.25 });
  clock.playTo(300_001);
  expect(await play(610)).toBe(150_000);
  expect([await play(2000), clock.needsFrames]).toEqual([300_001, false]);
});
