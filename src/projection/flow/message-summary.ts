import { errorName } from '../../engine/protocol/errors.ts';
import { baseOffset, lastOffset, recordCount } from '../../engine/protocol/record-batch.ts';
import type { RequestFrame, RequestFrameOf, ResponseFrame, ResponseFrameOf } from '../../engine/protocol/wire.ts';
import type { ZooKeeperMessage } from '../../engine/protocol/zookeeper-messages.ts';
import type { WireOperation } from '../../engine/protocol/zookeeper-types.ts';
import { errorOf, kindBetween } from '../messages.ts';
import type { PartitionKey } from '../view.ts';
import type { FlowGroup, MessageSummary } from './flow-view.ts';
import type { FlowRecording, SentMessage } from './recording.ts';
import { topicNameIn } from '../topic-names.ts';
import { isMetadataFetch, type FetchFrame, metadataChangesIn } from '../metadata-fetch.ts';
import { isDatabaseMessage } from '../../engine/protocol/database-messages.ts';

/** A message's summary, category and label priority. Messages that concern only other partitions have none. */
export interface ClassifiedMessage {
  readonly summary: MessageSummary;
  readonly group: FlowGroup;
  readonly weight: number;
}

const HEARTBEATS: ReadonlySet<string> = new Set([
  'zkPing',
  'zkPong',
  'zabPing',
  'zabPong',
  'Heartbeat',
  'BrokerHeartbeat',
  'ConsumerGroupHeartbeat',
]);

export function summarizeMessage(
  recording: FlowRecording,
  sent: SentMessage,
  focus: PartitionKey | null,
): ClassifiedMessage | null {
  const { message } = sent;
  if ('api' in message && message.api === 'Fetch' && isMetadataFetch(message)) return summarizeMetadataFetch(message);
  if (message.kind === 'request') {
    if (HEARTBEATS.has(message.api))
      return { summary: { type: 'request', api: message.api, leaderEpoch: null }, group: 'pulse', weight: 0 };
    return summarizeRequest(recording, sent, message, focus);
  }
  if (message.kind === 'response') {
    if (HEARTBEATS.has(message.api))
      return { summary: { type: 'answer', api: message.api }, group: 'pulse', weight: 0 };
    return summarizeResponse(recording, sent, message, focus);
  }
  return isDatabaseMessage(message) ? null : summarizeZooKeeperMessage(message);
}

/** Summarizes a fetch of the metadata log. It counts as a heartbeat unless it returns more than NoOpRecords. */
function summarizeMetadataFetch(frame: FetchFrame): ClassifiedMessage {
  if (frame.kind === 'request')
    return { summary: { type: 'request', api: 'Fetch metadata', leaderEpoch: null }, group: 'pulse', weight: 0 };
  const range = metadataChangesIn(frame);
  return range === null
    ? { summary: { type: 'answer', api: 'Fetch metadata' }, group: 'pulse', weight: 0 }
    : { summary: { type: 'zooKeeper', text: range }, group: 'control', weight: 6 };
}

function summarizeRequest(
  recording: FlowRecording,
  sent: SentMessage,
  frame: RequestFrame,
  focus: PartitionKey | null,
): ClassifiedMessage | null {
  switch (frame.api) {
    case 'Produce': {
      const counts = frame.body.topicData.flatMap((topic) =>
        topic.partitionData
          .filter((part) => isAbout(focus, `${topicNameIn(recording.world, topic.name, topic.topicId)}-${part.index}`))
          .map((part) => (part.records ?? []).reduce((sum, batch) => sum + recordCount(batch), 0)),
      );
      return counts.length === 0
        ? null
        : { summary: { type: 'produce', recordCount: counts.reduce((a, b) => a + b, 0) }, group: 'produce', weight: 6 };
    }
    case 'Fetch':
      return summarizeFetchRequest(recording, sent, frame, focus);
    case 'LeaderAndIsr': {
      const parts = frame.body.topicStates.flatMap((topic) =>
        topic.partitionStates.filter((part) => isAbout(focus, `${topic.topicName}-${part.partitionIndex}`)),
      );
      const leaderEpoch = parts.length === 0 ? null : Math.max(...parts.map((part) => part.leaderEpoch));
      return {
        summary: { type: 'request', api: frame.api, leaderEpoch },
        group: 'control',
        weight: leaderEpoch === null ? 5 : 9,
      };
    }
    case 'Metadata':
    case 'FindCoordinator':
    case 'InitProducerId':
      return {
        summary: { type: 'request', api: frame.api, leaderEpoch: null },
        group: groupOf(recording, sent),
        weight: 4,
      };
    default:
      return {
        summary: { type: 'request', api: frame.api, leaderEpoch: null },
        group: groupOf(recording, sent),
        weight: frame.api === 'ApiVersions' ? 2 : 5,
      };
  }
}

