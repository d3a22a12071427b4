import { sortedJson } from '../format/lesson-json.ts';
import type { Lesson } from '../format/lesson.ts';
import { questionsOf, type Question } from './marked-parts.ts';
import { compareAnswers, matchQuestions } from './match-questions.ts';
import { compareTiming } from './question-timing.ts';
import { isRewording, isSameText, mayMeanTheSame } from './rewording.ts';

/**
 * Which right answer marks a question of the learner's version.
 *
 * | The question in the teacher's version                      | Its right answer | Outcome            |
 * | ---------------------------------------------------------- | ---------------- | ------------------ |
 * | is not found                                               |                  | `kept`             |
 * | is found                                                   | is the same      | `unchanged`        |
 * | is asked about another run, or at another point of it      | differs          | `kept`             |
 * | has its text rewritten, or another answer as the right one | differs          | `kept`             |
 * | is reworded, or may be asked at another moment             | differs          | `correctedInDoubt` |
 * | has the same text, and the learner saw that right answer   | differs          | `corrected`        |
 *
 * The third row is no correction. A teacher who changes `acks=1` to `acks=all` also changes the right answer to “Is the
 * record lost?”, and those who saw the first run were right to say yes.
 */
export type KeyOutcome = 'unchanged' | 'corrected' | 'correctedInDoubt' | 'kept';

export interface CorrectedLesson {
  /** The learner's version, with the teacher's right answers wherever they apply. */
  readonly lesson: Lesson;
  /** One for each of its questions. */
  readonly keys: readonly KeyOutcome[];
}

interface Versions {
  readonly learner: Lesson;
  readonly teacher: Lesson;
}

/** Corrects each question separately. `seenHashes` are those of the result, and prove which wording its learner saw. */
export function withCorrectedKey(versions: Versions, seenHashes: readonly number[] | undefined): CorrectedLesson {
  const { learner, teacher } = versions;
  const matches = matchQuestions(learner, teacher);
  const keys = questionsOf(learner).map((question, i): KeyOutcome => {
    const match = matches[i];
    if (match === undefined) return 'kept';
    if (hasSameKey(question, match)) return 'unchanged';
    const isWordingKnown = seenHashes === undefined || seenHashes[i] === question.hash;
    if (!isWordingKnown || !isAboutSameRun(question, match, versions)) return 'kept';
    const timing = compareTiming({ lesson: learner, question }, { lesson: teacher, question: match });
    const newlyRightPass = (compare: typeof isSameText): boolean =>
      newlyRightAnswers(question, match).every((at) => compareAnswers([question, match], at, compare));
    // Answers are stored by their position, so an answer in other words is still the one that the learner chose.
    if (timing === 'different' || !isRewording(question.text, match.text) || !newlyRightPass(mayMeanTheSame))
      return 'kept';
    const isCertain = timing === 'same' && isSameText(question.text, match.text) && newlyRightPass(isSameText);
    return isCertain ? 'corrected' : 'correctedInDoubt';
  });
  const corrections = keys.map((key, i) => (isCorrected(key) ? matches[i] : undefined));
  return { lesson: keys.some(isCorrected) ? withKeysOf(learner, corrections) : learner, keys };
}

export function isCorrected(key: KeyOutcome | undefined): boolean {
  return key === 'corrected' || key === 'correctedInDoubt';
}

/** Returns the condition under which an answer is right. One that a question does not have is never right. */
function conditionOf({ conditions }: Question, position: number): string {
  return conditions[position] ?? 'false';
}

function hasSameKey(a: Question, b: Question): boolean {
  return [...a.answers.keys(), ...b.answers.keys()].every((i) => conditionOf(a, i) === conditionOf(b, i));
}

/** Returns the position of each answer that may have become right. The wording of the others decides no mark. */
function newlyRightAnswers(earlier: Question, later: Question): readonly number[] {
  return [...later.answers.keys()].filter((i) => !['false', conditionOf(earlier, i)].includes(conditionOf(later, i)));
}

/** A question of the script is about the script's run. The prediction is also about what the task makes of it. */
function isAboutSameRun(earlier: Question, later: Question, { learner, teacher }: Versions): boolean {
  const isSame = (partOf: (lesson: Lesson) => unknown): boolean =>
    sortedJson(partOf(learner)) === sortedJson(partOf(teacher));
  const isSameTask = isSame(({ task }) => [task.goals.map(({ when }) => when), task.inOrder === true]);
  return (
    earlier.askedAt === later.askedAt &&
    isSame(({ run }) => ({ ...run, speed: null })) &&
    isSame(({ script = [] }) => script.flatMap((step) => (step.kind === 'action' ? [step.commands] : []))) &&
    (earlier.askedAt !== 'task' || isSameTask)
  );
}

/** Returns a lesson whose questions have the right answers of `corrections`, which is in the order of `questionsOf`. */
function withKeysOf(lesson: Lesson, corrections: readonly (Question | undefined)[]): Lesson {
  const { script = [], prediction } = lesson;
  const questionSteps = script.filter((step) => step.kind === 'question');
  const ofPrediction = corrections[questionSteps.length];
  return {
    ...lesson,
    script: script.map((step) =>
      step.kind === 'question'
        ? { ...step, correct: corrections[questionSteps.indexOf(step)]?.correct ?? step.correct }
        : step,
    ),
    prediction: {
      ...prediction,
      answers: prediction.answers.map((answer, i) =>
        ofPrediction === undefined ? answer : { ...answer, holds: conditionOf(ofPrediction, i) },
      ),
    },
  };
}
