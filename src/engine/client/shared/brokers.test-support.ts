import { NO_CODECS } from '../../kernel/codecs.ts';
import { apiVersionsResponse } from '../../protocol/generated/api-versions-response.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import { fetchResponse, fetchResponsePartitionData } from '../../protocol/generated/fetch-response.ts';
import { initProducerIdResponse } from '../../protocol/generated/init-producer-id-response.ts';
import {
  listOffsetsResponse,
  listOffsetsResponseListOffsetsPartitionResponse,
} from '../../protocol/generated/list-offsets-response.ts';
import {
  metadataResponse,
  metadataResponseMetadataResponsePartition,
  metadataResponseMetadataResponseTopic,
} from '../../protocol/generated/metadata-response.ts';
import {
  offsetForLeaderEpochResponse,
  offsetForLeaderEpochResponseEpochEndOffset,
} from '../../protocol/generated/offset-for-leader-epoch-response.ts';
import { produceResponse, produceResponsePartitionProduceResponse } from '../../protocol/generated/produce-response.ts';
import {
  batchSizeBytes,
  buildBatch,
  lastOffset,
  readRecords,
  recordCount,
  stampBatch,
} from '../../protocol/record-batch.ts';
import { utf8Decode, utf8Encode } from '../../kernel/bytes.ts';
import type { RequestBodies } from '../../protocol/generated/apis.ts';
import type { ScriptedReply, Handler, ReceivedRequest } from './cluster.test-support.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';

export const TOPIC = 'orders';
export const TOPIC_ID = '0123456789abcdef0123456789abcdef';
const NO_SUCH_OFFSET = -1;

/** A partition on the scripted brokers, which a test can mutate between steps. */
export interface TestPartition {
  leader: number;
  leaderEpoch: number;
  logStartOffset: number;
  highWatermark: number;
  batches: Uint8Array[];
  /** The aborted transactions reported to read_committed consumers. */
  aborted: { readonly producerId: number; readonly firstOffset: number }[];
  /** The errors to return for Produce and Fetch, or null to serve them normally. */
  produceError: ErrorName | null;
  fetchError: ErrorName | null;
  /** The preferred read replica and its log end offset (KIP-392), or null. */
  closest: { readonly brokerId: number; readonly endOffset: number } | null;
  /** The OffsetForLeaderEpoch response for every epoch, or null to report no truncation. */
  epochEnd: { leaderEpoch: number; endOffset: number } | null;
}

/** Scripted brokers that share one topic's state. Each serves the partitions that it leads. */
export interface TestBrokers {
  readonly partitions: TestPartition[];
  readonly brokerIds: number[];
  topicKnown: boolean;
  /** Whether error responses include the current leader (KIP-951). */
  namesLeader: boolean;
  nextProducerId: number;
  readonly handler: Handler;
}

export function newTestBrokers(brokerIds: readonly number[], partitionCount: number): TestBrokers {
  const partitions: TestPartition[] = [];
  for (let i = 0; i < partitionCount; i++) {
    const leader = brokerIds[i % brokerIds.length] ?? 1;
    partitions.push({
      leader,
      leaderEpoch: 0,
      logStartOffset: 0,
      highWatermark: 0,
      batches: [],
      aborted: [],
      produceError: null,
      fetchError: null,
      closest: null,
      epochEnd: null,
    });
  }
  const brokers: TestBrokers = {
    partitions,
    brokerIds: [...brokerIds],
    topicKnown: true,
    namesLeader: false,
    nextProducerId: 1000,
    handler: (request) => serve(brokers, request),
  };
  return brokers;
}

/** Appends and commits one batch in the current leader epoch. */
export function appendValues(partition: TestPartition, values: readonly string[]): void {
  const records = values.map((value) => ({
    timestamp: 1_700_000_000_000,
    key: null,
    value: utf8Encode(value),
    headers: [],
  }));
  append(
    partition,
    buildBatch(records, {}, (sizeBytes) => new Uint8Array(sizeBytes)),
  );
}

function append(partition: TestPartition, batch: Uint8Array): number {
  const base = partition.highWatermark;
  partition.batches.push(
    stampBatch(
      batch,
      { baseOffset: base, leaderEpoch: partition.leaderEpoch },
      (sizeBytes) => new Uint8Array(sizeBytes),
    ),
  );
  partition.highWatermark = base + recordCount(batch);
  return base;
}

