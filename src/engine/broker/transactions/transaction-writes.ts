import type { LeaderEpoch } from '../../kernel/units.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import type { Transit } from './transaction.ts';

/** For what the transaction coordinator wrote; it finds here all that it needs to go on. */
export type TransactionWrite =
  | TransitWrite
  /** Tombstones of ids that nobody has used for long. */
  | {
      readonly type: 'expired';
      readonly coordinatorEpoch: LeaderEpoch;
      readonly ids: readonly { readonly transactionalId: string; readonly producerEpoch: number }[];
    }
  /** Markers in partitions that this broker leads, for the coordinator that asked for them. */
  | {
      readonly type: 'markers';
      readonly requestId: number;
      readonly producerId: number;
      readonly result: EndTxnResult;
    };

export interface TransitWrite {
  readonly type: 'transit';
  readonly transactionalId: string;
  readonly coordinatorEpoch: LeaderEpoch;
  readonly transit: Transit;
  readonly then:
    | { readonly type: 'initProducerId'; readonly requestId: number; readonly version: number }
    | AddedPartitions
    | StoredEnd
    /** All markers are written. */
    | { readonly type: 'complete' };
}

export interface AddedPartitions {
  readonly type: 'addPartitions';
  readonly requestId: number;
  readonly version: number;
  /** Null: offsets of a group were added (AddOffsetsToTxn). */
  readonly topics: readonly { readonly name: string; readonly partitions: readonly number[] }[] | null;
}

/** PrepareCommit or PrepareAbort was written; now the markers are sent. */
export interface StoredEnd {
  readonly type: 'end';
  readonly result: EndTxnResult;
  readonly isEpochFence: boolean;
  readonly reply: EndReply;
}

/** Who wants to know that a transaction is being ended. */
export type EndReply =
  | { readonly to: 'EndTxn'; readonly requestId: number; readonly version: number }
  /** A new producer under the same id, who is to ask again. */
  | { readonly to: 'InitProducerId'; readonly requestId: number; readonly version: number }
  /** The check for transactions that take too long. */
  | { readonly to: 'nobody' };
