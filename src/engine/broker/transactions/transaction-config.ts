import type { ConfigTexts } from '../../configs/config-def.ts';
import { flagConfig, numberConfig } from '../../configs/effective-configs.ts';

/** The supported subset of TransactionStateManagerConfigs. */
export interface TransactionConfig {
  readonly maxTimeoutMs: number;
  readonly expirationMs: number;
  readonly abortTimedOutIntervalMs: number;
  readonly removeExpiredIntervalMs: number;
  readonly verifiesPartitions: boolean;
  readonly addPartitionsBackoffMs: number;
  readonly addPartitionsBackoffMaxMs: number;
}

export function resolveTransactionConfig(texts: ConfigTexts): TransactionConfig {
  const number = (name: string): number => numberConfig('broker', name, texts);
  return {
    maxTimeoutMs: number('transaction.max.timeout.ms'),
    expirationMs: number('transactional.id.expiration.ms'),
    abortTimedOutIntervalMs: number('transaction.abort.timed.out.transaction.cleanup.interval.ms'),
    removeExpiredIntervalMs: number('transaction.remove.expired.transaction.cleanup.interval.ms'),
    addPartitionsBackoffMs: number('add.partitions.to.txn.retry.backoff.ms'),
    addPartitionsBackoffMaxMs: number('add.partitions.to.txn.retry.backoff.max.ms'),
    verifiesPartitions: flagConfig('broker', 'transaction.partition.verification.enable', texts),
  };
}
