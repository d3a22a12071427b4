import type { InstantUs } from '../../engine/kernel/units.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { ScriptStep, StepTime } from '../format/lesson.ts';

/** A step with the time that it had when the script was last played, or null if it had none. */
export interface TimedStep {
  readonly step: ScriptStep;
  readonly atUs: InstantUs | null;
}

/** A fixed time keeps its place in the run when the steps before it change. */
export function atTime(atUs: InstantUs): StepTime {
  return { notBeforeMs: atUs / 1000 };
}

export function waitsForEvent({ event, when }: StepTime): boolean {
  return event !== undefined || when !== undefined;
}

/** Inserts a step after those that happen up to its time. A caption that lost its event follows it, and may get one. */
export function insertStep(steps: readonly TimedStep[], step: ScriptStep, atUs: InstantUs): readonly TimedStep[] {
  // Steps that were added at one paused instant are played a microsecond apart.
  const index = steps.findLastIndex((one) => (one.atUs ?? (one.step.at.notBeforeMs ?? Infinity) * 1000) < atUs + 1000);
  return steps.toSpliced(index + 1, 0, { step, atUs });
}

export function actionOf({ atUs, command }: SharedCommand): ScriptStep {
  return { kind: 'action', at: atTime(atUs), commands: [command] };
}

/** Adds a command as a step, or to the step of the same click. */
export function insertCommand(steps: readonly TimedStep[], { atUs, command }: SharedCommand): readonly TimedStep[] {
  const index = steps.findLastIndex(({ step }) => step.kind === 'action' && step.at.notBeforeMs === atUs / 1000);
  const click = steps[index]?.step;
  return click?.kind === 'action'
    ? steps.with(index, { step: { ...click, commands: [...click.commands, command] }, atUs })
    : insertStep(steps, actionOf({ atUs, command }), atUs);
}

/** Swaps a step with the one after it. A step with a fixed time takes the other's time, and an event stays attached. */
export function swapSteps(steps: readonly TimedStep[], index: number): readonly TimedStep[] {
  const [first, second] = [steps[index], steps[index + 1]];
  if (first === undefined || second === undefined) return steps;
  const inPlaceOf = (own: TimedStep, other: TimedStep): TimedStep => {
    if (waitsForEvent(own.step.at)) return own;
    if (!waitsForEvent(other.step.at)) return { step: { ...own.step, at: other.step.at }, atUs: other.atUs };
    // A step that moves ahead of an event must come before it, or the event would be missed.
    const atUs =
      other.atUs === null ? null : Math.max(steps[index - 1]?.atUs ?? 0, other.atUs - (own === second ? 2_000_000 : 0));
    return atUs === null ? own : { step: { ...own.step, at: atTime(atUs) }, atUs };
  };
  return steps.toSpliced(index, 2, inPlaceOf(second, first), inPlaceOf(first, second));
}
