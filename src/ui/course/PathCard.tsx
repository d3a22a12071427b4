import { Toolbar } from '@base-ui/react/toolbar';
import { useState } from 'react';
import { idsInChapter, type CoursePath } from '../../lessons/course/paths.ts';
import type { Chapter, Lesson } from '../../lessons/format/lesson.ts';
import { isDone, lessonsOn } from '../../lessons/position-in-course.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { removeCourse } from '../lessons/chosen-path.ts';
import { useFinished } from '../lessons/page-work.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { Entries, ProgressMark } from './Entries.tsx';
import { durationText } from './entry-text.ts';
import { foldButton, type Fold } from './fold.ts';
import { HandInButton } from '../lessons/HandIn.tsx';
import { WhoseWork } from '../lessons/WhoseWork.tsx';

interface PathProps {
  readonly path: CoursePath;
  readonly fold: Fold;
  readonly next: Lesson | undefined;
}

const ICONS = { lesson: 'cap', challenge: 'flag', exercise: 'terminal', case: 'bell' } as const;

/** Shows a main path's progress, chapters and practice. In one column, only the current path starts unfolded. */
export function PathCard({ path, fold, next, isCurrent }: PathProps & { readonly isCurrent: boolean }) {
  const strings = usePanelStrings().course;
  const inLanguage = useLocalize();
  const finished = useFinished();
  const [isUnfolded, setUnfolded] = useState(isCurrent);
  const lessons = path.chapters.flatMap((chapter) => chapter.lessons);
  const doneCount = lessons.filter(({ id }) => finished.includes(id)).length;
  const left = lessonsOn(path).filter((lesson) => !isDone(lesson, path, finished));
  const title = inLanguage(path.title);
  return (
    <section className="course-card course-path" aria-label={title} data-folded={!isUnfolded}>
      <div className="course-path-head">
        <h3>{title}</h3>
        <p>{inLanguage(path.summary)}</p>
        <div>
          <small>{strings.lessonsDone(doneCount, lessons.length)}</small>
          {left.length === 0 ? null : (
            <small>{strings[doneCount === 0 ? 'about' : 'aboutLeft'](durationText(left, strings))}</small>
          )}
        </div>
        <div className="course-bar">
          <i style={{ width: `${(100 * doneCount) / lessons.length}%` }} />
        </div>
        <button type="button" aria-label={title} aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          <Icon name="chevronDown" size={16} />
        </button>
      </div>
      <Toolbar.Root orientation="vertical" aria-label={title}>
        {path.chapters.map((chapter) => (
          <ChapterList key={chapter.id} chapter={chapter} path={path} fold={fold} next={next} />
        ))}
        {path.practice === undefined ? null : (
          <div className="course-practice">
            <FlatList path={path.practice} fold={fold} next={next} />
          </div>
        )}
      </Toolbar.Root>
    </section>
  );
}

/** Shows a teacher's course that the learner has joined. */
export function JoinedCourse({ path, fold, next }: PathProps) {
  const { teaching } = usePanelStrings();
  const finished = useFinished();
  const title = path.title.en;
  return (
    <div className="course-card">
      <Toolbar.Root orientation="vertical" aria-label={title}>
        <FlatList path={path} fold={fold} next={next} />
      </Toolbar.Root>
      <div className="course-actions">
        <WhoseWork offersNaming />
        {fold.openId === path.id ? (
          <button
            type="button"
            className="btn ghost"
            onClick={() => (confirm(teaching.reallyDelete(title)) ? removeCourse(title) : undefined)}
          >
            {teaching.removeCourse}
          </button>
        ) : null}
        <HandInButton
          className={lessonsOn(path).every((lesson) => isDone(lesson, path, finished)) ? 'btn pri' : 'btn'}
          courseId={path.id}
        />
      </div>
    </div>
  );
}

function ChapterList({ chapter, path, fold, next }: PathProps & { readonly chapter: Chapter }) {
  const strings = usePanelStrings().course;
  const inLanguage = useLocalize();
  const finished = useFinished();
  const entries = lessonsOn(path).filter(({ id }) => idsInChapter(chapter).includes(id));
  const share = entries.filter((lesson) => isDone(lesson, path, finished)).length / entries.length;
  const all = chapter.lessons.length;
  const doneCount = chapter.lessons.filter(({ id }) => finished.includes(id)).length;
  const progress = doneCount === all ? strings.taskLeft : strings.someDone(doneCount, all);
  return (
    <>
      <Toolbar.Button className="course-row" {...foldButton(fold, chapter.id)}>
        <span className="course-name">{inLanguage(chapter.title)}</span>
        <small>{doneCount === 0 || share === 1 ? strings.lessonCount(all) : progress}</small>
        <ProgressMark share={share} />
        <Icon name="chevronDown" size={12} />
      </Toolbar.Button>
      {fold.openId === chapter.id ? <Entries path={path} lessons={entries} next={next} /> : null}
    </>
  );
}

function FlatList({ path, fold, next }: PathProps) {
  const strings = usePanelStrings().course;
  const inLanguage = useLocalize();
  const finished = useFinished();
  const lessons = lessonsOn(path);
  return (
    <>
      <Toolbar.Button className="course-row" {...foldButton(fold, path.id)}>
        <span className="course-glyph">
          <Icon name={ICONS[path.kind]} size={16} />
        </span>
        <span className="course-name">
          <b>{inLanguage(path.title)}</b>
          <small>{inLanguage(path.summary)}</small>
        </span>
        <small>
          {strings.someDone(lessons.filter((lesson) => isDone(lesson, path, finished)).length, lessons.length)}
        </small>
        <Icon name="chevronDown" size={12} />
      </Toolbar.Button>
      {fold.openId === path.id ? <Entries path={path} lessons={lessons} next={next} /> : null}
    </>
  );
}