/** Returns the values in the partition's log in order. */
export function valuesOf(partition: TestPartition): string[] {
  return partition.batches.flatMap((batch) => batchValues(batch));
}

export function batchValues(batch: Uint8Array): string[] {
  const read = readRecords(batch, NO_CODECS);
  if (!read.ok) throw new Error(read.detail);
  return read.records.map((record) => (record.value === null ? '' : utf8Decode(record.value)));
}

function body(content: Extract<ScriptedReply, { kind: 'body' }>['body'], afterUs = 0): ScriptedReply {
  return { kind: 'body', body: content, afterUs };
}

function serve(brokers: TestBrokers, request: ReceivedRequest): ScriptedReply {
  const { frame, nodeId } = request;
  switch (frame.api) {
    case 'ApiVersions':
      return body(apiVersionsResponse());
    case 'Metadata':
      return body(metadata(brokers));
    case 'Produce':
      return produce(brokers, nodeId, frame.body);
    case 'ListOffsets':
      return body(listOffsets(brokers, frame.body));
    case 'OffsetForLeaderEpoch':
      return body(epochEnds(brokers, frame.body));
    case 'Fetch':
      return fetch(brokers, nodeId, frame.body);
    case 'InitProducerId':
      return body(initProducerIdResponse({ producerId: brokers.nextProducerId++, producerEpoch: 0 }));
    default:
      throw new Error(`no script for ${frame.api}`);
  }
}

function metadata(brokers: TestBrokers): ReturnType<typeof metadataResponse> {
  const partitions = brokers.partitions.map((partition, partitionIndex) =>
    metadataResponseMetadataResponsePartition({
      partitionIndex,
      leaderId: partition.leader,
      leaderEpoch: partition.leaderEpoch,
      errorCode: partition.leader < 0 ? errorCode('LEADER_NOT_AVAILABLE') : 0,
      replicaNodes: brokers.brokerIds,
      isrNodes: brokers.brokerIds,
    }),
  );
  const topic = brokers.topicKnown
    ? metadataResponseMetadataResponseTopic({ name: TOPIC, topicId: TOPIC_ID, partitions })
    : metadataResponseMetadataResponseTopic({ name: TOPIC, errorCode: errorCode('UNKNOWN_TOPIC_OR_PARTITION') });
  return metadataResponse({
    brokers: brokers.brokerIds.map((nodeId) => ({ nodeId, host: `b${nodeId}`, port: 9092, rack: null })),
    controllerId: 1,
    topics: [topic],
  });
}

function produce(brokers: TestBrokers, nodeId: number, requestBody: RequestBodies['Produce']): ScriptedReply {
  const responses = requestBody.topicData.map((topic) => ({
    name: topic.name,
    topicId: ZERO_UUID,
    partitionResponses: topic.partitionData.map(({ index, records }) => {
      const partition = brokers.partitions[index];
      if (partition === undefined)
        return produceResponsePartitionProduceResponse({ index, errorCode: errorCode('UNKNOWN_TOPIC_OR_PARTITION') });
      const error = partition.produceError ?? (partition.leader === nodeId ? null : 'NOT_LEADER_OR_FOLLOWER');
      if (error !== null)
        return produceResponsePartitionProduceResponse({
          index,
          errorCode: errorCode(error),
          baseOffset: -1,
          ...leaderHint(brokers, partition),
        });
      let base = NO_SUCH_OFFSET;
      for (const batch of records ?? []) base = append(partition, batch);
      return produceResponsePartitionProduceResponse({ index, baseOffset: base });
    }),
  }));
  return requestBody.acks === 0
    ? { kind: 'silent' }
    : body(produceResponse({ responses, nodeEndpoints: endpoints(brokers) }));
}

function leaderHint(
  brokers: TestBrokers,
  partition: TestPartition,
): { currentLeader?: { leaderId: number; leaderEpoch: number } } {
  return brokers.namesLeader
    ? { currentLeader: { leaderId: partition.leader, leaderEpoch: partition.leaderEpoch } }
    : {};
}

function endpoints(brokers: TestBrokers): readonly { nodeId: number; host: string; port: number; rack: null }[] {
  return brokers.namesLeader
    ? brokers.brokerIds.map((nodeId) => ({ nodeId, host: `b${nodeId}`, port: 9092, rack: null }))
    : [];
}

