import { conditionOf } from '../../diagnosis/condition.ts';
import { diagnosisOf, type Diagnosis } from '../../diagnosis/diagnose.ts';
import { memoize } from '../../memoize.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import type { PartitionView, View } from '../../view.ts';
import { isDown } from '../../leading-replica.ts';
import { partitionStates } from './cluster-effects.ts';
import type { NarrationInput } from './report.ts';
import { isPartitionChange, offersPreferredElection } from './situation.ts';

const WORST_FIRST: readonly Diagnosis['kind'][] = ['unavailable', 'stalled', 'belowMinIsr'];

/** An election makes its partition the subject for this long. */
const RECENT_ELECTION_US = 10_000_000;

/** Returns the partition that the narrator reports on. In the Partitions level, that is the topic's most troubled one. */
export function narratedPartitionOf(
  view: View,
  focus: PartitionView | null,
  stage: NarrationInput['stage'],
): PartitionView | null {
  return focus !== null && stage === 'partitions' ? mostTroubled(view, focus) : focus;
}

const mostTroubled = memoize((view: View, focus: PartitionView): PartitionView => {
  const all = [focus, ...view.partitions.filter((row) => row.topic === focus.topic && !isBeingCreated(row, view))];
  const election = view.events.findLast(
    ({ atUs, event }) =>
      event.type === 'LeaderElected' &&
      event.topic === focus.topic &&
      event.strategy !== 'newPartition' &&
      view.nowUs - atUs < RECENT_ELECTION_US,
  );
  return (
    WORST_FIRST.flatMap((kind) => all.filter((row) => diagnosisOf(row, view).kind === kind))[0] ??
    all.find(({ key }) => election !== undefined && key === partitionOf(election)) ??
    all.find((row) => diagnosisOf(row, view).kind !== 'healthy') ??
    focus
  );
});

/**
 * Returns the partition that the narrator reports on in Cluster: the most troubled of the rows. Among equals, and while
 * it is changing, that is the selected one.
 */
export function narratedRowOf(view: View, selected: PartitionView, rows: readonly PartitionView[]): PartitionView {
  const firstRecent = view.events.findLastIndex(({ atUs }) => atUs <= view.nowUs - RECENT_ELECTION_US) + 1;
  return mostTroubledRow(conditionOf(view), selected, rows, firstRecent);
}

const mostTroubledRow = memoize(
  (view: View, selected: PartitionView, rows: readonly PartitionView[], firstRecent: number): PartitionView => {
    const all = [selected, ...rows.filter((row) => row.key !== selected.key)].filter(
      (row) => !isBeingCreated(row, view),
    );
    const kinds = all.map((row) => diagnosisOf(row, view).kind);
    const expanding = new Set(partitionStates(view).expanding);
    const changes = view.events.slice(firstRecent).filter(isPartitionChange);
    const changed = new Set(
      changes.filter(({ event }) => !('strategy' in event && event.strategy === 'newPartition')).map(partitionOf),
    );
    return (
      WORST_FIRST.flatMap((kind) => all[kinds.indexOf(kind)] ?? [])[0] ??
      // A returning broker joins its ISRs one by one, and its story ends with the last.
      all.find(({ key }) => expanding.has(key)) ??
      all.find(({ key, adding }) => changed.has(key) || adding.length > 0) ??
      all[kinds.indexOf('underReplicated')] ??
      all.find((row) => offersPreferredElection(view, row)) ??
      selected
    );
  },
);

/** Returns the rows whose leadership a preferred leader election would move, or whose outage it would end. */
export function rowsToElect(view: View, rows: readonly PartitionView[]): readonly PartitionView[] {
  return electableRows(conditionOf(view), rows);
}

const electableRows = memoize((view: View, rows: readonly PartitionView[]) =>
  rows.filter((row) => offersPreferredElection(view, row)),
);

/** Returns the rows that are unavailable for the same reason, this one first. */
export function rowsUnavailableWith(
  partition: PartitionView,
  view: View,
  rows: readonly PartitionView[],
): readonly PartitionView[] {
  const awaitedBy = (row: PartitionView): string | null => {
    const diagnosis = diagnosisOf(row, view);
    return diagnosis.kind === 'unavailable' ? diagnosis.awaits : null;
  };
  const down = new Set(view.brokers.filter(isDown).map(({ brokerId }) => brokerId));
  const areAllDown = (row: PartitionView): boolean => row.replicas.every((id) => down.has(id));
  const others = rows.filter(
    (row) =>
      row.key !== partition.key &&
      awaitedBy(row) !== null &&
      ((areAllDown(partition) && areAllDown(row)) ||
        (row.leader === partition.leader && awaitedBy(row) === awaitedBy(partition))),
  );
  return [partition, ...others];
}

/** Returns whether a partition's first leader has yet to be chosen or notified, which is no outage. */
function isBeingCreated(partition: PartitionView, view: View): boolean {
  const diagnosis = diagnosisOf(partition, view);
  return (
    partition.leader === null ||
    (partition.leaderEpoch === 0 && diagnosis.kind === 'unavailable' && diagnosis.awaits === 'notification')
  );
}
