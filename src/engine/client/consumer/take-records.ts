import { base64Encode } from '../../kernel/base64.ts';
import { utf8Decode } from '../../kernel/bytes.ts';
import type { Codecs } from '../../kernel/codecs.ts';
import { assignFields, type Mutable } from '../../kernel/mutable.ts';
import { mapValues } from '../../kernel/persistent-map.ts';
import { readControlRecord } from '../../protocol/control-batch.ts';
import {
  batchError,
  batchSizeBytes,
  isControlBatch,
  isTransactional,
  lastOffset,
  partitionLeaderEpoch,
  producerId,
  readRecords,
  type BatchRecord,
  isLogAppendTime,
} from '../../protocol/record-batch.ts';
import type { PolledRecord } from './state/application-state.ts';
import { copyConsumed, type ConsumedPartition, type CompletedFetch, type Work } from './state/consumer-state.ts';
import { isWithheld } from './state/group-member.ts';
import { throwCorruptRecord } from './state/poll-exception.ts';
import { putPartition } from './state/put-partition.ts';
import type { ConsumedRange, ConsumedRecord } from '../trace.ts';

/** Returns up to `limit` buffered records in arrival order (FetchCollector.collectFetch). */
export function pollRecords(work: Work, maxPollRecords: number): PolledRecord[] {
  const limit = Math.min(maxPollRecords, remainingRecords(work));
  const records: PolledRecord[] = [];
  while (records.length < limit && work.state.application.exception === null) {
    const part = firstFetched(work);
    if (part?.fetched === undefined || part.fetched === null) break;
    // The position has moved or needs validation, so the buffer is discarded and fetched again.
    if (part.status !== 'fetching' || part.fetched.nextOffset !== part.position)
      putPartition(work, assignFields(copyConsumed(part), { fetched: null }));
    else
      for (const record of takeRecords(work, copyConsumed(part), part.fetched, limit - records.length))
        records.push(record);
  }
  return records;
}

/** Returns how many more records the application takes, which only a console consumer limits. */
export function remainingRecords({ state }: Work): number {
  const maxRecords = state.config.console?.maxRecords;
  if (maxRecords === undefined) return Infinity;
  return mapValues(state.partitions).reduce((left, part) => left - part.consumed, maxRecords - state.consumedBefore);
}

function firstFetched(work: Work): ConsumedPartition | null {
  let first: ConsumedPartition | null = null;
  for (const part of mapValues(work.state.partitions))
    if (
      part.fetched !== null &&
      !isWithheld(work.state, part) &&
      (first === null || part.fetched.order < (first.fetched?.order ?? 0))
    )
      first = part;
  return first;
}

/** Takes up to `limit` records from a partition and advances its position. `part` must be a private copy. */
export function takeRecords(
  work: Work,
  part: Mutable<ConsumedPartition>,
  fetched: CompletedFetch,
  limit: number,
): PolledRecord[] {
  const { topic, partition, position: baseOffset } = part;
  const { console, isEmbedded = false } = work.state.config;
  const records: ConsumedRecord[] | null = console !== undefined || isEmbedded ? [] : null;
  const read = readBatches(part, fetched, {
    codecs: work.scope.context.codecs,
    isolation: work.state.settings.isolation,
    limit,
    records,
  });
  part.position = read.nextOffset;
  part.positionEpoch = read.epoch;
  part.consumed += read.values.length;
  part.fetched = read.isLimited ? { ...fetched, nextOffset: read.nextOffset } : null;
  putPartition(work, part);
  if (read.corrupt) throwCorruptRecord(work, part);
  if (read.nextOffset === baseOffset) return [];
  work.scope.effects.push({
    type: 'trace',
    event: {
      type: 'RecordsConsumed',
      client: work.state.config.clientId,
      topic,
      partition,
      baseOffset: baseOffset ?? 0,
      nextOffset: read.nextOffset,
      highWatermark: fetched.highWatermark,
      values: read.values,
      isolation: work.state.settings.isolation,
      ...(records === null || isEmbedded ? {} : { records }),
      ...(work.state.group === null ? {} : { ranges: read.ranges }),
    },
  });
  return limit === Infinity
    ? []
    : read.values.map((value, i) => {
        const record = { topic, partition, offset: read.offsets[i] ?? 0, value };
        const complete = isEmbedded ? records?.[i] : undefined;
        return complete === undefined ? record : { ...record, complete };
      });
}

