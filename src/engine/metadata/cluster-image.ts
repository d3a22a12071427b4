import type { BrokerId, ControllerEpoch, PartitionId, LeaderEpoch, PartitionEpoch } from '../kernel/units.ts';
import type { ConfigTexts } from '../configs/config-def.ts';

/**
 * The cluster's committed metadata, in a form that does not depend on the control plane. The view, claims and the
 * simulator read this instead of znodes.
 */
export interface ClusterImage {
  /** Whether a control-plane server is running. If none is, the topics are those on the servers' disks. */
  readonly known: boolean;
  /** The id of the broker that is the controller, or the node id of KRaft's active controller. */
  readonly controller: BrokerId | null;
  readonly controllerEpoch: ControllerEpoch;
  /** The brokers that are registered and not fenced, ascending. */
  readonly liveBrokers: readonly BrokerId[];
  /** The topics in the order of their creation. */
  readonly topics: readonly TopicImage[];
  readonly partitions: readonly PartitionImage[];
  /** The topics whose deletion was requested and has not finished. */
  readonly pendingDeletions: readonly string[];
  /** Returns the dynamic configs of one broker, or the cluster-wide defaults for null. */
  brokerConfigs(brokerId: BrokerId | null): ConfigTexts;
}

export interface TopicImage {
  readonly topic: string;
  readonly partitionCount: number;
  readonly internal: boolean;
  /** The topic's config overrides. */
  readonly configs: Readonly<Record<string, string>>;
  /** Null unless the topic is being deleted. */
  readonly deletion: DeletionImage | null;
}

/** What is blocking a topic's deletion. If nothing is, its replicas are deleting their logs. */
export interface DeletionImage {
  /** Offline brokers that host replicas of the topic. */
  readonly waitsFor: readonly BrokerId[];
  readonly waitsForReassignment: boolean;
}

export interface PartitionImage {
  readonly key: string;
  readonly topic: string;
  readonly partition: PartitionId;
  /** In assignment order. The first is the preferred leader. */
  readonly replicas: readonly BrokerId[];
  /** `adding` and `removing` are the members of `replicas` that an ongoing reassignment adds and removes. */
  readonly adding: readonly BrokerId[];
  readonly removing: readonly BrokerId[];
  /** The leader is -1 if there is none, and null if no leader has been chosen yet. */
  readonly leader: BrokerId | null;
  readonly leaderEpoch: LeaderEpoch;
  readonly isr: readonly BrokerId[];
  /** The eligible leader replicas, and the last leader while there is none (KIP-966). Only KRaft has them. */
  readonly elr?: readonly BrokerId[];
  readonly lastKnownElr?: readonly BrokerId[];
  /** The version of the leader and ISR. It rises with each change of either. */
  readonly partitionEpoch: PartitionEpoch;
}
