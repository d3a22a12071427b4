import { lessonsOn } from '../../lessons/position-in-course.ts';
import { useStrings } from '../context/playground-context.tsx';
import { choosePath, useChosenPath, usePaths } from './chosen-path.ts';
import { useLessons, useLocalize } from './use-lesson.ts';

/** Offers the short paths and the whole course, each with the learner's progress. */
export function PathChoice() {
  const strings = useStrings().lessons;
  const inLanguage = useLocalize();
  const finished = useLessons((state) => state.finished);
  const chosen = useChosenPath();
  const { paths } = usePaths();
  return (
    <div className="lesson-paths" role="group" aria-label={strings.paths}>
      {[...paths, null].map((path) => {
        const lessons = lessonsOn(path);
        return (
          <button key={path?.id ?? ''} type="button" aria-pressed={path === chosen} onClick={() => choosePath(path)}>
            <b>{path === null ? strings.toCourse : inLanguage(path.title)}</b>
            <span>{path === null ? strings.wholeCourse : inLanguage(path.summary)}</span>
            <span>{strings.done(lessons.filter(({ id }) => finished.includes(id)).length, lessons.length)}</span>
          </button>
        );
      })}
    </div>
  );
}
