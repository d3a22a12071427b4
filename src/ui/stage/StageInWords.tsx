import { useEffect, useState } from 'react';
import { leadingReplica, replicaRows } from '../../projection/leading-replica.ts';
import { idList } from '../../projection/narration/words.ts';
import type { BrokerView, PartitionView } from '../../projection/view.ts';
import { isAtWork } from '../../projection/standing.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { usePlayground, useWords } from '../context/playground-context.tsx';
import { useSampled } from '../context/use-sampled.ts';
import type { Dictionary } from '../i18n/en.ts';

/** Minimum intervals between screen reader announcements. A rising high watermark rarely justifies an interruption. */
const WHO_MS = 2000;
const WATER_MS = 20_000;

/** A polite live region that describes the focused partition to screen readers: its leader, ISR and high watermark. */
export function StageInWords() {
  const words = useWords();
  const partition = usePlayground(focusPartition);
  const brokers = useSampled((state) => state.view.brokers);
  const who = useUnhurried(partition === null ? '' : whoInWords(partition, brokers, words), WHO_MS);
  const water = useUnhurried(partition === null ? '' : waterInWords(partition, brokers, words), WATER_MS);
  return (
    <div className="sr-only" role="status" aria-label={words.narrator.stageLabel}>
      <p>{who}</p>
      <p>{water}</p>
    </div>
  );
}

/** Returns the text, throttled to one change per interval. */
function useUnhurried(text: string, leastMs: number): string {
  const [told, setTold] = useState({ text, atMs: -Infinity });
  useEffect(() => {
    if (text === told.text) return undefined;
    const timer = setTimeout(
      () => setTold({ text, atMs: performance.now() }),
      Math.max(0, told.atMs + leastMs - performance.now()),
    );
    return () => clearTimeout(timer);
  }, [text, told, leastMs]);
  return told.text;
}

function whoInWords(partition: PartitionView, brokers: readonly BrokerView[], { narrator }: Dictionary): string {
  const { key, leader, leaderEpoch, isr } = partition;
  const down = brokers.filter((broker) => !isAtWork(broker.process)).map((broker) => broker.brokerId);
  return [
    leader === null || leader < 0 ? narrator.nobodyLeads(key) : narrator.leads(key, leader, leaderEpoch),
    narrator.inSync(idList(isr, '–')),
    ...(down.length === 0 ? [] : [narrator.brokersDown(idList(down, ''))]),
  ].join(' ');
}

function waterInWords(partition: PartitionView, brokers: readonly BrokerView[], { narrator }: Dictionary): string {
  const leading = leadingReplica(replicaRows(brokers, partition.key), partition);
  return leading === undefined ? '' : narrator.committed(leading.highWatermark, leading.logEndOffset);
}
