/** What Kafka's tools said of a cluster, before anything is made of it. */
export interface DescribedCluster {
  readonly topics: readonly DescribedTopic[];
  readonly groups: readonly DescribedGroup[];
  /** Replicas that a plan for kafka-reassign-partitions wants for partitions of these topics. */
  readonly moves: readonly Move[];
  /** Lines that belong to none of the tools' outputs. */
  readonly unread: readonly { readonly line: number; readonly text: string }[];
}

export interface DescribedTopic {
  readonly topic: string;
  readonly configs: Readonly<Record<string, string>>;
  /** In order of their numbers; a plan may leave some out. */
  readonly partitions: readonly DescribedPartition[];
}

export interface DescribedPartition {
  readonly partition: number;
  /** The first is the preferred leader. */
  readonly replicas: readonly number[];
  /** Null: nobody leads. A plan says neither leader nor ISR: the first leads and all are in sync. */
  readonly leader: number | null;
  readonly isr: readonly number[];
  /** Where it is being moved to; `replicas` are then those that it had before. */
  readonly target?: readonly number[];
}

export interface DescribedGroup {
  readonly group: string;
  /** As `--state` names it: range, cooperative-sticky. */
  readonly assignor: string | null;
  readonly members: readonly DescribedMember[];
  /** It was said to have members, be they named or not. */
  readonly isActive: boolean;
  readonly topics: readonly GroupTopic[];
  /** Whether anything was committed. */
  readonly hasOffsets: boolean;
}

export interface DescribedMember {
  readonly consumerId: string;
  readonly clientId: string;
  /** Static membership (KIP-345). */
  readonly instanceId: string | null;
}

export interface GroupTopic {
  readonly topic: string;
  /** One more than the greatest partition that was seen. */
  readonly partitionCount: number;
}

export interface Move {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

/** Why a text cannot be taken, at a line of it (from 1). */
export class DescriptionProblem extends Error {
  readonly line: number;

  constructor(line: number, reason: string) {
    super(reason);
    this.name = 'DescriptionProblem';
    this.line = line;
  }
}
