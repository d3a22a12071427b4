import type { BrokerId, ControllerEpoch, InstantUs } from '../../../kernel/units.ts';
import type { Assignment } from '../../../protocol/assignment.ts';
import type { ErrorName } from '../../../protocol/errors.ts';
import type { LeaderAndIsr, LiveBroker } from '../../../protocol/znodes.ts';
import type { PartitionState, ReplicaState } from './transitions.ts';
import type { ElectionStrategy } from '../../../metadata/controller-trace.ts';

/** The steps of a controller event as plain data: sequential tasks, and the ZooKeeper calls between them. */

/** One partition's ApiError, or NONE. */
export interface Outcome {
  readonly key: string;
  readonly error: ErrorName;
  readonly message: string | null;
}

export interface PartitionReplica {
  readonly key: string;
  readonly brokerId: BrokerId;
}

/** A change to apply to the current contents of state znodes. */
export type StateChange =
  | { readonly type: 'elect'; readonly strategy: ElectionStrategy; readonly allowUnclean: boolean }
  /** Removes this broker's replica from the ISR as it goes offline. */
  | { readonly type: 'removeReplica'; readonly brokerId: BrokerId }
  /** Only bumps the leader epoch, to propagate a new assignment. */
  | { readonly type: 'raiseEpoch' };

/** A state znode write that is conditional on the version that was read. */
export interface PlannedWrite {
  readonly key: string;
  readonly next: LeaderAndIsr;
  readonly version: number;
  readonly recipients: readonly BrokerId[];
  readonly strategy: ElectionStrategy | null;
}

export type Task =
  | { readonly type: 'brokersGone'; readonly brokers: readonly BrokerId[] }
  | { readonly type: 'brokersCame'; readonly brokers: readonly LiveBroker[] }
  /** Partitions whose leader is not online go to OfflinePartition. */
  | { readonly type: 'offlineLeaders' }
  /** Tries to bring new and offline partitions online, for one topic or for all. */
  | { readonly type: 'triggerOnline'; readonly topic: string | null }
  | {
      readonly type: 'partitionsTo';
      readonly keys: readonly string[];
      readonly state: Exclude<PartitionState, 'OnlinePartition'>;
    }
  | {
      readonly type: 'partitionsOnline';
      readonly keys: readonly string[];
      readonly strategy: ElectionStrategy;
      readonly allowUnclean: boolean;
    }
  | { readonly type: 'replicasTo'; readonly replicas: readonly PartitionReplica[]; readonly state: ReplicaState }
  /** Applies to every replica that these brokers host when the task runs. */
  | {
      readonly type: 'hostedTo';
      readonly brokers: readonly BrokerId[];
      readonly state: 'OnlineReplica' | 'OfflineReplica';
    }
  /** Moves one broker's replicas to OfflineReplica. */
  | { readonly type: 'takeOffline'; readonly brokerId: BrokerId; readonly keys: readonly string[] }
  | { readonly type: 'changeStates'; readonly keys: readonly string[]; readonly change: StateChange }
  | { readonly type: 'sendBatch' }
  | {
      readonly type: 'sendMetadata';
      /** The recipients. `all` means all registered brokers except those in `than`. */
      readonly brokers: readonly BrokerId[] | 'all';
      readonly than: readonly BrokerId[];
      readonly partitions: readonly string[] | 'withLeaders';
    }
  /** Sends the list of live brokers if the failure of these brokers caused no other request. */
  | { readonly type: 'metadataUnlessSent'; readonly brokers: readonly BrokerId[] }
  /** Deletes processed znodes, ignoring any that no longer exist. */
  | { readonly type: 'deleteZnodes'; readonly paths: readonly string[] }
  | { readonly type: 'stopFollowers'; readonly brokerId: BrokerId; readonly keys: readonly string[] }
  | { readonly type: 'answerShutdown'; readonly requestId: number; readonly brokerId: BrokerId }
  /** `keys` are the partitions that had an election, and `preset` holds the outcomes of the others. */
  | {
      readonly type: 'answerElection';
      readonly requestId: number;
      readonly keys: readonly string[];
      readonly preset: readonly Outcome[];
      readonly deadlineUs: InstantUs;
    }
  | { readonly type: 'completeReassignments'; readonly keys: readonly string[] }
  /** onPartitionReassignment. */
  | { readonly type: 'reassign'; readonly key: string; readonly assignment: Assignment }
  | { readonly type: 'proceedReassignment'; readonly key: string }
  | { readonly type: 'moveLeader'; readonly key: string }
  | { readonly type: 'writeAssignment'; readonly key: string; readonly assignment: Assignment }
  | { readonly type: 'assignInMemory'; readonly key: string; readonly assignment: Assignment }
  | { readonly type: 'finishReassignment'; readonly key: string }
  /** Resumes the reassignments not in `except`. If `brokers` is set, only those that target one of them. */
  | {
      readonly type: 'resumeReassignments';
      readonly except: readonly string[];
      readonly brokers: readonly BrokerId[] | null;
    }
  | { readonly type: 'readZkReassignment' }
  | { readonly type: 'trimZkReassignment'; readonly keys: readonly string[] }
  | { readonly type: 'answerReassignments'; readonly requestId: number; readonly outcomes: readonly Outcome[] }
  | { readonly type: 'readZkElection' }
  | { readonly type: 'resumeDeletions' }
  | { readonly type: 'resumeDeletionOf'; readonly topics: readonly string[] }
  /** Resumes the deletion of topics that have replicas on these brokers. */
  | { readonly type: 'resumeDeletionOn'; readonly brokers: readonly BrokerId[] }
  | { readonly type: 'failDeletion'; readonly replicas: readonly PartitionReplica[] }
  | { readonly type: 'failDeletionOn'; readonly brokers: readonly BrokerId[] }
  | { readonly type: 'deletionBegun'; readonly topics: readonly string[] }
  | { readonly type: 'deleteReplicas'; readonly topics: readonly string[] }
  | { readonly type: 'completeDeletion'; readonly topic: string };

