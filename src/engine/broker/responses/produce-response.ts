import { errorName } from '../../protocol/errors.ts';
import {
  produceResponseLeaderIdAndEpoch,
  type ProduceResponse,
  type ProduceResponsePartitionProduceResponse,
  type ProduceResponseTopicProduceResponse,
} from '../../protocol/generated/produce-response.ts';
import { enqueueCoordinatorEvent, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { ProduceRequester, ProduceStatus } from '../state/delayed-operations.ts';
import { currentLeader, endpointsOf } from './current-leader.ts';
import { isUnknownTopicId } from '../metadata/topic-ids.ts';
import { chargeQuota, hasClientQuotas } from '../quotas/client-throttling.ts';

export interface ProduceOutcome {
  readonly requester: ProduceRequester;
  readonly acks: number;
  readonly statuses: readonly ProduceStatus[];
}

const NO_CURRENT_LEADER = produceResponseLeaderIdAndEpoch();
const NO_OFFSET = -1;

/** Builds one partition's produce response, with defaults for the omitted fields. */
export function produceResult(
  index: number,
  fields: Partial<ProduceResponsePartitionProduceResponse>,
): ProduceResponsePartitionProduceResponse {
  return {
    index,
    errorCode: fields.errorCode ?? 0,
    baseOffset: fields.baseOffset ?? NO_OFFSET,
    logAppendTimeMs: fields.logAppendTimeMs ?? NO_OFFSET,
    logStartOffset: fields.logStartOffset ?? NO_OFFSET,
    recordErrors: fields.recordErrors ?? [],
    errorMessage: fields.errorMessage ?? null,
    currentLeader: NO_CURRENT_LEADER,
  };
}

/** Completes an append by responding to the producer or queuing an event for the coordinator. */
export function finishProduce(
  state: BrokerState,
  { requester, acks, statuses }: ProduceOutcome,
  scope: BrokerScope,
): BrokerState {
  if (requester.kind === 'coordinator') {
    if (requester.write === null) return state;
    const results = statuses.map(({ topic, partition, response }) => ({
      topic,
      partition,
      error: errorName(response.errorCode),
      baseOffset: response.baseOffset,
    }));
    return enqueueCoordinatorEvent(state, { type: 'appended', write: requester.write, results });
  }
  const { requestId, from } = requester;
  if (!hasClientQuotas(state, 'produce')) {
    respondToProduce(state, { requestId, from, acks, statuses, throttleTimeMs: 0 }, scope);
    return state;
  }
  // Kafka charges the quota when the response is ready, so the records of a throttled request are stored.
  const { state: charged, throttleTimeMs } = chargeQuota(state, { ...requester, kind: 'produce' }, scope);
  respondToProduce(charged, { requestId, from, acks, statuses, throttleTimeMs }, scope);
  return charged;
}

interface ClientOutcome {
  readonly requestId: number;
  readonly from: string;
  readonly throttleTimeMs: number;
  readonly acks: number;
  readonly statuses: readonly ProduceStatus[];
}

/**
 * Responds to a produce request. With acks=0 it sends nothing, and closes the connection on an error because that is
 * the only signal the producer can see.
 */
function respondToProduce(state: BrokerState, outcome: ClientOutcome, scope: BrokerScope): void {
  const failed = outcome.statuses.filter((status) => status.response.errorCode !== 0);
  for (const status of failed) if (!isUnknownTopicId(status.topic)) traceRejection(state, outcome, status, scope);
  if (outcome.acks === 0) {
    scope.effects.push({ type: failed.length > 0 ? 'closeRequest' : 'finish', requestId: outcome.requestId });
    return;
  }
  scope.effects.push({
    type: 'respond',
    requestId: outcome.requestId,
    api: 'Produce',
    body: produceBody(state, outcome),
  });
}

function traceRejection(state: BrokerState, outcome: ClientOutcome, status: ProduceStatus, scope: BrokerScope): void {
  const { topic, partition } = status;
  const error = errorName(status.response.errorCode);
  const replica = { brokerId: state.identity.brokerId, topic, partition };
  const { from } = outcome;
  scope.effects.push({ type: 'trace', event: { type: 'RequestRefused', ...replica, api: 'Produce', error, from } });
  if (outcome.acks === 0)
    scope.effects.push({ type: 'trace', event: { type: 'ProduceConnectionClosed', ...replica, error, from } });
}

function produceBody(state: BrokerState, { statuses, throttleTimeMs }: ClientOutcome): ProduceResponse {
  const leaders: number[] = [];
  const responses: { name: string; topicId: string; partitionResponses: ProduceResponsePartitionProduceResponse[] }[] =
    [];
  for (const status of statuses) {
    let topic = responses.at(-1);
    if (topic === undefined || topic.name !== status.topic) {
      topic = { name: status.topic, topicId: status.topicId, partitionResponses: [] };
      responses.push(topic);
    }
    topic.partitionResponses.push(withLeader(state, status, leaders));
  }
  return {
    responses: responses satisfies ProduceResponseTopicProduceResponse[],
    throttleTimeMs,
    nodeEndpoints: endpointsOf(state, leaders),
  };
}

/** Adds the current leader for a producer that contacted the wrong broker (KIP-951). */
function withLeader(
  state: BrokerState,
  status: ProduceStatus,
  leaders: number[],
): ProduceResponsePartitionProduceResponse {
  if (status.response.errorCode === 0 || errorName(status.response.errorCode) !== 'NOT_LEADER_OR_FOLLOWER')
    return status.response;
  const leader = currentLeader(state, status.topic, status.partition);
  leaders.push(leader.leaderId);
  return { ...status.response, currentLeader: leader };
}
