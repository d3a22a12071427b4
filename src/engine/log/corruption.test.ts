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
  appendTestBatch,
  fileBytes,
  fileSize,
  newTestDisk,
  newTestLog,
  perform,
  reload,
  testBatch,
  TEST_NOW_MS,
  type TestDisk,
} from './log.test-support.ts';
import { truncateTo } from './truncate.ts';

const SEGMENT_0 = 'orders-0/00000000000000000000.log';
const SIZE = testBatch().length;
/** Two segments of eight batches; every third batch of a segment has an index entry. */
const CONFIGS = { 'segment.bytes': String(8 * SIZE), 'index.interval.bytes': String(2 * SIZE) };
/** Byte positions in a batch header. */
const BASE_OFFSET_AT = 7;
const LENGTH_AT = 8;
const MAGIC_AT = 16;

/** Builds a log of 16 single-record batches, closes it, corrupts one byte and reloads it. */
function damagedLog(
  at: { readonly batch: number; readonly byte: number },
  start: { cleanShutdown?: boolean; recoveryPoint?: number } = {},
): [LogState, TestDisk] {
  const disk = newTestDisk();
  let log = newTestLog(disk, CONFIGS);
  for (let i = 0; i < 16; i++) log = appendTestBatch(log, { timestampMs: TEST_NOW_MS + i }, disk).log;
  closeLog(log, disk.scope);
  perform(disk);
  const bytes = (fileBytes(disk, SEGMENT_0) ?? new Uint8Array()).slice();
  bytes[at.batch * SIZE + at.byte] = 128;
  disk.files = replaceFile(disk.files, SEGMENT_0, bytes);
  const { log: loaded, recovered } = reload(disk, { cleanShutdown: true, configs: CONFIGS, ...start });
  expect(recovered.discardedBytes).toBe(0);
  return [updateHighWatermark(loaded, loaded.logEndOffset), disk];
}

/** Returns the offset range that a read yields, or its error. */
function read(log: LogState, startOffset: number): string {
  const result = readLog(log, { startOffset, maxBytes: 100 * SIZE, upperBound: log.logEndOffset, minOneMessage: true });
  const [first, last] = result.error === null ? [result.batches[0], result.batches.at(-1)] : [];
  return (
    result.error ?? (first === undefined || last === undefined ? 'nothing' : `${baseOffset(first)}-${lastOffset(last)}`)
  );
}

describe('a corrupt batch header below the recovery point', () => {
  test('in the length field blocks reads until the next index entry and leaves the file intact', () => {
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
  ])('in the %s field loses only that batch', (_, byte) => {
    const [log] = damagedLog({ batch: 4, byte });
    expect([3, 4, 5].map((offset) => read(log, offset))).toEqual(['3-3', 'CORRUPT_MESSAGE', '5-7']);
  });

  test('at the end of a segment does not affect the next segment', () => {
    const [log] = damagedLog({ batch: 7, byte: LENGTH_AT });
    expect([5, 7, 8].map((offset) => read(log, offset))).toEqual(['5-6', 'CORRUPT_MESSAGE', '8-15']);
  });

  test('behaves the same after an unclean shutdown', () => {
    const [log] = damagedLog({ batch: 4, byte: LENGTH_AT }, { cleanShutdown: false, recoveryPoint: 8 });
    expect([3, 4, 6].map((offset) => read(log, offset))).toEqual(['3-3', 'CORRUPT_MESSAGE', '6-7']);
  });

  test('fails a timestamp search that reaches it', () => {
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

  test('is removed by truncation and blocks compaction', () => {
    const [log, disk] = damagedLog({ batch: 4, byte: LENGTH_AT });
    const { log: cut } = truncateTo(log, 4, disk.scope);
    perform(disk);
    expect([cut.logEndOffset, fileSize(disk, SEGMENT_0), segmentList(cut)[0]?.damaged]).toEqual([4, 4 * SIZE, []]);
    expect(read(appendTestBatch(cut, {}, disk).log, 0)).toBe('0-4');
    expect(planCleaning(log, cleanableOf(log, null, TEST_NOW_MS), CLEANER_DEFAULTS, disk.scope).map.unreadable).toBe(
      true,
    );
  });
});

test('is truncated at the log end even after a clean shutdown', () => {
  const disk = newTestDisk();
  let log = newTestLog(disk);
  for (let i = 0; i < 3; i++) log = appendTestBatch(log, {}, disk).log;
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
