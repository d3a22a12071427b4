import { endOffsetForEpoch } from '../../log/log-state.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { OffsetForLeaderEpochRequestOffsetForLeaderPartition } from '../../protocol/generated/offset-for-leader-epoch-request.ts';
import type { OffsetForLeaderEpochResponseEpochEndOffset } from '../../protocol/generated/offset-for-leader-epoch-response.ts';
import { senderName, type RequestFrameOf } from '../../protocol/wire.ts';
import { getPartition, notHostedError, partitionKey, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { checkAccess } from '../partition/partition.ts';

/**
 * Returns the end offset of an epoch in the log. Only the leader serves this API
 * (ReplicaManager.lastOffsetForLeaderEpoch).
 */
export function onOffsetForLeaderEpoch(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'OffsetForLeaderEpoch'>,
  scope: BrokerScope,
): BrokerState {
  const { replicaId } = frame.body;
  const from = replicaId >= 0 ? `broker-${replicaId}` : senderName(frame);
  const topics = frame.body.topics.map((topic) => ({
    topic: topic.topic,
    partitions: topic.partitions.map((requested) => {
      const error = accessError(state, topic.topic, requested);
      if (error === null) return epochEndResponse(state, topic.topic, requested);
      const at = { brokerId: state.identity.brokerId, topic: topic.topic, partition: requested.partition };
      scope.effects.push({
        type: 'trace',
        event: { type: 'RequestRefused', ...at, api: 'OffsetForLeaderEpoch', error, from },
      });
      return { errorCode: errorCode(error), partition: requested.partition, leaderEpoch: -1, endOffset: -1 };
    }),
  }));
  scope.effects.push({ type: 'respond', requestId, api: 'OffsetForLeaderEpoch', body: { throttleTimeMs: 0, topics } });
  return state;
}

type RequestedPartition = OffsetForLeaderEpochRequestOffsetForLeaderPartition;

function accessError(state: BrokerState, topic: string, requested: RequestedPartition): ErrorName | null {
  const partition = getPartition(state, partitionKey(topic, requested.partition));
  if (partition === null) return notHostedError(state, topic, requested.partition);
  return checkAccess(partition, { currentLeaderEpoch: requested.currentLeaderEpoch, onlyLeader: true });
}

function epochEndResponse(
  state: BrokerState,
  topic: string,
  requested: RequestedPartition,
): OffsetForLeaderEpochResponseEpochEndOffset {
  const partition = getPartition(state, partitionKey(topic, requested.partition));
  const end =
    partition === null ? { leaderEpoch: -1, endOffset: -1 } : endOffsetForEpoch(partition.log, requested.leaderEpoch);
  return { errorCode: 0, partition: requested.partition, leaderEpoch: end.leaderEpoch, endOffset: end.endOffset };
}
