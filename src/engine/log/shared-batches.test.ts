import { describe, expect, test } from 'vitest';
import { appendToFile, deleteFile } from '../kernel/files.ts';
import { arrayToList } from '../kernel/persistent-array.ts';
import { batchAt, CHUNK_BATCHES } from './batch-list.ts';
import { closeLog } from './close.ts';
import type { LogState } from './log-state.ts';
import { batchBytes } from './segment.ts';
import {
  appendTestBatch,
  replicateBatches,
  fileBytes,
  newTestDisk,
  newTestLog,
  perform,
  reload,
  testBatch,
  type TestDisk,
} from './log.test-support.ts';

const SEGMENT = 'orders-0/00000000000000000000.log';
const SIZE = testBatch().length;

function logOf(disk: TestDisk, count: number): LogState {
  let log = newTestLog(disk);
  for (let i = 0; i < count; i++) log = appendTestBatch(log, {}, disk).log;
  perform(disk);
  return log;
}

function bytesOf({ active }: LogState): Uint8Array[] {
  return batchBytes(active, 0, active.batches.length);
}

describe('a reloaded log', () => {
  test.each([true, false])(
    'shares its batches with the file instead of copying them (clean shutdown: %s)',
    (cleanShutdown) => {
      const disk = newTestDisk();
      const before = logOf(disk, CHUNK_BATCHES + 3);
      if (cleanShutdown) closeLog(before, disk.scope);
      perform(disk);
      const { log } = reload(disk, { cleanShutdown });
      const written = bytesOf(before);
      expect(bytesOf(log).map((bytes) => written.indexOf(bytes))).toEqual(written.map((_, i) => i));
      expect(arrayToList(log.active.batches.sealed)[0]).toBe(arrayToList(before.active.batches.sealed)[0]);
    },
  );

  test('is the same for any extent layout and copies only a batch that spans extents', () => {
    const disk = newTestDisk();
    const before = logOf(disk, 5);
    const whole = fileBytes(disk, SEGMENT) ?? new Uint8Array(0);
    const extents = [whole.slice(0, 2 * SIZE + 5), whole.slice(2 * SIZE + 5, 2 * SIZE + 9), whole.slice(2 * SIZE + 9)];
    disk.files = extents.reduce(
      (files, extent) => appendToFile(files, SEGMENT, extent),
      deleteFile(disk.files, SEGMENT),
    );
    const read = bytesOf(reload(disk, { cleanShutdown: false }).log);
    expect(read).toEqual(bytesOf(before));
    expect(read.map((bytes) => extents.findIndex(({ buffer }) => buffer === bytes.buffer))).toEqual([0, 0, -1, 2, 2]);
    expect(read[2]?.buffer.byteLength).toBe(SIZE);
  });

  test('does not share a chunk with a log that has the same first batch but then diverges', () => {
    const disk = newTestDisk();
    const leader = logOf(disk, CHUNK_BATCHES);
    const other = testBatch({ baseOffset: CHUNK_BATCHES - 1, count: 3 });
    const follower = replicateBatches(newTestLog(disk), [...bytesOf(leader).slice(0, -1), other], disk);
    expect([leader, follower].map((log) => batchAt(log.active.batches, CHUNK_BATCHES - 1).lastOffset)).toEqual([
      CHUNK_BATCHES - 1,
      CHUNK_BATCHES + 1,
    ]);
  });
});