interface Reading {
  readonly codecs: Codecs;
  readonly isolation: 'read_uncommitted' | 'read_committed';
  readonly limit: number;
  /** Receives the complete records, unless it is null. */
  readonly records: ConsumedRecord[] | null;
}

interface ReadBatches {
  readonly nextOffset: number;
  readonly epoch: number;
  readonly values: string[];
  readonly offsets: number[];
  readonly ranges: readonly ConsumedRange[];
  readonly corrupt: boolean;
  /** Whether records remain beyond the limit. */
  readonly isLimited: boolean;
}

/** Reads complete batches from the position. It skips earlier records and ignores a partial batch at the end. */
function readBatches(
  part: ConsumedPartition,
  fetched: CompletedFetch,
  { codecs, isolation, limit, records }: Reading,
): ReadBatches {
  const values: string[] = [];
  const offsets: number[] = [];
  const ranges: Mutable<ConsumedRange>[] = [];
  const isAborted = isolation === 'read_committed' ? abortedFilter(fetched) : null;
  let nextOffset = part.position ?? 0;
  let epoch = part.positionEpoch;
  const end = (corrupt: boolean, isLimited = false): ReadBatches => ({
    nextOffset,
    epoch,
    values,
    offsets,
    ranges,
    corrupt,
    isLimited,
  });
  for (const batch of fetched.batches) {
    // A non-empty response without a complete batch would repeat forever (FetchCollector: failed to make progress).
    if (batch.length < 12 || batchSizeBytes(batch) > batch.length) return end(nextOffset === part.position);
    if (batchError(batch) !== null) return end(true);
    const isSkipped = isAborted !== null && isAborted(batch);
    if (lastOffset(batch) < nextOffset) continue;
    if (values.length >= limit) return end(false, true);
    if (!isSkipped && !isControlBatch(batch)) {
      const read = readRecords(batch, codecs);
      if (!read.ok) return end(true);
      for (const record of read.records) {
        const { offset, value } = record;
        if (offset < nextOffset) continue;
        if (values.length >= limit) return end(false, true);
        values.push(value === null ? '' : utf8Decode(value));
        offsets.push(offset);
        records?.push({ ...consumedRecord(record, batch), ...(part.topic.startsWith('__') && exactBytes(record)) });
        nextOffset = offset + 1;
        epoch = partitionLeaderEpoch(batch);
        const last = ranges.at(-1);
        if (last?.end === offset && last.leaderEpoch === epoch) last.end = nextOffset;
        else ranges.push({ from: offset, end: nextOffset, leaderEpoch: epoch });
      }
    }
    nextOffset = lastOffset(batch) + 1;
    epoch = partitionLeaderEpoch(batch);
  }
  return end(false);
}

/**
 * Returns a predicate that identifies aborted batches for `read_committed` (CompletedFetch). An aborted range runs from
 * the first offset reported by the broker to its abort marker. Call it on every batch in order.
 */
function abortedFilter({ aborted }: CompletedFetch): (batch: Uint8Array) => boolean {
  const begins = [...aborted].sort((a, b) => a.firstOffset - b.firstOffset);
  const producers = new Set<number>();
  let next = 0;
  return (batch) => {
    for (
      let begin = begins[next];
      begin !== undefined && begin.firstOffset <= lastOffset(batch);
      begin = begins[next]
    ) {
      producers.add(begin.producerId);
      next += 1;
    }
    if (!isTransactional(batch) || !producers.has(producerId(batch))) return false;
    if (!isControlBatch(batch)) return true;
    const control = readControlRecord(batch);
    if ('type' in control && control.type === 'ABORT') producers.delete(producerId(batch));
    return false;
  };
}

export function consumedRecord(
  { offset, timestamp, key, value, headers }: BatchRecord,
  batch: Uint8Array,
): ConsumedRecord {
  const text = (bytes: Uint8Array | null): string | null => (bytes === null ? null : utf8Decode(bytes));
  return {
    offset,
    timestampMs: timestamp,
    timestampType: isLogAppendTime(batch) ? 'LogAppendTime' : 'CreateTime',
    key: text(key),
    value: text(value),
    headers: headers.map((header) => ({ key: header.key, value: text(header.value) })),
  };
}

function exactBytes({ key, value }: BatchRecord): Pick<ConsumedRecord, 'base64'> {
  return {
    base64: { key: key === null ? null : base64Encode(key), value: value === null ? null : base64Encode(value) },
  };
}
