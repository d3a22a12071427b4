import { Fragment, useLayoutEffect, useMemo } from 'react';
import { plainText, type Sentence, type Tone } from '../../projection/narration/sentence.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import { showPanel } from '../../app/store/panels.ts';
import { focusKey } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePreservedFocus } from '../interactions/use-preserved-focus.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { markTerms } from '../glossary/mark-terms.ts';
import { Marked } from '../glossary/Prose.tsx';
import type { TermId } from '../i18n/terms.ts';
import { GreetingButtons, useGreeting, type Greeting } from './Greeting.tsx';
import { sentenceOf } from './narration-state.ts';
import { ClusterHealthStatus } from './ClusterHealthStatus.tsx';
import { useNarration } from './use-narration.ts';

const TONES: Readonly<Record<Tone, string | undefined>> = {
  plain: undefined,
  strong: 'var(--ink)',
  leader: 'var(--leader)',
  isr: 'var(--isr)',
  out: 'var(--out)',
  stale: 'var(--stale)',
  control: 'var(--control)',
  water: 'var(--surf)',
};

/** An epoch in the leader colour is a leader epoch. */
const EPOCH = /^(?:epoch|에포크) \d+$/;

/** Renders a coloured sentence. Its terms show definitions but are not tab stops, because there are many sentences. */
export function NarratedSentence({ sentence }: { readonly sentence: Sentence }) {
  const language = usePlayground((state) => state.preferences.language);
  const marked = useMemo(() => {
    const seen = new Set<TermId>();
    return sentence.map(({ tone, text }) =>
      tone === 'leader' && EPOCH.test(text)
        ? [{ text, term: 'leaderEpoch' } as const]
        : markTerms(language, text, seen),
    );
  }, [language, sentence]);
  return (
    <>
      {sentence.map((part, i) => {
        const color = TONES[part.tone];
        return color === undefined ? (
          <span key={i}>
            <Marked parts={marked[i] ?? []} within="control" />
          </span>
        ) : (
          <em key={i} style={{ color }}>
            <Marked parts={marked[i] ?? []} within="control" />
          </em>
        );
      })}
    </>
  );
}

/** Shows the number of events skipped while the previous sentence was displayed, and opens the event log. */
function SkippedEvents({ count }: { readonly count: number }) {
  const { store } = usePage().playground;
  const strings = useStrings().narrator;
  const keptFocus = usePreservedFocus();
  // On unmount, move focus to the Why? button.
  useLayoutEffect(
    () => () => document.querySelector<HTMLElement>('.passed-over:focus ~ .why-button')?.focus({ preventScroll: true }),
    [],
  );
  const text = strings.passedOver(count);
  const name = `${text.replace('\n', ' ')} ${strings.passedOverHint}`;
  return (
    <button
      key={text.length}
      ref={keptFocus}
      type="button"
      className="btn ghost passed-over"
      title={name}
      aria-label={name}
      onClick={() => showPanel(store, 'events')}
    >
      {text}
    </button>
  );
}

/**
 * Narrates the latest notable event in one sentence, for long enough to read it. It is also the live region for screen
 * readers.
 */
export function Narrator() {
  return <NarratorLine greeting={useGreeting()} />;
}

/** The greeting uses the same live region, because screen readers do not announce a newly added one. */
export function NarratorLine({ greeting }: { readonly greeting: Greeting | null }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const reading = useNarration();
  const { entry, alike, skipped } = reading;
  const sentence = entry === null ? null : sentenceOf(servers, language, reading);
  const focus = usePlayground(focusKey);
  const question: WhyQuestion | null =
    entry !== null ? { kind: 'event', id: entry.id } : focus === null ? null : { kind: 'highWatermark', key: focus };
  const more = alike === 0 ? '' : ` ${strings.narrator.alike(alike)}`;
  const silence = usePlayground((state) =>
    state.phase === 'loading' ? null : state.uiState.lesson === null ? 'quiet' : 'nothingNew',
  );
  const whole = sentence !== null ? plainText(sentence) + more : silence === null ? '' : strings.narrator[silence];
  const { steps } = strings.greeting;
  const greets = greeting === null ? undefined : steps[greeting.step];
  return (
    <div className={greeting === null ? 'narrator' : 'narrator greeting'}>
      {greeting === null ? (
        <span className="mono narrator-clock">{entry === null ? '' : clockText(entry.atUs, 'millis')}</span>
      ) : (
        <span className="mono greeting-step">{`${greeting.step + 1}/${steps.length}`}</span>
      )}
      <p
        className="narrator-line"
        role="status"
        aria-live="polite"
        aria-label={strings.narrator.label}
        title={greets ?? whole}
      >
        {/* Remount for each event to avoid layout shift. */}
        <Fragment key={`${entry?.id} ${whole}`}>
          {greets ?? (sentence === null ? whole : <NarratedSentence sentence={sentence} />)}
          {greeting === null ? more : null}
        </Fragment>
      </p>
      {skipped === 0 || greeting !== null ? null : <SkippedEvents count={skipped} />}
      {greeting === null ? <ClusterHealthStatus /> : <GreetingButtons {...greeting} />}
      <button
        type="button"
        className="btn why-button"
        disabled={question === null}
        onClick={() => playground.requestExplanation(question)}
      >
        <Icon name="search" size={13} />
        {strings.narrator.why}
      </button>
    </div>
  );
}
