import type { Lesson } from '../format/lesson.ts';
import { kindOf } from '../kind.ts';
import { runOfLesson, scriptOfLesson } from '../lesson-run.ts';
import { ownLesson, solvedResult } from '../own-lesson.test-support.ts';
import { replaceCues } from '../../scenario/format/cue.ts';
import type { Verdict } from '../verdict.ts';
import { classResults, type ClassResults } from './class-results.ts';
import { findResults } from './find-results.ts';
import { fingerprintOf } from './fingerprint.ts';
import { encodeHandIn } from './hand-in.ts';
import { questionsOf } from './marked-parts.ts';
import type { LessonResult } from './result-link.ts';

export function resultAt(lesson: Lesson, changes: Partial<LessonResult> = {}): LessonResult {
  return {
    ...solvedResult,
    format: 1,
    name: '',
    lesson: lesson.id,
    mode: lesson.run.cluster.mode,
    fingerprint: fingerprintOf(lesson),
    questions: questionsOf(lesson).map(({ hash }) => hash),
    shownMoves: 0,
    ...changes,
  };
}

export function handInLink(name: string, studentNumber: string, ...results: readonly LessonResult[]): string {
  return encodeHandIn({ format: 1, name, studentNumber, results });
}

/** Returns the results of some pasted lines as if every replay had reached its goals, without playing any. */
export function assumeSolved(
  lines: readonly string[],
  assigned: Lesson = ownLesson,
  shared: readonly Lesson[] = [],
): ClassResults {
  const results = classResults([assigned], shared, findResults(lines.join('\n')));
  return { ...results, verdicts: new Map(results.attempts.map((attempt) => [attempt, solvedVerdict(attempt.lesson)])) };
}

function solvedVerdict(lesson: Lesson): Verdict {
  const trueAnswer = lesson.prediction.answers.findIndex(({ holds }) => holds === 'true');
  const scenario = replaceCues(scriptOfLesson(lesson), () => 0);
  return {
    kind: 'replayed',
    goals: kindOf(lesson).goals.map(() => true),
    moves: 1,
    truePrediction: trueAnswer < 0 ? null : trueAnswer,
    remarks: [],
    values: {},
    run: runOfLesson(lesson, lesson.run.seed, scenario),
  };
}
