import type { LeaderEpoch, Offset, ControllerEpoch, BrokerId, BrokerEpoch, PartitionId } from '../../kernel/units.ts';
import type { ControllerTrace } from '../../metadata/controller-trace.ts';

/** The states of a Raft replica (EpochState). */
export type RaftRoleName = 'Unattached' | 'Prospective' | 'Candidate' | 'Leader' | 'Follower' | 'Resigned';

/** Why a replica changed its role. */
export type RaftRoleReason =
  | 'started'
  /** It has not fetched from the leader for `controller.quorum.fetch.timeout.ms`. */
  | 'fetchTimeout'
  | 'electionTimeout'
  /** The leader announced its resignation with EndQuorumEpoch. */
  | 'leaderResigned'
  | 'votesGranted'
  | 'votesRejected'
  /** A message named a leader or a higher epoch. */
  | 'discovered'
  /** No majority has fetched from this leader for 1.5 fetch timeouts. */
  | 'checkQuorum'
  | 'shutdown'
  | 'removedFromVoters';

interface OnNode {
  readonly nodeId: number;
}

/** The trace events of a node's Raft client and metadata loader. Brokers emit them too, as observers. */
export type RaftTrace =
  | (OnNode & {
      readonly type: 'RaftRoleChanged';
      readonly role: RaftRoleName;
      readonly epoch: LeaderEpoch;
      /** This is -1 if no leader is known. */
      readonly leaderId: number;
      readonly isVoter: boolean;
      readonly reason: RaftRoleReason;
    })
  | (OnNode & {
      readonly type: 'RaftVoteCast';
      readonly candidateId: number;
      readonly epoch: LeaderEpoch;
      readonly preVote: boolean;
      readonly granted: boolean;
    })
  | (OnNode & {
      readonly type: 'MetadataBatchAppended';
      readonly baseOffset: Offset;
      readonly endOffset: Offset;
      readonly epoch: LeaderEpoch;
      readonly batchCrc: number;
    })
  | (OnNode & { readonly type: 'MetadataLogTruncated'; readonly from: Offset; readonly to: Offset })
  /** The log was opened at startup, or emptied for a snapshot from the leader. */
  | (OnNode & { readonly type: 'MetadataLogOpened'; readonly logEndOffset: Offset; readonly lastEpoch: LeaderEpoch })
  /** The node has replayed the committed records below `endOffset`, of which the last is from `epoch`. */
  | (OnNode & {
      readonly type: 'MetadataReplayed';
      readonly endOffset: Offset;
      readonly epoch: LeaderEpoch;
      readonly imageChecksum: number;
    })
  | (OnNode & { readonly type: 'MetadataSnapshotWritten'; readonly endOffset: Offset; readonly sizeBytes: number })
  | (OnNode & {
      readonly type: 'MetadataSnapshotFetched';
      readonly leaderId: number;
      readonly endOffset: Offset;
      readonly sizeBytes: number;
    });

/** The decisions of the active controller, at the time when it makes them. */
export type QuorumControllerTrace =
  | (OnNode & { readonly type: 'ControllerActivated'; readonly controllerEpoch: ControllerEpoch })
  | (OnNode & { readonly type: 'ControllerDeactivated'; readonly controllerEpoch: ControllerEpoch })
  /** No heartbeat has arrived for `broker.session.timeout.ms`, so the controller writes the records that fence the broker. */
  | (OnNode & { readonly type: 'BrokerSessionExpired'; readonly brokerId: BrokerId; readonly sessionTimeoutMs: number })
  | (OnNode & { readonly type: 'BrokerRegistrationRefused'; readonly brokerId: BrokerId; readonly error: string })
  /** A registering broker did not name its previous epoch, so it may have lost records and leaves every ELR. */
  | (OnNode & { readonly type: 'UncleanShutdownDetected'; readonly brokerId: BrokerId });

/** What a committed metadata record means, in addition to the events that both control planes have. */
export type MetadataChange =
  | { readonly type: 'BrokerFenced'; readonly brokerId: BrokerId; readonly brokerEpoch: BrokerEpoch }
  | { readonly type: 'BrokerUnfenced'; readonly brokerId: BrokerId; readonly brokerEpoch: BrokerEpoch }
  | { readonly type: 'BrokerUnregistered'; readonly brokerId: BrokerId }
  | {
      readonly type: 'ElrChanged';
      readonly topic: string;
      readonly topicId: string;
      readonly partition: PartitionId;
      readonly elr: readonly BrokerId[];
      readonly previousElr: readonly BrokerId[];
    }
  | { readonly type: 'VotersChanged'; readonly voters: readonly number[] }
  | { readonly type: 'FeatureLevelChanged'; readonly feature: string; readonly level: number };

/**
 * The events that the quorum's leader emits when it commits records. Each has the offset of its record. A new leader
 * cannot know what its predecessor has emitted, so the world drops the repetitions (`world/committed-once.ts`).
 */
export type CommitTrace = { readonly metadataOffset: Offset } & (
  | PartitionTrace
  | MetadataChange
  /** This follows the other events of a batch. It is omitted for NoOpRecords, and `metadataOffset` is the batch's first. */
  | (OnNode & {
      readonly type: 'MetadataRecordsCommitted';
      readonly endOffset: Offset;
      readonly recordTypes: readonly string[];
    })
);

export type KRaftTrace = RaftTrace | QuorumControllerTrace | CommitTrace;

/** The events of the ZooKeeper-mode controller that a metadata record can also cause. */
export type PartitionTrace = Extract<ControllerTrace, { readonly topic: string }>;

/** The events that only KRaft mode has. */
export type QuorumEventType = Exclude<KRaftTrace['type'], PartitionTrace['type']>;
