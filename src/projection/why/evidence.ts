import type { BrokerId } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import { statePath, topicPath } from '../../engine/protocol/znodes.ts';
import type { PartitionKey, PartitionView, ReplicaView } from '../view.ts';
import { hostOfBroker, keyOf, lastTold, rankOf, type Inquiry } from './inquiry.ts';

/** Finds the event or simulation step that produced the current state, so that a fact can link to it. */

/** How far back to search for a step whose events are not in the event log. */
const SEARCHED_US = 20_000_000;

export function partitionOf({ view }: Inquiry, key: PartitionKey): PartitionView | null {
  return view.partitions.find((partition) => partition.key === key) ?? null;
}

/** Returns a replica's state as seen by the broker that hosts it. */
export function replicaOn({ view }: Inquiry, brokerId: BrokerId | null, key: PartitionKey): ReplicaView | null {
  return view.brokers.find((broker) => broker.brokerId === brokerId)?.replicas.find((row) => row.key === key) ?? null;
}

/** Returns the controller's latest LeaderElected or IsrChanged event for a partition. */
export function lastWordOn(
  { told }: Pick<Inquiry, 'told'>,
  { topic, partition }: Pick<PartitionView, 'topic' | 'partition'>,
): TraceRecord | null {
  const isIt = (event: { readonly topic: string; readonly partition: number }): boolean =>
    event.topic === topic && event.partition === partition;
  const changed = lastTold(told, 'IsrChanged', isIt);
  const elected = lastTold(told, 'LeaderElected', isIt);
  return changed !== null && (elected === null || changed.id.atUs > elected.id.atUs) ? changed : elected;
}

/**
 * Returns the latest committed change to the partition's state znode or its topic znode, even if the controller has not
 * seen it yet.
 */
export function lastCommitOn(
  inquiry: Inquiry,
  { topic, partition }: Pick<PartitionView, 'topic' | 'partition'>,
): TraceRecord | null {
  const paths = [statePath(topic, partition), topicPath(topic)];
  const isIt = ({ event }: TraceRecord): boolean =>
    event.type === 'ZooKeeperTransactionApplied' && event.changes.some((change) => paths.includes(change.path));
  const step = inquiry.recent.lastStep(({ traces }) => traces.some(isIt), {
    atUs: inquiry.world.nowUs,
    withinUs: SEARCHED_US,
  });
  return step?.traces.find(isIt) ?? null;
}

/** Returns the machine's latest step that matches the predicate. */
export function lastStepOf(inquiry: Inquiry, host: string, isIt: (step: CausedStep) => boolean): CausedStep | null {
  const rank = rankOf(inquiry, host);
  return inquiry.recent.lastStep((step) => step.id.machine === rank && isIt(step), {
    atUs: inquiry.world.nowUs,
    withinUs: SEARCHED_US,
  });
}

/** Returns the latest step in which the leader advanced its high watermark. */
export function lastRise(inquiry: Inquiry, { key, leader }: PartitionView): CausedStep | null {
  const host = hostOfBroker(inquiry, leader ?? -1);
  return host === null
    ? null
    : lastStepOf(inquiry, host, ({ traces }) =>
        traces.some(({ event }) => event.type === 'HighWatermarkAdvanced' && keyOf(event) === key),
      );
}

/** Returns the latest step in which the leader handled a Fetch request from the follower. */
export function lastFetch(inquiry: Inquiry, { leader }: PartitionView, brokerId: BrokerId): CausedStep | null {
  const host = hostOfBroker(inquiry, leader ?? -1);
  const from = rankOf(inquiry, hostOfBroker(inquiry, brokerId) ?? '');
  return host === null ? null : lastStepOf(inquiry, host, (step) => isRequest(step, { from, api: 'Fetch' }));
}

/** Returns whether a step handled a request with the given sender and API. */
export function isRequest(
  { input }: CausedStep,
  { from, api }: { readonly from: number; readonly api: string },
): boolean {
  const message = input.type === 'packet' && input.packet.from === from ? input.packet.message : null;
  return message?.kind === 'request' && message.api === api;
}

/**
 * Returns the latest step in which any ZooKeeper server received a message from the host. The session timeout counts
 * from there.
 */
export function lastWordToZooKeeper(inquiry: Inquiry, host: string): CausedStep | null {
  const from = rankOf(inquiry, host);
  const servers = inquiry.view.quorum.servers.map((server) => rankOf(inquiry, server.host));
  const isIt = ({ id, input }: CausedStep): boolean =>
    servers.includes(id.machine) &&
    input.type === 'packet' &&
    input.packet.from === from &&
    input.packet.message !== null;
  return inquiry.recent.lastStep(isIt, { atUs: inquiry.world.nowUs, withinUs: SEARCHED_US });
}
