import { errorIn } from '../../engine/client/external/activity.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { RequestFrame, RequestFrameOf, ResponseFrame } from '../../engine/protocol/wire.ts';
import { hasAssignment } from './client-outcomes.ts';
import { formatSeconds } from './describe-fault.ts';

/** An OffsetFetch request that went to a broker which was not the group's coordinator. */
export interface FailedOffsetFetch {
  readonly clientId: string;
  readonly groupId: string;
  readonly error: string;
  readonly atUs: InstantUs;
}

/** A client that retries does so as soon as it has found the coordinator, unless its application is slow to poll. */
const STALL_US = 10_000_000;
const COORDINATOR_ERRORS: ReadonlySet<string> = new Set(['NOT_COORDINATOR', 'COORDINATOR_NOT_AVAILABLE']);

/**
 * Finds the members of a group that keep sending heartbeats, but do not retry a failed OffsetFetch request.
 * Such a member holds partitions that it does not read, so an application that waits for their records never ends.
 */
export class StalledConsumers {
  /** The first stall of each client in each group. */
  readonly stalls = new Map<string, FailedOffsetFetch>();
  private readonly awaitingRetry = new Map<string, FailedOffsetFetch>();

  responded(frame: RequestFrame, response: ResponseFrame, nowUs: InstantUs): void {
    const { api, clientId } = frame;
    if (api === 'OffsetFetch') {
      for (const groupId of groupIdsOf(frame)) this.fetchedOffsets({ clientId, groupId, atUs: nowUs }, response);
      return;
    }
    if (api !== 'SyncGroup' && api !== 'Heartbeat' && api !== 'ConsumerGroupHeartbeat') return;
    const key = keyOf(clientId, frame.body.groupId);
    const failed = this.awaitingRetry.get(key);
    if (failed === undefined || errorIn(response) !== null) return;
    // The new assignment may be that of a restarted consumer, or may lack the partitions in question.
    if (hasAssignment(response)) this.awaitingRetry.delete(key);
    else if (nowUs - failed.atUs >= STALL_US && !this.stalls.has(key)) this.stalls.set(key, failed);
  }

  private fetchedOffsets(request: Omit<FailedOffsetFetch, 'error'>, response: ResponseFrame): void {
    const key = keyOf(request.clientId, request.groupId);
    const error = errorIn(response);
    if (error !== null && COORDINATOR_ERRORS.has(error)) this.awaitingRetry.set(key, { ...request, error });
    else this.awaitingRetry.delete(key);
  }
}

export function describeStall({ clientId, groupId, error, atUs }: FailedOffsetFetch): string {
  return (
    `Consumer ${JSON.stringify(clientId)} of group ${JSON.stringify(groupId)} got ${error} for its OffsetFetch request ` +
    `at ${formatSeconds(atUs)}, and did not retry within ${formatSeconds(STALL_US)}. It may hold partitions that it does not read. ` +
    'librdkafka never retries this, so unsubscribe and subscribe again when a poll returns that error.'
  );
}

/** From version 8, a request can name several groups. */
function groupIdsOf({ body }: RequestFrameOf<'OffsetFetch'>): string[] {
  return body.groups.length === 0 ? [body.groupId] : body.groups.map(({ groupId }) => groupId);
}

function keyOf(clientId: string, groupId: string): string {
  return JSON.stringify([clientId, groupId]);
}
