import type { Codecs } from '../../kernel/codecs.ts';
import {
  emptyMap,
  mapDelete,
  mapGet,
  mapHas,
  mapKeys,
  mapSet,
  mapValues,
  type PersistentMap,
} from '../../kernel/persistent-map.ts';
import type { EpochMs, Offset, PartitionId } from '../../kernel/units.ts';
import { readControlRecord } from '../../protocol/control-batch.ts';
import {
  isControlBatch,
  isTransactional,
  producerId,
  readRecords,
  type BatchRecord,
} from '../../protocol/record-batch.ts';
import { partitionKey } from '../state/broker-state.ts';
import { readGroupRecord, readOffsetRecord, readRecordKey } from './group-records.ts';
import { copyGroup, newGroup, type Group, type StoredOffset } from '../groups/group.ts';
import { readConsumerGroups } from './load-consumer-groups.ts';

/** The state accumulated while reading a partition's records. */
interface Loaded {
  /** The groups that have a metadata record, keyed by id. */
  groups: PersistentMap<Group>;
  /** The offsets, keyed by group and then by `topic-partition`. */
  offsets: PersistentMap<PersistentMap<StoredOffset>>;
  /** The offsets of transactions without a marker, keyed by producer id, group and `topic-partition`. */
  pending: PersistentMap<PersistentMap<PersistentMap<StoredOffset>>>;
}

type OffsetsByGroup = PersistentMap<PersistentMap<StoredOffset>>;

/**
 * Rebuilds the groups from the batches of a `__consumer_offsets` partition
 * (GroupMetadataManager.doLoadGroupsAndOffsets).
 */
export function readGroups(
  batches: readonly Uint8Array[],
  at: { readonly partition: PartitionId; readonly nowMs: EpochMs; readonly codecs: Codecs },
): readonly Group[] {
  const loaded: Loaded = { groups: emptyMap(), offsets: emptyMap(), pending: emptyMap() };
  for (const batch of batches) {
    if (isControlBatch(batch)) endTransaction(loaded, batch);
    else {
      const read = readRecords(batch, at.codecs);
      // As in Kafka, an unreadable batch ends the load, and the earlier records are kept.
      if (!read.ok) break;
      const from = {
        baseOffset: read.records[0]?.offset ?? 0,
        producer: isTransactional(batch) ? String(producerId(batch)) : null,
      };
      for (const record of read.records) replayRecord(loaded, record, from, at);
    }
  }
  for (const consumer of readConsumerGroups(batches, at)) {
    // Older releases of Highwater left the records of an empty group behind when the other protocol took over.
    if (consumer.members.size === 0 && mapGet(loaded.groups, consumer.groupId)?.state === 'Stable') continue;
    const group = copyGroup(newGroup(consumer.groupId, at.partition, at.nowMs));
    group.consumer = consumer;
    loaded.groups = mapSet(loaded.groups, group.groupId, group);
  }
  return collectGroups(loaded, at);
}

function replayRecord(
  loaded: Loaded,
  { key, value }: BatchRecord,
  from: { readonly baseOffset: Offset; readonly producer: string | null },
  at: { readonly partition: PartitionId; readonly nowMs: EpochMs },
): void {
  const named = key === null ? null : readRecordKey(key);
  if (named === null) return;
  if (named.kind === 'group') {
    const { groupId } = named;
    loaded.groups =
      value === null
        ? mapDelete(loaded.groups, groupId)
        : mapSet(loaded.groups, groupId, readGroupRecord({ groupId, partition: at.partition }, value, at.nowMs));
    return;
  }
  const offset =
    value === null ? null : { ...readOffsetRecord(named.key, value), appendedBatchOffset: from.baseOffset };
  const place = { groupId: named.key.group, key: partitionKey(named.key.topic, named.key.partition) };
  if (from.producer === null) loaded.offsets = withOffset(loaded.offsets, place, offset);
  else
    loaded.pending = mapSet(
      loaded.pending,
      from.producer,
      withOffset(mapGet(loaded.pending, from.producer) ?? emptyMap(), place, offset),
    );
}

function withOffset(
  offsets: OffsetsByGroup,
  { groupId, key }: { readonly groupId: string; readonly key: string },
  offset: StoredOffset | null,
): OffsetsByGroup {
  const known = mapGet(offsets, groupId) ?? emptyMap<StoredOffset>();
  return mapSet(offsets, groupId, offset === null ? mapDelete(known, key) : mapSet(known, key, offset));
}

/** Applies a transaction marker. Committed offsets take effect unless a later commit has superseded them. */
function endTransaction(loaded: Loaded, batch: Uint8Array): void {
  const producer = String(producerId(batch));
  const pending = mapGet(loaded.pending, producer);
  const control = readControlRecord(batch);
  if (pending !== undefined && control.ok && control.type === 'COMMIT') {
    for (const groupId of mapKeys(pending)) {
      for (const offset of mapValues(mapGet(pending, groupId) ?? emptyMap<StoredOffset>())) {
        const key = partitionKey(offset.topic, offset.partition);
        const before = mapGet(mapGet(loaded.offsets, groupId) ?? emptyMap<StoredOffset>(), key);
        if (before === undefined || before.appendedBatchOffset < offset.appendedBatchOffset)
          loaded.offsets = withOffset(loaded.offsets, { groupId, key }, offset);
      }
    }
  }
  loaded.pending = mapDelete(loaded.pending, producer);
}

/** Returns all loaded groups, including those that have offsets but no metadata record. */
function collectGroups(
  { groups, offsets, pending }: Loaded,
  at: { readonly partition: PartitionId; readonly nowMs: EpochMs },
): readonly Group[] {
  let all = groups;
  const ids = [
    ...mapKeys(offsets).filter((groupId) => (mapGet(offsets, groupId)?.size ?? 0) > 0),
    ...mapValues(pending).flatMap((byGroup) => mapKeys(byGroup)),
  ];
  for (const groupId of ids)
    if (!mapHas(all, groupId)) all = mapSet(all, groupId, newGroup(groupId, at.partition, at.nowMs));
  return mapValues(all).map((group) => {
    const next = copyGroup(group);
    next.offsets = mapGet(offsets, group.groupId) ?? emptyMap();
    for (const producer of mapKeys(pending)) {
      const ofGroup = mapGet(mapGet(pending, producer) ?? emptyMap<PersistentMap<StoredOffset>>(), group.groupId);
      if (ofGroup !== undefined && ofGroup.size > 0)
        next.pendingTxnOffsets = mapSet(next.pendingTxnOffsets, producer, ofGroup);
    }
    return next;
  });
}
