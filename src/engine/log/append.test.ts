import { describe, expect, test } from 'vitest';
import {
  baseOffset,
  isLogAppendTime,
  batchError,
  maxTimestamp,
  partitionLeaderEpoch,
} from '../protocol/record-batch.ts';
import { appendAsFollower, appendAsLeader } from './append.ts';
import { flushLog, logIdOfOperation, onFlushDone } from './flush.ts';
import { arrayToList } from '../kernel/persistent-array.ts';
import { segmentList, type LogState } from './log-state.ts';
import {
  appendTestBatch,
  replicateBatches,
  fileBytes,
  fileSize,
  newTestDisk,
  newTestLog,
  perform,
  testBatch,
  TEST_NOW_MS,
  type TestDisk,
} from './log.test-support.ts';
import { batchesBetween } from './read.ts';

function refusalOf(log: LogState, batches: readonly Uint8Array[], disk: TestDisk): string {
  const result = appendAsLeader(log, batches, { leaderEpoch: 0 }, disk.scope);
  return result.error === null ? 'none' : `${result.error}: ${result.message}`;
}

describe('appendAsLeader', () => {
  test('assigns the next offsets and the leader epoch without invalidating the CRC', () => {
    const disk = newTestDisk();
    const sent = testBatch({ count: 3 });
    const first = appendAsLeader(newTestLog(disk), [testBatch()], { leaderEpoch: 4 }, disk.scope);
    const second = appendAsLeader(first.log, [sent], { leaderEpoch: 5 }, disk.scope);
    if (second.error !== null) throw new Error(second.error);
    expect(second.info).toMatchObject({
      firstOffset: 1,
      lastOffset: 3,
      logAppendTimeMs: -1,
      duplicate: false,
      rolledTo: null,
    });
    const stored = second.info.batches[0] ?? sent;
    expect([baseOffset(stored), partitionLeaderEpoch(stored), batchError(stored)]).toEqual([1, 5, null]);
    expect(second.log.logEndOffset).toBe(4);
    expect(second.log.leaderEpochs).toEqual([
      { epoch: 4, startOffset: 0 },
      { epoch: 5, startOffset: 1 },
    ]);
    // The request's bytes are unchanged.
    expect([baseOffset(sent), partitionLeaderEpoch(sent)]).toEqual([0, -1]);
  });

  test("rejects each kind of invalid batch with Kafka's error and writes nothing", () => {
    const disk = newTestDisk();
    const log = newTestLog(disk, { 'max.message.bytes': '200', 'segment.bytes': '150' });
    perform(disk);
    const corrupt = testBatch();
    corrupt[65] = (corrupt[65] ?? 0) ^ 1;
    const wrongCount = testBatch({ count: 2 });
    expect(refusalOf(log, [testBatch({ baseOffset: 7 })], disk)).toBe(
      'INVALID_RECORD: The baseOffset of the record batch in the append to orders-0 should be 0, but it is 7',
    );
    expect(refusalOf(log, [testBatch({ value: 'x'.repeat(200) })], disk)).toMatch(
      /^MESSAGE_TOO_LARGE: The record batch size in the append to orders-0 is \d+ bytes which exceeds the maximum configured value of 200\.$/,
    );
    expect(refusalOf(log, [corrupt], disk)).toMatch(
      /^CORRUPT_MESSAGE: Record is corrupt \(stored crc = \d+\) in topic partition orders-0\.$/,
    );
    expect(refusalOf(log, [wrongCount, testBatch()], disk)).toBe(
      'INVALID_RECORD: Compressed outer record has more than one batch',
    );
    expect(refusalOf(log, [testBatch({ isControl: true })], disk)).toMatch(
      /^INVALID_RECORD: Clients are not allowed to write control records/,
    );
    expect(refusalOf(log, [testBatch({ producerId: 5, producerEpoch: 0 })], disk)).toMatch(
      /^INVALID_RECORD: Invalid sequence number -1 in record batch with producerId 5/,
    );
    expect(disk.scope.effects).toEqual([]);
    expect(refusalOf(log, [testBatch({ value: 'x'.repeat(90) })], disk)).toMatch(
      /^RECORD_LIST_TOO_LARGE: Message batch size is \d+ bytes in append to partition orders-0, which exceeds the maximum configured segment size of 150\.$/,
    );
    expect(disk.scope.effects.filter((effect) => effect.type === 'append')).toEqual([]);
  });

  test('rejects keyless records in a compacted topic and timestamps outside the allowed range', () => {
    const disk = newTestDisk();
    const compacted = newTestLog(disk, { 'cleanup.policy': 'compact' });
    const result = appendAsLeader(compacted, [testBatch({ key: null, count: 2 })], { leaderEpoch: 0 }, disk.scope);
    expect(result).toMatchObject({ error: 'INVALID_RECORD', recordErrors: [{ batchIndex: 0 }, { batchIndex: 1 }] });
    const bounded = newTestLog(disk, { 'message.timestamp.before.max.ms': '1000' });
    expect(refusalOf(bounded, [testBatch({ timestampMs: TEST_NOW_MS - 1001 })], disk)).toBe(
      'INVALID_TIMESTAMP: One or more records have been rejected due to invalid timestamp',
    );
    expect(refusalOf(bounded, [testBatch({ timestampMs: TEST_NOW_MS - 1000 })], disk)).toBe('none');
    expect(refusalOf(bounded, [testBatch({ logAppendTimeMs: TEST_NOW_MS })], disk)).toMatch(/^INVALID_TIMESTAMP/);
  });

  test('stamps the append time and recomputes the CRC with LogAppendTime', () => {
    const disk = newTestDisk();
    const { info } = appendTestBatch(
      newTestLog(disk, { 'message.timestamp.type': 'LogAppendTime' }),
      { timestampMs: 5 },
      disk,
    );
    const stored = info.batches[0] ?? new Uint8Array(0);
    expect([isLogAppendTime(stored), maxTimestamp(stored), batchError(stored), info.logAppendTimeMs]).toEqual([
      true,
      TEST_NOW_MS,
      null,
      TEST_NOW_MS,
    ]);
  });

  test('appends nothing for an empty request', () => {
    const disk = newTestDisk();
    const log = newTestLog(disk);
    const result = appendAsLeader(log, [], { leaderEpoch: 3 }, disk.scope);
    expect(result.log).toBe(log);
  });
});

