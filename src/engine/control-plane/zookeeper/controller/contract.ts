import type { SystemEffect, SystemInput } from '../../../kernel/system.ts';
import type { BrokerEpoch, BrokerId, ControllerEpoch, LeaderEpoch, PartitionId } from '../../../kernel/units.ts';
import type { Features } from '../../../protocol/features.ts';
import type { RequestFrame, WireMessage } from '../../../protocol/wire.ts';
import type { ApiName, ResponseBodies } from '../../../protocol/generated/apis.ts';
import type { ZkCall, ZkEvent } from '../client/contract.ts';

/**
 * The controller runs inside a broker's process and shares its ZooKeeper session. Its ZooKeeper tags, timers and
 * connections have the owner or prefix `controller`. The process forwards it those inputs, and all watch events and
 * session changes.
 */
export interface ControllerConfig {
  readonly brokerId: BrokerId;
  /** Kafka config values by name, as resolved for this broker (`controller.socket.timeout.ms`, ...). */
  readonly configs: Readonly<Record<string, string>>;
  readonly features: Features;
}

export type ControllerInput =
  /** The broker has registered or re-registered. The controller then watches `/controller` and runs an election. */
  | { readonly type: 'registered'; readonly brokerEpoch: BrokerEpoch }
  /** A controller request. The `respond` effect must carry the same id. */
  | { readonly type: 'request'; readonly requestId: number; readonly frame: RequestFrame }
  /** The broker's configs have changed. */
  | { readonly type: 'configured'; readonly configs: Readonly<Record<string, string>> }
  /** A topic's configs have changed. */
  | { readonly type: 'topicConfigured'; readonly topic: string; readonly uncleanElection: boolean }
  /** The process is shutting down gracefully. The controller resigns without writing to ZooKeeper. */
  | { readonly type: 'shutdown' }
  /** This broker's metadata cache has changed. Sent only while there are `delayedElections`. */
  | { readonly type: 'metadataUpdated'; readonly leaderOf: (topic: string, partition: PartitionId) => BrokerId }
  | ZkEvent
  | SystemInput<WireMessage, never>;

export type ControllerEffect =
  | SystemEffect<WireMessage, ControllerTrace>
  | ZkCall
  | {
      readonly [Api in ApiName]: {
        readonly type: 'respond';
        readonly requestId: number;
        readonly api: Api;
        readonly body: ResponseBodies[Api];
      };
    }[ApiName];

export type ElectionStrategy = 'offline' | 'reassign' | 'preferred' | 'controlledShutdown' | 'unclean' | 'newPartition';

/** The controller's trace events. */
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
      /** Base64, as in the topic's znode. */
      readonly topicId: string;
      readonly partition: PartitionId;
      /** -1 if no replica could be elected and the partition is offline. */
      readonly leader: BrokerId;
      readonly leaderEpoch: LeaderEpoch;
      readonly isr: readonly BrokerId[];
      readonly replicas: readonly BrokerId[];
      readonly controllerEpoch: ControllerEpoch;
      readonly strategy: ElectionStrategy;
    }
  /**
   * The ISR in ZooKeeper changed without an election, through AlterPartition or because the controller removed a
   * replica.
   */
  | {
      readonly type: 'IsrChanged';
      readonly topic: string;
      /** Base64, as in the topic's znode. */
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
      /** Base64, as in the topic's znode. */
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
