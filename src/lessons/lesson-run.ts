import type { Scenario } from '../engine/world/scenario.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import type { Lesson } from './format/lesson.ts';
import type { CuedScenario } from '../scenario/format/cue.ts';

/** How long the run can continue after the lesson opens. */
const AFTERWARDS_MS = 600_000;

/** Returns a lesson's cluster and script as a scenario, whose cues `resolveCues` can resolve. */
export function scriptOfLesson({ id, title, run }: Lesson): CuedScenario {
  const { speed: _, ...script } = run;
  return { format: 1, name: id, title, ...script, claims: [], untilMs: 0 };
}

/** Returns the run at the lesson's opening. `resolved` is the lesson's script with the times that it has on this seed. */
export function runOfLesson(lesson: Lesson, seed: number, resolved: Scenario): SharedRun {
  const { openMs = 0 } = resolved;
  return {
    scenario: { ...resolved, untilMs: openMs + AFTERWARDS_MS },
    seed,
    script: 'played',
    commands: [],
    momentUs: Math.round(openMs * 1000),
    engineVersion: ENGINE_VERSION,
    traceHash: null,
    branch: null,
    look: lesson.look ?? {},
    startsPaused: true,
  };
}
