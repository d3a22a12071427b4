import type { Restart, SequenceRange } from '../../projection/producer/sender-view.ts';
import { rangeText, recordsEn, waitText } from './producer-en.ts';

/** The last batch that was sent. */
export interface LastBatch {
  readonly recordCount: number;
  readonly waitedUs: number;
}

function lastBatchText({ recordCount, waitedUs }: LastBatch): string {
  return `The last batch waited ${waitText(waitedUs)}, and had ${recordsEn(recordCount)}.`;
}

function bufferedText({ deliveredCount, failedCount }: Restart): string {
  if (deliveredCount + failedCount === 0) return 'It had no buffered records.';
  const sent = `Before it closed, it finished sending ${recordsEn(deliveredCount)}`;
  if (failedCount === 0) return `${sent}.`;
  return deliveredCount === 0
    ? `Before it closed, ${recordsEn(failedCount)} failed.`
    : `${sent}, and ${failedCount} failed.`;
}

/** What the narrator says on the Producer close-up. */
export const producerReportsEn = {
  real: (name: string) => ({
    headline: `These are the batches in the requests of ${name}.`,
    detail: 'A broker cannot see how a real client fills its batches, or how long they wait.',
  }),
  idle: {
    headline: 'The producer collects each partition’s records in a batch.',
    detail:
      'A batch is ready when it reaches batch.size, or when linger.ms runs out. One request carries a broker’s batches together.',
  },
  atOnce: {
    headline: 'With linger.ms=0, a batch is ready at once.',
    detail: 'No record waits for others, so light traffic takes many small requests.',
  },
  byTime: (last: LastBatch) => ({
    headline: 'Batches leave when linger.ms runs out.',
    detail: `${lastBatchText(last)} A longer wait means fewer, larger requests.`,
  }),
  bySize: (last: LastBatch) => ({
    headline: 'Batches fill up, and a full batch does not wait for linger.ms.',
    detail: `${lastBatchText(last)} The next record opens a new batch.`,
  }),
  sameBroker: 'A batch for the same broker leaves early, in the same request.',
  sticky: (key: string) => ({
    headline: `The last record had no key, and went to ${key}.`,
    detail: 'The producer sticks to one partition for about batch.size bytes.',
  }),
  held: (count: number) => ({
    headline: `The producer holds ${recordsEn(count)} in its memory.`,
    detail: 'It keeps each batch until its send has succeeded or failed.',
  }),
  expects: (brokerId: number, key: string, sequence: number) => ({
    headline: `Broker ${brokerId} expects sequence number ${sequence} next in ${key}.`,
    detail: 'Sequence numbers count the records that this producer sends to the partition.',
  }),
  noRoom: (brokerId: number, count: number) => ({
    headline: `Batches wait, because broker ${brokerId} has not answered ${count === 1 ? 'a request' : `${count} requests`}.`,
    detail: 'That is the limit of max.in.flight.requests.per.connection. Meanwhile, the batches keep filling.',
  }),
  blocked: {
    headline: 'buffer.memory is full, so send() blocks.',
    detail:
      'Each batch holds its memory until its send has completed. send() waits for up to max.block.ms, and then the record fails.',
  },
  delayed: {
    memory: (percent: number) => ({
      headline: 'send() keeps waiting for free buffer memory.',
      detail: `It waited ${percent}% of the time. Memory is freed only when a batch completes, so the application slows to that pace.`,
    }),
    compression: (percent: number) => ({
      headline: 'send() is busy compressing.',
      detail: `That took ${percent}% of the time. It runs on the application’s thread, which cannot send more meanwhile.`,
    }),
  },
  waiting: (key: string) => ({
    headline: `Your record waits in a batch for ${key}.`,
    detail: 'send() has returned. The batch is ready when it reaches batch.size, or when linger.ms runs out.',
  }),
  inFlight: (brokerId: number, recordCount: number, batchCount: number) => ({
    headline: `Your record was sent to broker ${brokerId} in a batch of ${recordCount}.`,
    detail: `${batchCount > 1 ? `One request carries ${batchCount} batches, because that broker is the leader of their partitions. ` : ''}The producer keeps a batch until it is acknowledged.`,
  }),
  retry: (key: string, sequences: SequenceRange | null) => ({
    headline: `The producer sends a batch for ${key} again.`,
    detail:
      sequences === null
        ? 'Without idempotence it has no sequence number, so the broker cannot tell a retry from a new batch.'
        : `It has sequence ${rangeText(sequences)}, by which the broker can tell whether it has stored the batch already.`,
  }),
  duplicate: (brokerId: number, sequences: SequenceRange) => ({
    headline: `Broker ${brokerId} recognized the retry, and did not store it again.`,
    detail: `Its log already had sequence ${rangeText(sequences)} from this producer, so it only sent the acknowledgment.`,
  }),
  storedAgain: (brokerId: number, key: string) => ({
    headline: `Broker ${brokerId} stored the retry, so ${key} has those records twice.`,
    detail: 'It could not tell the retry from a new batch.',
  }),
  failed: (key: string | null, count: number, error: string) => ({
    headline: `The producer gave up on ${recordsEn(count)}${key === null ? ' that never reached a batch' : ` for ${key}`}.`,
    detail: `The application gets ${error} as the result of ${count === 1 ? 'its' : 'each'} send().`,
  }),
  fenced: (name: string, epoch: number) => ({
    headline: `${name} is fenced, because its epoch ${epoch} is no longer the newest.`,
    detail: 'Kafka rejects what it writes or commits with that epoch.',
  }),
  closing: (name: string, heldCount: number) => ({
    headline: `${name} is closing, to restart with the new configs.`,
    detail: `A Kafka client reads its configs only once.${heldCount === 0 ? '' : ` It first finishes sending its ${recordsEn(heldCount)}.`}`,
  }),
  restarted: (name: string, restart: Restart, isIdempotent: boolean) => ({
    headline: `${name} restarted with the new configs.`,
    detail: `${bufferedText(restart)}${restart.hasAborted ? ' Closing aborted its open transaction, so read_committed consumers skip its records.' : isIdempotent ? ' Its sequence numbers start again at 0.' : ''}`,
  }),
};
