import type { ClientTrace, OneRecord } from '../client/trace.ts';
import { exemptRewritten, clientPartitionName } from './client-view.ts';
import { exemptCleaned } from './cleaned-below.ts';
import { partitionKey, type CheckerState, type Invariant } from './invariant.ts';

/** One consumer's progress in one partition. */
interface ReadProgress {
  /** The offset after the last record returned. */
  readonly position: number;
  /** The offset after the last record processed. */
  readonly doneBelow: number;
  /** The values from the last poll(), of which `doneCount` are processed. */
  readonly values: readonly string[];
  readonly doneCount: number;
}

interface Consumer {
  /** Whether the application traces each processed record. Otherwise records are consumed instantly. */
  works: boolean;
  /** The progress by `topic-partition`. It is null while the position is ambiguous until the next poll(). */
  readonly readings: Map<string, ReadProgress | null>;
  /** The lowest possible position by `topic-partition`, tracked only for offsets that existed in the log. */
  readonly places: Map<string, number>;
}

/**
 * Checks at-least-once, in-order consumption. After a reset (a committed offset, `auto.offset.reset`, seek() or
 * truncation) a consumer skips no offset, rewinds only to unprocessed records and processes in order.
 * `auto.offset.reset` may apply only to a missing or out-of-range position.
 */
export function consumedInOrder(): Invariant {
  const consumers = new Map<string, Consumer>();
  const named = (client: string): Consumer => {
    const consumer: Consumer = consumers.get(client) ?? { works: false, readings: new Map(), places: new Map() };
    consumers.set(client, consumer);
    return consumer;
  };
  return {
    id: 'consumed-in-order',
    events: [
      'ProcessStarting',
      'PartitionsAssigned',
      'PositionReset',
      'RecordsConsumed',
      'RecordProcessed',
      'ProcessingFailed',
    ],
    onTrace({ event, id, host }, checkerState) {
      let detail: string | null = null;
      if (event.type === 'ProcessStarting') consumers.delete(host);
      else if (event.type === 'PartitionsAssigned') onAssigned(named(event.client), event);
      else if (event.type === 'PositionReset') detail = onReset(named(event.client), event, checkerState);
      else if (event.type === 'RecordsConsumed') detail = onConsumed(named(event.client), event);
      else if (event.type === 'RecordProcessed') detail = onProcessed(named(event.client), event);
      else if (event.type === 'ProcessingFailed') onFailed(named(event.client), event);
      if (detail !== null) checkerState.violations.push({ invariant: 'consumed-in-order', at: id, detail });
    },
  };
}

function isUnfinished({ works }: Consumer, reading: ReadProgress | undefined): boolean {
  return works && reading !== undefined && reading.doneCount < reading.values.length;
}

function onAssigned(consumer: Consumer, { works, added }: Extract<ClientTrace, { type: 'PartitionsAssigned' }>): void {
  consumer.works = works;
  for (const key of added) consumer.places.delete(key);
}

function onReset(
  consumer: Consumer,
  event: Extract<ClientTrace, { type: 'PositionReset' }>,
  checkerState: CheckerState,
): string | null {
  const { client, offset, cause, reason } = event;
  const key = clientPartitionName(event);
  const before = consumer.readings.get(key);
  // An application that is still processing may seek back to a failed record.
  consumer.readings.set(key, before === null || isUnfinished(consumer, before) ? null : progressAt(offset));
  const place = consumer.places.get(key);
  // A seek has no leader epoch, so a stale leader that lacks the offset can only report it as out of range.
  if (cause === 'seek' || offset > (checkerState.highWatermarks.get(partitionKey(event)) ?? 0))
    consumer.places.delete(key);
  else consumer.places.set(key, offset);
  if (cause !== 'autoOffsetReset' || place === undefined) return null;
  if (exemptCleaned(checkerState, partitionKey(event), place) || exemptRewritten(checkerState, event)) return null;
  return `${client} was put to offset ${offset} of ${key} by ${reason}, though the log has all from ${place} on`;
}

/** Handles a failed record. The application seeks back to it and to the unprocessed records of other partitions. */
function onFailed(consumer: Consumer, event: OneRecord): void {
  markProcessing(consumer);
  consumer.readings.set(clientPartitionName(event), progressAt(event.offset));
}

/**
 * Marks a consumer as processing records. Without a group, that is known only from its first record, so earlier resets
 * become ambiguous.
 */
function markProcessing(consumer: Consumer): void {
  if (consumer.works) return;
  consumer.works = true;
  for (const [key, reading] of consumer.readings) if (reading?.values.length === 0) consumer.readings.set(key, null);
}

function progressAt(offset: number): ReadProgress {
  return { position: offset, doneBelow: offset, values: [], doneCount: 0 };
}

function onConsumed(consumer: Consumer, event: Extract<ClientTrace, { type: 'RecordsConsumed' }>): string | null {
  const { client, baseOffset, nextOffset, values } = event;
  const key = clientPartitionName(event);
  const before = consumer.readings.get(key);
  consumer.readings.set(key, { position: nextOffset, doneBelow: baseOffset, values, doneCount: 0 });
  consumer.places.set(key, baseOffset);
  if (before === undefined || before === null) return null;
  if (!isUnfinished(consumer, before))
    return baseOffset === before.position
      ? null
      : `${client} read ${key} on from ${baseOffset}, and stood at ${before.position}`;
  // Markers and compacted offsets leave gaps, so only a range is known for the first unprocessed record.
  const latest = before.position - (before.values.length - before.doneCount);
  return before.doneBelow <= baseOffset && baseOffset <= latest
    ? null
    : `${client} read ${key} on from ${baseOffset}, and had processed it up to ${before.doneBelow}`;
}

function onProcessed(consumer: Consumer, event: OneRecord): string | null {
  const { client, offset, value } = event;
  const key = clientPartitionName(event);
  markProcessing(consumer);
  const reading = consumer.readings.get(key) ?? null;
  // The record comes from a poll() before the last reset.
  if (reading === null || reading.values.length === 0) return null;
  consumer.readings.set(key, { ...reading, doneBelow: offset + 1, doneCount: reading.doneCount + 1 });
  const isNext =
    value === reading.values[reading.doneCount] && reading.doneBelow <= offset && offset < reading.position;
  return isNext ? null : `${client} processed offset ${offset} of ${key} out of turn`;
}
