import { useState } from 'react';
import { newLessonId } from '../../lessons/authoring/new-lesson.ts';
import { COURSE_LIMITS } from '../../lessons/own-course.ts';
import { IconButton } from '../components/IconButton.tsx';
import { Field } from '../components/Modal.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { listCourseDrafts, saveCourseDraft, type CourseDraft } from './course-drafts.ts';
import { CourseBuilder } from './CourseBuilder.tsx';

/** Chooses, adds, duplicates and deletes the teacher's courses. */
export function OwnCourses() {
  const { teaching } = usePanelStrings();
  const [draft, setDraft] = useState(lastEdited);
  const [isSaved, setIsSaved] = useState(true);
  const all = listCourseDrafts();
  const nameOf = ({ title }: CourseDraft): string => title.trim() || teaching.untitledCourse;
  const save = (changed: CourseDraft): void => {
    setIsSaved(saveCourseDraft(changed.id, changed));
    setDraft(changed);
  };
  const add = (name: string, lessonIds: readonly string[]): void =>
    save({ format: 1, id: newLessonId(), title: unusedTitle(name, all.map(nameOf)), lessonIds });
  const remove = (): void => {
    if (!confirm(teaching.reallyDelete(nameOf(draft)))) return;
    setIsSaved(saveCourseDraft(draft.id, null));
    setDraft(lastEdited());
  };
  const others = all.filter(({ id }) => id !== draft.id);
  return (
    <>
      <div className="teaching-row">
        <Field label={teaching.myCourses}>
          <select
            value={draft.id}
            onChange={({ currentTarget }) => setDraft(all.find(({ id }) => id === currentTarget.value) ?? draft)}
          >
            {(others.length < all.length ? all : [draft, ...all]).map((one) => (
              <option key={one.id} value={one.id}>
                {nameOf(one)}
              </option>
            ))}
          </select>
        </Field>
        <button type="button" className="btn" onClick={() => add(teaching.untitledCourse, [])}>
          {teaching.newCourse}
        </button>
        <button type="button" className="btn" onClick={() => add(nameOf(draft), draft.lessonIds)}>
          {teaching.duplicateCourse}
        </button>
        <IconButton icon="trash" className="ghost" label={teaching.remove(nameOf(draft))} onPress={remove} />
      </div>
      {isSaved ? null : <p className="refusal">{teaching.courseNotSaved}</p>}
      <CourseBuilder key={draft.id} draft={draft} onChange={save} />
      {others.map(nameOf).includes(nameOf(draft)) ? <p className="refusal">{teaching.sameTitle}</p> : null}
    </>
  );
}

function lastEdited(): CourseDraft {
  return listCourseDrafts()[0] ?? { format: 1, id: newLessonId(), title: '', lessonIds: [] };
}

function unusedTitle(wanted: string, taken: readonly string[]): string {
  let title = wanted;
  for (let number = 2; taken.includes(title); number++) {
    const suffix = ` (${number})`;
    title = wanted.slice(0, COURSE_LIMITS.titleChars - suffix.length) + suffix;
  }
  return title;
}
