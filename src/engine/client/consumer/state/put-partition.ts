import { changed } from '../../../kernel/mutable.ts';
import { mapSet } from '../../../kernel/persistent-map.ts';
import type { Offset } from '../../../kernel/units.ts';
import { partitionOf } from '../../shared/metadata.ts';
import { copyConsumed, LEADER_ITSELF, type ConsumedPartition, type Work } from './consumer-state.ts';

/** Replaces one assigned partition's state. */
export function putPartition(work: Work, part: ConsumedPartition): void {
  work.state.partitions = mapSet(work.state.partitions, `${part.topic}-${part.partition}`, part);
}

/** KafkaConsumer.seek: an offset without an epoch has nothing to be compared by, so a validation or a reset that was due is called off. */
export function seekTo(work: Work, part: ConsumedPartition, position: Offset): void {
  const validatedEpoch = partitionOf(work.state.metadata, part.topic, part.partition)?.leaderEpoch ?? -1;
  putPartition(
    work,
    changed(copyConsumed(part), {
      status: 'fetching',
      resetTo: null,
      position,
      positionEpoch: -1,
      validatedEpoch,
      fetched: null,
      notBeforeUs: 0,
    }),
  );
}

/** poll() throws: the application hears the error, and this partition is not fetched any more. */
export function stop(work: Work, part: ConsumedPartition, error: string): void {
  putPartition(work, changed(copyConsumed(part), { status: 'stopped' }));
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'FetchFailed',
      client: work.state.config.clientId,
      topic: part.topic,
      partition: part.partition,
      error,
    },
  });
}

/** A newer leader epoch makes a position doubtful until it is validated (KIP-320), and the new leader may know another replica that is close. */
export function doubtPosition(work: Work, part: ConsumedPartition): void {
  const leaderEpoch = partitionOf(work.state.metadata, part.topic, part.partition)?.leaderEpoch ?? -1;
  if (part.status !== 'fetching' || leaderEpoch <= part.validatedEpoch) return;
  // Nothing was read yet in any epoch: there is nothing to compare.
  const preferredReadReplica = LEADER_ITSELF;
  if (part.positionEpoch < 0)
    putPartition(work, changed(copyConsumed(part), { validatedEpoch: leaderEpoch, preferredReadReplica }));
  else putPartition(work, changed(copyConsumed(part), { status: 'needsValidation', preferredReadReplica }));
}
