import { useEffect, useRef } from 'react';
import { canAdvance } from '../../app/lessons/lesson-guide.ts';
import { textsAt, firstStepOf, currentPhase, type OpenLesson, previousStepUs } from '../../lessons/open-lesson.ts';
import { positionInCourse } from '../../lessons/position-in-course.ts';
import { usePage, usePlayground, useStrings, usePanelStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { LessonLearner } from './LessonLearner.tsx';
import { LessonProse } from './LessonProse.tsx';
import { LeftDock } from '../panels/frame/LeftDock.tsx';
import { Outcome } from './Outcome.tsx';
import { Prediction } from './Prediction.tsx';
import { Task, TaskHelp } from './Task.tsx';
import { useArrowKeys } from './use-arrow-keys.ts';
import { useGuide, useLocalize, useLessons, useLessonText } from './use-lesson.ts';
import { startCourseLesson } from './start-lesson.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { useChosenPath } from './chosen-path.ts';
import { ContinueButton, Watching } from './Watching.tsx';
import { HeadAction } from './HeadAction.tsx';
import { useUntaught } from './use-untaught.ts';
import { SensesContext } from '../glossary/senses-context.ts';
import type { Sense } from '../../lessons/format/senses.ts';
import { LessonCode } from '../client-code/LessonCode.tsx';
import { ReplayButton } from './ReplayButton.tsx';
import { usePlaceLabel } from './use-place-label.ts';
import { useIsInClass } from './use-is-in-class.ts';
import { useIsJustSolved } from './use-is-just-solved.ts';
import { scrollToText } from './scroll-to-text.ts';

const NO_SENSES: readonly Sense[] = [];

/** Shows the open lesson to the left of the cluster. */
export function LessonPanel() {
  const strings = useStrings().lessons;
  const open = useLessons((state) => state.open);
  const { pressAgain } = usePanelStrings().lessonEnd;
  const offersSkip = useArrowKeys();
  useUntaught();
  return open === null ? null : (
    <LeftDock label={strings.lesson}>
      <LessonHead open={open} />
      <SensesContext value={open.lesson.senses ?? NO_SENSES}>
        <LessonBody open={open} />
      </SensesContext>
      {offersSkip ? (
        <p className="lesson-skip" role="alert">
          {pressAgain}
        </p>
      ) : null}
      <LessonFoot open={open} />
    </LeftDock>
  );
}

function LessonHead({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const guide = useGuide();
  const inLanguage = useLocalize();
  const isInClass = useIsInClass(open.lesson);
  const place = usePlaceLabel(open.lesson);
  return (
    <header className="lesson-head">
      <div className="lesson-place">
        <span>{place}</span>
        <HeadAction lesson={open.lesson} canHandIn={isInClass && currentPhase(open) === 'doing'} />
        <button
          type="button"
          className="btn icon ghost"
          onClick={guide.leave}
          aria-label={strings.close}
          title={strings.close}
        >
          <Icon name="cross" size={14} />
        </button>
      </div>
      <div className="lesson-steps" aria-hidden="true">
        {open.steps.map((_, i) => (
          <i key={i} className={i < open.at ? 'past' : i === open.at ? 'now' : ''} />
        ))}
      </div>
      <h2>{inLanguage(open.lesson.title)}</h2>
      <LessonLearner lesson={open.lesson} />
    </header>
  );
}

function LessonBody({ open }: { readonly open: OpenLesson }) {
  const body = useRef<HTMLDivElement>(null);
  const part = currentPhase(open);
  const kind = open.steps[open.at]?.kind;
  const isVerdictNew = open.at === firstStepOf(open, 'after');
  // Scroll to the newest text, or to the verdict when it first appears.
  useEffect(() => {
    const newest = body.current?.querySelectorAll('[data-newest]') ?? [];
    if (isVerdictNew || kind === 'remember') body.current?.scrollTo({ top: 0 });
    // If the page scrolls instead of the panel, the verdict may be above the viewport.
    scrollToText(isVerdictNew ? body.current?.querySelector('.lesson-verdict') : Array.from(newest).at(-1));
  }, [open.at, isVerdictNew, kind]);
  return (
    <div ref={body} className={isVerdictNew ? 'lesson-body with-verdict' : 'lesson-body'} aria-live="polite">
      {part === 'watching' ? (
        <Watching open={open} />
      ) : part === 'before' && kind !== 'briefing' ? (
        <>
          <Statements open={open} />
          {kind === 'prediction' ? <Prediction open={open} /> : null}
        </>
      ) : part !== 'after' ? (
        <Task open={open} />
      ) : (
        <Outcome open={open}>
          <Statements open={open} />
        </Outcome>
      )}
      {kind === 'remember' ? null : <LessonCode lesson={open.lesson} />}
    </div>
  );
}

/** Numbered as they are marked on the stage. */
function Statements({ open }: { readonly open: OpenLesson }) {
  const say = useLessonText(open);
  const marks = usePlayground((state) => state.uiState.marks);
  const texts = textsAt(open);
  return (
    <ol className="lesson-texts">
      {texts.map((text, i) => {
        const sentence = say(text);
        return sentence === null ? null : (
          <li
            key={text.place}
            data-newest={i === texts.length - 1 ? '' : undefined}
            className={marks.some(({ number }) => number === i + 1) ? 'marked' : ''}
          >
            <span className="lesson-mark" aria-hidden="true">
              {i + 1}
            </span>
            <p>
              <LessonProse text={sentence} />
              <ReplayButton open={open} text={text} isCurrent={i === texts.length - 1} />
            </p>
          </li>
        );
      })}
    </ol>
  );
}

function LessonFoot({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const guide = useGuide();
  const { playground } = usePage();
  const isPrediction = open.steps[open.at + 1]?.kind === 'task';
  const isLast = open.at === open.steps.length - 1;
  const canGoBack = usePlayground(({ view }) =>
    currentPhase(open) === 'watching' ? previousStepUs(open, view.nowUs) !== null : open.at > 0,
  );
  const may = canAdvance(open);
  const isJustSolved = useIsJustSolved();
  const isWorking = currentPhase(open) === 'doing' && !may;
  const path = useChosenPath();
  const following = isLast ? (positionInCourse(open.lesson, path)?.next ?? null) : null;
  const inLanguage = useLocalize();
  return (
    <footer className="lesson-foot">
      <button type="button" className="btn" onClick={guide.previous} disabled={!canGoBack}>
        {strings.back}
      </button>
      {following === null ? null : (
        <button
          type="button"
          className="btn pri"
          onClick={() => startCourseLesson(playground, following)}
          disabled={isJustSolved}
        >
          <span className="lesson-next">{strings.nextLesson(inLanguage(following.title))}</span>
          <Icon name="next" size={13} />
        </button>
      )}
      {isLast && following === null ? (
        <button
          type="button"
          className="btn pri"
          onClick={() => setUiState(playground.store, { dialog: 'lessons' })}
          disabled={isJustSolved}
        >
          {strings.toCourse}
        </button>
      ) : null}
      {currentPhase(open) === 'doing' ? <TaskHelp open={open} /> : null}
      {currentPhase(open) === 'watching' ? (
        <ContinueButton open={open} />
      ) : isLast || isWorking ? null : (
        <button
          type="button"
          className="btn pri"
          onClick={guide.next}
          disabled={!may || isJustSolved}
          title={isPrediction && !may ? strings.chooseFirst : undefined}
        >
          {isPrediction ? strings.begin : strings.next}
        </button>
      )}
    </footer>
  );
}
