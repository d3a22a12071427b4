import { diagnosisOf, type Diagnosis } from '../../diagnosis/diagnose.ts';
import { memoize } from '../../memoize.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import type { PartitionView, View } from '../../view.ts';
import { isDown } from '../../leading-replica.ts';
import type { NarrationInput } from './report.ts';

const WORST_FIRST: readonly Diagnosis['kind'][] = ['unavailable', 'stalled', 'belowMinIsr'];

/** An election makes its partition the subject for this long. */
const RECENT_ELECTION_US = 10_000_000;

/** Returns the partition that the narrator reports on. In the Partitions view, that is the topic's most troubled one. */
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

/** Returns whether a partition's first leader has yet to be chosen or notified, which is no outage. */
function isBeingCreated(partition: PartitionView, view: View): boolean {
  const diagnosis = diagnosisOf(partition, view);
  return (
    partition.leader === null ||
    (partition.leaderEpoch === 0 && diagnosis.kind === 'unavailable' && diagnosis.awaits === 'notification')
  );
}

/** Returns the numbers of the topic's partitions that are unavailable with the same leader as this one, or with all brokers down. */
export function unavailableWith({ topic, leader }: PartitionView, view: View): readonly number[] {
  const areAllDown = view.brokers.every(isDown);
  return view.partitions
    .filter(
      (row) =>
        row.topic === topic && (areAllDown || row.leader === leader) && diagnosisOf(row, view).kind === 'unavailable',
    )
    .map(({ partition }) => partition);
}
