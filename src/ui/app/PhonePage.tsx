import { showView, closeSidePanel, closeLower } from '../../app/store/panels.ts';
import { type PanelName, type PlaygroundState } from '../../app/store/playground-store.ts';
import { isDefaultCluster, isInvestigating, isBreakItOpen, showsExerciseResults } from '../../app/store/selectors.ts';
import { Narrator } from '../narrator/Narrator.tsx';
import { PanelContent } from '../panels/frame/PanelContent.tsx';
import { panelText } from '../panels/frame/panel-text.ts';
import { LegacyPill } from '../panels/LegacyBehaviours.tsx';
import { Stage } from '../stage/frame/Stage.tsx';
import { ComparedBranch } from '../timeline/ComparedBranch.tsx';
import { PastBar } from '../timeline/PastBar.tsx';
import { InvariantsPill, ShareButton, Brand, RunTitle } from './Header.tsx';
import { LessonPanel, useStartCourse } from '../lessons/lazy-chunks.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { BackToResults, PhoneExercise } from '../code/lazy-chunks.ts';
import { BreakItView, TerminalPanel } from './lazy-chunks.ts';
import { MemoryBanner } from './RunStates.tsx';
import { WhyPanel } from '../panels/frame/parts.ts';
import { TimeBar } from '../timeline/TimeBar.tsx';
import { LevelBar } from './LevelBar.tsx';
import { MoreMenu } from './MoreMenu.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { StoryBanner } from './StoryBanner.tsx';
import { ScriptPanel } from '../teaching/lazy-chunks.ts';
import { StageZones } from '../stage/frame/StageZones.tsx';
import { DebriefPanel, DebriefTimeline, Investigation } from '../on-call/lazy-chunks.ts';

type PhonePart = PlaygroundState['uiState']['phonePart'];

/** The phone layout, which shows one view at a time with large touch targets. */
export function PhonePage() {
  const part = usePlayground(visiblePhoneView);
  const hasDraft = usePlayground((state) => state.uiState.draftStartUs !== null);
  const hasExercise = usePlayground((state) => state.uiState.exercise !== null);
  const hasResults = usePlayground(showsExerciseResults);
  const onCall = usePlayground((state) => state.uiState.onCall);
  const hasLesson = usePlayground((state) => state.uiState.lesson !== null) && !hasExercise && onCall === null;
  const startCourse = useStartCourse();
  const hasLeft = usePlayground((state) => state.uiState.hasLeft);
  const level = usePlayground((state) => state.uiState.level);
  const isTerminalOpen = usePlayground((state) => state.uiState.isTerminalOpen);
  const isAsked = usePlayground((state) => state.why !== null);
  const hasBreakIt = usePlayground(isBreakItOpen);
  if (hasBreakIt)
    return (
      <div className="app phone with-break-it" data-level={level}>
        <PhoneHeader />
        <BreakItView />
      </div>
    );
  if (onCall === 'investigation' || (onCall === 'debrief' && part === 'stage' && !isAsked))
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
        {onCall === 'debrief' && isTerminalOpen ? <TerminalPanel /> : null}
      </div>
    );
  if (hasResults && part === 'stage')
    return (
      <div className="app phone with-code" data-level={level}>
        <PhoneHeader />
        <PhoneExercise />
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
        <PastBar />
        {hasExercise && !hasResults ? <BackToResults /> : null}
        {part !== 'stage' ? <PanelHeading panel={part} /> : null}
        {part === 'stage' ? <StageZones /> : null}
        {part === 'stage' ? (
          <PhoneStage />
        ) : part === 'flow' || part === 'files' ? (
          <PanelContent panel={part} isPhone />
        ) : (
          <div key={part} className="phone-panel">
            <PanelContent panel={part} isPhone />
          </div>
        )}
        {isAsked ? <WhyPanel /> : null}
      </main>
      <TimeBar />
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

/** Returns the visible view, falling back to the stage once Files is closed. */
function visiblePhoneView({ uiState }: PlaygroundState): PhonePart {
  return uiState.phonePart === 'files' && uiState.files === null ? 'stage' : uiState.phonePart;
}

function PhoneHeader() {
  const hasTitle = !usePlayground(isDefaultCluster);
  // A lesson needs the height, so its levels are in the menu.
  const hasLevels = usePlayground(
    (state) =>
      !isBreakItOpen(state) && !state.uiState.hasLeft && !isInvestigating(state) && !showsExerciseResults(state),
  );
  return (
    <header className="top">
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

/** Names the open panel and returns to the stage. */
function PanelHeading({ panel }: { readonly panel: PanelName }) {
  const { store } = usePage().playground;
  const strings = useStrings();
  const name = panelText(strings, panel);
  const close = (): void => {
    closeSidePanel(store);
    closeLower(store);
    showView(store, 'stage');
  };
  return (
    <header className="lower-head">
      <h2>{name}</h2>
      <span className="spacer" />
      <IconButton icon="cross" className="ghost" label={strings.panels.close(name)} onPress={close} />
    </header>
  );
}
