/** A cluster as parsed from the output of Kafka's tools, before conversion to a scenario. */
export interface DescribedCluster {
  readonly topics: readonly DescribedTopic[];
  readonly groups: readonly DescribedGroup[];
  /** The target replicas that a kafka-reassign-partitions plan specifies for partitions of these topics. */
  readonly moves: readonly Move[];
  /** Lines that were not recognized as the output of any tool. */
  readonly unread: readonly { readonly line: number; readonly text: string }[];
}

export interface DescribedTopic {
  readonly topic: string;
  readonly configs: Readonly<Record<string, string>>;
  /** Sorted by partition number. A plan may omit some partitions. */
  readonly partitions: readonly DescribedPartition[];
}

export interface DescribedPartition {
  readonly partition: number;
  /** The first replica is the preferred leader. */
  readonly replicas: readonly number[];
  /** Null if there is no leader. A plan has neither leader nor ISR, so the first replica leads and all are in sync. */
  readonly leader: number | null;
  readonly isr: readonly number[];
  /** The target replicas of a running reassignment. `replicas` then holds the original ones. */
  readonly target?: readonly number[];
}

export interface DescribedGroup {
  readonly group: string;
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
