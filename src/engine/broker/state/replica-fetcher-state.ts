import type { NodeAddress } from '../../network-client/contract.ts';
import type { NetworkClientState } from '../../network-client/network-client.ts';
import type { FetchSessionHandler, SessionPartition } from '../../network-client/fetch-session-handler.ts';
import type { PartitionId, Uuid, Offset, LeaderEpoch, InstantUs } from '../../kernel/units.ts';

/** ReplicaFetcherThread: copies from one source broker, with one request in flight. */
export interface ReplicaFetcher {
  /** Its key in the broker's table, and the owner of its timer and connection. */
  readonly owner: string;
  readonly source: NodeAddress;
  readonly client: NetworkClientState;
  /** What the source was last asked for, partition by partition. */
  readonly session: FetchSessionHandler;
  /** In the order in which they would be asked for: what was served goes to the end. */
  readonly partitions: readonly FetcherPartition[];
  /** Null: between requests, all partitions delayed or none there. */
  readonly request: FetcherRequest | null;
}

/** PartitionFetchState. */
export interface FetcherPartition {
  readonly key: string;
  readonly topic: string;
  readonly partition: PartitionId;
  readonly topicId: Uuid;
  readonly fetchOffset: Offset;
  /** -1: the log has no epochs. */
  readonly lastFetchedEpoch: LeaderEpoch;
  /** -1 where requests name none (before KIP-320). */
  readonly currentLeaderEpoch: LeaderEpoch;
  /** Without any epoch the log is cut to its high watermark first; before 2.7 the leader is asked where epochs end. */
  readonly state: 'truncating' | 'fetching';
  /** After an error it sits out until then. */
  readonly delayedUntilUs: InstantUs | null;
  /** Records behind the leader's high watermark, null before the first answer. */
  readonly lag: number | null;
}

export type FetcherRequest =
  /** For the partitions of the session. */
  | { readonly kind: 'fetch' }
  /** Where the latest epoch of each ends in the leader's log (before 2.7). */
  | { readonly kind: 'epochEnds'; readonly asked: readonly SessionPartition[] }
  /** After OFFSET_OUT_OF_RANGE: where the leader's log ends, then perhaps where it starts. `waiting` come after. */
  | {
      readonly kind: 'listOffsets';
      readonly asked: SessionPartition;
      readonly bound: 'latest' | 'earliest';
      readonly leaderEndOffset: Offset;
      readonly waiting: readonly SessionPartition[];
    };
