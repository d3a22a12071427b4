import { errorName } from '../../protocol/errors.ts';
import type { FeatureSwitches } from '../../protocol/features.ts';
import type { ApiName, ResponseBodies } from '../../protocol/generated/apis.ts';
import { consumerProtocolAssignmentCodec } from '../../protocol/generated/consumer-protocol-assignment.ts';
import {
  consumerProtocolSubscription,
  consumerProtocolSubscriptionCodec,
} from '../../protocol/generated/consumer-protocol-subscription.ts';
import { joinGroupRequest, type JoinGroupRequest } from '../../protocol/generated/join-group-request.ts';
import { offsetCommitRequest } from '../../protocol/generated/offset-commit-request.ts';
import { offsetFetchRequest } from '../../protocol/generated/offset-fetch-request.ts';
import { syncGroupRequest, type SyncGroupRequest } from '../../protocol/generated/sync-group-request.ts';
import { encodeStored } from '../../protocol/stored-record.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import {
  advance,
  newTestBroker,
  request,
  responseTo,
  sendUpdateMetadata,
  TOPIC_ID,
  type TestBroker,
} from '../broker.test-support.ts';
import type { Group } from '../groups/group.ts';
import { findGroup } from './group-work.ts';
import type { AdapterEffect } from '../../control-plane/zookeeper/broker-adapter/contract.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { fetchRequest, fetchRequestFetchPartition } from '../../protocol/generated/fetch-request.ts';
import { requirePartition } from '../state/broker-state.ts';

export const GROUPS = '__consumer_offsets';
export const BILLING = 'billing';

/**
 * Creates a broker that coordinates all groups and hosts `orders-0`. With a second replica, the test must send its
 * fetches.
 */
export function newCoordinator(
  configs: Readonly<Record<string, string>> = {},
  replicas: readonly number[] = [1],
  features: FeatureSwitches = {},
): TestBroker {
  const broker = newTestBroker(1, { 'offsets.topic.num.partitions': '1', ...configs }, { features });
  sendUpdateMetadata(broker, replicas, { leader: 1, leaderEpoch: 0, isr: replicas, replicas });
  assignAndLoadPartition(broker, { topic: GROUPS, leader: 1, leaderEpoch: 0, replicas });
  return broker;
}

export function requireGroup(broker: TestBroker, groupId = BILLING): Group {
  const group = findGroup(broker.state, groupId);
  if (group === null) throw new Error(`no group ${groupId}`);
  return group;
}

/** A request and its response, which may arrive in a later step. */
export interface Call<Api extends ApiName> {
  readonly id: number;
  readonly api: Api;
  /** This is null while the request is pending. */
  response: ResponseBodies[Api] | null;
}

/** Sends group requests to a test broker and tracks their responses across steps. */
export class Calls {
  readonly broker: TestBroker;
  private readonly open: Call<ApiName>[] = [];

  constructor(broker: TestBroker) {
    this.broker = broker;
  }

  send<Api extends ApiName>(
    api: Api,
    body: Parameters<typeof request<Api>>[2],
    clientId = 'c1',
    version?: number,
  ): Call<Api> {
    const id =
      version === undefined
        ? request(this.broker, api, body, clientId)
        : request(this.broker, api, body, clientId, version);
    const call: Call<Api> = { id, api, response: null };
    this.open.push(call);
    this.settle(this.broker.effects);
    return call;
  }

  advance(ms: number): void {
    this.settle(advance(this.broker, ms));
  }

  /** Matches the responses among the effects to their calls. Throws if a request gets two responses. */
  settle(effects: readonly AdapterEffect[]): void {
    for (const call of this.open) {
      const responses = effects.filter((effect) => effect.type === 'respond' && effect.requestId === call.id);
      if (responses.length > 1 || (responses.length === 1 && call.response !== null))
        throw new Error(`a second answer to ${call.api}`);
      call.response ??= responseTo(effects, call.id, call.api);
    }
  }

  join(
    fields: Partial<JoinGroupRequest> & { readonly clientId?: string; readonly version?: number } = {},
  ): Call<'JoinGroup'> {
    const { clientId = 'c1', version, ...body } = fields;
    const protocols = [{ name: 'range', metadata: subscription(['orders']) }];
    const requested = joinGroupRequest({
      groupId: BILLING,
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 60_000,
      protocolType: 'consumer',
      protocols,
      ...body,
    });
    return this.send('JoinGroup', requested, clientId, version);
  }

