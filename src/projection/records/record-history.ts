import { required } from '../../engine/kernel/assert.ts';
import { parsePartitionName, partitionName } from '../../engine/kernel/partition-name.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { InstantUs, LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { brokerInProcess, producerInProcess } from '../../engine/machine/process-kinds.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import * as header from '../../engine/protocol/record-batch.ts';
import type { RequestFrameOf } from '../../engine/protocol/wire.ts';
import type { World } from '../../engine/world/world-state.ts';
import { unusualLinksOf } from '../links.ts';
import { topicNameIn } from '../topic-names.ts';
import type { PartitionKey, TraceEvent } from '../view.ts';
import { batchBefore, entryCountOf, type Attempt, type Batch, type SendResult } from './batch.ts';
import { PartitionAppends, type BatchAppend, type Leadership } from './partition-appends.ts';
import { connectionOf, ProduceRequests } from './produce-requests.ts';
import { SentRecords, type RecordInBatch, type SentRecord } from './sent-records.ts';
import { UnfinishedBatches } from './unfinished-batches.ts';

type Of<Type> = Extract<TraceEvent, { readonly type: Type }>;

/**
 * How many entries the newest batches of each kind may keep. Routine traffic then evicts neither the user's records nor
 * the retries. An ordinary batch has about seven entries.
 */
export const ENTRY_LIMITS = { ofUser: 4000, retried: 4000, routine: 12_000 } as const;
/** The limits are applied after this many attempts and events. */
export const INPUTS_PER_EVICTION = 2000;

/**
 * Follows every batch from its Produce requests to its appends, its commit or loss, and its reads. Every entry has a time,
 * so it also answers for earlier times. `fate.ts` reads it.
 */
export class RecordHistory {
  /** The batch of the latest `RecordsAcknowledged` event, if a request with it has reached the network. */
  lastAcknowledged: Batch | undefined;
  /** Oldest first. */
  private batches: Batch[];
  private readonly sentRecords: SentRecords;
  private requests = new ProduceRequests();
  private unfinished = new UnfinishedBatches();
  private partitions = new Map<PartitionKey, PartitionAppends>();
  private retried: Batch[] = [];
  /** The new batches of the latest step with packets. */
  private justSent: { readonly batch: Batch; readonly bytes: Uint8Array }[] = [];
  private inputCount = 0;

  /** Starts a history at the world's time, with the earlier part of a parent branch's history. */
  constructor(world: World, parent?: RecordHistory) {
    const { nowUs } = world;
    const earlier = (parent?.batches ?? []).filter(({ atUs }) => atUs < nowUs);
    const copies = new Map(earlier.map((batch) => [batch, batchBefore(batch, nowUs)]));
    this.batches = [...copies.values()];
    this.sentRecords = new SentRecords(world, parent?.sentRecords, copies);
    for (const [key, { leaderships }] of parent?.partitions ?? [])
      this.partitions.set(key, new PartitionAppends(leaderships.filter(({ atUs }) => atUs < nowUs)));
    this.reindex();
  }

  /** Returns the record of a `produce` command, `unread` if nothing has happened since the command, or else `evicted`. */
  sentRecord(commandId: number): SentRecord | 'unread' | 'evicted' {
    if (commandId >= this.sentRecords.nextCommandId) return 'unread';
    return this.sentRecords.all.findLast(({ issued }) => issued.id === commandId) ?? 'evicted';
  }

  /** Returns the appends that have had an offset, oldest first. */
  appendsAt(key: PartitionKey, offset: Offset): readonly BatchAppend[] {
    const appends = this.partitions.get(key)?.overlapping(offset, offset + 1) ?? [];
    return appends.toSorted((a, b) => a.append.atUs - b.append.atUs);
  }

  /** Returns the value that a `produce` command gave to a record. The history does not keep those of generated records. */
  sentValueAt(key: PartitionKey, offset: Offset, leaderEpoch: LeaderEpoch): string | null {
    const found = this.appendsAt(key, offset).findLast(({ append }) => append.leaderEpoch === leaderEpoch);
    const isThere = ({ batch, index }: RecordInBatch): boolean =>
      batch === found?.batch && index === offset - found.append.baseOffset;
    return this.sentRecords.all.find(({ places }) => places.some(isThere))?.issued.command.value ?? null;
  }

  leadershipsOf(key: PartitionKey): readonly Leadership[] {
    return this.partitions.get(key)?.leaderships ?? [];
  }

  /** Returns the batch that a Produce request has for a partition. */
  batchIn(packet: Packet, key: PartitionKey): Batch | undefined {
    return this.batches.findLast((batch) => batch.key === key && isSentIn(batch, packet));
  }

  /** The batches that were sent again, or whose acknowledgment was dropped. */
  get retriedBatches(): readonly Batch[] {
    return this.retried;
  }

