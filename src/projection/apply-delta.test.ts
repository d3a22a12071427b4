import { emptyTree } from '../engine/kernel/files.ts';
import { emptyDisk } from '../engine/machine/disk-state.ts';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyDelta, fullViewDelta } from './apply-delta.ts';
import { diffViews } from './diff-view.ts';
import { applyPatch, patchOf } from './patch.ts';
import { share } from './share.ts';
import { EMPTY_VIEW, type BrokerView, type View } from './view.ts';

function broker(brokerId: number, flushedBytes = 0): BrokerView {
  return {
    host: `b${brokerId}`,
    brokerId,
    rack: null,
    process: 'running',
    processSinceUs: 0,
    recovering: false,
    isController: false,
    session: 'connected',
    disk: { flushedBytes, dirtyBytes: 0, counters: emptyDisk(emptyTree()).counters, faults: null },
    logDirs: ['/tmp/kafka-logs'],
    offlineLogDirs: [],
    replicas: [],
  };
}

const TWO: View = { ...EMPTY_VIEW, brokers: [broker(1), broker(2)] };

describe('view deltas', () => {
  test('keeps the identity of sections that the delta omits', () => {
    const next = applyDelta(TWO, { nowUs: 5 });
    expect(next.nowUs).toBe(5);
    expect(next.brokers).toBe(TWO.brokers);
    expect(next.events).toBe(TWO.events);
  });

  test('keeps the identity of the other rows when one row changes', () => {
    const next = applyDelta(TWO, { nowUs: 5, brokers: { whole: [broker(2, 7)], patches: [] } });
    expect(next.brokers[0]).toBe(TWO.brokers[0]);
    expect(next.brokers[1]?.disk.flushedBytes).toBe(7);
  });

  test('keeps the previous object when the delta has an equal copy', () => {
    const next = applyDelta(TWO, {
      nowUs: 5,
      brokers: { whole: [structuredClone(broker(2))], patches: [] },
      metadata: structuredClone(TWO.metadata),
    });
    expect(next.brokers).toBe(TWO.brokers);
    expect(next.metadata).toBe(TWO.metadata);
  });

  test('sends only the changed fields of an existing row', () => {
    const delta = diffViews(TWO, { ...TWO, brokers: [broker(1), broker(2, 7)] });
    expect(delta).toEqual({ nowUs: 0, brokers: { whole: [], patches: [['b2', { disk: { flushedBytes: 7 } }]] } });
    const [, second] = applyDelta(TWO, delta).brokers;
    expect(second).toEqual(broker(2, 7));
    expect(second?.disk.counters).toBe(TWO.brokers[1]?.disk.counters);
  });

  test('patches any plain data into any other without mutating the original', async () => {
    const { data } = fc.letrec((tie) => ({
      data: fc.oneof(
        { maxDepth: 3 },
        fc.constantFrom(null, undefined, 0, 1, Infinity, 'a', false),
        fc.array(tie('data'), { maxLength: 2 }),
        fc.dictionary(fc.constantFrom('a', 'b'), tie('data'), { noNullPrototype: true }),
      ),
    }));
    await fc.assert(
      fc.property(data, data, (before, after) => {
        const copy = structuredClone(before);
        const patch = patchOf(before, after);
        expect(patch === undefined ? copy : applyPatch(copy, structuredClone(patch))).toEqual(after);
        expect(copy).toStrictEqual(before);
      }),
      { numRuns: 2000, seed: 1 },
    );
  });

  test("adds and removes rows according to the delta's order", () => {
    const grown = applyDelta(TWO, {
      nowUs: 1,
      brokers: { order: ['b1', 'b2', 'b3'], whole: [broker(3)], patches: [] },
    });
    expect(grown.brokers.map((row) => row.brokerId)).toEqual([1, 2, 3]);
    expect(
      applyDelta(grown, { nowUs: 2, brokers: { order: ['b2'], whole: [], patches: [] } }).brokers.map(
        (row) => row.brokerId,
      ),
    ).toEqual([2]);
  });

  test('truncates and appends events', () => {
    const event = (id: number): View['events'][number] => ({
      id,
      atUs: id,
      host: 'b1',
      event: { type: 'ProcessKilled' },
    });
    const three = applyDelta(EMPTY_VIEW, { nowUs: 1, events: { keep: 0, added: [event(1), event(2), event(3)] } });
    const rewound = applyDelta(three, { nowUs: 2, events: { keep: 1, added: [event(9)] } });
    expect(rewound.events.map((row) => row.id)).toEqual([1, 9]);
  });

  test('replaces the events after the fork point when the branch changes', () => {
    const event = (id: number, host: string): View['events'][number] => ({
      id,
      atUs: id,
      host,
      event: { type: 'ProcessKilled' },
    });
    const shared = [event(0, 'b1'), event(1, 'b1')];
    const here: View = { ...EMPTY_VIEW, events: [...shared, event(2, 'b2')] };
    const there: View = { ...EMPTY_VIEW, events: [...shared, event(2, 'b3'), event(3, 'b3')] };
    expect(applyDelta(here, diffViews(here, there)).events).toEqual(there.events);
    expect(applyDelta(there, diffViews(there, here)).events).toEqual(here.events);
    expect(diffViews(here, here).events).toBeUndefined();
  });

  test('rebuilds a view from its full delta', () => {
    expect(applyDelta(EMPTY_VIEW, fullViewDelta(TWO))).toEqual(TWO);
  });
});

describe('share', () => {
  test('reuses equal parts, including those nested in changed objects', () => {
    const before = { list: [{ a: 1 }, { a: 2 }], rest: { deep: [1, 2] } };
    const after = share(before, { list: [{ a: 1 }, { a: 3 }], rest: { deep: [1, 2] } });
    expect(after.list[0]).toBe(before.list[0]);
    expect(after.rest).toBe(before.rest);
    expect(after.list[1]).toEqual({ a: 3 });
  });

  test('treats a shorter array or a missing key as a change', () => {
    const before = { list: [1, 2], maybe: { x: 1 } as { x: number; y?: number } };
    expect(share(before, { list: [1], maybe: { x: 1 } }).list).toEqual([1]);
    expect(share({ x: 1, y: 2 }, { x: 1 })).toEqual({ x: 1 });
  });
});
