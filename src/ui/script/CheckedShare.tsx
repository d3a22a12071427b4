import { useMemo, type ReactNode } from 'react';
import { draftText } from '../../lessons/authoring/draft-text.ts';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { fileNameOf } from '../../lessons/file-name.ts';
import { hasTask } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { saveFile } from '../interactions/save-file.ts';
import { ShareAssignment } from '../lessons/ShareAssignment.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useDraftChecks } from './check-draft.ts';
import { SharedVersions } from './SharedVersions.tsx';
import '../theme/script.css';

/** Checks a draft, and offers its link only if it passes. The children are further buttons. */
export function CheckedShare({ draft, children }: { readonly draft: Lesson; readonly children: ReactNode }) {
  const { script, lessons } = usePanelStrings();
  const inLanguage = useLocalize();
  const drafts = useMemo(() => [draft], [draft]);
  const check = useDraftChecks(drafts)?.[0];
  const save = (): void => saveFile(fileNameOf(inLanguage(draft.title), 'json'), new Blob([draftText(draft)]));
  return (
    <>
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
        <ShareAssignment assignment={finishedLesson(draft)}>{children}</ShareAssignment>
      ) : (
        <button type="button" className="btn" onClick={save}>
          {lessons.save}
        </button>
      )}
      {check === undefined ? null : <SharedVersions id={draft.id} />}
    </>
  );
}
