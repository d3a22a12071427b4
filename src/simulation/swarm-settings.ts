import { SERVER_FAULT_KINDS } from './fault-kinds.ts';
import type { ClusterMode, TimingName } from '../engine/world/scenario.ts';
import type { EventType } from './fault-schedule.ts';

/** The faults of servers that a search has, and those that only the swarm uses. */
export const SWARM_FAULTS = [
  ...SERVER_FAULT_KINDS,
  'stop',
  'slowLink',
  'controllerPower',
  'producer',
  'member',
  'operator',
  'failover',
  'election',
  'replaceDisk',
  'heldRequest',
  'zombie',
  'succession',
] as const;

export type SwarmFault = (typeof SWARM_FAULTS)[number];

/** Everything that a seed decides before its run starts. */
export interface SwarmSettings {
  readonly mode: ClusterMode;
  /** Whether the run stays within what Kafka promises to survive, so that it must lose nothing. */
  readonly isSurvivable: boolean;
  readonly timing: TimingName;
  readonly brokerCount: number;
  readonly quorumSize: number;
  /** Whether KRaft's controllers run in the brokers' processes, if there are enough brokers. */
  readonly isCombined: boolean;
  readonly hasDynamicQuorum: boolean;
  readonly hasElr: boolean;
  readonly snapshotsOften: boolean;
  readonly hasTwoDisks: boolean;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  readonly minIsr: number;
  readonly allowsUnclean: boolean;
  readonly isCompacted: boolean;
  readonly hasChurnedTopic: boolean;
  readonly readsChurnedTopic: boolean;
  /** Whether clients recreate a topic that is deleted while they use it. */
  readonly autoCreatesTopics: boolean;
  readonly isTransactional: boolean;
  readonly copiesOffsets: boolean;
  /** Whether a share group reads the stable topic. */
  readonly hasShareGroup?: boolean;
  /** The kind of the two processors that read the stable topic, if there are any. */
  readonly processors?: 'plain' | 'transactional';
  readonly groupProtocol: 'classic' | 'consumer';
  /** Listing a fault several times raises its odds. */
  readonly faults: readonly SwarmFault[];
  readonly faultCount: number;
  readonly moments: readonly EventType[];
}
