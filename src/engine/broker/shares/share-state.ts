import { type PersistentMap, emptyMap, mapGet } from '../../kernel/persistent-map.ts';
import type { PartitionId, Offset, InstantUs, Uuid, LeaderEpoch } from '../../kernel/units.ts';
import type { NetworkClientState } from '../../network-client/network-client.ts';
import type { ApiOf } from '../../protocol/api-handlers.ts';
import { errorMessage } from '../../protocol/error-messages.ts';
import { type ErrorName, errorCode } from '../../protocol/errors.ts';
import type { AlterShareGroupOffsetsResponse } from '../../protocol/generated/alter-share-group-offsets-response.ts';
import type { DeleteGroupsResponse } from '../../protocol/generated/delete-groups-response.ts';
import type { DeleteShareGroupOffsetsResponse } from '../../protocol/generated/delete-share-group-offsets-response.ts';
import type { DescribeShareGroupOffsetsResponse } from '../../protocol/generated/describe-share-group-offsets-response.ts';
import type { ShareFetchRequest } from '../../protocol/generated/share-fetch-request.ts';
import type { ShareFetchResponsePartitionData } from '../../protocol/generated/share-fetch-response.ts';
import type { ShareGroupHeartbeatResponse } from '../../protocol/generated/share-group-heartbeat-response.ts';
import type { ShareSnapshotValue } from '../../protocol/generated/share-snapshot-value.ts';
import type { WriteShareGroupStateRequestPartitionData } from '../../protocol/generated/write-share-group-state-request.ts';
import type { TopicIdPartition } from '../../protocol/share-protocol.ts';
import type { ShareGroup } from './share-group.ts';
import type { SharePartition, SharePartitionId, RecordHolder } from './share-partition.ts';

/** A broker's state for share groups (KIP-932), in its three roles. It stays empty in a cluster without them. */
export interface ShareState {
  /** As group coordinator: the groups by id. */
  readonly groups: PersistentMap<ShareGroup>;
  /** As share coordinator: the durable state by `sharePartitionKey`. */
  readonly stored: PersistentMap<StoredShareState>;
  /** As leader: the in-flight records by `sharePartitionKey`, the sessions, and the requests that wait. */
  readonly partitions: PersistentMap<SharePartition>;
  readonly sessions: PersistentMap<ShareSession>;
  readonly requests: readonly ShareRequest[];
  /** The group for which each open connection last created a session. */
  readonly connections: PersistentMap<string>;
  /** The unfinished calls to share coordinators, and their connections. */
  readonly operations: readonly PersisterOperation[];
  readonly network: NetworkClientState | null;
  readonly nextId: number;
}

export const NO_SHARE_STATE: ShareState = {
  groups: emptyMap(),
  stored: emptyMap(),
  partitions: emptyMap(),
  sessions: emptyMap(),
  requests: [],
  connections: emptyMap(),
  operations: [],
  network: null,
  nextId: 1,
};

