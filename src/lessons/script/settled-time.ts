import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TimedStep } from './edit-script.ts';
import type { RunEvent } from './run-events.ts';

/** These events also happen in a cluster that is left alone. */
const ROUTINE = /^(Records|OffsetsCommitted|SegmentsDeleted|LogCleaned|Transaction)/;
const MAX_SETTLING_US = 30_000_000;
/** An event that follows the last effect by more than this is taken to have another cause. */
const QUIET_US = 8_000_000;
/** The time for the last effect to reach the other machines. */
const MARGIN_US = 1_500_000;

/** Returns when the effects of an action are over, which is before the next step, or null if it cannot happen. */
export function settledTime(steps: readonly TimedStep[], index: number, events: readonly RunEvent[]): InstantUs | null {
  const { step, atUs: fromUs = null } = steps[index] ?? {};
  if (step?.kind !== 'action' || fromUs === null) return null;
  // A step that is added within a millisecond of another one goes behind it.
  const limitUs = Math.min(
    fromUs + MAX_SETTLING_US,
    ...steps.slice(index + 1).map(({ atUs }) => (atUs ?? Infinity) - 2000),
  );
  const isMessage = step.commands.every(({ type }) => type === 'produce');
  const effectsUs = events
    .filter(({ at: { event = '' } }) => (isMessage ? event.startsWith('Records') : !ROUTINE.test(event)))
    .map(({ atUs }) => atUs)
    .filter((atUs) => atUs >= fromUs && atUs <= limitUs);
  const lastUs = effectsUs.find((atUs, i) => (effectsUs[i + 1] ?? Infinity) - atUs > QUIET_US) ?? fromUs;
  return limitUs <= fromUs ? null : Math.min(limitUs, lastUs + MARGIN_US);
}
