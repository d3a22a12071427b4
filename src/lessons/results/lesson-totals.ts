import type { Language, LocalizedText } from '../../engine/kernel/language.ts';
import type { Lesson } from '../format/lesson.ts';
import { renderLessonText } from '../texts.ts';
import type { ClassResults } from './class-results.ts';
import { columnFinder } from './columns.ts';
import type { Learner } from './learners.ts';
import { goalsOf, questionsOf } from './marked-parts.ts';
import { firstAnswersOf, rankedMarks } from './marks.ts';

/** So many of the learners for whom it is known. */
export interface Share {
  readonly count: number;
  readonly all: number;
}

export interface AnswerTotal {
  readonly text: string;
  readonly isCorrect: boolean;
  /** Those who chose it in their best attempt. */
  readonly best: Share;
  /** Those who chose it the first time that they were asked. */
  readonly first: Share;
}

export interface LessonTotals {
  readonly goals: readonly { readonly text: string; readonly reached: Share }[];
  readonly questions: readonly { readonly text: string; readonly answers: readonly AnswerTotal[] }[];
}

/** Counts each learner once for each goal and question of a lesson. One who skipped a question is among `all`. */
export function lessonTotals(
  lesson: Lesson,
  learners: readonly Learner[],
  results: ClassResults,
  language: Language,
): LessonTotals {
  const columns = columnFinder(lesson);
  const best = learners.flatMap(({ rows }) => rankedMarks(rows, lesson, results).slice(0, 1));
  const bestGoals = best.map(({ attempt, replay }) => columns.ofGoals(attempt.lesson, replay?.goals ?? []));
  const bestAnswers = best.map(({ attempt, answers }) => columns.ofQuestions(attempt.lesson, answers));
  const firstAnswers = learners
    .flatMap(({ rows }) => firstAnswersOf(rows, lesson) ?? [])
    .map(({ attempt, chosen }) => columns.ofQuestions(attempt.lesson, chosen));
  const values = Object.fromEntries(best.toReversed().flatMap(({ replay }) => Object.entries(replay?.values ?? {})));
  const render = (text: LocalizedText): string =>
    renderLessonText({ place: '', words: text, refersTo: 'opening' }, language, values) ?? '';
  return {
    goals: goalsOf(lesson).map((text, i) => ({
      text: render(text),
      reached: shareWith(
        true,
        bestGoals.flatMap((goals) => goals[i] ?? []),
      ),
    })),
    questions: questionsOf(lesson).map(({ text, answers, correct }, i) => {
      const marked = bestAnswers.flatMap((given) => given[i] ?? []).filter(({ mark }) => mark !== 'unverified');
      const chosenBest = marked.map(({ chosen }) => chosen);
      const chosenFirst = firstAnswers.map((given) => given[i]).filter((chosen) => chosen !== undefined);
      return {
        text: render(text),
        answers: answers.map((answer, position) => ({
          text: render(answer),
          isCorrect: position === correct,
          best: shareWith(position, chosenBest),
          first: shareWith(position, chosenFirst),
        })),
      };
    }),
  };
}

function shareWith<Value>(wanted: Value, values: readonly Value[]): Share {
  return { count: values.filter((value) => value === wanted).length, all: values.length };
}
