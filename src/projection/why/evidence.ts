import type { BrokerId } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import { statePath, topicPath } from '../../engine/protocol/znodes.ts';
import type { PartitionKey, PartitionView, ReplicaView } from '../view.ts';
import { hostOfBroker, keyOf, lastTold, rankOf, type Inquiry } from './inquiry.ts';

/** Which step made it so that the state is as it is: what a fact leads to. */

/** How far back a step is looked for that told nothing worth keeping. */
const SEARCHED_US = 20_000_000;

export function partitionOf({ view }: Inquiry, key: PartitionKey): PartitionView | null {
  return view.partitions.find((partition) => partition.key === key) ?? null;
}

/** A replica as its own broker has it. */
export function replicaOn({ view }: Inquiry, brokerId: BrokerId | null, key: PartitionKey): ReplicaView | null {
  return view.brokers.find((broker) => broker.brokerId === brokerId)?.replicas.find((row) => row.key === key) ?? null;
}

/** The controller's last word on who leads and who is in sync. */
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

/** The latest change of a partition's znode, or of its topic's, that ZooKeeper has committed, whether or not the controller has heard of it. */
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

/** The latest step of a machine that is like this. */
export function lastStepOf(inquiry: Inquiry, host: string, isIt: (step: CausedStep) => boolean): CausedStep | null {
  const rank = rankOf(inquiry, host);
  return inquiry.recent.lastStep((step) => step.id.machine === rank && isIt(step), {
    atUs: inquiry.world.nowUs,
    withinUs: SEARCHED_US,
  });
}

/** The latest rise of a leader's high watermark. */
export function lastRise(inquiry: Inquiry, { key, leader }: PartitionView): CausedStep | null {
  const host = hostOfBroker(inquiry, leader ?? -1);
  return host === null
    ? null
    : lastStepOf(inquiry, host, ({ traces }) =>
        traces.some(({ event }) => event.type === 'HighWatermarkAdvanced' && keyOf(event) === key),
      );
}

/** The last that a leader heard of a follower. */
export function lastFetch(inquiry: Inquiry, { leader }: PartitionView, brokerId: BrokerId): CausedStep | null {
  const host = hostOfBroker(inquiry, leader ?? -1);
  const from = rankOf(inquiry, hostOfBroker(inquiry, brokerId) ?? '');
  return host === null ? null : lastStepOf(inquiry, host, (step) => isRequest(step, { from, api: 'Fetch' }));
}

/** Whether a step handled a request of that machine. */
export function isRequest(
  { input }: CausedStep,
  { from, api }: { readonly from: number; readonly api: string },
): boolean {
  const message = input.type === 'packet' && input.packet.from === from ? input.packet.message : null;
  return message?.kind === 'request' && message.api === api;
}

/** A session lasts from the last thing that any server of the ensemble heard. */
export function lastWordToZooKeeper(inquiry: Inquiry, host: string): CausedStep | null {
  const from = rankOf(inquiry, host);
  const servers = inquiry.view.ensemble.servers.map((server) => rankOf(inquiry, server.host));
  const isIt = ({ id, input }: CausedStep): boolean =>
    servers.includes(id.machine) &&
    input.type === 'packet' &&
    input.packet.from === from &&
    input.packet.message !== null;
  return inquiry.recent.lastStep(isIt, { atUs: inquiry.world.nowUs, withinUs: SEARCHED_US });
}
