import { findProducer } from '../../engine/log/producer-state.ts';
import { abortedBetween, batchesBetween } from '../../engine/log/read.ts';
import { isTransactional, producerId } from '../../engine/protocol/record-batch.ts';
import type { ProducerBatch, ProducerState } from '../../engine/client/producer/producer-state.ts';
import { arrayGet, arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import type { InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { leaderOf, runningBrokers } from '../leaders.ts';
import type { JourneyStep, JourneyView, RecordWatch } from './panel-view.ts';
import type { ClientsHistory, SentBatch } from './clients-history.ts';
import { dateAt, instantOfDate } from '../clock.ts';

/** Returns what has happened to one record so far. */
export function journeyOf(memory: ClientsHistory, world: World, watch: RecordWatch): JourneyView {
  return watch.kind === 'offset' ? journeyOfOffset(memory, world, watch) : journeyOfSent(memory, world, watch);
}

type OffsetWatch = Extract<RecordWatch, { kind: 'offset' }>;
export type SentWatch = Extract<RecordWatch, { kind: 'sent' }>;

function journeyOfOffset(memory: ClientsHistory, world: World, { key, offset }: OffsetWatch): JourneyView {
  const transaction = transactionOf(world, { key, offset });
  const steps = stepsInLogs(memory, { key, offset, isAborted: transaction === 'aborted' });
  const appended = memory.steps.items.find(
    (one) => one.event.type === 'RecordsAppended' && one.event.role === 'leader' && isAt(one, { key, offset }),
  );
  const crc = appended?.event.type === 'RecordsAppended' ? appended.event.batchCrc : null;
  const sent = crc === null ? [] : memory.batches.items.filter((one) => one.crc === crc && one.key === key);
  return {
    key,
    offset,
    steps: sortSteps([...batchedSteps(world, sent[0]), ...sent.map(sentStep), ...steps]),
    isForgotten: sent.length === 0,
    transaction,
  };
}

/** Returns the journey of a manually sent record, which may be queued, in flight or in a log. */
function journeyOfSent(memory: ClientsHistory, world: World, watch: SentWatch): JourneyView {
  const { client, value, atUs } = watch;
  const begun: JourneyStep = { type: 'handedOver', client, atUs };
  const place = acknowledgedOffset(memory, watch);
  if (place !== null) {
    const journey = journeyOfOffset(memory, world, place);
    // The time of the send() call is more precise than the start of its batch.
    return {
      ...journey,
      steps: [begun, ...journey.steps.filter((step) => step.type !== 'batched')],
      isForgotten: false,
    };
  }
  const failed = memory.steps.items.find(
    ({ id, event }) =>
      event.type === 'RecordsFailed' && event.client === client && id.atUs >= atUs && event.values.includes(value),
  );
  if (failed?.event.type === 'RecordsFailed') {
    const { topic, partition, error } = failed.event;
    return {
      key: `${topic}-${partition}`,
      offset: null,
      steps: [begun, { type: 'failed', client, error, atUs: failed.id.atUs }],
      isForgotten: false,
      transaction: null,
    };
  }
  const held = queuedBatch(world, watch);
  if (held === null) return { key: null, offset: null, steps: [begun], isForgotten: false, transaction: null };
  const { batch, index } = held;
  const key = `${batch.topic}-${batch.partition}`;
  const sent = attemptsOfBatch(memory, batch, watch);
  const crc = held.isInFlight ? sent.at(-1)?.crc : undefined;
  const appended = memory.steps.items.find(
    ({ event }) => event.type === 'RecordsAppended' && event.role === 'leader' && event.batchCrc === crc,
  );
  if (appended?.event.type === 'RecordsAppended') {
    const journey = journeyOfOffset(memory, world, { kind: 'offset', key, offset: appended.event.baseOffset + index });
    return {
      ...journey,
      steps: [begun, ...journey.steps.filter((step) => step.type !== 'batched')],
      isForgotten: false,
    };
  }
  const waits: JourneyStep = {
    type: 'batched',
    client,
    recordCount: batch.records.length,
    atUs: Math.max(atUs, batch.createdUs),
  };
  return {
    key,
    offset: null,
    steps: [begun, waits, ...(held.isInFlight ? sent.map(sentStep) : [])],
    isForgotten: false,
    transaction: null,
  };
}

function attemptsOfBatch({ batches }: ClientsHistory, batch: ProducerBatch, { client, atUs }: SentWatch): SentBatch[] {
  const baseTimestampMs = arrayGet(batch.records, 0)?.record.timestamp;
  return batches.items.filter(
    (one) =>
      one.client === client &&
      one.key === `${batch.topic}-${batch.partition}` &&
      one.sentUs >= atUs &&
      one.recordCount === batch.records.length &&
      one.baseTimestampMs === baseTimestampMs,
  );
}

/** Returns the attempts to send a record that its producer still holds, and its position in their batch. */
export function pendingAttempts(
  memory: ClientsHistory,
  world: World,
  watch: SentWatch,
): { readonly sent: readonly SentBatch[]; readonly index: number } | null {
  const held = queuedBatch(world, watch);
  return held === null ? null : { sent: attemptsOfBatch(memory, held.batch, watch), index: held.index };
}

/** Returns the record's partition and offset from its acknowledgment. */
function acknowledgedOffset(
  { steps, batches }: ClientsHistory,
  { client, value, atUs }: SentWatch,
): OffsetWatch | null {
  for (const { id, event } of steps.items) {
    if (event.type !== 'RecordsAcknowledged' || event.client !== client || id.atUs < atUs) continue;
    const index = event.values.indexOf(value);
    if (index < 0) continue;
    if (event.baseOffset < 0) {
      // With acks=0 the event marks the send and has no offset, so the batch is looked up where it was appended.
      const key = `${event.topic}-${event.partition}`;
      const sent = batches.items.findLast((one) => one.client === client && one.key === key && one.sentUs <= id.atUs);
      const stored = steps.items.find(
        (one) => one.event.type === 'RecordsAppended' && one.event.batchCrc === sent?.crc,
      )?.event;
      return stored?.type === 'RecordsAppended' ? { kind: 'offset', key, offset: stored.baseOffset + index } : null;
    }
    const place = {
      kind: 'offset',
      key: `${event.topic}-${event.partition}`,
      offset: event.baseOffset + index,
    } as const;
    // An earlier record with the same value may be acknowledged after this one was sent.
    const appended = steps.items.findLast((one) => one.id.atUs <= id.atUs && isAt(one, place))?.event;
    const crc = appended?.type === 'RecordsAppended' ? appended.batchCrc : null;
    if (!batches.items.some((one) => one.crc === crc && one.sentUs < atUs)) return place;
  }
  return null;
}

function queuedBatch(
  world: World,
  { client, value, atUs }: SentWatch,
): { readonly batch: ProducerBatch; readonly index: number; readonly isInFlight: boolean } | null {
  const process = runnerOf(world, client)?.state.process.state;
  if (process?.kind !== 'producer') return null;
  const state: ProducerState = process.state;
  const find = (batches: readonly ProducerBatch[], isInFlight: boolean): ReturnType<typeof queuedBatch> => {
    for (const batch of batches) {
      const index = arrayToList(batch.records).findIndex(
        (one) => one.value === value && one.record.timestamp >= Math.floor(dateAt(world, atUs)),
      );
      if (index >= 0) return { batch, index, isInFlight };
    }
    return null;
  };
  return (
    find(mapValues(state.queues).flat(), false) ??
    find(
      mapValues(state.requests).flatMap((request) => request.batches),
      true,
    )
  );
}

function batchedSteps(world: World, first: SentBatch | undefined): JourneyStep[] {
  if (first === undefined) return [];
  const { client, recordCount, baseTimestampMs, sentUs } = first;
  return [
    {
      type: 'batched',
      client,
      recordCount,
      atUs: Math.min(sentUs, instantOfDate(world, baseTimestampMs)),
    },
  ];
}

function sentStep({ client, broker, recordCount, sentUs }: SentBatch, attempt: number): JourneyStep {
  return { type: 'sent', client, broker, recordCount, attempt, atUs: sentUs };
}

interface RecordPosition {
  readonly key: string;
  readonly offset: Offset;
}

interface ReadPosition extends RecordPosition {
  readonly isAborted: boolean;
}

/**
 * Returns the state of a record's transaction in the leader's log, or null if the record is committed or not
 * transactional.
 */
function transactionOf(world: World, { key, offset }: RecordPosition): 'open' | 'aborted' | null {
  const log = leaderOf(runningBrokers(world), key)?.log;
  const batch = log === undefined ? undefined : batchesBetween(log, offset, offset + 1)[0];
  if (log === undefined || batch === undefined || !isTransactional(batch)) return null;
  const id = producerId(batch);
  const openFrom = findProducer(log.producers.producers, id)?.currentTxnFirstOffset ?? -1;
  if (openFrom >= 0 && openFrom <= offset) return 'open';
  const isWithin = (txn: { readonly firstOffset: Offset; readonly lastOffset: Offset }): boolean =>
    txn.firstOffset <= offset && offset <= txn.lastOffset;
  return abortedBetween(log, offset, offset + 1).some((txn) => txn.producerId === id && isWithin(txn))
    ? 'aborted'
    : null;
}

/**
 * Returns the steps from the first append to the last read, with at most one of each type per broker, client or group.
 */
function stepsInLogs({ steps }: ClientsHistory, place: ReadPosition): JourneyStep[] {
  const found = new Map<string, JourneyStep>();
  for (const traced of steps.items) {
    const step = stepOf(traced, place);
    if (step === null) continue;
    const name = `${step.type} ${'broker' in step && step.type !== 'committed' ? step.broker : 'client' in step ? step.client : 'group' in step ? step.group : ''}`;
    if (!found.has(name)) found.set(name, step);
  }
  return [...found.values()];
}

function stepOf(traced: TraceRecord, { key, offset, isAborted: aborted }: ReadPosition): JourneyStep | null {
  const { event, host, id } = traced;
  const { atUs } = id;
  if (event.type === 'OffsetsCommitted') {
    const committed = event.offsets.find((one) => `${one.topic}-${one.partition}` === key && one.offset > offset);
    return committed === undefined
      ? null
      : { type: 'offsetCommitted', group: event.groupId, offset: committed.offset, atUs };
  }
  if (!('partition' in event) || !('topic' in event) || `${event.topic}-${event.partition}` !== key) return null;
  switch (event.type) {
    case 'RecordsAppended':
      return isAt(traced, { key, offset }) ? { type: 'appended', broker: host, role: event.role, atUs } : null;
    case 'HighWatermarkAdvanced':
      return event.role === 'leader' && event.previous <= offset && event.highWatermark > offset
        ? { type: 'committed', broker: host, highWatermark: event.highWatermark, atUs }
        : null;
    case 'RecordsAcknowledged':
      return event.baseOffset >= 0 && event.baseOffset <= offset && offset < event.baseOffset + event.recordCount
        ? { type: 'acknowledged', client: event.client, acks: event.acks, atUs }
        : null;
    case 'ShareRecordsReceived':
      return event.ranges.some(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset)
        ? { type: 'read', client: event.client, atUs }
        : null;
    case 'RecordsConsumed':
      if (event.baseOffset > offset || offset >= event.nextOffset) return null;
      return {
        type: aborted && event.isolation === 'read_committed' ? 'passedOver' : 'read',
        client: event.client,
        atUs,
      };
    default:
      return null;
  }
}

function isAt({ event }: TraceRecord, { key, offset }: RecordPosition): boolean {
  return (
    event.type === 'RecordsAppended' &&
    `${event.topic}-${event.partition}` === key &&
    event.baseOffset <= offset &&
    offset < event.logEndOffset
  );
}

const ORDER: readonly JourneyStep['type'][] = [
  'handedOver',
  'batched',
  'sent',
  'appended',
  'committed',
  'acknowledged',
  'failed',
  'read',
  'passedOver',
  'offsetCommitted',
];

/** Sorts steps by time, and simultaneous steps in causal order. */
function sortSteps(steps: readonly JourneyStep[]): readonly JourneyStep[] {
  const when = (step: JourneyStep): InstantUs => step.atUs;
  return steps.toSorted((a, b) => when(a) - when(b) || ORDER.indexOf(a.type) - ORDER.indexOf(b.type));
}
