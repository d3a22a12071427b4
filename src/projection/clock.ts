import { US_PER_MS, type EpochMs, type InstantUs } from '../engine/kernel/units.ts';
import type { ClockStep } from '../engine/machine/contract.ts';
import type { World } from '../engine/world/world-state.ts';

/** Returns how far the machines' clocks had been stepped at a virtual time. */
export function clockOffsetMs(world: World, atUs: InstantUs): number {
  return stepsOf(world).findLast((step) => step.atUs <= atUs)?.offsetMs ?? 0;
}

/** Returns the date on the machines' clocks at a virtual time, with its fraction of a millisecond. */
export function dateAt(world: World, atUs: InstantUs): EpochMs {
  return world.scenario.cluster.epochMs + clockOffsetMs(world, atUs) + atUs / US_PER_MS;
}

/** Returns the latest virtual time at which the machines' clocks showed a date. */
export function instantOfDate(world: World, dateMs: EpochMs): InstantUs {
  const unsteppedUs = (dateMs - world.scenario.cluster.epochMs) * US_PER_MS;
  let endUs = world.nowUs;
  for (const step of stepsOf(world).toReversed()) {
    const atUs = unsteppedUs - step.offsetMs * US_PER_MS;
    if (atUs > step.atUs - US_PER_MS && atUs <= endUs) return atUs;
    endUs = step.atUs;
  }
  return unsteppedUs;
}

/** All clocks step together, and the first machine has been there for every step. */
function stepsOf(world: World): readonly ClockStep[] {
  return world.runners[0]?.state.clockSteps ?? [];
}
