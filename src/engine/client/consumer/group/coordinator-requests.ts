import { msToUs, type InstantUs, type Uuid } from '../../../kernel/units.ts';
import type { QueuedRequestOf } from '../../../network-client/contract.ts';
import { exponentialBackoffMs } from '../../../network-client/exponential-backoff.ts';
import { queueRequest, versionOf } from '../../../network-client/network-client.ts';
import { errorMessage } from '../../../protocol/error-messages.ts';
import type { ErrorName } from '../../../protocol/errors.ts';
import type { ApiName, RequestBodies } from '../../../protocol/generated/apis.ts';
import type { ClientTrace, CoordinatorLossCause } from '../../trace.ts';
import { lookUpCoordinator } from '../state/coordinator-lookup.ts';
import { changeMember, type Generation, type MemberWork } from '../state/group-member.ts';
import { throwFromPoll } from '../state/poll-exception.ts';
import { topicOf } from '../../shared/metadata.ts';
import { ZERO_UUID } from '../../../protocol/codec.ts';
import { LAST_OFFSET_VERSION_WITH_NAMES } from '../../../protocol/api-versions.ts';

type GroupApi = Extract<
  ApiName,
  'JoinGroup' | 'SyncGroup' | 'Heartbeat' | 'LeaveGroup' | 'OffsetCommit' | 'OffsetFetch' | 'ConsumerGroupHeartbeat'
>;

/** Looks up the coordinator, unless it is known and reachable (AbstractCoordinator.ensureCoordinatorReady). */
export function findCoordinator(work: MemberWork): void {
  const { coordinator } = work.state.group;
  const found = lookUpCoordinator(work, coordinator);
  if (found.node === null) traceCoordinatorLost(work, 'NETWORK_EXCEPTION', 'unavailable');
  if (found !== coordinator) changeMember(work, { coordinator: found });
}

/** Reports that the member is about to give up its coordinator, if it has one. */
export function traceCoordinatorLost(work: MemberWork, error: ErrorName, cause: CoordinatorLossCause): void {
  const { coordinator, settings } = work.state.group;
  if (coordinator.node === null) return;
  const { host, port, nodeId } = coordinator.node;
  const { groupProtocol } = settings;
  traceMember(work, {
    type: 'CoordinatorLost',
    ...memberTraceFields(work),
    host,
    port,
    nodeId,
    groupProtocol,
    cause,
    error,
  });
}

/** Sends a request on the dedicated coordinator connection. The coordinator must be known. */
export function sendToCoordinator<Api extends GroupApi>(
  { state, scope }: MemberWork,
  request: {
    readonly api: Api;
    readonly body: RequestBodies[Api];
    readonly tag: string;
    readonly timeoutMs?: number;
    readonly version?: number;
  },
): void {
  const { node } = state.group.coordinator;
  if (node === null) return;
  const queued: QueuedRequestOf<Api> = {
    node,
    expectsResponse: true,
    ...request,
  };
  state.net = queueRequest(state.net, queued as Parameters<typeof queueRequest>[1], scope).client;
}

/**
 * Returns the topics of an OffsetCommit or OffsetFetch request with their ids, and the version to send. Only a member
 * of the consumer protocol that knows all ids uses the newest version (CommitRequestManager).
 */
export function identifyTopics<Topic extends { readonly name: string }>(
  { state }: MemberWork,
  topics: readonly Topic[],
): { readonly topics: readonly (Topic & { readonly topicId: Uuid })[]; readonly version: number } {
  const identified = topics.map((topic) => ({
    ...topic,
    topicId: topicOf(state.metadata, topic.name)?.topicId ?? ZERO_UUID,
  }));
  const hasIds =
    state.group.settings.groupProtocol === 'consumer' && identified.every(({ topicId }) => topicId !== ZERO_UUID);
  return {
    topics: identified,
    version: hasIds ? versionOf(state.net, 'OffsetCommit') : LAST_OFFSET_VERSION_WITH_NAMES,
  };
}

/** Returns a tag for the generation, so that responses to an older one can be recognized. */
export function generationTag({ id, memberId }: Generation): string {
  return `${id}/${memberId}`;
}

export function traceMember(work: MemberWork, event: ClientTrace): void {
  work.scope.effects.push({ type: 'trace', event });
}

/** Returns the fields that identify this member in trace events. */
export function memberTraceFields({ state }: MemberWork): {
  readonly client: string;
  readonly group: string;
  readonly memberId: string;
  readonly generation: number;
} {
  const { settings, generation } = state.group;
  return {
    client: state.config.clientId,
    group: settings.groupId,
    memberId: generation.memberId,
    generation: generation.id,
  };
}

/** Returns the retry time with exponential backoff. */
export function retryUs({ state, scope }: MemberWork, attempts: number): InstantUs {
  const { retryBackoffMs: initialMs, retryBackoffMaxMs: maxMs } = state.settings;
  return (
    scope.context.nowUs +
    msToUs(exponentialBackoffMs({ initialMs, maxMs }, attempts, scope.context.draw('group-backoff')))
  );
}

/** Makes poll() throw a fatal error of the group, with the coordinator's message if it sent one. */
export function failConsumer(work: MemberWork, error: ErrorName, message: string | null = null): void {
  throwFromPoll(work, { error, message: message ?? errorMessage(error) });
}
