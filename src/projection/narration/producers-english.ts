import { reasonOf } from './error-reasons.ts';
import { offsetsInEnglish } from './groups-english.ts';
import { say, span } from './sentence.ts';
import { pluralize, partitionName, type Templates } from './format.ts';

const ACKS = { [-1]: 'by every in-sync replica', 1: 'by the leader alone' } as const;

const TRANSACTION_STATES = {
  Empty: 'no transaction, and a new epoch that fences older producers',
  PrepareCommit: 'the commit is decided; a marker goes to each partition',
  PrepareAbort: 'the abort is decided; a marker goes to each partition',
  CompleteCommit: 'every partition has its marker, the commit is complete',
  CompleteAbort: 'every partition has its marker, the abort is complete',
  Dead: 'nobody has used it for long, it is forgotten',
  PrepareEpochFence: 'a new epoch fences its producer',
} as const;

function onPartitions(partitions: readonly string[]): string {
  return partitions.length === 0 ? ', in which no record was sent' : ` on ${partitions.join(', ')}`;
}

/** English templates for producer events. */
export const producersInEnglish = {
  RecordsAcknowledged: (event) => {
    const records = `${pluralize(event.recordCount, 'record')} for ${partitionName(event)}`;
    if (event.acks === 0)
      return say`${event.client}: ${records} sent; with acks=0 nobody says whether ${event.recordCount === 1 ? 'it' : 'they'} arrived.`;
    // The broker recognized a duplicate batch but no longer knew its offset.
    const place = event.baseOffset < 0 ? '' : `, from offset ${event.baseOffset}`;
    return say`${event.client}: ${records} acknowledged ${ACKS[event.acks]}${place}.`;
  },
  RecordsFailed: (event) =>
    say`${event.client} gives up ${pluralize(event.recordCount, 'record')} for ${partitionName(event)}: ${span('out', event.error)}${reasonOf(event.error, 'en')}.`,
  ProduceRetried: (event) =>
    say`${event.client} sends again to ${partitionName(event)} after ${event.error}, attempt ${event.attempt}.`,
  ProducerReplaced: (event) =>
    say`${event.client} has closed its producer and begins with a new one: a producer keeps the configs that it was made with.`,
  BatchSplit: (event) =>
    event.pieceCount === 1
      ? say`${partitionName(event)} takes no batch as large as ${event.client}’s ${pluralize(event.recordCount, 'record')}, and batch.size makes no smaller ones: it sends the very same again.`
      : say`${partitionName(event)} takes no batch as large as ${event.client}’s ${pluralize(event.recordCount, 'record')}: they go out in ${event.pieceCount} pieces.`,
  ProducerIdAssigned: (event) =>
    event.transactionalId === null
      ? say`${event.client} is producer ${event.producerId} from now on: its batches carry that id and a sequence, so that a repeated one is known.`
      : say`${event.client} works under transactional id ${event.transactionalId}, as producer ${event.producerId} with epoch ${event.producerEpoch}; whoever had an older epoch is fenced.`,
  ProducerEpochBumped: (event) =>
    say`${event.client} goes on with epoch ${event.producerEpoch}, and counts from 0 again in ${event.partitions.join(', ')}: the sequence had a gap there.`,
  ProducerFailed: (event) =>
    event.severity === 'retriable'
      ? say`${event.client} waits ${span('out', 'in vain')} for the coordinator of ${event.transactionalId ?? ''}, and asks again (${event.message}).`
      : event.severity === 'abortable'
        ? say`${event.client} has to ${span('out', 'abort')} its transaction: ${event.error}.`
        : say`${event.client} can send ${span('out', 'nothing more')}: ${event.error}.`,
  TransactionStateChanged: (event) =>
    say`Broker ${event.brokerId}, coordinator of ${event.transactionalId}: ${event.state === 'Ongoing' ? `the transaction writes to ${event.partitions.join(', ')}` : TRANSACTION_STATES[event.state]}.`,
  TransactionTimedOut: (event) =>
    say`Broker ${event.brokerId} ${span('out', 'aborts')} the transaction of ${event.transactionalId}: it has been open for ${Math.round(event.openMs / 1000)} s, and transaction.timeout.ms is ${event.timeoutMs}.`,
  TransactionBegun: (event) => say`${event.client} begins a transaction.`,
  TransactionOffsetsSent: (event) =>
    say`${event.client} sends how far group ${event.group} has read with its transaction: ${offsetsInEnglish(event.offsets)}. That counts once the transaction is committed.`,
  TransactionCommitted: (event) => say`${event.client} has committed its transaction${onPartitions(event.partitions)}.`,
  TransactionAborted: (event) =>
    say`${event.client} has aborted its transaction${onPartitions(event.partitions)}: its records stay in the log, and no read_committed consumer gets them.`,
} satisfies Partial<Templates>;
