import { required } from '../../engine/kernel/assert.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import { findProducer } from '../../engine/log/producer-state.ts';
import { abortedBetween, batchesBetween } from '../../engine/log/read.ts';
import {
  baseOffset,
  isTransactional,
  lastOffsetDelta,
  producerId,
  readRecords,
  recordCount,
} from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { leaderOf, runningBrokers } from '../leaders.ts';
import type { OwnRecordView, RecordFate, Survival } from '../record-fate-view.ts';
import type { PartitionKey } from '../view.ts';
import { batchBefore, presenceOf, type Append, type Attempt, type Batch, type SendResult } from './batch.ts';
import type { RecordHistory } from './record-history.ts';
import { isProduce, isScripted, newSentRecord, type IssuedProduce, type RecordInBatch } from './sent-records.ts';

/** The history of one record up to the world's time. */
export interface RecordTrail {
  readonly client: HostName;
  /** This is null until the record is in a Produce request. */
  readonly key: PartitionKey | null;
  readonly batch: Pick<Batch, 'recordCount' | 'baseTimestampMs'> | null;
  readonly attempts: readonly Attempt[];
  readonly appends: readonly RecordAppend[];
  /** This is null while the producer may send the record again. */
  readonly result: Exclude<SendResult, { type: 'split' }> | null;
  readonly fate: RecordFate;
}

/** An append of a record's batch, with what concerns that record. */
export interface RecordAppend extends Omit<Append, 'reads'> {
  readonly offset: Offset;
  /** The state of a transaction that hides the record from `read_committed`. */
  readonly transaction: 'open' | 'aborted' | null;
  /** Whether retention, compaction or DeleteRecords has removed it from the log. */
  readonly isRemoved: boolean;
  /** Each consumer's first read. A `read_committed` consumer skips an aborted record. */
  readonly reads: readonly { readonly atUs: InstantUs; readonly client: HostName; readonly isSkipped: boolean }[];
}

/** Returns the last `produce` command that is not part of the scenario's script. */
export function latestOwnCommand(world: World): IssuedProduce | undefined {
  return world.commands.findLast(
    (issued): issued is IssuedProduce => isProduce(issued) && issued.atUs <= world.nowUs && !isScripted(world, issued),
  );
}

export function ownRecordOf(history: RecordHistory, world: World): OwnRecordView | null {
  const issued = latestOwnCommand(world);
  const trail = issued === undefined ? null : trailOfCommand(history, world, issued);
  if (issued === undefined || trail === null) return null;
  const { client, key, attempts, result, fate } = trail;
  const acks = attempts[0]?.acks ?? (result?.type === 'acknowledged' ? result.acks : null);
  return { sentUs: issued.atUs, client, key, acks, isResent: attempts.length > 1, fate };
}

/** Returns the history of a command's record, or null if that is no longer kept. */
export function trailOfCommand(history: RecordHistory, world: World, issued: IssuedProduce): RecordTrail | null {
  const record = history.sentRecord(issued.id);
  if (record === 'evicted') return null;
  const { places, unsent } = record === 'unread' ? newSentRecord(world, issued) : record;
  const place = places.findLast(({ batch }) => batch.atUs < world.nowUs);
  const ended = unsent !== null && unsent.result.atUs < world.nowUs ? unsent : null;
  if (place !== undefined && ended === null) return trailOf(history, world, place);
  const result = unlessSplit(ended?.result ?? null);
  const sent = { key: ended?.key ?? null, attempts: [], appends: [], result };
  return { ...sent, client: issued.command.client, batch: null, fate: fateOf(history, world, sent, issued.atUs) };
}

/** Returns the history of the record at an offset: that of the latest leader, or else the last one that had the offset. */
export function trailAt(history: RecordHistory, world: World, key: PartitionKey, offset: Offset): RecordTrail | null {
  const trails = history
    .appendsAt(key, offset)
    .filter(({ append }) => append.atUs < world.nowUs)
    .map(({ batch, append }) => trailOf(history, world, { batch, index: offset - append.baseOffset }));
  const isStored = (append: RecordAppend): boolean => append.offset === offset && presenceOf(append) === 'stored';
  return trails.findLast(({ appends }) => appends.some(isStored)) ?? trails.at(-1) ?? null;
}

function trailOf(history: RecordHistory, world: World, place: RecordInBatch): RecordTrail {
  const batch = batchBefore(place.batch, world.nowUs);
  const { client, key, attempts } = batch;
  const appends = batch.appends.map((append) => recordAppendOf(world, key, append, append.baseOffset + place.index));
  const sent = { key, attempts, appends, result: unlessSplit(batch.result) };
  return { ...sent, client, batch, fate: fateOf(history, world, sent, batch.atUs) };
}

/**
 * Decides what has become of a record. The first row that applies counts.
 *
 * | The latest leader has it | The producer          | Its appends and requests      | Fate       |
 * | ------------------------ | --------------------- | ----------------------------- | ---------- |
 * |                          | has reported an error |                               | failed     |
 * | several times            |                       |                               | duplicated |
 * | once                     |                       |                               | stored     |
 * | no longer                |                       | were removed by a cleanup     | deleted    |
 * | never                    | may send it again     |                               | sending    |
 * | never                    | has finished with it  | were in a deleted topic       | deleted    |
 * | never                    | has finished with it  | include one that may be added | sending    |
 * | never                    | has finished with it  |                               | lost       |
 */
