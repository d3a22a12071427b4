import type { ReactNode } from 'react';
import { showsNetwork, showsPartitions, showsPlainLogs } from '../../app/store/selectors.ts';
import { isCloseUp } from '../../scenario/links/view-state.ts';
import { lazyComponent } from '../components/lazy-component.tsx';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { useHasOnlyTaughtTerms } from '../glossary/use-has-only-taught-terms.ts';
import { LastButton, NarratorButtons } from './NarratorButtons.tsx';
import { ReportLines } from './ReportLines.tsx';
import { progressOf } from './suggestion.ts';
import { useReport, type ReportSource } from './use-report.ts';
import { WithLevelReports } from './WithLevelReports.tsx';

const WithStageReports = lazyComponent(async () => (await import('./WithStageReports.tsx')).WithStageReports);

interface NarratorProps {
  /** Shows only the headline. */
  readonly isEmbedded?: boolean;
  /** Opens the first lesson. */
  readonly onStartCourse?: (() => void) | undefined;
}

/** Reports what matters most now. The plain logs of the first lessons and a container network have their own sources. */
export function Narrator(props: NarratorProps) {
  const hasPlainLogs = usePlayground(showsPlainLogs) && props.isEmbedded !== true;
  const stage = usePlayground(showsNetwork) ? 'network' : hasPlainLogs ? 'logs' : 'cluster';
  const levelStage = usePlayground(({ uiState }) => isCloseUp(uiState.level)) ? 'closeUp' : 'cluster';
  if (stage === 'cluster')
    return (
      <WithLevelReports>
        {(source, offer) => <Narration {...props} stage={levelStage} source={source} offer={offer} />}
      </WithLevelReports>
    );
  return (
    <WithStageReports stage={stage}>
      {(source) => <Narration {...props} stage={stage} source={source} />}
    </WithStageReports>
  );
}

interface NarrationProps extends NarratorProps {
  readonly stage: 'cluster' | 'closeUp' | 'logs' | 'network';
  readonly source: ReportSource;
  readonly offer?: ReactNode;
}

function Narration({ stage, source, offer, isEmbedded = false, onStartCourse }: NarrationProps) {
  const strings = useStrings().narrator;
  const report = useReport(source);
  const progress = usePlayground(progressOf);
  const isSending = usePlayground((state) => state.isSending);
  const welcome = usePlayground(showsPartitions) ? strings.application.welcome : strings.welcome;
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  const taughtSentences = (text: string): string =>
    text
      .split(/(?<=\.) /)
      .filter(hasOnlyTaughtTerms)
      .join(' ');
  if (isEmbedded)
    return (
      <div className="narrator">
        <ReportLines headline={taughtSentences(report.headline)} claim={report.claim} emphasis={report.emphasis} />
      </div>
    );
  if (stage === 'logs' || stage === 'network')
    return (
      <div className={`narrator large ${stage}-narrator`}>
        <div className="narrator-line">
          <ReportLines headline={report.headline} />
        </div>
        {stage === 'network' ? (
          <div className="narrator-buttons">
            <LastButton report={report} />
          </div>
        ) : null}
      </div>
    );
  // A message has its own story, after which the welcome returns.
  const showsWelcome =
    stage === 'cluster' && (progress === 'untouched' || (progress === 'sent' && report.priority === 'background'));
  const texts = showsWelcome ? welcome : report;
  const headline = taughtSentences(texts.headline);
  const detail = hasOnlyTaughtTerms(`${texts.headline} ${texts.detail}`) ? texts.detail : '';
  return (
    <div className={showsWelcome ? 'narrator large welcome' : 'narrator large'}>
      <div className="narrator-line">
        <ReportLines
          headline={headline}
          claim={report.claim}
          emphasis={report.emphasis}
          detail={isSending ? strings.sending : detail}
        />
      </div>
      <NarratorButtons
        report={report}
        source={source}
        offer={offer}
        isWelcome={showsWelcome}
        onStartCourse={onStartCourse}
      />
    </div>
  );
}
