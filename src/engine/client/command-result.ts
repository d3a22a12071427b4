import type { BrokerId, Offset } from '../kernel/units.ts';
import type { TopicPartition } from '../kernel/partition-name.ts';

/** What a successful command prints, and the same as data. Code reads only the data. */
export interface CommandOutput {
  readonly text: string;
  readonly result: CommandResult;
}

export type CallOutcome = CommandOutput | { readonly error: string; readonly message: string };

export type CommandResult =
  /** `subject` names what has changed, such as `orders-0`. */
  | { readonly kind: 'changed'; readonly change: Change; readonly subject: string }
  | ({ readonly kind: 'offsetReset'; readonly groupId: string; readonly offset: Offset } & TopicPartition)
  | { readonly kind: 'offset'; readonly offset: Offset }
  | { readonly kind: 'fetched'; readonly offsets: { readonly first: Offset; readonly last: Offset } | null }
  | { readonly kind: 'topics'; readonly topics: readonly string[] }
  | { readonly kind: 'partitions'; readonly partitions: readonly PartitionDescription[] }
  | { readonly kind: 'reassignments'; readonly reassignments: readonly OngoingReassignment[] }
  /** A sensitive config has no value. */
  | { readonly kind: 'configs'; readonly configs: Readonly<Record<string, string | null>> }
  | { readonly kind: 'clientQuotas'; readonly quotas: readonly DescribedClientQuota[] }
  | { readonly kind: 'brokers'; readonly brokerIds: readonly BrokerId[] }
  | ({ readonly kind: 'metadata' } & DescribedMetadata)
  | { readonly kind: 'logDirs'; readonly logDirs: readonly DescribedLogDir[] }
  | { readonly kind: 'shareOffsets'; readonly offsets: readonly GroupPosition[] }
  | { readonly kind: 'consumerGroup'; readonly group: DescribedConsumerGroup }
  /** The cells of a table that a tool assembles from several brokers' responses. */
  | { readonly kind: 'rows'; readonly rows: readonly (readonly string[])[] }
  /** The text is only shown. */
  | { readonly kind: 'report' };

export type Change =
  | 'topicCreated'
  | 'topicDeleted'
  | 'partitionsAdded'
  | 'leaderElected'
  | 'configsAltered'
  | 'quotasAltered'
  | 'recordsDeleted'
  | 'groupDeleted'
  | 'reassignmentStarted'
  | 'reassignmentCancelled'
  | 'shareOffsetsAltered'
  | 'shareOffsetsDeleted'
  | 'brokerUnregistered'
  | 'featuresUpdated'
  | 'voterAdded'
  | 'voterRemoved'
  | 'paused'
  | 'resumed'
  | 'positionMoved';

export interface PartitionReplicas extends TopicPartition {
  readonly replicas: readonly BrokerId[];
}

export interface PartitionDescription extends PartitionReplicas {
  /** The id of the leader, or -1 if there is none. */
  readonly leader: BrokerId;
  readonly isr: readonly BrokerId[];
}

/** The cluster as one broker's metadata describes it. Brokers are sorted by id, and partitions by topic and number. */
export interface DescribedMetadata {
  readonly brokers: readonly DescribedBroker[];
  readonly controllerId: BrokerId;
  readonly partitions: readonly PartitionDescription[];
}

/** The quotas of a client id by Kafka's keys. A null id means the default. */
export interface DescribedClientQuota {
  readonly clientId: string | null;
  readonly values: Readonly<Record<string, number>>;
}

export interface DescribedBroker {
  readonly nodeId: BrokerId;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
}

export interface DescribedLogDir {
  readonly path: string;
  /** The name of the exception if the directory is offline. */
  readonly error: string | null;
  readonly replicas: readonly (TopicPartition & { readonly sizeBytes: number })[];
}

export interface OngoingReassignment extends PartitionReplicas {
  readonly adding: readonly BrokerId[];
  readonly removing: readonly BrokerId[];
}

export interface GroupPosition extends TopicPartition {
  readonly committedOffset: Offset | null;
  readonly leaderEpoch?: number;
}

/** A consumer group as its coordinator describes it. Only the consumer protocol reports epochs and targets. */
export interface DescribedConsumerGroup {
  readonly groupId: string;
  readonly coordinator: BrokerId | null;
  readonly coordinatorAddress: string;
  readonly protocol: 'classic' | 'consumer';
  readonly state: string;
  readonly protocolName: string | null;
  readonly generationId?: number;
  readonly assignmentEpoch?: number;
  readonly members: readonly DescribedGroupMember[];
  readonly offsets: readonly GroupPosition[];
}

export interface DescribedGroupMember {
  readonly memberId: string;
  readonly clientId: string;
  readonly host: string;
  readonly groupInstanceId: string | null;
  readonly assignment: readonly string[];
  readonly memberEpoch?: number;
  readonly targetAssignment?: readonly string[];
}

export function changeOutput(change: Change, subject: string | number, text: string): CommandOutput {
  return { text, result: { kind: 'changed', change, subject: String(subject) } };
}

export function reportOutput(text: string): CommandOutput {
  return { text, result: { kind: 'report' } };
}
