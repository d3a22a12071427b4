import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import { isCoordinatorTopic } from '../../engine/broker/metadata/internal-topics.ts';

/** A cluster as parsed from the output of Kafka's tools, before conversion to a scenario. */
export interface DescribedCluster {
  readonly topics: readonly DescribedTopic[];
  readonly groups: readonly DescribedGroup[];
  /** The target replicas that a kafka-reassign-partitions plan specifies for partitions of these topics. */
  readonly moves: readonly Move[];
  /** The brokers that the output shows to be running, whether or not they are in an ISR. */
  readonly liveBrokers: readonly number[];
  /** Lines that were not recognized as the output of any tool. */
  readonly unread: readonly { readonly line: number; readonly file?: string }[];
  readonly declared: DeclaredCluster;
}

export interface DescribedTopic {
  readonly topic: string;
  readonly configs: Readonly<Record<string, string>>;
  /** The values of the topic's summary line, if there is one. */
  readonly partitionCount?: number;
  readonly replicationFactor?: number;
  /** Sorted by partition number. Any or all partitions may be missing. */
  readonly partitions: readonly DescribedPartition[];
}

export interface DescribedPartition {
  readonly partition: number;
  /** The first replica is the preferred leader. */
  readonly replicas: readonly number[];
  /** Null if there is no leader. A plan has neither leader nor ISR, so the first replica leads and all are in sync. */
  readonly leader: number | null;
  readonly isr: readonly number[];
  /** The eligible leader replicas, and the last leader while there is none. Only a KRaft cluster reports them. */
  readonly elr?: readonly number[];
  readonly lastKnownElr?: readonly number[];
  /** The target replicas of a running reassignment. `replicas` then holds the original ones. */
  readonly target?: readonly number[];
  /** Whether Confluent's observers were counted as members of `isr`. */
  readonly hasObservers?: boolean;
}

export interface DescribedGroup {
  readonly group: string;
  /** False if the output does not name the group, so that `group` is made up. */
  readonly isNamed: boolean;
  /** The assignor as `--state` prints it, such as range or cooperative-sticky. */
  readonly assignor: string | null;
  readonly members: readonly DescribedMember[];
  /** True if the output says that the group has members, even if it does not list them. */
  readonly isActive: boolean;
  readonly topics: readonly GroupTopic[];
  /** True if the group has committed offsets. */
  readonly hasOffsets: boolean;
}

export interface DescribedMember {
  readonly consumerId: string;
  readonly clientId: string;
  /** The instance id of a static member (KIP-345). */
  readonly instanceId: string | null;
}

export interface GroupTopic {
  readonly topic: string;
  /** One more than the highest partition number seen. */
  readonly partitionCount: number;
}

export interface Move {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

/** An error in the imported text, with its 1-based line number. */
export class DescriptionError extends Error {
  readonly line: number;

  constructor(line: number, reason: string) {
    super(reason);
    this.name = 'DescriptionProblem';
    this.line = line;
  }
}

/** Returns the ids of all brokers that a description mentions, in ascending order. */
export function brokerIdsOf({ topics, moves, liveBrokers }: DescribedCluster): readonly number[] {
  const placed = [...topics.flatMap((topic) => topic.partitions), ...moves].flatMap((row) => row.replicas);
  return [...new Set([...placed, ...liveBrokers])].sort((a, b) => a - b);
}

export function isInternalTopic(topic: string): boolean {
  return isCoordinatorTopic(topic);
}

/** Returns whether a group uses the consumer protocol (KIP-848), whose member ids are UUIDs in base64. */
export function usesConsumerProtocol({ assignor, members }: DescribedGroup): boolean {
  return assignor === 'uniform' || members.some(({ consumerId }) => /^(?=.*[A-Z])[\w-]{21}[AQgw]$/.test(consumerId));
}

/** Returns KRaft if the output has ELR columns other than `N/A`, or a group that only Kafka 4 can coordinate. */
export function modeOf({ topics, groups }: DescribedCluster): ClusterMode {
  const hasElr = topics.some(({ partitions }) => partitions.some(({ elr }) => elr !== undefined));
  return hasElr || groups.some(usesConsumerProtocol) ? 'kraft' : 'zookeeper';
}

export interface TrafficChoice {
  /** Whether the import adds producers and a consumer where the input has none. */
  readonly addsTraffic: boolean;
  /** Whether a cluster without any topic gets one. */
  readonly addsTopic: boolean;
}
