import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { Lesson } from '../format/lesson.ts';
import { isSameVersion } from './fingerprint.ts';
import { questionsOf, type Question } from './marked-parts.ts';
import { isRewording, isSameText } from './rewording.ts';

interface Rule {
  readonly fits: (earlier: Question, later: Question) => boolean;
  /** What happens if a question fits several. A rule may pair them in order only if it implies the same right answer. */
  readonly ties: 'inOrder' | 'unpaired';
}

/** The ways to recognize a question, the surest first. Each sees only the questions that are not paired yet. */
const RULES: readonly Rule[] = [
  { fits: (a, b) => isSameText(a.text, b.text) && hasSameAnswers(a, b) && a.askedAt === b.askedAt, ties: 'unpaired' },
  { fits: (a, b) => a.hash === b.hash, ties: 'inOrder' },
  { fits: (a, b) => isSameText(a.text, b.text) && keepsAnswers(a, b) && a.askedAt === b.askedAt, ties: 'unpaired' },
  { fits: (a, b) => isRewording(a.text, b.text) && keepsAnswers(a, b) && a.askedAt === b.askedAt, ties: 'unpaired' },
  { fits: (a, b) => isRewording(a.text, b.text) && keepsAnswers(a, b), ties: 'unpaired' },
];

/** This comes last, because many questions have the same answers, such as Yes and No. */
const BY_ANSWERS: Rule = { fits: (a, b) => hasSameAnswers(a, b) && a.correct === b.correct, ties: 'inOrder' };

/** Versions with one fingerprint differ only in wording, however much. */
const BY_POSITION: Rule = { fits: (a, b) => a.position === b.position && !hasMovedAnswer(a, b), ties: 'inOrder' };

/**
 * Returns, for each question of an earlier version, the same question in a later one, or undefined. An answer has the
 * same position in both, so a question whose answers were swapped has no match.
 */
export function matchQuestions(earlier: Lesson, later: Lesson): readonly (Question | undefined)[] {
  const questions = questionsOf(earlier);
  const free = new Set(questionsOf(later));
  const matches = new Map<Question, Question>();
  for (const rule of [...RULES, ...(isSameVersion(earlier, later) ? [BY_POSITION] : []), BY_ANSWERS]) {
    const fits = (a: Question, b: Question): boolean => isPrediction(a) === isPrediction(b) && rule.fits(a, b);
    for (const question of questions) {
      if (matches.has(question)) continue;
      const [match, ...otherMatches] = [...free].filter((candidate) => fits(question, candidate));
      if (match === undefined) continue;
      const hasRival = questions.some((other) => other !== question && !matches.has(other) && fits(other, match));
      if (rule.ties === 'unpaired' && (otherMatches.length > 0 || hasRival)) continue;
      matches.set(question, match);
      free.delete(match);
    }
  }
  return questions.map((question) => matches.get(question));
}

/** Returns whether both questions have an answer at a position, and the two pass a comparison. */
export function compareAnswers(
  [earlier, later]: readonly [Question, Question],
  position: number,
  compare: (a: LocalizedText, b: LocalizedText) => boolean,
): boolean {
  const [a, b] = [earlier.answers[position], later.answers[position]];
  return a !== undefined && b !== undefined && compare(a, b);
}

function isPrediction({ askedAt }: Question): boolean {
  return askedAt === 'task';
}

function hasSameAnswers(a: Question, b: Question): boolean {
  return a.answers.length === b.answers.length && a.answers.every((_, i) => compareAnswers([a, b], i, isSameText));
}

function keepsAnswers(a: Question, b: Question): boolean {
  return a.answers.some((_, i) => compareAnswers([a, b], i, isRewording)) && !hasMovedAnswer(a, b);
}

/** Returns whether an answer has left its position, and is found at another one whose text has changed. */
function hasMovedAnswer(a: Question, b: Question): boolean {
  const hasChanged = (position: number): boolean => !compareAnswers([a, b], position, isSameText);
  return a.answers.some(
    (answer, from) =>
      hasChanged(from) && b.answers.some((other, to) => to !== from && hasChanged(to) && isRewording(answer, other)),
  );
}
