import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { validateLinkTime } from '../../scenario/links/shared-run.ts';
import type { ScriptStep, StepTime } from '../format/lesson.ts';
import type { StepOutcome } from './step-outcome.ts';
import { type CueTime, nextPollUs, waitForCue } from '../../runtime/cues/cue-wait.ts';
import { MAX_WAIT_S } from '../../scenario/format/cue.ts';

/** The run after a step. It is never advanced, only forked. */
interface Position {
  readonly run: EvaluatedRun;
  readonly time: CueTime;
}

interface PlayedStep extends Position {
  readonly outcome: StepOutcome;
}

/** Plays scripts on one cluster. After an edit, it continues from the last step that has not changed. */
export class ScriptPlayer {
  readonly scenario: Scenario;
  private readonly start: Position;
  private readonly played: (PlayedStep & { readonly key: string })[] = [];

  /** Scripts start at the scenario's `openMs`. */
  constructor(scenario: Scenario, seed: number) {
    this.scenario = scenario;
    const atUs = Math.round((scenario.openMs ?? 0) * 1000);
    this.start = { run: EvaluatedRun.start(scenario, seed, atUs), time: { atUs } };
  }

  /** Returns what becomes of each step. One that cannot happen is left out, and the rest go on without it. */
  play(steps: readonly ScriptStep[]): readonly StepOutcome[] {
    const { played } = this;
    for (const [i, step] of steps.entries()) {
      const key = JSON.stringify([step.at, step.kind === 'action' ? step.commands : []]);
      if (played[i]?.key !== key) played.splice(i, Infinity, { ...playStep(played[i - 1] ?? this.start, step), key });
    }
    played.length = steps.length;
    return played.map(({ outcome }) => outcome);
  }

  /** Returns a run at the end of the script that was played last. */
  atEnd(): EvaluatedRun {
    return (this.played.at(-1) ?? this.start).run.fork();
  }

  /** Returns the time that a further step would have, or null if its wait lasts beyond `deadlineUs`. */
  timeOfNext(at: StepTime, deadlineUs: InstantUs): InstantUs | null {
    const { run, time } = this.played.at(-1) ?? this.start;
    return playUntilCue({ run: run.fork(), time }, at, deadlineUs)?.atUs ?? null;
  }
}

function playStep(before: Position, step: ScriptStep): PlayedStep {
  const failed = (rejection: string | null): PlayedStep => ({ ...before, outcome: { ok: false, rejection } });
  const run = before.run.fork();
  const time = playUntilCue({ ...before, run }, step.at, run.nowUs + MAX_WAIT_S * 1_000_000);
  if (time === null) return failed(null);
  const atUs = Math.max(time.atUs, run.nowUs);
  const tooLate = validateLinkTime(atUs);
  if (tooLate !== null) return failed(tooLate);
  run.runTo(atUs);
  const known = run.rejections.length;
  for (const command of step.kind === 'action' ? step.commands : []) run.give(command);
  const rejection = run.rejections[known]?.reason;
  if (rejection !== undefined) return failed(rejection);
  // Each step has an instant of its own, so that it sees what the step before it did.
  run.runTo(atUs + 1);
  // The step after an action waits for that action's effects, so no earlier event counts.
  return { run, time: step.kind === 'action' ? { atUs } : { ...time, atUs }, outcome: { ok: true, atUs } };
}

function playUntilCue({ run, time: start }: Position, at: StepTime, deadlineUs: InstantUs): CueTime | null {
  const poll = waitForCue(run, at, start, 'script');
  for (; run.nowUs <= deadlineUs; run.runTo(nextPollUs(run))) {
    const time = poll();
    if (time !== null) return time;
  }
  return null;
}
