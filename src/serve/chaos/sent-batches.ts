import { createHash } from 'node:crypto';
import { currentPartitionKey } from '../../engine/invariants/topic-identities.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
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
import { listIn } from './lists.ts';
import type { Leadership, SentBatch } from './sent-batch.ts';
import { TransactionOutcomes } from './transaction-outcomes.ts';

/** These limit the memory to about 200 MiB. */
const MAX_RECORDS = 2_000_000;
const MAX_BATCHES = 300_000;

/** Follows each batch from the client's socket to the log. */
export class SentBatches implements TrafficObserver, RunObserver {
  readonly batches: SentBatch[] = [];
  recordCount = 0;
  restartCount = 0;
  /** The number of batches that were corrupt, so that their records could not be followed. */
  unreadableCount = 0;
  /** Whether batches arrived after a limit had been reached. */
  isTruncated = false;
  private readonly run: ServedRun;
  private readonly ofRequest = new WeakMap<ReceivedRequest, Map<string, SentBatch>>();
  /** The batches that no leader has appended, by broker, partition and CRC. */
  private readonly unappended = new Map<string, SentBatch[]>();
  private readonly leaderships = new Map<string, Leadership[]>();
  private readonly transactions = new TransactionOutcomes();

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
      for (const { index, records } of partitionData) {
        const bytes = records?.[0];
        const read = bytes === undefined || batchError(bytes) !== null ? null : readRecords(bytes, world.codecs);
        if (bytes === undefined || read?.ok !== true) {
          this.unreadableCount += 1;
          continue;
        }
        const batch: SentBatch = {
          index: this.batches.length,
          clientId,
          restartCount: this.restartCount,
          connection,
          correlationId,
          brokerId,
          topic,
          partition: partitionName(topic, index),
          acks: frame.body.acks,
          producer: producerId(bytes) < 0 ? null : { id: producerId(bytes), epoch: producerEpoch(bytes) },
          baseSequence: baseSequence(bytes),
          transaction: isTransactional(bytes) ? this.transactions.add(producerId(bytes), producerEpoch(bytes)) : null,
          ...hashRecords(topic, read.records),
          timestamps: read.records.map(({ timestamp }) => timestamp),
          dateOffsetUs: this.run.wallUs() - Date.now() * 1000,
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
    const { frame } = request;
    if (frame.api === 'EndTxn' && response?.api === 'EndTxn' && response.body.errorCode === 0)
      this.transactions.confirmed(frame.body);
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
    const partition = partitionName(event.topic, event.partition);
    if (event.producer !== null && event.producer.marker !== null)
      return this.transactions.markerAppended(partition, event.producer.producerId, event.producer.marker);
    const key = `${event.brokerId} ${partition} ${event.sentCrc}`;
    const equal = this.unappended.get(key) ?? [];
    // Of equal batches, it is the first that is in flight, or else one whose connection has closed.
    const batch = equal.find(({ endedUs }) => endedUs === Infinity) ?? equal.findLast(({ error }) => error === null);
    if (batch === undefined) return;
    equal.splice(equal.indexOf(batch), 1);
    if (equal.length === 0) this.unappended.delete(key);
    const leaderships = listIn(this.leaderships, currentPartitionKey(checkerState, event));
    batch.append = { offset: event.baseOffset, leaderEpoch: event.leaderEpoch, leaderships };
    if (batch.transaction !== null && batch.producer !== null)
      this.transactions.batchAppended(partition, batch.producer.id, batch.transaction);
  }
}

/** Returns a hash of 53 bits, with which two million records have one chance in 5,000 of a collision. */
function hashOf(topic: string, parts: readonly (Uint8Array | string | null)[]): number {
  const hash = createHash('sha1').update(topic);
  for (const part of parts) hash.update(` ${part?.length} `).update(part ?? '');
  const digest = hash.digest();
  return digest.readUIntBE(0, 6) * 32 + (digest.readUInt8(6) >> 3);
}

function hashRecords(
  topic: string,
  records: readonly BatchRecord[],
): Pick<SentBatch, 'keys' | 'keyValues' | 'contents'> {
  const keyValues = records.map(({ key, value }) => hashOf(topic, [key, value]));
  const keys = records.every(({ key }) => key === null)
    ? keyValues
    : records.map(({ key, value }) => hashOf(topic, key === null ? [key, value] : [key]));
  if (records.every(({ headers }) => headers.length === 0)) return { keys, keyValues, contents: keyValues };
  const contents = records.map(({ key, value, headers }) =>
    hashOf(topic, [key, value, ...headers.flatMap((header) => [header.key, header.value])]),
  );
  return { keys, keyValues, contents };
}
