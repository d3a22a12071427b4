import type { BrokerId } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import { statePath, topicPath } from '../../engine/protocol/znodes.ts';
import type { PartitionKey, PartitionView, ReplicaView } from '../view.ts';
import { hostOfBroker, keyOf, findLastEvent, rankOf, type ExplanationContext } from './explanation-context.ts';

/** Finds the event or simulation step that produced the current state, so that a fact can link to it. */

/** How far back to search for a step whose events are not in the event log. */
const SEARCHED_US = 20_000_000;

export function partitionOf({ view }: ExplanationContext, key: PartitionKey): PartitionView | null {
  return view.partitions.find((partition) => partition.key === key) ?? null;
}

/** Returns a replica's state as seen by the broker that hosts it. */
export function replicaOn(
  { view }: ExplanationContext,
  brokerId: BrokerId | null,
  key: PartitionKey,
): ReplicaView | null {
  return view.brokers.find((broker) => broker.brokerId === brokerId)?.replicas.find((row) => row.key === key) ?? null;
}

/** Returns the controller's latest LeaderElected or IsrChanged event for a partition. */
export function lastLeaderOrIsrEvent(
  { notableEvents: entry }: Pick<ExplanationContext, 'notableEvents'>,
  { topic, partition }: Pick<PartitionView, 'topic' | 'partition'>,
): TraceRecord | null {
  const matches = (event: { readonly topic: string; readonly partition: number }): boolean =>
    event.topic === topic && event.partition === partition;
  const changed = findLastEvent(entry, 'IsrChanged', matches);
  const elected = findLastEvent(entry, 'LeaderElected', matches);
  return changed !== null && (elected === null || changed.id.atUs > elected.id.atUs) ? changed : elected;
}

/**
 * Returns the latest committed change to the partition's state znode or its topic znode, even if the controller has not
 * seen it yet.
 */
export function lastCommitOn(
  context: ExplanationContext,
  { topic, partition }: Pick<PartitionView, 'topic' | 'partition'>,
): TraceRecord | null {
  const paths = [statePath(topic, partition), topicPath(topic)];
  const matches = ({ event }: TraceRecord): boolean =>
    event.type === 'ZooKeeperTransactionApplied' && event.changes.some((change) => paths.includes(change.path));
  const step = context.recent.lastStep(({ traces }) => traces.some(matches), {
    atUs: context.world.nowUs,
    withinUs: SEARCHED_US,
  });
  return step?.traces.find(matches) ?? null;
}

/** Returns the machine's latest step that matches the predicate. */
export function lastStepOf(
  context: ExplanationContext,
  host: string,
  matches: (step: CausedStep) => boolean,
): CausedStep | null {
  const rank = rankOf(context, host);
  return context.recent.lastStep((step) => step.id.machine === rank && matches(step), {
    atUs: context.world.nowUs,
    withinUs: SEARCHED_US,
  });
}

/** Returns the latest step in which the leader advanced its high watermark. */
export function lastHighWatermarkAdvance(
  context: ExplanationContext,
  { key, leader }: PartitionView,
): CausedStep | null {
  const host = hostOfBroker(context, leader ?? -1);
  return host === null
    ? null
    : lastStepOf(context, host, ({ traces }) =>
        traces.some(({ event }) => event.type === 'HighWatermarkAdvanced' && keyOf(event) === key),
      );
}

/** Returns the latest step in which the leader handled a Fetch request from the follower. */
export function lastFetch(
  context: ExplanationContext,
  { leader }: PartitionView,
  brokerId: BrokerId,
): CausedStep | null {
  const host = hostOfBroker(context, leader ?? -1);
  const from = rankOf(context, hostOfBroker(context, brokerId) ?? '');
  return host === null ? null : lastStepOf(context, host, (step) => isRequest(step, { from, api: 'Fetch' }));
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
export function lastMessageToZooKeeper(context: ExplanationContext, host: string): CausedStep | null {
  const from = rankOf(context, host);
  const servers = context.view.quorum.servers.map((server) => rankOf(context, server.host));
  const matches = ({ id, input }: CausedStep): boolean =>
    servers.includes(id.machine) &&
    input.type === 'packet' &&
    input.packet.from === from &&
    input.packet.message !== null;
  return context.recent.lastStep(matches, { atUs: context.world.nowUs, withinUs: SEARCHED_US });
}
