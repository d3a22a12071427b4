import { partitionName } from '../../../kernel/partition-name.ts';
import { assignFields } from '../../../kernel/mutable.ts';
import { mapSet } from '../../../kernel/persistent-map.ts';
import type { InstantUs, Offset } from '../../../kernel/units.ts';
import { partitionOf } from '../../shared/metadata.ts';
import { copyConsumed, NO_PREFERRED_REPLICA, type ConsumedPartition, type Work } from './consumer-state.ts';

/** Replaces one assigned partition's state. */
export function putPartition(work: Work, part: ConsumedPartition): void {
  work.state.partitions = mapSet(work.state.partitions, partitionName(part.topic, part.partition), part);
}

/**
 * Seeks to an offset and cancels any pending reset or validation, because the offset has no epoch to validate
 * (KafkaConsumer.seek).
 */
export function seekTo(work: Work, part: ConsumedPartition, position: Offset, notBeforeUs: InstantUs = 0): void {
  const validatedEpoch = partitionOf(work.state.metadata, part.topic, part.partition)?.leaderEpoch ?? -1;
  putPartition(
    work,
    assignFields(copyConsumed(part), {
      status: 'fetching',
      resetTo: null,
      position,
      positionEpoch: -1,
      validatedEpoch,
      fetched: null,
      notBeforeUs,
    }),
  );
}

/**
 * Marks a position for validation after a leader epoch change (KIP-320). It also clears the preferred read replica,
 * which the new leader may choose differently.
 */
export function maybeRequireValidation(work: Work, part: ConsumedPartition): void {
  const leaderEpoch = partitionOf(work.state.metadata, part.topic, part.partition)?.leaderEpoch ?? -1;
  if (part.status !== 'fetching' || leaderEpoch <= part.validatedEpoch) return;
  // If no record has been read, there is no epoch to validate.
  const preferredReadReplica = NO_PREFERRED_REPLICA;
  if (part.positionEpoch < 0)
    putPartition(work, assignFields(copyConsumed(part), { validatedEpoch: leaderEpoch, preferredReadReplica }));
  else putPartition(work, assignFields(copyConsumed(part), { status: 'needsValidation', preferredReadReplica }));
}
