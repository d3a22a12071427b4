import type { EventId, TraceRecord } from '../machine/contract.ts';
import { partitionKey, type CheckerState, type EventOf, type Invariant } from './invariant.ts';
import { lowestMinIsr } from './requested-configs.ts';

/** What one broker knew of a partition while it was the leader. The sizes are upper bounds. */
interface Leader {
  readonly brokerId: number;
  isrSize: number;
  /** The size of the ISR that it has proposed, or 0. */
  proposedSize: number;
  highWatermark: number;
  /** The highest high watermark that it had while its maximal ISR was large enough. */
  safeBelow: number;
}

interface Partition {
  readonly leaders: Leader[];
  /** The smallest number of replicas that a controller has reported, or null before the first report. */
  replicaCount: number | null;
  /** The last ISR in the metadata log. A leader adopts it without an event of its own. */
  logged: { readonly metadataOffset: number; readonly isrSize: number } | null;
}

interface MinIsrState {
  readonly partitions: Map<string, Partition>;
  /** The last two replays of each KRaft node. */
  readonly replays: Map<number, { readonly atUs: number; readonly endOffset: number; readonly previous: number }>;
}

/**
 * Checks that a leader acknowledges a record with acks=all only if, with the record below its high watermark, its maximal
 * ISR had at least min(`min.insync.replicas`, replication factor) members. Since 3.7, the high watermark itself must not
 * advance with fewer.
 */
export function acksNeedMinIsr(): Invariant {
  const state: MinIsrState = { partitions: new Map(), replays: new Map() };
  return {
    id: 'acks-need-min-isr',
    partitionTables: [state.partitions],
    events: [
      'RecordsAcknowledged',
      'HighWatermarkAdvanced',
      'MetadataReplayed',
      'BecameLeader',
      'IsrChangeRequested',
      'IsrShrunk',
      'IsrExpanded',
      'LeaderElected',
      'IsrChanged',
      'LeaderEpochRaised',
    ],
    onTrace(record, checkerState) {
      const detail = onEvent(state, record, checkerState);
      if (detail !== null) checkerState.violations.push({ invariant: 'acks-need-min-isr', at: record.id, detail });
    },
  };
}

function onEvent(state: MinIsrState, { id, event }: TraceRecord, checkerState: CheckerState): string | null {
  if (event.type === 'MetadataReplayed') {
    const last = state.replays.get(event.nodeId);
    const previous = last?.atUs === id.atUs ? last.previous : Math.min(last?.endOffset ?? 0, event.endOffset);
    state.replays.set(event.nodeId, { atUs: id.atUs, endOffset: event.endOffset, previous });
  }
  if (!('topic' in event && 'partition' in event)) return null;
  if (event.type === 'HighWatermarkAdvanced' && event.role !== 'leader') return null;
  const partition = partitionOf(state, event);
  const minIsr = (): number => Math.min(partition.replicaCount ?? 1, lowestMinIsr(checkerState.requested, event));
  const hasMinIsr = (leader: Leader): boolean => {
    const size = maximalIsrSize(state, partition, leader, id);
    const isEnough = size >= (partition.replicaCount ?? 1) || size >= minIsr();
    if (isEnough) leader.safeBelow = Math.max(leader.safeBelow, leader.highWatermark);
    return isEnough;
  };
  switch (event.type) {
    case 'RecordsAcknowledged': {
      const leader = partition.leaders.find(({ brokerId }) => brokerId === event.nodeId);
      if (event.acks !== -1 || leader === undefined || event.baseOffset < leader.safeBelow || hasMinIsr(leader))
        return null;
      return `${partitionKey(event)}: broker ${event.nodeId} acknowledged offset ${event.baseOffset} with acks=all while its ISR had fewer than ${minIsr()} replicas`;
    }
    case 'HighWatermarkAdvanced': {
      const leader = partition.leaders.find(({ brokerId }) => brokerId === event.brokerId);
      if (leader === undefined) return null;
      leader.highWatermark = event.highWatermark;
      if (hasMinIsr(leader) || !checkerState.features.holdsBelowMinIsr) return null;
      return `${partitionKey(event)}: broker ${event.brokerId} advanced the high watermark to ${event.highWatermark} while its ISR had fewer than ${minIsr()} replicas`;
    }
    default:
      partition.leaders.forEach(hasMinIsr);
      applyIsrEvent(partition, event);
      partition.leaders.forEach(hasMinIsr);
      return null;
  }
}

function partitionOf(state: MinIsrState, event: { readonly topic: string; readonly partition: number }): Partition {
  const key = partitionKey(event);
  let partition = state.partitions.get(key);
  if (partition === undefined) {
    partition = { leaders: [], replicaCount: null, logged: null };
    state.partitions.set(key, partition);
  }
  return partition;
}

/** Returns an upper bound. A replay counts only after its own step, within which the order of events is not known. */
function maximalIsrSize({ replays }: MinIsrState, { logged }: Partition, leader: Leader, at: EventId): number {
  const replay = replays.get(leader.brokerId);
  const replayed = (replay?.atUs === at.atUs ? replay.previous : replay?.endOffset) ?? 0;
  const isrSize = logged !== null && logged.metadataOffset < replayed ? logged.isrSize : leader.isrSize;
  return Math.max(isrSize, leader.proposedSize);
}

function applyIsrEvent(partition: Partition, event: TraceRecord['event']): void {
  switch (event.type) {
    case 'LeaderElected':
    case 'IsrChanged':
    case 'LeaderEpochRaised':
      partition.replicaCount = Math.min(partition.replicaCount ?? Infinity, event.replicas.length);
      if (!('metadataOffset' in event)) return;
      partition.logged = { metadataOffset: event.metadataOffset, isrSize: event.isr.length };
      for (const leader of partition.leaders) leader.isrSize = Math.max(leader.isrSize, event.isr.length);
      return;
    case 'BecameLeader':
    case 'IsrShrunk':
    case 'IsrExpanded': {
      const leader = leaderOf(partition, event);
      leader.isrSize = event.isr.length;
      leader.proposedSize = 0;
      if (event.type === 'BecameLeader') leader.highWatermark = event.highWatermark;
      return;
    }
    case 'IsrChangeRequested':
      leaderOf(partition, event).proposedSize = event.isr.length;
      return;
    default:
      return;
  }
}

function leaderOf({ leaders }: Partition, { brokerId }: Pick<EventOf<'BecameLeader'>, 'brokerId'>): Leader {
  const known = leaders.find((leader) => leader.brokerId === brokerId);
  if (known !== undefined) return known;
  const leader = { brokerId, isrSize: 0, proposedSize: 0, highWatermark: 0, safeBelow: 0 };
  leaders.push(leader);
  return leader;
}