  get entryCount(): number {
    return this.batches.reduce((count, batch) => count + entryCountOf(batch), 0);
  }

  /** Takes the packets of the step at `world.nowUs`. */
  sent(world: World, packets: readonly Packet[]): void {
    // Between two steps, no append is still to be matched with a request that has ended.
    if (this.inputCount >= INPUTS_PER_EVICTION) this.evict();
    this.sentRecords.readCommands(world);
    this.justSent = [];
    for (const packet of packets) {
      const { kind, message } = packet;
      if (kind === 'fin' || kind === 'rst') this.requests.close(world, packet);
      else if (message?.kind === 'response' && message.api === 'Produce')
        this.requests.answer(packet, message.correlationId, world.nowUs);
      else if (message?.kind === 'request' && message.api === 'Produce') {
        if (!this.requests.isHeld(packet, message.correlationId)) this.addRequest(world, packet, message);
        this.requests.depart(world, packet, message.correlationId);
      }
    }
  }

  traced(record: TraceRecord, world: World): void {
    const { event, host, id } = record;
    const { atUs } = id;
    this.sentRecords.readCommands(world);
    switch (event.type) {
      case 'ProcessStarted':
        return this.sentRecords.abandon(host, atUs);
      case 'RecordsAcknowledged':
      case 'RecordsFailed':
      case 'ProduceRetried':
      case 'BatchSplit':
        return this.onProducerEvent(world, { ...record, event });
      case 'ConnectionClosed':
        return this.readCutLinks(world, runnerAt(world, record));
      case 'ProcessKilled':
      case 'ProcessExited':
      case 'PoweredOff':
        return this.onProcessEnded(world, record);
      case 'FaultTriggered':
        return event.action === 'dropResponse' ? this.onResponseDropped(world, event, atUs) : undefined;
      case 'RecordsAppended':
        return this.onAppended({ ...record, event });
      case 'HighWatermarkAdvanced':
        if (event.role !== 'leader') return;
        return this.change(event)?.commit(event.previous, { atUs, broker: host, highWatermark: event.highWatermark });
      case 'BecameLeader':
        return this.onBecameLeader(world, { ...record, event });
      case 'TopicDeleted':
        for (const [key, partition] of this.partitions)
          if (parsePartitionName(key).topic === event.topic) partition.delete(atUs);
        return;
      case 'RecordsConsumed': {
        const { client, baseOffset: from, nextOffset: end, isolation, ranges: delivered } = event;
        const isReadCommitted = isolation === 'read_committed';
        return this.change(event)?.read({ atUs, client, from, end, isReadCommitted, delivered });
      }
      case 'ShareRecordsReceived':
        for (const { firstOffset: from, lastOffset } of event.ranges) {
          const read = { atUs, client: event.client, from, end: lastOffset + 1 };
          this.change(event)?.read({ ...read, isReadCommitted: false, delivered: undefined });
        }
        return;
      case 'OffsetsCommitted':
        for (const row of event.offsets)
          this.change(row)?.commitOffset({ atUs, group: event.groupId, offset: row.offset });
        return;
      default:
    }
  }

  private addRequest(world: World, packet: Packet, { body, correlationId }: RequestFrameOf<'Produce'>): void {
    const { nowUs: atUs, topology, runners } = world;
    const client = required(topology.hosts[packet.from], 'a packet to have a sender');
    const broker = required(topology.hosts[packet.to], 'a packet to have a receiver');
    const acks = body.acks === 0 || body.acks === 1 ? body.acks : -1;
    const request = {
      atUs,
      sentUs: packet.sentUs,
      connection: connectionOf(packet),
      correlationId,
      broker,
      acks,
    } as const;
    const producer = producerInProcess(runners[packet.from]?.state.process.state);
    // A real client reports nothing about a batch with acks=0.
    const isFinished = acks === 0 && runners[packet.from]?.environment.spec.process.kind === 'external';
    for (const { name, topicId, partitionData } of body.topicData) {
      for (const { index, records } of partitionData) {
        const bytes = records?.[0];
        if (bytes === undefined || bytes.length < header.BATCH_OVERHEAD_BYTES) continue;
        const key = partitionName(topicNameIn(world, name, topicId), index);
        const attempt = newAttempt(request, bytes);
        if (producer !== null) this.unfinished.anticipateRetry(producer, client, key, attempt);
        const batch = this.addAttempt({ client, key }, attempt, bytes);
        if (batch.attempts.length === 1) {
          this.sentRecords.place(batch, bytes, world.codecs);
          this.justSent.push({ batch, bytes });
        }
        if (isFinished) this.unfinished.finish(batch, { type: 'acknowledged', atUs, acks, baseOffset: -1 });
      }
    }
  }

