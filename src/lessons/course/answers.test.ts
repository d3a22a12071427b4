import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../engine/kernel/language.ts';
import { renderTemplate } from '../../runtime/expressions/template.ts';
import { answerOrder } from '../answer-order.ts';
import { CLASS_SEEDS } from '../lesson-link.ts';
import { ownLesson } from '../own-lesson.test-support.ts';
import { BUILT_IN_LESSONS } from './course.ts';
import { CORRECT_ANSWERS } from './variants/correct-answers.test-support.ts';

const MAX_SHARE = 0.45;
const QUESTIONS = BUILT_IN_LESSONS.flatMap((lesson) =>
  [
    ...(lesson.script ?? []).filter((step) => step.kind === 'question'),
    ...(lesson.id in CORRECT_ANSWERS ? [{ ...lesson.prediction, correct: CORRECT_ANSWERS[lesson.id] ?? -1 }] : []),
  ].map(({ answers, correct }) => ({ lesson, answers, correct })),
);

/** Returns the share that a learner gets right who picks the highest score, and guesses among equal ones. */
function shareOf(score: (question: (typeof QUESTIONS)[number]) => readonly number[]): number {
  const chances = QUESTIONS.map((question) => {
    const scores = score(question);
    const best = Math.max(...scores);
    return scores[question.correct] === best ? 1 / scores.filter((one) => one === best).length : 0;
  });
  return chances.reduce((sum, one) => sum + one) / chances.length;
}

test.each([null, ...CLASS_SEEDS])('no position gives the answers away, with the class seed %s', (seed) => {
  const shares = [0, 1, 2].map((position) =>
    shareOf(({ lesson, answers }) =>
      answers.map((_, i) =>
        Number(answerOrder({ lesson, seed: seed ?? lesson.run.seed }, answers.length)[position] === i),
      ),
    ),
  );
  expect(Math.max(...shares)).toBeLessThan(MAX_SHARE);
});

test('a built-in lesson’s answers come in every order, and a teacher’s keep theirs', () => {
  expect(new Set(QUESTIONS.map(({ lesson }) => answerOrder({ lesson, seed: 1 }, 3).join())).size).toBe(6);
  expect(answerOrder({ lesson: ownLesson, seed: 1 }, 5)).toEqual([0, 1, 2, 3, 4]);
});

const has = (pattern: RegExp) => (text: string) => Number(pattern.test(text));
const FEATURES: Record<string, (text: string, all: readonly string[]) => number> = {
  length: (text) => text.length,
  'number of words': (text) => text.split(' ').length,
  'middle length': (text, all) => Number(text.length === all.map(({ length }) => length).sort((a, b) => a - b)[1]),
  reason: has(/because|:|므로|니까|때문/),
  comma: has(/,/),
  digit: has(/\d/),
  negation: has(/\b(no|not|none|nothing|never|neither)\b|않|없|못/i),
  absolute: has(/\b(all|every\w*|always|never|only)\b|모든|모두|전부|항상/i),
  qualification: has(/\b(but|until|may|once|then)\b|지만|때까지/i),
  'first word': (text, all) => all.filter((other) => other.split(' ')[0] === text.split(' ')[0]).length,
};

describe.each(LANGUAGES)('in %s', (language) => {
  const textsOf = ({ answers }: (typeof QUESTIONS)[number]) =>
    answers.map((one) => renderTemplate(one[language], language, () => 0));

  test.each(Object.entries(FEATURES))('an answer’s %s does not give it away', (_, feature) => {
    const shares = [1, -1].map((sign) =>
      shareOf((question) => textsOf(question).map((text, _i, all) => sign * feature(text, all))),
    );
    expect(Math.max(...shares)).toBeLessThan(MAX_SHARE);
  });
});

test('either all answers to a question give a reason, or none does', () => {
  const mixed = QUESTIONS.filter(({ answers }) => new Set(answers.map(({ en }) => /because|: /.test(en))).size > 1);
  expect(mixed.map(({ lesson }) => lesson.id)).toEqual([]);
});
