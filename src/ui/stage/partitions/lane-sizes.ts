import type { LaneLog } from '../../../projection/focus/lanes-view.ts';
import { duplicatesIn } from '../../../projection/lanes/duplicates.ts';
import type { Lane } from '../../../projection/lanes/lane.ts';
import { layoutLane, xOfOffset, type Slot } from '../../layout/lane-layout.ts';

/** The heights of a lane's rows in pixels. `header` includes the card's border and padding. */
export const LANE_ROWS = { header: 24, brackets: 16, offsets: 16, track: 44, marks: 18, shareStates: 59 } as const;

/** From this many partitions, only the consumers of the open lanes have links. */
export const MANY_PARTITIONS = 12;

/** The width in which a Fetch request waits. */
const WAITING_WIDTH = 136;

/** The width after the last record, into which the next one drops. */
const FREE_SLOT_WIDTH = 66;

/**
 * A `wide` lane has its name to the left of the records, and the waiting Fetch to their right. A `stacked` lane has
 * both in a row above the records.
 */
export type LaneForm = 'wide' | 'stacked';

export interface LaneGeometry {
  readonly slots: readonly Slot[];
  /** The width of the well that holds the records, before scaling. */
  readonly wellWidth: number;
  readonly scale: number;
  /** The centre of the slot that the next record takes, from the track's left edge and after scaling. */
  readonly nextSlotX: number;
}

export interface LaneSpace {
  readonly form: LaneForm;
  /** Whether the stage has the height to enlarge a short log. */
  readonly canGrow: boolean;
  /** The older offset that the user has unfolded. */
  readonly browsed: number | null;
}

const ENLARGED = 1.35;
/** A log is enlarged only while a record of this width fits for every offset, so that nothing folds because of it. */
const WIDEST_RECORD = 82;

/** Places a lane's records in a track. The lane and the routes of its messages both use the result. */
export function laneGeometryOf(
  lane: Lane,
  log: LaneLog | undefined,
  trackWidth: number,
  { form, canGrow, browsed }: LaneSpace,
): LaneGeometry {
  const room = trackWidth - (form === 'wide' ? WAITING_WIDTH : 0);
  const scale = canGrow && (lane.logEndOffset + 1) * WIDEST_RECORD * ENLARGED <= room ? ENLARGED : 1;
  const wellWidth = Math.max(0, room / scale);
  const duplicates = [...duplicatesIn(log?.records ?? [])].slice(0, 2).flat();
  const slots = layoutLane(lane, log, wellWidth - FREE_SLOT_WIDTH, browsed, duplicates);
  return { slots, wellWidth, scale, nextSlotX: (xOfOffset(slots, Infinity) + FREE_SLOT_WIDTH / 2) * scale };
}
