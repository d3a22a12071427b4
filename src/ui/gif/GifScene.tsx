import { useMemo } from 'react';
import { showsNetwork, showsPlainLogs } from '../../app/store/selectors.ts';
import type { MainView } from '../../scenario/links/view-state.ts';
import { StringsContext, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Flow } from '../flow/Flow.tsx';
import { useHasOnlyTaughtTerms } from '../glossary/use-has-only-taught-terms.ts';
import { Narrator } from '../narrator/Narrator.tsx';
import { useReport, type ReportSource } from '../narrator/use-report.ts';
import { WithLevelReports } from '../narrator/WithLevelReports.tsx';
import { captionOf } from '../picture/stage-image.ts';
import { Stage } from '../stage/frame/Stage.tsx';
import { StageDefs } from '../stage/shared/StageDefs.tsx';
import type { TimedCaption } from './story.ts';

/** Lays out a GIF's frame. The invisible captions make the space for the text as tall as the longest one. */
export function GifScene({ view, captions }: { readonly view: MainView; readonly captions: readonly TimedCaption[] }) {
  const hasHeadline = usePlayground((state) => !showsNetwork(state) && !showsPlainLogs(state));
  const pageStrings = useStrings();
  // Each frame is drawn from a paused run, but a GIF has no Play button to point to.
  const strings = useMemo(() => {
    const { stage } = pageStrings;
    return { ...pageStrings, stage: { ...stage, messages: { ...stage.messages, paused: '' } } };
  }, [pageStrings]);
  return (
    <StringsContext value={strings}>
      <StageDefs />
      <div className="gif-narrator" hidden>
        {hasHeadline ? <WithLevelReports>{(source) => <Headline source={source} />}</WithLevelReports> : <Narrator />}
      </div>
      <div className="gif-captions">
        {captions.map(({ text }, i) => (
          <p key={i}>{text}</p>
        ))}
        <p className="gif-text" />
      </div>
      <div className="gif-view">{view === 'flow' ? <Flow /> : <Stage />}</div>
      <TitleAndTime />
    </StringsContext>
  );
}

/** The headline, without the welcome, which asks the user to act. */
function Headline({ source }: { readonly source: ReportSource }) {
  const sentences = useReport(source).headline.split(/(?<=\.) /);
  return <p role="status">{sentences.filter(useHasOnlyTaughtTerms()).join(' ')}</p>;
}

function TitleAndTime() {
  return <footer>{usePlayground(captionOf)}</footer>;
}
