import type { EndTxnResult } from '../../engine/protocol/control-batch.ts';
import type { EndTxnRequest } from '../../engine/protocol/generated/end-txn-request.ts';
import { listIn } from './lists.ts';
import type { TransactionStatus } from './sent-batch.ts';

/** Updates the status of each transactional batch from the markers in the logs and from the EndTxn responses. */
export class TransactionOutcomes {
  /** The statuses of the batches whose producer has not learnt the outcome, by producer id and epoch. */
  private readonly unconfirmed = new Map<string, TransactionStatus[]>();
  /** The statuses of the appended batches that no marker follows yet, by partition and producer id. */
  private readonly unmarked = new Map<string, TransactionStatus[]>();

  /** Returns the status of a batch that a producer has just sent. */
  add(producerId: number, producerEpoch: number): TransactionStatus {
    const status: TransactionStatus = { outcome: 'open', isConfirmed: false };
    listIn(this.unconfirmed, `${producerId} ${producerEpoch}`).push(status);
    return status;
  }

  batchAppended(partition: string, producerId: number, status: TransactionStatus): void {
    listIn(this.unmarked, `${partition} ${producerId}`).push(status);
  }

  markerAppended(partition: string, producerId: number, result: EndTxnResult): void {
    const key = `${partition} ${producerId}`;
    for (const status of listIn(this.unmarked, key)) status.outcome = result === 'COMMIT' ? 'committed' : 'aborted';
    this.unmarked.delete(key);
  }

  /** Handles an EndTxn request that has succeeded. Its response can precede the markers. */
  confirmed({ producerId, producerEpoch, committed }: EndTxnRequest): void {
    const key = `${producerId} ${producerEpoch}`;
    for (const status of listIn(this.unconfirmed, key)) {
      status.isConfirmed = true;
      if (status.outcome === 'open') status.outcome = committed ? 'committed' : 'aborted';
    }
    this.unconfirmed.delete(key);
  }
}
