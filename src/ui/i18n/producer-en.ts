import type { SequenceRange } from '../../projection/producer/sender-view.ts';

/** Formats a wait, such as `5 ms`, `1.2 s` or `54 s`. */
export function waitText(us: number, [msUnit, secondUnit]: readonly [string, string] = [' ms', ' s']): string {
  if (us < 99_500) return `${Math.round(us / 1000)}${msUnit}`;
  return `${us < 9_950_000 ? (us / 1e6).toFixed(1) : Math.round(us / 1e6)}${secondUnit}`;
}

export function rangeText({ first, last }: SequenceRange): string {
  return first === last ? String(first) : `${first}–${last}`;
}

export function recordsEn(count: number): string {
  return count === 1 ? '1 record' : `${count} records`;
}

/** The labels of the Producer close-up. */
export const producerEn = {
  label: 'Inside the producer',
  none: 'This cluster has no producer. Add one in Cluster to look inside it.',
  offer: 'Use small, slow batches',
  records: recordsEn,
  sequences: (range: SequenceRange, isShort: boolean) => `${isShort ? 'seq' : 'sequence'} ${rangeText(range)}`,
  heads: {
    application: 'Application',
    batches: 'A batch for each partition',
    sent: 'The batches that it sent',
    requests: 'Requests in flight',
  },
  application: {
    real: 'This is a real client. Only its requests are visible, and not its buffer or its configs.',
    processor: 'The processor calls send() for the records that it reads.',
    blocks: (leftUs: number) => `send() blocks: ${waitText(leftUs)}`,
    failed: (count: number) => `${recordsEn(count)} failed`,
    delayed: { memory: 'send() waits for memory', compression: 'send() compresses' },
    shareOfTime: (percent: number) => `${percent}% of the time`,
    blockedOn: {
      memory: 'No free memory',
      metadata: 'No metadata yet',
    },
  },
  partitioner: {
    title: 'Partitioner',
    idle: 'No record yet',
    sticky: 'Sticky:',
    rules: { sticky: 'No key', ignored: 'Key ignored', roundRobin: 'Round robin', explicit: 'Partition given' },
  },
  rows: {
    none: 'No batch has been seen in the last seconds.',
    fill: (size: string, capacity: string, isEstimate: boolean) => `${isEstimate ? '≈ ' : ''}${size} of ${capacity}`,
    header: 'header',
    noBatch: 'No open batch',
    openBatch: (count: number) => `Open batch with ${recordsEn(count)}`,
    closed: { full: 'Full', flush: 'Flushed', retry: 'To retry' },
    more: (count: number) => `More batches in the queue: ${count}`,
    waits: {
      linger: (leftUs: number) => `Ready in ${waitText(leftUs)}`,
      backoff: (leftUs: number) => `Retry in ${waitText(leftUs)}`,
      noLeader: (_brokerId: number) => 'No leader known',
      producerId: (_brokerId: number) => 'Waits for a producer id',
      transaction: (_brokerId: number) => 'Waits for the coordinator',
      turn: (_brokerId: number) => 'Waits its turn',
      connection: (brokerId: number) => `Connecting to broker ${brokerId}`,
      broker: (brokerId: number) => `Waits for broker ${brokerId}`,
    },
    sent: 'The last batches that were sent',
    sentAs: (codec: string | null) => (codec === null ? 'Sent' : `Sent, ${codec}`),
    reasons: {
      linger: 'Sent: time up',
      late: 'Sent late',
      atOnce: 'Sent at once',
      full: 'Sent: full',
      flush: 'Sent: flush',
      sameBroker: 'Sent along',
      retry: 'Sent again',
      memory: 'Sent: memory',
      closing: 'Sent: closing',
      transaction: 'Sent: txn end',
      unknown: 'Sent',
    },
    waited: (us: number, isShort: boolean) => `${isShort ? '' : 'waited '}${waitText(us)}`,
    failed: (count: number, error: string) => `${recordsEn(count)} failed: ${error}`,
    folded: (partitionCount: number, recordCount: number) => `${partitionCount} more: ${recordsEn(recordCount)}`,
    open: (key: string, count: number) => `Show ${key}, with ${recordsEn(count)}`,
  },
  memory: { inUse: (size: string) => `${size} in use`, full: (size: string) => `${size}: full` },
  lanes: {
    to: (brokerId: number) => `To broker ${brokerId}`,
    count: (count: number, limit: number | null) => (limit === null ? String(count) : `${count} of ${limit}`),
    retry: (count: number) => `Retry ${count}`,
    expired: 'Its batches have expired',
    batchOf: (count: number) => `batch of ${count}`,
    more: (count: number) => (count === 1 ? '1 more request' : `${count} more requests`),
    batches: (count: number) => `${count} batches`,
    moreBatches: (count: number) => `${count} more batches`,
    others: (count: number) => `(+${count})`,
    producerId: (id: number) => `id ${id}`,
    epoch: (epoch: number) => `epoch ${epoch}`,
  },
  brokers: {
    unreachable: 'Link cut',
    notLeader: 'not the leader',
    nextSequence: (isShort: boolean) => `next ${isShort ? 'seq' : 'sequence'}`,
    epoch: (epoch: number, isShort: boolean) => `${isShort ? '' : 'producer '}epoch ${epoch}`,
    duplicate: (range: SequenceRange) => `Duplicate seq ${rangeText(range)}: not stored again`,
    storedAgain: 'Stored again',
    willLose: 'The next one will be lost',
  },
  settings: {
    rate: 'Records per second',
    shortRate: 'Records/s',
    presets: 'Common values',
    value: 'Value',
    apply: 'Apply',
    applyAndRestart: 'Apply and restart the producer',
    notANumber: 'Enter a number, such as 4 or 0.5.',
    notAWholeNumber: 'Enter a whole number, without a unit.',
    impliesBuffer: (config: string) => `This also sets ${config}, so that the buffer holds several batches.`,
    implies: (configs: string) =>
      `This also sets ${configs}, because idempotence needs acks=all and at most 5 requests in flight.`,
    troubles: {
      transactional: 'A transactional producer needs idempotence, so it will fail to start with this value.',
      tooLarge: 'A batch would be larger than buffer.memory, so every send() will fail.',
    },
    meanings: {
      rate: 'How often the application calls send(). This is not a config, so the producer keeps running.',
      'batch.size':
        'The bytes that a batch can hold. A larger record gets a batch of its own, and a full batch does not wait for linger.ms. Kafka’s default is 16384.',
      'linger.ms': 'How long a batch waits for more records. Kafka’s default is 5, and was 0 before 4.0.',
      'compression.type': 'The codec that compresses each batch as a whole. Kafka’s default is none.',
      'buffer.memory':
        'The bytes for all batches that wait or are in flight. When they run out, send() blocks. Kafka’s default is 33554432.',
      'max.in.flight.requests.per.connection':
        'How many requests one broker may leave unanswered before batches wait. Kafka’s default is 5.',
      acks: 'Who must have a batch before it is acknowledged: all in-sync replicas, the leader, or nobody. Kafka’s default is all.',
      'enable.idempotence':
        'Numbers each partition’s records, so that the broker can recognize a retry. Kafka’s default is true.',
    },
  },
};
