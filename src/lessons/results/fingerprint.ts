import { hashString } from '../../engine/kernel/hash.ts';
import { sortedJson } from '../format/lesson-json.ts';
import type { Lesson, ScriptStep } from '../format/lesson.ts';
import { kindOf } from '../kind.ts';
import { RELEASED_FINGERPRINTS } from './released-fingerprints.ts';

/** Hashes what decides a mark: the run, the goals, the rules and what makes each answer right. No wording is part of it. */
export function fingerprintOf(lesson: Lesson): number {
  const { run, script = [], prediction, task } = lesson;
  const { speed: _, ...played } = run;
  return hashOf([
    played,
    script.map(withoutWording),
    prediction.answers.map(({ holds }) => holds),
    [task.goals.map(({ when }) => when), task.inOrder === true, task.allowed?.toSorted(), task.par],
    ...kindOf(lesson).fingerprintParts,
  ]);
}

/** Returns whether a result with this fingerprint can be marked on the lesson. */
export function isFingerprintOf(lesson: Lesson, fingerprint: number): boolean {
  const current = fingerprintOf(lesson);
  const released = RELEASED_FINGERPRINTS.find((row) => row[0] === lesson.id && row[1] === current)?.slice(2) ?? [];
  return [current, wordedFingerprintOf(lesson), ...released].includes(fingerprint);
}

export function isSameVersion(a: Lesson, b: Lesson): boolean {
  return a === b || fingerprintOf(a) === fingerprintOf(b);
}

/** Returns the hash that earlier releases wrote, which a teacher's unchanged lesson still has. */
function wordedFingerprintOf(lesson: Lesson): number {
  return hashOf([lesson.run, lesson.script ?? [], lesson.prediction, lesson.task, ...kindOf(lesson).fingerprintParts]);
}

function withoutWording(step: ScriptStep): readonly unknown[] {
  const { label: _, ...wait } = step.at;
  if (step.kind === 'caption') return [wait];
  return step.kind === 'action' ? [wait, step.commands] : [wait, step.answers.length, step.correct];
}

export function hashOf(parts: readonly unknown[]): number {
  return hashString(sortedJson(parts)) >>> 0;
}
