import { unwrapRequest } from '../../../engine/control-plane/kraft/broker-adapter/envelope.ts';
import { isForwarded } from '../../../engine/control-plane/kraft/broker-adapter/forwarding.ts';
import { decodeMetadataBatch } from '../../../engine/control-plane/kraft/records/metadata-batch.ts';
import type { Runner } from '../../../engine/machine/runner.ts';
import { batchError } from '../../../engine/protocol/record-batch.ts';
import type { RequestFrame, ResponseFrame, ResponseFrameOf, WireMessage } from '../../../engine/protocol/wire.ts';
import { isMetadataFetch } from '../../metadata-fetch.ts';
import type { ControlMessage } from '../../quorum/control-message.ts';
import { mostSignificant } from '../../quorum/metadata-tail.ts';

const NAMED: ControlMessage = { type: 'named' };

/** Returns whether a forwarded request can change the metadata. */
export function isChange(api: string): boolean {
  return api !== 'DescribeQuorum' && api !== 'ListPartitionReassignments';
}

/** Describes a message between two KRaft servers, or returns null if Controllers does not draw it. */
export function describeRaftMessage(message: WireMessage): ControlMessage | null {
  if (message.kind !== 'request' && message.kind !== 'response') return null;
  if (message.api === 'Fetch' && !isMetadataFetch(message)) return null;
  return message.kind === 'request' ? describeRequest(message) : describeResponse(message);
}

/** A broker that is also the active controller forwards a change to itself, so the client's own request is drawn instead. */
export function describeAdminMessage(message: WireMessage, server: Runner | undefined): ControlMessage | null {
  const process = server?.state.process.state;
  if (process?.kind !== 'kraft') return null;
  if (message.kind === 'response') return { type: 'changed' };
  const isOwnChange = message.kind === 'request' && isForwarded(message) && isChange(message.api);
  return isOwnChange && process.state.activeController !== null ? { type: 'change', api: message.api } : null;
}

function describeRequest(frame: RequestFrame): ControlMessage | null {
  switch (frame.api) {
    case 'Vote':
      return ofPartition(frame.body.topics, ({ preVote, replicaId, replicaEpoch }) => ({
        type: 'vote',
        isPreVote: preVote,
        candidateId: replicaId,
        epoch: replicaEpoch,
      }));
    case 'BeginQuorumEpoch':
    case 'EndQuorumEpoch': {
      const type = frame.api === 'BeginQuorumEpoch' ? 'beginEpoch' : 'endEpoch';
      const leader = frame.body.topics[0]?.partitions[0];
      return leader === undefined ? null : { type, leaderId: leader.leaderId, epoch: leader.leaderEpoch };
    }
    case 'Fetch':
      return ofPartition(frame.body.topics, ({ fetchOffset, currentLeaderEpoch }) => ({
        type: 'fetch',
        offset: fetchOffset,
        epoch: currentLeaderEpoch,
      }));
    case 'FetchSnapshot':
      return ofPartition(frame.body.topics, ({ snapshotId }) => ({
        type: 'fetchSnapshot',
        endOffset: snapshotId.endOffset,
      }));
    case 'Envelope': {
      const { api } = unwrapRequest(frame.body);
      return isChange(api) ? { type: 'change', api } : null;
    }
    case 'AlterPartition':
    case 'BrokerRegistration':
      return NAMED;
    default:
      return null;
  }
}

/** A response whose request is not drawn is dropped later, when the two are paired. */
function describeResponse(frame: ResponseFrame): ControlMessage | null {
  switch (frame.api) {
    case 'Vote':
      // Only the request says whether it is a pre-vote.
      return ofPartition(frame.body.topics, ({ voteGranted }) => ({
        type: 'voted',
        isPreVote: false,
        isGranted: voteGranted,
      }));
    case 'Fetch':
      return describeFetched(frame);
    case 'FetchSnapshot':
      return ofPartition(frame.body.topics, ({ snapshotId, errorCode }) =>
        errorCode === 0 ? { type: 'snapshot', endOffset: snapshotId.endOffset } : NAMED,
      );
    case 'Envelope':
      return frame.body.errorCode === 0 ? { type: 'changed' } : NAMED;
    case 'BeginQuorumEpoch':
    case 'EndQuorumEpoch':
    case 'AlterPartition':
    case 'BrokerRegistration':
      return NAMED;
    default:
      return null;
  }
}

function describeFetched({ body }: ResponseFrameOf<'Fetch'>): ControlMessage | null {
  return ofPartition(body.responses, (partition) => {
    const { errorCode, currentLeader, divergingEpoch, snapshotId, highWatermark } = partition;
    if (errorCode !== 0)
      return { type: 'redirect', leaderId: currentLeader.leaderId, epoch: currentLeader.leaderEpoch };
    if (snapshotId.endOffset >= 0) return { type: 'needsSnapshot', endOffset: snapshotId.endOffset };
    if (divergingEpoch.epoch >= 0)
      return { type: 'diverged', epoch: divergingEpoch.epoch, offset: divergingEpoch.endOffset };
    const batches = (partition.records ?? []).filter((batch) => batchError(batch) === null).map(decodeMetadataBatch);
    const newest = batches.findLast(({ records }) => records.some(({ type }) => type !== 'NoOpRecord')) ?? batches[0];
    const record = mostSignificant(newest?.records ?? [], ({ type }) => type)?.type;
    return record === undefined
      ? { type: 'highWatermark', offset: highWatermark }
      : { type: 'fetched', from: batches[0]?.baseOffset ?? 0, end: batches.at(-1)?.endOffset ?? 0, record };
  });
}

/** A Raft message is about the one partition of the metadata log. */
function ofPartition<Partition>(
  topics: readonly { readonly partitions: readonly Partition[] }[],
  describe: (partition: Partition) => ControlMessage,
): ControlMessage | null {
  const partition = topics[0]?.partitions[0];
  return partition === undefined ? null : describe(partition);
}