/**
 * Summarizes a Fetch request. An incremental fetch lists only changed partitions, and the rest come from its session.
 */
function summarizeFetchRequest(
  recording: FlowRecording,
  { session }: SentMessage,
  frame: RequestFrameOf<'Fetch'>,
  focus: PartitionKey | null,
): ClassifiedMessage | null {
  const named = frame.body.topics.flatMap((topic) =>
    topic.partitions.map((part) => ({
      key: `${topicNameIn(recording.world, topic.topic, topic.topicId)}-${part.partition}`,
      offset: part.fetchOffset,
    })),
  );
  const known = (session ?? []).map(({ key, fetch }) => ({ key, offset: fetch.fetchOffset }));
  const requested =
    focus === null
      ? (named[0] ?? (known.length === 1 ? known[0] : undefined))
      : [...named, ...known].find(({ key }) => key === focus);
  if (focus !== null && requested === undefined) return null;
  return { summary: { type: 'fetch', offset: requested?.offset ?? null }, group: 'fetch', weight: 3 };
}

function summarizeResponse(
  recording: FlowRecording,
  sent: SentMessage,
  frame: ResponseFrame,
  focus: PartitionKey | null,
): ClassifiedMessage | null {
  switch (frame.api) {
    case 'Produce': {
      const parts = frame.body.responses.flatMap((topic) =>
        topic.partitionResponses.filter((part) =>
          isAbout(focus, `${topicNameIn(recording.world, topic.name, topic.topicId)}-${part.index}`),
        ),
      );
      const refused = parts.find((part) => part.errorCode !== 0);
      if (refused !== undefined) return summarizeError(refused.errorCode, 'produce');
      const first = parts[0];
      return first === undefined
        ? null
        : { summary: { type: 'acknowledged', offset: first.baseOffset }, group: 'produce', weight: 5 };
    }
    case 'Fetch':
      return summarizeFetchResponse(recording, sent, frame, focus);
    case 'Metadata':
      return summarizeMetadataResponse(recording, sent, frame, focus);
    default: {
      const error = errorOf(frame);
      const group = groupOf(recording, sent);
      return error === 0
        ? { summary: { type: 'answer', api: frame.api }, group, weight: 1 }
        : summarizeError(error, group);
    }
  }
}

function summarizeError(code: number, group: FlowGroup): ClassifiedMessage {
  return { summary: { type: 'refused', error: errorName(code) }, group, weight: 8 };
}

