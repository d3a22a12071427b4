import { mapEntries, mapValues } from '../../engine/kernel/persistent-map.ts';
import { brokerInProcess, consumerInProcess } from '../../engine/machine/process-kinds.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { FetchRequestFetchPartition } from '../../engine/protocol/generated/fetch-request.ts';
import type { ShareAcknowledgeRequest } from '../../engine/protocol/generated/share-acknowledge-request.ts';
import { totalSize } from '../../engine/protocol/offset-ranges.ts';
import { BATCH_OVERHEAD_BYTES, baseOffset, lastOffset, recordCount } from '../../engine/protocol/record-batch.ts';
import { ACKNOWLEDGE_TYPES } from '../../engine/protocol/share-protocol.ts';
import type { RequestFrame, RequestFrameOf, ResponseFrame, ResponseFrameOf } from '../../engine/protocol/wire.ts';
import { topicNameIn } from '../topic-names.ts';
import { partOf, type MessageEnds, type MessagePart } from './message-part.ts';
import type { CarriedRecords } from './story-view.ts';

const link = 'records';

/** Describes a request that a replica serves. Returns null for any other API. */
export function describeRecordsRequest(ends: MessageEnds, frame: RequestFrame): readonly MessagePart[] | null {
  switch (frame.api) {
    case 'Produce': {
      const acks = frame.body.acks === 0 || frame.body.acks === 1 ? frame.body.acks : -1;
      return frame.body.topicData.flatMap(({ name, topicId, partitionData }) =>
        partitionData.map(({ index, records: all }) => {
          const batches = wholeBatches(all);
          const records = { count: countOf(batches), firstOffset: null, lastOffset: null, shown: null };
          return { ...partOf({ link, kind: 'produce', acks, records }, keyOf(ends, name, topicId, index)), batches };
        }),
      );
    }
    case 'Fetch':
      return [...fetchPositions(ends, frame)].map(([key, { fetchOffset: offset, lastFetchedEpoch: lastEpoch }]) =>
        partOf({ link, kind: 'fetch', offset, ...(lastEpoch < 0 ? {} : { lastEpoch }) }, key),
      );
    case 'ShareFetch': {
      const acknowledged = acknowledgments(ends, frame.body.topics);
      const others = shareSessionKeys(ends, frame).filter((key) => !acknowledged.some((part) => part.key === key));
      return [...acknowledged, ...others.map((key) => partOf({ link, kind: 'fetch', offset: null }, key))];
    }
    case 'ShareAcknowledge':
      return acknowledgments(ends, frame.body.topics);
    case 'OffsetForLeaderEpoch':
      return frame.body.topics.flatMap(({ topic, partitions }) =>
        partitions.map(({ partition }) => partOf({ link, kind: 'other' }, `${topic}-${partition}`)),
      );
    case 'WriteTxnMarkers':
      return frame.body.markers.flatMap(({ transactionResult: isCommit, topics }) =>
        topics.flatMap(({ name, partitionIndexes }) =>
          partitionIndexes.map((index) => partOf({ link, kind: 'marker', isCommit }, `${name}-${index}`)),
        ),
      );
    default:
      return null;
  }
}

/** Describes the partitions that a replica's response names. Returns null for any other API. */
export function describeRecordsResponse(ends: MessageEnds, frame: ResponseFrame): readonly MessagePart[] | null {
  switch (frame.api) {
    case 'Produce':
      return frame.body.responses.flatMap(({ name, topicId, partitionResponses }) =>
        partitionResponses.map(({ index, baseOffset: offset, errorCode }) =>
          partOf({ link, kind: 'acknowledgment', offset }, keyOf(ends, name, topicId, index), errorCode),
        ),
      );
    case 'Fetch':
      return fetched(ends, frame);
    case 'ShareFetch':
      return frame.body.responses.flatMap(({ topicId, partitions }) =>
        partitions.map(({ partitionIndex, errorCode, acquiredRecords: ranges, records: all }) => {
          const [first, last] = [ranges[0], ranges.at(-1)];
          const records =
            first === undefined || last === undefined
              ? null
              : { count: totalSize(ranges), firstOffset: first.firstOffset, lastOffset: last.lastOffset, shown: null };
          const key = keyOf(ends, '', topicId, partitionIndex);
          return { ...partOf({ link, kind: 'fetched', records }, key, errorCode), batches: wholeBatches(all) };
        }),
      );
    default:
      return null;
  }
}

