import type { DiskFault } from '../../app/store/disk-fault.ts';
/** English strings for the Files panel. */
export const filesEn = {
  label: 'Files',
  title: 'Files',
  droppedTitle: 'Your file',
  open: 'Files',
  openHint: 'its log directory, byte by byte',
  close: 'Close Files',
  machine: 'Machine',
  sum: (count: number, size: string) => `${count} files, ${size}`,
  onlyInCache: (size: string) => `${size} only in the page cache`,
  staysHere: 'The file is read in this tab and is not uploaded.',
  downloadAll: 'All as zip',
  downloadFolder: (folder: string) => `${folder} as zip`,
  download: 'Download',
  openFile: 'Open your own file…',
  treeLabel: 'Log directory',
  deviceFails: 'present, but every access fails with EIO',
  diskNotes: {
    broken: (dir: string) =>
      `The disk${dir === '' ? '' : ` under /${dir}`} has failed. The files are still on it, but every read and write fails with EIO.`,
    full: (freeBytes: number) =>
      `The disk is full${freeBytes === 0 ? '' : ` except for ${freeBytes} bytes`}: writes fail with ENOSPC.`,
    slow: (factor: number) => `The disk is ${factor} times slower than normal.`,
  },
  bytesLabel: 'Bytes',
  byteAt: (at: number, hex: string) => `byte ${at}: ${hex}`,
  meaningLabel: 'Meaning',
  sides: 'Bytes or meaning',
  bytes: 'Bytes',
  meaning: 'Meaning',
  reading: 'Loading…',
  noDisk: 'This machine no longer exists.',
  chooseOne: 'Choose a file.',
  gone: (path: string) => `${path} no longer exists.`,
  noBytes: 'This file is empty.',
  whyEmpty: {
    log: 'This segment has no batches: none was written yet, or the log cleaner removed them all.',
    index: 'No entries yet. One is added every index.interval.bytes (4 KiB); a short segment is simply scanned.',
    timeindex: 'No entries yet. The first is added with the first .index entry, or when the segment is closed.',
  },
  hoverHint: 'Hover over a byte or a field to highlight the other. Arrow keys move; click to pin.',
  placeOf: (from: number, last: number) => (from === last ? `byte ${from}` : `bytes ${from}–${last}`),
  problemAt: (at: number, message: string) => `at byte ${at}: ${message}`,
  preallocated: (zeros: string, size: string) =>
    `… and ${zeros} of zeros: the broker preallocated ${size} for this index and trims it when the segment is closed.`,
  corrupt: {
    title: (machine: string) => `Corrupt a page of ${machine}`,
    segment: 'Segment',
    hint: 'Flips a bit in the first record. To corrupt another byte, use Files.',
    when: 'When',
    now: 'Right now',
    clean: 'The page is on disk. The damage goes unnoticed until its checksum is verified.',
    dirty: 'Not yet: the page is dirty, so write-back would overwrite the damage.',
    afterCut: 'After a power cut',
    cut: 'The broker loses power and its page cache. Start it to see log recovery find the damage.',
    unwritten: 'No record of this segment is on disk yet. Let the cluster run until the page cache is written back.',
    noSegment: 'This broker has no log yet.',
    submit: 'Corrupt the page',
  },
  rot: (at: number) => `Corrupt byte ${at}`,
  rotHint: 'Flips a bit of this byte on disk. The damage goes unnoticed until its checksum is verified.',
  earlier: 'Earlier',
  later: 'Later',
  newest: 'Newest',
  partOf: (from: number, to: number, all: number) => `bytes ${from} to ${to} of ${all}`,
  refusals: {
    tooLarge: (name: string, size: string) =>
      `${name} is ${size}. Files over 100 MB cannot be opened, because the whole file is loaded into memory.`,
    unreadable: (name: string) => `${name} cannot be read. If it is a folder, drop one of its files instead.`,
    notKafka: (name: string) =>
      `${name} is not a Kafka file: it does not start with a record batch, and its name is not one used in a log directory.`,
  },
  hints: {
    log: 'A log segment: a sequence of record batches, named after its base offset.',
    index: 'Maps offsets to positions in the .log file, with one entry every few KiB.',
    timeindex: 'Maps timestamps to offsets, for lookups by time.',
    txnindex: 'Aborted transactions whose markers are in this segment.',
    snapshot: 'Producer state at this offset: producer ids, epochs and last sequence numbers.',
    meta: 'The broker.id and cluster.id that this directory belongs to.',
    replication: 'High watermarks of all partitions, written every few seconds.',
    recovery: 'The offset up to which each log is flushed. Crash recovery starts there.',
    logStart: 'Log start offsets that DeleteRecords moved into a segment.',
    cleaner: 'The offset up to which each log has been compacted.',
    epochs: 'The start offset of each leader epoch. A replica uses it to decide where to truncate.',
    partition: 'The topic’s id.',
    lock: 'Locked by the broker so that no other process opens this directory.',
    cleanShutdown: 'Marks a clean shutdown, so the next start skips log recovery.',
    deleted: 'Renamed, to be deleted after file.delete.delay.ms.',
    cleaned: 'Written by the log cleaner to replace the original segments.',
    tmp: 'A temporary file that replaces the old one when it is complete.',
    other: '',
  },
};

export type FilesStrings = typeof filesEn;

/** English strings for the controls that open the comparison of the codecs. */
export const codecsEn = {
  title: 'Compare codecs',
  open: 'Compare all codecs',
};

export type CodecsStrings = typeof codecsEn;

/** English strings for disk faults on a broker's card. */
export const diskFaultEn = {
  word: ({ kind, dirs, slowFactor, freeBytes }: DiskFault) => {
    if (kind === 'slow') return `disk ${slowFactor}× slower`;
    if (kind === 'full') return freeBytes === 0 ? 'disk full' : `${freeBytes} bytes free`;
    return `${dirs.length === 0 ? 'disk' : dirs.join(', ')} ${kind}`;
  },
  meaning: ({ kind, downCount, replicaCount, isOnlyDir }: DiskFault) => {
    if (kind === 'slow') return 'flushes take longer';
    if (downCount === 0) return isOnlyDir ? 'the next write stops the broker' : 'the next write takes it offline';
    return downCount === replicaCount
      ? `all ${replicaCount} replicas are down`
      : `${downCount} of ${replicaCount} replicas are down`;
  },
};
