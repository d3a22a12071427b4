import type { BrokerId } from '../../kernel/units.ts';
import type { TransactionState } from './charts.ts';

/** What happens to transactions, as their coordinator sees it. */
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
  /** Open for longer than its `transaction.timeout.ms`: the coordinator aborts it. */
  | {
      readonly type: 'TransactionTimedOut';
      readonly brokerId: BrokerId;
      readonly transactionalId: string;
      readonly openMs: number;
      readonly timeoutMs: number;
    };
