import type { BrokerId } from '../../engine/kernel/units.ts';
import { committedOffsetOf, highWatermarkOf } from '../committed.ts';
import { isNewPartition, deletionOf, diagnosisOf, replicationFactorOf, type Diagnosis } from '../diagnosis/diagnose.ts';
import { reachesController } from '../diagnosis/reachability.ts';
import { isDown, isServing } from '../leading-replica.ts';
import { brokerById, replicaOn } from '../lookup.ts';
import { memoize } from '../memoize.ts';
import type { BrokerView, PartitionView, ReplicaView, View } from '../view.ts';
import type { Absence, CellState, GridCell, GridRow, RowStatus } from './grid-view.ts';
import { historiesOf } from './partition-history.ts';
import { knownIsrOf } from '../diagnosis/known-isr.ts';

/** A removed replica says "deleted" until this long after the decision, which leaves two seconds once its broker has it. */
const DELETED_US = 2_500_000;

const CATCHING_UP: ReadonlySet<CellState> = new Set(['behind', 'eligible', 'adding', 'leaving']);

/** Returns a partition's row. It keeps its identity, and so does each cell, until it changes. */
export const gridRowOf = memoize((committed: PartitionView, view: View): GridRow => {
  const partition = { ...committed, isr: knownIsrOf(view, committed) };
  const { key, replicas, isr, adding } = partition;
  return {
    key,
    cells: [...replicas.flatMap((id) => cellOf(view, partition, id) ?? []), ...removedCells(view, partition)],
    status: statusOf(view, committed, isr),
    inSyncCount: isr.filter((id) => !adding.includes(id)).length,
    replicaCount: replicationFactorOf(partition),
  };
});

export function absenceOf(broker: BrokerView | undefined): Absence | null {
  if (broker === undefined || isDown(broker)) return 'down';
  if (broker.process === 'paused') return 'paused';
  return isServing(broker.process) && !broker.recovering ? null : 'starting';
}

function cellOf(view: View, partition: PartitionView, brokerId: BrokerId): GridCell | undefined {
  const broker = brokerById(view, brokerId);
  if (broker === undefined) return undefined;
  const replica = replicaOn(broker, partition.key);
  const state = stateOf(view, partition, broker, replica);
  // In ZooKeeper mode the controller assigns replicas first, and tells their brokers only with the first leader.
  if (state === 'creating' && partition.leader === null) return undefined;
  const cell = { brokerId, state, absence: absenceOf(broker), behindCount: 0, percent: 100 };
  if (!CATCHING_UP.has(state) || partition.isr.includes(brokerId)) return cell;
  const committed = highWatermarkOf(view, partition.key);
  const stored = replica === undefined ? 0 : committedOffsetOf(replica);
  return {
    ...cell,
    behindCount: committed - stored,
    percent: committed === 0 ? 100 : Math.floor((100 * stored) / committed),
  };
}

function stateOf(
  view: View,
  partition: PartitionView,
  broker: BrokerView,
  replica: ReplicaView | undefined,
): CellState {
  const { brokerId } = broker;
  const { leader, replicas, isr, adding, removing, elr = [] } = partition;
  const role = replica?.role ?? 'none';
  const isInIsr = isr.includes(brokerId);
  if (absenceOf(broker) !== null) return leader === brokerId ? 'downLeader' : 'down';
  if (role === 'failed') return 'failed';
  if (role === 'none' && isNewPartition(view, partition)) return 'creating';
  if (leader === brokerId) return role === 'leader' ? 'leader' : 'elected';
  // In a planned change, the previous leader stays in the ISR and learns of it together with the new one.
  if (role === 'leader' && !(isInIsr && reachesController(view, broker))) return 'stale';
  if (removing.includes(brokerId)) return 'leaving';
  if (!isInIsr) return adding.includes(brokerId) ? 'adding' : elr.includes(brokerId) ? 'eligible' : 'behind';
  const isSettled = adding.length + removing.length === 0 && (leader ?? -1) >= 0;
  return isSettled && replicas[0] === brokerId ? 'preferred' : 'inSync';
}

/** A broker keeps its replica until it learns that a reassignment has removed it. */
function removedCells(view: View, { key, replicas }: PartitionView): readonly GridCell[] {
  const removal = historiesOf(view.events).get(key)?.removal;
  return (removal?.brokerIds ?? []).flatMap((brokerId) => {
    const broker = brokerById(view, brokerId);
    if (replicas.includes(brokerId) || absenceOf(broker) !== null) return [];
    const role = replicaOn(broker, key)?.role;
    const cell = (state: CellState): GridCell[] => [{ brokerId, state, absence: null, behindCount: 0, percent: 100 }];
    if (role === undefined) return view.nowUs < (removal?.atUs ?? 0) + DELETED_US ? cell('deleted') : [];
    if (role === 'leader' && broker !== undefined && !reachesController(view, broker)) return cell('stale');
    return role === 'none' || role === 'failed' ? [] : cell('leaving');
  });
}

function statusOf(view: View, partition: PartitionView, isr: readonly BrokerId[]): RowStatus {
  const diagnosis: Diagnosis = diagnosisOf(partition, view);
  if (deletionOf(partition, view) !== null) return { kind: 'deleting' };
  if (diagnosis.kind === 'unavailable') {
    const { cause, awaits } = diagnosis;
    if (cause === 'creating') return { kind: 'creating' };
    if (awaits === 'notification') return { kind: isNewPartition(view, partition) ? 'creating' : 'changingLeader' };
    const absence = absenceOf(brokerById(view, partition.leader)) ?? 'down';
    return { kind: 'unavailable', cause: cause === 'leaderDown' ? absence : cause };
  }
  if (diagnosis.kind === 'belowMinIsr' || (!diagnosis.acceptsWrites && diagnosis.kind !== 'stalled'))
    return { kind: 'rejectsWrites' };
  if (diagnosis.kind === 'stalled') return { kind: 'writesWait', brokerIds: diagnosis.stalledFollowers };
  if (partition.adding.length + partition.removing.length > 0) return { kind: 'reassigning' };
  return { kind: isr.length < replicationFactorOf(partition) ? 'underReplicated' : 'healthy' };
}
