import { numberConfig } from '../../configs/effective-configs.ts';
import { type Mutable, assignFields } from '../../kernel/mutable.ts';
import type { InstantUs, PartitionId, Offset } from '../../kernel/units.ts';
import { buildBatch, isControlBatch, readRecords } from '../../protocol/record-batch.ts';
import type { TopicIdPartition } from '../../protocol/share-protocol.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { groupOverrides } from '../groups/group-state.ts';
import { GROUP_METADATA_TOPIC, SHARE_STATE_TOPIC } from '../metadata/internal-topics.ts';
import { topicNameOf, findPartition } from '../metadata/metadata-cache.ts';
import type { ShareState, ShareWrite } from '../shares/share-state.ts';
import type { ShareTrace } from '../shares/trace.ts';
import { type BrokerState, copyBroker, getPartition, partitionKey } from '../state/broker-state.ts';
import type { CoordinatorPartition } from '../state/inbox.ts';
import { expiryUs } from '../state/purgatory.ts';
import { appendAsCoordinator } from './coordinator-log.ts';
import { storedBatches } from './partition-loading.ts';
import { SHARE_GROUPS } from '../contract/owners.ts';

/** The working state of one step for share groups. `share` is a mutable copy that `state` already refers to. */
export interface ShareWork {
  state: BrokerState;
  readonly share: Mutable<ShareState>;
  readonly scope: BrokerScope;
}

export function changeShareState(
  state: BrokerState,
  scope: BrokerScope,
  change: (work: ShareWork) => void,
): BrokerState {
  const share = { ...state.share };
  const work: ShareWork = { state: assignFields(copyBroker(state), { share }), share, scope };
  change(work);
  return work.state;
}

/** Returns whether the cluster's `share.version` enables share groups. */
export function servesShareGroups({ metadata }: BrokerState): boolean {
  return (metadata.finalizedFeatures?.levels['share.version'] ?? 0) > 0;
}

/** Returns a numeric config of a group, such as `share.delivery.count.limit`, or the broker's default for it. */
export function shareGroupConfig(state: BrokerState, groupId: string, name: `share.${string}`): number {
  return Number(groupOverrides(state.groupCoordinator, groupId)[name] ?? brokerNumber(state, `group.${name}`));
}

export function brokerNumber({ config }: BrokerState, name: string): number {
  return numberConfig('broker', name, config.texts);
}

/** Returns the name of a partition's topic, or null if the metadata has no such partition. */
export function existingTopic({ metadata }: BrokerState, { topicId, partition }: TopicIdPartition): string | null {
  const topic = topicNameOf(metadata, topicId);
  return topic === null || findPartition(metadata, topic, partition) === null ? null : topic;
}

export function traceShare({ scope }: ShareWork, event: ShareTrace): void {
  scope.effects.push({ type: 'trace', event });
}

/** The kind of a timer, followed by the names of its subject. */
export type ShareTimer =
  | readonly ['member', string, string]
  | readonly ['lock', string]
  | readonly ['fetch' | 'prune', number]
  | readonly ['retry'];

/** Sets a timer, or cancels it if the time is infinite. */
export function setShareTimer({ scope }: ShareWork, timer: ShareTimer, atUs: InstantUs): void {
  const name = JSON.stringify(timer);
  scope.effects.push(
    atUs === Infinity
      ? { type: 'cancelTimer', owner: SHARE_GROUPS, name }
      : { type: 'setTimer', owner: SHARE_GROUPS, name, atUs: Math.max(atUs, scope.context.nowUs + 1) },
  );
}

export function deadlineIn({ scope }: ShareWork, waitMs: number): InstantUs {
  return expiryUs(scope.context.nowUs, waitMs);
}

export interface KeyedValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

/** Appends one batch to each partition of a coordinator topic, and returns the base offsets of those that reached the log. */
export function appendShareRecords(
  work: ShareWork,
  records: ReadonlyMap<PartitionId, readonly KeyedValue[]>,
  write: ShareWrite,
): ReadonlyMap<PartitionId, Offset> {
  const { state, scope } = work;
  const [topic, timeoutMs] =
    write.type === 'group'
      ? [GROUP_METADATA_TOPIC, state.config.groups.offsetsCommitTimeoutMs]
      : [SHARE_STATE_TOPIC, brokerNumber(state, 'share.coordinator.write.timeout.ms')];
  const entries = [...records].map(([partition, list]) => ({
    topic,
    partition,
    batch: buildBatch(
      list.map((record) => ({ ...record, timestamp: scope.context.nowMs, headers: [] })),
      {},
      (sizeBytes) => scope.context.allocate(sizeBytes),
    ),
  }));
  work.state = appendAsCoordinator(state, { entries, timeoutMs, write: { coordinator: 'share', write } }, scope);
  const endIn = (broker: BrokerState, partition: PartitionId): Offset =>
    getPartition(broker, partitionKey(topic, partition))?.log.logEndOffset ?? 0;
  return new Map(
    [...records.keys()]
      .filter((partition) => endIn(work.state, partition) > endIn(state, partition))
      .map((partition) => [partition, endIn(state, partition)]),
  );
}

/** Returns the records of a coordinator partition. As in Kafka, an unreadable batch ends the load. */
export function recordsToLoad(
  { state, scope }: ShareWork,
  { key: name }: CoordinatorPartition,
): readonly (KeyedValue & { readonly offset: Offset })[] {
  const records = [];
  for (const batch of storedBatches(state, name).filter((one) => !isControlBatch(one))) {
    const read = readRecords(batch, scope.context.codecs);
    if (!read.ok) break;
    for (const { key, value, offset } of read.records) if (key !== null) records.push({ key, value, offset });
  }
  return records;
}
