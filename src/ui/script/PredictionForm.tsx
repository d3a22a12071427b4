import { statedAnswer, withRightAnswer, withoutReplies } from '../../lessons/authoring/edit-prediction.ts';
import { EMPTY_PARTS, hasPrediction } from '../../lessons/format/lesson-json.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';
import { LessonTextInput } from './LessonTextInput.tsx';
import { useEditor } from './use-editor.ts';

/** Edits the prediction of a copied lesson, and its right answer. */
export function PredictionForm() {
  const { script } = usePanelStrings();
  const { editor, draft, review } = useEditor();
  if (!hasPrediction(draft)) return null;
  const right = statedAnswer(draft.prediction) ?? review.trueAnswer;
  const doubt = review.findings.find(({ place }) => place === 'prediction')?.kind;
  const choose = (index: number): void => {
    // The replies would praise the wrong answer and correct the right one, unless they never fitted the marked answer.
    const stale = right === null || right === index || doubt === 'doubtfulAnswer' ? [] : [right, index];
    editor.edit(withoutReplies(withRightAnswer(draft, index), stale));
  };
  return (
    <section className="script-section" aria-label={script.places.prediction}>
      <h3>
        <Icon name="info" size={14} /> {script.places.prediction}
      </h3>
      <LessonTextInput place="prediction.question">
        <span hidden />
      </LessonTextInput>
      {doubt === undefined ? null : (
        <div className="script-row" role="status">
          <small className="script-problem spacer">{script.chooseAnswer}</small>
          {right === null ? null : (
            <button type="button" className="btn" onClick={() => choose(right)}>
              {script.confirmAnswer}
            </button>
          )}
        </div>
      )}
      {draft.prediction.answers.map((_, i) => (
        <div key={i} className="script-goal">
          <LessonTextInput place={`prediction.answers[${i}]`}>
            <label className="script-check">
              <input
                type="radio"
                name="right-prediction"
                aria-label={script.isCorrect(i + 1)}
                checked={i === right}
                onChange={() => choose(i)}
              />
              {script.answer(i + 1)}
              {i === right ? <b className="script-correct">{script.correct}</b> : null}
            </label>
          </LessonTextInput>
          <LessonTextInput place={`prediction.answers[${i}].reply`} placeholder={script.findings.unwritten} />
        </div>
      ))}
      <button
        type="button"
        className="btn"
        onClick={() => editor.edit({ ...draft, prediction: EMPTY_PARTS.prediction })}
      >
        {script.removePrediction}
      </button>
    </section>
  );
}
