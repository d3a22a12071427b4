import { cached } from '../cached.ts';
import { sortedJson } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { inMode } from '../modes.ts';
import type { Verdict } from '../verdict.ts';
import { isCorrected, withCorrectedKey, type KeyOutcome } from './answer-key.ts';
import type { PastedResults, Submission } from './find-results.ts';
import { fingerprintOf, isFingerprintOf, isSameVersion } from './fingerprint.ts';
import { questionsOf } from './marked-parts.ts';
import { matchQuestions } from './match-questions.ts';
import type { LessonResult } from './result-link.ts';

/** The lesson on which a result is replayed and marked. */
interface Marking {
  /**
   * | The learner's version, once its right answers are corrected | `version`  | `lesson`         |
   * | ----------------------------------------------------------- | ---------- | ---------------- |
   * | differs from the assigned one in wording at most            | `assigned` | the assigned one |
   * | differs in more                                             | `other`    | the learner's    |
   * | is not among those that the teacher has                     | `missing`  | the assigned one |
   */
  readonly version: 'assigned' | 'other' | 'missing';
  readonly lesson: Lesson;
  /** For each question of the learner's version, whether its right answer was corrected. */
  readonly keys: readonly KeyOutcome[];
  /** This is 0 if `lesson` is the assigned one, and higher for each older version. */
  readonly age: number;
}

/** Equal results share one attempt, and so one replay, even if they come from different learners. */
export interface Attempt extends Marking {
  /** It has no `firstAnswers`, which describe the learner's other attempts. */
  readonly result: LessonResult;
}

export interface ResultRow extends Submission {
  /** Only those at the assigned lessons, in the order of the link. */
  readonly attempts: readonly Attempt[];
  /** The `firstAnswers` of the results that have them. */
  readonly firstAnswers: ReadonlyMap<Attempt, LessonResult['answers']>;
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
  const markings = new Map<string, Marking>();
  const attempts = new Map<string, Attempt>();
  const findAttempt = (result: LessonResult, lesson: Lesson): Attempt =>
    cached(attempts, sortedJson(result), () => {
      const version = JSON.stringify([result.lesson, result.mode, result.fingerprint, result.questions]);
      const marking = cached(markings, version, () => markingOf(result, lesson, shared));
      return attemptOf(result, marking);
    });
  const readRow = ({ handIn, repeatsLine }: Submission): Omit<ResultRow, keyof Submission> => {
    const results = handIn?.ok === true && repeatsLine === null ? handIn.value.results : [];
    const own = new Set<Attempt>();
    const first = new Map<Attempt, LessonResult['answers']>();
    for (const { firstAnswers, ...result } of results) {
      const lesson = assigned.find(({ id }) => id === result.lesson);
      if (lesson === undefined) continue;
      const attempt = findAttempt(result, lesson);
      own.add(attempt);
      if (firstAnswers !== undefined && !first.has(attempt)) first.set(attempt, firstAnswers);
    }
    return { attempts: [...own], firstAnswers: first };
  };
  const rows = submissions.map((submission) => ({ ...submission, ...readRow(submission) }));
  const all = [...attempts.values()];
  const newestFirst = [...new Set(all.toSorted((a, b) => a.age - b.age).map(({ lesson }) => lesson))];
  return {
    lessons: assigned.map((lesson) => newestFirst.find(({ id }) => id === lesson.id) ?? lesson),
    rows,
    otherLines,
    attempts: newestFirst.flatMap((version) => all.filter(({ lesson }) => lesson === version)),
    verdicts: new Map(),
  };
}

function markingOf(result: LessonResult, assigned: Lesson, shared: readonly Lesson[]): Marking {
  const { mode, fingerprint, questions } = result;
  const versions = [assigned, ...shared.filter(({ id }) => id === assigned.id)];
  const fitting = versions.filter((version) => isFingerprintOf(inMode(version, mode), fingerprint));
  const [newest] = fitting;
  if (newest === undefined) return { version: 'missing', lesson: assigned, keys: [], age: 0 };

  // Versions that differ only in wording share a fingerprint, but the hashes of their questions tell them apart.
  const hasSeenWording = (version: Lesson): boolean =>
    questionsOf(version).every(({ hash }, i) => hash === questions?.[i]);
  const learner = inMode(fitting.find(hasSeenWording) ?? newest, mode);
  const teacher = inMode(assigned, mode);
  const { lesson, keys } = withCorrectedKey({ learner, teacher }, questions);

  const isAssigned =
    isSameVersion(lesson, teacher) && matchQuestions(lesson, teacher).every((match, i) => match?.position === i);
  if (!isAssigned) return { version: 'other', lesson, keys, age: 1 + versions.indexOf(newest) };
  return {
    version: 'assigned',
    lesson: assigned,
    keys: keys.map((key) => (key === 'kept' ? 'unchanged' : key)),
    age: 0,
  };
}

/** Returns an attempt whose result reads as if it had been made on the lesson that marks it. */
function attemptOf(result: LessonResult, marking: Marking): Attempt {
  const { version, lesson, keys } = marking;
  if (version === 'missing') return { ...marking, result };
  const marked = { ...result, fingerprint: fingerprintOf(inMode(lesson, result.mode)) };
  // What the learner saw come true followed from the old conditions. The prediction is the last question.
  const { truePrediction: _, ...withoutOutcome } = marked;
  return { ...marking, result: isCorrected(keys.at(-1)) ? withoutOutcome : marked };
}
