import { useEffect, useRef } from 'react';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { textsOf } from '../../lessons/texts.ts';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { DeadEndNotice } from './DeadEndNotice.tsx';
import { LessonProse } from './LessonProse.tsx';
import { SearchButton } from './SearchButton.tsx';
import { taskActions } from './task-actions.ts';
import { useGuide, useLessonText } from './use-lesson.ts';
import { useTaskControl } from './use-task-control.ts';
import { AllowedActions, MoveCount } from './Score.tsx';
import { canShowMove } from '../../app/lessons/lesson-guide.ts';
import { scrollToText } from './scroll-to-text.ts';

/** Shows the task and its hints, which scroll, above its buttons and goals, which stay in view. */
export function Task({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const say = useLessonText(open);
  const texts = textsOf(open.lesson);
  const sayAt = (place: string): string =>
    texts.flatMap((text) => (text.place === place ? (say(text) ?? []) : [])).join();
  useTaskControl(open.lesson);
  const task = useRef<HTMLElement>(null);
  useEffect(() => {
    const newest = Array.from(task.current?.querySelectorAll('.lesson-turn, .lesson-hint') ?? []).at(-1);
    scrollToText(newest);
  }, [open.hints]);
  return (
    <section ref={task} className="lesson-task">
      <div className="lesson-instructions" tabIndex={0} role="group" aria-label={strings.doing}>
        <p className="lesson-turn">
          <b>{strings.doing}</b> <LessonProse text={sayAt('task')} />
        </p>
        <AllowedActions open={open} />
        {open.lesson.task.hints.slice(0, open.hints).map((_, i) => (
          <p key={i} className="lesson-hint">
            <LessonProse text={sayAt(`task.hints[${i}]`)} />
          </p>
        ))}
        <DeadEndNotice open={open} />
      </div>
      <Actions open={open} />
      <ul className="lesson-goals" aria-label={strings.goals}>
        {open.reached.map((reached, i) => (
          <li key={i} className={reached === null ? '' : 'goal-reached'}>
            <Icon name={reached === null ? 'clock' : 'check'} size={13} />
            <span>
              <NoWrapNames text={sayAt(`task.goals[${i}]`)} />
            </span>
            <span className="sr-only">{reached === null ? strings.notReached : strings.reached}</span>
          </li>
        ))}
      </ul>
      <MoveCount open={open} />
    </section>
  );
}

function Actions({ open }: { readonly open: OpenLesson }) {
  const { playground } = usePage();
  const strings = useStrings();
  const { task, hidesSolution = false } = open.lesson;
  const isGivenAway = task.showsActions === true || (open.hints === 2 && !hidesSolution);
  return (
    <div className="lesson-actions">
      <SearchButton lesson={open.lesson} />
      {(isGivenAway ? taskActions(playground, strings, open) : []).map(({ label, isEnabled, press }) => (
        <button
          key={label}
          type="button"
          className="btn"
          aria-disabled={!isEnabled}
          onClick={isEnabled ? press : undefined}
        >
          {label}
        </button>
      ))}
    </div>
  );
}

/** The footer during the task. The button for the next hint keeps its place when it runs out of hints. */
export function TaskHelp({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const guide = useGuide();
  const hint = [strings.hint1, strings.hint2].slice(0, open.lesson.task.hints.length)[open.hints];
  const hasHelp = hint !== undefined || open.lesson.hidesSolution !== true;
  return (
    <>
      <button type="button" className="btn icon" onClick={guide.again} aria-label={strings.again} title={strings.again}>
        <Icon name="undo" size={14} />
      </button>
      {open.end === null && hasHelp ? (
        <button
          type="button"
          className="btn lesson-help"
          onClick={hint === undefined ? guide.showMove : guide.hint}
          disabled={hint === undefined && !canShowMove(open)}
        >
          {open.isShowing ? strings.showing : (hint ?? strings.show)}
        </button>
      ) : null}
    </>
  );
}
