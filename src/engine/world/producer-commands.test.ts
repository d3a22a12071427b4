import { expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { projectProducer } from '../../projection/producer/project-producer.ts';
import { programAt } from './client-machines.ts';

test('a running producer sends the same lines again each time they are set, and nothing else', () => {
  const player = newPlayer(firstLook);
  const generated = (): number => projectProducer(player.world, 'producer-1', null)?.state.generated ?? 0;
  playUntil(player, 30_000);
  const before = generated();
  expect(before).toBeGreaterThan(3);
  const replay = { type: 'alterProducer', client: 'producer-1', workload: { lines: ['one', 'two', 'three'] } } as const;
  expect(issueCommandNow(player, replay)).toBeNull();
  playUntil(player, 35_000);
  expect(generated()).toBe(before + 3);
  expect(issueCommandNow(player, replay)).toBeNull();
  playUntil(player, 40_000);
  expect(generated()).toBe(before + 6);
  expect(issueCommandNow(player, { type: 'alterProducer', client: 'producer-1', workload: { lines: [] } })).toBeNull();
  playUntil(player, 45_000);
  expect(generated()).toBeGreaterThan(before + 10);
});

test('applies all changes to a client that are issued at the same time', () => {
  const player = newPlayer(firstLook);
  playUntil(player, 30_000);
  for (const configs of [{ 'max.poll.records': '1' }, { 'fetch.min.bytes': '200' }, { 'fetch.max.wait.ms': '100' }])
    expect(issueCommandNow(player, { type: 'alterConsumer', client: 'consumer-1', configs })).toBeNull();
  for (const configs of [{ 'linger.ms': '7' }, { 'batch.size': '500' }])
    expect(issueCommandNow(player, { type: 'alterProducer', client: 'producer-1', configs })).toBeNull();
  playUntil(player, 35_000);
  expect(programAt(player.world, 'consumer-1')).toMatchObject({
    config: { configs: { 'max.poll.records': '1', 'fetch.min.bytes': '200', 'fetch.max.wait.ms': '100' } },
  });
  expect(programAt(player.world, 'producer-1')).toMatchObject({
    config: { configs: { 'linger.ms': '7', 'batch.size': '500' } },
  });
  expect(player.world.runners.map(({ state }) => state.process.status)).not.toContain('exited');
});
