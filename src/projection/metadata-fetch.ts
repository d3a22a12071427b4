import type { RequestFrameOf, ResponseFrameOf } from '../engine/protocol/wire.ts';
import { METADATA_TOPIC_ID } from '../engine/control-plane/kraft/raft/raft-state.ts';
import { memoize } from './memoize.ts';
import { batchError } from '../engine/protocol/record-batch.ts';
import { decodeMetadataBatch } from '../engine/control-plane/kraft/records/metadata-batch.ts';

export type FetchFrame = RequestFrameOf<'Fetch'> | ResponseFrameOf<'Fetch'>;

/** Returns whether a fetch or its response concerns the KRaft metadata log. */
export function isMetadataFetch(frame: FetchFrame): boolean {
  return (frame.kind === 'request' ? frame.body.topics : frame.body.responses)[0]?.topicId === METADATA_TOPIC_ID;
}

/** Returns a label with the offsets in a response to a metadata fetch, or null if it has nothing but NoOpRecords. */
export const metadataChangesIn = memoize(({ body }: ResponseFrameOf<'Fetch'>): string | null => {
  const batches = (body.responses[0]?.partitions[0]?.records ?? [])
    .filter((batch) => batchError(batch) === null)
    .map(decodeMetadataBatch);
  const [first, last] = [batches[0], batches.at(-1)];
  if (
    first === undefined ||
    last === undefined ||
    batches.every(({ records }) => records.every(({ type }) => type === 'NoOpRecord'))
  )
    return null;
  return last.endOffset - first.baseOffset === 1
    ? `metadata ${first.baseOffset}`
    : `metadata ${first.baseOffset}–${last.endOffset - 1}`;
});
