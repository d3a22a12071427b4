import { mapDelete, mapSet, mapGet } from '../../kernel/persistent-map.ts';
import type { PartitionId, Offset } from '../../kernel/units.ts';
import { shareSnapshotKeyCodec } from '../../protocol/generated/share-snapshot-key.ts';
import { type ShareSnapshotValue, shareSnapshotValueCodec } from '../../protocol/generated/share-snapshot-value.ts';
import { shareUpdateKeyCodec } from '../../protocol/generated/share-update-key.ts';
import { type ShareUpdateValue, shareUpdateValueCodec } from '../../protocol/generated/share-update-value.ts';
import { rangeSize, rangesWithin, spliceRanges, joinRanges } from '../../protocol/offset-ranges.ts';
import type { KeyedValue } from '../coordinators/share-work.ts';
import {
  encodeTypedKey,
  encodeStored,
  storedVersion,
  decodeTypedKey,
  decodeStored,
} from '../../protocol/stored-record.ts';
import { type SharePartitionId, sharePartitionKey } from '../shares/share-partition.ts';
import type { ShareState, StateBatch, StateFields } from '../shares/share-state.ts';

const SNAPSHOT = 0;
const UPDATE = 1;

/** A record of `__share_group_state`. A snapshot without a value deletes the state. */
export type StateRecord = { readonly id: SharePartitionId } & (
  | { readonly type: 'snapshot'; readonly value: ShareSnapshotValue | null }
  | { readonly type: 'update'; readonly value: ShareUpdateValue }
);

export function encodeStateRecord({ id, type, value }: StateRecord): KeyedValue {
  if (type === 'update')
    return {
      key: encodeTypedKey(shareUpdateKeyCodec, id, UPDATE),
      value: encodeStored(shareUpdateValueCodec, value, 0),
    };
  return {
    key: encodeTypedKey(shareSnapshotKeyCodec, id, SNAPSHOT),
    value: value === null ? null : encodeStored(shareSnapshotValueCodec, value, 0),
  };
}

/** Decodes a record, or returns null if its type is unknown. */
export function decodeStateRecord({ key, value }: KeyedValue): StateRecord | null {
  if (storedVersion(key) === UPDATE && value !== null)
    return {
      type: 'update',
      id: decodeTypedKey(shareUpdateKeyCodec, key),
      value: decodeStored(shareUpdateValueCodec, value),
    };
  if (storedVersion(key) !== SNAPSHOT) return null;
  return {
    type: 'snapshot',
    id: decodeTypedKey(shareSnapshotKeyCodec, key),
    value: value === null ? null : decodeStored(shareSnapshotValueCodec, value),
  };
}

/** Applies a record that was appended or loaded (ShareCoordinatorShard.replay). */
export function replayStateRecord(
  stored: ShareState['stored'],
  { id, type, value }: StateRecord,
  at: { readonly partition: PartitionId; readonly offset: Offset },
): ShareState['stored'] {
  const key = sharePartitionKey(id);
  const before = mapGet(stored, key);
  const fencingEpoch = Math.max(before?.fencingEpoch ?? 0, value?.leaderEpoch ?? 0);
  if (type === 'snapshot')
    return value === null
      ? mapDelete(stored, key)
      : mapSet(stored, key, {
          id,
          value,
          statePartition: at.partition,
          snapshotOffset: at.offset,
          fencingEpoch,
          updateCount: 0,
        });
  // The snapshot before this update was pruned, so a later snapshot follows.
  if (before === undefined) return stored;
  return mapSet(stored, key, {
    ...before,
    fencingEpoch,
    value: withStateUpdate(before.value, value),
    updateCount: before.updateCount + 1,
  });
}

export function withStateUpdate(snapshot: ShareSnapshotValue, update: ShareUpdateValue): ShareSnapshotValue {
  return { ...snapshot, ...update, stateBatches: combineStateBatches(snapshot.stateBatches, update) };
}

/**
 * Merges an update into sorted batches, and drops what lies before its start offset. Writes can arrive out of order, so
 * the higher delivery count wins, and then the later state (PersisterStateBatchCombiner).
 */
export function combineStateBatches(
  known: readonly StateBatch[],
  { stateBatches, startOffset }: Pick<StateFields, 'stateBatches' | 'startOffset'>,
): readonly StateBatch[] {
  let combined = known;
  for (const added of stateBatches.filter((batch) => rangeSize(batch) > 0)) {
    const winners = rangesWithin(combined, added).filter((batch) => compareProgress(batch, added) > 0);
    for (const batch of [added, ...winners]) combined = spliceRanges(combined, batch, [batch]);
  }
  return joinRanges(rangesWithin(combined, { firstOffset: startOffset }), (a, b) => compareProgress(a, b) === 0);
}

function compareProgress(a: StateBatch, b: StateBatch): number {
  return a.deliveryCount - b.deliveryCount || a.deliveryState - b.deliveryState;
}
