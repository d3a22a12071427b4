import type { BrokerId, LeaderEpoch } from '../../engine/kernel/units.ts';
import type { BrokerView, EventView, PartitionView } from '../view.ts';

/** A preview of reassigning a partition to a target replica list. */
export interface ReassignmentPreview {
  readonly comes: readonly BrokerId[];
  readonly goes: readonly BrokerId[];
  readonly isSame: boolean;
  /** New replicas on offline brokers, which make Kafka reject the reassignment. */
  readonly refused: readonly BrokerId[];
  /** Existing replicas on offline brokers that stay in the target. The reassignment waits for them. */
  readonly awaited: readonly BrokerId[];
  /** The rack of all target replicas, if there are several and they share one. Otherwise null. */
  readonly onlyRack: string | null;
}

export function previewReassignment(
  partition: PartitionView,
  target: readonly BrokerId[],
  cluster: { brokers: readonly BrokerView[]; liveBrokers: readonly BrokerId[] },
): ReassignmentPreview {
  const origin = partition.replicas.filter((id) => !partition.adding.includes(id));
  const dead = target.filter((id) => !cluster.liveBrokers.includes(id));
  const racks = new Set(target.map((id) => cluster.brokers.find((broker) => broker.brokerId === id)?.rack ?? null));
  const [rack = null] = racks;
  return {
    comes: target.filter((id) => !origin.includes(id)),
    goes: origin.filter((id) => !target.includes(id)),
    isSame: partition.adding.length + partition.removing.length === 0 && target.join() === origin.join(),
    refused: dead.filter((id) => !partition.replicas.includes(id)),
    awaited: dead.filter((id) => partition.replicas.includes(id)),
    onlyRack: target.length > 1 && racks.size === 1 ? rack : null,
  };
}

/** An ongoing or completed reassignment, reconstructed from the controller's events. */
export interface ReassignmentProgress {
  readonly comes: readonly BrokerId[];
  readonly goes: readonly BrokerId[];
  readonly isDone: boolean;
  /** Whether the reassignment restored the original replicas, adding and removing none. */
  readonly isCancelled: boolean;
  readonly endedUs: number | null;
  /** The leader epochs that the reassignment used, in order. */
  readonly epochs: readonly ReassignmentEpoch[];
}

export interface ReassignmentEpoch {
  readonly leaderEpoch: LeaderEpoch;
  readonly step:
    | { readonly type: 'copies' }
    | { readonly type: 'announced' }
    | { readonly type: 'leads'; readonly leader: BrokerId }
    | { readonly type: 'leaves'; readonly brokers: readonly BrokerId[] };
}

/** Returns a partition's latest reassignment, or null if it has had none. */
export function latestReassignment(
  events: readonly EventView[],
  { topic, partition }: Pick<PartitionView, 'topic' | 'partition'>,
): ReassignmentProgress | null {
  const own = (entry: EventView): boolean =>
    'partition' in entry.event && entry.event.topic === topic && entry.event.partition === partition;
  const at = events.findLastIndex((entry) => entry.event.type === 'ReassignmentStarted' && own(entry));
  const start = events[at]?.event;
  if (start?.type !== 'ReassignmentStarted') return null;
  const epochs: ReassignmentEpoch[] = [];
  let endedUs: number | null = null;
  for (const entry of events.slice(at + 1)) {
    if (!own(entry)) continue;
    const { event } = entry;
    if (event.type === 'ReassignmentCompleted') {
      endedUs = entry.atUs;
      break;
    }
    const step = stepOf(event);
    if (step !== null) epochs.push(step);
  }
  return {
    comes: start.adding,
    goes: start.removing,
    isDone: endedUs !== null,
    isCancelled: start.adding.length + start.removing.length === 0,
    endedUs,
    epochs,
  };
}

/** Returns the reassignment step for a controller event that raised the leader epoch, or null for other events. */
function stepOf(event: EventView['event']): ReassignmentEpoch | null {
  switch (event.type) {
    case 'LeaderEpochRaised':
      return {
        leaderEpoch: event.leaderEpoch,
        step: { type: event.adding.length + event.removing.length > 0 ? 'copies' : 'announced' },
      };
    case 'LeaderElected':
      return { leaderEpoch: event.leaderEpoch, step: { type: 'leads', leader: event.leader } };
    case 'IsrChanged': {
      const brokers = event.previousIsr.filter((id) => !event.isr.includes(id));
      return event.by === 'controller' && brokers.length > 0
        ? { leaderEpoch: event.leaderEpoch, step: { type: 'leaves', brokers } }
        : null;
    }
    default:
      return null;
  }
}
