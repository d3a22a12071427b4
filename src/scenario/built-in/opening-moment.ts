import type { InstantUs } from '../../engine/kernel/units.ts';

/** The page opens on a cluster that already serves: so much of a built-in run is played before the first picture. */
export const OPENING_MOMENT_US: InstantUs = 22_000_000;
