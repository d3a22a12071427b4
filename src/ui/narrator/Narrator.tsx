import { Fragment, useLayoutEffect, useMemo, type ReactNode } from 'react';
import { plainText, type Sentence, type Tone } from '../../projection/narration/sentence.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import { showPanel } from '../../app/store/panels.ts';
import { focusKey, isSimple } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { usePreservedFocus } from '../interactions/use-preserved-focus.ts';
import { markTerms } from '../glossary/mark-terms.ts';
import { Marked } from '../glossary/Prose.tsx';
import type { TermId } from '../i18n/terms.ts';
import { sentenceOf } from './narration-state.ts';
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

/** Narrates the latest notable event. It is also the live region for screen readers. */
export function Narrator({ children }: { readonly children?: ReactNode }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const reading = useNarration();
  const { entry, skipped } = reading;
  const sentence = sentenceOf(servers, language, reading);
  const focus = usePlayground(focusKey);
  const isDetailed = !usePlayground(isSimple);
  const question: WhyQuestion | null =
    entry !== null ? { kind: 'event', id: entry.id } : focus === null ? null : { kind: 'highWatermark', key: focus };
  return (
    <div className="narrator">
      <p
        className="narrator-line"
        role="status"
        aria-live="polite"
        aria-label={strings.narrator.label}
        title={plainText(sentence)}
      >
        <Fragment key={`${entry?.id} ${plainText(sentence)}`}>
          <NarratedSentence sentence={sentence} />
        </Fragment>
      </p>
      {isDetailed && skipped > 0 ? <SkippedEvents count={skipped} /> : null}
      {children}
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
