import type { HostName, InstantUs, Offset } from '../engine/kernel/units.ts';

/** What has become of a record. `atUs` is the time since which that is so. */
export type RecordFate = { readonly atUs: InstantUs } &
  /** No leader has it, but its producer holds it, or it is on its way. */
  (
    | { readonly kind: 'sending' }
    /** The latest leader has it once. */
    | {
        readonly kind: 'stored';
        readonly offset: Offset;
        readonly committedUs: InstantUs | null;
        readonly firstRead: { readonly client: HostName; readonly atUs: InstantUs } | null;
        readonly survival: Survival | null;
      }
    /** The latest leader has more than one attempt to send it. */
    | { readonly kind: 'duplicated'; readonly offsets: readonly Offset[] }
    /** The producer has reported an error. The latest leader may have the record all the same, at `offsets`. */
    | { readonly kind: 'failed'; readonly error: string; readonly offsets: readonly Offset[] }
    /** The latest leader does not have it, and nothing will send it again. */
    | ({ readonly kind: 'lost' } & LossCause)
    /** It was stored, and its topic has been deleted or a cleanup has removed it. A cleanup has the time of the append. */
    | { readonly kind: 'deleted' }
  );

export type LossCause =
  /** It was sent with acks=0, and no leader appended it. */
  | { readonly cause: 'neverAppended' }
  /** `broker` appended it, and `leader` took over without it. After a restart they can be the same. */
  | { readonly cause: 'leaderChanged'; readonly acks: -1 | 0 | 1; readonly broker: HostName; readonly leader: HostName }
  /** The producer's process ended while the record was still in its buffer, or was not running. */
  | { readonly cause: 'producerStopped' };

/** The latest change of leader that a stored record has come through. */
export interface Survival {
  readonly atUs: InstantUs;
  readonly leader: HostName;
  /** The new leader had fetched the record before or after its commit, or had appended it in an earlier leadership. */
  readonly reason: 'committed' | 'fetched' | 'appended';
}

/** The latest record that the user sent. */
export interface OwnRecordView {
  readonly sentUs: InstantUs;
  readonly client: HostName;
  /** This is null until the record is in a Produce request. */
  readonly key: string | null;
  /** The setting that it was sent with, or null until it is sent. */
  readonly acks: -1 | 0 | 1 | null;
  readonly isResent: boolean;
  readonly fate: RecordFate;
}