function fetched(ends: MessageEnds, { body }: ResponseFrameOf<'Fetch'>): readonly MessagePart[] {
  return body.responses.flatMap(({ topic, topicId, partitions }) =>
    partitions.map(({ partitionIndex, errorCode, divergingEpoch, preferredReadReplica, records }) => {
      const key = keyOf(ends, topic, topicId, partitionIndex);
      if (divergingEpoch.endOffset >= 0)
        return partOf({ link, kind: 'diverged', offset: divergingEpoch.endOffset, epoch: divergingEpoch.epoch }, key);
      if (preferredReadReplica >= 0) return partOf({ link, kind: 'redirect', brokerId: preferredReadReplica }, key);
      const batches = wholeBatches(records);
      return { ...partOf({ link, kind: 'fetched', records: rangeOf(batches) }, key, errorCode), batches };
    }),
  );
}

/** Returns what a Fetch requests of each partition. An incremental one omits those that are unchanged in its session. */
function fetchPositions(
  ends: MessageEnds,
  { body }: RequestFrameOf<'Fetch'>,
): ReadonlyMap<string, FetchRequestFetchPartition> {
  const process = ends.client.state.process.state;
  const [broker, consumer] = [brokerInProcess(process), consumerInProcess(process)];
  const session =
    broker !== null
      ? mapValues(broker.fetchers).find(({ source }) => source.host === ends.server)?.session
      : consumer !== null
        ? mapEntries(consumer.sessions).find(([id]) => brokerHost(Number(id)) === ends.server)?.[1]
        : undefined;
  const unchanged = body.sessionEpoch > 0 ? (session?.partitions ?? []) : [];
  return new Map([
    ...unchanged.map(({ key, fetch }) => [key, fetch] as const),
    ...body.topics.flatMap(({ topic, topicId, partitions }) =>
      partitions.map((fetch) => [keyOf(ends, topic, topicId, fetch.partition), fetch] as const),
    ),
  ]);
}

function shareSessionKeys(ends: MessageEnds, { body }: RequestFrameOf<'ShareFetch'>): readonly string[] {
  const process = ends.client.state.process.state;
  const session =
    process?.kind === 'shareConsumer'
      ? mapValues(process.state.sessions).find(({ node }) => node.host === ends.server)
      : undefined;
  return [
    ...new Set([
      ...(session?.partitions ?? []).map(({ topicId, partition }) => keyOf(ends, '', topicId, partition)),
      ...body.topics.flatMap(({ topicId, partitions }) =>
        partitions.map(({ partitionIndex }) => keyOf(ends, '', topicId, partitionIndex)),
      ),
    ]),
  ];
}

/** A request that mixes outcomes is named after the one that matters most. */
function acknowledgments(ends: MessageEnds, topics: ShareAcknowledgeRequest['topics']): readonly MessagePart[] {
  return topics.flatMap(({ topicId, partitions }) =>
    partitions.flatMap(({ partitionIndex, acknowledgementBatches }) => {
      const types = acknowledgementBatches.flatMap((batch) => batch.acknowledgeTypes.map((i) => ACKNOWLEDGE_TYPES[i]));
      const type = (['reject', 'release', 'accept'] as const).find((one) => types.includes(one));
      const key = keyOf(ends, '', topicId, partitionIndex);
      return type === undefined ? [] : [partOf({ link, kind: 'shareAcknowledge', type }, key)];
    }),
  );
}

function keyOf({ world }: MessageEnds, name: string, topicId: string, partition: number): string {
  return `${topicNameIn(world, name, topicId)}-${partition}`;
}

/** A response may end with a part of a batch. */
function wholeBatches(batches: readonly Uint8Array[] | null): readonly Uint8Array[] {
  return (batches ?? []).filter((batch) => batch.length >= BATCH_OVERHEAD_BYTES);
}

function countOf(batches: readonly Uint8Array[]): number {
  return batches.reduce((sum, batch) => sum + recordCount(batch), 0);
}

function rangeOf(batches: readonly Uint8Array[]): CarriedRecords | null {
  const [first, last] = [batches[0], batches.at(-1)];
  return first === undefined || last === undefined
    ? null
    : { count: countOf(batches), firstOffset: baseOffset(first), lastOffset: lastOffset(last), shown: null };
}
