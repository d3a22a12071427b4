import type { Scenario } from '../engine/world/scenario.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import type { Lesson } from './format/lesson.ts';

/** How long the run can continue after the lesson opens. */
const AFTERWARDS_MS = 600_000;

/** Returns the scenario that a lesson runs on. */
export function scenarioOf({ id, title, run }: Lesson): Scenario {
  return {
    format: 1,
    name: id,
    title,
    seed: run.seed,
    cluster: run.cluster,
    commands: run.commands,
    claims: [],
    untilMs: run.openMs + AFTERWARDS_MS,
  };
}

/** Returns the run at the lesson's opening time, optionally with another seed. */
export function runOfLesson(lesson: Lesson, seed: number = lesson.run.seed): SharedRun {
  return {
    scenario: scenarioOf(lesson),
    seed,
    script: 'played',
    commands: [],
    momentUs: openedUsOf(lesson),
    engineVersion: ENGINE_VERSION,
    traceHash: null,
    branch: null,
    look: lesson.look ?? {},
    startsPaused: true,
  };
}

export function openedUsOf({ run }: Lesson): number {
  return Math.round(run.openMs * 1000);
}
