import { expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { projectProducer } from './project-producer.ts';
import { senderConfigsOf } from './sender-configs.ts';

test("shows a producer's id, and keeps the view while only its batches change", () => {
  const player = newPlayer(firstLook, {});
  playUntil(player, 28_000);
  const before = projectProducer(player.world, 'producer-1', null);
  playUntil(player, 30_000);
  const after = projectProducer(player.world, 'producer-1', before);
  expect(before?.view.producerId?.producerId).toBeGreaterThanOrEqual(0);
  expect(after?.state).not.toBe(before?.state);
  expect(after?.view).toBe(before?.view);
});

test.each([{ recordCount: 2 }, { lines: ['a', 'b'] }])('a producer that has finished %j has a rate of 0', (limit) => {
  const producers = firstLook.cluster.producers.map((one) => ({ ...one, config: { ...one.config, ...limit } }));
  const player = newPlayer({ ...firstLook, cluster: { ...firstLook.cluster, producers } });
  playUntil(player, 30_000);
  const runner = required(runnerOf(player.world, 'producer-1'), 'the producer');
  expect(senderConfigsOf(runner)?.recordsPerSecond).toBe(0);
});
