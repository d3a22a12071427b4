import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { POLL_US } from '../../runtime/cues/resolve-cues.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { RunEvaluator } from '../../runtime/expressions/run-evaluator.ts';
import { validateLinkTime } from '../../scenario/links/shared-run.ts';
import type { ScriptStep, StepTime } from '../format/lesson.ts';
import { MAX_STEP_WAIT_S, type StepOutcome } from './step-outcome.ts';

/** The run after a step. It is never advanced, only forked. */
interface Position {
  readonly run: EvaluatedRun;
  /** The event that the step waited for. The next step must not miss another event of that instant. */
  readonly event: { readonly pattern: string; readonly atUs: InstantUs } | null;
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
    this.start = { run: EvaluatedRun.start(scenario, seed, Math.round((scenario.openMs ?? 0) * 1000)), event: null };
  }

  /** Returns what becomes of each step. One that cannot happen is left out, and the rest go on without it. */
  play(steps: readonly ScriptStep[]): readonly StepOutcome[] {
    const { played } = this;
    for (const [i, step] of steps.entries()) {
      const key = JSON.stringify([step.at, step.kind === 'action' ? step.commands : []]);
      if (played[i]?.key !== key)
        played.splice(i, Infinity, { ...this.playStep(played[i - 1] ?? this.start, step), key });
    }
    played.length = steps.length;
    return played.map(({ outcome }) => outcome);
  }

  /** Returns a run at the end of the script that was played last. */
  atEnd(): EvaluatedRun {
    return (this.played.at(-1) ?? this.start).run.fork();
  }

  private playStep(before: Position, step: ScriptStep): PlayedStep {
    const run = before.run.fork();
    const waited = this.waitFor({ ...before, run }, step.at);
    if (waited === null) return { ...before, outcome: { ok: false, rejection: null } };
    const { afterMs = 0, notBeforeMs = 0 } = step.at;
    const atUs = Math.max(run.nowUs + Math.round(afterMs * 1000), Math.round(notBeforeMs * 1000));
    const tooLate = validateLinkTime(atUs);
    if (tooLate !== null) return { ...before, outcome: { ok: false, rejection: tooLate } };
    const event = atUs === run.nowUs && step.kind !== 'action' ? waited.event : null;
    run.runTo(atUs);
    const known = run.rejections.length;
    for (const command of step.kind === 'action' ? step.commands : []) run.give(command);
    const rejection = run.rejections[known]?.reason;
    if (rejection !== undefined) return { ...before, outcome: { ok: false, rejection } };
    // Each step has an instant of its own, so that it sees what the step before it did.
    run.runTo(atUs + 1);
    return { run, event, outcome: { ok: true, atUs } };
  }

  /** Advances the run until the event has happened and the condition holds. Returns null if they do not. */
  private waitFor({ run, event: last }: Position, { event, when }: StepTime): Position | null {
    const fromUs = last === null ? Math.max(0, run.nowUs - 1) : last.atUs + (last.pattern === event ? 1 : 0);
    const evaluator = new RunEvaluator(run.shown, fromUs);
    const pollUs = POLL_US[this.scenario.cluster.timing];
    const deadlineUs = run.nowUs + MAX_STEP_WAIT_S * 1_000_000;
    for (; run.nowUs <= deadlineUs; run.runTo((Math.floor(run.nowUs / pollUs) + 1) * pollUs)) {
      const atUs = event === undefined ? run.nowUs : evaluator.firstTimeOf(event);
      if (atUs === undefined || (when !== undefined && evaluator.read([when])[when] !== true)) continue;
      if (event !== undefined) return { run, event: { pattern: event, atUs } };
      return { run, event: when === undefined ? last : null };
    }
    return null;
  }
}