describe('index entries', () => {
  test('are added once more than index.interval.bytes have been written since the last entry', () => {
    const disk = newTestDisk();
    const size = testBatch({ count: 2 }).length;
    let log = newTestLog(disk, { 'index.interval.bytes': String(size) });
    for (let i = 0; i < 6; i++)
      log = appendTestBatch(log, { count: 2, timestampMs: TEST_NOW_MS + (i === 4 ? 50 : i) }, disk).log;
    // It takes two batches to exceed the interval, so the start positions of the third and fifth are indexed.
    expect(arrayToList(log.active.offsetIndex)).toEqual([
      { offset: 5, position: 2 * size },
      { offset: 9, position: 4 * size },
    ]);
    expect(arrayToList(log.active.timeIndex)).toEqual([
      { timestampMs: TEST_NOW_MS + 2, offset: 5 },
      { timestampMs: TEST_NOW_MS + 50, offset: 9 },
    ]);
  });

  test('are added per batch when a follower appends several at once', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'index.interval.bytes': '0' });
    log = replicateBatches(log, [testBatch({ baseOffset: 0, partitionLeaderEpoch: 0 })], disk);
    log = replicateBatches(
      log,
      [1, 2, 3].map((offset) =>
        testBatch({ baseOffset: offset, partitionLeaderEpoch: 0, timestampMs: TEST_NOW_MS - offset }),
      ),
      disk,
    );
    expect(arrayToList(log.active.offsetIndex)).toEqual(
      [1, 2, 3].map((offset) => ({ offset, position: offset * testBatch().length })),
    );
    expect(arrayToList(log.active.timeIndex)).toEqual([{ timestampMs: TEST_NOW_MS, offset: 0 }]);
  });

  test('go into preallocated files, which a rolled segment creates on its first append', () => {
    const disk = newTestDisk();
    const size = testBatch().length;
    let log = newTestLog(disk, { 'segment.bytes': String(size) });
    perform(disk);
    expect([
      fileSize(disk, 'orders-0/00000000000000000000.index'),
      fileSize(disk, 'orders-0/00000000000000000000.timeindex'),
    ]).toEqual([10485760, 10485756]);
    log = appendTestBatch(log, {}, disk).log;
    log = appendTestBatch(log, {}, disk).log;
    perform(disk);
    expect([
      fileSize(disk, 'orders-0/00000000000000000000.index'),
      fileSize(disk, 'orders-0/00000000000000000000.timeindex'),
    ]).toEqual([0, 12]);
    expect(fileSize(disk, 'orders-0/00000000000000000001.index')).toBe(10485760);
    expect(fileBytes(disk, 'orders-0/00000000000000000001.snapshot')?.length).toBe(10);
    expect(segmentList(log).map((segment) => segment.baseOffset)).toEqual([0, 1]);
  });
});

