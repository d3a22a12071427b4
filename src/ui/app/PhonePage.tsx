import {
  isDefaultCluster,
  isFirstScreen,
  isInvestigating,
  isBreakItOpen,
  showsExerciseResults,
} from '../../app/store/selectors.ts';
import { Narrator } from '../narrator/Narrator.tsx';
import { LegacyPill } from '../panels/LegacyBehaviours.tsx';
import { Stage } from '../stage/frame/Stage.tsx';
import { ComparedBranch } from '../timeline/ComparedBranch.tsx';
import { InvariantsPill, ShareButton, Brand, RunTitle } from './Header.tsx';
import { LessonPanel, useStartCourse } from '../lessons/lazy-chunks.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { BackToResults, PhoneExercise } from '../code/lazy-chunks.ts';
import { BreakItView, TerminalPanel } from './lazy-chunks.ts';
import { MemoryBanner } from './RunStates.tsx';
import { InspectorButton } from '../components/InspectorButton.tsx';
import { Inspector } from '../panels/frame/Inspector.tsx';
import { ExpandedFlow, FilesPanel } from '../panels/frame/parts.ts';
import { TimeBar } from '../timeline/TimeBar.tsx';
import { LevelBar } from '../stage/frame/LevelBar.tsx';
import { MoreMenu } from './MoreMenu.tsx';
import { StoryBanner } from './StoryBanner.tsx';
import { ScriptPanel } from '../teaching/lazy-chunks.ts';
import { StageZones } from '../stage/frame/StageZones.tsx';
import { DebriefPanel, DebriefTimeline, Investigation } from '../on-call/lazy-chunks.ts';

/** The phone layout, which shows the stage, the flow or Files, with the Inspector as a sheet over them. */
export function PhonePage() {
  const files = usePlayground((state) => state.uiState.files);
  const view = usePlayground((state) => state.uiState.view);
  const part = files === null ? view : 'files';
  const hasDraft = usePlayground((state) => state.uiState.draftStartUs !== null);
  const hasExercise = usePlayground((state) => state.uiState.exercise !== null);
  const hasResults = usePlayground(showsExerciseResults);
  const onCall = usePlayground((state) => state.uiState.onCall);
  const hasLesson = usePlayground((state) => state.uiState.lesson !== null) && !hasExercise && onCall === null;
  const startCourse = useStartCourse();
  const hasLeft = usePlayground((state) => state.uiState.hasLeft);
  const level = usePlayground((state) => state.uiState.level);
  const isTerminalOpen = usePlayground((state) => state.uiState.isTerminalOpen);
  const hasInspectorButton = !usePlayground(isFirstScreen);
  const hasBreakIt = usePlayground(isBreakItOpen);
  if (hasBreakIt)
    return (
      <div className="app phone with-break-it" data-level={level}>
        <PhoneHeader />
        <BreakItView />
      </div>
    );
  if (onCall === 'investigation' || (onCall === 'debrief' && part === 'stage'))
    return (
      <div className="app phone with-case" data-level={level}>
        <PhoneHeader />
        {onCall === 'investigation' ? (
          <Investigation isPhone />
        ) : (
          <main className="debrief-phone">
            <DebriefPanel />
            <DebriefTimeline />
            <PhoneStage />
          </main>
        )}
        {onCall === 'debrief' ? <Inspector isPhone /> : null}
        {onCall === 'debrief' && isTerminalOpen ? <TerminalPanel /> : null}
      </div>
    );
  if (hasResults && part === 'stage')
    return (
      <div className="app phone with-code" data-level={level}>
        <PhoneHeader />
        <PhoneExercise />
        <Inspector isPhone />
        {isTerminalOpen ? <TerminalPanel /> : null}
      </div>
    );
  return (
    <div
      className={hasLeft ? 'app phone with-left' : part === 'files' ? 'app phone with-files' : 'app phone'}
      data-level={level}
    >
      <PhoneHeader />
      {hasLesson ? <LessonPanel /> : hasDraft ? <ScriptPanel /> : null}
      <Narrator onStartCourse={startCourse} />
      <main className="main">
        <MemoryBanner />
        <StoryBanner />
        {hasExercise && !hasResults ? <BackToResults /> : null}
        {part === 'stage' ? <StageZones /> : null}
        {part === 'stage' ? <PhoneStage /> : null}
        {part === 'flow' ? <ExpandedFlow hasHeading /> : null}
        {files === null ? null : <FilesPanel look={files} isPhone />}
        <Inspector isPhone />
      </main>
      <TimeBar>{hasInspectorButton ? <InspectorButton /> : null}</TimeBar>
      {isTerminalOpen ? <TerminalPanel /> : null}
    </div>
  );
}

function PhoneStage() {
  return (
    <div className="futures">
      <Stage />
      <ComparedBranch />
    </div>
  );
}

function PhoneHeader() {
  const hasTitle = !usePlayground(isDefaultCluster);
  // A lesson or a file needs the height, so the levels are in the menu.
  const hasLevels = usePlayground(
    (state) =>
      state.uiState.files === null &&
      !isBreakItOpen(state) &&
      !state.uiState.hasLeft &&
      !isInvestigating(state) &&
      !showsExerciseResults(state),
  );
  return (
    <header className={hasLevels ? 'top with-levels' : 'top'}>
      <Brand />
      {hasTitle ? <RunTitle /> : null}
      <span className="spacer" />
      <InvariantsPill />
      <LegacyPill />
      <ShareButton />
      <MoreMenu isPhone />
      {hasLevels ? <LevelBar /> : null}
    </header>
  );
}
