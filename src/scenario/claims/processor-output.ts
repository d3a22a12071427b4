import { outputValue, type ProcessorSpec } from '../../engine/client/processor/processor-state.ts';
import { NO_PRODUCER_ID } from '../../engine/client/producer/transaction-manager.ts';
import type { OneRecord } from '../../engine/client/trace.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { ProcessingGuarantee } from '../../engine/world/claim.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { TraceEvent } from '../../projection/view.ts';
import { liveRecordsOf, servingLog, type LiveRecord } from './leader-logs.ts';
import { processorsOf } from '../../projection/world-queries.ts';

/** An input record that a group did not process exactly once. */
export interface ProcessingViolation {
  readonly guarantee: ProcessingGuarantee;
  readonly outcome: 'repeated' | 'skipped';
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** Null for a tombstone, and if no leader has the record. */
  readonly value: string | null;
  /** The processor's output that is repeated or missing. It is null if the processing itself is. */
  readonly output: { readonly topic: string; readonly value: string } | null;
}

export const OUTPUT_EVENTS: readonly TraceEvent['type'][] = [
  'RecordProcessed',
  'OffsetsCommitted',
  'ProducerIdAssigned',
  'RecordsAcknowledged',
  'TopicCreated',
  'LogCleaned',
];

/** Compares the processors' input with their output topics. A topic is judged only while all its leaders are serving. */
export function findOutputViolation(
  guarantee: ProcessingGuarantee,
  world: World,
  trace: readonly TraceRecord[],
  group?: string,
): ProcessingViolation | null {
  const processors = processorsOf(world);
  for (const topic of new Set([...processors.values()].map(({ outputTopic }) => outputTopic))) {
    const logs = clusterImage(world)
      .partitions.filter((one) => one.topic === topic)
      .map((one) => servingLog(world, one));
    if (logs.length === 0 || !logs.every((log) => log !== null)) continue;
    const history = historyOf(topic, processors, trace);
    const written = byValue(
      logs.flatMap((log) => liveRecordsOf(world, log)).filter(({ producerId }) => history.producerIds.has(producerId)),
    );
    const isComplete = !history.isCompacted && logs.every(({ logStartOffset }) => logStartOffset === 0);
    for (const [value, byPlace] of history.inputs) {
      const inputs = [...byPlace.values()];
      const copies = written.get(value) ?? [];
      const isRepeated =
        guarantee === 'processed-exactly-once' &&
        copies.filter(({ isCommitted }) => isCommitted).length > inputs.length;
      const due = inputs.filter((input) => history.sinceCreation.has(placeOf(input)));
      const mayBeMissing = isComplete && copies.length < due.length && !mayStillArrive(history, written, value);
      const done = mayBeMissing ? due.filter((input) => isDone(world, history, input)) : [];
      const input = isRepeated ? inputs[0] : done[copies.length];
      if (input !== undefined && (group === undefined || input.group === group))
        return { guarantee, outcome: isRepeated ? 'repeated' : 'skipped', ...input, output: { topic, value } };
    }
  }
  return null;
}

type Input = Omit<OneRecord, 'client'> & { readonly group: string };

/** What the processors that write one topic have done. */
interface OutputHistory {
  /** For each output value, the distinct input records that should result in it. */
  readonly inputs: Map<string, Map<string, Input>>;
  /** The inputs that were processed since the topic was created. The output of an earlier one may be in it, or not. */
  readonly sinceCreation: Set<string>;
  readonly committedOffsets: Map<string, number>;
  readonly producerIds: Set<number>;
  /** The values that were sent with acks=0, in order, by client and partition. */
  readonly unconfirmed: Map<string, readonly string[]>;
  isCompacted: boolean;
}

function historyOf(
  outputTopic: string,
  processors: ReadonlyMap<string, ProcessorSpec>,
  trace: readonly TraceRecord[],
): OutputHistory {
  const history: OutputHistory = {
    inputs: new Map(),
    sinceCreation: new Set(),
    committedOffsets: new Map(),
    producerIds: new Set([NO_PRODUCER_ID]),
    unconfirmed: new Map(),
    isCompacted: false,
  };
  for (const { event, host } of trace) {
    if (event.type === 'TopicCreated' && event.topic === outputTopic) history.sinceCreation.clear();
    if (event.type === 'LogCleaned' && event.topic === outputTopic) history.isCompacted = true;
    if (event.type === 'OffsetsCommitted')
      for (const row of event.offsets)
        history.committedOffsets.set(keyOf({ ...row, group: event.groupId }), row.offset);
    const spec = processors.get(host);
    if (spec?.outputTopic !== outputTopic) continue;
    if (event.type === 'ProducerIdAssigned') history.producerIds.add(event.producerId);
    if (event.type === 'RecordsAcknowledged' && event.acks === 0) {
      const key = `${host} ${event.partition}`;
      history.unconfirmed.set(key, [...(history.unconfirmed.get(key) ?? []), ...event.values]);
    }
    if (event.type === 'RecordProcessed') {
      const { topic, partition, offset, value } = event;
      const input = { group: spec.group, topic, partition, offset, value };
      const output = outputValue(spec, value);
      history.inputs.set(output, (history.inputs.get(output) ?? new Map<string, Input>()).set(placeOf(input), input));
      history.sinceCreation.add(placeOf(input));
    }
  }
  return history;
}

function keyOf({ group, topic, partition }: Omit<Input, 'offset' | 'value'>): string {
  return `${group} ${topic}-${partition}`;
}

function placeOf(input: Input): string {
  return `${keyOf(input)} ${input.offset}`;
}

function byValue(records: readonly LiveRecord[]): ReadonlyMap<string, readonly LiveRecord[]> {
  const copies = new Map<string, LiveRecord[]>();
  for (const record of records) copies.set(record.value, [...(copies.get(record.value) ?? []), record]);
  return copies;
}

/** With acks=0, a missing record may still be on its way, until one that was sent later has arrived. */
function mayStillArrive({ unconfirmed }: OutputHistory, written: ReadonlyMap<string, unknown>, value: string): boolean {
  return [...unconfirmed.values()].some(
    (sent) => sent.lastIndexOf(value) > sent.findLastIndex((one) => written.has(one)),
  );
}

/** Returns whether an input record is still in its log, and its group has committed an offset beyond it. */
function isDone(world: World, { committedOffsets }: OutputHistory, input: Input): boolean {
  if ((committedOffsets.get(keyOf(input)) ?? 0) <= input.offset) return false;
  return valueAt(world, input) === input.value;
}

/** Returns the value that a partition's leader has at an offset, or null. */
export function valueAt(world: World, { topic, partition, offset }: Omit<Input, 'group' | 'value'>): string | null {
  const image = clusterImage(world).partitions.find((one) => one.topic === topic && one.partition === partition);
  const log = image === undefined ? null : servingLog(world, image);
  return log === null ? null : (liveRecordsOf(world, log).find((record) => record.offset === offset)?.value ?? null);
}
