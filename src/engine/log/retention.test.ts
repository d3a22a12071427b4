import { describe, expect, test } from 'vitest';
import { fileExists, listPaths } from '../kernel/files.ts';
import { closeLog } from './close.ts';
import { segmentList, updateHighWatermark, type LogState } from './log-state.ts';
import { deleteOldSegments, incrementLogStartOffset } from './retention.ts';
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

const SIZE = testBatch().length;

/** Builds a committed log with one batch per segment and timestamps a second apart. */
function logOf(disk: TestDisk, count: number, configs: Readonly<Record<string, string>> = {}): LogState {
  let log = newTestLog(disk, { 'segment.bytes': String(SIZE), ...configs });
  for (let i = 0; i < count; i++) log = appendTestBatch(log, { timestampMs: TEST_NOW_MS + 1000 * i }, disk).log;
  perform(disk);
  return updateHighWatermark(log, count);
}

const bases = (log: LogState): number[] => segmentList(log).map((segment) => segment.baseOffset);

describe('retention', () => {
  test('deletes segments older than retention.ms and advances the log start', () => {
    const disk = newTestDisk();
    const log = logOf(disk, 4, { 'retention.ms': '5000' });
    disk.scope.context.nowMs = TEST_NOW_MS + 6001;
    const { log: retained, deleted } = deleteOldSegments(log, disk.scope);
    expect([bases(retained), retained.logStartOffset, deleted]).toEqual([
      [2, 3],
      2,
      [{ reason: 'retention.ms', baseOffsets: [0, 1] }],
    ]);
    expect(retained.leaderEpochs).toEqual([{ epoch: 0, startOffset: 2 }]);
    perform(disk);
    expect(listPaths(disk.files, 'orders-0/').filter((path) => path.includes('.log'))).toEqual([
      'orders-0/00000000000000000000.log.deleted',
      'orders-0/00000000000000000001.log.deleted',
      'orders-0/00000000000000000002.log',
      'orders-0/00000000000000000003.log',
    ]);
  });

  test('keeps a segment with a future timestamp and all later ones', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'segment.bytes': String(SIZE), 'retention.ms': '5000' });
    for (const timestampMs of [1, TEST_NOW_MS * 2, 2, 3]) log = appendTestBatch(log, { timestampMs }, disk).log;
    expect(bases(deleteOldSegments(updateHighWatermark(log, 4), disk.scope).log)).toEqual([1, 2, 3]);
  });

  test('uses the modification time of a segment without timestamps, even after a restart', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'segment.bytes': String(SIZE) });
    for (let i = 0; i < 3; i++) {
      log = appendTestBatch(log, { timestampMs: -1 }, disk).log;
      perform(disk);
      disk.scope.context.nowMs += 1000;
    }
    closeLog(log, disk.scope);
    perform(disk);
    const configs = { 'retention.ms': '5000' };
    for (const cleanShutdown of [true, false]) {
      disk.scope.context.nowMs = TEST_NOW_MS + 60_000;
      const restarted = reload(newTestDisk(disk.files, TEST_NOW_MS + 60_000), { cleanShutdown, configs }).log;
      disk.scope.context.nowMs = TEST_NOW_MS + 6_500;
      expect(bases(deleteOldSegments(updateHighWatermark(restarted, 3), disk.scope).log)).toEqual([2]);
    }
  });

  test('deletes by size without going below retention.bytes', () => {
    const disk = newTestDisk();
    const log = logOf(disk, 5, { 'retention.bytes': String(3 * SIZE - 1), 'retention.ms': '-1' });
    expect(bases(deleteOldSegments(log, disk.scope).log)).toEqual([2, 3, 4]);
  });

  test('deletes nothing at or above the high watermark', () => {
    const disk = newTestDisk();
    const log = updateHighWatermark(logOf(disk, 4, { 'retention.ms': '0' }), 2);
    disk.scope.context.nowMs = TEST_NOW_MS + 100_000;
    expect(bases(deleteOldSegments(log, disk.scope).log)).toEqual([2, 3]);
  });

  test('rolls an empty segment when all have expired, and never deletes that one', () => {
    const disk = newTestDisk();
    const log = logOf(disk, 2, { 'retention.ms': '1000' });
    disk.scope.context.nowMs = TEST_NOW_MS + 100_000;
    const emptied = deleteOldSegments(log, disk.scope).log;
    perform(disk);
    expect([bases(emptied), emptied.logStartOffset, emptied.logEndOffset]).toEqual([[2], 2, 2]);
    disk.scope.context.nowMs += 100_000;
    const { log: retained, deleted } = deleteOldSegments(emptied, disk.scope);
    expect([bases(retained), deleted]).toEqual([[2], []]);
    // Only the retention check has touched the segment, so it has just a time index, even after closing.
    closeLog(retained, disk.scope);
    perform(disk);
    expect(fileExists(disk.files, 'orders-0/00000000000000000002.index')).toBe(false);
    expect(fileSize(disk, 'orders-0/00000000000000000002.timeindex')).toBe(0);
    expect(fileBytes(disk, 'orders-0/00000000000000000002.snapshot')?.length).toBe(10);
  });

  test('deletes only segments below the log start in a compacted topic', () => {
    const disk = newTestDisk();
    const log = logOf(disk, 4, { 'retention.ms': '0', 'cleanup.policy': 'compact' });
    disk.scope.context.nowMs = TEST_NOW_MS + 100_000;
    expect(bases(deleteOldSegments(log, disk.scope).log)).toEqual([0, 1, 2, 3]);
    const raised = incrementLogStartOffset(log, 2, disk.scope).log;
    expect(deleteOldSegments(raised, disk.scope).deleted).toEqual([{ reason: 'logStartOffset', baseOffsets: [0, 1] }]);
  });
});

describe('logStartOffset', () => {
  test('never exceeds the high watermark and never decreases', () => {
    const disk = newTestDisk();
    const log = updateHighWatermark(logOf(disk, 4), 3);
    expect(incrementLogStartOffset(log, 4, disk.scope)).toMatchObject({ error: 'OFFSET_OUT_OF_RANGE', changed: false });
    const raised = incrementLogStartOffset(log, 3, disk.scope);
    expect([raised.changed, raised.log.logStartOffset, raised.log.recoveryPoint]).toEqual([true, 3, 3]);
    expect(incrementLogStartOffset(raised.log, 1, disk.scope)).toEqual({
      log: raised.log,
      error: null,
      changed: false,
    });
  });
});
