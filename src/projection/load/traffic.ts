import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import { recordCount } from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { batchesIn } from '../packet-batches.ts';
import type { LinkLoadView } from './load-view.ts';

/** The messages that have left the machines during one interval. */
export interface Traffic {
  /** The record batches, by partition, broker and peer. */
  readonly links: Map<string, LinkTraffic>;
  /** The bytes of all messages, by the host that sent them and by the host that they went to. */
  readonly sentBytes: Map<HostName, number>;
  readonly receivedBytes: Map<HostName, number>;
  readonly produceCounts: Map<HostName, number>;
}

export interface LinkTraffic extends Omit<LinkLoadView, 'bytesPerSecond'> {
  readonly host: HostName;
  bytes: number;
  recordCount: number;
  /** Whether the broker had to read some of the batches from its disk. */
  isFromDisk: boolean;
}

export function newTraffic(): Traffic {
  return { links: new Map(), sentBytes: new Map(), receivedBytes: new Map(), produceCounts: new Map() };
}

/** Counts a message that has left its machine, after it had waited this long for the disk. */
export function countTraffic(traffic: Traffic, world: World, packet: Packet, diskWaitUs: number): void {
  const { message } = packet;
  const [from = '', to = ''] = [world.topology.hosts[packet.from], world.topology.hosts[packet.to]];
  if (message === null || from === to) return;
  add(traffic.sentBytes, from, packet.sizeBytes);
  add(traffic.receivedBytes, to, packet.sizeBytes);
  const isProduce = message.kind === 'request' && message.api === 'Produce';
  if (isProduce) add(traffic.produceCounts, from, 1);
  const broker = brokerInProcess(world.runners[isProduce ? packet.to : packet.from]?.state.process.state ?? null);
  if (broker === null) return;
  const follower = brokerInProcess(world.runners[packet.to]?.state.process.state ?? null)?.identity.brokerId;
  const isFromBroker = world.topology.roles[packet.to]?.includes('broker') === true;
  const kindOf = (key: string): LinkLoadView['kind'] => {
    if (isProduce) return 'producers';
    if (!isFromBroker) return 'consumers';
    const adding: readonly (BrokerId | undefined)[] = mapGet(broker.partitions, key)?.addingReplicas ?? [];
    return adding.includes(follower) ? 'move' : 'followers';
  };
  for (const { topic, partition, batches, bytes } of batchesIn(world, packet))
    addLink(traffic, {
      key: `${topic}-${partition}`,
      kind: kindOf(`${topic}-${partition}`),
      brokerId: broker.identity.brokerId,
      host: isProduce ? to : from,
      peer: isProduce ? from : to,
      bytes,
      // A Fetch may end with a part of a batch.
      recordCount: isProduce ? batches.reduce((sum, batch) => sum + recordCount(batch), 0) : 0,
      isFromDisk: diskWaitUs > 0,
    });
}

/** Returns the traffic of several intervals together. */
export function totalTraffic(intervals: readonly Traffic[]): Traffic {
  const total = newTraffic();
  for (const traffic of intervals) {
    for (const link of traffic.links.values()) addLink(total, { ...link });
    for (const name of ['sentBytes', 'receivedBytes', 'produceCounts'] as const)
      for (const [host, amount] of traffic[name]) add(total[name], host, amount);
  }
  return total;
}

function addLink({ links }: Traffic, link: LinkTraffic): void {
  const id = `${link.key} ${link.host} ${link.peer} ${link.kind}`;
  const known = links.get(id);
  if (known === undefined) links.set(id, link);
  else {
    known.bytes += link.bytes;
    known.recordCount += link.recordCount;
    known.isFromDisk ||= link.isFromDisk;
  }
}

function add(totals: Map<HostName, number>, host: HostName, amount: number): void {
  totals.set(host, (totals.get(host) ?? 0) + amount);
}