function fateOf(
  history: RecordHistory,
  { nowUs }: World,
  { key, attempts, appends, result }: Pick<RecordTrail, 'key' | 'attempts' | 'appends' | 'result'>,
  sinceUs: InstantUs,
): RecordFate {
  const stored = appends.filter((append) => presenceOf(append) === 'stored' && !append.isRemoved);
  const offsets = stored.map(({ offset }) => offset);
  const [first, second] = stored;
  if (result?.type === 'failed') return { kind: 'failed', atUs: result.atUs, error: result.error, offsets };
  if (second !== undefined) return { kind: 'duplicated', atUs: second.atUs, offsets };
  if (first !== undefined) {
    const read = first.reads.find(({ isSkipped }) => !isSkipped);
    return {
      kind: 'stored',
      atUs: first.atUs,
      offset: first.offset,
      committedUs: first.commit?.atUs ?? null,
      firstRead: read === undefined ? null : { client: read.client, atUs: read.atUs },
      survival: survivalOf(history, required(key, 'an appended record to have a partition'), first, nowUs),
    };
  }
  const removed = appends.find(({ isRemoved }) => isRemoved);
  if (removed !== undefined) return { kind: 'deleted', atUs: removed.atUs };
  if (result === null) return { kind: 'sending', atUs: sinceUs };
  const last = appends.at(-1);
  const change = last?.changes.at(-1);
  if (change?.presence === 'deleted') return { kind: 'deleted', atUs: change.atUs };
  const unappended = attempts.filter((_, i) => !appends.some(({ attemptIndex }) => attemptIndex === i));
  const atUs = Math.max(result.atUs, change?.atUs ?? 0, ...unappended.map(({ end }) => end?.lastUs ?? Infinity));
  if (atUs >= nowUs) return { kind: 'sending', atUs: sinceUs };
  if (result.type === 'abandoned') return { kind: 'lost', atUs, cause: 'producerStopped' };
  return last === undefined || change === undefined
    ? { kind: 'lost', atUs, cause: 'neverAppended' }
    : { kind: 'lost', atUs, cause: 'leaderChanged', acks: result.acks, broker: last.broker, leader: change.leader };
}

function survivalOf(
  history: RecordHistory,
  key: PartitionKey,
  append: RecordAppend,
  nowUs: InstantUs,
): Survival | null {
  const later = history.leadershipsOf(key).filter(({ atUs }) => append.atUs < atUs && atUs < nowUs);
  const change = later.findLast(({ leader }, i) => leader !== (later[i - 1]?.leader ?? append.broker));
  if (change === undefined || change.leader === null) return null;
  const { atUs, leader } = change;
  if (append.commit !== null && append.commit.atUs < atUs) return { atUs, leader, reason: 'committed' };
  return { atUs, leader, reason: leader === append.broker ? 'appended' : 'fetched' };
}

function unlessSplit(result: SendResult | null): RecordTrail['result'] {
  return result?.type === 'split' ? null : result;
}

function recordAppendOf(world: World, key: PartitionKey, append: Append, offset: Offset): RecordAppend {
  const transaction = presenceOf(append) === 'stored' ? transactionOf(world, key, offset) : null;
  const includes = ({ from, end }: Readonly<Record<'from' | 'end', Offset>>): boolean => from <= offset && offset < end;
  const reads = append.reads.filter(includes).flatMap(({ atUs, client, isReadCommitted, delivered }) => {
    const isSkipped = transaction === 'aborted' && isReadCommitted;
    return isSkipped || (delivered?.some(includes) ?? true) ? [{ atUs, client, isSkipped }] : [];
  });
  return {
    ...append,
    offset,
    transaction,
    isRemoved: presenceOf(append) === 'stored' && isRemovedAt(world, key, offset),
    reads: reads.filter(({ client }, i) => reads.findIndex((other) => other.client === client) === i),
    offsetCommits: append.offsetCommits.filter((commit) => commit.offset > offset),
  };
}

/** Asks the leader or, while there is none, any running replica. */
function isRemovedAt(world: World, key: PartitionKey, offset: Offset): boolean {
  const brokers = runningBrokers(world);
  const replica = leaderOf(brokers, key) ?? brokers.flatMap(({ partitions }) => mapGet(partitions, key) ?? [])[0];
  if (replica === undefined || offset >= replica.log.logEndOffset) return false;
  const [bytes] = batchesBetween(replica.log, offset, offset + 1);
  if (offset < replica.log.logStartOffset || bytes === undefined) return true;
  if (baseOffset(bytes) <= offset && recordCount(bytes) > lastOffsetDelta(bytes)) return false;
  const read = readRecords(bytes, world.codecs);
  return read.ok && !read.records.some((record) => record.offset === offset);
}

function transactionOf(world: World, key: PartitionKey, offset: Offset): RecordAppend['transaction'] {
  const log = leaderOf(runningBrokers(world), key)?.log;
  const batch = log === undefined ? undefined : batchesBetween(log, offset, offset + 1)[0];
  if (log === undefined || batch === undefined || !isTransactional(batch)) return null;
  const id = producerId(batch);
  const openFrom = findProducer(log.producers.producers, id)?.currentTxnFirstOffset ?? -1;
  if (openFrom >= 0 && openFrom <= offset) return 'open';
  const isAborted = abortedBetween(log, offset, offset + 1).some(
    (aborted) => aborted.producerId === id && aborted.firstOffset <= offset && offset <= aborted.lastOffset,
  );
  return isAborted ? 'aborted' : null;
}
