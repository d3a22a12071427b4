import type { BrokerId } from '../../kernel/units.ts';
import type { TransactionState } from './transitions.ts';

/** The trace events of the transaction coordinator. */
export type TransactionTrace =
  /** The state is committed in `__transaction_state`. */
  | {
      readonly type: 'TransactionStateChanged';
      readonly brokerId: BrokerId;
      readonly transactionalId: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly state: TransactionState;
      readonly partitions: readonly string[];
    }
  /** The coordinator aborts a transaction that exceeded its `transaction.timeout.ms`. */
  | {
      readonly type: 'TransactionTimedOut';
      readonly brokerId: BrokerId;
      readonly transactionalId: string;
      readonly openMs: number;
      readonly timeoutMs: number;
    };