/** The child lists that a new controller read from ZooKeeper. */
export interface FailoverLists {
  readonly brokers: readonly BrokerId[];
  readonly topics: readonly string[];
  readonly deletions: readonly string[];
}

export type ReadStep =
  | { readonly type: 'readController' }
  | { readonly type: 'readEpoch' }
  | { readonly type: 'createEpoch' }
  | { readonly type: 'claim'; readonly epoch: ControllerEpoch; readonly version: number }
  | { readonly type: 'feature' }
  | { readonly type: 'failoverLists' }
  | ({ readonly type: 'failoverCleaned' } & FailoverLists)
  | ({ readonly type: 'failoverData' } & FailoverLists)
  | { readonly type: 'failoverStates'; readonly keys: readonly string[]; readonly deletions: readonly string[] }
  | { readonly type: 'brokerList' }
  | { readonly type: 'brokerData'; readonly brokers: readonly BrokerId[] }
  | { readonly type: 'logDirEvents' }
  | { readonly type: 'logDirEventData'; readonly paths: readonly string[] }
  | { readonly type: 'isrChanges' }
  | { readonly type: 'isrChangeData'; readonly paths: readonly string[] }
  | { readonly type: 'isrChangeStates'; readonly keys: readonly string[]; readonly paths: readonly string[] }
  /** The results are only checked for fencing. */
  | { readonly type: 'ignored' }
  /** `written`: first id of the block that may have been written already. */
  | {
      readonly type: 'readProducerIds';
      readonly requestId: number;
      readonly brokerId: BrokerId;
      readonly written: number | null;
    }
  | {
      readonly type: 'writeProducerIds';
      readonly requestId: number;
      readonly brokerId: BrokerId;
      readonly written: number;
    }
  | { readonly type: 'topicList' }
  | { readonly type: 'topicData'; readonly topics: readonly string[] }
  | { readonly type: 'topicDeletions' }
  | { readonly type: 'completedDeletion'; readonly topic: string }
  /** `topics` lists the topics whose configs follow the states in the results. */
  | {
      readonly type: 'statesRead';
      readonly keys: readonly string[];
      readonly topics: readonly string[];
      readonly change: StateChange;
    }
  | { readonly type: 'statesWritten'; readonly writes: readonly PlannedWrite[]; readonly change: StateChange }
  | { readonly type: 'statesCreated'; readonly writes: readonly PlannedWrite[] }
  /**
   * Rereads znodes that already existed, because they may be this controller's writes from before a connection loss.
   */
  | { readonly type: 'createdBefore'; readonly writes: readonly PlannedWrite[] }
  | {
      readonly type: 'isrAltered';
      readonly writes: readonly PlannedWrite[];
      readonly requestId: number;
      /** The outcome for each partition, in request order. */
      readonly outcomes: readonly Outcome[];
    }
  /** Rereads znodes after a version conflict, which a write retried after a connection loss may have caused. */
  | {
      readonly type: 'isrReread';
      readonly writes: readonly PlannedWrite[];
      readonly requestId: number;
      readonly outcomes: readonly Outcome[];
    }
  | { readonly type: 'assignmentWritten'; readonly key: string; readonly assignment: Assignment }
  | { readonly type: 'reassignmentState'; readonly key: string }
  | { readonly type: 'zkReassignment' }
  | { readonly type: 'zkReassignmentToTrim'; readonly keys: readonly string[] }
  | { readonly type: 'zkElection' };
