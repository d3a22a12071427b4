import type { Codecs } from '../../engine/kernel/codecs.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { baseOffset, partitionLeaderEpoch } from '../../engine/protocol/record-batch.ts';
import { recordsInBatch } from '../focus/log-records.ts';
import type { Append } from '../records/batch.ts';
import { isSentIn, type RecordHistory } from '../records/record-history.ts';
import type { RecordInBatch } from '../records/sent-records.ts';
import type { PartitionKey } from '../view.ts';
import type { DescribedPacket } from './describe-packet.ts';
import type { MessagePart } from './message-part.ts';
import type { SentRecord } from './story-frame.ts';
import type { CarriedRecords, FollowedRecord } from './story-view.ts';

/** A Fetch this close before the record is the one that will bring it. */
const NEAR_OFFSETS = 10;

type Identity = Omit<FollowedRecord, 'partition' | 'offsets'>;

/** What the record has to do with a message: it `carries` the record, or `concerns` it by asking for it or confirming it. */
export type Involvement = 'carries' | 'concerns' | 'none';

/** How far the story has shown the record's way to a follower or consumer. */
interface Reader {
  fetch: 'notShown' | 'shown' | 'answered';
  hasProcessed: boolean;
  /** Whether its offset commit or share acknowledgment was shown. */
  hasConfirmed: boolean;
}

const NEW_READER: Readonly<Reader> = { fetch: 'notShown', hasProcessed: false, hasConfirmed: false };

/**
 * Picks the messages and events on one record's way, as the story is read. The history of records decides which requests
 * and appends are the record's. It may know more than has been read, so only entries of the current input count.
 */
export class RecordFollower {
  private readonly identity: Identity;
  private readonly placesOf: () => readonly RecordInBatch[];
  /** The partition of the Produce requests so far. */
  private partition: PartitionKey | null = null;
  private readonly appends: { readonly append: Append; readonly offset: Offset }[] = [];
  private hasFailed = false;
  private awaitsOffsetCommit = false;
  private readonly readers = new Map<HostName, Reader>();

  private constructor(identity: Identity, placesOf: () => readonly RecordInBatch[]) {
    this.identity = identity;
    this.placesOf = placesOf;
  }

  static ofCommand({ commandId, client, key, value, isMine }: SentRecord, history: RecordHistory): RecordFollower {
    return new RecordFollower({ isSent: true, isMine, client, key, value }, () => {
      const record = history.sentRecord(commandId);
      return typeof record === 'string' ? [] : record.places;
    });
  }

  /** Follows the first record of a Produce request. */
  static ofSample(
    { client, packet }: DescribedPacket,
    { key, batches: [bytes] = [] }: MessagePart,
    { history, codecs }: { readonly history: RecordHistory; readonly codecs: Codecs },
  ): RecordFollower | null {
    const record = bytes === undefined ? undefined : recordsInBatch(bytes, codecs)[0];
    const batch = key === null ? undefined : history.batchIn(packet, key);
    if (record === undefined || batch === undefined) return null;
    const identity = { isSent: false, isMine: false, client, key: record.key, value: record.value };
    return new RecordFollower(identity, () => [{ batch, index: 0 }]);
  }

  get view(): FollowedRecord {
    return { ...this.identity, partition: this.partition, offsets: this.appends.map(({ offset }) => offset) };
  }

  /** Returns the record if a message carries it. */
  carriedBy({ packet }: DescribedPacket, part: MessagePart): CarriedRecords['shown'] {
    const { key, value, isMine } = this.identity;
    const shown = { key, value, control: null, isFollowed: true, isMine };
    if (part.content.kind === 'produce') {
      const isCarried = this.placesOf().some(({ batch }) => batch.key === part.key && isSentIn(batch, packet));
      return isCarried ? { ...shown, offset: null } : null;
    }
    const offset = this.fetchedOffset(part);
    return offset === undefined ? null : { ...shown, offset };
  }

  /** Returns whether a Fetch will be answered with the record. */
  isAwaitedBy(client: HostName, { key, content }: MessagePart): boolean {
    if (content.kind !== 'fetch' || key !== this.partition) return false;
    if (this.hasFailed || this.readerOf(client).fetch === 'answered') return false;
    const { offset } = this;
    if (offset === undefined || content.offset === null) return true;
    return content.offset <= offset && offset - content.offset < NEAR_OFFSETS;
  }

