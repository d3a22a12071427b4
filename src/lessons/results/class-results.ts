import { sortedJson } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { inMode } from '../modes.ts';
import type { PastedResults, Submission } from './find-results.ts';
import { isFingerprintOf } from './fingerprint.ts';
import type { LessonResult } from './result-link.ts';
import type { Verdict } from './verify-result.ts';

/** A result with the version of the lesson to replay it on. Equal results share one attempt, and so one replay. */
export interface Attempt {
  readonly result: LessonResult;
  readonly lesson: Lesson;
}

export interface ResultRow extends Submission {
  /** Only those at the assigned lessons. */
  readonly attempts: readonly Attempt[];
}

/** Everything that a class has handed in for a lesson or a course. */
export interface ClassResults extends Pick<PastedResults, 'otherLines'> {
  /** Each assigned lesson, in the newest version that a learner had. */
  readonly lessons: readonly Lesson[];
  readonly rows: readonly ResultRow[];
  /** Ordered by lesson, so that each opening is played once. */
  readonly attempts: readonly Attempt[];
  /** An attempt has no verdict until it is verified. */
  readonly verdicts: ReadonlyMap<Attempt, Verdict>;
}

/** Pairs each result with the version that its learner had. `shared` holds earlier versions, newest first. */
export function classResults(
  assigned: readonly Lesson[],
  shared: readonly Lesson[],
  { submissions, otherLines }: PastedResults,
): ClassResults {
  const versions = assigned.flatMap((lesson) => [lesson, ...shared.filter(({ id }) => id === lesson.id)]);
  const used = new Set<Lesson>();
  const attempts = new Map<string, Attempt>();
  const attemptsOf = (result: LessonResult): readonly Attempt[] => {
    const candidates = versions.filter(({ id }) => id === result.lesson);
    const exact = candidates.find((one) => isFingerprintOf(inMode(one, result.mode), result.fingerprint));
    const lesson = exact ?? candidates[0];
    if (lesson === undefined) return [];
    used.add(lesson);
    const key = sortedJson(result);
    const attempt = attempts.get(key) ?? { result, lesson };
    attempts.set(key, attempt);
    return [attempt];
  };
  const rows = submissions.map((one) => ({
    ...one,
    attempts: one.handIn?.ok === true && one.repeatsLine === null ? one.handIn.value.results.flatMap(attemptsOf) : [],
  }));
  return {
    lessons: assigned.map((lesson) => versions.find((one) => one.id === lesson.id && used.has(one)) ?? lesson),
    rows,
    otherLines,
    attempts: [...attempts.values()].sort((a, b) => versions.indexOf(a.lesson) - versions.indexOf(b.lesson)),
    verdicts: new Map(),
  };
}
