import { basename } from 'node:path';
import type { Language } from '../engine/kernel/language.ts';
import { printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import { isCourse, lessonsIn } from '../lessons/assignment.ts';
import { classResults } from '../lessons/results/class-results.ts';
import { findResults, joinResultFiles } from '../lessons/results/find-results.ts';
import { lessonTable } from '../lessons/results/lesson-table.ts';
import { quoteOtherLines } from '../lessons/results/remarks.ts';
import { csvLines, type ResultsTable } from '../lessons/results/results-table.ts';
import { scoreTable } from '../lessons/results/score-table.ts';
import { TABLE_WORDS } from '../lessons/results/table-words.ts';
import { verifyAll } from '../lessons/results/verify-all.ts';
import { aligned } from './aligned.ts';
import { loadAssignment } from './load-assignment.ts';
import { readTextFile } from './text-file.ts';

export interface ResultsOptions {
  readonly csv?: boolean;
  readonly scores?: boolean;
  /** Earlier versions of the lesson or course, oldest first. */
  readonly shared?: readonly string[];
  readonly lang: Language;
}

/** Verifies the result links in some files, and prints the table that the page shows. */
export function runResults(name: string, paths: readonly string[], options: ResultsOptions, io: Io): ExitStatus {
  const { csv = false, scores = false, shared = [], lang } = options;
  const assignment = loadAssignment(name);
  const files = paths.map((path) => ({ name: paths.length === 1 ? '' : basename(path), text: readTextFile(path) }));
  const pasted = findResults(joinResultFiles(files));
  if (pasted.submissions.length === 0) throw new UsageError(`there is no result link in ${paths.join(', ')}`);
  const results = verifyAll(
    classResults(lessonsIn(assignment), shared.toReversed().map(loadAssignment).flatMap(lessonsIn), pasted),
  );
  const [lesson] = scores || isCourse(assignment) ? [] : results.lessons;
  const table = lesson === undefined ? scoreTable(results, lang) : lessonTable(results, lesson, lang);
  const words = TABLE_WORDS[lang];
  const lines = quoteOtherLines(results);
  const skipped = sections(lines.length === 0 ? [] : [{ heading: words.otherLines(lines.length), lines }]);
  const notes = ['', ...(lesson === undefined ? [words.scoring] : []), words.caveat];
  const text = [...aligned([table.header, ...table.rows]), ...sections(table.summary), ...skipped, ...notes];
  for (const line of csv ? csvLines(table) : text) io.out(line);
  for (const line of csv ? skipped.slice(1) : []) io.err(line);
  return 0;
}

function sections(summary: ResultsTable['summary']): readonly string[] {
  return summary.flatMap(({ heading, lines }) => ['', heading, ...lines.map((line) => `  ${line}`)]).map(printable);
}
