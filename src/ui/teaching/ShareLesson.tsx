import { useState } from 'react';
import { lessonText } from '../../lessons/format/lesson-json.ts';
import { encodeLessonLink } from '../../lessons/lesson-link.ts';
import { Modal } from '../components/Modal.tsx';
import { ShareDialog } from '../dialogs/ShareDialog.tsx';
import { LinkOrFile } from '../lessons/LinkOrFile.tsx';
import { useLessons, useOpenExercise } from '../lessons/use-lesson.ts';
import { usePanelStrings } from '../context/playground-context.tsx';

/** Shares the open lesson, or on request only its run. */
export function ShareLesson() {
  const { teaching } = usePanelStrings();
  const exercise = useOpenExercise();
  const lesson = useLessons(({ open }) => open?.lesson) ?? exercise?.lesson;
  const seed = useLessons(({ open }) => open?.seed) ?? exercise?.run.seed ?? 0;
  const [isRunOnly, setIsRunOnly] = useState(false);
  if (lesson === undefined || isRunOnly) return <ShareDialog />;
  return (
    <Modal title={teaching.shareLesson}>
      <p className="note">{teaching.shareHint}</p>
      <LinkOrFile fragment={encodeLessonLink(lesson, seed)} fileName="lesson.json" content={() => lessonText(lesson)}>
        <button type="button" className="btn ghost" onClick={() => setIsRunOnly(true)}>
          {teaching.shareRun}
        </button>
      </LinkOrFile>
    </Modal>
  );
}
