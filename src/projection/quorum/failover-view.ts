import type { InstantUs, Offset } from '../../engine/kernel/units.ts';

/** The work of a new controller, from its election until it has taken over. */
export interface FailoverView {
  /** The id of the broker or controller. */
  readonly id: number;
  readonly electedUs: InstantUs;
  readonly partitionCount: number;
  /** The znodes that it read to load the cluster's state, and the time until it had them. Both are 0 with KRaft. */
  readonly readCount: number;
  readonly loadUs: number;
  /** The time until it had elected the last leader, or with KRaft until it had committed the start of its epoch. */
  readonly totalUs: number;
  readonly leaderCount: number;
  /** With KRaft, the end of the log that it already had when it was elected. */
  readonly logEndOffset: Offset | null;
}
