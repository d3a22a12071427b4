import type { ReactNode } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { useOpenExercise } from '../lessons/use-lesson.ts';
import { LeftDock } from '../panels/frame/LeftDock.tsx';
import { TimeBar } from '../timeline/TimeBar.tsx';
import { CodeEditor } from './CodeEditor.tsx';
import { ConfigChoices } from './ConfigChoices.tsx';
import { DownloadButton, HintButton, MainButton } from './ExerciseButtons.tsx';
import { ExerciseBrief, ExerciseHead } from './ExerciseHead.tsx';
import { Headline, Summary } from './Headline.tsx';
import { ResultCards } from './ResultCards.tsx';
import { ExerciseContext } from './use-exercise.ts';
import '../theme/code.css';
import '../theme/code-results.css';

/** Renders its children only while an exercise is open, and gives each exercise new ones. */
function WithExercise({ children }: { readonly children: ReactNode }) {
  const session = useOpenExercise();
  return session === null ? null : (
    <ExerciseContext key={session.lesson.id} value={session}>
      {children}
    </ExerciseContext>
  );
}

/** Shows the exercise and the learner's code to the left of the run. */
export function CodePanel() {
  const strings = usePanelStrings().code;
  return (
    <LeftDock label={strings.exercise}>
      <WithExercise>
        <ExerciseHead />
        <div className="code-panel">
          <ExerciseBrief />
          <CodeEditor form="wide" />
          <ConfigChoices />
        </div>
        <footer className="code-foot">
          <HintButton />
          <DownloadButton />
          <span className="spacer" />
          <MainButton />
        </footer>
      </WithExercise>
    </LeftDock>
  );
}

/** Shows the application's input, its output and the check in place of the stage. */
export function ExerciseResults() {
  return (
    <WithExercise>
      <section className="code-results" data-drawing aria-label={usePanelStrings().code.results.label}>
        <Headline />
        <ResultCards />
      </section>
    </WithExercise>
  );
}

/** Shows the whole exercise in one column, above the playback controls and the main button. */
export function PhoneExercise() {
  return (
    <WithExercise>
      <main className="code-phone">
        <ExerciseHead />
        <ExerciseBrief />
        <div className="code-status">
          <Headline />
          <Summary />
        </div>
        <CodeEditor form="phone" />
        <ConfigChoices />
        <ResultCards />
        <DownloadButton />
      </main>
      <footer className="code-phone-foot">
        <TimeBar />
        <div className="code-foot">
          <HintButton />
          <MainButton />
        </div>
      </footer>
    </WithExercise>
  );
}

/** Leads from the ordinary stage back to the exercise's own view. */
export function BackToResults() {
  const { store } = usePage().playground;
  const back = (): void => {
    const { exercise } = store.getState().uiState;
    setUiState(store, {
      view: 'stage',
      exercise: exercise && { ...exercise, showsStage: false },
    });
  };
  return (
    <button type="button" className="btn ghost code-back" onClick={back}>
      <Icon name="chevronLeft" size={11} />
      {usePanelStrings().code.backToResults}
    </button>
  );
}
