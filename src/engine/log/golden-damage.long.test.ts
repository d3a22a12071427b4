import { describe, expect, test } from 'vitest';
import { assert } from '../kernel/assert.ts';
import { readFile, replaceFile, type FileTree } from '../kernel/files.ts';
import { baseOffset, batchError, lastOffset } from '../protocol/record-batch.ts';
import { closeLog } from './close.ts';
import { corruptRangeAt } from './corruption.ts';
import { validateIndexes } from './index-check.ts';
import { loadLog, type LoadResult } from './load.ts';
import type { LogConfig } from './log-config.ts';
import { lastStableOffset, segmentList, updateHighWatermark, type LogState } from './log-state.ts';
import { batchesBetween, readLog } from './read.ts';
import {
  goldenBatches,
  goldenConfig,
  goldenNames,
  goldenTree,
  GOLDEN_DIR,
  GOLDEN_FOLDERS,
} from '../../testing/golden-segments.ts';
import { appendTestBatch, fileBytes, newTestDisk, perform, type TestDisk } from './log.test-support.ts';

/** `npm run test:fuzz` corrupts every byte, and the normal suite only a sample. */
const EVERY_BYTE = import.meta.env.MODE === 'fuzz';
const STRIDE = EVERY_BYTE ? 1 : 127;
/** The base offset, length and leader epoch precede the magic byte and are not covered by the CRC. */
const OUTSIDE_CRC = 16;

interface Damage {
  readonly name: string;
  readonly at: number;
  /** The XOR mask for the byte, or null to truncate the file there. */
  readonly flip: number | null;
}

function damaged(bytes: Uint8Array, { at, flip }: Damage): Uint8Array {
  if (flip === null) return bytes.slice(0, at);
  const copy = bytes.slice();
  copy[at] = (copy[at] ?? 0) ^ flip;
  return copy;
}

function load(disk: TestDisk, config: LogConfig, cleanShutdown: boolean): LoadResult {
  const options = {
    topic: 'orders',
    partition: 0,
    logId: 1,
    config,
    cleanShutdown,
    recoveryPoint: 0,
    logStartOffset: 0,
  };
  const loaded = loadLog(disk.files, options, disk.scope);
  perform(disk);
  return loaded;
}

/** Returns a batch's bytes from the magic byte on, as a string. */
function body(batch: Uint8Array): string {
  return Buffer.from(batch.subarray(OUTSIDE_CRC)).toString('latin1');
}

/** Checks the invariants of a loaded log. It uses `assert` because `expect` is too slow for millions of checks. */
function checkSound(
  log: LogState,
  disk: TestDisk,
  whole: { readonly bodies: ReadonlySet<string>; readonly crcsWereChecked: boolean },
): void {
  assert(
    log.logStartOffset <= log.highWatermark && log.highWatermark <= log.logEndOffset,
    'log start, high watermark and log end in order',
  );
  let end = 0;
  for (const batch of batchesBetween(log, 0, Infinity)) {
    assert(baseOffset(batch) >= end, `a batch at ${end} or behind it, got ${baseOffset(batch)}`);
    end = lastOffset(batch) + 1;
    // Each batch must be one that was recorded, or else fail its checksum.
    const isKnown = whole.bodies.has(body(batch));
    assert(
      isKnown || (!whole.crcsWereChecked && batchError(batch) === 'CORRUPT_MESSAGE'),
      `the batch that was recorded at ${baseOffset(batch)}`,
    );
  }
  assert(log.logEndOffset >= end, `a log end of ${end} or more, got ${log.logEndOffset}`);
  for (const segment of segmentList(log)) {
    assert(validateIndexes(segment, { index: 0, timeIndex: 0 }) === null, 'indexes that agree with their batches');
    const sizeBytes = fileBytes(disk, segment.paths.log)?.length ?? 0;
    assert(sizeBytes === segment.sizeBytes, `${segment.sizeBytes} bytes in ${segment.paths.log}, got ${sizeBytes}`);
  }
  const committed = updateHighWatermark(log, log.logEndOffset);
  readThrough(committed);
  assert(lastStableOffset(committed) <= committed.highWatermark, 'a last stable offset up to the high watermark');
}

