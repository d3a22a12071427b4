import { mapGet, mapValues } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId, HostName } from '../../engine/kernel/units.ts';
import type { Packet } from '../../engine/machine/contract.ts';
import type { NetworkCard } from '../../engine/machine/load-state.ts';
import { wireBytes } from '../../engine/machine/packet.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import { recordCount } from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { batchesIn } from '../packet-batches.ts';
import type { LinkLoadView } from '../load-view.ts';

/** The bytes that have passed the brokers' cards during one interval. */
export interface Traffic {
  /** The record batches, by partition, broker and peer. */
  readonly links: Map<string, LinkTraffic>;
  /** The bytes of all messages, by the host that sent them and by the host that they went to. */
  readonly sentBytes: Map<HostName, number>;
  readonly receivedBytes: Map<HostName, number>;
  readonly produceCounts: Map<HostName, number>;
}

export interface LinkTraffic extends Omit<LinkLoadView, 'bytesPerSecond' | 'isFromDisk'> {
  readonly host: HostName;
  bytes: number;
  recordCount: number;
  isFromDisk: boolean;
}

export function newTraffic(): Traffic {
  return { links: new Map(), sentBytes: new Map(), receivedBytes: new Map(), produceCounts: new Map() };
}

/** A message, or the part of it that has passed a card. */
export interface CountedMessage extends Pick<Packet, 'message' | 'from' | 'to' | 'sizeBytes'> {
  readonly share: number;
  readonly isFromDisk: boolean;
}

export function countTraffic(traffic: Traffic, world: World, packet: CountedMessage): void {
  const { message, share, isFromDisk } = packet;
  const [from = '', to = ''] = [world.topology.hosts[packet.from], world.topology.hosts[packet.to]];
  if (message === null || from === to) return;
  add(traffic.sentBytes, from, share * packet.sizeBytes);
  add(traffic.receivedBytes, to, share * packet.sizeBytes);
  const isProduce = message.kind === 'request' && message.api === 'Produce';
  if (isProduce) add(traffic.produceCounts, from, share);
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
      bytes: share * bytes,
      // A Fetch may end with a part of a batch.
      recordCount: isProduce ? share * batches.reduce((sum, batch) => sum + recordCount(batch), 0) : 0,
      isFromDisk,
    });
}

/**
 * Returns how far the cards are ahead of the messages that have left their senders. A large message takes seconds, so a
 * broker's response counts as far as it has been sent, and a client's request only as far as it has been received.
 */
export function trafficInProgress(world: World): Traffic {
  const traffic = newTraffic();
  const bytesPerUs = (world.profile.machine.hardware?.networkBytesPerSecond ?? 0) / 1_000_000;
  const bytesLeft = ({ transfers, progressBytes, updatedUs }: NetworkCard, socket: number): number | undefined => {
    const endBytes = transfers.find((transfer) => transfer.socket === socket)?.endBytes;
    return endBytes && endBytes - progressBytes - ((world.nowUs - updatedUs) * bytesPerUs) / transfers.length;
  };
  for (const [rank, { state }] of world.runners.entries())
    for (const { id, peer, buffers } of mapValues(state.sockets)) {
      if (buffers === null) continue;
      const [sending, sendLeft] = [buffers.outgoing[0], bytesLeft(state.load.out, id)];
      if (sending !== undefined && sendLeft !== undefined) {
        const sizeBytes = wireBytes(sending.message);
        const isFromDisk = sending.notBeforeUs > (buffers.request?.respondedUs ?? Infinity);
        countTraffic(traffic, world, {
          message: sending.message,
          from: rank,
          to: peer,
          sizeBytes,
          share: 1 - sendLeft / sizeBytes,
          isFromDisk,
        });
      }
      if (world.topology.roles[peer]?.includes('broker') === true) continue;
      for (const [i, { packet, sizeBytes }] of buffers.incoming.slice(buffers.receivedCount).entries()) {
        const left = (i === 0 ? bytesLeft(state.load.in, id) : undefined) ?? sizeBytes;
        if (packet?.kind === 'data')
          countTraffic(traffic, world, { ...packet, share: -left / sizeBytes, isFromDisk: false });
      }
    }
  return traffic;
}

/** Returns the traffic of some intervals together, given what was in progress at their start and at their end. */
export function totalTraffic(
  intervals: readonly Traffic[],
  { start, end }: Readonly<Record<'start' | 'end', Traffic>>,
): Traffic {
  const total = newTraffic();
  for (const traffic of [...intervals, end]) addTraffic(total, traffic, 1);
  addTraffic(total, start, -1);
  // A message that was abandoned on its way leaves a negative rest.
  for (const [id, { bytes }] of total.links) if (bytes < 1) total.links.delete(id);
  return total;
}

function addTraffic(total: Traffic, traffic: Traffic, sign: 1 | -1): void {
  for (const link of traffic.links.values())
    addLink(total, { ...link, bytes: sign * link.bytes, recordCount: sign * link.recordCount });
  for (const name of ['sentBytes', 'receivedBytes', 'produceCounts'] as const)
    for (const [host, amount] of traffic[name]) add(total[name], host, sign * amount);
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
