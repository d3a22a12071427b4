import { span } from '../../projection/narration/sentence.ts';
import type { ReportText } from '../../projection/story/narration/report.ts';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { useStrings } from '../context/playground-context.tsx';
import { isLongHeadline } from '../i18n/letter-count.ts';
import { NarratedSentence } from './NarratedSentence.tsx';

interface ReportLinesProps {
  readonly headline: ReportText['headline'];
  /** Without this, there is no second line. */
  readonly detail?: ReportText['detail'];
  readonly heading?: 'h1' | 'h2';
  /** This is set while the headline changes too often for a screen reader to announce it. */
  readonly isQuiet?: boolean;
}

/** Renders a report. Screen readers announce only the headline, so that they read one sentence for each event. */
export function ReportLines({ headline, detail, heading: Heading = 'h1', isQuiet = false }: ReportLinesProps) {
  const { label } = useStrings().narrator;
  return (
    <>
      {/* The keys remount each sentence, which avoids layout shift. */}
      <div role="status" aria-label={label} aria-live={isQuiet ? 'off' : undefined}>
        {headline === '' ? null : (
          <Heading key={headline} className={isLongHeadline(headline) ? 'long' : undefined}>
            <NoWrapNames text={headline} />
          </Heading>
        )}
      </div>
      {detail === undefined ? null : (
        <>
          {' '}
          <p key={headline + detail}>
            <NarratedSentence sentence={[span('plain', detail)]} />
          </p>
        </>
      )}
    </>
  );
}
