import { decodeAssignment, decodeSubscription } from '../../engine/client/consumer/state/consumer-protocol.ts';
import { mapEntries } from '../../engine/kernel/persistent-map.ts';
import { consumerInProcess } from '../../engine/machine/process-kinds.ts';
import { errorName } from '../../engine/protocol/errors.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';
import { errorOf } from '../messages.ts';
import { topicNameIn } from '../topic-names.ts';
import type { PartitionKey } from '../view.ts';
import { partOf, type MessageEnds, type MessagePart } from './message-part.ts';
import type { MessageContent } from './story-view.ts';

const link = 'coordinator';

type PartitionsById = readonly { readonly topicId: string; readonly partitions: readonly number[] }[];
type OffsetsByTopic = readonly {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly { readonly partitionIndex: number; readonly committedOffset: number }[];
}[];

/** Describes a message between a simulated client and its group or transaction coordinator. */
export function describeCoordination(ends: MessageEnds, frame: RequestFrame | ResponseFrame): readonly MessagePart[] {
  const content = frame.kind === 'request' ? requestContent(ends, frame) : responseContent(ends, frame);
  return content === null ? [] : [partOf(content, null, frame.kind === 'response' ? errorOf(frame) : 0)];
}

function requestContent(ends: MessageEnds, frame: RequestFrame): MessageContent | null {
  switch (frame.api) {
    case 'JoinGroup': {
      const { memberId, groupInstanceId, protocols } = frame.body;
      const [first] = protocols;
      // The first request of a new member only obtains its id.
      if (first === undefined || (memberId === '' && groupInstanceId === null)) return { link, kind: 'other' };
      // The eager sticky assignor also lists partitions that the member has given up, but in its user data.
      const { owned } = decodeSubscription('', { memberId, groupInstanceId, metadata: first.metadata });
      return { link, kind: 'join', partitions: owned.map(({ topic, partition }) => `${topic}-${partition}`) };
    }
    case 'ConsumerGroupHeartbeat':
    case 'ShareGroupHeartbeat': {
      const { memberEpoch } = frame.body;
      if (memberEpoch <= 0) return memberEpoch < 0 ? { link, kind: 'leave' } : { link, kind: 'join', partitions: [] };
      const owned = frame.api === 'ConsumerGroupHeartbeat' ? frame.body.topicPartitions : null;
      // `ChangeDetector` reduces these to the partitions that the member has given up.
      return owned === null ? { link, kind: 'heartbeat' } : { link, kind: 'release', partitions: keysOf(ends, owned) };
    }
    case 'Heartbeat':
      return { link, kind: 'heartbeat' };
    case 'LeaveGroup':
      return { link, kind: 'leave' };
    case 'OffsetCommit':
    case 'TxnOffsetCommit':
      return { link, kind: 'commit', offsets: offsetsOf(ends, frame.body.topics) };
    case 'EndTxn':
      return { link, kind: 'endTransaction', isCommit: frame.body.committed };
    case 'SyncGroup':
    case 'OffsetFetch':
    case 'InitProducerId':
    case 'AddPartitionsToTxn':
    case 'AddOffsetsToTxn':
      return { link, kind: 'other' };
    default:
      return null;
  }
}

function responseContent(ends: MessageEnds, frame: ResponseFrame): MessageContent | null {
  const code = errorOf(frame);
  if (code !== 0) return errorName(code) === 'REBALANCE_IN_PROGRESS' ? { link, kind: 'rejoin' } : null;
  switch (frame.api) {
    case 'SyncGroup': {
      const assigned = frame.body.assignment.length === 0 ? [] : decodeAssignment(frame.body.assignment);
      const keys = assigned.map(({ topic, partition }) => `${topic}-${partition}`);
      return changeOf(ends, keys) ?? { link, kind: 'assign', partitions: [] };
    }
    case 'ConsumerGroupHeartbeat':
    case 'ShareGroupHeartbeat': {
      const { assignment } = frame.body;
      return assignment === null ? null : changeOf(ends, keysOf(ends, assignment.topicPartitions));
    }
    case 'OffsetFetch': {
      const { topics, groups } = frame.body;
      const all = [...topics.map((one) => ({ ...one, topicId: '' })), ...groups.flatMap((group) => group.topics)];
      const offsets = offsetsOf(ends, all);
      return offsets.length === 0 ? null : { link, kind: 'committedOffsets', offsets };
    }
    default:
      return null;
  }
}

/** Compares an assignment with what the member has. A revocation comes first, as it does in the member. */
function changeOf({ client }: MessageEnds, assigned: readonly PartitionKey[]): MessageContent | null {
  const consumer = consumerInProcess(client.state.process.state);
  const owned = consumer === null ? [] : mapEntries(consumer.partitions).map(([key]) => key);
  const revoked = owned.filter((key) => !assigned.includes(key));
  if (revoked.length > 0) return { link, kind: 'revoke', partitions: revoked };
  const added = assigned.filter((key) => !owned.includes(key));
  return added.length === 0 ? null : { link, kind: 'assign', partitions: added };
}

function keysOf({ world }: MessageEnds, topics: PartitionsById): readonly PartitionKey[] {
  return topics.flatMap(({ topicId, partitions }) =>
    partitions.map((partition) => `${topicNameIn(world, '', topicId)}-${partition}`),
  );
}

function offsetsOf(
  { world }: MessageEnds,
  topics: OffsetsByTopic,
): readonly { readonly key: PartitionKey; readonly offset: number }[] {
  return topics.flatMap(({ name, topicId, partitions }) =>
    partitions
      .filter(({ committedOffset }) => committedOffset >= 0)
      .map(({ partitionIndex, committedOffset }) => ({
        key: `${topicNameIn(world, name, topicId)}-${partitionIndex}`,
        offset: committedOffset,
      })),
  );
}
