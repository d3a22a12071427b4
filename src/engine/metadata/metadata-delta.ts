import type {
  ControllerEpoch,
  BrokerId,
  Uuid,
  PartitionId,
  LeaderEpoch,
  PartitionEpoch,
  HostName,
  BrokerEpoch,
} from '../kernel/units.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import type { Endpoint } from '../kernel/address.ts';
import type { ClientQuota } from './client-quotas.ts';

/**
 * A change of cluster metadata that a control plane delivers to one broker. It is the only way in which a broker learns
 * about leaders, replicas, other brokers and dynamic configs. The broker applies the sections in the order given here.
 */
export interface MetadataDelta {
  /**
   * The epoch of the controller that decided the change. The control plane has already checked that it is not stale.
   */
  readonly controllerEpoch?: ControllerEpoch;
  readonly configs?: readonly ConfigChange[];
  readonly clientQuotas?: readonly ClientQuotaChange[];
  readonly cluster?: ClusterChange;
  readonly stoppedReplicas?: readonly StoppedReplica[];
  readonly partitionStates?: readonly PartitionStateChange[];
  /**
   * Whether the control plane delivers every change of a partition, as the metadata log does. A state may then keep the
   * leader epoch, or have no leader. Otherwise, a state without a new leader epoch is stale.
   */
  readonly hasAllChanges?: boolean;
}

/** The complete set of dynamic configs of one topic or broker. A null `brokerId` means the cluster-wide defaults. */
export type ConfigChange =
  | { readonly resource: 'topic'; readonly topic: string; readonly configs: ConfigTexts }
  | { readonly resource: 'group'; readonly groupId: string; readonly configs: ConfigTexts }
  | { readonly resource: 'broker'; readonly brokerId: BrokerId | null; readonly configs: ConfigTexts };

/** The complete quotas of one client id, or of `DEFAULT_CLIENT`. */
export interface ClientQuotaChange {
  readonly clientId: string;
  readonly quota: ClientQuota;
}

/** An update of the metadata cache: the controller, all live brokers, and the topics that changed. */
export interface ClusterChange {
  /** The id of the controller, or -1 if there is none. */
  readonly controllerId: BrokerId;
  readonly brokers: readonly LiveBroker[];
  readonly topics: readonly TopicChange[];
  /** All registered brokers that are fenced. Only KRaft has them. */
  readonly fencedBrokers?: readonly LiveBroker[];
  /** The cluster's feature levels. When this is absent, they are unchanged. */
  readonly finalizedFeatures?: FinalizedFeatures;
}

/** The level of each feature, such as `metadata.version`, and the metadata offset at which the levels were read. */
export interface FinalizedFeatures {
  readonly epoch: number;
  readonly levels: Readonly<Record<string, number>>;
}

export interface TopicChange {
  readonly topic: string;
  readonly topicId: Uuid;
  /** The partitions that changed. `metadata` is null for a partition that is being deleted. */
  readonly partitions: readonly { readonly partition: PartitionId; readonly metadata: PartitionMetadata | null }[];
}

/** A replica that the broker must stop, and delete if `deleted` is set. */
export interface StoppedReplica {
  readonly topic: string;
  readonly partition: PartitionId;
  /** The change is rejected if the replica has a later leader epoch. Null stops the replica at any epoch. */
  readonly leaderEpoch: LeaderEpoch | null;
  readonly deleted: boolean;
}

/** The new leader and ISR of a partition of which the broker hosts a replica. */
export interface PartitionStateChange {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: PartitionId;
  readonly controllerEpoch: ControllerEpoch;
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
  readonly isr: readonly BrokerId[];
  readonly replicas: readonly BrokerId[];
  readonly addingReplicas: readonly BrokerId[];
  readonly removingReplicas: readonly BrokerId[];
  /** Whether the partition was just created, so that no earlier log of it can exist in a failed log directory. */
  readonly isNew: boolean;
}

export interface PartitionMetadata {
  readonly partition: PartitionId;
  readonly controllerEpoch: ControllerEpoch;
  /** This is -1 if there is no leader. */
  readonly leader: BrokerId;
  readonly leaderEpoch: LeaderEpoch;
  readonly isr: readonly BrokerId[];
  readonly partitionEpoch: PartitionEpoch;
  readonly replicas: readonly BrokerId[];
  readonly offlineReplicas: readonly BrokerId[];
  /** The eligible leader replicas (KIP-966). Only KRaft has them. */
  readonly elr?: readonly BrokerId[];
  readonly lastKnownElr?: readonly BrokerId[];
}

export interface LiveBroker {
  readonly brokerId: BrokerId;
  readonly host: HostName;
  readonly port: number;
  /** All advertised listeners. `host` and `port` are those of the first. */
  readonly endpoints?: readonly Endpoint[];
  readonly rack: string | null;
  /** The state by which a leader decides whether the broker may join an ISR (KIP-841, KIP-903). Only KRaft has it. */
  readonly registration?: { readonly brokerEpoch: BrokerEpoch; readonly inControlledShutdown: boolean };
}
