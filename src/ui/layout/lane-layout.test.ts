import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LaneLog } from '../../projection/focus/lanes-view.ts';
import type { Lane, Progress } from '../../projection/lanes/lane.ts';
import { bracketsOf, layoutLane, xOfOffset, type Slot } from './lane-layout.ts';
import { placeMarkLabels } from './mark-labels.ts';

function laneOf(end: number, progress: Partial<Progress> = {}, fields: Partial<Lane> = {}): Lane {
  const reader = {
    reader: 'billing',
    owner: null,
    committed: null,
    position: null,
    lag: null,
    canReset: false,
    faults: [],
  };
  const log = {
    logStartOffset: 0,
    logEndOffset: end,
    highWatermark: end,
    lastStableOffset: null,
    isCompacted: false,
    rolledAt: null,
  };
  return {
    key: 'orders-0',
    topic: 'orders',
    partition: 0,
    isr: [1],
    replicas: [1],
    leader: 1,
    source: 1,
    problem: null,
    ...log,
    progress: [{ ...reader, ...progress }],
    ...fields,
  };
}

function logOf(end: number, removed: readonly number[] = []): LaneLog {
  const record = {
    leaderEpoch: 0,
    timestampMs: 0,
    key: null,
    value: '',
    headers: [],
    control: null,
    isMine: false,
    transaction: null,
  };
  const offsets = Array.from({ length: end }, (_, offset) => offset).filter((offset) => !removed.includes(offset));
  return { key: 'orders-0', windows: [{ from: 0, end }], records: offsets.map((offset) => ({ ...record, offset })) };
}

const written = (slots: readonly Slot[]): string =>
  slots.map(({ kind, from, end }) => (kind === 'record' ? from : `${kind}(${from},${end})`)).join(' ');

test('older offsets fold into the left end, or the middle folds if a mark would go with them', () => {
  expect(written(layoutLane(laneOf(30, { committed: 28 }), logOf(30), 400, null))).toBe('fold(0,26) 26 27 28 29');
  expect(written(layoutLane(laneOf(30, { committed: 6 }), logOf(30), 400, null))).toBe(
    'fold(0,6) 6 fold(7,27) 27 28 29',
  );
  expect(written(layoutLane(laneOf(30), logOf(30), 330, 10))).toBe('fold(0,9) 9 10 11 fold(12,30)');
});

test('committed offsets that the log has lost are drawn as missing', () => {
  expect(written(layoutLane(laneOf(4, {}, { highWatermark: 9 }), logOf(4), 400, null))).toBe('0 1 2 3 missing(4,9)');
});

test('deleted, missed and compacted offsets have slots of their own, under their segments', () => {
  const lane = laneOf(
    10,
    { faults: [{ from: 2, end: 4, times: 0 }] },
    { logStartOffset: 4, isCompacted: true, rolledAt: [8] },
  );
  const slots = layoutLane(lane, logOf(10, [5, 6]), 900, null);
  expect(written(slots)).toBe('deleted(0,2) deleted(2,4) 4 compacted(5,7) 7 8 9');
  expect(bracketsOf(lane, slots)).toEqual([
    { kind: 'segment', from: 4, end: 8 },
    { kind: 'activeSegment', from: 8, end: 10 },
  ]);
});

test('the slots fit, cover each offset once, and keep the marks in order', async () => {
  const offset = fc.nat(60);
  await fc.assert(
    fc.property(
      fc.tuple(offset, offset, offset, offset),
      fc.array(offset),
      fc.integer({ min: 200, max: 1400 }),
      ([end, start, committed, position], removed, width) => {
        const lane = laneOf(end, { committed, position }, { logStartOffset: Math.min(start, end), isCompacted: true });
        const slots = layoutLane(lane, logOf(end, removed), width, null);
        expect([...slots.map(({ from }) => from), end]).toEqual([0, ...slots.map((slot) => slot.end)]);
        expect(xOfOffset(slots, end)).toBeLessThanOrEqual(width);
        expect(xOfOffset(slots, committed) < xOfOffset(slots, position)).toBe(committed < Math.min(position, end));
      },
    ),
  );
});

test('the labels of two marks stand beside them, inside the card, and cover neither each other nor a mark', async () => {
  // The slot for the next record is always free.
  const x = fc.integer({ min: 3, max: 450 });
  await fc.assert(
    fc.property(x, x, (a, b) => {
      const place = (first: number, second: number): ReturnType<typeof placeMarkLabels> =>
        placeMarkLabels(
          [
            { x: Math.min(a, b), width: first },
            { x: Math.max(a, b), width: second },
          ],
          520,
        );
      const placed = place(120, 70) ?? place(14, 14) ?? [];
      for (const mark of placed)
        expect(Math.min(Math.abs(mark.labelX - mark.x), Math.abs(mark.labelX + mark.width - mark.x))).toBe(10);
      expect(placed).toHaveLength(2);
      const labels = placed.map(({ labelX, width }) => [labelX, labelX + width] as const);
      const edges = [...labels, ...placed.map((mark) => [mark.x - 6, mark.x + 6] as const)]
        .sort((p, q) => p[0] - q[0])
        .flat();
      expect(edges).toEqual(edges.toSorted((p, q) => p - q));
      expect(labels.flat().filter((edge) => edge < -10 || edge > 530)).toEqual([]);
    }),
    { numRuns: 1000 },
  );
});

test('repeated records fold separately from those after them', () => {
  const lane = laneOf(30, { faults: [{ from: 0, end: 11, times: 2 }] });
  expect(written(layoutLane(lane, logOf(30), 460, null))).toBe('0 1 2 fold(3,11) fold(11,28) 28 29');
});

test('a phone shows the records that a share group has locked instead of the newest', () => {
  const lock = { memberId: 'a', host: 'consumer-3', untilUs: null };
  const locked = { state: 'acquired', deliveryCount: 1, client: '', cause: null, lock } as const;
  const share = {
    key: 'orders-0',
    startOffset: 3,
    records: [3, 4].map((from) => ({ ...locked, from, end: from + 1 })),
    failures: [],
  };
  const lane = laneOf(7, { share: { ...share, acknowledgedCount: 3, archivedCount: 0, isComplete: true } });
  expect(written(layoutLane(lane, logOf(7), 236, null))).toBe('fold(0,3) 3 4 fold(5,7)');
});
