import { useMemo } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { isBuiltIn } from '../../lessons/lesson-link.ts';
import { useChosenPath } from './chosen-path.ts';
import { readDraft } from './drafts.ts';
import { useHasOtherLearners, WhoseWork } from './WhoseWork.tsx';

/** Says whose work a lesson shows, if it is a teacher's or the browser is shared. A lone learner sees nothing. */
export function LessonLearner({ lesson }: { readonly lesson: Lesson }) {
  const path = useChosenPath();
  const hasOtherLearners = useHasOtherLearners();
  // A teacher who previews a draft is no learner.
  const isFromTeacher = useMemo(() => !isBuiltIn(lesson) && readDraft(lesson.id) === null, [lesson]);
  const isInTeachersCourse = path?.own !== undefined && path.lessonIds.includes(lesson.id);
  return isFromTeacher || isInTeachersCourse || hasOtherLearners ? <WhoseWork /> : null;
}
