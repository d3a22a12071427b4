import { memo, useMemo, useRef } from 'react';
import { plainText, type Sentence } from '../../../projection/narration/sentence.ts';
import type { ReplicaRow } from '../../../projection/leading-replica.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { formatHighWatermarkFact, HIGH_WATERMARK_TEMPLATES } from '../../../projection/why/explain-high-watermark.ts';
import { highWatermarkFacts, partitionHighWatermark } from '../../../projection/why/high-watermark-facts.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSampleClock } from '../../context/use-sampled.ts';
import { Icon } from '../../components/Icon.tsx';
import { NoWrapNames } from '../../components/NoWrapNames.tsx';
import { useTallest } from '../../interactions/use-tallest.ts';
import { clockText } from '../../layout/timeline-layout.ts';
import { NarratedSentence } from '../../narrator/Narrator.tsx';
import { useHeld } from './use-held.ts';
import { WhyButton } from './WhyButton.tsx';

/**
 * Explains what limits a partition's high watermark, updated no faster than it can be read. A button requests the full
 * causal chain.
 */
export function HighWatermarkSection({
  partition,
  rows,
}: {
  readonly partition: PartitionView;
  readonly rows: readonly ReplicaRow[];
}) {
  const brokers = useMemo(() => rows.map(({ broker, replica }) => ({ ...broker, replicas: [replica] })), [rows]);
  const topics = usePlayground((state) => state.view.topics);
  const configs = usePlayground((state) => state.view.configs);
  const run = usePlayground((state) => state.view.run);
  const liveBrokers = usePlayground((state) => state.view.metadata.liveBrokers);
  const now = useMemo(
    () => ({
      facts: highWatermarkFacts({ brokers, topics, configs, run, metadata: { liveBrokers } }, partition),
      offset: partitionHighWatermark(rows, partition),
    }),
    [brokers, topics, configs, run, liveBrokers, partition, rows],
  );
  const clock = useSampleClock();
  const held = useHeld(now, clock);
  return <HeldExplanation partitionKey={partition.key} held={held} isPlaying={clock.second !== null} />;
}

interface HeldExplanationProps {
  readonly partitionKey: string;
  readonly held: {
    readonly facts: ReturnType<typeof highWatermarkFacts>;
    readonly offset: ReturnType<typeof partitionHighWatermark>;
  };
  readonly isPlaying: boolean;
}

const HeldExplanation = memo(function HeldExplanation({ partitionKey: key, held, isPlaying }: HeldExplanationProps) {
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const { store } = usePage().playground;
  // A held explanation lags the numbers above it, so its title shows a time instead of an offset.
  const { facts, offset, atUs } = useMemo(() => ({ ...held, atUs: store.getState().view.nowUs }), [held, store]);
  const title = isPlaying
    ? strings.why.stood(clockText(atUs, 'seconds'))
    : plainText(HIGH_WATERMARK_TEMPLATES[language].waterStands({ type: 'waterStands', key, offset }));
  const list = useRef<HTMLOListElement>(null);
  useTallest(list);
  return (
    <section className="stack sec">
      <h3 className="water-title">
        <Icon name="search" size={14} />
        <span key={title}>
          <NoWrapNames text={title} />
        </span>
      </h3>
      <ol ref={list} className="why">
        {/* Keyed by position, so that adding or removing a fact does not move the others. */}
        {facts.map((fact, i) => (
          <li key={i} className={i === facts.length - 1 ? 'now' : undefined}>
            <NewText sentence={formatHighWatermarkFact(language, fact)} />
          </li>
        ))}
      </ol>
      <WhyButton question={{ kind: 'highWatermark', key }} about={title} text={strings.why.whole} />
    </section>
  );
});

/** Remounts when the wording or digit count changes, to avoid layout shift. */
function NewText({ sentence }: { readonly sentence: Sentence }) {
  return <NarratedSentence key={plainText(sentence).replaceAll(/\d/g, '0')} sentence={sentence} />;
}