const bases = (log: LogState): number[] => segmentList(log).map((segment) => segment.baseOffset);

describe('a segment rolls', () => {
  test('when the batches would exceed segment.bytes', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'segment.bytes': String(2 * testBatch().length) });
    for (let i = 0; i < 5; i++) log = appendTestBatch(log, {}, disk).log;
    expect(bases(log)).toEqual([0, 2, 4]);
  });

  test('by record timestamps, not by the clock', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'segment.ms': '1000' });
    log = appendTestBatch(log, { timestampMs: 5000 }, disk).log;
    disk.scope.context.nowMs += 999_999;
    log = appendTestBatch(log, { timestampMs: 6000 }, disk).log;
    expect(bases(log)).toEqual([0]);
    const rolled = appendTestBatch(log, { timestampMs: 6001 }, disk);
    expect([bases(rolled.log), rolled.info.rolledTo]).toEqual([[0, 2], 2]);
    expect(bases(appendTestBatch(rolled.log, { timestampMs: 10 }, disk).log)).toEqual([0, 2]);
  });

  test('by the clock when records have no timestamp', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'segment.ms': '1000' });
    log = appendTestBatch(log, { timestampMs: -1 }, disk).log;
    disk.scope.context.nowMs += 1001;
    expect(bases(appendTestBatch(log, { timestampMs: -1 }, disk).log)).toEqual([0, 1]);
  });

  test('when an index is full, with one time index slot reserved for the roll', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'segment.index.bytes': '36', 'index.interval.bytes': '0' });
    for (let i = 0; i < 5; i++) log = appendTestBatch(log, { timestampMs: TEST_NOW_MS + i }, disk).log;
    // 36 bytes hold three time entries, and the second and third appends fill the two usable ones.
    expect(bases(log)).toEqual([0, 3]);
  });

  test('at the appended offset when it is too far from the base offset', () => {
    const disk = newTestDisk();
    const log = replicateBatches(newTestLog(disk), [testBatch({ baseOffset: 0, partitionLeaderEpoch: 0 })], disk);
    const far = 2147483648;
    expect(bases(replicateBatches(log, [testBatch({ baseOffset: far - 1, partitionLeaderEpoch: 0 })], disk))).toEqual([
      0,
    ]);
    expect(bases(replicateBatches(log, [testBatch({ baseOffset: far, partitionLeaderEpoch: 0 })], disk))).toEqual([
      0,
      far,
    ]);
    // An empty segment also rolls in this case.
    expect(
      bases(replicateBatches(newTestLog(disk), [testBatch({ baseOffset: far, partitionLeaderEpoch: 0 })], disk)),
    ).toEqual([0, far]);
  });

  test('and is flushed in the background, which advances the recovery point to the new base offset', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'segment.bytes': String(testBatch().length) });
    log = appendTestBatch(log, {}, disk).log;
    perform(disk);
    log = appendTestBatch(log, {}, disk).log;
    const flushes = perform(disk).flatMap((effect) =>
      effect.type === 'flush' && effect.operation !== 0 ? [effect] : [],
    );
    expect(flushes.map((flush) => flush.path.slice(-14))).toEqual([
      '0000000000.log',
      '00000000.index',
      '0000.timeindex',
    ]);
    expect(log.recoveryPoint).toBe(0);
    const recoveryPoints = flushes.map((flush) => {
      expect([logIdOfOperation(flush.operation), flush.owner]).toEqual([1, 'log']);
      log = onFlushDone(log, flush.operation, null, disk.scope);
      return log.recoveryPoint;
    });
    expect([recoveryPoints, log.pendingFlushes]).toEqual([[0, 0, 1], []]);
  });

  test.each<Record<string, string>>([{}, { 'flush.messages': '1' }])(
    'with no more work while earlier flushes are pending, with %j',
    (configs) => {
      const disk = newTestDisk();
      let log = newTestLog(disk, { 'segment.bytes': String(testBatch().length), ...configs });
      const flushCounts = Array.from({ length: 6 }, () => {
        log = appendTestBatch(log, {}, disk).log;
        return perform(disk).filter((effect) => effect.type === 'flush' && effect.operation !== 0).length;
      });
      expect(flushCounts.slice(1)).toEqual([3, 3, 3, 3, 3]);
    },
  );

  test('without advancing the recovery point if the flush fails', () => {
    const disk = newTestDisk();
    let log = flushLog(appendTestBatch(newTestLog(disk), {}, disk).log, disk.scope, 'scheduler');
    const operation = log.pendingFlushes[0]?.operation ?? -1;
    log = onFlushDone(log, operation, 'EIO', disk.scope);
    log = onFlushDone(onFlushDone(log, operation, null, disk.scope), operation, null, disk.scope);
    expect([log.recoveryPoint, log.pendingFlushes]).toEqual([0, []]);
  });

  test('independently of flush.messages, which flushes after that many unflushed records', () => {
    const disk = newTestDisk();
    let log = newTestLog(disk, { 'flush.messages': '3' });
    const flushesAfter = (count: number): number => {
      log = appendTestBatch(log, { count }, disk).log;
      return perform(disk).filter((effect) => effect.type === 'flush' && effect.operation !== 0).length;
    };
    expect([flushesAfter(2), flushesAfter(1), flushesAfter(1), flushesAfter(2)]).toEqual([0, 3, 0, 3]);
  });
});

