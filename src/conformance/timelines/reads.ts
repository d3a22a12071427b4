import type { Replay } from './replay.ts';
import { type RecordedCluster, brokerServer } from './recorded-cluster.ts';
import { readRecords, partitionLeaderEpoch } from '../../engine/protocol/record-batch.ts';
import { type TimelineLine, stringField, numberField, listField } from './timeline.ts';
import { firstDifference } from '../checker.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import {
  fetchRequestFetchPartition,
  fetchRequest,
  fetchRequestFetchTopic,
} from '../../engine/protocol/generated/fetch-request.ts';
import { errorName } from '../../engine/protocol/errors.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { utf8Decode } from '../../engine/kernel/bytes.ts';
import type { TopicPartition } from '../../engine/kernel/partition-name.ts';

/** The newest version of Fetch that names topics instead of giving their ids. */
const FETCH_VERSION = 12;
const MAX_BYTES = 1 << 24;
/** How long the recorder's consumer polled. */
const CONSUME_MS = 1500;

/**
 * Compares a `read`. A line that names a broker is the response to one Fetch request. Any other is what a consumer
 * returned, so one of ours reads the partition too, and a Fetch at the leader supplies the leader epochs.
 */
export function compareRead(replay: Replay, line: TimelineLine): void {
  const { cluster } = replay;
  const partition = { topic: stringField(line, 'topic'), partition: numberField(line, 'partition') };
  if (line.fields['broker'] !== undefined) {
    const found = fetchRecords(cluster, numberField(line, 'broker'), partition);
    const { error = 'NONE', records = found.records, highWatermark = found.highWatermark } = line.fields;
    return replay.check(
      line,
      firstDifference([
        ['error', error, found.error],
        ['records', records, found.records],
        ['highWatermark', highWatermark, found.highWatermark],
      ]),
    );
  }
  const records = listField(line, 'records').map(String);
  if (records.length === 0) return replay.skip(line, 'the recorded consumer had not connected in time');
  // The recorded records have old timestamps, so Kafka's retention may have deleted the first of them.
  const isRetained = (record: string): boolean => Number.parseInt(record) >= Number.parseInt(records[0] ?? '');
  const fetched = fetchRecords(cluster, leaderOf(cluster, partition), partition);
  const consumed = consume(cluster, `consumer-${line.line}`, partition);
  replay.check(
    line,
    firstDifference([
      ['error', 'NONE', fetched.error],
      ['records', records, fetched.records.filter(isRetained)],
      ['consumed records', records.map((record) => record.replace(/:-?\d+:/, ':')), consumed.filter(isRetained)],
    ]),
  );
}

export function leaderOf(cluster: RecordedCluster, { topic, partition }: TopicPartition): number {
  const { partitions } = clusterImage(cluster.world);
  const leader = partitions.find((one) => one.topic === topic && one.partition === partition)?.leader ?? -1;
  if (leader < 0) throw new Error(`${topic}-${partition} has no leader`);
  return leader;
}

/** Fetches a partition from offset 0, as a consumer does. */
export function fetchRecords(
  cluster: RecordedCluster,
  brokerId: number,
  { topic, partition }: TopicPartition,
): { readonly error: string; readonly records: readonly string[]; readonly highWatermark: number } {
  const partitions = [fetchRequestFetchPartition({ partition, fetchOffset: 0, partitionMaxBytes: MAX_BYTES })];
  const request = fetchRequest({ maxBytes: MAX_BYTES, topics: [fetchRequestFetchTopic({ topic, partitions })] });
  const response = cluster.request(brokerServer(brokerId), 'Fetch', FETCH_VERSION, request);
  const data = response.responses[0]?.partitions[0];
  return {
    error: errorName(data?.errorCode ?? response.errorCode),
    records: (data?.records ?? []).flatMap(recordTexts),
    highWatermark: data?.highWatermark ?? -1,
  };
}

/** Formats the records of a batch as `offset:leader epoch:value`. */
export function recordTexts(batch: Uint8Array): readonly string[] {
  const read = readRecords(batch, codecs);
  if (!read.ok) throw new Error(`a batch cannot be read: ${read.detail}`);
  return read.records.map(
    ({ offset, value }) => `${offset}:${partitionLeaderEpoch(batch)}:${value === null ? 'null' : utf8Decode(value)}`,
  );
}

/** Runs a consumer without a group from the start of a partition, and returns its records as `offset:value`. */
function consume(cluster: RecordedCluster, name: string, { topic, partition }: TopicPartition): readonly string[] {
  const consumed: string[] = [];
  cluster.addObserver({
    trace: ({ event }) => {
      if (event.type === 'RecordsConsumed' && event.client === name)
        consumed.push(...event.values.map((value, i) => `${event.baseOffset + i}:${value}`));
    },
  });
  const config = { configs: { 'auto.offset.reset': 'earliest' }, topic, partitions: [partition] };
  cluster.command({ type: 'addConsumer', name, config });
  cluster.run(CONSUME_MS);
  cluster.command({ type: 'removeClient', client: name });
  return consumed;
}

/**
 * Starts a consumer that follows a topic from now on. The recordings read only at quiet times, whereas this consumer
 * lets the invariants see what is served during a failure.
 */
export function followTopic({ cluster }: Replay, topic: string): void {
  const configs = { 'auto.offset.reset': 'earliest', 'allow.auto.create.topics': 'false' };
  cluster.command({
    type: 'addConsumer',
    name: `follower-${cluster.world.runners.length}`,
    config: { configs, topic },
  });
}
