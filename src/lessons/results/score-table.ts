import type { Language } from '../../engine/kernel/language.ts';
import type { Lesson } from '../format/lesson.ts';
import type { ClassResults } from './class-results.ts';
import { learnersOf, type Learner } from './learners.ts';
import { lessonTotals, type LessonTotals } from './lesson-totals.ts';
import { maxPointsOf } from './marked-parts.ts';
import { rankedMarks, shareOf, type Marks } from './marks.ts';
import { remarksOnAttempt, remarksOnLink, remarksOnNumber } from './remarks.ts';
import { listedRows } from './repeated-rows.ts';
import type { ResultsTable } from './results-table.ts';
import { TABLE_WORDS, type TableWords } from './table-words.ts';

/** One learner's score in one lesson. */
interface Score {
  readonly lesson: Lesson;
  /** Best first. */
  readonly attempts: readonly Marks[];
  readonly points: number;
  /** The attempts that may deserve more points than could be verified. */
  readonly doubtful: readonly Marks[];
}

/** Gives each learner a row for a grade book. The best attempt at each lesson counts. */
export function scoreTable(results: ClassResults, language: Language): ResultsTable {
  const words = TABLE_WORDS[language];
  const { lessons } = results;
  const everyone = learnersOf(results.rows);
  const learners = everyone.map((learner) => ({
    learner,
    scores: lessons.map((lesson) => scoreOf(learner, lesson, results)),
  }));
  const columns = [
    words.outOf(words.score, total(lessons.map(maxPointsOf))),
    ...lessons.map((lesson, i) => words.outOf(words.lesson(i + 1), maxPointsOf(lesson))),
    words.attempts,
    words.hints,
    words.shownMoves,
  ];
  return {
    header: [words.lines, words.name, words.studentNumber, ...columns, words.sender, words.remarks],
    rows: learners.map(({ learner, scores }) => {
      const listed = [...listedRows(learner.rows).keys()];
      return [
        distinct(listed.map(({ line }) => String(line))).join(', '),
        learner.names[0] ?? words.noName,
        learner.studentNumber,
        ...(scores.some(isHandedIn) ? cellsOf(scores, words) : columns.map(() => '')),
        distinct(listed.map(({ sender }) => sender.text)).join(' / '),
        remarksOf(learner, scores, results, words).join(' '),
      ];
    }),
    summary: lessons.map((lesson, i) => {
      const handedIn = learners.flatMap(({ scores }) => scores[i] ?? []).filter(isHandedIn);
      const points = handedIn.filter(isCertain).map((score) => score.points);
      const average =
        points.length === 0 ? [] : [words.average(rounded(total(points) / points.length), maxPointsOf(lesson))];
      return {
        heading: `${words.lesson(i + 1)}: ${lesson.title[language]}`,
        lines: [
          [words.handedIn(handedIn.length), ...average].join(' '),
          ...firstAnswerLines(lessonTotals(lesson, everyone, results, language), words),
        ],
      };
    }),
  };
}

/** Gives a line to each question that has been answered, with the answers that learners chose first. */
function firstAnswerLines({ questions }: LessonTotals, words: TableWords): readonly string[] {
  return questions.flatMap(({ text, answers }) => {
    const chosen = answers
      .filter(({ first }) => first.count > 0)
      .map(
        ({ text: answer, isCorrect, first }) =>
          `${answer}${isCorrect ? ` (${words.correct})` : ''}: ${words.share(first.count, first.all)}`,
      );
    return chosen.length === 0 ? [] : [`${words.firstAnswers(text)} ${chosen.join('; ')}`];
  });
}

function scoreOf({ rows }: Learner, lesson: Lesson, results: ClassResults): Score {
  const attempts = rankedMarks(rows, lesson, results);
  const best = Math.max(0, ...attempts.map((marks) => shareOf(marks, 'points')));
  const doubtful = attempts.filter((marks) => shareOf(marks, 'possiblePoints') > best);
  return { lesson, attempts, points: rounded(best * maxPointsOf(lesson)), doubtful };
}

function cellsOf(scores: readonly Score[], words: TableWords): readonly string[] {
  // A bare number would put a lower bound into the grade book unnoticed.
  const pointsCell = (some: readonly Score[]): string => {
    const points = rounded(total(some.map((score) => score.points)));
    return some.every(isCertain) ? String(points) : words.atLeast(points);
  };
  // Help stays known in later attempts, so each lesson counts the most that any attempt had.
  const help = (kind: 'hints' | 'shownMoves'): string => {
    const count = total(
      scores.map(({ attempts }) => Math.max(0, ...attempts.map(({ attempt }) => attempt.result[kind] ?? NaN))),
    );
    return Number.isNaN(count) ? '' : String(count);
  };
  return [
    pointsCell(scores),
    ...scores.map((score) => (isHandedIn(score) ? pointsCell([score]) : '')),
    String(total(scores.map(({ attempts }) => attempts.length))),
    help('hints'),
    help('shownMoves'),
  ];
}

function remarksOf(
  { names, rows, doubts }: Learner,
  scores: readonly Score[],
  results: ClassResults,
  words: TableWords,
): readonly string[] {
  const ofLessons = scores.map(({ attempts, doubtful }) => [
    ...[...attempts.slice(0, 1), ...doubtful].flatMap((marks) => remarksOnAttempt(marks, results, words)),
    ...(doubtful.some(({ attempt }) => results.verdicts.has(attempt)) ? [words.partlyUnverified] : []),
  ]);
  const withLessons = (remark: string): string =>
    scores.length === 1
      ? remark
      : `${words.lessonList(ofLessons.flatMap((remarks, i) => (remarks.includes(remark) ? [i + 1] : [])))}: ${remark}`;
  return [
    ...(names.length > 1 ? [words.otherNames(names.slice(1).join(', '))] : []),
    ...doubts.map((doubt) => words[doubt]),
    ...distinct(rows.flatMap((row) => remarksOnNumber(row, words))),
    ...[...listedRows(rows)].flatMap(([row, repeatCount]) => [
      ...remarksOnLink(row, results.lessons, words).map((remark) =>
        rows.length === 1 ? remark : `${words.lineNumber(row.line)}: ${remark}`,
      ),
      ...(repeatCount === 0 ? [] : [words.moreRepeats(repeatCount)]),
    ]),
    ...distinct(ofLessons.flat()).map(withLessons),
  ];
}

function isHandedIn({ attempts }: Score): boolean {
  return attempts.length > 0;
}

function isCertain({ doubtful }: Score): boolean {
  return doubtful.length === 0;
}

function distinct(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)].filter((text) => text !== '');
}

function total(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}

function rounded(points: number): number {
  return Math.round(points * 100) / 100;
}