  private addAttempt({ client, key }: Pick<Batch, 'client' | 'key'>, attempt: Attempt, bytes: Uint8Array): Batch {
    const [recordCount, baseTimestampMs] = [header.recordCount(bytes), header.baseTimestamp(bytes)];
    let batch = this.unfinished.repeatedBy({ client, key, recordCount, baseTimestampMs }, attempt);
    if (batch === undefined) {
      batch = {
        atUs: attempt.atUs,
        client,
        key,
        recordCount,
        baseTimestampMs,
        attempts: [],
        appends: [],
        result: null,
      };
      this.batches.push(batch);
      this.unfinished.add(batch);
    } else if (!isRetried(batch)) this.retried.push(batch);
    batch.attempts.push(attempt);
    this.requests.add({ batch, attempt });
    this.inputCount += 1;
    return batch;
  }

  /** A request that is sent into a cut link is no packet until the link heals, so it is read from the link. */
  private readCutLinks(world: World, runner: Runner): void {
    const held = unusualLinksOf(runner).flatMap(({ link }) => link.held);
    for (const packet of held) {
      const { message } = packet;
      if (message?.kind !== 'request' || message.api !== 'Produce') continue;
      if (!this.requests.isHeld(packet, message.correlationId)) this.addRequest(world, packet, message);
      this.requests.endIfUnreceivable(world, packet, message.correlationId);
    }
    this.requests.endExpired(runner.environment.spec.host, held, world.nowUs);
  }

  private onProducerEvent(
    world: World,
    record: TraceRecord & { event: Of<'RecordsAcknowledged' | 'RecordsFailed' | 'ProduceRetried' | 'BatchSplit'> },
  ): void {
    const { event, host, id } = record;
    const [{ atUs }, key, runner] = [id, keyOf(event), runnerAt(world, record)];
    this.readCutLinks(world, runner);
    if (event.type === 'ProduceRetried') {
      const attempt = this.unfinished.inFlight(host, key, event.sentCrc)?.attempts.at(-1);
      // The retry itself may have been sent in this step.
      if (attempt !== undefined && attempt.sentUs !== atUs) attempt.retry = { atUs };
      return;
    }
    const producer = producerInProcess(runner.state.process.state);
    const batch =
      event.type === 'RecordsAcknowledged'
        ? this.unfinished.acknowledged(host, key, event.sentCrc)
        : this.unfinished.droppedBy(producer, host, key, event.recordCount);
    const result = resultOf(event, atUs);
    if (event.type === 'RecordsAcknowledged') this.lastAcknowledged = batch;
    if (batch !== undefined) this.unfinished.finish(batch, result);
    else if (event.type !== 'BatchSplit') this.sentRecords.finishUnsent(event, result);
    if (event.type !== 'BatchSplit') return;
    // The first pieces have been sent in this step, before their records were known to be waiting again.
    for (const piece of this.justSent)
      if (piece.batch.atUs === atUs) this.sentRecords.place(piece.batch, piece.bytes, world.codecs);
  }

  private onProcessEnded(world: World, record: TraceRecord): void {
    const { host, id } = record;
    this.readCutLinks(world, runnerAt(world, record));
    this.requests.endBroker(host, id.atUs);
    this.sentRecords.abandon(host, id.atUs);
    for (const batch of this.unfinished.ofClient(host))
      this.unfinished.finish(batch, { type: 'abandoned', atUs: id.atUs });
  }

  private onResponseDropped(world: World, { acknowledged: [first] }: Of<'FaultTriggered'>, atUs: InstantUs): void {
    if (first === undefined) return;
    const key = partitionName(topicNameIn(world, first.name, first.topicId), first.partition);
    const batch = this.appendsAt(key, first.baseOffset).at(-1)?.batch;
    const attempt = batch?.attempts.at(-1);
    if (batch === undefined || attempt === undefined) return;
    if (!isRetried(batch)) this.retried.push(batch);
    attempt.lostAcknowledgment = { atUs, baseOffset: first.baseOffset };
  }

  private onAppended({ event, host: broker, id: { atUs } }: TraceRecord & { event: Of<'RecordsAppended'> }): void {
    const { baseOffset, logEndOffset: endOffset, leaderEpoch, batchCrc: crc } = event;
    if (event.role === 'follower') return this.change(event)?.copy(broker, { atUs, baseOffset, leaderEpoch, crc });
    // Markers and the coordinators' records come in no Produce request.
    const sent = this.requests.takeAppended(broker, keyOf(event), event.sentCrc, atUs);
    if (sent === undefined) return;
    const { batch, attempt } = sent;
    const append = {
      atUs,
      broker,
      attemptIndex: batch.attempts.indexOf(attempt),
      baseOffset,
      endOffset,
      leaderEpoch,
      crc,
      copies: [],
      commit: null,
      changes: [],
      reads: [],
      offsetCommits: [],
    };
    batch.appends.push(append);
    this.partitionOf(batch.key).append({ batch, append });
  }

