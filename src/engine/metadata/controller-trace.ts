import type { BrokerId, ControllerEpoch, PartitionId, LeaderEpoch } from '../kernel/units.ts';

/** Why a leader was chosen. */
export type ElectionStrategy = 'offline' | 'reassign' | 'preferred' | 'controlledShutdown' | 'unclean' | 'newPartition';

/** The further kinds of election of KIP-966. The last known leader may lack committed records, because it shut down uncleanly. */
export type ElrElectionStrategy = 'eligible' | 'lastKnownLeader';

/** The trace events of the controller. In KRaft mode, those about topics and partitions are emitted when they are committed. */
export type ControllerTrace =
  | { readonly type: 'ControllerElected'; readonly brokerId: BrokerId; readonly controllerEpoch: ControllerEpoch }
  | { readonly type: 'ControllerResigned'; readonly brokerId: BrokerId; readonly controllerEpoch: ControllerEpoch }
  | {
      readonly type: 'BrokerFailureHandled';
      readonly brokerIds: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
    }
  | {
      readonly type: 'BrokerStartupHandled';
      readonly brokerIds: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
    }
  /** A broker reported a failed log dir. The controller sends it LeaderAndIsr to find the affected replicas. */
  | {
      readonly type: 'LogDirFailureHandled';
      readonly brokerIds: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
    }
  | {
      readonly type: 'LeaderElected';
      readonly topic: string;
      /** The topic id in base64, as Kafka prints it. */
      readonly topicId: string;
      readonly partition: PartitionId;
      /** -1 if no replica could be elected and the partition is offline. */
      readonly leader: BrokerId;
      readonly leaderEpoch: LeaderEpoch;
      readonly isr: readonly BrokerId[];
      readonly replicas: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
      readonly strategy: ElectionStrategy | ElrElectionStrategy;
    }
  /**
   * The stored ISR changed without an election, through AlterPartition or because the controller removed a
   * replica.
   */
  | {
      readonly type: 'IsrChanged';
      readonly topic: string;
      /** The topic id in base64, as Kafka prints it. */
      readonly topicId: string;
      readonly partition: PartitionId;
      readonly leader: BrokerId;
      readonly leaderEpoch: LeaderEpoch;
      readonly isr: readonly BrokerId[];
      readonly replicas: readonly BrokerId[];
      readonly previousIsr: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
      readonly by: 'leader' | 'controller';
    }
  /** The leader epoch was bumped without a leader change, to propagate a new assignment. */
  | {
      readonly type: 'LeaderEpochRaised';
      readonly topic: string;
      /** The topic id in base64, as Kafka prints it. */
      readonly topicId: string;
      readonly partition: PartitionId;
      readonly leader: BrokerId;
      readonly leaderEpoch: LeaderEpoch;
      readonly isr: readonly BrokerId[];
      readonly replicas: readonly BrokerId[];
      readonly adding: readonly BrokerId[];
      readonly removing: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
    }
  | {
      readonly type: 'TopicCreated';
      readonly topic: string;
      readonly partitionCount: number;
      readonly controllerEpoch: ControllerEpoch;
    }
  | {
      readonly type: 'PartitionsAdded';
      readonly topic: string;
      readonly partitionCount: number;
      readonly controllerEpoch: ControllerEpoch;
    }
  | { readonly type: 'TopicDeletionQueued'; readonly topic: string; readonly controllerEpoch: ControllerEpoch }
  /** The deletion is blocked by the brokers in `waitsFor`, or by a reassignment if that list is empty. */
  | {
      readonly type: 'TopicDeletionHalted';
      readonly topic: string;
      readonly waitsFor: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
    }
  | { readonly type: 'TopicDeleted'; readonly topic: string; readonly controllerEpoch: ControllerEpoch }
  | {
      readonly type: 'ReassignmentStarted';
      readonly topic: string;
      readonly partition: PartitionId;
      /** The full replica set during the reassignment. */
      readonly replicas: readonly BrokerId[];
      readonly adding: readonly BrokerId[];
      readonly removing: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
    }
  | {
      readonly type: 'ReassignmentCompleted';
      readonly topic: string;
      readonly partition: PartitionId;
      readonly replicas: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
    };
