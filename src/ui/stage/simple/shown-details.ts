import type { UiState } from '../../../app/store/playground-store.ts';
import type { ReplicaView } from '../../../projection/view.ts';

/** What Replicas shows of each broker's own state. The Details switch shows all of it, and a lesson what it has revealed. */
export interface ShownDetails {
  readonly offsets: boolean;
  readonly epochs: boolean;
  readonly disk: boolean;
  readonly metadata: boolean;
  readonly elr: boolean;
  /** With the Details switch, the water follows each replica's own high watermark, and the controller's view is shown. */
  readonly isSwitchedOn: boolean;
}

export function shownDetailsOf({ showsDetails, revealed }: Pick<UiState, 'showsDetails' | 'revealed'>): ShownDetails {
  const shows = (subject: Exclude<keyof ShownDetails, 'isSwitchedOn'>): boolean =>
    showsDetails || revealed?.[subject] === true;
  return {
    offsets: shows('offsets'),
    epochs: shows('epochs'),
    disk: shows('disk'),
    metadata: shows('metadata'),
    elr: shows('elr'),
    isSwitchedOn: showsDetails,
  };
}

/** Returns a replica as its tank draws it. */
export function drawnReplica(replica: ReplicaView, { disk, isSwitchedOn }: ShownDetails): ReplicaView {
  return {
    ...replica,
    ...(disk ? {} : { flushedOffset: replica.logEndOffset, rolledAt: [] }),
    ...(isSwitchedOn ? { committedOffset: replica.highWatermark } : {}),
  };
}
