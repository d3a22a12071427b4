import { createHash } from 'node:crypto';
import type { EventOf } from '../../engine/invariants/invariant.ts';
import { currentPartitionKey } from '../../engine/invariants/topic-identities.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { usesTopicIds } from '../../engine/protocol/api-versions.ts';
import { errorName } from '../../engine/protocol/errors.ts';
import {
  baseSequence,
  batchError,
  isTransactional,
  producerEpoch,
  producerId,
  readRecords,
  storedCrc,
  type BatchRecord,
} from '../../engine/protocol/record-batch.ts';
import type { ResponseFrame } from '../../engine/protocol/wire.ts';
import type { ReceivedRequest, TrafficObserver } from '../gateway/traffic.ts';
import type { RunObserver, ServedRun } from '../run/served-run.ts';
import { topicNamed } from './broker-use.ts';

/** One attempt of a producer to write a batch. */
export interface SentBatch {
  /** The position in the order of arrival. */
  readonly index: number;
  readonly clientId: string;
  /** The number of times that the command had been restarted. */
  readonly restartCount: number;
  readonly connection: number;
  readonly correlationId: number;
  readonly brokerId: number;
  readonly partition: string;
  readonly acks: number;
  /** The producer's id and epoch, or null without idempotence. */
  readonly producer: string | null;
  readonly baseSequence: number;
  /** For each record, a hash of its client id, topic, key, value and headers. */
  readonly contents: readonly number[];
  readonly timestamps: readonly number[];
  readonly sentUs: InstantUs;
  /** The time of the response or of the connection's end, and Infinity until then. */
  endedUs: InstantUs;
  /** The error in the response, which is `NONE` for an acknowledgement. Null without a response. */
  error: string | null;
  /** Where a leader appended the batch, with all leaderships of that partition. */
  append: { readonly offset: number; readonly leaderEpoch: number; readonly leaderships: readonly Leadership[] } | null;
}

type Leadership = Pick<EventOf<'BecameLeader'>, 'leaderEpoch' | 'logEndOffset'>;

/** These limit the memory to about 200 MiB. */
const MAX_RECORDS = 2_000_000;
const MAX_BATCHES = 300_000;

/** Returns a batch's offset, or null if no leader appended it or a later leader lacked it. Retention has no effect. */
export function storedOffset({ append }: SentBatch): number | null {
  if (append === null) return null;
  const { offset, leaderEpoch, leaderships } = append;
  return leaderships.some((one) => one.leaderEpoch > leaderEpoch && one.logEndOffset <= offset) ? null : offset;
}

/** Follows each batch outside a transaction from the client's socket to the log. */
export class SentBatches implements TrafficObserver, RunObserver {
  readonly batches: SentBatch[] = [];
  recordCount = 0;
  restartCount = 0;
  /** Whether batches arrived after a limit had been reached. */
  isTruncated = false;
  private readonly run: ServedRun;
  private readonly ofRequest = new WeakMap<ReceivedRequest, Map<string, SentBatch>>();
  /** The batches that no leader has appended, by broker, partition and CRC. */
  private readonly unappended = new Map<string, SentBatch[]>();
  private readonly leaderships = new Map<string, Leadership[]>();

  constructor(run: ServedRun) {
    this.run = run;
    run.subscribe(this);
  }

  received(request: ReceivedRequest): void {
    const { frame, connection, brokerId } = request;
    if (frame.api !== 'Produce') return;
    this.isTruncated ||= this.recordCount >= MAX_RECORDS || this.batches.length >= MAX_BATCHES;
    if (this.isTruncated) return;
    const { world } = this.run;
    const { clientId, correlationId } = frame;
    const ofRequest = new Map<string, SentBatch>();
    this.ofRequest.set(request, ofRequest);
    for (const { name, topicId, partitionData } of frame.body.topicData) {
      const topic = topicNamed(world, { name, topicId });
      const prefix = Buffer.from(`${topic} ${clientId}`);
      for (const { index, records } of partitionData) {
        const bytes = records?.[0];
        // The broker rejects a corrupt batch, and the report counts that error.
        const read =
          bytes === undefined || batchError(bytes) !== null || isTransactional(bytes)
            ? null
            : readRecords(bytes, world.codecs);
        if (bytes === undefined || read?.ok !== true) continue;
        const batch: SentBatch = {
          index: this.batches.length,
          clientId,
          restartCount: this.restartCount,
          connection,
          correlationId,
          brokerId,
          partition: partitionName(topic, index),
          acks: frame.body.acks,
          producer: producerId(bytes) < 0 ? null : `${producerId(bytes)}:${producerEpoch(bytes)}`,
          baseSequence: baseSequence(bytes),
          contents: read.records.map((record) => hashOf(prefix, record)),
          timestamps: read.records.map(({ timestamp }) => timestamp),
          sentUs: world.nowUs,
          endedUs: Infinity,
          error: null,
          append: null,
        };
        this.batches.push(batch);
        this.recordCount += read.records.length;
        ofRequest.set(partitionName(usesTopicIds(frame) ? topicId : name, index), batch);
        listIn(this.unappended, `${brokerId} ${batch.partition} ${storedCrc(bytes)}`).push(batch);
      }
    }
  }

  completed(request: ReceivedRequest, response: ResponseFrame | null): void {
    const batches = this.ofRequest.get(request);
    for (const batch of batches?.values() ?? []) batch.endedUs = this.run.world.nowUs;
    if (response?.api !== 'Produce') return;
    for (const { name, topicId, partitionResponses } of response.body.responses)
      for (const { index, errorCode } of partitionResponses) {
        const batch = batches?.get(partitionName(usesTopicIds(response) ? topicId : name, index));
        if (batch !== undefined) batch.error = errorName(errorCode);
      }
  }

  trace({ event }: TraceRecord): void {
    const { checkerState } = this.run.checker;
    if (event.type === 'BecameLeader') listIn(this.leaderships, currentPartitionKey(checkerState, event)).push(event);
    if (event.type !== 'RecordsAppended' || event.role !== 'leader') return;
    const key = `${event.brokerId} ${partitionName(event.topic, event.partition)} ${event.sentCrc}`;
    const equal = this.unappended.get(key) ?? [];
    // Of equal batches, it is the first that is in flight, or else one whose connection has closed.
    const batch = equal.find(({ endedUs }) => endedUs === Infinity) ?? equal.findLast(({ error }) => error === null);
    if (batch === undefined) return;
    equal.splice(equal.indexOf(batch), 1);
    if (equal.length === 0) this.unappended.delete(key);
    const leaderships = listIn(this.leaderships, currentPartitionKey(checkerState, event));
    batch.append = { offset: event.baseOffset, leaderEpoch: event.leaderEpoch, leaderships };
  }
}

/** Returns a map's list for a key, and adds an empty one on first use. */
export function listIn<Key, Item>(lists: Map<Key, Item[]>, key: Key): Item[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}

function hashOf(prefix: Uint8Array, { key, value, headers }: BatchRecord): number {
  const hash = createHash('sha1').update(prefix);
  for (const part of [key, value, ...headers.flatMap((header) => [header.key, header.value])])
    hash.update(` ${part?.length} `).update(part ?? '');
  return hash.digest().readUIntBE(0, 6);
}
