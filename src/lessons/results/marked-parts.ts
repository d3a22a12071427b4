import { inEachLanguage, type LocalizedText } from '../../engine/kernel/language.ts';
import { hasPrediction } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { escapeBraces } from '../../runtime/expressions/template.ts';
import { kindOf } from '../kind.ts';
import { hashOf } from './fingerprint.ts';

/** A question of the script, or the prediction. Its texts are templates. */
export interface Question {
  /** Its place among the lesson's questions, and so among a result's answers. */
  readonly position: number;
  /** The number of the script's actions before it, or `task` for the prediction. */
  readonly askedAt: number | 'task';
  readonly text: LocalizedText;
  readonly answers: readonly LocalizedText[];
  /** Null for the prediction, which each run decides. */
  readonly correct: number | null;
  /** For each answer, the expression that makes it right. */
  readonly conditions: readonly string[];
  /** Covers the wording and the right answer. */
  readonly hash: number;
}

/** Returns a lesson's questions in the order of a result's answers. */
export function questionsOf(lesson: Lesson): readonly Question[] {
  const { script = [], prediction } = lesson;
  const questions: Omit<Question, 'position' | 'hash'>[] = [];
  let actionCount = 0;
  for (const step of script) {
    if (step.kind === 'action') actionCount += 1;
    if (step.kind !== 'question') continue;
    const { text, answers, correct } = step;
    const conditions = answers.map((_, i) => String(i === correct));
    questions.push({
      askedAt: actionCount,
      text: asTemplate(text),
      answers: answers.map(asTemplate),
      correct,
      conditions,
    });
  }
  if (hasPrediction(lesson)) {
    const { question: text, answers } = prediction;
    questions.push({ askedAt: 'task', text, answers, correct: null, conditions: answers.map(({ holds }) => holds) });
  }
  return questions.map((question, position) => {
    const { text, answers, correct } = question;
    return { ...question, position, hash: hashOf([text.en, answers.map(({ en }) => en), correct]) };
  });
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
  for (const key of wanted) positions.push(keys.findIndex((other, i) => other === key && !positions.includes(i)));
  return positions;
}

function asTemplate(text: LocalizedText): LocalizedText {
  return inEachLanguage((language) => escapeBraces(text[language]));
}
