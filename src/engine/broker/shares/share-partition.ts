import type { Uuid, PartitionId, InstantUs, LeaderEpoch, Offset } from '../../kernel/units.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import type { InclusiveRange } from '../../protocol/offset-ranges.ts';
import type { AcknowledgeType } from '../../protocol/share-protocol.ts';

/** The delivery state of a record in one share group (RecordState). The last two are final. */
export type RecordState = 'available' | 'acquired' | 'acknowledged' | 'archived';

/** The stored number of each state. */
export const DELIVERY_STATES = { available: 0, acquired: 1, acknowledged: 2, archived: 4 } as const;

/** Why a record changed its state. At the delivery count limit, a cause that would make it available archives it. */
export type RecordStateCause =
  | AcknowledgeType
  | 'fetch'
  | 'lockExpired'
  | 'sessionClosed'
  | 'aborted'
  | 'compacted'
  | 'deleted';

/** Identifies the state of one group in one partition (SharePartitionKey). */
export interface SharePartitionId {
  readonly groupId: string;
  readonly topicId: Uuid;
  readonly partition: PartitionId;
}

export interface RecordHolder {
  readonly memberId: string;
  /** The member's name in trace events. */
  readonly clientId: string;
}

/** Consecutive records of one in-flight batch that have the same state. */
export interface RecordRun extends InclusiveRange {
  /** The records that were first acquired together, and are delivered again together (InFlightBatch). */
  readonly batch: InclusiveRange;
  readonly state: RecordState;
  readonly deliveryCount: number;
  /** The member that holds the records, or held them last. */
  readonly holder: RecordHolder | null;
  /** The end of the acquisition lock. It applies only while the records are acquired. */
  readonly lockedUntilUs: InstantUs;
  /** The cause of the latest change, or null if there was none under this leader. */
  readonly cause: RecordStateCause | null;
  /** The change that the share coordinator has yet to confirm. Until then the records stay acquired. */
  readonly pending: { readonly writeId: number; readonly state: RecordState; readonly cause: RecordStateCause } | null;
}

/** What a partition's leader knows about one share group (SharePartition). */
export interface SharePartition extends SharePartitionId {
  readonly topic: string;
  /** Distinguishes this instance from earlier ones, whose requests may still be answered. */
  readonly loadId: number;
  readonly isLoaded: boolean;
  readonly leaderEpoch: LeaderEpoch;
  readonly stateEpoch: number;
  /** The group has finished with all earlier records. */
  readonly startOffset: Offset;
  /** The fetch offset of the latest read. */
  readonly lastFetchOffset?: Offset;
  /** The in-flight records in offset order. An offset from `startOffset` on that is in no run is available. */
  readonly runs: readonly RecordRun[];
}

/** Returns the key whose hash selects the share coordinator. */
export function sharePartitionKey({ groupId, topicId, partition }: SharePartitionId): string {
  return `${groupId}:${uuidToBase64(topicId)}:${partition}`;
}

export function isFinalState(state: RecordState): boolean {
  return state === 'acknowledged' || state === 'archived';
}

/** Returns the offset after the last in-flight record. */
export function inFlightEnd({ runs, startOffset }: SharePartition): Offset {
  return (runs.at(-1)?.lastOffset ?? startOffset - 1) + 1;
}

/** Returns the first available offset. */
export function nextFetchOffset({ runs, startOffset }: SharePartition): Offset {
  let next = startOffset;
  for (const run of runs) {
    if (run.firstOffset > next || run.state === 'available') break;
    next = run.lastOffset + 1;
  }
  return next;
}

/** Returns a new in-flight batch of records that were never delivered. */
export function newRecordRun({ firstOffset, lastOffset }: InclusiveRange): RecordRun {
  return {
    firstOffset,
    lastOffset,
    batch: { firstOffset, lastOffset },
    state: 'available',
    deliveryCount: 0,
    holder: null,
    lockedUntilUs: 0,
    cause: null,
    pending: null,
  };
}
