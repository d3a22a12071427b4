import type { Packet } from '../engine/machine/contract.ts';
import type { World } from '../engine/world/world-state.ts';
import { isMetadataFetch } from './metadata-fetch.ts';
import { topicNameIn } from './topic-names.ts';

/** The record batches that a message carries for one partition. */
export interface CarriedBatches {
  readonly topic: string;
  readonly partition: number;
  readonly batches: readonly Uint8Array[];
  readonly bytes: number;
}

/** Returns the batches in a Produce request, or in the response to a Fetch of topics or to a ShareFetch. */
export function batchesIn(world: World, { message }: Pick<Packet, 'message'>): readonly CarriedBatches[] {
  const carried = (topic: string, partition: number, batches: readonly Uint8Array[] | null): CarriedBatches[] => {
    const bytes = (batches ?? []).reduce((sum, { length }) => sum + length, 0);
    return batches === null || bytes === 0 ? [] : [{ topic, partition, batches, bytes }];
  };
  if (message?.kind === 'request' && message.api === 'Produce')
    return message.body.topicData.flatMap(({ name, topicId, partitionData }) =>
      partitionData.flatMap(({ index, records }) => carried(topicNameIn(world, name, topicId), index, records)),
    );
  if (message?.kind === 'response' && message.api === 'ShareFetch')
    return message.body.responses.flatMap(({ topicId, partitions }) =>
      partitions.flatMap(({ partitionIndex, records }) =>
        carried(topicNameIn(world, '', topicId), partitionIndex, records),
      ),
    );
  if (message?.kind !== 'response' || message.api !== 'Fetch' || isMetadataFetch(message)) return [];
  return message.body.responses.flatMap(({ topic, topicId, partitions }) =>
    partitions.flatMap(({ partitionIndex, records }) =>
      carried(topicNameIn(world, topic, topicId), partitionIndex, records),
    ),
  );
}
