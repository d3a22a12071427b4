import type { Caption, Scenario } from '../engine/world/scenario.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import type { SharedRun } from '../scenario/links/shared-run.ts';
import type { Lesson } from './format/lesson.ts';
import type { CuedScenario } from '../scenario/format/cue.ts';
import type { InstantUs } from '../engine/kernel/units.ts';
import { NO_TEXT } from './format/lesson-json.ts';
import { openingLookOf } from './format/stage-look.ts';

/** How long the run can continue after the lesson opens. */
const AFTERWARDS_MS = 600_000;

/** Returns a lesson's cluster and script as a scenario, whose cues `resolveCues` can resolve. */
export function scriptOfLesson({ id, title, run }: Lesson): CuedScenario {
  const { speed: _, ...script } = run;
  return { format: 1, name: id, title, ...script, claims: [], untilMs: 0 };
}

/** The run with which a lesson starts. */
export interface ResolvedLesson extends SharedRun {
  /** The time of each step of the script, or null for one that cannot happen. */
  readonly stepsUs: readonly (InstantUs | null)[];
  /** The end of the script, from which the learner can act. */
  readonly openedUs: InstantUs;
}

/** Returns the run at the lesson's start. `resolved` and `stepsUs` have the times that the lesson has on this seed. */
export function runOfLesson(
  lesson: Lesson,
  seed: number,
  resolved: Scenario,
  stepsUs: ResolvedLesson['stepsUs'] = [],
): ResolvedLesson {
  const momentUs = Math.round((resolved.openMs ?? 0) * 1000);
  const openedUs = Math.max(momentUs, ...stepsUs.map((atUs) => (atUs ?? -1) + 1));
  const scenario = stepsUs.length === 0 ? resolved : { ...withScript(resolved, lesson, { stepsUs, openedUs }), seed };
  return {
    scenario: { ...scenario, untilMs: openedUs / 1000 + AFTERWARDS_MS },
    stepsUs,
    openedUs,
    seed,
    script: 'played',
    commands: [],
    momentUs,
    engineVersion: ENGINE_VERSION,
    traceHash: null,
    branch: null,
    look: openingLookOf(lesson),
    startsPaused: true,
  };
}

/** Adds a script to a scenario as its commands and captions. Playback pauses at each question, and at the end. */
function withScript(
  scenario: Scenario,
  { script = [] }: Lesson,
  { stepsUs, openedUs }: Pick<ResolvedLesson, 'stepsUs' | 'openedUs'>,
): Scenario {
  const commands = [...scenario.commands];
  const captions: Caption[] = [];
  for (const [i, step] of script.entries()) {
    const atMs = (stepsUs[i] ?? Number.NaN) / 1000;
    if (Number.isNaN(atMs)) continue;
    if (step.kind === 'action') commands.push(...step.commands.map((command) => ({ atMs, command })));
    else if (step.kind === 'caption') captions.push({ atMs, text: step.text, pauses: step.pauses ?? false });
    else captions.push({ atMs, text: NO_TEXT, pauses: true });
  }
  return {
    ...scenario,
    commands: commands.sort((a, b) => a.atMs - b.atMs),
    captions: [...captions, { atMs: openedUs / 1000, text: NO_TEXT, pauses: true }],
  };
}
