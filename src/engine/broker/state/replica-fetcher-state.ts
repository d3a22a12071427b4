import type { NodeAddress } from '../../network-client/contract.ts';
import type { NetworkClientState } from '../../network-client/network-client.ts';
import type { FetchSessionHandler, SessionPartition } from '../../network-client/fetch-session-handler.ts';
import type { PartitionId, Uuid, Offset, LeaderEpoch, InstantUs } from '../../kernel/units.ts';

/** Replicates from one source broker with at most one request in flight (ReplicaFetcherThread). */
export interface ReplicaFetcher {
  /** The fetcher's key in the broker state, and the owner of its timer and connection. */
  readonly owner: string;
  readonly source: NodeAddress;
  readonly client: NetworkClientState;
  /** The fetch session, which holds the last request for each partition. */
  readonly session: FetchSessionHandler;
  /** The partitions in request order. One that receives records moves to the end. */
  readonly partitions: readonly FetcherPartition[];
  /** The request in flight. It is null between requests and when no partition is ready. */
  readonly request: FetcherRequest | null;
}

/** The fetch state of one partition (PartitionFetchState). */
export interface FetcherPartition {
  readonly key: string;
  readonly topic: string;
  readonly partition: PartitionId;
  readonly topicId: Uuid;
  readonly fetchOffset: Offset;
  /** This is -1 if the log has no epochs. */
  readonly lastFetchedEpoch: LeaderEpoch;
  /** This is -1 when requests carry no leader epoch, as before KIP-320. */
  readonly currentLeaderEpoch: LeaderEpoch;
  /**
   * A partition starts in `truncating` if its log has no epochs or, before 2.7, if it must first request epoch end
   * offsets.
   */
  readonly state: 'truncating' | 'fetching';
  /** The end of the backoff after an error. */
  readonly delayedUntilUs: InstantUs | null;
  /** The number of records behind the leader's high watermark, or null before the first response. */
  readonly lag: number | null;
}

export type FetcherRequest =
  /** Fetches the partitions in the session. */
  | { readonly kind: 'fetch' }
  /** Requests the leader's end offset for each partition's latest epoch (before 2.7). */
  | { readonly kind: 'epochEnds'; readonly requested: readonly SessionPartition[] }
  /**
   * Requests the leader's log end offset after OFFSET_OUT_OF_RANGE, and then its start offset if needed. The `waiting`
   * partitions are handled next.
   */
  | {
      readonly kind: 'listOffsets';
      readonly requested: SessionPartition;
      readonly bound: 'latest' | 'earliest';
      readonly leaderEndOffset: Offset;
      readonly waiting: readonly SessionPartition[];
    };
