import { sortedJson } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { inMode } from '../modes.ts';
import type { PastedResults, Submission } from './find-results.ts';
import { fingerprintOf, isFingerprintOf, isSameButForRightAnswers, isSameVersion } from './fingerprint.ts';
import type { LessonResult } from './result-link.ts';
import type { Verdict } from '../verdict.ts';

/** A result with the version of the lesson to replay it on. Equal results share one attempt, and so one replay. */
export interface Attempt {
  readonly result: LessonResult;
  readonly lesson: Lesson;
  /** `corrected` is the assigned version, for a learner whose version only called other answers right. */
  readonly version: 'assigned' | 'corrected' | 'other';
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
  const attempts = new Map<string, Attempt>();
  const attemptsOf = (result: LessonResult): readonly Attempt[] => {
    const [lesson, ...others] = versions.filter(({ id }) => id === result.lesson);
    if (lesson === undefined) return [];
    const key = sortedJson(result);
    const attempt = attempts.get(key) ?? attemptOf(result, lesson, others);
    attempts.set(key, attempt);
    return [attempt];
  };
  const rows = submissions.map((one) => ({
    ...one,
    attempts: one.handIn?.ok === true && one.repeatsLine === null ? one.handIn.value.results.flatMap(attemptsOf) : [],
  }));
  const used = new Set([...attempts.values()].map(({ lesson }) => lesson));
  return {
    lessons: assigned.map((lesson) => versions.find((one) => one.id === lesson.id && used.has(one)) ?? lesson),
    rows,
    otherLines,
    attempts: [...attempts.values()].sort((a, b) => versions.indexOf(a.lesson) - versions.indexOf(b.lesson)),
    verdicts: new Map(),
  };
}

function attemptOf(result: LessonResult, assigned: Lesson, others: readonly Lesson[]): Attempt {
  const lesson =
    [assigned, ...others].find((one) => isFingerprintOf(inMode(one, result.mode), result.fingerprint)) ?? assigned;
  if (isSameVersion(lesson, assigned)) return { result, lesson, version: 'assigned' };
  if (!isSameButForRightAnswers(lesson, assigned)) return { result, lesson, version: 'other' };
  const { truePrediction: _, ...played } = result;
  const fingerprint = fingerprintOf(inMode(assigned, result.mode));
  return { result: { ...played, fingerprint }, lesson: assigned, version: 'corrected' };
}
