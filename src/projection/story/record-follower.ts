import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { HostName, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { baseOffset, lastOffset, storedCrc } from '../../engine/protocol/record-batch.ts';
import { recordsInBatch } from '../focus/log-records.ts';
import type { RecordView } from '../focus/record-view.ts';
import type { PartitionKey } from '../view.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { MessagePart } from './message-part.ts';
import type { SentRecord } from './story-frame.ts';
import type { CarriedRecords, FollowedRecord } from './story-view.ts';

/** A Fetch this close before the record is the one that will bring it. */
const NEAR_OFFSETS = 10;

type Shown = NonNullable<CarriedRecords['shown']>;

/** Recognises one record in the messages and events on its way. */
export class RecordFollower {
  private readonly sent: Omit<SentRecord, 'commandId' | 'atUs'>;
  private readonly isSample: boolean;
  private readonly codecs: Codecs;
  private partition: PartitionKey | null = null;
  private timestampMs: number | null = null;
  /** The record's index in each batch that a producer has sent it in, by the batch's CRC. */
  private readonly indexes = new Map<number, number>();
  /** Where leaders have appended it. */
  private readonly copies: { readonly offset: Offset; readonly crc: number }[] = [];
  private readonly receivers = new Set<HostName>();
  /** The steps that happen only once. */
  private readonly done = new Set<string>();

  constructor(sent: Omit<SentRecord, 'commandId' | 'atUs'>, isSample: boolean, codecs: Codecs) {
    this.sent = sent;
    this.isSample = isSample;
    this.codecs = codecs;
  }

  /** Follows the first record of a Produce request. */
  static ofSample({ client }: DescribedPacket, { batches = [] }: MessagePart, codecs: Codecs): RecordFollower | null {
    const record = batches[0] === undefined ? undefined : recordsInBatch(batches[0], codecs)[0];
    return record === undefined ? null : new RecordFollower({ ...record, client, isMine: false }, true, codecs);
  }

  get view(): FollowedRecord {
    const { client, key, value, isMine } = this.sent;
    const offsets = this.copies.map(({ offset }) => offset);
    return { isSent: !this.isSample, isMine, client, key, value, partition: this.partition, offsets };
  }

  /** Returns the record if the message carries it. */
  findIn({ client }: DescribedPacket, { key, content, batches = [] }: MessagePart): Shown | null {
    if (key === null || (this.partition ?? key) !== key) return null;
    if (content.kind === 'produce') return client === this.sent.client ? this.findProduced(key, batches) : null;
    if (content.kind !== 'fetched' || content.records === null) return null;
    const { firstOffset, lastOffset: last } = content.records;
    const copy = this.copies.findLast(
      ({ offset, crc }) =>
        offset >= (firstOffset ?? 0) &&
        offset <= (last ?? 0) &&
        batches.some((batch) => storedCrc(batch) === crc && baseOffset(batch) <= offset && offset <= lastOffset(batch)),
    );
    if (copy === undefined) return null;
    this.receivers.add(client);
    return this.shown(copy.offset);
  }

  /** Returns whether a request asks for the record, or tells that it has been read. */
  concerns({ client }: DescribedPacket, { key, content }: MessagePart): boolean {
    const offset = this.copies.at(-1)?.offset;
    if (offset === undefined) return false;
    const hasIt = this.receivers.has(client);
    if (content.kind === 'commit') {
      const isCovered = content.offsets.some((one) => one.key === this.partition && one.offset > offset);
      if (!isCovered || !hasIt || this.isSample || !this.isFirst(`commit ${client}`)) return false;
      this.done.add('committing');
      return true;
    }
    if (key !== this.partition) return false;
    if (content.kind === 'shareAcknowledge')
      return this.done.has(`processed ${client}`) && this.isFirst(`ack ${client}`);
    return this.awaits(client, key, content) && this.isFirst(`fetch ${client}`);
  }

  /** Returns whether a Fetch will be answered with the record. */
  awaits(client: HostName, key: PartitionKey | null, content: MessagePart['content']): boolean {
    if (content.kind !== 'fetch' || key !== this.partition || this.receivers.has(client)) return false;
    const offset = this.copies.at(-1)?.offset;
    if (this.done.has('failed')) return false;
    return (
      offset === undefined ||
      content.offset === null ||
      (content.offset <= offset && offset - content.offset < NEAR_OFFSETS)
    );
  }

  /** Returns whether an event is a step on the record's way. */
  takeEvent({ event }: TraceRecord): boolean {
    const offset = this.copies.at(-1)?.offset ?? Infinity;
    if (event.type === 'OffsetsCommitted') {
      const isCovered = event.offsets.some((one) => keyOf(one) === this.partition && one.offset > offset);
      return isCovered && this.done.delete('committing');
    }
    if (!('topic' in event && 'partition' in event) || keyOf(event) !== (this.partition ?? keyOf(event))) return false;
    switch (event.type) {
      case 'RecordsAppended': {
        const index = event.role === 'leader' ? this.indexes.get(event.sentCrc) : undefined;
        if (index !== undefined) this.copies.push({ offset: event.baseOffset + index, crc: event.batchCrc });
        return index !== undefined;
      }
      case 'HighWatermarkAdvanced':
        return event.role === 'leader' && event.highWatermark > offset && this.isFirst(`water ${this.copies.length}`);
      case 'RecordsAcknowledged':
        if (this.indexes.has(event.sentCrc)) this.done.add('acknowledged');
        return false;
      case 'RecordsFailed':
        return (
          event.client === this.sent.client && event.values.includes(this.sent.value ?? '') && this.isFirst('failed')
        );
      case 'RecordProcessed':
      case 'ShareRecordProcessed':
      case 'ProcessingFailed':
        return event.offset === offset && this.isFirst(`processed ${event.client}`);
      default:
        return false;
    }
  }

  private findProduced(key: PartitionKey, batches: readonly Uint8Array[]): Shown | null {
    const { value, timestampMs } = this.sent;
    const isIt = (record: RecordView): boolean =>
      record.value === value &&
      record.key === this.sent.key &&
      (this.timestampMs === null ? record.timestampMs >= timestampMs : record.timestampMs === this.timestampMs);
    // An acknowledged record is not sent again, so later batches need not be decoded.
    if (this.done.has('acknowledged')) return null;
    for (const batch of batches) {
      const records = recordsInBatch(batch, this.codecs);
      const index = records.findIndex(isIt);
      if (index < 0) continue;
      this.partition = key;
      this.timestampMs = records[index]?.timestampMs ?? null;
      this.indexes.set(storedCrc(batch), index);
      return this.shown(null);
    }
    return null;
  }

  private shown(offset: Offset | null): Shown {
    const { key, value, isMine } = this.sent;
    return { offset, key, value, control: null, isFollowed: true, isMine };
  }

  private isFirst(step: string): boolean {
    return !this.done.has(step) && this.done.add(step).has(step);
  }
}

function keyOf({ topic, partition }: { readonly topic: string; readonly partition: unknown }): string {
  return `${topic}-${String(partition)}`;
}
