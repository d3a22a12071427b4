import { useState, useMemo } from 'react';
import { lessonOf } from '../../lessons/course/course.ts';
import { NO_TEXT } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { kindOf } from '../../lessons/kind.ts';
import { COURSE_LIMITS } from '../../lessons/own-course.ts';
import { IconButton } from '../components/IconButton.tsx';
import { Field } from '../components/Modal.tsx';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useDraftChecks } from '../script/check-draft.ts';
import { LessonSelect } from './LessonSelect.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { ShareAssignment } from '../lessons/ShareAssignment.tsx';
import { courseOfDraft, ownLessons } from './known-assignments.ts';
import type { CourseDraft } from './course-drafts.ts';

interface CourseBuilderProps {
  readonly draft: CourseDraft;
  readonly onChange: (draft: CourseDraft) => void;
}

/** Puts built-in and own lessons in order, and offers them as one link or file. */
export function CourseBuilder({ draft, onChange }: CourseBuilderProps) {
  const { teaching, script } = usePanelStrings();
  const inLanguage = useLocalize();
  const [drafts] = useState(ownLessons);
  const { title, lessonIds } = draft;
  const find = (id: string): Lesson | undefined => drafts.find((one) => one.id === id) ?? lessonOf(id);
  const lessons = lessonIds.flatMap((id) => find(id) ?? []);
  const setLessons = (changed: readonly Lesson[]): void =>
    onChange({ ...draft, lessonIds: changed.map(({ id }) => id) });
  const [next, setNext] = useState<Lesson | undefined>(undefined);
  // A code exercise or a case is written and checked as JSON.
  const own = useMemo(
    () => drafts.filter((lesson) => lessonIds.includes(lesson.id) && kindOf(lesson).name === 'guided'),
    [lessonIds, drafts],
  );
  const checks = useDraftChecks(own);
  const swap = (i: number): void => setLessons(lessons.toSpliced(i, 2, ...lessons.slice(i, i + 2).reverse()));
  const canAdd = next !== undefined && !lessons.includes(next) && lessons.length < COURSE_LIMITS.lessons;
  return (
    <div className="course-builder">
      <div>
        <Field label={teaching.courseTitle} hint={teaching.courseHint}>
          <input
            value={title}
            placeholder={teaching.untitledCourse}
            maxLength={COURSE_LIMITS.titleChars}
            onChange={(event) => onChange({ ...draft, title: event.currentTarget.value })}
          />
        </Field>
        <div className="teaching-row">
          <LessonSelect
            label={teaching.addLesson}
            own={drafts}
            id={next?.id ?? ''}
            onChange={(id) => setNext(find(id))}
          />
          <button
            type="button"
            className="btn"
            disabled={!canAdd}
            onClick={() => (canAdd ? setLessons([...lessons, next]) : undefined)}
          >
            {teaching.add}
          </button>
        </div>
        <ol className="teaching-list">
          {lessons.map((lesson, i) => (
            <li key={lesson.id}>
              <span>{`${i + 1}. ${inLanguage(lesson.title)}`}</span>
              <IconButton icon="up" className="ghost" label={script.up} isOff={i === 0} onPress={() => swap(i - 1)} />
              <IconButton
                icon="down"
                className="ghost"
                label={script.down}
                isOff={i === lessons.length - 1}
                onPress={() => swap(i)}
              />
              <IconButton
                icon="cross"
                className="ghost"
                label={script.remove}
                onPress={() => setLessons(lessons.toSpliced(i, 1))}
              />
            </li>
          ))}
        </ol>
      </div>
      <div>
        {checks?.flatMap(({ errors, warnings }, i) =>
          [...errors, ...warnings].map((text) => (
            <p key={`${i} ${text}`} className="refusal">{`${inLanguage(own[i]?.title ?? NO_TEXT)}: ${text}`}</p>
          )),
        ) ?? <p role="status">{script.checking}</p>}
        {lessons.length > 0 && checks?.every(({ errors }) => errors.length === 0) === true ? (
          <ShareAssignment assignment={courseOfDraft(draft, drafts, teaching.untitledCourse)} />
        ) : null}
      </div>
    </div>
  );
}
