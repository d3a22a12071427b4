import type { LeaderEpoch } from '../../kernel/units.ts';
import type { EndTxnResult } from '../../protocol/control-batch.ts';
import type { Transit } from './transaction.ts';

/** The context that the transaction coordinator needs to continue after a write. */
export type TransactionWrite =
  | TransitWrite
  /** The tombstones of expired transactional ids. */
  | {
      readonly type: 'expired';
      readonly coordinatorEpoch: LeaderEpoch;
      readonly ids: readonly { readonly transactionalId: string; readonly producerEpoch: number }[];
    }
  /** The markers that a coordinator requested for partitions led by this broker. */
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
  /** This is set if a broker adds the partitions on behalf of the producer. */
  readonly transactionalId?: string;
  /** This is null for AddOffsetsToTxn. */
  readonly topics: readonly { readonly name: string; readonly partitions: readonly number[] }[] | null;
}

/** The continuation after PrepareCommit or PrepareAbort is written, which sends the markers. */
export interface StoredEnd {
  readonly type: 'end';
  readonly result: EndTxnResult;
  readonly isEpochFence: boolean;
  readonly reply: EndReply;
}

/** The request to respond to when a transaction ends. */
export type EndReply =
  | { readonly to: 'EndTxn'; readonly requestId: number; readonly version: number }
  /** A new producer with the same transactional id, which must retry. */
  | { readonly to: 'InitProducerId'; readonly requestId: number; readonly version: number }
  /** The transaction timeout check, which needs no response. */
  | { readonly to: 'nobody' };
