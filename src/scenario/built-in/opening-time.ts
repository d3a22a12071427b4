import type { InstantUs } from '../../engine/kernel/units.ts';

/** A built-in run is played this far before it is shown, so that the cluster is already serving. */
export const OPENING_TIME_US: InstantUs = 22_000_000;
