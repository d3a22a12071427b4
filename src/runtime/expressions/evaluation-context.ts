import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { MetricsHistory } from '../../projection/metrics/history.ts';
import type { View } from '../../projection/view.ts';
import type { PastLoad } from './past-load.ts';

/** The state of a run at one time, against which expressions are evaluated. */
export interface EvaluationContext {
  readonly view: View;
  readonly world: World;
  /** The number of records that were lost after being acknowledged with acks=all. */
  readonly lostCount: number;
  readonly metrics: () => MetricsHistory;
  readonly openedUs: InstantUs;
  /** Returns the events of one type since the lesson opened, in order. */
  readonly happened: (type: string) => readonly TraceRecord[];
  /** Like `happened`, but since the run began. */
  readonly everHappened: (type: string) => readonly TraceRecord[];
  /** Returns what had been measured at a time up to now, or null without hardware. */
  readonly loadAt: (atUs: InstantUs) => PastLoad | null;
  /** Returns the context at the time the lesson opened. */
  readonly opening: () => EvaluationContext;
}