/**
 * Reads to the end like a consumer that skips corrupt ranges, and asserts that errors occur only in the ranges found at
 * load.
 */
function readThrough(log: LogState): void {
  const stretches = segmentList(log).flatMap((segment) => segment.damaged);
  for (let offset = log.logStartOffset; offset < log.logEndOffset;) {
    const read = readLog(log, { startOffset: offset, maxBytes: 1, upperBound: log.logEndOffset, minOneMessage: true });
    const damage = corruptRangeAt(stretches, offset);
    assert(
      read.error === (damage === undefined ? null : 'CORRUPT_MESSAGE'),
      `CORRUPT_MESSAGE where there is damage alone, got ${read.error} at ${offset}`,
    );
    const last = read.error === null ? read.batches[read.batches.length - 1] : undefined;
    if (damage === undefined && last === undefined) return;
    const next = last === undefined ? (damage?.to ?? Infinity) : lastOffset(last) + 1;
    assert(next > offset, `a reader that gets on from ${offset}`);
    offset = next;
  }
}

/** Loads the corrupt directory, checks the log, appends to it, closes it and loads it again. */
function live(
  config: LogConfig,
  files: FileTree,
  how: { readonly cleanShutdown: boolean; readonly bodies: ReadonlySet<string> },
): string {
  const disk = newTestDisk(files);
  const loaded = load(disk, config, how.cleanShutdown);
  if (!loaded.ok) {
    assert(loaded.message !== '', 'words for a refusal');
    return loaded.message;
  }
  checkSound(loaded.log, disk, { bodies: how.bodies, crcsWereChecked: !how.cleanShutdown });
  const { log } = appendTestBatch(loaded.log, {}, disk);
  closeLog(log, disk.scope);
  perform(disk);
  const again = load(disk, config, true);
  assert(
    again.ok && again.log.logEndOffset === log.logEndOffset,
    `a log that ends at ${log.logEndOffset} after another start`,
  );
  return loaded.recovered.cut?.reason ?? 'sound';
}

function* damages(name: string, sizeBytes: number): Generator<Damage> {
  for (let at = 0; at < sizeBytes; at += STRIDE) {
    yield { name, at, flip: 1 << (at % 8) };
    yield { name, at, flip: 255 };
    yield { name, at, flip: null };
  }
}

describe('recorded logs with a corrupt byte or a truncated file', () => {
  test.each(GOLDEN_FOLDERS)(
    '%s loads as a valid log or fails with a message, after a clean or unclean shutdown',
    (folder) => {
      const files = goldenTree(folder, () => true);
      const config = goldenConfig(folder);
      const bodies = new Set(goldenBatches(folder).map(body));
      const outcomes = new Set<string>();
      for (const name of goldenNames(folder)) {
        const path = `${GOLDEN_DIR}/${name}`;
        const bytes = readFile(files, path) ?? new Uint8Array(0);
        for (const damage of damages(name, bytes.length)) {
          const tree = replaceFile(files, path, damaged(bytes, damage));
          for (const cleanShutdown of [true, false]) {
            try {
              outcomes.add(live(config, tree, { cleanShutdown, bodies }));
            } catch (error) {
              throw new Error(
                `${folder}/${name}, byte ${damage.at}, ${damage.flip === null ? 'cut' : `xor ${damage.flip}`}, clean stop: ${cleanShutdown}`,
                {
                  cause: error,
                },
              );
            }
          }
        }
      }
      expect([...outcomes]).toEqual(expect.arrayContaining(['sound', 'crc', 'incompleteBatch']));
    },
    EVERY_BYTE ? 3_600_000 : 60_000,
  );
});
