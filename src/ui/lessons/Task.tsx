import { useEffect, useRef } from 'react';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { textsOf, type LessonText } from '../../lessons/texts.ts';
import { useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { NoWrapNames } from '../components/NoWrapNames.tsx';
import { Prose } from '../glossary/Prose.tsx';
import { useGuide, useLessonText } from './use-lesson.ts';
import { SearchButton } from './SearchButton.tsx';

/** Shows the task, its goals and three levels of hints. Hints appear below the buttons, which do not move. */
export function Task({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const say = useLessonText(open);
  const texts = textsOf(open.lesson);
  const at = (place: string): LessonText | undefined => texts.find((text) => text.place === place);
  const sayAt = (place: string): string => {
    const text = at(place);
    return text === undefined ? '' : (say(text) ?? '');
  };
  const task = useRef<HTMLElement>(null);
  // Scroll to the start of the task, or to a new hint. The task is sticky, so it stays visible.
  useEffect(() => {
    const newest = Array.from(task.current?.querySelectorAll('.lesson-turn, .lesson-hint') ?? []).at(-1);
    newest?.scrollIntoView({ block: 'nearest' });
  }, [open.hints]);
  return (
    <section ref={task} className="lesson-task">
      <div className="lesson-turn">
        <Icon name="hexagon" size={16} />
        <p>
          <b>{strings.doing}</b> <Prose text={sayAt('task')} />
        </p>
      </div>
      <h3>{strings.goals}</h3>
      <ul className="lesson-goals">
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
      <Help open={open} />
      {open.lesson.task.hints.slice(0, open.hints).map((_, i) => (
        <p key={i} className="lesson-hint">
          <Prose text={sayAt(`task.hints[${i}]`)} />
        </p>
      ))}
    </section>
  );
}

function Help({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const guide = useGuide();
  const hasMove = open.progress.given < open.lesson.solution.length;
  return (
    <div className="lesson-help">
      <SearchButton lesson={open.lesson} />
      {open.hints < open.lesson.task.hints.length ? (
        <button type="button" className="btn" onClick={guide.hint}>
          <Icon name="info" size={14} />
          {open.hints === 0 ? strings.hint1 : strings.hint2}
        </button>
      ) : hasMove ? (
        <button type="button" className="btn" onClick={guide.showMove} disabled={open.isShowing}>
          <Icon name="eye" size={14} />
          {strings.show}
        </button>
      ) : null}
      <button type="button" className="btn ghost" onClick={guide.again}>
        <Icon name="undo" size={14} />
        {strings.again}
      </button>
      {open.isShowing ? <small role="status">{strings.showing}</small> : null}
    </div>
  );
}
