import { Fragment, useLayoutEffect, useMemo, type ReactNode } from 'react';
import type { Report } from './describe-situation.ts';
import { span, plainText, type Sentence, type Tone, say } from '../../projection/narration/sentence.ts';
import { showPanel } from '../../app/store/panels.ts';
import { isSimple, isDefaultCluster, showsPartitions } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { usePreservedFocus } from '../interactions/use-preserved-focus.ts';
import { markTerms } from '../glossary/mark-terms.ts';
import { Marked } from '../glossary/Prose.tsx';
import type { TermId } from '../i18n/terms.ts';
import { letterCount } from './narration-state.ts';
import { useReport, type NarratorReport } from './use-report.ts';
import { NarratorButtons } from './NarratorButtons.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { isFault } from '../../projection/event-classes.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';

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
  /** Opens the first lesson from the welcome headline. */
  readonly onStartCourse?: () => void;
  readonly children?: ReactNode;
}

/**
 * Reports what matters most now, as a headline in Simple and as one line in Detailed. It is also the live region for
 * screen readers.
 */
export function Narrator({ isEmbedded = false, onStartCourse, children }: NarratorProps) {
  const strings = useStrings().narrator;
  const isLarge = usePlayground(isSimple) && !isEmbedded;
  const isWelcome = usePlayground((state) => isDefaultCluster(state) && !hasChangedCluster(state)) && isLarge;
  const events = usePlayground((state) => state.view.events);
  const showsWelcome = useMemo(() => isWelcome && !events.some(isFault), [isWelcome, events]);
  const report = useReport(isLarge ? 'simple' : 'detailed');
  const welcome = usePlayground(showsPartitions) ? strings.application.welcome : strings.welcome;
  const text = showsWelcome ? welcome : report.event === null ? report : splitEvent(report.event, report);
  const line = report.event === null ? `${report.headline} ${report.detail}` : plainText(report.event);
  return (
    <div className={isLarge ? (showsWelcome ? 'narrator large welcome' : 'narrator large') : 'narrator'}>
      <div
        className={!isLarge && letterCount(line) > MAX_PHONE_LETTERS ? 'narrator-line long' : 'narrator-line'}
        role="status"
        aria-live="polite"
        aria-label={strings.label}
        title={isLarge ? undefined : line}
      >
        {/* Remount for each sentence to avoid layout shift. */}
        <Fragment key={isLarge ? text.headline + text.detail : line}>
          {isLarge ? (
            <Headline {...text} />
          ) : (
            <NarratedSentence sentence={report.event ?? say`${span('strong', report.headline)} ${report.detail}`} />
          )}
        </Fragment>
      </div>
      {!isLarge && report.skipped > 0 ? <SkippedEvents count={report.skipped} /> : null}
      {children}
      {isEmbedded ? null : <NarratorButtons onStartCourse={showsWelcome ? onStartCourse : undefined} report={report} />}
    </div>
  );
}

/** Returns whether the user has done more than send messages, up to the displayed time. */
function hasChangedCluster({ time, view }: PlaygroundState): boolean {
  return time.userCommands.some(({ type, atUs }) => type !== 'produce' && atUs <= view.nowUs);
}

/** Uses an event's first sentence as the headline, and the rest of it or else the situation as the second line. */
function splitEvent(event: Sentence, situation: NarratorReport): Report {
  const [headline = '', ...rest] = plainText(event).split(/(?<=\.) /);
  if (situation.isBlocked) return { headline, detail: situation.headline };
  return { headline, detail: rest.length === 0 ? situation.headline : rest.join(' ') };
}

/** On a phone, a longer line gets a smaller font and a fourth row. */
const MAX_PHONE_LETTERS = 135;

/** A longer headline gets a smaller font. */
const MAX_LARGE_LETTERS = 88;

function Headline({ headline, detail }: Report) {
  if (headline === '') return null;
  return (
    <>
      <h1 className={letterCount(headline) > MAX_LARGE_LETTERS ? 'long' : undefined}>
        <NoWrapNames text={headline} />
      </h1>{' '}
      <p>
        <NarratedSentence sentence={[span('plain', detail)]} />
      </p>
    </>
  );
}
