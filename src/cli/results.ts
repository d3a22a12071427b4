import { existsSync } from 'node:fs';
import { printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { lessonOf } from '../lessons/course/course.ts';
import type { Lesson } from '../lessons/format/lesson.ts';
import { parseLessonOrLink } from '../lessons/lesson-link.ts';
import { findResults } from '../lessons/results/find-results.ts';
import { csvLines, resultsTable } from '../lessons/results/results-table.ts';
import { TABLE_WORDS } from '../lessons/results/table-words.ts';
import { resultVerifier } from '../lessons/results/verify-result.ts';
import { readTextFile } from './text-file.ts';
import { aligned } from './aligned.ts';
import type { Language } from '../engine/kernel/language.ts';

export interface ResultsOptions {
  readonly csv?: boolean;
  readonly lang: Language;
}

/** Verifies the result links in a file, and prints the table that the page shows. */
export function runResults(name: string, path: string, { csv = false, lang }: ResultsOptions, io: Io): ExitStatus {
  const lesson = loadLesson(name);
  const submissions = findResults(readTextFile(path));
  if (submissions.length === 0) throw new UsageError(`${path} contains no result link`);
  const verify = resultVerifier(lesson);
  const rows = submissions.map((one) => ({
    ...one,
    verdict: one.result?.ok === true ? verify(one.result.value) : undefined,
  }));
  const table = resultsTable(lesson, rows, lang);
  const summary = table.summary.flatMap(({ heading, lines }) => ['', heading, ...lines.map((line) => `  ${line}`)]);
  const text = [...aligned([table.header, ...table.rows]), ...summary.map(printable), '', TABLE_WORDS[lang].caveat];
  for (const line of csv ? csvLines(table) : text) io.out(line);
  return 0;
}

function loadLesson(name: string): Lesson {
  const builtIn = lessonOf(name);
  if (builtIn !== undefined) return builtIn;
  const isLink = name.includes('#/1/lesson/');
  if (!isLink && !existsSync(name))
    throw new UsageError(`${name} is not a built-in lesson, a lesson link or a readable file`);
  const parsed = parseLessonOrLink(isLink ? name : readTextFile(name));
  if (parsed.ok) return parsed.lesson;
  const problems = parsed.problems.map(({ place, reason }) => `${place} ${reason}`.trim());
  throw new UsageError(`${isLink ? 'the lesson link' : name}: ${problems.join('; ')}`);
}
