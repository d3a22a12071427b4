import { expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { projectProducer, type ProducerPanelSnapshot } from './project-producer.ts';

test("shows a producer's batches, requests and sequences, and keeps the identity of unchanged parts", () => {
  const player = newPlayer(firstLook, {});
  const images: ProducerPanelSnapshot[] = [];
  for (let atMs = 26_000; atMs < 30_000; atMs += 100) {
    playUntil(player, atMs);
    const image = projectProducer(player.world, 'producer-1', images.at(-1) ?? null);
    if (image !== null) images.push(image);
  }
  const batches = images.flatMap(({ view }) => view.partitions.flatMap((part) => part.batches));
  const sent = images.flatMap(({ view }) => view.requests.flatMap((request) => request.batches));
  expect(batches.length).toBeGreaterThan(0);
  expect(batches.every((batch) => batch.sizeBytes > 61)).toBe(true);
  expect(sent.length).toBeGreaterThan(0);
  expect(images.at(-1)?.view.producerId?.producerId).toBeGreaterThanOrEqual(0);
  const partitions = images.map(({ view }) => view.partitions[0]);
  expect(partitions.some((part, i) => i > 0 && part === partitions[i - 1])).toBe(true);
});

test('does not change the view when a batch only gets older', () => {
  const [producer] = firstLook.cluster.producers;
  if (producer === undefined) throw new Error('expected a producer');
  const config = {
    ...producer.config,
    recordsPerSecond: 0.5,
    configs: { ...producer.config.configs, 'linger.ms': '20000' },
  };
  const player = newPlayer({
    ...firstLook,
    commands: [],
    cluster: { ...firstLook.cluster, producers: [{ ...producer, config }] },
  });
  const images: ProducerPanelSnapshot[] = [];
  for (let atMs = 26_000; atMs < 36_000; atMs += 500) {
    playUntil(player, atMs);
    const image = projectProducer(player.world, 'producer-1', images.at(-1) ?? null);
    if (image !== null) images.push(image);
  }
  let agedCount = 0;
  for (const [i, { view }] of images.entries()) {
    for (const part of view.partitions) {
      const before = images[i - 1]?.view.partitions.find(({ key }) => key === part.key);
      if (JSON.stringify(before) !== JSON.stringify(part)) continue;
      expect(part).toBe(before);
      if (part.batches.length > 0) agedCount += 1;
    }
  }
  expect(agedCount).toBeGreaterThan(5);
});