describe('appendAsFollower', () => {
  test("keeps the leader's offsets and epochs and rejects offsets below the log end", () => {
    const disk = newTestDisk();
    const log = replicateBatches(
      newTestLog(disk),
      [testBatch({ baseOffset: 10, count: 2, partitionLeaderEpoch: 3 })],
      disk,
    );
    expect([log.logEndOffset, log.leaderEpochs]).toEqual([12, [{ epoch: 3, startOffset: 10 }]]);
    const back = appendAsFollower(log, [testBatch({ baseOffset: 11, partitionLeaderEpoch: 3 })], disk.scope);
    expect(back).toMatchObject({ error: 'UNEXPECTED_APPEND_OFFSET' });
    const disorder = appendAsFollower(
      log,
      [testBatch({ baseOffset: 13, partitionLeaderEpoch: 3 }), testBatch({ baseOffset: 12, partitionLeaderEpoch: 3 })],
      disk.scope,
    );
    expect(disorder).toMatchObject({ error: 'OFFSETS_OUT_OF_ORDER' });
  });

  test('detects corruption in a large batch that its leader has validated', () => {
    const disk = newTestDisk();
    const { log } = appendAsLeader(newTestLog(disk), [testBatch({ count: 500 })], { leaderEpoch: 0 }, disk.scope);
    const stored = batchesBetween(log, 0, 500);
    const corrupt = stored.map((batch) => batch.map((byte, at) => (at === 2000 ? ~byte : byte)));
    const errors = [stored, corrupt].map((batches) => appendAsFollower(newTestLog(disk), batches, disk.scope).error);
    expect(errors).toEqual([null, 'CORRUPT_MESSAGE']);
  });

  test('checks the CRC but not max.message.bytes', () => {
    const disk = newTestDisk();
    const log = newTestLog(disk, { 'max.message.bytes': '10' });
    const batch = testBatch({ baseOffset: 0, partitionLeaderEpoch: 0 });
    expect(appendAsFollower(log, [batch], disk.scope).error).toBeNull();
    const torn = batch.slice();
    torn[batch.length - 1] = 77;
    expect(appendAsFollower(log, [torn], disk.scope).error).toBe('CORRUPT_MESSAGE');
  });
});

