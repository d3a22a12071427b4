import { offsetsInEnglish } from './groups-en.ts';
import { say, span } from './sentence.ts';
import { partitionName, type Templates, reasonOf } from './format.ts';
import { errorReasonsEn } from './error-reasons-en.ts';
import { pluralize } from '../words-en.ts';

const ACKS = { [-1]: 'by every in-sync replica', 1: 'by the leader only' } as const;

const TRANSACTION_STATES = {
  Empty: 'no transaction, and a new epoch that fences older producers',
  PrepareCommit: 'the commit is decided; a marker goes to each partition',
  PrepareAbort: 'the abort is decided; a marker goes to each partition',
  CompleteCommit: 'every partition has its marker, so the commit is complete',
  CompleteAbort: 'every partition has its marker, so the abort is complete',
  Dead: 'the transactional id was unused and has expired',
  PrepareEpochFence: 'a new epoch fences its producer',
} as const;

function onPartitions(partitions: readonly string[]): string {
  return partitions.length === 0 ? ', which contained no records' : ` on ${partitions.join(', ')}`;
}

/** English templates for producer events. */
export const producersInEnglish = {
  RecordsAcknowledged: (event) => {
    const records = `${pluralize(event.recordCount, 'record')} for ${partitionName(event)}`;
    if (event.acks === 0)
      return say`${event.client}: ${records} sent; with acks=0, nothing confirms that ${event.recordCount === 1 ? 'it' : 'they'} arrived.`;
    // The broker recognized a duplicate batch but no longer knew its offset.
    const place = event.baseOffset < 0 ? '' : `, from offset ${event.baseOffset}`;
    return say`${event.client}: ${records} acknowledged ${ACKS[event.acks]}${place}.`;
  },
  RecordsFailed: (event) =>
    say`${event.client} failed to send ${pluralize(event.recordCount, 'record')} to ${partitionName(event)}: ${span('out', event.error)}${reasonOf(event.error, errorReasonsEn)}.`,
  ProduceRetried: (event) =>
    say`${event.client} is retrying a batch for ${partitionName(event)} after ${event.error}, attempt ${event.attempt}.`,
  ProcessorStepChanged: ({ client, step, recordCount, error }) => {
    const records = pluralize(recordCount, 'record');
    return {
      starting: say`${client} is starting its producer and consumer.`,
      reading:
        error === null ? say`${client} is polling for records.` : say`${client} rewound its input after ${error}.`,
      processing: say`${client} is processing ${records}.`,
      writing: say`${client} is writing ${records}.`,
      committing: say`${client} has written ${records}, and has not committed its input offsets yet.`,
      aborting: say`${client} is aborting its transaction after ${error ?? ''}.`,
      fenced: say`${client} is ${span('out', 'fenced')} and stops processing: its transactional.id has a newer producer epoch.`,
    }[step];
  },
  ProducerReplaced: (event) =>
    say`${event.client} closed its producer and created a new one, because a producer’s configs cannot be changed.`,
  BatchSplit: (event) =>
    event.pieceCount === 1
      ? say`${event.client}’s batch of ${pluralize(event.recordCount, 'record')} is too large for ${partitionName(event)}. batch.size does not split it any smaller, so the same batch is retried.`
      : say`${event.client}’s batch of ${pluralize(event.recordCount, 'record')} is too large for ${partitionName(event)}, so it was split into ${event.pieceCount} batches.`,
  ProducerIdAssigned: (event) =>
    event.transactionalId === null
      ? say`${event.client} got producer id ${event.producerId}. Its batches carry this id and a sequence number, so brokers can detect duplicates.`
      : say`${event.client} initialized transactional id ${event.transactionalId} with producer id ${event.producerId} and producer epoch ${event.producerEpoch}. Producers with older epochs are fenced.`,
  ProducerEpochBumped: (event) =>
    say`${event.client} bumped its producer epoch to ${event.producerEpoch} and reset its sequence numbers for ${event.partitions.join(', ')}, because they had a gap.`,
  ProducerFailed: (event) =>
    event.severity === 'retriable'
      ? say`${event.client} ${span('out', 'timed out')} waiting for the coordinator of ${event.transactionalId ?? ''}, and is retrying (${event.message}).`
      : event.severity === 'abortable'
        ? say`${event.client} must ${span('out', 'abort')} its transaction: ${event.error}.`
        : say`${event.client} ${span('out', 'can no longer send')}: ${event.error}.`,
  TransactionStateChanged: (event) =>
    say`Broker ${event.brokerId}, coordinator of ${event.transactionalId}: ${event.state === 'Ongoing' ? `the transaction writes to ${event.partitions.join(', ')}` : TRANSACTION_STATES[event.state]}.`,
  TransactionTimedOut: (event) =>
    say`Broker ${event.brokerId} ${span('out', 'aborted')} the transaction of ${event.transactionalId}: it was open for ${Math.round(event.openMs / 1000)} s, and transaction.timeout.ms is ${event.timeoutMs}.`,
  TransactionBegun: (event) => say`${event.client} began a transaction.`,
  TransactionOffsetsSent: (event) =>
    say`${event.client} added group ${event.group}’s offsets to its transaction: ${offsetsInEnglish(event.offsets)}. They take effect when the transaction commits.`,
  TransactionCommitted: (event) => say`${event.client} committed its transaction${onPartitions(event.partitions)}.`,
  TransactionAborted: (event) =>
    say`${event.client} aborted its transaction${onPartitions(event.partitions)}. The records stay in the log, but read_committed consumers skip them.`,
} satisfies Partial<Templates>;
