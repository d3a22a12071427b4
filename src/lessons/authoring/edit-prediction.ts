import { NO_TEXT } from '../format/lesson-json.ts';
import type { Lesson, Prediction } from '../format/lesson.ts';

/** Returns the answer that the lesson states to be right, or null if only its run decides. */
export function statedAnswer({ answers, expects }: Prediction): number | null {
  const index = answers.findIndex(({ holds }) => holds === 'true' || (holds === expects && holds !== 'false'));
  return index < 0 ? null : index;
}

function withFixedAnswer({ answers }: Prediction, right: number): Prediction['answers'] {
  return answers.map((answer, i) => ({ ...answer, holds: String(i === right) }));
}

/** Makes an answer right in every run. */
export function withRightAnswer(lesson: Lesson, right: number): Lesson {
  const { prediction } = lesson;
  return { ...lesson, prediction: { question: prediction.question, answers: withFixedAnswer(prediction, right) } };
}

/** Clears the replies to some answers, so that the teacher has to write them again. */
export function withoutReplies(lesson: Lesson, indexes: readonly number[]): Lesson {
  const answers = lesson.prediction.answers.map((one, i) => (indexes.includes(i) ? { ...one, reply: NO_TEXT } : one));
  return { ...lesson, prediction: { ...lesson.prediction, answers } };
}

/**
 * Returns an edited lesson that remembers which answer was `right`, so that its check notices if that is no longer true.
 * The answers' conditions describe the moment of the last goal, so with other goals they stop deciding the mark.
 */
export function keepingAnswer(before: Lesson, edited: Lesson, right: number | null): Lesson {
  const { prediction } = edited;
  const index = statedAnswer(prediction) ?? right ?? -1;
  const expects = prediction.answers[index]?.holds;
  if (expects === undefined || keyOfPlay(before) === keyOfPlay(edited)) return edited;
  // No run can confirm an answer that the teacher chose, so the teacher has to confirm it again.
  if (expects === 'true') return { ...edited, prediction: { expects: 'false', ...prediction } };
  const answers = keyOfGoals(before) === keyOfGoals(edited) ? prediction.answers : withFixedAnswer(prediction, index);
  return { ...edited, prediction: { ...prediction, answers, expects } };
}

function keyOfGoals({ task }: Lesson): string {
  return JSON.stringify([task.goals.map(({ when }) => when), task.inOrder === true]);
}

/** Returns a key that changes with anything that decides how the solution's run goes and ends. */
export function keyOfPlay(lesson: Lesson): string {
  const { run, script = [], solution } = lesson;
  const steps = script.map((step) => (step.kind === 'action' ? step : step.at));
  return JSON.stringify([
    run,
    steps,
    solution.map(({ when, afterMs, command }) => [when, afterMs, command]),
    keyOfGoals(lesson),
  ]);
}
