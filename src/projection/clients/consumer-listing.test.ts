import { expect, test } from 'vitest';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import { playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { oneBroker, orderProducer } from '../../scenario/format/building-blocks.ts';
import { bootedPlayer } from '../../testing/booted-player.ts';
import { required } from '../../engine/kernel/assert.ts';
import { listingOf } from './consumer-listing.ts';
import { consumerOf } from './project-machines.ts';

const member = { topic: 'orders', configs: { 'auto.offset.reset': 'earliest' }, processingMs: 500 };
const processor = { topic: 'orders', outputTopic: 'invoices' };
const CLUSTER: ClusterSpec = oneBroker({
  mode: 'kraft',
  brokerConfigs: {
    'offsets.topic.replication.factor': '1',
    'transaction.state.log.replication.factor': '1',
    'transaction.state.log.min.isr': '1',
  },
  topics: ['orders', 'invoices'].map((topic) => ({ topic, partitionCount: 1, replicationFactor: 1 })),
  producers: [{ name: 'shop', config: { ...orderProducer(10), recordCount: 2 } }],
  consumers: [
    { name: 'first', config: { ...member, group: 'a', commit: 'beforeProcessing' } },
    { name: 'last', config: { ...member, group: 'b', commit: 'afterProcessing' } },
    { name: 'assigned', config: { ...member, partitions: [0] } },
  ],
  processors: [
    { name: 'plain', config: { ...processor, group: 'c' } },
    { name: 'transactional', config: { ...processor, group: 'd', producerConfigs: { 'transactional.id': 'd' } } },
  ],
});

test('the marked line follows what each client does with one batch', () => {
  const player = bootedPlayer({ ...firstLook, cluster: CLUSTER, commands: [], claims: [] }, 1000);
  const calls: Record<string, string[]> = { first: [], last: [], assigned: [], plain: [], transactional: [] };
  for (let ms = 1000; ms < 50_000; ms += 100) {
    playUntil(player, ms);
    for (const [host, seen] of Object.entries(calls)) {
      const { lines, line } = listingOf(
        required(consumerOf(required(runnerOf(player.world, host), host), 'running')[0], host),
      );
      const call = /(\w+)\(/.exec(lines[(line ?? 0) - 1]?.text ?? '')?.[1] ?? 'none';
      if (seen.at(-1) !== call) seen.push(call);
    }
  }
  expect(Object.values(calls).map((seen) => seen.join(' '))).toEqual([
    'poll commitSync process poll',
    'poll process commitSync poll',
    'poll process poll',
    'poll process sendAllAndWait commitSync poll',
    'initTransactions poll process sendAllAndWait sendOffsetsToTransaction commitTransaction poll',
  ]);
});

test('a consumer that is down has no running line', () => {
  const { world } = bootedPlayer({ ...firstLook, cluster: CLUSTER, commands: [], claims: [] }, 1000);
  expect(
    consumerOf(required(runnerOf(world, 'last'), 'a machine'), 'killed').map((one) => listingOf(one).line),
  ).toEqual([null]);
});
