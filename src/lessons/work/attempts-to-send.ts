import { unreachable } from '../../engine/kernel/assert.ts';
import { isCourse, lessonsIn, type Assignment } from '../assignment.ts';
import type { CodeExercise } from '../format/code-exercise.ts';
import type { AlertName, Lesson } from '../format/lesson.ts';
import { kindOf } from '../kind.ts';
import type { HandIn } from '../results/hand-in.ts';
import { practiceResultOf, type LessonResult } from '../results/result-link.ts';
import { withFirstAnswers } from './first-answers.ts';
import type { Identity } from './identity.ts';
import { savedCases } from './saved-cases.ts';
import { codeEntries, savedHints } from './saved-code.ts';
import { contentsOf, finishedAttempts, resultIn, type Work } from './work.ts';

interface AttemptsToSend {
  readonly results: readonly LessonResult[];
  readonly finishedCount: number;
}

/** Returns a learner's hand-in. It depends on the saved work alone, and not on which lesson is open. */
export function handInOf(work: Work, identity: Identity, assignment: Assignment): HandIn {
  const results = lessonsIn(assignment).flatMap((lesson) => attemptsToSend(work, lesson).results);
  return { format: 1, ...identity, ...(isCourse(assignment) ? { course: assignment.title } : {}), results };
}

/** Returns what a hand-in holds for one lesson. */
export function attemptsToSend(work: Work, lesson: Lesson): AttemptsToSend {
  const finished = finishedAttempts(work, lesson.id);
  const results = [...finished, ...unfinishedAttempts(work, lesson, finished)];
  return { results: results.map((result) => withFirstAnswers(work, result)), finishedCount: finished.length };
}

/**
 * Reopening a finished lesson or exercise is no further attempt, because all of its goals were reached. A case can be
 * finished without a point, so the cases in progress are always sent.
 */
function unfinishedAttempts(work: Work, lesson: Lesson, finished: readonly LessonResult[]): readonly LessonResult[] {
  const kind = kindOf(lesson);
  switch (kind.name) {
    case 'guided':
      return finished.length > 0 ? [] : unfinishedTask(work, lesson);
    case 'exercise':
      return finished.length > 0 ? [] : uncheckedCode(work, lesson, kind.exercise);
    case 'case':
      return casesInProgress(work, lesson, kind.alert);
    default:
      return unreachable(kind);
  }
}

function unfinishedTask(work: Work, { id }: Lesson): readonly LessonResult[] {
  return contentsOf(work, 'unfinished').flatMap((saved) => (saved.lesson === id ? (resultIn(saved) ?? []) : []));
}

function uncheckedCode(work: Work, lesson: Lesson, exercise: CodeExercise): readonly LessonResult[] {
  const saved = codeEntries(work, lesson.id, exercise).at(-1);
  if (saved === undefined) return [];
  const attempt = { seed: lesson.run.seed, hints: savedHints(work, lesson.id), code: saved.code };
  return [{ ...practiceResultOf(lesson, attempt, ''), ...saved.origin }];
}

function casesInProgress(work: Work, lesson: Lesson, alert: AlertName): readonly LessonResult[] {
  return savedCases(work, lesson.id, alert)
    .filter(({ attempt }) => !attempt.isOver && (attempt.steps.length > 0 || attempt.diagnosis !== null))
    .map((saved) => {
      const result = practiceResultOf(lesson, saved, '');
      return { ...result, engineVersion: saved.engineVersion, fingerprint: saved.fingerprint ?? result.fingerprint };
    });
}
