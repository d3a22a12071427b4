import { useEffect, useId, useRef, useState, type KeyboardEvent } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { isRunStored } from '../../app/store/selectors.ts';
import { idsInChapter, PATHS, type CoursePath } from '../../lessons/course/paths.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { isSameLesson, positionInCourse, whereToContinue } from '../../lessons/position-in-course.ts';
import { Icon } from '../components/Icon.tsx';
import { Notices } from '../components/Notices.tsx';
import { dismissHandlers, useOpenDialog } from '../components/open-dialog.ts';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { useChosenPath, usePaths } from '../lessons/chosen-path.ts';
import { useFinished } from '../lessons/page-work.ts';
import { useLessons } from '../lessons/use-lesson.ts';
import { placeLabel } from '../lessons/use-place-label.ts';
import { reportUnsavedWork } from '../lessons/unsaved-notice.ts';
import { Articles } from './Articles.tsx';
import { CourseFoot } from './CourseFoot.tsx';
import { CourseSearch } from './CourseSearch.tsx';
import { durationText, entryName } from './entry-text.ts';
import { openEntry } from './open-entry.ts';
import { JoinedCourse, PathCard } from './PathCard.tsx';
import '../theme/course.css';
import { ProjectedLink } from '../lessons/ProjectedLink.tsx';
import { knownHostedFile } from '../lessons/hosted-files.ts';
import { encodeShortLink } from '../../lessons/short-link.ts';
import { LocalLinkWarning } from '../components/LocalLinkWarning.tsx';
import { HelpLink } from '../components/HelpLink.tsx';

interface NextEntry {
  readonly path: CoursePath;
  readonly lesson: Lesson;
}

/** Shows the three paths, their practice and the search. Only opening an entry changes the learner's path. */
export function CourseMap() {
  const { playground } = usePage();
  const { store } = playground;
  const strings = usePanelStrings();
  const dialog = useOpenDialog();
  const search = useRef<HTMLInputElement>(null);
  const finished = useFinished();
  const isStored = usePlayground(isRunStored);
  const chosen = useChosenPath();
  const unfinished = useLessons(({ open }) =>
    open === null || finished.includes(open.lesson.id) ? null : open.lesson,
  );
  const next = whereToContinue(chosen, finished, unfinished);
  const hostedFile = chosen?.own === undefined ? null : knownHostedFile(chosen.id);
  const joined = usePaths().paths.filter(({ own }) => own !== undefined);
  // Until the learner chooses, the list with the next lesson is unfolded.
  const [chosenId, setOpenId] = useState<string | null>();
  const fold = { openId: chosenId === undefined ? listIdOf(next) : chosenId, setOpenId };
  useEffect(() => {
    // The dialog would focus the search field, which raises a phone's keyboard over the map.
    if (chosenId === undefined)
      dialog.current?.querySelector<HTMLElement>('.course-continue button')?.focus({ preventScroll: true });
    else
      dialog.current
        ?.querySelector('.course-further, .course-entries, .course-tools')
        ?.scrollIntoView({ block: 'nearest' });
  }, [dialog, chosenId]);
  useEffect(() => reportUnsavedWork(playground), [playground]);
  const close = (): void => setUiState(store, { dialog: null });
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== '/' || event.target === search.current) return;
    event.preventDefault();
    search.current?.focus();
  };
  return (
    <dialog
      ref={dialog}
      className="modal course"
      aria-label={strings.lessons.title}
      onKeyDown={onKeyDown}
      {...dismissHandlers(close)}
    >
      <div className="course-page">
        <div className="course-head">
          <h2>{strings.course.title}</h2>
          <CourseSearch input={search} />
          <HelpLink page="learn/course" />
          <button type="button" className="btn icon ghost" onClick={close} aria-label={strings.dialog.close}>
            <Icon name="cross" size={15} />
          </button>
        </div>
        {hostedFile === null ? null : (
          <ProjectedLink fragment={encodeShortLink(hostedFile)}>
            <LocalLinkWarning />
          </ProjectedLink>
        )}
        <div className="course-start">
          <div className="course-card course-continue">
            {next === null ? <b>{strings.course.allDone}</b> : <Continue {...next} />}
          </div>
          <Articles />
        </div>
        {joined.map((path) => (
          <JoinedCourse key={path.id} path={path} fold={fold} next={next?.lesson} />
        ))}
        <div className="course-paths">
          {PATHS.map((path) => (
            <PathCard
              key={path.id}
              path={path}
              fold={fold}
              next={next?.lesson}
              isCurrent={[path, path.practice].includes(next?.path)}
            />
          ))}
        </div>
        <CourseFoot fold={fold} next={next?.lesson} />
        {isStored ? null : <small>{strings.runs.notStored}</small>}
      </div>
      {/* The map covers the page's own notices, such as that a lesson cannot be opened. */}
      <Notices />
    </dialog>
  );
}

function listIdOf(next: NextEntry | null): string | null {
  if (next === null) return null;
  const { path, lesson } = next;
  const chapters = PATHS.includes(path) ? path.chapters : [];
  return (chapters.find((chapter) => idsInChapter(chapter).includes(lesson.id)) ?? path).id;
}

function Continue({ path, lesson }: NextEntry) {
  const { playground } = usePage();
  const strings = usePanelStrings().course;
  const language = usePlayground((state) => state.preferences.language);
  const hasStarted = useFinished().length > 0;
  const isOpen = useLessons(({ open }) => open !== null && isSameLesson(open.lesson, lesson));
  const position = positionInCourse(lesson, path);
  const id = useId();
  // Opening the lesson again would discard the learner's place in it.
  const press = (): void =>
    isOpen ? setUiState(playground.store, { dialog: null }) : openEntry(playground, { path, lesson });
  return (
    <>
      <button type="button" className="btn pri" aria-describedby={id} onClick={press}>
        <Icon name="play" size={13} />
        {hasStarted || isOpen ? strings.resume : strings.start}
      </button>
      <span id={id} className="course-name">
        <b>{(path.own === undefined ? entryName(lesson) : lesson.title)[language]}</b>
        <small>
          {position === null ? null : placeLabel(position, strings, language)} ·{' '}
          {strings.about(durationText([lesson], strings))}
        </small>
      </span>
    </>
  );
}
