import { useMemo } from 'react';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { hasTask, lessonText } from '../../lessons/format/lesson-json.ts';
import { encodeLessonLink } from '../../lessons/lesson-link.ts';
import { scenarioText } from '../../scenario/links/exported-scenario.ts';
import { Icon } from '../components/Icon.tsx';
import { Modal } from '../components/Modal.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { LinkOrFile } from '../lessons/LinkOrFile.tsx';
import { useDraftChecks } from './check-draft.ts';
import { useEditor } from './use-editor.ts';
import { draftText } from '../../lessons/authoring/draft-text.ts';
import { usePanelStrings } from '../context/playground-context.tsx';

/** Checks the open draft, and offers its link and file. */
export function ShareDraft() {
  const { script, teaching, lessons } = usePanelStrings();
  const { draft, run } = useEditor();
  const drafts = useMemo(() => [draft], [draft]);
  const check = useDraftChecks(drafts)?.[0];
  const lesson = finishedLesson(draft);
  const saveScenario = (): void => {
    const captions = run.scenario.captions?.filter(({ text }) => text.en !== '') ?? [];
    const scenario = {
      ...run.scenario,
      title: draft.title,
      captions,
      untilMs: Math.ceil(run.openedUs / 1000) + 30_000,
    };
    saveFile('scenario.json', new Blob([scenarioText(scenario)]));
  };
  return (
    <Modal title={teaching.shareLesson}>
      <div className="script-findings" role="status">
        {check === undefined ? <p>{script.checking}</p> : null}
        {check?.errors.length === 0 ? (
          <p className="script-correct">
            <Icon name="check" size={14} /> {hasTask(draft) ? script.isChecked : script.isPlayed}
          </p>
        ) : null}
        {[...(check?.errors ?? []), ...(check?.warnings ?? [])].map((text) => (
          <p key={text} className="script-problem">
            <Icon name="warning" size={14} /> {text}
          </p>
        ))}
      </div>
      {check === undefined ? null : check.errors.length === 0 ? (
        <LinkOrFile
          fragment={encodeLessonLink(lesson, lesson.run.seed)}
          fileName="lesson.json"
          content={() => lessonText(lesson)}
        >
          <button type="button" className="btn ghost" onClick={saveScenario}>
            {script.asScenario}
          </button>
        </LinkOrFile>
      ) : (
        <button type="button" className="btn" onClick={() => saveFile('lesson.json', new Blob([draftText(draft)]))}>
          {lessons.save}
        </button>
      )}
    </Modal>
  );
}
