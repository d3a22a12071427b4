import { ALL_CHAPTERS } from '../../lessons/course/course.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { Field } from '../components/Modal.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import type { ReactNode } from 'react';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import type { OwnCourse } from '../../lessons/own-course.ts';
import { assignmentId } from '../../lessons/assignment.ts';

interface LessonSelectProps {
  readonly label: string;
  readonly own: readonly Lesson[];
  readonly courses?: readonly OwnCourse[];
  readonly id: string;
  readonly onChange: (id: string) => void;
  /** Further options. */
  readonly children?: ReactNode;
}

/** Chooses one of the teacher's lessons or courses, or a built-in lesson. */
export function LessonSelect({ label, own, courses, id, onChange, children }: LessonSelectProps) {
  const { teaching } = usePanelStrings();
  const inLanguage = useLocalize();
  const chapters = [{ id: 'own', title: inOneLanguage(teaching.tabs.lessons), lessons: own }, ...ALL_CHAPTERS];
  return (
    <Field label={label}>
      <select value={id} onChange={(event) => onChange(event.currentTarget.value)}>
        <option value="">{teaching.choose}</option>
        {courses?.map((course) => (
          <option key={course.title} value={assignmentId(course)}>
            {teaching.wholeCourse(course.title)}
          </option>
        ))}
        {chapters
          .filter(({ lessons }) => lessons.length > 0)
          .map((chapter) => (
            <optgroup key={chapter.id} label={inLanguage(chapter.title)}>
              {chapter.lessons.map((lesson) => (
                <option key={lesson.id} value={lesson.id}>
                  {inLanguage(lesson.title) || teaching.untitled}
                </option>
              ))}
            </optgroup>
          ))}
        {children}
      </select>
    </Field>
  );
}
