import { useMemo } from 'react';
import { span, type Sentence, type Tone } from '../../projection/narration/sentence.ts';
import { showsPartitions, showsNetwork, showsPlainLogs } from '../../app/store/selectors.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { markTerms } from '../glossary/mark-terms.ts';
import { Marked } from '../glossary/Prose.tsx';
import type { TermId } from '../i18n/terms.ts';
import { isLongHeadline } from '../i18n/letter-count.ts';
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

interface NarratorProps {
  /** Shows only the headline. */
  readonly isEmbedded?: boolean;
  /** Opens the first lesson. */
  readonly onStartCourse?: () => void;
}

/** Reports what matters most now. */
export function Narrator(props: NarratorProps) {
  const hasPlainLogs = usePlayground(showsPlainLogs);
  if (usePlayground(showsNetwork)) return <NetworkNarrator isEmbedded={props.isEmbedded === true} />;
  if (hasPlainLogs && props.isEmbedded !== true) return <LogNarrator />;
  return props.isEmbedded === true ? <EmbeddedNarrator /> : <FullNarrator {...props} />;
}

/** Screen readers announce only the headline, so that they read one sentence for each event. */
function FullNarrator({ onStartCourse }: NarratorProps) {
  const strings = useStrings().narrator;
  const report = useReport();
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
      <NarratorButtons report={report} isWelcome={showsWelcome} onStartCourse={onStartCourse} />
    </div>
  );
}

/** A small frame has room only for the headline. */
function EmbeddedNarrator() {
  const { label } = useStrings().narrator;
  const { headline } = useReport();
  return (
    <div className="narrator" role="status" aria-label={label}>
      <h1 key={headline}>
        <NoWrapNames text={headline} />
      </h1>
    </div>
  );
}
