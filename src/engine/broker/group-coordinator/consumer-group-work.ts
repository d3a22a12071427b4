import type { Mutable } from '../../kernel/mutable.ts';
import { mapDelete, mapGet, mapSet } from '../../kernel/persistent-map.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { ConsumerGroupHeartbeatResponse } from '../../protocol/generated/consumer-group-heartbeat-response.ts';
import { buildBatch } from '../../protocol/record-batch.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { translateAppendError } from '../coordinators/append-error.ts';
import { appendAsCoordinator } from '../coordinators/coordinator-log.ts';
import type { CoordinatorAppendResult } from '../state/inbox.ts';
import { GROUP_METADATA_TOPIC } from '../metadata/internal-topics.ts';
import type { ConsumerGroup } from '../groups/consumer-group.ts';
import { applyChange, recordOf, type ConsumerGroupChange } from './consumer-group-changes.ts';
import type { ConsumerGroupWrite } from '../state/group-writes.ts';

/** The working state of one operation on a group: a mutable copy of the group and the changes applied so far. */
export interface ConsumerGroupWork {
  readonly state: BrokerState;
  readonly group: Mutable<ConsumerGroup>;
  readonly changes: ConsumerGroupChange[];
  readonly scope: BrokerScope;
}

export function findConsumerGroup(state: BrokerState, groupId: string): ConsumerGroup | null {
  return mapGet(state.groupCoordinator.consumerGroups, groupId) ?? null;
}

export function change(work: ConsumerGroupWork, made: ConsumerGroupChange): void {
  applyChange(work.group, made);
  work.changes.push(made);
}

/**
 * Runs an operation on a group. Its changes are visible immediately, but the response waits until they are committed
 * (CoordinatorRuntime). Without changes, it responds at once.
 */
export function changeConsumerGroup(
  state: BrokerState,
  { group, requestId }: { readonly group: ConsumerGroup; readonly requestId: number | null },
  scope: BrokerScope,
  operate: (work: ConsumerGroupWork) => ConsumerGroupHeartbeatResponse | null,
): BrokerState {
  const work: ConsumerGroupWork = { state, group: { ...group }, changes: [], scope };
  const body = operate(work);
  const response = requestId === null || body === null ? null : { requestId, body };
  if (work.changes.length === 0) {
    if (response !== null)
      scope.effects.push({
        type: 'respond',
        requestId: response.requestId,
        api: 'ConsumerGroupHeartbeat',
        body: response.body,
      });
    return state;
  }
  const { groupId, partition } = group;
  const { nowMs: timestamp } = scope.context;
  const records = work.changes.map((made) => ({ timestamp, ...recordOf(groupId, made), headers: [] }));
  const batch = buildBatch(records, {}, (sizeBytes) => scope.context.allocate(sizeBytes));
  const write = {
    type: 'consumerGroup',
    write: { groupId, response, before: findConsumerGroup(state, groupId) },
  } as const;
  const entries = [{ topic: GROUP_METADATA_TOPIC, partition, batch }];
  const timeoutMs = state.config.groups.offsetsCommitTimeoutMs;
  return appendAsCoordinator(
    putConsumerGroup(state, work.group),
    { entries, timeoutMs, write: { coordinator: 'group', write } },
    scope,
  );
}

function putConsumerGroup(state: BrokerState, group: ConsumerGroup): BrokerState {
  return withConsumerGroups(state, mapSet(state.groupCoordinator.consumerGroups, group.groupId, group));
}

export function removeConsumerGroup(state: BrokerState, groupId: string): BrokerState {
  return withConsumerGroups(state, mapDelete(state.groupCoordinator.consumerGroups, groupId));
}

export function withConsumerGroups(
  state: BrokerState,
  consumerGroups: BrokerState['groupCoordinator']['consumerGroups'],
): BrokerState {
  const next = copyBroker(state);
  next.groupCoordinator = { ...state.groupCoordinator, consumerGroups };
  return next;
}

/** Sends the response after a write completes, and rolls back changes that never reached the log. */
export function onConsumerGroupWritten(
  state: BrokerState,
  { groupId, response, before }: ConsumerGroupWrite,
  result: CoordinatorAppendResult,
  scope: BrokerScope,
): BrokerState {
  if (response !== null) {
    const body = result.error === 'NONE' ? response.body : heartbeatErrorResponse(writeError(result.error));
    scope.effects.push({ type: 'respond', requestId: response.requestId, api: 'ConsumerGroupHeartbeat', body });
  }
  if (result.baseOffset >= 0 || findConsumerGroup(state, groupId) === null) return state;
  return before === null ? removeConsumerGroup(state, groupId) : putConsumerGroup(state, before);
}

/** Translates a write error for the client (GroupCoordinatorService.handleOperationException). */
function writeError(error: ErrorName): ErrorName {
  return translateAppendError(error, { REQUEST_TIMED_OUT: 'COORDINATOR_NOT_AVAILABLE' }) ?? 'UNKNOWN_SERVER_ERROR';
}

export function heartbeatErrorResponse(
  error: ErrorName,
  errorMessage: string | null = null,
): ConsumerGroupHeartbeatResponse {
  return {
    throttleTimeMs: 0,
    errorCode: errorCode(error),
    errorMessage,
    memberId: null,
    memberEpoch: 0,
    heartbeatIntervalMs: 0,
    assignment: null,
  };
}
