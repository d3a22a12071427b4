import { describe, expect, test } from 'vitest';
import { NO_CODECS } from '../kernel/codecs.ts';
import { replaceFile } from '../kernel/files.ts';
import { baseOffset, lastOffset } from '../protocol/record-batch.ts';
import { cleanableOf } from './cleaner/cleanable.ts';
import { CLEANER_DEFAULTS } from './cleaner/cleaner-config.ts';
import { planCleaning } from './cleaner/clean-log.ts';
import { closeLog } from './close.ts';
import { offsetForTimestamp } from './list-offsets.ts';
import { segmentList, updateHighWatermark, type LogState } from './log-state.ts';
import { readLog } from './read.ts';
import {
  appended,
  fileBytes,
  fileSize,
  newTestDisk,
  newTestLog,
  perform,
  reload,
  testBatch,
  TEST_NOW_MS,
  type TestDisk,
} from './test-support.ts';
import { truncateTo } from './truncate.ts';

const SEGMENT_0 = 'orders-0/00000000000000000000.log';
const SIZE = testBatch().length;
/** Two segments of eight batches; every third batch of a segment has an index entry. */
const CONFIGS = { 'segment.bytes': String(8 * SIZE), 'index.interval.bytes': String(2 * SIZE) };
/** Places in a batch's header. */
const BASE_OFFSET_AT = 7;
const LENGTH_AT = 8;
const MAGIC_AT = 16;

/** Sixteen batches of one record, stopped in order unless told otherwise; then one byte goes wrong. */
function damagedLog(
  at: { readonly batch: number; readonly byte: number },
  start: { cleanShutdown?: boolean; recoveryPoint?: number } = {},
): [LogState, TestDisk] {
  const disk = newTestDisk();
  let log = newTestLog(disk, CONFIGS);
  for (let i = 0; i < 16; i++) log = appended(log, { timestampMs: TEST_NOW_MS + i }, disk).log;
  closeLog(log, disk.scope);
  perform(disk);
  const bytes = (fileBytes(disk, SEGMENT_0) ?? new Uint8Array()).slice();
  bytes[at.batch * SIZE + at.byte] = 128;
  disk.files = replaceFile(disk.files, SEGMENT_0, bytes);
  const { log: loaded, recovered } = reload(disk, { cleanShutdown: true, configs: CONFIGS, ...start });
  expect(recovered.discardedBytes).toBe(0);
  return [updateHighWatermark(loaded, loaded.logEndOffset), disk];
}

/** What a read from an offset gives: the offsets of its batches, or the error. */
function read(log: LogState, startOffset: number): string {
  const result = readLog(log, { startOffset, maxBytes: 100 * SIZE, upperBound: log.logEndOffset, minOneMessage: true });
  const [first, last] = result.error === null ? [result.batches[0], result.batches.at(-1)] : [];
  return (
    result.error ?? (first === undefined || last === undefined ? 'nothing' : `${baseOffset(first)}-${lastOffset(last)}`)
  );
}

describe('a batch whose header is damaged, below the recovery point', () => {
  test('by its length: the file stays, reads end before it, and go on at the next entry of the index', () => {
    const [log, disk] = damagedLog({ batch: 4, byte: LENGTH_AT });
    expect([log.logEndOffset, fileSize(disk, SEGMENT_0)]).toEqual([16, 8 * SIZE]);
    expect([0, 3, 4, 5, 6, 7, 8].map((offset) => read(log, offset))).toEqual([
      '0-3',
      '3-3',
      'CORRUPT_MESSAGE',
      'CORRUPT_MESSAGE',
      '6-7',
      '7-7',
      '8-15',
    ]);
  });

  test.each([
    ['magic', MAGIC_AT],
    ['base offset', BASE_OFFSET_AT],
  ])('by its %s: only this one is lost, as its length leads to the next', (_, byte) => {
    const [log] = damagedLog({ batch: 4, byte });
    expect([3, 4, 5].map((offset) => read(log, offset))).toEqual(['3-3', 'CORRUPT_MESSAGE', '5-7']);
  });

  test('the last ones of a segment: reads go on in the next segment', () => {
    const [log] = damagedLog({ batch: 7, byte: LENGTH_AT });
    expect([5, 7, 8].map((offset) => read(log, offset))).toEqual(['5-6', 'CORRUPT_MESSAGE', '8-15']);
  });

  test('it is the same after an unclean stop', () => {
    const [log] = damagedLog({ batch: 4, byte: LENGTH_AT }, { cleanShutdown: false, recoveryPoint: 8 });
    expect([3, 4, 6].map((offset) => read(log, offset))).toEqual(['3-3', 'CORRUPT_MESSAGE', '6-7']);
  });

  test('a search by time that comes to it is answered likewise', () => {
    const [log] = damagedLog({ batch: 4, byte: LENGTH_AT });
    const searched = [3, 4, 5, 7, 9].map((ms) => offsetForTimestamp(log, TEST_NOW_MS + ms, NO_CODECS));
    expect(searched.map((found) => (typeof found === 'object' ? found?.offset : found))).toEqual([
      3,
      'CORRUPT_MESSAGE',
      'CORRUPT_MESSAGE',
      7,
      9,
    ]);
  });

  test('a cut at it takes it away; the cleaner leaves such a log alone', () => {
    const [log, disk] = damagedLog({ batch: 4, byte: LENGTH_AT });
    const { log: cut } = truncateTo(log, 4, disk.scope);
    perform(disk);
    expect([cut.logEndOffset, fileSize(disk, SEGMENT_0), segmentList(cut)[0]?.damaged]).toEqual([4, 4 * SIZE, []]);
    expect(read(appended(cut, {}, disk).log, 0)).toBe('0-4');
    expect(planCleaning(log, cleanableOf(log, null, TEST_NOW_MS), CLEANER_DEFAULTS, disk.scope).map.unreadable).toBe(
      true,
    );
  });
});

test('at the end of the log it is cut after a clean stop too: nothing could be written behind it', () => {
  const disk = newTestDisk();
  let log = newTestLog(disk);
  for (let i = 0; i < 3; i++) log = appended(log, {}, disk).log;
  closeLog(log, disk.scope);
  perform(disk);
  const bytes = (fileBytes(disk, SEGMENT_0) ?? new Uint8Array()).slice();
  bytes[2 * SIZE + LENGTH_AT] = 128;
  disk.files = replaceFile(disk.files, SEGMENT_0, bytes);
  const { log: loaded, recovered } = reload(disk, { cleanShutdown: true });
  expect([loaded.logEndOffset, recovered.cut]).toEqual([
    2,
    { reason: 'recordSize', segmentBaseOffset: 0, position: 2 * SIZE },
  ]);
});
