import { errorIn } from '../../engine/client/external/activity.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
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

/** What the cluster knows, and a request does not say. */
export interface ClusterView {
  partitionsOf(groupId: string, memberId: string): readonly string[];
  topicNamed(topic: { readonly name: string; readonly topicId: string }): string;
}

interface AwaitedRetry {
  readonly failed: FailedOffsetFetch;
  /** The request's partitions that the client has not fetched since. */
  readonly unread: Set<string>;
  /** The time of the failure or of a later assignment, which may be that of a restarted consumer. */
  sinceUs: InstantUs;
}

/** A client that retries does so as soon as it has found the coordinator, unless its application is slow to poll. */
const STALL_US = 10_000_000;
const COORDINATOR_ERRORS: ReadonlySet<string> = new Set(['NOT_COORDINATOR', 'COORDINATOR_NOT_AVAILABLE']);

/**
 * Finds the members of a group that neither retry a failed OffsetFetch request, nor read its partitions, nor give them
 * up. An application that waits for the records of those partitions never ends.
 */
export class StalledConsumers {
  /** The first stall of each client in each group. */
  readonly stalls = new Map<string, FailedOffsetFetch>();
  private readonly awaited = new Map<string, AwaitedRetry>();
  private readonly cluster: ClusterView;

  constructor(cluster: ClusterView) {
    this.cluster = cluster;
  }

  responded(frame: RequestFrame, response: ResponseFrame, nowUs: InstantUs): void {
    const { api } = frame;
    if (api === 'OffsetFetch') this.noteOffsetFetch(frame, errorIn(response), nowUs);
    if (api === 'Fetch') this.noteFetch(frame);
    if (api !== 'SyncGroup' && api !== 'Heartbeat' && api !== 'ConsumerGroupHeartbeat') return;
    const { groupId, memberId } = frame.body;
    const key = keyOf(frame.clientId, groupId);
    const retry = this.awaited.get(key);
    if (retry === undefined || errorIn(response) !== null) return;
    if (hasAssignment(response)) retry.sinceUs = nowUs;
    if (nowUs - retry.sinceUs < STALL_US) return;
    this.awaited.delete(key);
    const hasStalled = this.cluster.partitionsOf(groupId, memberId).some((partition) => retry.unread.has(partition));
    if (hasStalled && !this.stalls.has(key)) this.stalls.set(key, retry.failed);
  }

  private noteOffsetFetch(
    { clientId, body }: RequestFrameOf<'OffsetFetch'>,
    error: string | null,
    atUs: InstantUs,
  ): void {
    // From version 8, a request can name several groups.
    for (const { groupId, topics } of body.groups.length === 0 ? [body] : body.groups) {
      const key = keyOf(clientId, groupId);
      this.awaited.delete(key);
      if (error === null || !COORDINATOR_ERRORS.has(error)) continue;
      const partitions = (topics ?? []).flatMap((topic) => {
        const name = this.cluster.topicNamed({ topicId: '', ...topic });
        return topic.partitionIndexes.map((index) => partitionName(name, index));
      });
      this.awaited.set(key, { failed: { clientId, groupId, error, atUs }, unread: new Set(partitions), sinceUs: atUs });
    }
  }

  private noteFetch({ clientId, body }: RequestFrameOf<'Fetch'>): void {
    for (const { failed, unread } of this.awaited.values()) {
      if (failed.clientId !== clientId) continue;
      for (const { topic, topicId, partitions } of body.topics) {
        const name = this.cluster.topicNamed({ name: topic, topicId });
        for (const { partition } of partitions) unread.delete(partitionName(name, partition));
      }
    }
  }
}

export function describeStall({ clientId, groupId, error, atUs }: FailedOffsetFetch): string {
  return (
    `Consumer ${JSON.stringify(clientId)} of group ${JSON.stringify(groupId)} got ${error} for its OffsetFetch request ` +
    `at ${formatSeconds(atUs)}. For ${STALL_US / 1e6} s, it did not retry, and held partitions that it did not read. ` +
    'librdkafka never retries this, so unsubscribe and subscribe again when a poll returns that error.'
  );
}

function keyOf(clientId: string, groupId: string): string {
  return JSON.stringify([clientId, groupId]);
}
