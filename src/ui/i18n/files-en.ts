import type { DiskFault } from '../../app/store/disk-fault.ts';
/** English strings for the Files panel. */
export const filesEn = {
  label: 'Files',
  title: 'Files',
  droppedTitle: 'A file of yours',
  open: 'Files',
  openHint: 'its log directory, byte by byte',
  close: 'Close the files',
  machine: 'Machine',
  sum: (count: number, size: string) => `${count} files, ${size}`,
  onlyInCache: (size: string) => `${size} only in the page cache`,
  staysHere: 'Read in this tab; it is sent nowhere.',
  downloadAll: 'All as zip',
  downloadFolder: (folder: string) => `${folder} as zip`,
  download: 'Download',
  openFile: 'Open a file of yours…',
  treeLabel: 'Log directory',
  deviceFails: 'there, but every access gets EIO',
  diskNotes: {
    broken: (dir: string) =>
      `The disk${dir === '' ? '' : ` under /${dir}`} fails. The files are still on it, but whoever wants to read or write there gets EIO.`,
    full: (freeBytes: number) =>
      `The disk is full${freeBytes === 0 ? '' : ` but for ${freeBytes} bytes`}: whoever wants to write gets ENOSPC.`,
    slow: (factor: number) => `The disk is ${factor} times slower than it was.`,
  },
  pageKey: {
    label: 'Marks',
    clean: 'on the device',
    dirty: 'page cache only',
    writing: 'being written',
    cold: 'not read since power came back',
  },
  bytesLabel: 'Bytes',
  byteAt: (at: number, hex: string) => `byte ${at}: ${hex}`,
  meaningLabel: 'Meaning',
  sides: 'Bytes or meaning',
  bytes: 'Bytes',
  meaning: 'Meaning',
  reading: 'Reading…',
  noDisk: 'There is no such machine any more.',
  chooseOne: 'Choose a file.',
  gone: (path: string) => `${path} is not there any more.`,
  noBytes: 'This file is empty.',
  whyEmpty: {
    log: 'No batch is in it: either none has come yet, or the cleaner has taken all of them.',
    index:
      'No entry yet. One is added for every index.interval.bytes of records (4 KiB); a short segment is found without.',
    timeindex: 'No entry yet. The first comes with the first entry of the .index, or when the segment is closed.',
  },
  hoverHint: 'Point at a byte or at its meaning: the other lights up. Arrow keys move, a click stays.',
  placeOf: (from: number, last: number) => (from === last ? `byte ${from}` : `bytes ${from}–${last}`),
  problemAt: (at: number, message: string) => `at byte ${at}: ${message}`,
  preallocated: (zeros: string, size: string) =>
    `… and ${zeros} of zeros: the broker set ${size} aside for this index and cuts it to its entries when the segment is closed.`,
  allOnDevice: 'All of it is on the device: neither a kill nor a power cut takes anything.',
  atRisk: (size: string, seconds: string | null) =>
    `${size} only in the page cache${seconds === null ? '' : ` for ${seconds} s`}: a kill keeps them, a power cut loses them.`,
  writeBack: (seconds: number) => `Write-back takes what has waited for ${seconds} s.`,
  flushing: 'Being written now.',
  corrupt: {
    title: (machine: string) => `Corrupt a page of ${machine}`,
    segment: 'Segment',
    hint: 'A bit of its first record flips. Any other byte can be picked in Files.',
    when: 'When',
    now: 'Right now',
    clean: 'The page is on the device. Nobody notices until it is read with its checksum.',
    dirty: 'Not yet: the page is dirty, and write-back would put it right again.',
    afterCut: 'After a power cut',
    cut: 'The broker loses power, and its page cache with it. Start it to see recovery find the damage.',
    unwritten: 'No record of this segment is on the device yet. Let the cluster run until write-back has come round.',
    noSegment: 'This broker has no log yet.',
    submit: 'Corrupt the page',
  },
  rot: (at: number) => `Let byte ${at} rot`,
  rotHint: 'A bit of this byte flips on the device; nobody notices until it is read with its checksum',
  earlier: 'Earlier',
  later: 'Later',
  newest: 'Newest',
  partOf: (from: number, to: number, all: number) => `bytes ${from} to ${to} of ${all}`,
  lately: 'Lately on this disk',
  lostFiles: 'Lost with the page cache',
  torn: 'last page torn',
  cleanStart: 'It found .kafka_cleanshutdown in its directory: nothing has to be checked.',
  uncleanStart: 'There is no .kafka_cleanshutdown, so it checks every log from its recovery point on.',
  rebuilt: (segments: number) =>
    `It read ${segments === 1 ? 'the last segment' : `the last ${segments} segments`} batch by batch, checked each checksum, and wrote the indexes anew.`,
  tearShort: 'Power off mid-write',
  nothingYet: 'Nothing worth a word yet.',
  pagesAria: (pages: number, dirty: number) => `${pages} pages of 4 KiB, ${dirty} only in the page cache`,
  pageStates: {
    clean: (page: number) => `page ${page}: on the device`,
    dirty: (page: number) => `page ${page}: only the page cache has all of it`,
    cold: (page: number) => `page ${page}: on the device, not read since power came back`,
  },
  refusals: {
    tooLarge: (name: string, size: string) =>
      `${name} has ${size}. Files over 100 MB are not opened: the tab would have to hold all of it.`,
    unreadable: (name: string) => `${name} cannot be read. A folder, perhaps? Drop one file of it.`,
    notKafka: (name: string) =>
      `${name} is not a log: no record batch of Kafka begins at its first byte, and its name is none of a log directory’s.`,
  },
  hints: {
    log: 'A segment: record batches one after the other, named after its first offset.',
    index: 'Offset to position in the .log, one entry every few KiB.',
    timeindex: 'Largest timestamp so far to offset, for searches by time.',
    txnindex: 'Aborted transactions whose markers are in this segment.',
    snapshot: 'Producers known at this offset: ids, epochs, last sequence numbers.',
    meta: 'Who this directory belongs to: broker.id and cluster.id.',
    replication: 'High watermarks of all partitions, written every few seconds.',
    recovery: 'Up to where each log was flushed: recovery after a crash begins there.',
    logStart: 'Logs that start above their first segment, after DeleteRecords.',
    cleaner: 'Up to where the cleaner has been through each compacted log.',
    epochs: 'Where each leader epoch begins in this log: what a replica compares before it truncates.',
    partition: 'The topic’s id.',
    lock: 'Held by the broker’s process, so that no second one opens this directory.',
    cleanShutdown: 'The last stop was clean: the next start skips recovery.',
    deleted: 'Renamed, to be deleted after file.delete.delay.ms.',
    cleaned: 'Written by the cleaner, about to take the place of what it was made from.',
    tmp: 'Being written, then renamed over the old one.',
    other: '',
  },
};

export type FilesStrings = typeof filesEn;

/** English strings for the codec comparison dialog. */
export const codecsEn = {
  title: 'Compare codecs',
  open: 'Compare all codecs on your own text',
  text: 'Your text',
  textHint: 'one record a line',
  perBatch: 'Records a batch',
  perBatchHint: 'a batch is compressed as one piece: larger ones shrink more',
  compare: 'Compare',
  codec: 'compression.type',
  size: 'Batches',
  ratio: 'Ratio',
  compressing: 'Compressing',
  opening: 'Opening',
  note: (records: number, batches: number) =>
    `${records} records in ${batches} batches, headers included. Sizes are the same on every machine; times were measured on this one just now.`,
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
