import { inEachLanguage, type LocalizedText } from '../../engine/kernel/language.ts';
import { hasPrediction } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { escapeBraces } from '../../runtime/expressions/template.ts';
import { kindOf } from '../kind.ts';
import { hashOf } from './fingerprint.ts';

/** A question of the script, or the prediction. Its texts are templates. */
export interface Question {
  readonly text: LocalizedText;
  readonly answers: readonly LocalizedText[];
  /** Null for the prediction, which each run decides. */
  readonly correct: number | null;
  /** Covers the wording and the right answer. */
  readonly hash: number;
}

/** Returns a lesson's questions in the order of a result's answers. */
export function questionsOf(lesson: Lesson): readonly Question[] {
  const { script = [], prediction } = lesson;
  return [
    ...script
      .filter((step) => step.kind === 'question')
      .map(({ text, answers, correct }) => ({ text: asTemplate(text), answers: answers.map(asTemplate), correct })),
    ...(hasPrediction(lesson) ? [{ text: prediction.question, answers: prediction.answers, correct: null }] : []),
  ].map((one) => ({ ...one, hash: hashOf([one.text.en, one.answers.map(({ en }) => en), one.correct]) }));
}

/** Returns the text of each goal as a template. */
export function goalsOf(lesson: Lesson): readonly LocalizedText[] {
  return kindOf(lesson).goals.map(({ text, isTemplate }) => (isTemplate ? text : asTemplate(text)));
}

/** Each goal and each question is worth a point. */
export function maxPointsOf(lesson: Lesson): number {
  return goalsOf(lesson).length + questionsOf(lesson).length;
}

/** Returns where each wanted key is among others, or -1. Equal keys are paired in order. */
export function positionsIn<Key>(keys: readonly Key[], wanted: readonly Key[]): readonly number[] {
  const positions: number[] = [];
  for (const key of wanted) positions.push(keys.findIndex((one, i) => one === key && !positions.includes(i)));
  return positions;
}

function asTemplate(text: LocalizedText): LocalizedText {
  return inEachLanguage((language) => escapeBraces(text[language]));
}
