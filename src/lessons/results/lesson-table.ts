import type { Language, LocalizedText } from '../../engine/kernel/language.ts';
import type { Lesson } from '../format/lesson.ts';
import { renderLessonText } from '../texts.ts';
import type { ClassResults, ResultRow } from './class-results.ts';
import { learnersOf } from './learners.ts';
import { goalsOf, positionsIn, questionsOf } from './marked-parts.ts';
import { marksOf, rankedMarks, type MarkedAnswer, type Marks } from './marks.ts';
import { remarksOnAttempt, remarksOnLink } from './remarks.ts';
import type { ResultsTable } from './results-table.ts';
import { TABLE_WORDS, type TableWords } from './table-words.ts';
import { isSameVersion } from './fingerprint.ts';

/** An attempt's marks in the table's columns. A goal or question that its version did not have is undefined. */
interface Columns {
  readonly goals: readonly (boolean | null | undefined)[];
  readonly answers: readonly (MarkedAnswer | undefined)[];
}

/** Lists every attempt at one lesson, with its goals and answers. Programs rely on these columns. */
export function lessonTable(results: ClassResults, lesson: Lesson, language: Language): ResultsTable {
  const words = TABLE_WORDS[language];
  const { par } = lesson.task;
  const scores = [
    ...goalsOf(lesson).map((_, i) => words.goal(i + 1)),
    ...questionsOf(lesson).map((_, i) => words.question(i + 1)),
    words.hints,
    ...(lesson.code === undefined ? [par === undefined ? words.moves : `${words.moves} (${words.par(par)})`] : []),
  ];
  const rows = results.rows.flatMap((row): readonly { row: ResultRow; marks: Marks | null }[] => {
    const attempts = row.attempts.filter((attempt) => attempt.lesson.id === lesson.id);
    return attempts.length === 0
      ? [{ row, marks: null }]
      : attempts.map((one) => ({ row, marks: marksOf(one, results) }));
  });
  return {
    header: [words.line, words.name, ...scores, words.remarks],
    rows: rows.map(({ row, marks }) => {
      const cells = marks === null ? [] : cellsOf(marks, lesson, words);
      const remarks = marks === null ? remarksOnLink(row, [lesson], words) : remarksOnAttempt(marks, results, words);
      return [
        String(row.line),
        nameOf(row) || words.noName,
        ...scores.map((_, i) => cells[i] ?? ''),
        remarks.join(' '),
      ];
    }),
    runs: rows.map(({ marks }) => marks?.replay?.run),
    summary: summaryOf(results, lesson, language),
  };
}

function nameOf({ handIn, sender, isCopy }: ResultRow): string {
  const typed = handIn?.ok === true ? handIn.value.name || handIn.value.studentNumber : '';
  return isCopy ? sender.text : typed || sender.text;
}

/** Gives each goal and question in full, and counts the best attempt of each learner. */
function summaryOf(results: ClassResults, lesson: Lesson, language: Language): ResultsTable['summary'] {
  const words = TABLE_WORDS[language];
  const best = learnersOf(results.rows).flatMap(({ rows }) => rankedMarks(rows, lesson, results).slice(0, 1));
  const columns = best.map((marks) => columnsOf(marks, lesson));
  const values = Object.fromEntries(best.toReversed().flatMap(({ replay }) => Object.entries(replay?.values ?? {})));
  const say = (text: LocalizedText): string =>
    renderLessonText({ place: '', words: text, refersTo: 'opening' }, language, values) ?? '';
  return [
    ...goalsOf(lesson).map((goal, i) => {
      const verified = columns.flatMap(({ goals }) => goals[i] ?? []);
      return {
        heading: `${words.goal(i + 1)}: ${say(goal)}`,
        lines: [`${words.share(verified.filter(Boolean).length, verified.length)} ${words.reached}`],
      };
    }),
    ...questionsOf(lesson).map(({ text, answers, correct }, i) => {
      const given = columns.flatMap((one) => one.answers[i] ?? []).filter(({ mark }) => mark !== 'unverified');
      return {
        heading: `${words.question(i + 1)}: ${say(text)}`,
        lines: answers.map((answer, index) => {
          const share = words.share(given.filter(({ chosen }) => chosen === index).length, given.length);
          return `${letterOf(index)}. ${say(answer)}${index === correct ? ` (${words.correct})` : ''}: ${share}`;
        }),
      };
    }),
  ];
}

function columnsOf({ attempt, replay, answers }: Marks, shown: Lesson): Columns {
  const goals = replay?.goals ?? [];
  if (shown.code !== undefined || isSameVersion(attempt.lesson, shown)) return { goals, answers };
  const positions = (keysOf: (lesson: Lesson) => readonly string[]): readonly number[] =>
    positionsIn(keysOf(attempt.lesson), keysOf(shown));
  const byText = positions((lesson) => questionsOf(lesson).map(({ hash }) => String(hash)));
  const byAnswers = positions((lesson) =>
    questionsOf(lesson).map((one) => JSON.stringify([one.correct, one.answers.map(({ en }) => en)])),
  );
  return {
    goals: positions(({ task }) => task.goals.map(({ when }) => when)).map((i) => goals[i]),
    // A reworded question is recognized by its answers.
    answers: byAnswers.map(
      (other, i) => answers[byText[i] ?? -1] ?? (byText.includes(other) ? undefined : answers[other]),
    ),
  };
}

function cellsOf(marks: Marks, shown: Lesson, words: TableWords): readonly string[] {
  if (marks.replay === null) return [];
  const { goals, answers } = columnsOf(marks, shown);
  return [
    ...goals.map((goal) =>
      goal === undefined ? '' : goal === null ? words.unverified : words[goal ? 'reached' : 'notReached'],
    ),
    ...answers.map((answer) => (answer === undefined ? '' : answerCell(answer, words))),
    String(marks.attempt.result.hints),
    String(marks.replay.moves),
  ];
}

function answerCell({ chosen, mark }: MarkedAnswer, words: TableWords): string {
  if (chosen === null) return '';
  return mark === 'correct' || mark === 'wrong' ? `${letterOf(chosen)} (${words[mark]})` : letterOf(chosen);
}

function letterOf(answer: number): string {
  return 'ABCDE'.charAt(answer);
}
