import type { ClientTrace, OneRecord } from '../client/trace.ts';
import { nameOf } from './as-clients-see-it.ts';
import type { Invariant } from './invariant.ts';

/** How far one consumer has come in one partition. */
interface Reading {
  /** Behind all that it was given. */
  readonly position: number;
  /** Behind all that it has processed. */
  readonly doneBelow: number;
  /** Values of its last poll(), of which `doneCount` are processed. */
  readonly values: readonly string[];
  readonly doneCount: number;
}

interface Consumer {
  /** Its application tells of each record; another one is done with all that it is given at once. */
  works: boolean;
  /** By `topic-partition`; null where it may stand in more than one place until its next poll(). */
  readonly readings: Map<string, Reading | null>;
}

/**
 * At least once, and in order: from where it was put (a committed offset, `auto.offset.reset`, seek(), a truncation) a consumer leaves no offset out, goes back
 * only for what it has not processed, and processes records in the order in which it was given them.
 */
export function consumedInOrder(): Invariant {
  const consumers = new Map<string, Consumer>();
  const named = (client: string): Consumer => {
    const consumer = consumers.get(client) ?? { works: false, readings: new Map<string, Reading | null>() };
    consumers.set(client, consumer);
    return consumer;
  };
  return {
    id: 'consumed-in-order',
    onTrace({ event, id, host }, ghosts) {
      let detail: string | null = null;
      if (event.type === 'ProcessStarting') consumers.delete(host);
      else if (event.type === 'PartitionsAssigned') named(event.client).works = event.works;
      else if (event.type === 'PositionReset') onReset(named(event.client), event);
      else if (event.type === 'RecordsConsumed') detail = onGiven(named(event.client), event);
      else if (event.type === 'RecordProcessed') detail = onProcessed(named(event.client), event);
      else if (event.type === 'ProcessingFailed') onFailed(named(event.client), event);
      if (detail !== null) ghosts.breaches.push({ invariant: 'consumed-in-order', at: id, detail });
    },
  };
}

function isUnfinished({ works }: Consumer, reading: Reading | undefined): boolean {
  return works && reading !== undefined && reading.doneCount < reading.values.length;
}

function onReset(consumer: Consumer, event: Extract<ClientTrace, { type: 'PositionReset' }>): void {
  const key = nameOf(event);
  const before = consumer.readings.get(key);
  // An application that is still at work may yet seek back to a record that it fails at.
  consumer.readings.set(key, before === null || isUnfinished(consumer, before) ? null : standingAt(event.offset));
}

/** The application seeks back to the record that it failed at, and to what waited behind it in other partitions. */
function onFailed(consumer: Consumer, event: OneRecord): void {
  noteWork(consumer);
  consumer.readings.set(nameOf(event), standingAt(event.offset));
}

/** Without a group that is known only from its first record on: it may have been at work when it was put somewhere else. */
function noteWork(consumer: Consumer): void {
  if (consumer.works) return;
  consumer.works = true;
  for (const [key, reading] of consumer.readings) if (reading?.values.length === 0) consumer.readings.set(key, null);
}

function standingAt(offset: number): Reading {
  return { position: offset, doneBelow: offset, values: [], doneCount: 0 };
}

function onGiven(consumer: Consumer, event: Extract<ClientTrace, { type: 'RecordsConsumed' }>): string | null {
  const { client, baseOffset, nextOffset, values } = event;
  const key = nameOf(event);
  const before = consumer.readings.get(key);
  consumer.readings.set(key, { position: nextOffset, doneBelow: baseOffset, values, doneCount: 0 });
  if (before === undefined || before === null) return null;
  if (!isUnfinished(consumer, before))
    return baseOffset === before.position ? null : `${client} read ${key} on from ${baseOffset}, and stood at ${before.position}`;
  // Markers and cleaned offsets may lie in between, so the first record that waits is only known to be in this range.
  const latest = before.position - (before.values.length - before.doneCount);
  return before.doneBelow <= baseOffset && baseOffset <= latest
    ? null
    : `${client} read ${key} on from ${baseOffset}, and had processed it up to ${before.doneBelow}`;
}

function onProcessed(consumer: Consumer, event: OneRecord): string | null {
  const { client, offset, value } = event;
  const key = nameOf(event);
  noteWork(consumer);
  const reading = consumer.readings.get(key) ?? null;
  // Of a poll() before it was put somewhere else.
  if (reading === null || reading.values.length === 0) return null;
  consumer.readings.set(key, { ...reading, doneBelow: offset + 1, doneCount: reading.doneCount + 1 });
  const isNext = value === reading.values[reading.doneCount] && reading.doneBelow <= offset && offset < reading.position;
  return isNext ? null : `${client} processed offset ${offset} of ${key} out of turn`;
}
