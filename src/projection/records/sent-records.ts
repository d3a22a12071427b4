import type { ProducerBatch } from '../../engine/client/producer/producer-state.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { Codecs } from '../../engine/kernel/codecs.ts';
import { parsePartitionName, partitionName } from '../../engine/kernel/partition-name.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { readRecords, type BatchRecord } from '../../engine/protocol/record-batch.ts';
import type { Command } from '../../engine/world/command.ts';
import { nextCommandId, runnerOf, type IssuedCommand, type World } from '../../engine/world/world-state.ts';
import { dateAt } from '../clock.ts';
import type { PartitionKey, TraceEvent } from '../view.ts';
import type { Batch, SendResult } from './batch.ts';

export type IssuedProduce = IssuedCommand & { readonly command: Extract<Command, { type: 'produce' }> };

/** A record of a batch. */
export interface RecordInBatch {
  readonly batch: Batch;
  readonly index: number;
}

/** A record that a `produce` command gave to a producer. */
export interface SentRecord {
  readonly issued: IssuedProduce;
  readonly isScripted: boolean;
  readonly minTimestampMs: number;
  /** The batches that it was sent in. There is another after a split. */
  readonly places: RecordInBatch[];
  /** How the send ended, if no request on the network had the record then. */
  unsent: { readonly key: PartitionKey | null; readonly result: SendResult } | null;
}

/** This many of the user's records are kept, and as many of the script's. */
const MAX_RECORDS = 100;
const UTF8 = new TextEncoder();

export function isProduce(issued: IssuedCommand): issued is IssuedProduce {
  return issued.command.type === 'produce';
}

/** Returns whether a `produce` command is part of the scenario's script. */
export function isScripted({ scenario }: World, { atUs }: IssuedProduce): boolean {
  return scenario.commands.some(({ atMs, command }) => command.type === 'produce' && Math.round(atMs * 1000) === atUs);
}

/** Returns the batch in which a producer holds a command's record, queued or in flight. */
export function heldBatch(world: World, issued: IssuedProduce): ProducerBatch | undefined {
  return heldCopies(world, issued)[0];
}

/** Returns the batch of each record that a producer holds and that may be the command's, because it is equal and no older. */
function heldCopies(world: World, issued: IssuedProduce): readonly ProducerBatch[] {
  const { command } = issued;
  const producer = producerInProcess(runnerOf(world, command.client)?.state.process.state);
  if (producer === null) return [];
  const minTimestampMs = minTimestampOf(world, issued);
  return [...mapValues(producer.queues).flat(), ...mapValues(producer.requests).flatMap(({ batches }) => batches)]
    .filter(({ topic }) => topic === command.topic)
    .flatMap((batch) =>
      arrayToList(batch.records)
        .filter(({ value, record }) => value === (command.value ?? '') && record.timestamp >= minTimestampMs)
        .map(() => batch),
    );
}

/** Returns the commands whose records their producers still hold. Of equal commands, those are the latest. */
function heldCommands(world: World): readonly IssuedProduce[] {
  const held: IssuedProduce[] = [];
  for (const issued of world.commands.slice(-MAX_RECORDS).filter(isProduce).toReversed()) {
    const { client, topic, value } = issued.command;
    const later = held.filter(
      ({ command }) => command.client === client && command.topic === topic && command.value === value,
    );
    if (heldCopies(world, issued).length > later.length) held.unshift(issued);
  }
  return held;
}

/** Finds the records of `produce` commands in the batches that their producers send. */
export class SentRecords {
  /** Oldest first. */
  all: readonly SentRecord[] = [];
  /** The id of the first command that has not been read. */
  nextCommandId: number;

  /** `copies` maps the parent's batches to those of this history. */
  constructor(world: World, parent?: SentRecords, copies?: ReadonlyMap<Batch, Batch>) {
    const { nowUs, commands } = world;
    const firstNew = commands.find(({ atUs }) => atUs >= nowUs)?.id ?? nextCommandId(world);
    this.nextCommandId = Math.min(firstNew, parent?.nextCommandId ?? Infinity);
    // A history that starts late can still follow the records that have yet to be sent, or to be sent again.
    const earlier = parent?.all ?? heldCommands(world).map((issued) => newSentRecord(world, issued));
    this.all = earlier
      .filter(({ issued }) => issued.id < this.nextCommandId)
      .map((record) => ({
        ...record,
        places: record.places.flatMap(({ batch, index }) => {
          const copy = copies?.get(batch);
          return copy === undefined ? [] : [{ batch: copy, index }];
        }),
        unsent: (record.unsent?.result.atUs ?? Infinity) < nowUs ? record.unsent : null,
      }));
  }