  private onBecameLeader(world: World, record: TraceRecord & { event: Of<'BecameLeader'> }): void {
    const { event, host: leader, id } = record;
    const { leaderEpoch, topicId, logEndOffset } = event;
    const broker = brokerInProcess(runnerAt(world, record).state.process.state);
    // The replica can have gone offline, or its process can have ended, in the same step.
    const log = broker === null ? undefined : mapGet(broker.partitions, keyOf(event))?.log;
    if (log !== undefined)
      this.partitionOf(keyOf(event)).changeLeader({ atUs: id.atUs, leader, leaderEpoch, topicId }, log, logEndOffset);
  }

  /** Counts an input, and returns the partition that it changes. */
  private change(partition: { readonly topic: string; readonly partition: number }): PartitionAppends | undefined {
    this.inputCount += 1;
    return this.partitions.get(keyOf(partition));
  }

  private partitionOf(key: PartitionKey): PartitionAppends {
    const partition = this.partitions.get(key) ?? new PartitionAppends();
    this.partitions.set(key, partition);
    return partition;
  }

  private evict(): void {
    const ofUser = new Set(
      this.sentRecords.all.flatMap(({ isScripted, places }) => (isScripted ? [] : places.map(({ batch }) => batch))),
    );
    const left: Record<keyof typeof ENTRY_LIMITS, number> = { ...ENTRY_LIMITS };
    const kept = new Set<Batch>();
    for (const batch of this.batches.toReversed()) {
      const kind = ofUser.has(batch) ? 'ofUser' : isRetried(batch) ? 'retried' : 'routine';
      left[kind] -= entryCountOf(batch);
      if (left[kind] >= 0) kept.add(batch);
    }
    this.inputCount = 0;
    if (kept.size === this.batches.length) return;
    this.batches = this.batches.filter((batch) => kept.has(batch));
    this.sentRecords.keepOnly(kept);
    this.reindex();
  }

  private reindex(): void {
    this.requests = new ProduceRequests();
    this.unfinished = new UnfinishedBatches();
    this.partitions = new Map(
      Array.from(this.partitions, ([key, { leaderships }]) => [key, new PartitionAppends(leaderships)]),
    );
    this.retried = this.batches.filter(isRetried);
    const open = this.batches.flatMap((batch) =>
      batch.attempts
        .filter(({ departure, end }) => departure === null || end === null || end.lastUs > end.atUs)
        .map((attempt) => ({ batch, attempt })),
    );
    for (const sent of open.sort((a, b) => a.attempt.atUs - b.attempt.atUs)) this.requests.add(sent);
    for (const batch of this.batches) {
      if (batch.result === null) this.unfinished.add(batch);
      for (const append of batch.appends) this.partitionOf(batch.key).index({ batch, append });
    }
  }
}

/** Returns whether a Produce request is an attempt to send a batch. */
export function isSentIn({ attempts }: Batch, packet: Packet): boolean {
  const { message } = packet;
  return attempts.some(
    ({ connection, correlationId }) =>
      message?.kind === 'request' && correlationId === message.correlationId && connection === connectionOf(packet),
  );
}

function isRetried({ attempts }: Batch): boolean {
  return attempts.length > 1 || attempts.some(({ lostAcknowledgment }) => lostAcknowledgment !== null);
}

function newAttempt(
  request: Pick<Attempt, 'atUs' | 'sentUs' | 'connection' | 'correlationId' | 'broker' | 'acks'>,
  bytes: Uint8Array,
): Attempt {
  const producerId = header.producerId(bytes);
  return {
    ...request,
    crc: header.storedCrc(bytes),
    sequence: producerId < 0 ? null : `${producerId} ${header.producerEpoch(bytes)} ${header.baseSequence(bytes)}`,
    departure: null,
    end: null,
    retry: null,
    lostAcknowledgment: null,
  };
}

function resultOf(event: Of<'RecordsAcknowledged' | 'RecordsFailed' | 'BatchSplit'>, atUs: InstantUs): SendResult {
  if (event.type === 'BatchSplit') return { type: 'split', atUs };
  return event.type === 'RecordsFailed'
    ? { type: 'failed', atUs, error: event.error }
    : { type: 'acknowledged', atUs, acks: event.acks, baseOffset: event.baseOffset };
}

function runnerAt({ runners }: World, { id }: TraceRecord): Runner {
  return required(runners[id.machine], 'an event to have a machine');
}

function keyOf({ topic, partition }: { readonly topic: string; readonly partition: number }): PartitionKey {
  return partitionName(topic, partition);
}
