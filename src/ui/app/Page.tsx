import { useEffect, useState } from 'react';
import { sidePanelOf } from '../../app/store/panels.ts';
import { Notices } from '../components/Notices.tsx';
import { useIsPhone } from '../interactions/use-is-phone.ts';
import { Narrator } from '../narrator/Narrator.tsx';
import { FilesDrawer } from '../panels/frame/FilesDrawer.tsx';
import { ExpandedFlow } from '../panels/frame/parts.ts';
import { useShortViewport } from '../panels/frame/use-short-viewport.ts';
import { Inspector } from '../panels/frame/Inspector.tsx';
import { useShortcuts } from '../shortcuts/use-shortcuts.ts';
import { Stage } from '../stage/frame/Stage.tsx';
import { StageDefs } from '../stage/shared/StageDefs.tsx';
import { ComparedBranch } from '../timeline/ComparedBranch.tsx';
import { useDropFiles } from './drop-files.ts';
import { Header } from './Header.tsx';
import { LessonPanel, useStartCourse } from '../lessons/lazy-chunks.ts';
import { BackToResults, CodePanel, ExerciseResults } from '../code/lazy-chunks.ts';
import { BreakItView, Dialogs, StageMenu } from './lazy-chunks.ts';
import { PhonePage } from './PhonePage.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { PaletteHandlesContext, type PaletteHandles } from '../context/palette-handles.ts';
import { applyPreferences } from './preferences.ts';
import { Failed, InvalidLink, Loading, MemoryBanner } from './RunStates.tsx';
import { TimeBar } from '../timeline/TimeBar.tsx';
import { StatusBar } from './StatusBar.tsx';
import { isInvestigating, isDefaultCluster, isBreakItOpen, showsExerciseResults } from '../../app/store/selectors.ts';
import { StoryBanner } from './StoryBanner.tsx';
import { ScriptPanel } from '../teaching/lazy-chunks.ts';
import { StageZones } from '../stage/frame/StageZones.tsx';
import { DebriefPanel, DebriefTimeline, Investigation } from '../on-call/lazy-chunks.ts';
import { languageOfTag } from '../../engine/kernel/language.ts';

/** Renders the page in its wide or phone layout. */
export function Page() {
  useShortcuts('whole');
  usePageAttributes();
  useDropFiles();
  const isPhone = useIsPhone();
  useShortViewport(isPhone ? 'phone' : 'wide');
  const isLoading = usePlayground((state) => state.phase === 'loading' && !isInvestigating(state));
  const failure = usePlayground((state) => state.failure);
  const linkError = usePlayground((state) => state.linkError);
  const hasDialog = usePlayground((state) => state.uiState.dialog !== null && !isBreakItOpen(state));
  const hasMenu = usePlayground((state) => state.uiState.menu !== null);
  const [ports] = useState<PaletteHandles>({});
  return (
    <PaletteHandlesContext value={ports}>
      <StageDefs />
      {isPhone ? <PhonePage /> : <WidePage />}
      {isLoading && linkError === null ? <Loading /> : null}
      {linkError === null ? null : <InvalidLink refusal={linkError} />}
      {failure === null ? null : <Failed failure={failure} />}
      {hasMenu ? <StageMenu /> : null}
      {hasDialog ? <Dialogs /> : null}
      <Notices />
    </PaletteHandlesContext>
  );
}

function WidePage() {
  const hasStage = usePlayground((state) => state.uiState.view === 'stage');
  const hasSide = usePlayground((state) => sidePanelOf(state) !== null);
  const hasExercise = usePlayground((state) => state.uiState.exercise !== null);
  const hasResults = usePlayground(showsExerciseResults);
  const level = usePlayground((state) => state.uiState.level);
  const startCourse = useStartCourse();
  const hasLeft = usePlayground((state) => state.uiState.hasLeft);
  const hasBreakIt = usePlayground(isBreakItOpen);
  const onCall = usePlayground((state) => state.uiState.onCall);
  if (hasBreakIt || onCall === 'investigation')
    return (
      <div className="app" data-level={level}>
        <Header />
        {hasBreakIt ? <BreakItView /> : <Investigation isPhone={false} />}
      </div>
    );
  return (
    <div className={hasLeft ? 'app with-left' : 'app'} data-level={level}>
      <Header />
      <div className={hasSide ? 'middle with-side' : 'middle'} data-view={hasStage ? 'stage' : 'flow'}>
        <LeftPanel />
        <main className="main">
          <MemoryBanner />
          <div className="narration">
            <StoryBanner />
            {hasExercise && !hasResults ? <BackToResults /> : null}
            {hasResults ? null : <Narrator onStartCourse={startCourse} />}
          </div>
          {hasStage && !hasResults ? <StageZones /> : null}
          {hasStage ? (
            <div className="futures">
              {hasResults ? <ExerciseResults /> : <Stage />}
              {hasResults ? null : <ComparedBranch />}
            </div>
          ) : (
            <ExpandedFlow hasHeading />
          )}
          <FilesDrawer />
        </main>
        <Inspector />
      </div>
      <footer className="foot">
        {onCall === null ? <TimeBar /> : <DebriefTimeline />}
        <StatusBar />
      </footer>
    </div>
  );
}

function LeftPanel() {
  const hasLesson = usePlayground((state) => state.uiState.lesson !== null);
  const hasDraft = usePlayground((state) => state.uiState.draftStartUs !== null);
  const hasExercise = usePlayground((state) => state.uiState.exercise !== null);
  const hasCase = usePlayground((state) => state.uiState.onCall !== null);
  if (!hasLesson) return hasDraft ? <ScriptPanel /> : null;
  return hasExercise ? <CodePanel /> : hasCase ? <DebriefPanel /> : <LessonPanel />;
}

/** Applies the theme, language and title to the document. */
export function usePageAttributes(): void {
  const { frames } = usePage();
  const preferences = usePlayground((state) => state.preferences);
  const strings = useStrings();
  const { pageTitle } = strings.header;
  const run = usePlayground((state) =>
    isDefaultCluster(state) ? '' : state.view.run.title[state.preferences.language],
  );
  const title = run === '' ? pageTitle : `${run} · ${pageTitle}`;
  useEffect(() => {
    // The page keeps its language until the strings of the chosen one have loaded.
    applyPreferences({ ...preferences, language: languageOfTag(strings.language.code) });
    document.title = title;
    frames.wake();
  }, [frames, preferences, strings, title]);
}
