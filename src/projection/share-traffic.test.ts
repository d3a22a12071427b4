import { expect, test } from 'vitest';
import type { Packet } from '../engine/machine/contract.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { firstLook } from '../scenario/built-in/first-look.ts';
import { oneBroker, orderProducer } from '../scenario/format/building-blocks.ts';
import { CrossZoneMeter } from './cross-zone-traffic.ts';
import { messageOf } from './messages.ts';
import { countPacket, newPendingRequests } from './metrics/count-packets.ts';
import type { Tally } from './metrics/tally.ts';

test('the records of a ShareFetch are drawn as data, and count as bytes out and across zones', () => {
  const cluster = oneBroker({
    mode: 'kraft',
    timing: 'fast',
    brokers: [{ brokerId: 1, rack: 'a' }],
    brokerConfigs: { 'offsets.topic.replication.factor': '1' },
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1 }],
    producers: [{ name: 'shop', config: orderProducer(2) }],
    consumers: [],
    shareConsumers: [{ name: 'worker', rack: 'b', config: { topic: 'orders', group: 'packing', configs: {} } }],
  });
  const packets: Packet[] = [];
  const player = newPlayer({ ...firstLook, cluster }, { sink: { packets: (sent) => void packets.push(...sent) } });
  playUntil(player, 10_000);
  const { world } = player;
  const meter = new CrossZoneMeter(world);
  meter.sent(world, packets);
  const tally: Tally = new Map();
  for (const packet of packets) countPacket(tally, newPendingRequests(), world, packet);
  const drawn = packets.flatMap((one) => (one.message === null ? [] : [messageOf(world, one, one.message, false)]));

  expect.soft(meter.at(world.nowUs).find(({ key }) => key === 'orders-0')?.consumers ?? 0).toBeGreaterThan(0);
  expect.soft(tally.get('b1')?.get('bytesOut')?.total ?? 0).toBeGreaterThan(0);
  expect.soft(drawn.find(({ kind }) => kind === 'data')).toMatchObject({ api: 'ShareFetch', to: 'worker' });
});
