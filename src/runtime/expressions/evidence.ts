import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { MetricsHistory } from '../../projection/metrics/history.ts';
import type { View } from '../../projection/view.ts';

/** A moment of a run, with all that expressions may ask about it. */
export interface Evidence {
  readonly view: View;
  readonly world: World;
  /** How many records were lost though their producers had been told that they are kept, with acks=all. */
  readonly lostCount: number;
  readonly metrics: () => MetricsHistory;
  readonly openedUs: InstantUs;
  /** Events of a type, from the moment at which the lesson opened to this one, in order. */
  readonly happened: (type: string) => readonly TraceRecord[];
  /** The moment at which the lesson opened. */
  readonly opening: () => Evidence;
}