function listOffsets(
  brokers: TestBrokers,
  requestBody: RequestBodies['ListOffsets'],
): ReturnType<typeof listOffsetsResponse> {
  return listOffsetsResponse({
    topics: requestBody.topics.map((topic) => ({
      name: topic.name,
      partitions: topic.partitions.map(({ partitionIndex, timestamp }) => {
        const partition = brokers.partitions[partitionIndex];
        const offset = timestamp === -2 ? partition?.logStartOffset : partition?.highWatermark;
        return listOffsetsResponseListOffsetsPartitionResponse({
          partitionIndex,
          offset: offset ?? NO_SUCH_OFFSET,
          leaderEpoch: partition?.leaderEpoch ?? -1,
        });
      }),
    })),
  });
}

function epochEnds(
  brokers: TestBrokers,
  requestBody: RequestBodies['OffsetForLeaderEpoch'],
): ReturnType<typeof offsetForLeaderEpochResponse> {
  return offsetForLeaderEpochResponse({
    topics: requestBody.topics.map((topic) => ({
      topic: topic.topic,
      partitions: topic.partitions.map(({ partition, leaderEpoch }) => {
        const held = brokers.partitions[partition];
        const end = held?.epochEnd ?? { leaderEpoch, endOffset: held?.highWatermark ?? NO_SUCH_OFFSET };
        return offsetForLeaderEpochResponseEpochEndOffset({ partition, ...end });
      }),
    })),
  });
}

/** Serves a fetch. An empty response is sent after the full wait, even if records arrive earlier. */
function fetch(brokers: TestBrokers, nodeId: number, requestBody: RequestBodies['Fetch']): ScriptedReply {
  let readable = false;
  const responses = requestBody.topics.map((topic) => ({
    topic: TOPIC,
    topicId: topic.topicId,
    partitions: topic.partitions.map(({ partition: partitionIndex, fetchOffset, currentLeaderEpoch }) => {
      const partition = brokers.partitions[partitionIndex];
      const error =
        partition === undefined
          ? 'UNKNOWN_TOPIC_OR_PARTITION'
          : fetchError(partition, nodeId, { fetchOffset, currentLeaderEpoch });
      if (
        partition !== undefined &&
        error === null &&
        partition.closest !== null &&
        partition.leader === nodeId &&
        requestBody.rackId !== ''
      ) {
        readable = true;
        return fetchResponsePartitionData({
          partitionIndex,
          highWatermark: partition.highWatermark,
          preferredReadReplica: partition.closest.brokerId,
        });
      }
      const batches =
        partition === undefined || error !== null
          ? []
          : partition.batches.filter((batch) => lastOffset(batch) >= fetchOffset && batchSizeBytes(batch) > 0);
      readable ||= error !== null || batches.length > 0;
      return fetchResponsePartitionData({
        partitionIndex,
        errorCode: error === null ? 0 : errorCode(error),
        highWatermark: error === null ? (partition?.highWatermark ?? -1) : -1,
        lastStableOffset: error === null ? (partition?.highWatermark ?? -1) : -1,
        logStartOffset: partition?.logStartOffset ?? -1,
        abortedTransactions: requestBody.isolationLevel === 1 ? (partition?.aborted ?? []) : null,
        records: batches,
        ...(partition === undefined || error === null ? {} : leaderHint(brokers, partition)),
      });
    }),
  }));
  return body(
    fetchResponse({ responses, nodeEndpoints: endpoints(brokers) }),
    readable ? 0 : requestBody.maxWaitMs * 1000,
  );
}

function fetchError(
  partition: TestPartition,
  nodeId: number,
  requestBody: { readonly fetchOffset: number; readonly currentLeaderEpoch: number },
): ErrorName | null {
  if (partition.fetchError !== null) return partition.fetchError;
  if (partition.closest?.brokerId === nodeId)
    return requestBody.fetchOffset > partition.closest.endOffset ? 'OFFSET_OUT_OF_RANGE' : null;
  if (partition.leader !== nodeId) return 'NOT_LEADER_OR_FOLLOWER';
  if (requestBody.currentLeaderEpoch >= 0 && requestBody.currentLeaderEpoch < partition.leaderEpoch)
    return 'FENCED_LEADER_EPOCH';
  return requestBody.fetchOffset < partition.logStartOffset || requestBody.fetchOffset > partition.highWatermark
    ? 'OFFSET_OUT_OF_RANGE'
    : null;
}
