import { existsSync } from 'node:fs';
import { checkLesson, seedsOf } from '../lessons/check-lesson.ts';
import { claimsOfLesson } from '../lessons/claims-of-lesson.ts';
import { BUILT_IN_LESSONS, ALL_CHAPTERS, lessonOf } from '../lessons/course/course.ts';
import type { Lesson } from '../lessons/format/lesson.ts';
import { inEachMode } from '../lessons/modes.ts';
import { parseLessonText } from '../lessons/parse-lesson.ts';
import type { LessonsArguments } from './arguments.ts';
import { readTextFile } from './text-file.ts';
import { printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import type { Language } from '../engine/kernel/language.ts';
import { parseCourseText } from '../lessons/own-course.ts';
import { lessonsIn } from '../lessons/assignment.ts';

/** Lists lessons or their claims, or runs them and reports false claims. Returns 0 if all claims hold. */
export function runLessons(args: LessonsArguments, io: Io): ExitStatus {
  if (args.what === 'check') return checkLessons(args, io);
  if (args.lessons.length > 0 || args.what === 'claims') {
    const lessons = loadLessons(args, io);
    for (const lesson of lessons ?? []) printClaims(lesson, args.language, io);
    return lessons === null ? 1 : 0;
  }
  for (const { title, lessons } of ALL_CHAPTERS) {
    io.out(title[args.language]);
    for (const lesson of lessons) io.out(`  ${lesson.id.padEnd(34)} ${lesson.title[args.language]}`);
  }
  return 0;
}

function printClaims(lesson: Lesson, language: Language, io: Io): void {
  io.out(printable(`${lesson.id}: ${lesson.title[language]}`));
  for (const { place, words: args, holds } of claimsOfLesson(lesson)) {
    io.out(printable(`  ${place}: ${args[language]}`));
    for (const one of holds) io.out(printable(`    ${one}`));
  }
}

function checkLessons(args: LessonsArguments, io: Io): ExitStatus {
  const lessons = loadLessons(args, io);
  if (lessons === null) return 1;
  let total = 0;
  let failed = 0;
  for (const lesson of lessons) {
    for (const [played, seed] of inEachMode(lesson).flatMap((one) =>
      seedsOf(one, args.seedCount).map((each) => [one, each] as const),
    )) {
      const { problems, solvedS } = checkLesson(played, seed);
      const name = played === lesson ? lesson.id : `${lesson.id} in ${played.run.cluster.mode} mode`;
      total += 1;
      if (problems.length > 0) failed += 1;
      io.out(
        printable(`${name}, seed ${seed}: ${problems.length === 0 ? `passed, solved in ${solvedS} s` : 'FAILED'}`),
      );
      for (const { place, reason } of problems) io.out(printable(`  ${place}: ${reason}`));
    }
  }
  io.out(`${total - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

/** Loads the requested lessons. If one is invalid, prints the errors and returns null. */
function loadLessons(args: LessonsArguments, io: Io): readonly Lesson[] | null {
  if (args.lessons.length === 0) return BUILT_IN_LESSONS;
  const found: Lesson[] = [];
  for (const name of args.lessons) {
    const shipped = lessonOf(name);
    const lessons = shipped === undefined ? lessonsInFile(name, io) : [shipped];
    if (lessons === null) return null;
    found.push(...lessons);
  }
  return found;
}

function lessonsInFile(path: string, io: Io): readonly Lesson[] | null {
  if (!existsSync(path)) throw new UsageError(`${path} is not a built-in lesson or a readable file`);
  const source = readTextFile(path);
  const course = parseCourseText(source);
  if (course?.ok === true) return lessonsIn(course.value);
  const parsed =
    course === null
      ? parseLessonText(source)
      : { ok: false as const, problems: [{ place: course.path, reason: course.reason }] };
  if (parsed.ok) return [parsed.lesson];
  for (const { place, reason } of parsed.problems)
    io.out(printable(`${path}: ${place === '' ? '' : `${place}: `}${reason}`));
  return null;
}
