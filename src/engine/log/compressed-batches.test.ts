import { expect, test } from 'vitest';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import type { Codecs } from '../kernel/codecs.ts';
import { codecOf, compressBatch, partitionLeaderEpoch } from '../protocol/record-batch.ts';
import { appendAsFollower, appendAsLeader } from './append.ts';
import { closeLog } from './close.ts';
import { updateHighWatermark, type LogState } from './log-state.ts';
import { readLog } from './read.ts';
import { newTestDisk, newTestLog, perform, reload, testBatch, type TestDisk } from './log.test-support.ts';

const allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes);

/** Returns a test disk that counts codec calls. */
function countingDisk(): { readonly disk: TestDisk; readonly calls: { compress: number; decompress: number } } {
  const calls = { compress: 0, decompress: 0 };
  const counting: Codecs = {
    compress: (...requested) => {
      calls.compress += 1;
      return codecs.compress(...requested);
    },
    decompress: (...requested) => {
      calls.decompress += 1;
      return codecs.decompress(...requested);
    },
  };
  const disk = newTestDisk();
  return {
    disk: {
      scope: { context: { ...disk.scope.context, codecs: counting }, effects: disk.scope.effects },
      files: disk.files,
    },
    calls,
  };
}

function readAll(log: LogState): readonly Uint8Array[] {
  const read = readLog(updateHighWatermark(log, log.logEndOffset), {
    startOffset: 0,
    maxBytes: 100_000,
    upperBound: log.logEndOffset,
    minOneMessage: true,
  });
  return read.error === null ? read.batches : [];
}

test('only the leader decompresses a batch, once, and followers, reads and restarts leave it unchanged', () => {
  const sent = compressBatch(testBatch({ count: 50 }), { codec: 'lz4', level: null }, { codecs, allocate });
  const leader = countingDisk();
  const written = appendAsLeader(newTestLog(leader.disk), [sent], { leaderEpoch: 3 }, leader.disk.scope);
  const served = readAll(written.log);
  expect([served.length, leader.calls]).toEqual([1, { compress: 0, decompress: 1 }]);

  const follower = countingDisk();
  const { log: copied } = appendAsFollower(newTestLog(follower.disk), served, follower.disk.scope);
  closeLog(copied, follower.disk.scope);
  perform(follower.disk);
  const restarted = [true, false].map((cleanShutdown) => readAll(reload(follower.disk, { cleanShutdown }).log));
  expect([readAll(copied), ...restarted]).toEqual([served, served, served]);
  expect(follower.calls).toEqual({ compress: 0, decompress: 0 });
  // Everything from the magic byte on is unchanged.
  expect([served[0]?.subarray(16), partitionLeaderEpoch(served[0] ?? sent)]).toEqual([sent.subarray(16), 3]);
});

test('the leader recompresses a batch once if the topic requires another codec', () => {
  const sent = compressBatch(testBatch({ count: 50 }), { codec: 'gzip', level: null }, { codecs, allocate });
  const { disk, calls } = countingDisk();
  const written = appendAsLeader(
    newTestLog(disk, { 'compression.type': 'zstd' }),
    [sent],
    { leaderEpoch: 0 },
    disk.scope,
  );
  const [stored] = readAll(written.log);
  expect([calls.compress, stored === undefined ? null : codecOf(stored)]).toEqual([1, 'zstd']);
});
