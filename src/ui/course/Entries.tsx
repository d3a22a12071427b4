import { Toolbar } from '@base-ui/react/toolbar';
import type { CoursePath } from '../../lessons/course/paths.ts';
import { WATCHED_SCENARIOS } from '../../lessons/course/scenario-places.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { alertToExhaust, isChapterTask, isDone } from '../../lessons/position-in-course.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { SolvedCauses } from '../lessons/SolvedCauses.tsx';
import { useFinished } from '../lessons/page-work.ts';
import { useLocalize } from '../lessons/use-lesson.ts';
import { entryName } from './entry-text.ts';
import { openEntry } from './open-entry.ts';

interface EntriesProps {
  readonly path: CoursePath;
  readonly lessons: readonly Lesson[];
  /** The lesson that Continue opens. */
  readonly next: Lesson | undefined;
}

/** Lists lessons, each with its progress and its scenario. It must be inside a toolbar. */
export function Entries({ path, lessons, next }: EntriesProps) {
  const { playground } = usePage();
  const strings = usePanelStrings().course;
  const inLanguage = useLocalize();
  const finished = useFinished();
  const isBuiltIn = path.own === undefined;
  return (
    <ol className="course-entries">
      {lessons.map((lesson) => {
        const scenario = isBuiltIn
          ? builtInScenarios.find(({ name }) => name === WATCHED_SCENARIOS.get(lesson.id))
          : undefined;
        const isTask = isChapterTask(lesson, path);
        const alert = alertToExhaust(lesson, path);
        return (
          <li key={lesson.id}>
            <Toolbar.Button
              className="course-row"
              aria-current={lesson === next ? 'step' : undefined}
              // After the first click of a double click, another row may be under the pointer.
              onClick={({ detail }) => (detail > 1 ? undefined : openEntry(playground, { lesson, path }))}
            >
              <span className="course-name">{inLanguage(isBuiltIn ? entryName(lesson) : lesson.title)}</span>
              {isTask ? <small>{strings.chapterTask}</small> : null}
              {alert === null ? null : (
                <small>
                  <SolvedCauses alert={alert} />
                </small>
              )}
              {lesson === next ? (
                <span className="course-mark">
                  <Icon name="play" size={12} />
                </span>
              ) : (
                <ProgressMark share={isDone(lesson, path, finished) ? 1 : 0} />
              )}
            </Toolbar.Button>
            {scenario === undefined ? null : (
              <Toolbar.Button
                className="course-row course-watch"
                aria-label={`${strings.watch}: ${inLanguage(scenario.title)}`}
                onClick={() => openEntry(playground, { scenario: scenario.name })}
              >
                {strings.watch}
              </Toolbar.Button>
            )}
          </li>
        );
      })}
    </ol>
  );
}

/** Lists the scenarios that no lesson offers. It must be inside a toolbar. */
export function OtherScenarios() {
  const { playground } = usePage();
  const inLanguage = useLocalize();
  const watched = new Set(WATCHED_SCENARIOS.values());
  return (
    <ul className="course-entries">
      {builtInScenarios
        .filter(({ name }) => !watched.has(name))
        .map(({ name, title }) => (
          <li key={name}>
            <Toolbar.Button className="course-row" onClick={() => openEntry(playground, { scenario: name })}>
              <Icon name="eye" size={14} />
              {inLanguage(title)}
            </Toolbar.Button>
          </li>
        ))}
    </ul>
  );
}

/** Draws a ring that fills as `share` grows from 0, and a tick at 1. */
export function ProgressMark({ share }: { readonly share: number }) {
  const strings = usePanelStrings().course;
  return share === 1 ? (
    <span className="course-mark course-done" role="img" aria-label={strings.isDone}>
      <Icon name="check" size={14} />
    </span>
  ) : (
    <svg className="course-mark" width="14" height="14" fill="none" aria-hidden>
      <circle cx="7" cy="7" r="5.5" stroke="var(--line-2)" strokeWidth="1.2" />
      <circle
        cx="7"
        cy="7"
        r="5.5"
        pathLength="1"
        stroke="currentColor"
        strokeWidth="3"
        strokeDasharray={`${share} 1`}
        transform="rotate(-90 7 7)"
      />
    </svg>
  );
}
