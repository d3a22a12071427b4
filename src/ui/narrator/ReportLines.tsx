import { span } from '../../projection/narration/sentence.ts';
import type { Report, ReportText } from '../../projection/story/narration/report.ts';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { useStrings } from '../context/playground-context.tsx';
import { isLongHeadline } from '../i18n/letter-count.ts';
import { NarratedSentence } from './NarratedSentence.tsx';

interface ReportLinesProps {
  readonly headline: ReportText['headline'];
  /** Without this, there is no second line. */
  readonly detail?: ReportText['detail'];
  readonly claim?: Report['claim'];
  readonly emphasis?: Report['emphasis'];
  readonly heading?: 'h1' | 'h2';
  /** This is set while the headline changes too often for a screen reader to announce it. */
  readonly isQuiet?: boolean;
}

/** Renders a report. Screen readers announce only the headline, so that they read one sentence for each event. */
export function ReportLines({
  headline,
  detail,
  claim,
  emphasis,
  heading: Heading = 'h1',
  isQuiet = false,
}: ReportLinesProps) {
  const { label } = useStrings().narrator;
  const steady = claim !== undefined && headline.startsWith(claim) ? claim : headline;
  const [before = '', after = ''] = emphasis === undefined ? [steady] : steady.split(emphasis);
  return (
    <>
      {/* The keys remount each sentence, which avoids layout shift. */}
      <div role="status" aria-label={label} aria-live={isQuiet ? 'off' : undefined}>
        {headline === '' ? null : (
          <Heading key={steady} className={isLongHeadline(headline) ? 'long' : undefined}>
            <NoWrapNames text={before} />
            {before === steady ? null : <em className="named-fault">{emphasis}</em>}
            {after}
            {steady === headline ? null : (
              <span aria-live="off">
                <NoWrapNames text={headline.slice(steady.length)} />
              </span>
            )}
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
