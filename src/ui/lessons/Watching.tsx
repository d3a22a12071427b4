import { useEffect, useRef } from 'react';
import type { QuestionStep } from '../../lessons/format/lesson.ts';
import { countVisibleSteps, openQuestionOf, type OpenLesson } from '../../lessons/open-lesson.ts';
import { Icon } from '../components/Icon.tsx';
import { usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { narrateAction } from './describe-action.ts';
import { LessonProse } from './LessonProse.tsx';
import { useGuide, useLocalize } from './use-lesson.ts';
import { answerOrder } from '../../lessons/answer-order.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { scrollToText } from './scroll-to-text.ts';

/** Lists the steps of the lesson's script as they happen. */
export function Watching({ open }: { readonly open: OpenLesson }) {
  const strings = usePanelStrings();
  const inLanguage = useLocalize();
  const servers = usePlayground(({ view }) => view.run.servers);
  const count = usePlayground(({ view }) => countVisibleSteps(open, view.nowUs));
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    scrollToText(list.current?.children[count - 1]);
  }, [count]);
  return (
    <>
      <p className="dim">{strings.teaching.watchFirst}</p>
      <ol ref={list} className="lesson-script">
        {open.lesson.script?.slice(0, count).map((step, i) => (
          <li key={i} className={`is-${step.kind}`}>
            {step.kind === 'action' ? (
              <>
                <Icon name="bolt" size={13} /> {narrateAction(servers, strings, step.commands)}
              </>
            ) : step.kind === 'caption' ? (
              <LessonProse text={inLanguage(step.text)} />
            ) : (
              <Question open={open} step={step} index={i} />
            )}
          </li>
        ))}
      </ol>
    </>
  );
}

function Question({
  open,
  step,
  index,
}: {
  readonly open: OpenLesson;
  readonly step: QuestionStep;
  readonly index: number;
}) {
  const guide = useGuide();
  const inLanguage = useLocalize();
  const chosen = open.answers[index];
  const answers = step.answers.map(inLanguage);
  const isFinal = index < open.watched;
  return (
    <fieldset className="lesson-answers" disabled={isFinal}>
      <legend>{inLanguage(step.text)}</legend>
      {answerOrder(open, answers.length).map((i) =>
        isFinal && chosen !== undefined && i !== chosen ? null : (
          <label key={i} className={chosen === i ? 'chosen' : ''}>
            <input
              type="radio"
              name={isFinal ? undefined : 'prediction'}
              checked={chosen === i}
              onChange={() => guide.choose(i)}
            />
            <span>{answers[i]}</span>
          </label>
        ),
      )}
    </fieldset>
  );
}

/** Continues the script, or fast-forwards to its next step while it plays. */
export function ContinueButton({ open }: { readonly open: OpenLesson }) {
  const { teaching, lessons, states } = usePanelStrings();
  const guide = useGuide();
  const isPlaying = usePlayground(isTimeAdvancing);
  const phase = usePlayground((state) => state.phase);
  const question = usePlayground(({ view }) => openQuestionOf(open, view.nowUs));
  const needsAnswer = question !== null && open.answers[question] === undefined;
  return isPlaying && question === null ? (
    <button type="button" className="btn" onClick={guide.next}>
      {teaching.skipAhead}
    </button>
  ) : (
    <button
      type="button"
      className="btn pri"
      disabled={needsAnswer || phase === 'loading'}
      title={needsAnswer ? lessons.chooseFirst : undefined}
      onClick={guide.next}
    >
      {states.continue}
    </button>
  );
}
