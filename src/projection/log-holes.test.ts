import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { batchEntry } from '../engine/log/batch-header.ts';
import { emptyBatches, pushBatch, type BatchList } from '../engine/log/batch-list.ts';
import { buildBatch, buildCompressedBatch, readRecords, rebuildBatch } from '../engine/protocol/record-batch.ts';
import { codecs } from '../runtime/compression/loaded-codecs.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { compaction } from '../scenario/built-in/compaction.ts';
import { holesOf } from './log-holes.ts';
import { projectView } from './cluster/project.ts';
import { type OffsetRange, NEWEST_OFFSETS } from './view.ts';

const allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes);

/** A generated batch. `stays` says for each record whether it survives compaction. */
interface Batch {
  readonly stays: readonly boolean[];
  readonly isGone: boolean;
  readonly isCompressed: boolean;
  readonly endsSegment: boolean;
}

const someBatch: fc.Arbitrary<Batch> = fc.record({
  stays: fc.array(fc.boolean(), { minLength: 1, maxLength: 4 }),
  isGone: fc.boolean(),
  isCompressed: fc.boolean(),
  endsSegment: fc.integer({ min: 0, max: 9 }).map((n) => n === 0),
});

function cleaned({ stays, isCompressed }: Batch, baseOffset: number): Uint8Array {
  const records = stays.map(() => ({ timestamp: 1, key: null, value: null, headers: [] }));
  const whole = isCompressed
    ? buildCompressedBatch(records, { baseOffset }, { codec: 'gzip', level: null }, { codecs, allocate })
    : buildBatch(records, { baseOffset }, allocate);
  const read = readRecords(whole, codecs);
  if (!read.ok) throw new Error(read.detail);
  if (stays.every((one) => one)) return whole;
  return rebuildBatch(
    whole,
    { records: read.records.filter((_, i) => stays[i] === true), deleteHorizonMs: null, level: null },
    { codecs, allocate },
  );
}

/** Builds the segments of a compacted log, and returns them with the log end offset and the surviving offsets. */
function logOf(batches: readonly Batch[]): {
  readonly segments: readonly BatchList[];
  readonly end: number;
  readonly present: readonly number[];
} {
  const segments: BatchList[] = [];
  const present: number[] = [];
  let open = emptyBatches();
  let end = 0;
  for (const batch of batches) {
    const base = end;
    end += batch.stays.length;
    if (!batch.isGone) {
      open = pushBatch(open, batchEntry(cleaned(batch, base), 0));
      batch.stays.forEach((stays, i) => (stays ? present.push(base + i) : undefined));
    }
    if (batch.endsSegment) segments.push(open);
    if (batch.endsSegment) open = emptyBatches();
  }
  return { segments: [...segments, open], end, present };
}

function naiveHoles(
  present: ReadonlySet<number>,
  { from, end }: OffsetRange,
): { readonly count: number; readonly newest: readonly OffsetRange[] } {
  const missing = Array.from({ length: end - from }, (_, i) => from + i).filter((offset) => !present.has(offset));
  const newest: { from: number; end: number }[] = [];
  for (const offset of missing.filter((one) => one >= end - NEWEST_OFFSETS)) {
    const last = newest.at(-1);
    if (last?.end === offset) last.end += 1;
    else newest.push({ from: offset, end: offset + 1 });
  }
  return { count: missing.length, newest };
}

test('finds the same holes as a record-by-record scan, for any log and start offset', async () => {
  await fc.assert(
    fc.property(
      fc.array(someBatch, { maxLength: 200 }),
      fc.double({ min: 0, max: 1, noNaN: true }),
      (batches, share) => {
        const { segments, end, present } = logOf(batches);
        const range = { from: Math.floor(end * share), end };
        expect(
          holesOf(
            segments.map((one) => ({ batches: one, damaged: [] })),
            range,
            codecs,
          ),
        ).toEqual(naiveHoles(new Set(present), range));
      },
    ),
    { numRuns: 150 },
  );
});

test('does not count offsets in corrupt bytes as compacted', () => {
  const whole = { stays: [true, true], isGone: false, isCompressed: false, endsSegment: false };
  const { segments, end } = logOf([whole, { ...whole, isGone: true }, { ...whole, isGone: true }, whole]);
  const parts = segments.map((batches) => ({ batches, damaged: [{ position: 0, end: 1, from: 3, to: 5 }] }));
  expect(holesOf(parts, { from: 0, end }, codecs)).toEqual({
    count: 2,
    newest: [
      { from: 2, end: 3 },
      { from: 5, end: 6 },
    ],
  });
});

test('shows compacted offsets as holes, also after the broker is killed', () => {
  const player = newPlayer({
    ...compaction,
    commands: [...compaction.commands, { atMs: 95_000, command: { type: 'killProcess', machine: 'b1' } }],
  });
  const holes = (atMs: number): readonly { readonly count: number; readonly kept: number }[] => {
    playUntil(player, atMs);
    const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
    return view.brokers.map((broker) => {
      const replica = broker.replicas.find((row) => row.key === 'prices-0');
      const count = replica?.holes.count ?? -1;
      return { count, kept: (replica?.logEndOffset ?? 0) - count };
    });
  };
  expect(holes(30_000).map(({ count }) => count)).toEqual([0, 0, 0]);
  const before = holes(94_900);
  for (const { count, kept: retained } of before) {
    expect(count).toBeGreaterThan(20);
    // The scenario has five keys, plus the records written since the last compaction.
    expect(retained).toBeGreaterThan(5);
  }
  expect(holes(95_300)[0]).toEqual(before[0]);
});
