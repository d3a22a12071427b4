import type { Lookup } from '../../projection/disk/replica-disk-view.ts';
import type { OffsetRange } from '../../projection/view.ts';
import { offsetsEn } from './disk-en.ts';

const DELETION_REASONS = {
  'retention.ms': (isOne: boolean) => `${isOne ? 'Its' : 'Their'} newest record was older than retention.ms.`,
  'retention.bytes': () => 'The log was larger than retention.bytes.',
  logStartOffset: (isOne: boolean) => `${isOne ? 'It was' : 'They were'} below the log start offset.`,
};

export type DeletionCause = keyof typeof DELETION_REASONS;

/** Rounds a wait up to a whole millisecond. */
export function waitedMs({ waitedUs }: Lookup): number {
  return Math.ceil(waitedUs / 1000);
}

/** What the narrator says on the Disk close-up. */
export const diskReportsEn = {
  empty: {
    headline: 'This log has no batches yet.',
    detail: 'Its first segment is an empty file, named after the next offset.',
  },
  allOnDisk: {
    headline: 'Every batch of this log is on the disk.',
    detail: 'A power cut would lose none of them. Click a batch to see its records.',
  },
  appended: {
    headline: 'The broker appends each batch to the active segment.',
    detail: 'The write goes to the page cache. Kafka does not wait for the disk.',
  },
  committedButDirty: (offset: number) => ({
    headline: `Committed records from offset ${offset} on are not on this disk yet.`,
    detail:
      'Kafka appends to the page cache, and the operating system writes it back later. Click a batch to see its records.',
  }),
  segmentCount: (count: number) => ({
    headline: `This log has ${count === 1 ? 'one segment' : `${count} segments`}.`,
    detail: '',
  }),
  recordCount: (count: number) => ({
    headline: `This batch holds ${count === 1 ? 'one record' : `${count} records`}.`,
    detail: '',
  }),
  writtenBack: {
    headline: 'The operating system wrote dirty pages to the disk.',
    detail: 'They also stay in the page cache, for readers.',
  },
  evicting: {
    headline: 'The page cache is full, so old records are evicted from it.',
    detail: 'They stay on the disk. Readers of recent records never notice, but a replay must wait for the disk.',
  },
  readFromDisk: (brokerId: number) => ({
    headline: `Broker ${brokerId} reads old records from its disk, because they are not cached.`,
    detail: 'Each read takes the disk’s time from the writes, and its pages evict others from the full page cache.',
  }),
  rolled: (baseOffset: number) => ({
    headline: `The log rolled to a new segment at offset ${baseOffset}.`,
    detail:
      'A segment is named after its first offset. Kafka flushes the closed one, and later saves the recovery point.',
  }),
  lookup: (lookup: Lookup) => ({
    headline:
      lookup.waitedUs > 0
        ? `A Fetch from offset ${lookup.offset} waited ${waitedMs(lookup)} ms for the disk.`
        : `A Fetch from offset ${lookup.offset} was served from the page cache.`,
    detail:
      lookup.waitedUs > 0
        ? 'Its pages were not in the page cache. The next reader finds them there, unless they are evicted first.'
        : lookup.fetched.from > lookup.offset
          ? `No record has that offset any more, so the response starts at ${lookup.fetched.from}.`
          : `The broker picks the segment by its name (1), ${lookup.entry === null ? 'finds no index entry at or below it (2), and scans from the start' : 'takes the last index entry at or below it (2), and scans from there'} (3).`,
  }),
  killed: (brokerId: number, isDirty: boolean) => ({
    headline: `Broker ${brokerId} was killed. Its files lost nothing.`,
    detail: `The page cache belongs to the operating system, which ${isDirty ? 'still writes it back' : 'keeps running'}.`,
  }),
  lost: (brokerId: number, offsets: OffsetRange) => ({
    headline: `The power cut took ${offsetsEn(offsets)} from broker ${brokerId}.`,
    detail: 'That data was only in the page cache. The broker gets it back only if another replica has it.',
  }),
  off: (brokerId: number, wasLucky: boolean) => ({
    headline: `Broker ${brokerId} has no power, and its page cache is empty.`,
    detail: wasLucky
      ? 'This time, write-back had just reached every dirty page of this log. It often has not.'
      : 'Only what is on the disk remains.',
  }),
  recovered: (brokerId: number, fromOffset: number, discardedBytes: number, checkpointed: number | null) => ({
    headline: `Broker ${brokerId} checked its log from offset ${fromOffset} as it started.`,
    detail: [
      discardedBytes === 0
        ? 'Every batch was intact.'
        : `The broker truncated ${discardedBytes.toLocaleString('en')} bytes, from the first bad batch on.`,
      ...(checkpointed === null ? [] : [`It then read its high watermark, ${checkpointed}, from the checkpoint.`]),
    ].join(' '),
  }),
  restored: (brokerId: number, checkpointed: number, highWatermark: number) => ({
    headline: `Broker ${brokerId} read its high watermark, ${checkpointed}, from the checkpoint.`,
    detail:
      highWatermark < checkpointed
        ? `Its log now ends at ${highWatermark}, so it starts from there instead.`
        : 'replication-offset-checkpoint is saved only every few seconds, so that value can be behind.',
  }),
  truncated: (brokerId: number, offset: number) => ({
    headline: `Broker ${brokerId} truncated its log to offset ${offset}.`,
    detail: 'A follower removes the end of its files, and then fetches what the leader has there.',
  }),
  logReset: (brokerId: number, startOffset: number) => ({
    headline: `Broker ${brokerId} discarded its whole log.`,
    detail: `The leader had already deleted the records that came next. The log now starts at offset ${startOffset}.`,
  }),
  deleted: (cause: DeletionCause, count: number, startOffset: number) => ({
    headline: `Retention deleted the oldest ${count === 1 ? 'segment' : `${count} segments`} whole.`,
    detail: `${DELETION_REASONS[cause](count === 1)} The log now starts at offset ${startOffset}, and no offset changes.`,
  }),
  cleaning: {
    headline: 'The cleaner keeps only each key’s latest record.',
    detail: 'It reads only closed segments, so a later record in the active one removes nothing yet.',
  },
  cleaned: {
    headline: 'The cleaner replaced closed segments with smaller ones.',
    detail: 'The remaining records keep their offsets and their order.',
  },
  corrupt: {
    headline: 'A bit has flipped in this log’s data on the disk.',
    detail: 'The damage goes unnoticed until something reads that batch and verifies it.',
  },
};
