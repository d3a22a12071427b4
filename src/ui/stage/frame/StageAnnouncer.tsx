import { useEffect, useState } from 'react';
import { leadingReplica, replicaRows, isServing } from '../../../projection/leading-replica.ts';
import { idList } from '../../../projection/narration/format.ts';
import type { BrokerView, PartitionView } from '../../../projection/view.ts';
import { focusPartition, isTimeAdvancing } from '../../../app/store/selectors.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSampled } from '../../context/use-sampled.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { committedOffsetOf } from '../../../projection/committed.ts';

/** Minimum intervals between screen reader announcements. A rising high watermark rarely justifies an interruption. */
const LEADERSHIP_INTERVAL_MS = 2000;
const WATERMARK_INTERVAL_MS = 20_000;

/** Describes the focused partition to screen readers: its leader, ISR and high watermark. */
export function StageAnnouncer() {
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  const brokers = useSampled((state) => state.view.brokers);
  const who = useThrottledText(
    partition === null ? '' : describeLeadership(partition, brokers, strings),
    LEADERSHIP_INTERVAL_MS,
  );
  // A paused run can be explored at leisure, so the text must then agree with the stage.
  const isAdvancing = usePlayground(isTimeAdvancing);
  const watermark = useThrottledText(
    partition === null ? '' : describeHighWatermark(partition, brokers, strings),
    isAdvancing ? WATERMARK_INTERVAL_MS : LEADERSHIP_INTERVAL_MS,
  );
  // The headline announces the same changes.
  return (
    <div className="sr-only" role="status" aria-live="off" aria-label={strings.narrator.stageLabel}>
      <p>{who}</p>
      <p>{watermark}</p>
    </div>
  );
}

/** Returns the text, throttled to one change per interval. */
function useThrottledText(text: string, minIntervalMs: number): string {
  const [announced, setAnnounced] = useState({ text, atMs: -Infinity });
  useEffect(() => {
    if (text === announced.text) return undefined;
    const timer = setTimeout(
      () => setAnnounced({ text, atMs: performance.now() }),
      Math.max(0, announced.atMs + minIntervalMs - performance.now()),
    );
    return () => clearTimeout(timer);
  }, [text, announced, minIntervalMs]);
  return announced.text;
}

function describeLeadership(
  partition: PartitionView,
  brokers: readonly BrokerView[],
  { narrator }: Dictionary,
): string {
  const { key, leader, leaderEpoch, isr } = partition;
  const down = brokers.filter((broker) => !isServing(broker.process)).map((broker) => broker.brokerId);
  return [
    leader === null || leader < 0 ? narrator.hasNoLeader(key) : narrator.leads(key, leader, leaderEpoch),
    narrator.inSync(idList(isr, '–')),
    ...(down.length === 0 ? [] : [narrator.brokersDown(idList(down, ''))]),
  ].join(' ');
}

function describeHighWatermark(
  partition: PartitionView,
  brokers: readonly BrokerView[],
  { narrator }: Dictionary,
): string {
  const leading = leadingReplica(replicaRows(brokers, partition.key), partition);
  return leading === undefined ? '' : narrator.committed(committedOffsetOf(leading), leading.logEndOffset);
}
