import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TimingName } from '../../engine/world/scenario.ts';
import type { View } from '../../projection/view.ts';
import type { Wait } from '../../scenario/format/cue.ts';
import type { EvaluatedRun } from '../expressions/evaluated-run.ts';
import { RunEvaluator } from '../expressions/run-evaluator.ts';

/** The interval at which events and conditions are checked. */
const POLL_US: Readonly<Record<TimingName, number>> = { classroom: 100_000, kafka: 10_000, fast: 10_000 };

/** The time of a cue, at which the wait for the next one begins. */
export interface CueTime {
  readonly atUs: InstantUs;
  /** The event that ended the wait. The next cue must not miss what happened between this event and the poll. */
  readonly event?: { readonly pattern: string; readonly atUs: InstantUs };
}

/**
 * Begins to wait for a cue of a scenario or of a lesson's script. Returns a function to call at each poll, which gives
 * the cue's time once it is known. That time can lie ahead of the run. Several waits can share the poll's `view`.
 */
export function waitForCue(
  run: EvaluatedRun,
  wait: Wait,
  start: CueTime,
  format: 'scenario' | 'script',
): (view?: () => View) => CueTime | null {
  const { event: pattern, when, afterMs = 0, notBeforeMs = 0 } = wait;
  const delayed = (ready: CueTime): CueTime => {
    const atUs = Math.max(ready.atUs + Math.round(afterMs * 1000), Math.round(notBeforeMs * 1000));
    return atUs === ready.atUs ? ready : { atUs };
  };
  if (pattern === undefined && when === undefined) return () => delayed(start);
  const evaluator = new RunEvaluator(run.shown, eventsFromUs(wait, start));
  let hasWaitedForCondition = false;
  return (view) => {
    if (run.nowUs < start.atUs) return null;
    const eventUs = pattern === undefined ? undefined : evaluator.eventsMatching(pattern)[0]?.id.atUs;
    if (pattern !== undefined && eventUs === undefined) return null;
    if (when !== undefined && evaluator.read([when], view?.())[when] !== true) {
      hasWaitedForCondition = true;
      return null;
    }
    const atUs = run.nowUs;
    // The released formats differ here: only a script goes on counting events while it waits for the condition.
    if (pattern === undefined || eventUs === undefined || (hasWaitedForCondition && format === 'scenario'))
      return delayed({ atUs });
    return delayed({ atUs, event: { pattern, atUs: eventUs } });
  };
}

/** One step of a machine emits several events at one instant. They count for the next cue only if it has another pattern. */
function eventsFromUs({ event: pattern }: Wait, { atUs, event }: CueTime): InstantUs {
  if (event === undefined) return atUs;
  return pattern === event.pattern ? event.atUs + 1 : event.atUs;
}

export function nextPollUs({ nowUs, shown }: EvaluatedRun): InstantUs {
  const pollUs = POLL_US[shown.world().scenario.cluster.timing];
  return (Math.floor(nowUs / pollUs) + 1) * pollUs;
}