/** An error as the share group APIs report it. */
export interface ShareError {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export const NO_SHARE_ERROR: ShareError = { errorCode: 0, errorMessage: null };

export function shareError(name: ErrorName, message: string | null = errorMessage(name, '4.4')): ShareError {
  return { errorCode: errorCode(name), errorMessage: message };
}

export type StateBatch = ShareSnapshotValue['stateBatches'][number];

/** The latest snapshot of a share partition, with the later updates applied (ShareGroupOffset). */
export interface StoredShareState {
  readonly id: SharePartitionId;
  readonly value: ShareSnapshotValue;
  /** The place of the snapshot in `__share_group_state`. */
  readonly statePartition: PartitionId;
  readonly snapshotOffset: Offset;
  /** The highest leader epoch so far. Unlike the one in `value`, it outlasts an offset reset. */
  readonly fencingEpoch: LeaderEpoch;
  readonly updateCount: number;
}

/** The partitions that a member fetches from this broker. The session ends with its connection. */
export interface ShareSession {
  readonly groupId: string;
  readonly memberId: string;
  readonly connection: number;
  /** The epoch of the next request. */
  readonly epoch: number;
  readonly partitions: readonly SessionPartition[];
}

export interface SessionPartition extends TopicIdPartition {
  /** Whether the next response lists the partition even if it has no records. */
  readonly mustRespond: boolean;
}

export type SharePartitionResult = TopicIdPartition & ShareError;
export type FetchedShare = SharePartitionResult & Pick<ShareFetchResponsePartitionData, 'records' | 'acquiredRecords'>;

/** A ShareFetch or ShareAcknowledge request. It is answered when its fetch is complete and its writes are confirmed. */
export interface ShareRequest {
  readonly requestId: number;
  readonly api: 'ShareFetch' | 'ShareAcknowledge';
  readonly groupId: string;
  readonly version: number;
  /** The `client.id` of the request, whose quota a fetch uses. */
  readonly clientId: string;
  readonly holder: RecordHolder;
  readonly sessionEpoch: number;
  /** The error of the whole request. */
  readonly error: ShareError;
  readonly fetch: { readonly body: ShareFetchRequest; readonly partitions: readonly TopicIdPartition[] } | null;
  readonly fetched: readonly FetchedShare[];
  readonly writeIds: readonly number[];
  readonly acknowledged: readonly SharePartitionResult[];
}

/** The fields that the share coordinator's requests and responses have for a partition. Each API uses some of them. */
export type StateFields = Omit<WriteShareGroupStateRequestPartitionData, 'partition'>;
export type StateResult = SharePartitionId & StateFields & ShareError;

export const NO_STATE_FIELDS: StateFields = {
  stateEpoch: 0,
  leaderEpoch: 0,
  startOffset: 0,
  deliveryCompleteCount: -1,
  stateBatches: [],
};

/** A request about one partition. ListOffsets goes to its leader, and returns the log's end as `startOffset`. */
export interface PersisterCall extends SharePartitionId, Partial<StateFields> {
  readonly api: ApiOf<'shareCoordinator'> | 'ListOffsets';
}

export interface PendingCall {
  readonly call: PersisterCall;
  readonly attempts: number;
  readonly notBeforeUs: InstantUs;
  /** The tag of the request in flight that carries the call. */
  readonly tag: string | null;
  readonly result: StateResult | null;
}

export interface PersisterOperation {
  readonly calls: readonly PendingCall[];
  readonly purpose: PersisterPurpose;
}

/** What to continue with once all calls of an operation have a result. */
export type PersisterPurpose =
  | { readonly type: 'load'; readonly loadId: number }
  | { readonly type: 'write'; readonly loadId: number; readonly writeId: number }
  | { readonly type: 'group'; readonly task: ShareGroupTask }
  | OffsetsQuery;

/** A DescribeShareGroupOffsets request. It first waits for the stored state, and then for the ends of the logs. */
export interface OffsetsQuery {
  readonly type: 'offsets';
  readonly requestId: number;
  readonly groups: DescribeShareGroupOffsetsResponse['groups'];
  readonly summaries: readonly StateResult[] | null;
}

/** What follows a write to a share group: first the calls to share coordinators, then the response. */
export interface ShareGroupTask {
  readonly groupId: string;
  readonly calls: readonly PersisterCall[];
  readonly reply: ShareGroupReply | null;
}

export type ShareGroupReply = { readonly requestId: number } & (
  | { readonly api: 'ShareGroupHeartbeat'; readonly body: ShareGroupHeartbeatResponse }
  | { readonly api: 'AlterShareGroupOffsets'; readonly body: AlterShareGroupOffsetsResponse }
  | { readonly api: 'DeleteShareGroupOffsets'; readonly body: DeleteShareGroupOffsetsResponse }
  | { readonly api: 'DeleteGroups'; readonly body: DeleteGroupsResponse; readonly remaining: readonly string[] }
);

/** The response of a share coordinator, which waits for its records to be committed. */
export interface StateReply {
  readonly requestId: number;
  readonly api: ApiOf<'shareCoordinator'>;
  readonly results: readonly { readonly topicId: Uuid; readonly partitions: readonly StateResult[] }[];
}

export type ShareWrite =
  | { readonly type: 'group'; readonly task: ShareGroupTask }
  | { readonly type: 'state'; readonly reply: StateReply | null };

export function findShareGroup({ share }: { readonly share: ShareState }, groupId: string): ShareGroup | null {
  return mapGet(share.groups, groupId) ?? null;
}
