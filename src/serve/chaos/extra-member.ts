import { CONSUMER, subscribedTopics } from '../../engine/broker/group-coordinator/subscriptions.ts';
import type { ConsumerGroup } from '../../engine/broker/groups/consumer-group.ts';
import { membersOf, type Group, type MemberProtocol } from '../../engine/broker/groups/group.ts';
import { required } from '../../engine/kernel/assert.ts';
import { errorName } from '../../engine/protocol/errors.ts';
import {
  consumerGroupHeartbeatRequest,
  type ConsumerGroupHeartbeatRequestTopicPartitions,
} from '../../engine/protocol/generated/consumer-group-heartbeat-request.ts';
import {
  consumerProtocolSubscription,
  consumerProtocolSubscriptionCodec,
} from '../../engine/protocol/generated/consumer-protocol-subscription.ts';
import { heartbeatRequest } from '../../engine/protocol/generated/heartbeat-request.ts';
import { joinGroupRequest, type JoinGroupRequest } from '../../engine/protocol/generated/join-group-request.ts';
import { syncGroupRequest } from '../../engine/protocol/generated/sync-group-request.ts';
import { encodeStored, storedVersion } from '../../engine/protocol/stored-record.ts';
import { CHAOS_CLIENT_ID, type CoordinatorClient, type Steps } from './coordinator-client.ts';

/** A consumer that chaos adds to a group. It accepts partitions, but neither reads nor commits. */
export interface ExtraMember {
  /** This is empty until the coordinator has issued one. */
  readonly memberId: string;
  /** Joins the group, or renews the membership. Returns false if the member cannot continue, and must be removed. */
  poll(isCancelled: () => boolean): Steps<boolean>;
}

/** These assignors need only a member's topics. Others, such as that of Kafka Streams, read data of their own. */
const STANDARD_ASSIGNORS: ReadonlySet<string | null> = new Set([
  'range',
  'roundrobin',
  'sticky',
  'cooperative-sticky',
  'RoundRobinAssigner',
]);

const REBALANCE_TIMEOUT_MS = 60_000;

/** Returns a member that fits a group with members, or null if the group's assignor would not understand it. */
export function extraMemberFor(group: Group, client: CoordinatorClient): ExtraMember | null {
  if (group.consumer !== null) return new ConsumerProtocolMember(group.consumer, client);
  const topics = subscribedTopics(group);
  if (topics === null || !STANDARD_ASSIGNORS.has(group.protocolName)) return null;
  // The timeouts of an existing member are valid, and do not lengthen the group's rebalances.
  const { sessionTimeoutMs, rebalanceTimeoutMs, protocols } = required(membersOf(group)[0], 'a group with a member');
  const join = joinGroupRequest({
    groupId: group.groupId,
    sessionTimeoutMs,
    rebalanceTimeoutMs,
    protocolType: CONSUMER,
    protocols: protocols
      .filter(({ name }) => STANDARD_ASSIGNORS.has(name))
      .map((protocol) => subscriptionLike(protocol, topics)),
  });
  return new ClassicMember(join, client);
}

/** The version must match, because librdkafka's cooperative assignor crashes on one that has no owned partitions field. */
function subscriptionLike({ name, metadata }: MemberProtocol, topics: readonly string[]): MemberProtocol {
  const codec = consumerProtocolSubscriptionCodec;
  const version = Math.min(storedVersion(metadata), codec.validVersions[1]);
  return { name, metadata: encodeStored(codec, consumerProtocolSubscription({ topics }), version) };
}

class ClassicMember implements ExtraMember {
  memberId = '';
  private readonly join: JoinGroupRequest;
  private readonly client: CoordinatorClient;
  /** Null while the member must join. */
  private generationId: number | null = null;

  constructor(join: JoinGroupRequest, client: CoordinatorClient) {
    this.join = join;
    this.client = client;
  }

  *poll(isCancelled: () => boolean): Steps<boolean> {
    const { client, memberId, generationId } = this;
    if (generationId === null) return yield* this.joinAndSync(isCancelled);
    const request = heartbeatRequest({ groupId: client.groupId, memberId, generationId });
    return this.onResponse(yield* client.request('Heartbeat', request, isCancelled));
  }

  private *joinAndSync(isCancelled: () => boolean): Steps<boolean> {
    const { client } = this;
    const joined = yield* client.request('JoinGroup', { ...this.join, memberId: this.memberId }, isCancelled);
    if (joined === null) return false;
    const { memberId, generationId, leader } = joined;
    const error = errorName(joined.errorCode);
    if (error === 'MEMBER_ID_REQUIRED') {
      this.memberId = memberId;
      return yield* this.joinAndSync(isCancelled);
    }
    // Only the application's own assignor may compute an assignment, so this member does not stay as the leader.
    if (error !== 'NONE' || leader === memberId) return false;
    this.generationId = generationId;
    const request = syncGroupRequest({ groupId: client.groupId, memberId, generationId });
    return this.onResponse(yield* client.request('SyncGroup', request, isCancelled));
  }

  private onResponse(response: { readonly errorCode: number } | null): boolean {
    if (response === null) return false;
    const error = errorName(response.errorCode);
    if (error === 'REBALANCE_IN_PROGRESS') this.generationId = null;
    return error === 'NONE' || error === 'REBALANCE_IN_PROGRESS';
  }
}

/** A member of the consumer protocol (KIP-848). */
class ConsumerProtocolMember implements ExtraMember {
  readonly memberId: string = CHAOS_CLIENT_ID;
  private readonly topics: readonly string[];
  private readonly client: CoordinatorClient;
  private memberEpoch = 0;
  private topicPartitions: readonly ConsumerGroupHeartbeatRequestTopicPartitions[] = [];

  constructor({ topics }: ConsumerGroup, client: CoordinatorClient) {
    this.topics = topics.map(({ topic }) => topic);
    this.client = client;
  }

  *poll(isCancelled: () => boolean): Steps<boolean> {
    const { client, memberId, memberEpoch, topicPartitions } = this;
    const request = consumerGroupHeartbeatRequest({
      groupId: client.groupId,
      memberId,
      memberEpoch,
      rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
      subscribedTopicNames: this.topics,
      topicPartitions,
    });
    const response = yield* client.request('ConsumerGroupHeartbeat', request, isCancelled);
    if (response?.errorCode !== 0) return false;
    this.memberEpoch = response.memberEpoch;
    if (response.assignment !== null) this.topicPartitions = response.assignment.topicPartitions;
    return true;
  }
}