function produce(
  log: LogState,
  disk: TestDisk,
  batch: { epoch?: number; sequence: number; count?: number; id?: number },
): ReturnType<typeof appendAsLeader> {
  const sent = testBatch({
    producerId: batch.id ?? 7,
    producerEpoch: batch.epoch ?? 0,
    baseSequence: batch.sequence,
    count: batch.count ?? 1,
  });
  return appendAsLeader(log, [sent], { leaderEpoch: 0 }, disk.scope);
}

describe('an idempotent producer', () => {
  function afterBatches(disk: TestDisk, count: number): LogState {
    let log = newTestLog(disk);
    for (let i = 0; i < count; i++) log = produce(log, disk, { sequence: 2 * i, count: 2 }).log;
    return log;
  }

  test('gets the original offsets for a duplicate of one of its last five batches', () => {
    const disk = newTestDisk();
    const log = afterBatches(disk, 6);
    const repeat = produce(log, disk, { sequence: 2, count: 2 });
    expect(repeat).toMatchObject({ error: null, info: { duplicate: true, firstOffset: 2, lastOffset: 3 } });
    expect(repeat.log.logEndOffset).toBe(12);
    expect(produce(log, disk, { sequence: 0, count: 2 }).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(produce(log, disk, { sequence: 2, count: 1 }).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
  });

  test('is rejected for a sequence gap, an older epoch, or a new epoch that does not start at 0', () => {
    const disk = newTestDisk();
    const log = produce(afterBatches(disk, 1), disk, { sequence: 0, epoch: 3 }).log;
    expect(produce(log, disk, { sequence: 2, epoch: 3 }).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(produce(log, disk, { sequence: 1, epoch: 2 }).error).toBe('INVALID_PRODUCER_EPOCH');
    expect(produce(log, disk, { sequence: 0, count: 2, epoch: 0 }).error).toBe('INVALID_PRODUCER_EPOCH');
    expect(produce(log, disk, { sequence: 5, epoch: 4 }).error).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(produce(log, disk, { sequence: 0, epoch: 0 }).error).toBe('INVALID_PRODUCER_EPOCH');
    expect(produce(log, disk, { sequence: 1, epoch: 3 }).error).toBeNull();
  });

  test('may start at any sequence when unknown, and wraps from 2147483647 to 0', () => {
    const disk = newTestDisk();
    const log = produce(newTestLog(disk), disk, { id: 9, epoch: 4, sequence: 2147483647 }).log;
    const next = produce(log, disk, { id: 9, epoch: 4, sequence: 0 });
    expect(next.error).toBeNull();
    expect(produce(next.log, disk, { id: 9, epoch: 4, sequence: 2147483647 })).toMatchObject({
      info: { duplicate: true, firstOffset: 0 },
    });
  });
});
