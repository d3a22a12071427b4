import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { lessonOf } from '../course/course.ts';
import type { AlertName, Lesson } from '../format/lesson.ts';
import { kindOf } from '../kind.ts';
import { CAUSE_IDS } from '../on-call/alerts.ts';
import { anotherSeed, causeIdOf, progressIdOf, unsolvedCauses, type CaseKey } from '../on-call/seeds.ts';
import { fingerprintOf } from '../results/fingerprint.ts';
import type { ContentOf } from './entries.ts';
import { contentsOf, finishedIds, type Work } from './work.ts';

export type SavedCase = ContentOf<'case'>;

export function caseEntry(
  lesson: Lesson,
  alert: AlertName,
  { seed, startedMs, hints, attempt }: Pick<SavedCase, 'seed' | 'startedMs' | 'hints' | 'attempt'>,
): SavedCase {
  const version = { engineVersion: ENGINE_VERSION, fingerprint: fingerprintOf(lesson) };
  return { kind: 'case', lesson: lesson.id, alert, seed, startedMs, ...version, hints, attempt };
}

/** Returns the learner's attempts at all seeds of an on-call lesson, the most recently changed last. */
export function savedCases(work: Work, lessonId: string, alert: AlertName): readonly SavedCase[] {
  return contentsOf(work, 'case').filter((saved) => saved.lesson === lessonId && saved.alert === alert);
}

/** Returns the attempt with which a case opens: the unfinished one with the most steps, or else the latest. */
export function caseToResume(work: Work, lessonId: string, { alert, seed }: CaseKey): SavedCase | null {
  const attempts = savedCases(work, lessonId, alert).filter((saved) => saved.seed === seed);
  const unfinished = attempts
    .filter(({ attempt }) => !attempt.isOver)
    .toSorted((a, b) => a.attempt.steps.length - b.attempt.steps.length);
  return unfinished.at(-1) ?? attempts.at(-1) ?? null;
}

/** Returns the case that the course opens: the latest if it is unfinished, or else one with another cause. */
export function nextCaseSeed(work: Work, lesson: Lesson, alert: AlertName): number {
  const key = { alert, seed: savedCases(work, lesson.id, alert).at(-1)?.seed ?? lesson.run.seed };
  return isOver(work, lesson.id, key) ? anotherCaseSeed(work, lesson.id, key) : key.seed;
}

/** Returns a case with another cause, which the learner has not finished. */
export function anotherCaseSeed(work: Work, lessonId: string, key: CaseKey): number {
  return anotherSeed(key, finishedIds(work), (seed) => isOver(work, lessonId, { alert: key.alert, seed }));
}

/**
 * Returns the ids that solving a case finishes. One solved case finishes a teacher's own lesson. A built-in lesson
 * records each cause, and is finished with its last.
 */
export function idsFinishedBy(work: Work, lessonId: string, key: CaseKey): readonly string[] {
  if (lessonOf(lessonId) === undefined) return [lessonId];
  const solved = progressIdOf(causeIdOf(key));
  return unsolvedCauses(key.alert, [...finishedIds(work), solved]).length === 0 ? [solved, lessonId] : [solved];
}

/** Returns every id under which a lesson's progress is recorded. */
export function progressIdsOf(lesson: Lesson): readonly string[] {
  const kind = kindOf(lesson);
  const hasCauses = kind.name === 'case' && lessonOf(lesson.id) !== undefined;
  return [lesson.id, ...(hasCauses ? CAUSE_IDS[kind.alert].map(progressIdOf) : [])];
}

function isOver(work: Work, lessonId: string, key: CaseKey): boolean {
  return caseToResume(work, lessonId, key)?.attempt.isOver === true;
}
