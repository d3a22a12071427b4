import type { LeaderEpoch, Offset } from '../../engine/kernel/units.ts';

/** A batch in a log. `end` is exclusive, and compaction can leave fewer records than offsets. */
export interface StoredBatch {
  readonly from: Offset;
  readonly end: Offset;
  readonly recordCount: number;
}

/** A record as text. Long texts are truncated, and bytes that are not text are written in hexadecimal. */
export interface RecordView {
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch;
  readonly timestampMs: number;
  readonly key: string | null;
  /** Null for a tombstone or a control record. */
  readonly value: string | null;
  readonly headers: readonly { readonly key: string; readonly value: string | null }[];
  /** The type of a control record, such as `COMMIT`. */
  readonly control: string | null;
  /** Whether this is the user's latest message. */
  readonly isMine: boolean;
  /** The batch that it shares with other records, if it does. */
  readonly batch?: StoredBatch;
}
