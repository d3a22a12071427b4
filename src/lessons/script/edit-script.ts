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

/** Returns whether a step only follows the one before it, at once or after a delay. */
export function isDelay(at: StepTime): boolean {
  return !waitsForEvent(at) && at.notBeforeMs === undefined;
}

/** Inserts a step after those that happen up to its time. A caption that lost its event follows it, and may get one. */
export function insertStep(steps: readonly TimedStep[], step: ScriptStep, atUs: InstantUs): readonly TimedStep[] {
  // Steps that were added at one paused instant are played a microsecond apart.
  const index = steps.findLastIndex((one) => (one.atUs ?? (one.step.at.notBeforeMs ?? Infinity) * 1000) < atUs + 1000);
  const inserted = steps.toSpliced(index + 1, 0, { step, atUs });
  const next = steps[index + 1];
  if (next === undefined || next.atUs === null) return inserted;
  // If the new step falls into the next one's delay, only the rest of that delay remains.
  const afterMs = (next.atUs - atUs) / 1000;
  return afterMs <= (next.step.at.afterMs ?? 0) ? inserted.with(index + 2, withTime(next, { afterMs })) : inserted;
}

/** Removes a step. If the next one only follows it after a delay, that one takes over its wait and so keeps its time. */
export function removeStep(steps: readonly TimedStep[], index: number): readonly TimedStep[] {
  const [removed, next] = [steps[index], steps[index + 1]];
  const rest = steps.toSpliced(index, 1);
  if (removed === undefined || removed.atUs === null || next === undefined || !isDelay(next.step.at)) return rest;
  const { at } = removed.step;
  const delayMs = next.step.at.afterMs ?? 0;
  const field = at.notBeforeMs === undefined ? 'afterMs' : 'notBeforeMs';
  return rest.with(index, withTime(next, { ...at, [field]: (at[field] ?? 0) + delayMs }));
}

function withTime({ step, atUs }: TimedStep, at: StepTime): TimedStep {
  return { step: { ...step, at }, atUs };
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
  // A step that waits beyond its event uses the event only to tell the time.
  const areDelayed = [first, second].every(({ step: { at } }) => !waitsForEvent(at) || at.afterMs !== undefined);
  const inPlaceOf = (own: TimedStep, other: TimedStep): TimedStep => {
    if (!areDelayed && waitsForEvent(own.step.at)) return own;
    if (areDelayed || !waitsForEvent(other.step.at))
      return { step: { ...own.step, at: other.step.at }, atUs: other.atUs };
    // The event may come much sooner without this step before it, so its old time says nothing.
    if (own === first) return { step: { ...own.step, at: { afterMs: 1000 } }, atUs: other.atUs };
    // A step that moves ahead of an event must come before it, or the event would be missed.
    const atUs = other.atUs === null ? null : Math.max(steps[index - 1]?.atUs ?? 0, other.atUs - 2_000_000);
    return atUs === null ? own : { step: { ...own.step, at: atTime(atUs) }, atUs };
  };
  return steps.toSpliced(index, 2, inPlaceOf(second, first), inPlaceOf(first, second));
}
