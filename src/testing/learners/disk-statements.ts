import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { TraceEvent } from '../../projection/view.ts';
import type { DiskOracle } from './disk-oracle.ts';
import type { Statement } from './statements.ts';

/** Returns the broker's events of a type that concern the replica or the whole machine, from the latest step with one. */
function latestStep<Type extends TraceEvent['type']>(
  { oracle, brokerId, key }: DiskOracle,
  type: Type,
): readonly Extract<TraceEvent, { type: Type }>[] {
  const records = oracle.trace.filter(
    ({ host, event }) =>
      host === brokerHost(brokerId) &&
      event.type === type &&
      (!('partition' in event && 'topic' in event) || `${event.topic}-${event.partition}` === key),
  );
  return records
    .filter(({ id }) => id.atUs === records.at(-1)?.id.atUs)
    .map(({ event }) => event as Extract<TraceEvent, { type: Type }>);
}

function latest<Type extends TraceEvent['type']>(
  files: DiskOracle,
  type: Type,
): Extract<TraceEvent, { type: Type }> | undefined {
  return latestStep(files, type).at(-1);
}

function has({ batches }: DiskOracle, offset: number): boolean {
  return batches.some(({ first, last }) => first <= offset && offset <= last);
}

function isDurable(files: DiskOracle, offset: number): boolean {
  return files.durableBatches().some(({ first, last }) => first <= offset && offset <= last);
}

/** The sentences and labels of Disk. */
export const DISK_STATEMENTS: readonly Statement<DiskOracle>[] = [
  [/The page cache is full, so old records are evicted/g, ({ disk }) => disk.counters.evictedBytes > 0],
  [/reads old records from its disk/g, ({ disk }) => disk.counters.deviceReadBytes > 0],
  [
    /\|(?:H|Own h)igh watermark (\d+)\|/g,
    ({ oracle, key, brokerId }, offset) => oracle.replica(key, brokerId)?.log.highWatermark === Number(offset),
  ],
  [
    /\|Log start offset (\d+)\|/g,
    (files, offset) =>
      files.batches.every(({ last }) => last >= Number(offset)) ||
      latest(files, 'LogStartOffsetIncremented')?.logStartOffset === Number(offset),
  ],
  [
    /Dirty pages: ([\d,]+) B/g,
    (files, bytes) => {
      const missing = files.segments.map((path) => files.sizeOf(path) - files.sizeOf(path, files.disk.device));
      // The device can still have what a truncation has removed.
      return missing.includes(Number(bytes.replaceAll(',', ''))) || files.disk.journal.length > 0;
    },
  ],
  [
    /Every batch of this log is on the disk/g,
    (files) => files.batches.every(({ last }) => isDurable(files, last)) || files.hasFlippedBit,
  ],
  [
    /Committed records from offset (\d+) on are not on this disk yet/g,
    (files, offset) =>
      has(files, Number(offset)) &&
      files.oracle.logs(files.key).isCommitted(files.brokerId, Number(offset)) &&
      (!isDurable(files, Number(offset)) || files.disk.journal.length > 0),
  ],
  [
    /rolled to a new segment at offset (\d+)/g,
    (files, offset) => latest(files, 'SegmentRolled')?.baseOffset === Number(offset),
  ],
  [/Broker (\d+) was killed\. Its files lost nothing/g, ({ oracle }, id) => oracle.status(Number(id)) === 'killed'],
  [
    /The power cut took offsets? (\d+)(?: to (\d+))? from broker (\d+)/g,
    (files, first, last, id) => {
      const end = latest(files, 'RecordsAppended')?.logEndOffset ?? 0;
      return (
        files.oracle.status(Number(id)) === 'off' &&
        (!has(files, Number(first)) || files.hasFlippedBit) &&
        Number(last ?? first) < end
      );
    },
  ],
  [/Broker (\d+) has no power/g, ({ oracle }, id) => oracle.status(Number(id)) === 'off'],
  [
    /write-back had just reached every dirty page/g,
    (files) => latest(files, 'PoweredOff')?.lostFiles.some((path) => files.segments.includes(path)) === false,
  ],
  [
    /checked its log from offset (\d+)/g,
    (files, offset) => latest(files, 'LogRecovered')?.segments[0] === Number(offset),
  ],
  [/It truncated (\d+) bytes/g, (files, bytes) => latest(files, 'LogRecovered')?.discardedBytes === Number(bytes)],
  [/Every batch was intact/g, (files) => latest(files, 'LogRecovered')?.discardedBytes === 0],
  [
    /\|Starts with high watermark (\d+)\|/g,
    (files, offset) => {
      const own = files.oracle.trace.filter(({ host }) => host === brokerHost(files.brokerId));
      const sinceStart = own.slice(own.findLastIndex(({ event }) => event.type === 'ProcessStarting'));
      const rise = sinceStart.flatMap(({ event }) =>
        event.type === 'HighWatermarkAdvanced' && `${event.topic}-${event.partition}` === files.key ? [event] : [],
      )[0];
      const start = rise?.previous ?? files.oracle.replica(files.key, files.brokerId)?.log.highWatermark;
      // A follower takes a lower high watermark from its leader without an event.
      const mayFall = sinceStart.some(({ event }) => event.type === 'BecameFollower');
      return start === undefined || start === Number(offset) || (mayFall && start < Number(offset));
    },
  ],
  [
    /truncated its log to offset (\d+)\.\s*A follower/g,
    (files, offset) => latest(files, 'LogTruncated')?.to === Number(offset),
  ],
  [
    /discarded its whole log/g,
    (files) => {
      const truncation = latest(files, 'LogTruncated');
      return truncation !== undefined && truncation.to > truncation.from;
    },
  ],
  [
    /Retention deleted the oldest (?:(\d+) )?segments? whole/g,
    (files, count) => {
      const deleted = latestStep(files, 'SegmentsDeleted').flatMap(({ baseOffsets }) => baseOffsets);
      // The cleaner may have merged them in the same step, so that the merged file was never drawn.
      const merged = latest(files, 'LogCleaned')?.segments.filter(
        (offset) => offset < (latest(files, 'SegmentsDeleted')?.logStartOffset ?? 0),
      );
      return [deleted.length, merged?.length].includes(Number(count ?? 1));
    },
  ],
  [/The cleaner (?:keeps|replaced)/g, (files) => latest(files, 'LogCleaningStarted') !== undefined],
  [/A bit has flipped/g, ({ hasFlippedBit }) => hasFlippedBit],
  [/A Fetch from offset \d+ waited \d+ ms for the disk/g, ({ disk }) => disk.counters.readWaitUs > 0],
];
