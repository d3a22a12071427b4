import type { BrokerId } from '../../kernel/units.ts';
import { errorName } from '../../protocol/errors.ts';
import type { ShareAcknowledgeResponsePartitionData } from '../../protocol/generated/share-acknowledge-response.ts';
import { nestByTopicId, sameIdPartition, CLOSE_SESSION_EPOCH } from '../../protocol/share-protocol.ts';
import { type ShareWork, existingTopic, shareGroupConfig } from '../coordinators/share-work.ts';
import { currentLeader, endpointsOf } from '../responses/current-leader.ts';
import {
  type FetchedShare,
  type ShareRequest,
  type SharePartitionResult,
  NO_SHARE_ERROR,
} from '../shares/share-state.ts';
import { reportedResults, shareSessionOf, closeShareSession } from './share-sessions.ts';
import { LENGTH_PREFIX_BYTES } from '../../protocol/frames.ts';
import { shareFetchResponseCodec, type ShareFetchResponse } from '../../protocol/generated/share-fetch-response.ts';
import { chargeQuota, hasClientQuotas } from '../quotas/client-throttling.ts';

/** Responds to a complete request, and closes its session if it asked for that. */
export function respondToShareRequest(work: ShareWork, request: ShareRequest): void {
  const { state, scope } = work;
  const { requestId, api, error, acknowledged } = request;
  const leaders: BrokerId[] = [];
  const entryOf = (result: SharePartitionResult): ShareAcknowledgeResponsePartitionData => {
    const hasMoved = errorName(result.errorCode) === 'NOT_LEADER_OR_FOLLOWER';
    const leader = hasMoved
      ? currentLeader(state, existingTopic(state, result) ?? '', result.partition)
      : { leaderId: 0, leaderEpoch: 0 };
    if (hasMoved) leaders.push(leader.leaderId);
    return {
      partitionIndex: result.partition,
      errorCode: result.errorCode,
      errorMessage: result.errorMessage,
      currentLeader: leader,
    };
  };
  const header = {
    throttleTimeMs: 0,
    ...error,
    acquisitionLockTimeoutMs:
      error.errorCode === 0 ? shareGroupConfig(state, request.groupId, 'share.record.lock.duration.ms') : 0,
  };
  if (api === 'ShareAcknowledge') {
    const responses = nestByTopicId(acknowledged, entryOf);
    scope.effects.push({
      type: 'respond',
      requestId,
      api,
      body: { ...header, responses, nodeEndpoints: endpointsOf(state, leaders) },
    });
  } else {
    const bodyOf = (fetched: readonly FetchedShare[]): ShareFetchResponse => {
      const others = acknowledged
        .filter((one) => !fetched.some((other) => sameIdPartition(one, other)))
        .map((one) => ({ ...one, ...NO_SHARE_ERROR, records: [], acquiredRecords: [] }));
      const responses = nestByTopicId([...fetched, ...others], (result) => {
        const outcome = acknowledged.find((one) => sameIdPartition(one, result)) ?? NO_SHARE_ERROR;
        return {
          ...entryOf(result),
          errorMessage: null,
          acknowledgeErrorCode: outcome.errorCode,
          acknowledgeErrorMessage: outcome.errorMessage,
          records: result.records,
          acquiredRecords: result.acquiredRecords,
        };
      });
      return { ...header, responses, nodeEndpoints: endpointsOf(state, leaders) };
    };
    const body = withinQuota(work, request, bodyOf);
    scope.effects.push({ type: 'respond', requestId, api, body });
  }
  const session =
    request.sessionEpoch === CLOSE_SESSION_EPOCH && error.errorCode === 0 ? shareSessionOf(work, request) : null;
  if (session !== null) closeShareSession(work, session);
}

/**
 * Returns the response to a ShareFetch, without the fetched records if they would exceed the client's fetch quota. As in
 * Kafka, those records stay acquired until their locks expire (KafkaApis.processShareFetchResponse).
 */
function withinQuota(
  work: ShareWork,
  request: ShareRequest,
  bodyOf: (fetched: readonly FetchedShare[]) => ShareFetchResponse,
): ShareFetchResponse {
  const { sessions } = work.share;
  const body = bodyOf(reportedResults(work, request));
  if (body.errorCode !== 0 || !hasClientQuotas(work.state, 'fetch')) return body;
  const { requestId, clientId, holder, version } = request;
  const sizeBytes = LENGTH_PREFIX_BYTES + shareFetchResponseCodec.size(body, version);
  const charge = { kind: 'fetch', requestId, clientId, from: holder.clientId, sizeBytes } as const;
  const { state, throttleTimeMs } = chargeQuota(work.state, charge, work.scope);
  work.state = state;
  if (throttleTimeMs === 0) return body;
  // The session must not count the results as reported.
  work.share.sessions = sessions;
  return { ...bodyOf([]), throttleTimeMs };
}
