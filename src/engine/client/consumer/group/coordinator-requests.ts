import { msToUs, type InstantUs } from '../../../kernel/units.ts';
import type { QueuedRequestOf } from '../../../network-client/contract.ts';
import { exponentialBackoffMs } from '../../../network-client/exponential-backoff.ts';
import { queueRequest } from '../../../network-client/network-client.ts';
import { errorMessage } from '../../../protocol/error-messages.ts';
import type { ErrorName } from '../../../protocol/errors.ts';
import { LATEST_VERSIONS, type ApiName, type RequestBodies } from '../../../protocol/generated/apis.ts';
import type { ClientTrace } from '../../trace.ts';
import type { Generation, MemberWork } from '../state/group-member.ts';

type GroupApi = Extract<
  ApiName,
  'JoinGroup' | 'SyncGroup' | 'Heartbeat' | 'LeaveGroup' | 'OffsetCommit' | 'OffsetFetch' | 'ConsumerGroupHeartbeat'
>;

/** Sends a request on the dedicated coordinator connection. The coordinator must be known. */
export function sendToCoordinator<Api extends GroupApi>(
  { state, scope }: MemberWork,
  request: { readonly api: Api; readonly body: RequestBodies[Api]; readonly tag: string; readonly timeoutMs?: number },
): void {
  const { node } = state.group.coordinator;
  if (node === null) return;
  const queued: QueuedRequestOf<Api> = {
    node,
    version: LATEST_VERSIONS[request.api],
    expectsResponse: true,
    ...request,
  };
  state.net = queueRequest(state.net, queued as Parameters<typeof queueRequest>[1], scope).client;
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

/** Exits the process, as when poll() throws a fatal error. */
export function failConsumer(work: MemberWork, error: ErrorName): void {
  const message = errorMessage(error);
  traceMember(work, { type: 'ConsumerFailed', ...memberTraceFields(work), error, message });
  work.scope.effects.push({ type: 'exit', code: 1, reason: `${error}: ${message}` });
}
