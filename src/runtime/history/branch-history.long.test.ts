import { describe, expect, test } from 'vitest';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { checkpointWorld, issueCommand, traceHash } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { codecs } from '../compression/loaded-codecs.ts';
import { BranchHistory } from './branch-history.ts';
import { CHECKPOINT_LIMITS, newCheckpoints } from './checkpoints.ts';

const SECOND_US = 1_000_000;

describe('branch history', () => {
  const line = new BranchHistory(newWorld(firstLook, 7, { codecs }));
  const records: TraceRecord[] = [];
  const hashes = new Map<number, string>();
  for (let s = 0; s <= 40; s++) {
    line.run(s * SECOND_US, { trace: (record) => records.push(record) });
    hashes.set(s, traceHash(line.world));
    if (s === 23) issueCommand(line.world, { type: 'killProcess', machine: 'b1' });
    if (s === 25) issueCommand(line.world, { type: 'addBroker', brokerId: 4 });
  }
  const atHead = traceHash(line.world);

  test('restores past times exactly in any order without moving the head', () => {
    for (const s of [3, 24, 23, 22, 31, 40, 39, 0, 26, 25])
      expect([s, traceHash(line.worldAt(s * SECOND_US))]).toEqual([s, hashes.get(s)]);
    expect(line.world.nowUs).toBe(40 * SECOND_US);
    expect(traceHash(line.world)).toBe(atHead);
  });

  test('emits only the events of the replayed interval', () => {
    const again: TraceRecord[] = [];
    const world = line.replay(21 * SECOND_US, 33 * SECOND_US, { trace: (record) => again.push(record) });
    expect(again).toEqual(
      records.filter((record) => record.id.atUs >= 21 * SECOND_US && record.id.atUs < 33 * SECOND_US),
    );
    expect(again.some((record) => record.event.type === 'ProcessKilled')).toBe(true);
    expect(traceHash(world)).toBe(hashes.get(33));
  });

  test('restores past times after checkpoints are evicted, with commands in the gaps', () => {
    const made = newWorld(firstLook, 7, { codecs });
    const thinned = new BranchHistory(
      made,
      newCheckpoints(made, { ...CHECKPOINT_LIMITS, everySteps: 100, everyUs: SECOND_US, bytes: 1_000_000 }),
    );
    for (const { atUs, command } of line.world.commands) {
      thinned.run(atUs, {});
      issueCommand(thinned.world, command);
    }
    thinned.run(40 * SECOND_US, {});
    expect(thinned.checkpoints.kept.length).toBeLessThan(8);
    expect(thinned.checkpoints.kept.filter(({ atUs }) => atUs >= 23 * SECOND_US && atUs <= 25 * SECOND_US)).toEqual([]);
    for (const s of [39, 26, 25, 24, 23, 12, 33]) {
      thinned.clearSeekCache();
      expect([s, traceHash(thinned.worldAt(s * SECOND_US))]).toEqual([s, hashes.get(s)]);
    }
  });

  test('throws if a replay diverges from the original run', () => {
    const corrupted = new BranchHistory(newWorld(firstLook, 7, { codecs }), {
      kept: [],
      denseFromUs: 0,
      limits: { ...CHECKPOINT_LIMITS, everySteps: 100, everyUs: 1_000_000, bytes: Infinity },
    });
    corrupted.checkpoints.kept.push(checkpointWorld(corrupted.world));
    corrupted.run(12 * SECOND_US, {});
    corrupted.worldAt(5 * SECOND_US);
    for (const s of [6, 7, 8]) corrupted.worldAt(s * SECOND_US + 1);
    const runner = corrupted.worldAt(9 * SECOND_US + 1).runners[3];
    if (runner === undefined) throw new Error('a machine expected');
    runner.state = { ...runner.state, lanes: { a: 1, b: 2 } };
    expect(() => corrupted.worldAt(10 * SECOND_US + 1)).toThrow(
      /the past to come out as it was at \d+ µs; it differs in b1/,
    );
  });

  test('adds dense checkpoints while seeking, so that stepping back is cheap', () => {
    const far = new BranchHistory(newWorld(firstLook, 7, { codecs }), {
      kept: [],
      denseFromUs: 0,
      limits: { ...CHECKPOINT_LIMITS, everySteps: Infinity, everyUs: Infinity, bytes: Infinity },
    });
    far.checkpoints.kept.push(checkpointWorld(far.world));
    far.run(40 * SECOND_US, {});
    expect(far.stepsTo(38 * SECOND_US)).toBeGreaterThan(1200);
    far.worldAt(39 * SECOND_US);
    for (const s of [38, 27, 12]) expect(far.stepsTo(s * SECOND_US)).toBeLessThan(400);
    far.clearSeekCache();
    expect(far.stepsTo(38 * SECOND_US)).toBeGreaterThan(1200);
  });
});