  /** Sends both JoinGroup requests of a dynamic member. The second may still be pending. */
  joinWithId(fields: Partial<JoinGroupRequest> & { readonly clientId?: string } = {}): {
    readonly memberId: string;
    readonly call: Call<'JoinGroup'>;
  } {
    const memberId = this.join(fields).response?.memberId ?? '';
    return { memberId, call: this.join({ ...fields, memberId }) };
  }

  sync(memberId: string, fields: Partial<SyncGroupRequest> = {}): Call<'SyncGroup'> {
    const { generationId } = requireGroup(this.broker);
    return this.send(
      'SyncGroup',
      syncGroupRequest({
        groupId: BILLING,
        memberId,
        generationId,
        protocolType: 'consumer',
        protocolName: 'range',
        ...fields,
      }),
    );
  }

  heartbeat(
    memberId: string,
    generationId = requireGroup(this.broker).generationId,
    groupInstanceId: string | null = null,
  ): string {
    return errorOf(this.send('Heartbeat', { groupId: BILLING, memberId, generationId, groupInstanceId }));
  }

  commit(
    offset: number,
    from: { memberId?: string; generationId?: number; topic?: string; metadata?: string } = {},
  ): Call<'OffsetCommit'> {
    const { memberId = '', generationId = -1, topic = 'orders', metadata = '' } = from;
    const partitions = [
      {
        partitionIndex: 0,
        committedOffset: offset,
        committedLeaderEpoch: -1,
        commitTimestamp: -1,
        committedMetadata: metadata,
      },
    ];
    return this.send(
      'OffsetCommit',
      offsetCommitRequest({
        groupId: BILLING,
        memberId,
        generationIdOrMemberEpoch: generationId,
        topics: [{ name: topic, topicId: topic === 'orders' ? TOPIC_ID : ZERO_UUID, partitions }],
      }),
    );
  }

  /** Returns the committed offset of `orders-0`, or the error name. */
  committed(requireStable = false): number | string {
    const groups = [
      {
        groupId: BILLING,
        memberId: null,
        memberEpoch: -1,
        topics: [{ name: 'orders', topicId: TOPIC_ID, partitionIndexes: [0] }],
      },
    ];
    const group = this.send('OffsetFetch', offsetFetchRequest({ groups, requireStable })).response?.groups[0];
    const partition = group?.topics[0]?.partitions[0];
    const error = errorName(group?.errorCode !== 0 ? (group?.errorCode ?? -1) : (partition?.errorCode ?? -1));
    return error === 'NONE' ? (partition?.committedOffset ?? -99) : error;
  }

  /** Creates a stable group whose only member owns `orders-0`, and returns the member id. */
  stableMember(clientId = 'c1'): string {
    const { memberId } = this.joinWithId({ clientId });
    this.advance(3000);
    this.sync(memberId, { assignments: [{ memberId, assignment: assignment([0]) }] });
    return memberId;
  }
}

/** Returns the response's error name, or `parked` if the request is still pending. */
export function errorOf(call: Call<'JoinGroup' | 'SyncGroup' | 'Heartbeat' | 'LeaveGroup'>): string {
  return call.response === null ? 'parked' : errorName(call.response.errorCode);
}

export function commitErrorOf(call: Call<'OffsetCommit'>): string {
  return call.response === null ? 'parked' : errorName(call.response.topics[0]?.partitions[0]?.errorCode ?? -1);
}

export function subscription(topics: readonly string[]): Uint8Array {
  return encodeStored(consumerProtocolSubscriptionCodec, consumerProtocolSubscription({ topics }), 3);
}

/** Encodes an assignment of partitions of `orders`. */
export function assignment(partitions: readonly number[]): Uint8Array {
  return encodeStored(
    consumerProtocolAssignmentCodec,
    { assignedPartitions: [{ topic: 'orders', partitions }], userData: null },
    3,
  );
}

/** Fetches as broker 2 from the end of the groups' log, which commits it. */
export function replicate(calls: Calls): void {
  const { logEndOffset } = requirePartition(calls.broker.state, `${GROUPS}-0`).log;
  const partitions = [fetchRequestFetchPartition({ partition: 0, fetchOffset: logEndOffset })];
  const topics = [{ topic: GROUPS, topicId: ZERO_UUID, partitions }];
  calls.send('Fetch', fetchRequest({ replicaId: 2, sessionEpoch: -1, topics }), 'follower', 12);
}
