import { useLayoutEffect, useMemo, type ReactNode } from 'react';
import type { ReportText } from '../../projection/story/narration/report.ts';
import { span, plainText, type Sentence, type Tone, say } from '../../projection/narration/sentence.ts';
import { showPanel } from '../../app/store/panels.ts';
import { showsPartitions, showsNetwork, showsPlainLogs } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { usePreservedFocus } from '../interactions/use-preserved-focus.ts';
import { markTerms } from '../glossary/mark-terms.ts';
import { Marked } from '../glossary/Prose.tsx';
import type { TermId } from '../i18n/terms.ts';
import { letterCount, isLongHeadline } from '../i18n/letter-count.ts';
import { sentenceOf } from './narration-state.ts';
import { useNarration } from './use-narration.ts';
import { useReport } from './use-report.ts';
import { NarratorButtons } from './NarratorButtons.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { progressOf } from './suggestion.ts';
import { lazyComponent } from '../components/lazy-component.tsx';
import { useHasOnlyTaughtTerms } from '../glossary/use-has-only-taught-terms.ts';

const LogNarrator = lazyComponent(async () => (await import('./LogNarrator.tsx')).LogNarrator);
const NetworkNarrator = lazyComponent(async () => (await import('./NetworkNarrator.tsx')).NetworkNarrator);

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

/** Renders a coloured sentence. Its terms show definitions but are not tab stops, because there are many sentences. */
export function NarratedSentence({ sentence }: { readonly sentence: Sentence }) {
  const language = usePlayground((state) => state.preferences.language);
  const marked = useMemo(() => {
    const context = { seen: new Set<TermId>(), sentence: sentence.map(({ text }) => text).join('') };
    return sentence.map(({ text, term }) =>
      term === undefined ? markTerms(language, text, context) : [{ text, term }],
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
  const preservedFocus = usePreservedFocus();
  // On unmount, move focus to the Why? button.
  useLayoutEffect(
    () => () =>
      document.querySelector<HTMLElement>('.passed-over:focus ~ * .why-button')?.focus({ preventScroll: true }),
    [],
  );
  const text = strings.passedOver(count);
  const name = `${text.replace('\n', ' ')} ${strings.passedOverHint}`;
  return (
    <button
      key={text.length}
      ref={preservedFocus}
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

interface NarratorProps {
  /** Shows only the sentence, on one line in both levels. */
  readonly isEmbedded?: boolean;
  /** Opens the first lesson. */
  readonly onStartCourse?: () => void;
  readonly children?: ReactNode;
}

/** Reports what matters most now, as a headline in Simple and as one line in Detailed. */
export function Narrator(props: NarratorProps) {
  const level = usePlayground((state) => state.uiState.level);
  const hasPlainLogs = usePlayground(showsPlainLogs);
  if (usePlayground(showsNetwork)) return <NetworkNarrator isEmbedded={props.isEmbedded === true} />;
  if (hasPlainLogs && props.isEmbedded !== true) return <LogNarrator />;
  if (level === 'detailed') return <DetailedNarrator {...props} />;
  return props.isEmbedded === true ? <EmbeddedNarrator /> : <SimpleNarrator {...props} />;
}

/** Screen readers announce only the headline, so that they read one sentence for each event. */
function SimpleNarrator({ onStartCourse, children }: NarratorProps) {
  const strings = useStrings().narrator;
  const report = useReport(null);
  const progress = usePlayground(progressOf);
  // A message has its own story, after which the welcome returns.
  const showsWelcome = progress === 'untouched' || (progress === 'sent' && report.priority === 'background');
  const welcome = usePlayground(showsPartitions) ? strings.application.welcome : strings.welcome;
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  const texts = showsWelcome ? welcome : report;
  const headline = texts.headline
    .split(/(?<=\.) /)
    .filter(hasOnlyTaughtTerms)
    .join(' ');
  const detail = hasOnlyTaughtTerms(`${texts.headline} ${texts.detail}`) ? texts.detail : '';
  return (
    <div className={showsWelcome ? 'narrator large welcome' : 'narrator large'}>
      <div className="narrator-line">
        {/* The keys remount each sentence, which avoids layout shift. */}
        <div role="status" aria-label={strings.label}>
          {headline === '' ? null : (
            <h1 key={headline} className={isLongHeadline(headline) ? 'long' : undefined}>
              <NoWrapNames text={headline} />
            </h1>
          )}
        </div>{' '}
        <p key={headline + detail}>
          <NarratedSentence sentence={[span('plain', detail)]} />
        </p>
      </div>
      {children}
      <NarratorButtons report={report} isWelcome={showsWelcome} onStartCourse={onStartCourse} />
    </div>
  );
}

function EmbeddedNarrator() {
  return (
    <div className="narrator">
      <Line sentence={sentenceOfReport(useReport(null))} />
    </div>
  );
}

function DetailedNarrator({ isEmbedded = false, children }: NarratorProps) {
  const language = usePlayground((state) => state.preferences.language);
  const servers = usePlayground((state) => state.view.run.servers);
  const narration = useNarration();
  const report = useReport(narration.entry);
  const hasEvent = report.priority === 'event' || report.priority === 'action';
  return (
    <div className="narrator">
      <Line sentence={hasEvent ? sentenceOf(servers, language, narration) : sentenceOfReport(report)} />
      {hasEvent && narration.skipped > 0 ? <SkippedEvents count={narration.skipped} /> : null}
      {children}
      {isEmbedded ? null : <NarratorButtons report={report} />}
    </div>
  );
}

function sentenceOfReport({ headline, detail }: ReportText): Sentence {
  return say`${span('strong', headline)} ${detail}`;
}

/** On a phone, a longer line gets a smaller font and a fourth row. */
const MAX_PHONE_LETTERS = 135;

function Line({ sentence }: { readonly sentence: Sentence }) {
  const { label } = useStrings().narrator;
  const text = plainText(sentence);
  return (
    <div
      className={letterCount(text) > MAX_PHONE_LETTERS ? 'narrator-line long' : 'narrator-line'}
      role="status"
      aria-live="polite"
      aria-label={label}
      title={text}
    >
      {/* Remount for each sentence to avoid layout shift. */}
      <NarratedSentence key={text} sentence={sentence} />
    </div>
  );
}
