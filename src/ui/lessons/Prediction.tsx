import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { textsOf } from '../../lessons/texts.ts';
import { useStrings } from '../context/playground-context.tsx';
import { Prose } from '../glossary/Prose.tsx';
import { useGuide, useLessonText } from './use-lesson.ts';
import { answerOrder } from '../../lessons/answer-order.ts';

/** Asks for the learner's prediction before the cluster runs. */
export function Prediction({ open }: { readonly open: OpenLesson }) {
  const strings = useStrings().lessons;
  const guide = useGuide();
  const say = useLessonText(open);
  const texts = textsOf(open.lesson);
  const question = texts.find(({ place }) => place === 'prediction.question');
  return (
    <fieldset className="lesson-answers" data-newest="">
      <legend>
        <small>{strings.predict}</small>
        {question === undefined ? null : <Prose text={say(question) ?? ''} within="control" />}
      </legend>
      {answerOrder(open, open.lesson.prediction.answers.length).map((i) => {
        const text = texts.find(({ place }) => place === `prediction.answers[${i}]`);
        return (
          <label key={i} className={open.chosen === i ? 'chosen' : ''}>
            <input type="radio" name="prediction" checked={open.chosen === i} onChange={() => guide.choose(i)} />
            <span>{text === undefined ? null : <Prose text={say(text) ?? ''} within="control" />}</span>
          </label>
        );
      })}
    </fieldset>
  );
}
