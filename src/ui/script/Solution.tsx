import { useEffect, useRef } from 'react';
import type { Command } from '../../engine/world/command.ts';
import { clicksOf } from '../../lessons/actions.ts';
import { readableText } from '../../lessons/authoring/edit-texts.ts';
import { commandOfMove, solutionExpressions } from '../../lessons/solution.ts';
import { Icon } from '../components/Icon.tsx';
import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { narrateAction } from '../lessons/describe-action.ts';
import { useEditor } from './use-editor.ts';

export function RecordedSolution() {
  const { script } = usePanelStrings();
  const { editor, draft, review, isReplaying } = useEditor();
  const clicks: Command[][] = [];
  // A copied move may choose its machine from the run.
  const issued = solutionExpressions(draft).length === 0 ? [] : review.moves;
  for (const [i, move] of draft.solution.entries())
    clicks.push([...((move.afterMs === 0 ? clicks.pop() : null) ?? []), issued[i] ?? commandOfMove(move, {})]);
  return (
    <>
      <h3>{script.solution}</h3>
      <Moves clicks={clicks} />
      <button type="button" className="btn" disabled={isReplaying} onClick={() => void editor.startRecording()}>
        <Icon name="play" size={12} />
        {clicks.length === 0 ? script.record : script.recordAgain}
      </button>
    </>
  );
}

/** Takes the panel's place while the teacher plays the solution. */
export function SolutionRecorder() {
  const { script, dialog, lessons } = usePanelStrings();
  const language = usePlayground(({ preferences }) => preferences.language);
  const { editor, draft, recording, review } = useEditor();
  const clicks = clicksOf(recording?.commands ?? []).map((click) => click.map(({ command }) => command));
  return (
    <>
      <div className="lesson-body" aria-live="polite">
        <p className="lesson-turn">{script.recording}</p>
        <Moves clicks={clicks} />
        <ul className="lesson-goals" aria-label={lessons.goals}>
          {draft.task.goals.map((goal, i) => (
            <li key={i} className={recording?.reached[i] === null ? '' : 'goal-reached'}>
              <Icon name={recording?.reached[i] === null ? 'clock' : 'check'} size={13} />
              {readableText({ place: '', words: goal, refersTo: 'opening' }, language, review.values)}
            </li>
          ))}
        </ul>
      </div>
      <footer className="lesson-foot">
        <button type="button" className="btn" onClick={() => editor.stopRecording(false)}>
          {dialog.cancel}
        </button>
        <button
          type="button"
          className="btn pri"
          disabled={clicks.length === 0}
          onClick={() => editor.stopRecording(true)}
        >
          {script.keepRecording}
        </button>
      </footer>
    </>
  );
}

function Moves({ clicks }: { readonly clicks: readonly (readonly Command[])[] }) {
  const strings = usePanelStrings();
  const servers = usePlayground(({ view }) => view.run.servers);
  const list = useRef<HTMLOListElement>(null);
  const { editor } = useEditor();
  // The panel comes back after a recording, and should show what was recorded.
  useEffect(() => {
    if (editor.state.past.length > 0) list.current?.scrollIntoView({ block: 'center' });
  }, [editor]);
  return clicks.length === 0 ? null : (
    <ol ref={list} className="script-moves" aria-label={strings.script.solution}>
      {clicks.map((commands, i) => (
        <li key={i}>{narrateAction(servers, strings, commands)}</li>
      ))}
    </ol>
  );
}
