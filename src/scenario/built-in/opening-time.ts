import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Scenario } from '../../engine/world/scenario.ts';

const DEFAULT_OPEN_MS = 22_000;

/** Returns how far a scenario is played before it is shown, so that the cluster is already serving. */
export function openingTimeOf({ openMs = DEFAULT_OPEN_MS }: Pick<Scenario, 'openMs'>): InstantUs {
  return Math.floor(openMs * 1000);
}
