import type { GroupState } from '../../engine/broker/group-coordinator/charts.ts';
import type { ConsumerGroupState } from '../../engine/broker/group-coordinator/modern/consumer-group.ts';
import type { BrokerId, HostName, Offset, PartitionId } from '../../engine/kernel/units.ts';
import type { PartitionKey } from '../view.ts';

export { GROUP_CHART, type GroupState } from '../../engine/broker/group-coordinator/charts.ts';
export {
  CONSUMER_GROUP_CHART,
  type ConsumerGroupState,
} from '../../engine/broker/group-coordinator/modern/consumer-group.ts';

/** One group of consumers: its members and how far it has read. */
export interface GroupView {
  readonly groupId: string;
  /** The broker that answers for it; null while nobody does, and the rest is what its log says. */
  readonly coordinator: BrokerId | null;
  /** Of `__consumer_offsets`, where it is kept. */
  readonly partition: PartitionId;
  /** `consumer`: the next generation protocol (KIP-848), where the coordinator assigns. */
  readonly protocol: 'classic' | 'consumer';
  readonly state: GroupState | ConsumerGroupState;
  /** Of a group of the next generation protocol its epoch. */
  readonly generationId: number;
  /** The assignor that the members agreed upon; null without members, and for a group that only keeps offsets. */
  readonly protocolName: string | null;
  /** In order of their ids. */
  readonly members: readonly GroupMemberView[];
  /** Partitions that a member owns or that have a committed offset, by topic, then partition. */
  readonly offsets: readonly GroupOffsetView[];
  /** Records that are committed to the logs and not read yet, over all partitions with a committed offset. */
  readonly lag: number;
}

export interface GroupMemberView {
  /** `consumer-1-<uuid>`. */
  readonly memberId: string;
  readonly clientId: string;
  readonly host: HostName;
  readonly groupInstanceId: string | null;
  /** It assigns. */
  readonly isLeader: boolean;
  /** Its request that the coordinator has not answered yet; with the next generation protocol, partitions that others have yet to give up. */
  readonly waitsFor: 'generation' | 'assignment' | null;
  readonly assignment: readonly PartitionKey[];
}

export interface GroupOffsetView {
  readonly key: PartitionKey;
  readonly topic: string;
  readonly partition: PartitionId;
  /** The next one to read; null before the first commit. */
  readonly committedOffset: Offset | null;
  /** As Kafka's tools count it: the high watermark. Null while nobody leads the partition. */
  readonly logEndOffset: Offset | null;
  /** The difference; null where one of them is. */
  readonly lag: number | null;
  /** Who owns it; null for nobody. */
  readonly memberId: string | null;
}
