import { useState } from 'react';
import { Modal } from '../components/Modal.tsx';
import { ShareDialog } from '../dialogs/ShareDialog.tsx';
import { useLessons, useOpenCase, useOpenExercise } from '../lessons/use-lesson.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { readDraft } from '../lessons/drafts.ts';
import { ShareAssignment } from '../lessons/ShareAssignment.tsx';
import { CheckedShare } from '../script/CheckedShare.tsx';

/** Shares the open lesson, or on request only its run. */
export function ShareLesson() {
  const { teaching } = usePanelStrings();
  const exercise = useOpenExercise();
  const openCase = useOpenCase();
  const lesson = useLessons(({ open }) => open?.lesson) ?? exercise?.lesson ?? openCase?.lesson;
  const seed = useLessons(({ open }) => open?.seed) ?? exercise?.run.seed ?? openCase?.session.plan.seed ?? 0;
  const [isRunOnly, setIsRunOnly] = useState(false);
  if (lesson === undefined || isRunOnly) return <ShareDialog />;
  const runButton =
    openCase?.stage === null ? null : (
      <button type="button" className="btn ghost" onClick={() => setIsRunOnly(true)}>
        {teaching.shareRun}
      </button>
    );
  // A teacher's preview gets the same check as the editor's Share.
  const isPreview = exercise === null && openCase === null && readDraft(lesson.id) !== null;
  return (
    <Modal help="teach/lessons" title={teaching.shareLesson}>
      <p className="note">{teaching.shareHint}</p>
      {isPreview ? (
        <CheckedShare draft={lesson}>{runButton}</CheckedShare>
      ) : (
        <ShareAssignment assignment={lesson} seed={seed}>
          {runButton}
        </ShareAssignment>
      )}
    </Modal>
  );
}
