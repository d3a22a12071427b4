import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { lessonOf } from '../course/course.ts';
import { sortedJson } from '../format/lesson-json.ts';
import type { AlertName, Lesson } from '../format/lesson.ts';
import { kindOf } from '../kind.ts';
import { CAUSE_IDS } from '../on-call/alerts.ts';
import { anotherSeed, causeIdOf, progressIdOf, unsolvedCauses, type CaseKey } from '../on-call/seeds.ts';
import { fingerprintOf, hashOf } from '../results/fingerprint.ts';
import { slotOf, type ContentOf, type Entry } from './entries.ts';
import { contentsOf, finishedIds, type Work } from './work.ts';

export type SavedCase = ContentOf<'case'>;
type FinishedCase = CaseKey & { readonly lesson: string };

export function caseEntry(
  lesson: Lesson,
  alert: AlertName,
  { seed, attemptId, hints, attempt }: Pick<SavedCase, 'seed' | 'attemptId' | 'hints' | 'attempt'>,
): SavedCase {
  const version = { engineVersion: ENGINE_VERSION, fingerprint: fingerprintOf(lesson) };
  return { kind: 'case', lesson: lesson.id, alert, seed, attemptId, ...version, hints, attempt };
}

/** Returns the learner's attempts at all seeds of an on-call lesson, the most recently changed last. */
export function savedCases(work: Work, lessonId: string, alert: AlertName): readonly SavedCase[] {
  return contentsOf(work, 'case').filter((saved) => saved.lesson === lessonId && saved.alert === alert);
}

/** Returns the attempt with which a case opens: the one with the most steps since the last finished one, or else that. */
export function caseToResume(work: Work, lessonId: string, { alert, seed }: CaseKey): SavedCase | null {
  const attempts = savedCases(work, lessonId, alert).filter((saved) => saved.seed === seed);
  const unfinished = attempts
    .slice(attempts.findLastIndex(({ attempt }) => attempt.isOver) + 1)
    .toSorted((a, b) => a.attempt.steps.length - b.attempt.steps.length);
  return unfinished.at(-1) ?? attempts.at(-1) ?? null;
}

/**
 * Returns an imported entry. If it is an attempt at a case that has gone another way in this browser, it becomes an
 * attempt of its own, so that neither replaces the other.
 */
export function apartIfDiverged(work: Work, imported: Entry): Entry {
  const { content } = imported;
  if (content.kind !== 'case') return imported;
  const local = contentsOf(work, 'case').find((saved) => slotOf(saved) === slotOf(content));
  if (local === undefined) return imported;
  const [ours, theirs] = [movesOf(local), movesOf(content)];
  const isSameWay = ours.every((move, i) => i >= theirs.length || move === theirs[i]);
  return isSameWay ? imported : { ...imported, content: { ...content, attemptId: hashOf([content.attempt]) } };
}

/** Returns an attempt's steps as texts. Finishing counts as one. */
function movesOf({ attempt }: SavedCase): readonly string[] {
  return [...attempt.steps.map(sortedJson), ...(attempt.isOver ? ['finished'] : [])];
}

/**
 * Returns the teacher's own lesson in which a cause was solved, or null. Earlier releases recorded only the cause, so
 * this is known only if all finished cases with that cause belong to one lesson.
 */
export function ownLessonThatSolved(progressId: string, finishedCases: readonly FinishedCase[]): string | null {
  const lessons = new Set(casesWithCause(progressId, finishedCases).map(({ lesson }) => lesson));
  const [only] = lessons.size === 1 ? lessons : [];
  return only !== undefined && lessonOf(only) === undefined ? only : null;
}

export function casesWithCause<Case extends CaseKey>(progressId: string, cases: readonly Case[]): readonly Case[] {
  return cases.filter((key) => progressIdOf(causeIdOf(key)) === progressId);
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
