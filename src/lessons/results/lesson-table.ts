import type { Language } from '../../engine/kernel/language.ts';
import type { Lesson } from '../format/lesson.ts';
import { kindOf } from '../kind.ts';
import type { GoalMark } from '../verdict.ts';
import type { ClassResults, ResultRow } from './class-results.ts';
import { columnFinder, type ColumnFinder } from './columns.ts';
import { learnersOf } from './learners.ts';
import { lessonTotals, type LessonTotals, type Share } from './lesson-totals.ts';
import { questionsOf } from './marked-parts.ts';
import { marksOf, type MarkedAnswer, type Marks } from './marks.ts';
import { remarksOnAttempt, remarksOnLink, remarksOnNumber } from './remarks.ts';
import { listedRows } from './repeated-rows.ts';
import type { ResultsTable } from './results-table.ts';
import { TABLE_WORDS, type TableWords } from './table-words.ts';

/** Lists every attempt at one lesson, with its goals and answers. Programs rely on these columns. */
export function lessonTable(results: ClassResults, lesson: Lesson, language: Language): ResultsTable {
  const words = TABLE_WORDS[language];
  const { goals, hasMoves } = kindOf(lesson);
  const { par } = lesson.task;
  const scores = [
    ...goals.map((_, i) => words.goal(i + 1)),
    ...questionsOf(lesson).map((_, i) => words.question(i + 1)),
    words.hints,
    ...(hasMoves ? [par === undefined ? words.moves : `${words.moves} (${words.par(par)})`] : []),
  ];
  const learners = learnersOf(results.rows);
  const listed = new Map(learners.flatMap(({ rows }) => [...listedRows(rows)]));
  const rows = results.rows
    .filter((row) => listed.has(row))
    .flatMap((row): readonly { row: ResultRow; marks: Marks | null }[] => {
      const attempts = row.attempts.filter((attempt) => attempt.lesson.id === lesson.id);
      if (attempts.length === 0) return [{ row, marks: null }];
      return attempts.map((attempt) => ({ row, marks: marksOf(attempt, results) }));
    });
  const columns = columnFinder(lesson);
  return {
    header: [words.line, words.name, ...scores, words.remarks],
    rows: rows.map(({ row, marks }) => {
      const cells = marks === null ? [] : cellsOf(marks, columns, words);
      const repeatCount = listed.get(row) ?? 0;
      const remarks = [
        ...(marks === null ? remarksOnLink(row, [lesson], words) : remarksOnAttempt(marks, results, words)),
        ...remarksOnNumber(row, words),
        ...(repeatCount === 0 ? [] : [words.moreRepeats(repeatCount)]),
      ];
      return [
        String(row.line),
        nameOf(row) || words.noName,
        ...scores.map((_, i) => cells[i] ?? ''),
        remarks.join(' '),
      ];
    }),
    runs: rows.map(({ marks }) => marks?.replay?.run),
    summary: summaryOf(lessonTotals(lesson, learners, results, language), words),
  };
}

function nameOf({ handIn, sender, isCopy }: ResultRow): string {
  const typed = handIn?.ok === true ? handIn.value.name || handIn.value.studentNumber : '';
  return isCopy ? sender.text : typed || sender.text;
}

/** Gives each goal and question in full, with the totals of the best attempts and of the first answers. */
function summaryOf({ goals, questions }: LessonTotals, words: TableWords): ResultsTable['summary'] {
  const share = ({ count, all }: Share): string => words.share(count, all);
  return [
    ...goals.map(({ text, reached }, i) => ({
      heading: `${words.goal(i + 1)}: ${text}`,
      lines: [`${share(reached)} ${words.reached}`],
    })),
    ...questions.map(({ text, answers }, i) => ({
      heading: `${words.question(i + 1)}: ${text}`,
      lines: answers.map((answer, position) => {
        const name = `${letterOf(position)}. ${answer.text}${answer.isCorrect ? ` (${words.correct})` : ''}`;
        return `${name}: ${share(answer.best)} (${words.atFirst(share(answer.first))})`;
      }),
    })),
  ];
}

function cellsOf({ attempt, replay, answers }: Marks, columns: ColumnFinder, words: TableWords): readonly string[] {
  if (replay === null) return [];
  return [
    ...columns.ofGoals(attempt.lesson, replay.goals).map((goal) => (goal === undefined ? '' : goalCell(goal, words))),
    ...columns
      .ofQuestions(attempt.lesson, answers)
      .map((answer) => (answer === undefined ? '' : answerCell(answer, words))),
    String(attempt.result.hints),
    String(replay.moves),
  ];
}

function goalCell(goal: GoalMark, words: TableWords): string {
  if (goal === null) return words.unverified;
  return goal ? words.reached : words.notReached;
}

function answerCell({ chosen, mark }: MarkedAnswer, words: TableWords): string {
  if (chosen === null) return '';
  return mark === 'correct' || mark === 'wrong' ? `${letterOf(chosen)} (${words[mark]})` : letterOf(chosen);
}

function letterOf(answer: number): string {
  return 'ABCDE'.charAt(answer);
}
