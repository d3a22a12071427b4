import { setUiState } from '../../app/store/playground-store.ts';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { showNotice } from '../components/notices.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { startLesson } from '../lessons/start-lesson.ts';
import { LeftDock } from '../panels/frame/LeftDock.tsx';
import { AddStep } from './AddStep.tsx';
import { problemsOfForm } from './explain-findings.ts';
import { TextInput } from './Inputs.tsx';
import { LanguageNotice, OtherTexts, TextSection } from './OtherTexts.tsx';
import { PredictionForm } from './PredictionForm.tsx';
import { SolutionRecorder } from './Solution.tsx';
import { StepList } from './StepList.tsx';
import { TaskForm } from './TaskForm.tsx';
import { useEditor } from './use-editor.ts';
import '../theme/script.css';

/** The teacher's editor, in the place of the lesson panel. */
export function ScriptPanel() {
  const { script, time } = usePanelStrings();
  const { editor, draft, past, future, recording, isReplaying, failure } = useEditor();
  return (
    <LeftDock label={script.title}>
      <header className="script-head">
        <h2>{script.title}</h2>
        <TextInput
          label={script.lessonTitle}
          text={draft.title}
          maxChars={200}
          onChange={(title) => editor.edit({ ...draft, title }, 'title')}
        />
        <IconButton icon="cross" className="ghost" label={script.close} onPress={editor.close} />
      </header>
      {recording === null ? (
        <>
          <div className="script-bar">
            <span className="dim">{script.hint}</span>
            <IconButton
              icon="undo"
              className="ghost"
              label={time.undo}
              isOff={past.length === 0}
              onPress={editor.undo}
            />
            <IconButton
              icon="redo"
              className="ghost"
              label={time.redo}
              isOff={future.length === 0}
              onPress={editor.redo}
            />
          </div>
          <div className="script-body" aria-busy={isReplaying}>
            {failure === null ? null : (
              <p className="script-problem" role="alert">
                {failure}
              </p>
            )}
            <StepList />
            <TextSection part="introduction" />
            <AddStep />
            <PredictionForm />
            <TaskForm />
            <TextSection part="ending" />
            <LanguageNotice />
            <OtherTexts />
          </div>
          <ScriptFoot />
        </>
      ) : (
        <SolutionRecorder />
      )}
    </LeftDock>
  );
}

function ScriptFoot() {
  const { playground } = usePage();
  const { script, header } = usePanelStrings();
  const { draft, isSaved, run } = useEditor();
  const preview = (): void => {
    const broken = run.stepsUs.indexOf(null);
    const [problem] = broken < 0 ? problemsOfForm(draft, script) : [script.badStep(broken + 1)];
    if (problem === undefined) void startLesson(playground, finishedLesson(draft));
    else showNotice({ kind: 'refused', text: problem });
  };
  return (
    <footer className="lesson-foot script-foot">
      <small className={isSaved ? 'dim' : 'script-problem'}>{isSaved ? script.saved : script.notSaved}</small>
      <button type="button" className="btn" onClick={preview}>
        <Icon name="play" size={12} />
        {script.preview}
      </button>
      <button type="button" className="btn pri" onClick={() => setUiState(playground.store, { dialog: 'share' })}>
        <Icon name="share" size={14} />
        {header.share}
      </button>
    </footer>
  );
}