  takeMessage(message: DescribedPacket, part: MessagePart): Involvement {
    const { client } = message;
    if (this.carriedBy(message, part) !== null) {
      if (part.content.kind === 'produce') this.partition = part.key;
      else this.updateReader(client, { fetch: 'answered' });
      return 'carries';
    }
    if (this.confirms(client, part)) {
      this.updateReader(client, { hasConfirmed: true });
      this.awaitsOffsetCommit ||= part.content.kind === 'commit';
      return 'concerns';
    }
    if (this.offset === undefined || this.readerOf(client).fetch !== 'notShown' || !this.isAwaitedBy(client, part))
      return 'none';
    this.updateReader(client, { fetch: 'shown' });
    return 'concerns';
  }

  /** Returns whether an event is a step on the record's way. Ask before it is taken. */
  isStep(record: TraceRecord): boolean {
    const { event, host, id } = record;
    const { offset = Infinity } = this;
    switch (event.type) {
      case 'RecordsAppended':
        return this.appendedBy(record) !== undefined;
      case 'HighWatermarkAdvanced': {
        const commit = this.appends.at(-1)?.append.commit;
        return this.isOwn(event) && commit?.atUs === id.atUs && commit.broker === host && event.previous <= offset;
      }
      case 'RecordsFailed':
        return !this.hasFailed && host === this.identity.client && this.failsAt(id.atUs, event.values);
      case 'RecordProcessed':
      case 'ShareRecordProcessed':
      case 'ProcessingFailed':
        return this.isOwn(event) && event.offset === offset && !this.readerOf(host).hasProcessed;
      case 'OffsetsCommitted':
        return this.awaitsOffsetCommit && event.offsets.some((row) => this.isOwn(row) && row.offset > offset);
      default:
        return false;
    }
  }

  /** Takes an event for which `isStep` is true. */
  takeStep(record: TraceRecord): void {
    const { event, host } = record;
    const appended = this.appendedBy(record);
    if (appended !== undefined) this.appends.push(appended);
    else if (event.type === 'RecordsFailed') this.hasFailed = true;
    else if (event.type === 'OffsetsCommitted') this.awaitsOffsetCommit = false;
    else if (event.type !== 'HighWatermarkAdvanced') this.updateReader(host, { hasProcessed: true });
  }

  /** The offset of the latest append so far. */
  private get offset(): Offset | undefined {
    return this.appends.at(-1)?.offset;
  }

  private appendedBy({ event, host, id }: TraceRecord): RecordFollower['appends'][number] | undefined {
    if (event.type !== 'RecordsAppended' || !this.isOwn(event)) return undefined;
    return this.placesOf()
      .flatMap(({ batch, index }) => batch.appends.map((append) => ({ append, offset: append.baseOffset + index })))
      .find(
        ({ append }) => append.atUs === id.atUs && append.broker === host && append.baseOffset === event.baseOffset,
      );
  }

  /** A record that was in no request yet fails without a batch, so only its value identifies it. */
  private failsAt(atUs: InstantUs, values: readonly string[]): boolean {
    const result = this.partition === null ? undefined : this.placesOf().at(-1)?.batch.result;
    return result === undefined
      ? values.includes(this.identity.value ?? '')
      : result?.type === 'failed' && result.atUs === atUs;
  }

  private fetchedOffset({ key, content, batches = [] }: MessagePart): Offset | undefined {
    if (key !== this.partition || content.kind !== 'fetched' || content.records === null) return undefined;
    // A share group's response has whole batches, but delivers only a range of them.
    const { firstOffset, lastOffset } = content.records;
    const isDelivered = (offset: Offset): boolean =>
      (firstOffset ?? offset) <= offset && offset <= (lastOffset ?? offset);
    return this.appends.findLast(
      ({ append, offset }) =>
        isDelivered(offset) &&
        batches.some(
          (bytes) => baseOffset(bytes) === append.baseOffset && partitionLeaderEpoch(bytes) === append.leaderEpoch,
        ),
    )?.offset;
  }

  /** Returns whether a request is a consumer's first to say that it is done with the record. */
  private confirms(client: HostName, { key, content }: MessagePart): boolean {
    const { offset, partition, identity } = this;
    const reader = this.readerOf(client);
    if (offset === undefined || reader.hasConfirmed) return false;
    if (content.kind === 'shareAcknowledge') return key === partition && reader.hasProcessed;
    // A sample's story ends with its read.
    if (content.kind !== 'commit' || !identity.isSent || reader.fetch !== 'answered') return false;
    return content.offsets.some((row) => row.key === partition && row.offset > offset);
  }

  private isOwn({ topic, partition }: { readonly topic: string; readonly partition: number }): boolean {
    return partitionName(topic, partition) === this.partition;
  }

  private readerOf(host: HostName): Readonly<Reader> {
    return this.readers.get(host) ?? NEW_READER;
  }

  private updateReader(host: HostName, change: Partial<Reader>): void {
    this.readers.set(host, { ...this.readerOf(host), ...change });
  }
}
