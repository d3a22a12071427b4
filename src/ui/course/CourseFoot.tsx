import { Toolbar } from '@base-ui/react/toolbar';
import { setUiState } from '../../app/store/playground-store.ts';
import { FURTHER_PATHS } from '../../lessons/course/paths.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { lessonsOn } from '../../lessons/position-in-course.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { Entries, OtherScenarios } from './Entries.tsx';
import { foldButton, type Fold } from './fold.ts';
import { MyProgress } from './MyProgress.tsx';

/** Offers the further chapters, the glossary, the learner's progress file and the tools for teachers. */
export function CourseFoot({ fold, next }: { readonly fold: Fold; readonly next: Lesson | undefined }) {
  const { store } = usePage().playground;
  const { course, glossary, lessons, sharing } = usePanelStrings();
  const language = usePlayground((state) => state.preferences.language);
  const further = FURTHER_PATHS.find(({ id }) => id === fold.openId);
  return (
    <>
      <div className="course-foot">
        {FURTHER_PATHS.map(({ id, title, lessonIds }) => (
          <button key={id} type="button" className="btn ghost" {...foldButton(fold, id)}>
            <b>{title[language]}</b>
            <small>{course.lessonCount(lessonIds.length)}</small>
            <Icon name="chevronDown" size={12} />
          </button>
        ))}
        <span className="spacer" />
        <button
          type="button"
          className="btn ghost"
          onClick={() => setUiState(store, { dialog: 'open', given: '', givenFiles: [] })}
        >
          {sharing.openOwn}
        </button>
        <button type="button" className="btn ghost" onClick={() => setUiState(store, { dialog: 'glossary' })}>
          {glossary.title}
        </button>
        <button type="button" className="btn ghost" {...foldButton(fold, 'progress')}>
          {course.progress}
        </button>
        <button type="button" className="btn ghost" {...foldButton(fold, 'teachers')}>
          {course.forTeachers}
        </button>
      </div>
      {further === undefined ? null : (
        <Toolbar.Root
          key={further.id}
          className="course-card course-further"
          orientation="vertical"
          aria-label={further.title[language]}
        >
          <Entries path={further} lessons={lessonsOn(further)} next={next} />
          {further.id === 'internals' ? <OtherScenarios /> : null}
        </Toolbar.Root>
      )}
      <MyProgress fold={fold} />
      {fold.openId === 'teachers' ? (
        <div className="course-tools">
          <button type="button" className="btn" onClick={() => setUiState(store, { dialog: 'teaching' })}>
            <Icon name="pencil" size={14} />
            {lessons.own}
          </button>
          <a className="btn" href={`?handout&lang=${language}`} target="_blank" rel="noreferrer">
            <Icon name="book" size={14} />
            {course.handout}
          </a>
        </div>
      ) : null}
    </>
  );
}
