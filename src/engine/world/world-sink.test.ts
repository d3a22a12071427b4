import { expect, test } from 'vitest';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { newWorld } from './new-world.ts';
import { runUntil } from './world.ts';

/** Plays the cluster's start in frames, and lists each call of the sink with the time and every machine's step count. */
function observe(frameUs: number): string[] {
  const world = newWorld(defaultCluster, defaultCluster.seed);
  const calls: string[] = [];
  const note = (kind: string) => () =>
    void calls.push(`${kind} ${world.nowUs} ${world.runners.map(({ state }) => state.stepCount).join()}`);
  const sink = { trace: note('trace'), packets: note('packets'), deviceChanged: note('device') };
  const endUs = 20_000_000;
  while (world.nowUs < endUs) runUntil(world, Math.min(endUs, world.nowUs + frameUs), sink);
  return calls;
}

test('a sink sees the same world at any frame rate', () => {
  const reference = observe(Infinity);
  expect(reference.length).toBeGreaterThan(100);
  for (const frameUs of [997, 16_667, 333_333]) expect(observe(frameUs)).toEqual(reference);
});
