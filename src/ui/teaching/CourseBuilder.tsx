import { useState, useEffect, useMemo } from 'react';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { NO_TEXT } from '../../lessons/format/lesson-json.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { COURSE_LIMITS, courseJson, encodeCourseLink } from '../../lessons/own-course.ts';
import { IconButton } from '../components/IconButton.tsx';
import { Field } from '../components/Modal.tsx';
import { listDrafts } from '../lessons/drafts.ts';
import { LinkOrFile } from '../lessons/LinkOrFile.tsx';
import { readStored, writeStored, readStoredList } from '../lessons/local-storage.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { useDraftChecks } from '../script/check-draft.ts';
import { LessonSelect } from './LessonSelect.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';

const TITLE_KEY = 'highwater.course-draft.title';
const LESSONS_KEY = 'highwater.course-draft.lessons';

/** Puts built-in and own lessons in order, and offers them as one link or file. */
export function CourseBuilder() {
  const { teaching, script } = usePanelStrings();
  const inLanguage = useLocalize();
  const [drafts] = useState(listDrafts);
  const [title, setTitle] = useState(() => readStored(TITLE_KEY) ?? '');
  const find = (id: string): Lesson | undefined => drafts.find((draft) => draft.id === id) ?? lessonOf(id);
  const [lessons, setLessons] = useState<readonly Lesson[]>(() =>
    readStoredList(LESSONS_KEY).flatMap((id) => find(id) ?? []),
  );
  const [next, setNext] = useState<Lesson | undefined>(undefined);
  useEffect(() => {
    writeStored(TITLE_KEY, title);
    writeStored(LESSONS_KEY, JSON.stringify(lessons.map(({ id }) => id)));
  }, [title, lessons]);
  const own = useMemo(() => lessons.filter((lesson) => drafts.includes(lesson)), [lessons, drafts]);
  const checks = useDraftChecks(own);
  const course = {
    title: title.trim() || teaching.untitledCourse,
    lessons: lessons.map((lesson) => (own.includes(lesson) ? finishedLesson(lesson) : lesson.id)),
  };
  const swap = (i: number): void => setLessons(lessons.toSpliced(i, 2, ...lessons.slice(i, i + 2).reverse()));
  const canAdd = next !== undefined && !lessons.includes(next) && lessons.length < COURSE_LIMITS.lessons;
  return (
    <>
      <Field label={teaching.courseTitle} hint={teaching.courseHint}>
        <input
          value={title}
          placeholder={teaching.untitledCourse}
          maxLength={COURSE_LIMITS.titleChars}
          onChange={(event) => setTitle(event.currentTarget.value)}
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
      {checks?.flatMap(({ errors, warnings }, i) =>
        [...errors, ...warnings].map((text) => (
          <p key={`${i} ${text}`} className="refusal">{`${inLanguage(own[i]?.title ?? NO_TEXT)}: ${text}`}</p>
        )),
      ) ?? <p role="status">{script.checking}</p>}
      {lessons.length > 0 && checks?.every(({ errors }) => errors.length === 0) === true ? (
        <LinkOrFile
          fragment={encodeCourseLink(course)}
          fileName="course.json"
          content={() => JSON.stringify(courseJson(course), null, 2)}
        />
      ) : null}
    </>
  );
}
