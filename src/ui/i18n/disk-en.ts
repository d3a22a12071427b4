import type { CheckpointLine, CheckpointView, OpenedBatch, Tile } from '../../projection/disk/replica-disk-view.ts';
import { byteSize } from '../../projection/narration/format.ts';
import type { OffsetRange } from '../../projection/view.ts';

const MAX_EXACT_BYTES = 99_999;

/** Small sizes are exact, so that they can be compared with positions in a file. */
export function exactSize(bytes: number): string {
  return bytes > MAX_EXACT_BYTES ? byteSize(bytes) : `${bytes.toLocaleString('en')} B`;
}

export function offsetsEn({ from, end }: OffsetRange): string {
  return end - from === 1 ? `offset ${from}` : `offsets ${from} to ${end - 1}`;
}

function duration(seconds: number): string {
  if (seconds < 120) return `${seconds} s`;
  return seconds < 86_400 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 86_400)} days`;
}

/** English strings for the Disk close-up. */
export const diskEn = {
  label: 'Disk',
  powerOff: 'Power off',
  duration,
  noFiles: (brokerId: number, key: string) => `Broker ${brokerId} has no files of ${key}.`,
  cache: {
    name: 'Page cache',
    plain: 'OS memory.',
    note: 'OS memory. Survives a kill, not a power cut.',
    limited: (size: string) => `${size} of OS memory, for all partitions.`,
    full: (size: string) => `Full at ${size}. Evicts the least recently used.`,
    empty: 'Empty',
    cold: 'Not read since the machine started',
    uncached: 'Not in the page cache',
  },
  device: { name: 'Disk', note: 'Survives both.', keepsEvicted: 'Keeps what the cache evicts.' },
  segments: {
    name: 'Segments',
    of: (key: string) => `of ${key}`,
    active: 'Active',
    closed: 'Closed',
    size: (bytes: number, limitBytes?: number) => {
      if (limitBytes === undefined) return exactSize(bytes);
      return `${limitBytes > MAX_EXACT_BYTES ? exactSize(bytes) : bytes.toLocaleString('en')} of ${exactSize(limitBytes)}`;
    },
    expires: (seconds: number) => (seconds === 0 ? 'expired' : `expires in ${duration(seconds)}`),
    compacted: (fromBytes: number, toBytes: number) => `Compacted · ${exactSize(fromBytes)} to ${exactSize(toBytes)}`,
    removed: {
      'retention.ms': 'Deleted: older than retention.ms',
      'retention.bytes': 'Deleted: over retention.bytes',
      logStartOffset: 'Deleted: below the log start',
      compaction: 'Rewritten by the cleaner',
      truncation: 'Deleted by truncation',
      logReset: 'Deleted: behind the leader’s log',
      recovery: 'Deleted by recovery',
      powerCut: 'Lost with the page cache',
    },
    hidden: (count: number) => (count === 1 ? '1 more segment' : `${count} more segments`),
  },
  tile: {
    list: 'Batches',
    batches: (count: number, isNarrow: boolean) => (isNarrow ? `×${count}` : `${count} batches`),
    batchOf: (count: number, isNarrow: boolean) => (isNarrow ? `${count} rec.` : `batch of ${count}`),
    torn: 'torn',
    corrupt: 'corrupt',
    empty: 'empty',
    thinned: 'some removed',
    notCached: 'not cached',
    partlyCached: 'partly',
    describe: ({ offsets, batchCount, isOnDisk, cached, damage }: Tile) =>
      [
        `${batchCount > 1 ? `${batchCount} batches` : 'Batch'}${offsets === null ? '' : ` with ${offsetsEn(offsets)}`}`,
        ...(damage === null ? [] : [damage]),
        !isOnDisk ? 'only in the page cache' : cached === 'all' ? 'on disk and in the page cache' : 'on disk',
      ].join(', '),
  },
  dirty: (bytes: number) => `Dirty pages: ${exactSize(bytes)}`,
  transfers: {
    countdown: (seconds: number) => `Write-back in ${seconds} s`,
    atLatest: (seconds: number) => `Write-back within ${seconds} s`,
    writing: 'Being written',
    stuck: 'The disk has failed',
    writeBack: 'Write-back',
    flush: 'Flush (fsync)',
    powerCut: 'Written just before the cut',
    read: 'Read from disk',
    checked: 'Checked by recovery',
    readAndChecked: 'Read and checked by recovery',
  },
  losses: {
    powerCut: 'Never reached the disk',
    truncation: 'Truncated to follow the leader',
    recovery: 'Truncated by recovery',
  },
  index: {
    name: 'Sparse index',
    file: '(.index file)',
    none: 'No index entry. Kafka adds one only every index.interval.bytes.',
    offset: (offset: number) => `offset ${offset}`,
    position: (position: number) => `byte ${position.toLocaleString('en')}`,
    more: (count: number) => `Index entries that point into these batches: ${count + 1}`,
  },
  lookup: {
    segment: (offset: number) => `Highest name ≤ ${offset}`,
    entry: (entry: number | null, offset: number) =>
      entry === null ? `No entry ≤ ${offset}` : `offset ${entry} ≤ ${offset}`,
    scan: (offset: number) => `Scan to ${offset}`,
  },
  marks: {
    highWatermark: (offset: number) => `High watermark ${offset}`,
    ownHighWatermark: (offset: number) => `Own high watermark ${offset}`,
    restored: (offset: number) => `Starts with high watermark ${offset}`,
    logStart: (offset: number) => `Log start offset ${offset}`,
    laterRecord: (key: string) => `${key} has a later record`,
  },
  requests: {
    produce: 'Produce',
    replicated: 'Fetched from the leader',
    coordinator: 'From a coordinator',
    fetch: (offset: number) => `Fetch offset ${offset}`,
  },
  checkpoints: {
    title: 'Checkpoint files',
    allFiles: 'All files',
    purposes: {
      highWatermark: 'Saved periodically, so it trails the log',
      recoveryPoint: 'After a crash, checking starts here',
      leaderEpoch: 'Where each leader epoch starts',
    },
    read: (offset: number) => `The broker read ${offset} here as it started`,
    readShort: (offset: number) => `read ${offset}`,
    noLine: 'no line yet',
    count: (foldedCount: number) => (foldedCount === 0 ? 'entries' : `entries, ${foldedCount} not shown`),
    meaning: (line: CheckpointLine, file: CheckpointView['kind']): string => {
      if (line.kind === 'epoch') return `epoch ${line.epoch} from offset ${line.offset}`;
      if (line.kind === 'offset') return file === 'highWatermark' ? 'high watermark' : `flushed below ${line.offset}`;
      return line.kind === 'version' ? 'version' : 'malformed';
    },
  },
  batch: {
    title: (offsets: OffsetRange) => `The batch with ${offsetsEn(offsets)}`,
    summary: ({ recordCount, sizeBytes, position, leaderEpoch, codec }: OpenedBatch) =>
      [
        recordCount === 1 ? '1 record' : `${recordCount} records`,
        `${exactSize(sizeBytes)} with its 61 B header`,
        `at byte ${position.toLocaleString('en')}`,
        `leader epoch ${leaderEpoch}`,
        ...(codec === null || codec === 'none' ? [] : [`${codec}, so the sizes below are before compression`]),
      ].join(' · '),
    badCrc: 'Its checksum does not match.',
    bytes: 'Show its bytes',
    previous: 'Previous batch',
    next: 'Next batch',
    close: 'Close the batch',
    records: 'Records',
    offset: 'Offset',
    size: 'Size',
    more: (count: number) => `Show its bytes to see the other ${count}.`,
    unreadable: 'The records cannot be decoded.',
  },
  tools: {
    tiny: 'Use tiny segments',
    tinyNote: 'Tiny here; Kafka 4’s minimum is 1 MiB',
    configs: (topic: string) => `Log configs of ${topic}`,
  },
  fetch: {
    button: 'Fetch an offset…',
    short: 'Fetch…',
    offset: 'Offset',
    send: 'Fetch',
    range: (from: number, end: number) =>
      from >= end
        ? 'This replica has no record that can be read.'
        : `This replica can return ${offsetsEn({ from, end })}.`,
    follower: 'A follower answers too, although consumers normally ask the leader.',
    down: (brokerId: number) => `Broker ${brokerId} is not running, so it cannot answer.`,
    invalid: 'An offset is a whole number, such as 33.',
  },
};
