import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { showsLoad } from '../../app/store/under-load.ts';
import { Icon } from '../components/Icon.tsx';
import { pageAddress } from '../interactions/page-address.ts';
import { SlowNote } from '../timeline/PaceMenu.tsx';
import { Clock } from '../timeline/Timeline.tsx';
import { Narrator } from '../narrator/Narrator.tsx';
import { Stage } from '../stage/frame/Stage.tsx';
import { StageDefs } from '../stage/shared/StageDefs.tsx';
import { useShortcuts } from '../shortcuts/use-shortcuts.ts';
import { Notices } from '../components/Notices.tsx';
import { StageMenu } from './lazy-chunks.ts';
import { usePageAttributes } from './Page.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Failed, InvalidLink, Loading } from './RunStates.tsx';
import { ExpandedFlow } from '../panels/frame/parts.ts';
import { useUntaught } from '../lessons/use-untaught.ts';
import { figureOf, type Figure } from './figure.ts';
import '../theme/figure.css';
import { download } from '../../downloads/download.ts';

/** `none` shows only the stage and narration. `minimal` adds play, pause, the time and a link to the full page. */
export type EmbedControls = 'none' | 'minimal';

/** Renders the embedded page, which needs at least 600 by 400 pixels. */
export function EmbedPage({ controls }: { readonly controls: EmbedControls }) {
  useShortcuts('embedded');
  usePageAttributes();
  useAutoplay(controls === 'none');
  const figure = useFigure();
  const isLoading = usePlayground((state) => state.phase === 'loading');
  const failure = usePlayground((state) => state.failure);
  const linkError = usePlayground((state) => state.linkError);
  const view = usePlayground((state) => state.uiState.view);
  // Only a run under load is meant to play in real time.
  const isUnderLoad = usePlayground(showsLoad);
  const hasMenu = usePlayground((state) => state.uiState.menu !== null);
  return (
    <>
      <StageDefs />
      <div className="embed" data-shown={figure?.shown.join(' ')}>
        <header className="embed-head">
          {figure === null ? <CaptionOrNarrator /> : figure.shown.includes('headline') ? <Narrator isEmbedded /> : null}
        </header>
        <main className="main">{view === 'flow' ? <ExpandedFlow hasHeading={false} /> : <Stage isEmbedded />}</main>
        {isUnderLoad ? <SlowNote /> : null}
        {controls === 'minimal' ? (
          <footer className="embed-foot">
            <PlayButton />
            <Clock />
            <span className="spacer" />
            <OpenFullPage />
          </footer>
        ) : null}
      </div>
      {isLoading && linkError === null ? <Loading /> : null}
      {linkError === null ? null : <InvalidLink refusal={linkError} />}
      {failure === null ? null : <Failed failure={failure} />}
      {hasMenu ? <StageMenu /> : null}
      <Notices />
    </>
  );
}

/** Limits the stage to the parts of the URL's figure, in the way that a lesson does. */
function useFigure(): Figure | null {
  const { store } = usePage().playground;
  const [figure] = useState(() => figureOf(new URLSearchParams(window.location.search)));
  // Opening a run resets the UI state.
  const showsAll = usePlayground(({ uiState }) => uiState.revealed === null);
  useLayoutEffect(() => {
    if (figure !== null && showsAll) setUiState(store, { revealed: figure.revealed });
  }, [store, figure, showsAll]);
  useUntaught();
  return figure;
}

/** A story's caption takes the narrator's place, because a small frame has no height for both. */
function CaptionOrNarrator() {
  const caption = usePlayground(
    ({ story, view, preferences }) =>
      story?.captions.findLast(({ atMs }) => Math.round(atMs * 1000) <= view.nowUs)?.text[preferences.language] ?? '',
  );
  return caption === '' ? (
    <Narrator isEmbedded />
  ) : (
    <p className="embed-caption" role="status" tabIndex={0}>
      {caption}
    </p>
  );
}

/** Autoplays a linked run when there is no Play button. */
function useAutoplay(isWanted: boolean): void {
  const { playground } = usePage();
  const phase = usePlayground((state) => state.phase);
  const isDone = useRef(false);
  useEffect(() => {
    if (!isWanted || isDone.current || phase === 'loading') return;
    isDone.current = true;
    if (phase === 'paused') playground.session.play();
  }, [isWanted, phase, playground]);
}

function PlayButton() {
  const { playground } = usePage();
  const strings = useStrings();
  const phase = usePlayground((state) => state.phase);
  const isPlaying = usePlayground(isTimeAdvancing);
  const label = isPlaying ? strings.timeline.pause : strings.timeline.play;
  const press = (): void => (isPlaying ? playground.session.pause() : playground.session.play());
  return (
    <button
      type="button"
      className="btn play"
      disabled={phase === 'loading' || phase === 'failed'}
      aria-label={label}
      title={label}
      onClick={press}
    >
      <Icon name={isPlaying ? 'pause' : 'play'} size={14} />
      {label}
    </button>
  );
}

/** Opens the same state in a new tab. */
function OpenFullPage() {
  const { playground } = usePage();
  const strings = useStrings();
  const open = async (): Promise<void> => {
    const [{ encodeLink }, { requestCurrentRun: runNow }] = await Promise.all([
      download(() => import('../../scenario/links/link.ts')),
      download(() => import('../../app/sharing/current-run.ts')),
    ]);
    const encoded = await runNow(playground).then(encodeLink, () => null);
    window.open(pageAddress() + (encoded?.ok === true ? encoded.link : ''), '_blank', 'noopener');
  };
  return (
    <button
      type="button"
      className="btn ghost whole-page"
      title={strings.sharing.openWhole}
      onClick={() => void open()}
    >
      {strings.levels.openInHighwater}
      <Icon name="open" size={13} />
    </button>
  );
}
