import { describe, expect, test } from 'vitest';
import { deleteFile } from '../kernel/files.ts';
import { buildEndTxnMarker } from '../protocol/control-batch.ts';
import { appendAsLeader } from './append.ts';
import { closeLog } from './close.ts';
import { loadLog } from './load.ts';
import { segmentList, type LogState } from './log-state.ts';
import { rollSegment } from './roll.ts';
import {
  appendTestBatch,
  fileBytes,
  newTestDisk,
  newTestLog,
  perform,
  testBatch,
  testConfig,
  TEST_NOW_MS,
  type TestDisk,
} from './log.test-support.ts';

const SIZE = testBatch().length;
/** An index entry for each batch but the first two. */
const CONFIGS = { 'index.interval.bytes': String(SIZE) };
const name = (base: number, suffix: string): string => `${String(base).padStart(20, '0')}.${suffix}`;

/** Four segments at 0, 5, 10 and 15, the last with three batches; an aborted transaction in the second. */
function fourSegments(disk: TestDisk): LogState {
  let log = newTestLog(disk, CONFIGS);
  for (let i = 0; i < 18; i++) {
    if (i > 0 && i % 5 === 0) log = rollSegment(log, 0, disk.scope);
    if (i !== 6 && i !== 7) log = appendTestBatch(log, { timestampMs: TEST_NOW_MS + i }, disk).log;
    else if (i === 6)
      log = appendTestBatch(
        log,
        { timestampMs: TEST_NOW_MS + i, producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: true },
        disk,
      ).log;
    else log = appendAsLeader(log, [abortMarker()], { leaderEpoch: 0, origin: 'coordinator' }, disk.scope).log;
  }
  perform(disk);
  expect(segmentList(log).map((segment) => segment.baseOffset)).toEqual([0, 5, 10, 15]);
  return log;
}

function abortMarker(): Uint8Array {
  const marker = {
    producerId: 7,
    producerEpoch: 0,
    coordinatorEpoch: 0,
    result: 'ABORT',
    timestampMs: TEST_NOW_MS + 7,
  } as const;
  return buildEndTxnMarker(marker, (sizeBytes) => new Uint8Array(sizeBytes));
}

/** Loads the log and returns its reads as file, position and size. */
function readsOf(
  disk: TestDisk,
  start: { readonly cleanShutdown: boolean; readonly recoveryPoint: number },
): readonly (readonly [string, number, number])[] {
  const loaded = loadLog(
    disk.files,
    { topic: 'orders', partition: 0, logId: 1, config: testConfig(CONFIGS), logStartOffset: 0, ...start },
    disk.scope,
  );
  expect(loaded.ok).toBe(true);
  return perform(disk).flatMap((effect) =>
    effect.type === 'read' ? [[effect.path.slice('orders-0/'.length), effect.position, effect.sizeBytes] as const] : [],
  );
}

const sizeOf = (disk: TestDisk, file: string): number => fileBytes(disk, `orders-0/${file}`)?.length ?? -1;

describe('reads at startup', () => {
  test('cover only small files and the tail of the last segment after a clean shutdown', () => {
    const disk = newTestDisk();
    closeLog(fourSegments(disk), disk.scope);
    perform(disk);
    const endAt = 2 * SIZE;
    expect(readsOf(disk, { cleanShutdown: true, recoveryPoint: 18 })).toEqual([
      ['leader-epoch-checkpoint', 0, sizeOf(disk, 'leader-epoch-checkpoint')],
      [name(5, 'txnindex'), 0, 34],
      [name(15, 'index'), 0, 8],
      [name(15, 'log'), endAt, SIZE],
      [name(15, 'timeindex'), 0, 12],
      [name(18, 'snapshot'), 0, sizeOf(disk, name(18, 'snapshot'))],
    ]);
  });

  test('cover all segments from the recovery point on after an unclean shutdown', () => {
    const disk = newTestDisk();
    fourSegments(disk);
    const logs = readsOf(disk, { cleanShutdown: false, recoveryPoint: 12 }).filter(([file]) => file.endsWith('.log'));
    expect(logs).toEqual([
      [name(10, 'log'), 0, 5 * SIZE],
      [name(15, 'log'), 0, 3 * SIZE],
      [name(15, 'log'), 2 * SIZE, SIZE],
    ]);
  });

  test('cover earlier segments if the producer snapshot at the recovery point is missing', () => {
    const disk = newTestDisk();
    fourSegments(disk);
    disk.files = deleteFile(disk.files, `orders-0/${name(10, 'snapshot')}`);
    const logs = readsOf(disk, { cleanShutdown: false, recoveryPoint: 12 }).filter(([file]) => file.endsWith('.log'));
    expect(logs[0]?.[0]).toBe(name(5, 'log'));
    expect(logs.some(([file]) => file === name(0, 'log'))).toBe(false);
  });
});