  readCommands(world: World): void {
    if (nextCommandId(world) <= this.nextCommandId) return;
    const added = world.commands
      .slice(Math.max(0, this.nextCommandId - world.firstCommandId))
      .filter(isProduce)
      .map((issued) => newSentRecord(world, issued));
    this.nextCommandId = nextCommandId(world);
    if (added.length === 0) return;
    const all = [...this.all, ...added];
    const kept = new Set(
      [true, false].flatMap((kind) => all.filter((record) => record.isScripted === kind).slice(-MAX_RECORDS)),
    );
    this.all = all.filter((record) => kept.has(record));
  }

  /** Looks for the waiting records in a new batch. Equal records are sent in the order of their commands. */
  place(batch: Batch, bytes: Uint8Array, codecs: Codecs): void {
    const waiting = this.waitingIn(batch.client, batch.atUs).filter((record) => isFor(record, batch.key));
    const decoded = waiting.length === 0 ? null : readRecords(bytes, codecs);
    if (decoded?.ok !== true) return;
    let next = 0;
    for (const record of waiting) {
      const index = decoded.records.findIndex((other, i) => i >= next && isSame(record, other));
      if (index < 0) continue;
      record.places.push({ batch, index });
      next = index + 1;
    }
  }

  /** Ends the sends of records that never reached the network, which their event names by value. */
  finishUnsent(
    { client, topic, partition, values }: Extract<TraceEvent, { type: 'RecordsFailed' | 'RecordsAcknowledged' }>,
    result: SendResult,
  ): void {
    const key = partition < 0 ? null : partitionName(topic, partition);
    const unclaimed = [...values];
    for (const record of this.waitingIn(client, result.atUs)) {
      const { command } = record.issued;
      const index = unclaimed.indexOf(command.value ?? '');
      if (index < 0 || command.topic !== topic || (key !== null && !isFor(record, key))) continue;
      unclaimed.splice(index, 1);
      // A request from before the start of the history can be acknowledged, with appends that are not known.
      if (result.type === 'acknowledged' && result.acks !== 0) this.all = this.all.filter((other) => other !== record);
      else record.unsent = { key, result };
    }
  }

  abandon(client: HostName, atUs: InstantUs): void {
    for (const record of this.waitingIn(client, atUs)) record.unsent = abandonedAt(atUs);
  }

  /** Drops the records whose batches are no longer kept. */
  keepOnly(batches: ReadonlySet<Batch>): void {
    this.all = this.all.filter(({ places }) => places.every(({ batch }) => batches.has(batch)));
  }

  /** Returns the records that a producer has been given, and that are in none of its sent batches. */
  private waitingIn(client: HostName, nowUs: InstantUs): readonly SentRecord[] {
    return this.all.filter(
      ({ issued, places, unsent }) =>
        issued.command.client === client &&
        issued.atUs <= nowUs &&
        unsent === null &&
        places.every(({ batch }) => batch.result?.type === 'split'),
    );
  }
}

export function newSentRecord(world: World, issued: IssuedProduce): SentRecord {
  return {
    issued,
    isScripted: isScripted(world, issued),
    minTimestampMs: minTimestampOf(world, issued),
    places: [],
    unsent: isIgnored(world, issued) ? abandonedAt(issued.atUs) : null,
  };
}

function minTimestampOf(world: World, { atUs, command }: IssuedProduce): number {
  return command.timestampMs ?? Math.floor(dateAt(world, atUs));
}

/** A process that is not running ignores its commands. One that has ended since is dealt with by that event. */
function isIgnored(world: World, { atUs, command }: IssuedProduce): boolean {
  const { status, statusSinceUs } = required(runnerOf(world, command.client), 'a command to have its producer').state
    .process;
  return status !== 'running' && status !== 'paused' && statusSinceUs < atUs;
}

function abandonedAt(atUs: InstantUs): SentRecord['unsent'] {
  return { key: null, result: { type: 'abandoned', atUs } };
}

function isFor({ issued: { command } }: SentRecord, key: PartitionKey): boolean {
  const { topic, partition } = parsePartitionName(key);
  return command.topic === topic && (command.partition ?? partition) === partition;
}

function isSame({ issued: { command }, minTimestampMs }: SentRecord, record: BatchRecord): boolean {
  return record.timestamp >= minTimestampMs && hasText(record.key, command.key) && hasText(record.value, command.value);
}

function hasText(bytes: Uint8Array | null, text: string | null): boolean {
  if (bytes === null || text === null) return bytes === null && text === null;
  const expected = UTF8.encode(text);
  return expected.length === bytes.length && expected.every((byte, i) => byte === bytes[i]);
}
