import {
  fetchRequest,
  fetchRequestFetchPartition,
  fetchRequestFetchTopic,
  type FetchRequest,
} from '../../protocol/generated/fetch-request.ts';
import type { FetchResponse } from '../../protocol/generated/fetch-response.ts';
import { BATCH_OVERHEAD_BYTES, baseOffset, lastOffset } from '../../protocol/record-batch.ts';
import type { CommandOutput } from '../command-result.ts';

/** One Fetch without a session. Kafka's admin client has no such call. It simulates a short-lived consumer. */
export interface FetchRecords {
  readonly type: 'fetchRecords';
  readonly commandId: number;
  readonly broker: number;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** Later versions need the topic's id. */
const LAST_VERSION_WITH_NAMES = 12;
/** The default of `max.partition.fetch.bytes`. */
const PARTITION_MAX_BYTES = 1_048_576;

export function oneFetch({ topic, partition, offset }: FetchRecords): {
  readonly api: 'Fetch';
  readonly version: number;
  readonly body: FetchRequest;
} {
  const wanted = fetchRequestFetchPartition({ partition, fetchOffset: offset, partitionMaxBytes: PARTITION_MAX_BYTES });
  const body = fetchRequest({ topics: [fetchRequestFetchTopic({ topic, partitions: [wanted] })] });
  return { api: 'Fetch', version: LAST_VERSION_WITH_NAMES, body };
}

export function fetchOutput(key: string, { responses }: FetchResponse): CommandOutput {
  const batches = (responses[0]?.partitions[0]?.records ?? []).filter(({ length }) => length >= BATCH_OVERHEAD_BYTES);
  const [first, last] = [batches[0], batches.at(-1)];
  if (first === undefined || last === undefined)
    return { text: `Fetched no records from ${key}.`, result: { kind: 'fetched', offsets: null } };
  const offsets = { first: baseOffset(first), last: lastOffset(last) };
  return {
    text: `Fetched offsets ${offsets.first} to ${offsets.last} from ${key}.`,
    result: { kind: 'fetched', offsets },
  };
}
