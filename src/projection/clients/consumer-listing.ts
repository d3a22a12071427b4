import { javaString, type JavaLine } from '../../engine/client/application/java-listing.ts';
import { STATEMENTS } from '../../engine/client/application/statements.ts';
import { acknowledgementStyle } from '../../engine/client/share-consumer/acknowledgement-mode.ts';
import type { ConsumerView, ProcessorView, ShareConsumerView } from '../machines-view.ts';

/** The Java that a built-in client corresponds to. */
export interface Listing {
  readonly lines: readonly JavaLine[];
  /** The line in which the client's thread is, counted from 1. It is null if the thread is in none of them. */
  readonly line: number | null;
}

type Line = readonly [depth: number, text: string, isCurrent?: boolean];

const POLL = 'var records = consumer.poll(Duration.ofMillis(100));';
const FOR_RECORDS = STATEMENTS.forRecords.java();
const COMMIT = STATEMENTS.commitSync.java();

/** Returns the poll loop of a consumer, processor or share consumer. It leaves out error handling and closing. */
export function listingOf(consumer: ConsumerView): Listing {
  const { processor, share, process, application } = consumer;
  const lines =
    processor !== undefined
      ? processorLines(consumer, processor)
      : share !== undefined
        ? shareConsumerLines(consumer, share)
        : consumerLines(consumer);
  const index = lines.findIndex(([, , isCurrent]) => isCurrent === true);
  const isInLoop =
    (process === 'running' || process === 'paused' || process === 'stopping') && application.status !== 'closing';
  return { lines: lines.map(([depth, text]) => ({ depth, text })), line: isInLoop && index >= 0 ? index + 1 : null };
}

function subscribe({ topic, moreTopics = [] }: ConsumerView): Line {
  return [0, `consumer.subscribe(List.of(${[topic, ...moreTopics].map(javaString).join(', ')}));`];
}

function loop(body: readonly Line[]): readonly Line[] {
  return [[0, STATEMENTS.whileTrue.java()], ...body, [0, '}']];
}

function forRecords(...body: readonly Line[]): readonly Line[] {
  return [[1, FOR_RECORDS], ...body, [1, '}']];
}

function consumerLines(consumer: ConsumerView): readonly Line[] {
  const { status, commit, poisonValue } = consumer.application;
  const commitAt = (time: typeof commit): readonly Line[] =>
    commit === time && consumer.group !== null ? [[1, COMMIT, status === 'committing']] : [];
  return [
    consumer.group === null ? [0, 'consumer.assign(partitions);'] : subscribe(consumer),
    ...loop([
      [1, POLL, status === 'polling'],
      ...(commit === 'beforeProcessing' || commit === 'afterProcessing'
        ? [[1, STATEMENTS.skipIfEmpty.java()] as const]
        : []),
      ...commitAt('beforeProcessing'),
      ...(poisonValue === undefined
        ? forRecords([2, 'process(record);', status === 'processing'])
        : retryingLines(consumer)),
      ...commitAt('afterProcessing'),
    ]),
  ];
}

/** Returns the loop of a consumer that retries a poison record, and meanwhile continues with its other partitions. */
function retryingLines({ application }: ConsumerView): readonly Line[] {
  return [
    [1, 'for (var p : records.partitions()) {'],
    [2, 'for (var r : records.records(p)) {'],
    [3, 'if (tryProcess(r)) continue;', application.status === 'processing'],
    [3, 'consumer.seek(p, r.offset());'],
    [3, 'pauseForOneSecond(p);'],
    [3, STATEMENTS.break.java()],
    [2, '}'],
    [1, '}'],
  ];
}

function processorLines(
  consumer: ConsumerView,
  { isTransactional, step, call, outputTopic }: ProcessorView,
): readonly Line[] {
  const inTransaction = (...lines: readonly Line[]): readonly Line[] => (isTransactional ? lines : []);
  const isCommitting = step === 'committing';
  return [
    ...inTransaction([0, 'producer.initTransactions();', step === 'starting']),
    subscribe(consumer),
    ...loop([
      [1, POLL, step === 'reading'],
      [1, STATEMENTS.skipIfEmpty.java()],
      ...inTransaction([1, 'producer.beginTransaction();']),
      [1, 'var outputs = process(records);', step === 'processing'],
      [1, `sendAllAndWait(${javaString(outputTopic)}, outputs);`, step === 'writing'],
      ...(isTransactional
        ? ([
            [1, STATEMENTS.sendOffsets.java(), isCommitting && call !== 'commitTransaction'],
            [1, 'producer.commitTransaction();', isCommitting && call === 'commitTransaction'],
          ] as const)
        : ([[1, COMMIT, isCommitting]] as const)),
    ]),
  ];
}

function shareConsumerLines(consumer: ConsumerView, { spec }: ShareConsumerView): readonly Line[] {
  const { status } = consumer.application;
  const style = acknowledgementStyle(spec);
  const processing: readonly Line[] =
    style === 'implicit'
      ? [[2, 'process(record);', status === 'processing']]
      : [
          [2, 'AcknowledgeType outcome = process(record);', status === 'processing'],
          [2, 'consumer.acknowledge(record, outcome);'],
          ...(style === 'commitAsync' ? [[2, STATEMENTS.commitAsync.java()] as const] : []),
        ];
  return [subscribe(consumer), ...loop([[1, POLL, status === 'polling'], ...forRecords(...processing)])];
}