function summarizeFetchResponse(
  recording: FlowRecording,
  sent: SentMessage,
  frame: ResponseFrameOf<'Fetch'>,
  focus: PartitionKey | null,
): ClassifiedMessage | null {
  const { errorCode, responses } = frame.body;
  if (errorCode !== 0) return summarizeError(errorCode, 'fetch');
  const parts = responses.flatMap((topic) =>
    topic.partitions.filter((part) =>
      isAbout(focus, `${topicNameIn(recording.world, topic.topic, topic.topicId)}-${part.partitionIndex}`),
    ),
  );
  const refused = parts.find((part) => part.errorCode !== 0);
  if (refused !== undefined) return summarizeError(refused.errorCode, 'fetch');
  const batches = parts.flatMap((part) => part.records ?? []).filter((batch) => batch.length >= BATCH_HEADER_BYTES);
  const [first, last] = [batches[0], batches.at(-1)];
  if (first !== undefined && last !== undefined && (parts.length === 1 || batches.length === 1))
    return {
      summary: { type: 'records', first: baseOffset(first), last: lastOffset(last) },
      group: 'fetch',
      weight: 6,
    };
  // An empty response names no partition, so show it only if its request concerned the focused partition.
  const requested = sent.request === null ? null : summarizeMessage(recording, sent.request, focus);
  if (parts.length === 0 && focus !== null && requested === null) return null;
  return {
    summary: { type: 'noRecords', highWatermark: parts.length === 1 ? (parts[0]?.highWatermark ?? null) : null },
    group: 'fetch',
    weight: 2,
  };
}

const BATCH_HEADER_BYTES = 61;

function summarizeMetadataResponse(
  recording: FlowRecording,
  sent: SentMessage,
  frame: ResponseFrameOf<'Metadata'>,
  focus: PartitionKey | null,
): ClassifiedMessage {
  const group = groupOf(recording, sent);
  for (const topic of frame.body.topics) {
    for (const part of topic.partitions) {
      const key = `${topic.name ?? ''}-${part.partitionIndex}`;
      if (key !== focus || part.leaderId < 0) continue;
      const isStale = !recording.leaderships.wasLeader(key, part.leaderId, sent.sentUs);
      return { summary: { type: 'leaderIs', leader: part.leaderId, isStale }, group, weight: isStale ? 8 : 6 };
    }
  }
  return { summary: { type: 'answer', api: frame.api }, group, weight: 1 };
}

function isAbout(focus: PartitionKey | null, key: PartitionKey): boolean {
  return focus === null || focus === key;
}

/**
 * Returns a message's category from its endpoints. Any client-broker message belongs to the client's category, whatever
 * its API.
 */
function groupOf({ world }: FlowRecording, { from, to }: Pick<SentMessage, 'from' | 'to'>): FlowGroup {
  return kindBetween(world, { from, to });
}

function summarizeZooKeeperMessage(message: ZooKeeperMessage): ClassifiedMessage {
  const plain = (text: string, weight = 1): ClassifiedMessage => ({
    summary: { type: 'zooKeeper', text },
    group: 'zk',
    weight,
  });
  if (HEARTBEATS.has(message.kind))
    return { ...plain(message.kind.replace(/^(zk|zab)/, '').toLowerCase(), 0), group: 'pulse' };
  switch (message.kind) {
    case 'zkRequest':
      return summarizeZnodeOperation(message.operation);
    case 'zkReply':
      return message.result.error === null ? plain('OK') : plain(message.result.error, 4);
    case 'zkWatchEvent':
      return { summary: { type: 'watch', path: message.path }, group: 'zk', weight: 7 };
    case 'zkConnect':
    case 'zkConnected':
      return plain(message.kind === 'zkConnect' ? 'ConnectRequest' : 'ConnectResponse', 3);
    case 'zabNotification':
      return plain(`vote ${message.vote.leader}`, 4);
    default:
      return plain(message.kind.replace(/^zab/, '').toUpperCase());
  }
}

const WRITE_OPERATIONS: ReadonlySet<WireOperation['op']> = new Set([
  'create',
  'delete',
  'setData',
  'multi',
  'closeSession',
]);

/** Summarizes a ZooKeeper operation. For a multi, it uses the first operation that is not a check. */
function summarizeZnodeOperation(operation: WireOperation): ClassifiedMessage {
  const change = operation.op === 'multi' ? operation.operations.find((one) => one.op !== 'check') : operation;
  if (change?.op === 'multi') return summarizeZnodeOperation(change);
  const { op } = change ?? operation;
  return {
    summary: { type: 'znode', op, path: change !== undefined && 'path' in change ? change.path : '' },
    group: 'zk',
    weight: WRITE_OPERATIONS.has(op) ? 6 : 2,
  };
}
