import { useMemo } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { isBuiltIn } from '../../lessons/lesson-link.ts';
import { isUnnamed } from '../../lessons/work/identity.ts';
import { useChosenPath } from './chosen-path.ts';
import { readDraft } from './drafts.ts';
import { useLearners } from './page-work.ts';
import { useIsInClass } from './use-is-in-class.ts';
import { useHasOtherLearners, WhoseWork } from './WhoseWork.tsx';

/** Says whose work a lesson shows, if it may come from a teacher or the browser is shared. A lone learner sees nothing. */
export function LessonLearner({ lesson }: { readonly lesson: Lesson }) {
  const path = useChosenPath();
  const hasOtherLearners = useHasOtherLearners();
  // A teacher who previews a draft is no learner.
  const isFromTeacher = useMemo(() => !isBuiltIn(lesson) && readDraft(lesson.id) === null, [lesson]);
  const isInTeachersCourse = path?.own !== undefined && path.lessonIds.includes(lesson.id);
  // A teacher may also send the link of a built-in lesson, which an earlier learner here has handed in.
  const isNamed = useLearners(({ open }) => !isUnnamed(open.identity));
  const isNamedInClass = useIsInClass(lesson) && isNamed;
  return isFromTeacher || isInTeachersCourse || isNamedInClass || hasOtherLearners ? <WhoseWork /> : null;
}
