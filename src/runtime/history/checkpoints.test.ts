import { describe, expect, test } from 'vitest';
import { newWorld } from '../../engine/world/new-world.ts';
import type { World } from '../../engine/world/world-state.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import {
  CHECKPOINT_LIMITS,
  estimateCheckpointBytes,
  checkpointIfDue,
  checkpointBefore,
  newCheckpoints,
} from './checkpoints.ts';

describe('checkpoints', () => {
  test('stays within the memory limit by thinning old checkpoints, keeping the first and last', () => {
    const made = newWorld(firstLook);
    const world: World = { ...made, runners: made.runners.slice(0, 1) };
    const checkpoints = newCheckpoints(world, {
      ...CHECKPOINT_LIMITS,
      count: Infinity,
      everySteps: 200,
      everyUs: 10_000_000,
      bytes: 600_000,
    });
    for (let s = 1; s <= 3600; s++) {
      Object.assign(world, { nowUs: s * 1_000_000, stepCount: s * 100 });
      checkpointIfDue(checkpoints, world);
      expect(estimateCheckpointBytes(checkpoints)).toBeLessThanOrEqual(600_000);
    }
    const { kept: retained } = checkpoints;
    expect(retained[0]?.atUs).toBe(0);
    expect(retained[retained.length - 1]?.atUs).toBe(3_600_000_000);
    const gaps = retained.slice(1).map((one, i) => one.atUs - (retained[i]?.atUs ?? 0));
    expect(gaps[gaps.length - 1]).toBe(2_000_000);
    expect(Math.max(...gaps)).toBeLessThan(900_000_000);
    expect(retained.filter((one) => one.atUs > 1_800_000_000).length).toBeGreaterThan(retained.length / 2);
    expect(checkpointBefore(checkpoints, 1_234_567_890)).toBe(retained.findLast((one) => one.atUs <= 1_234_567_890));
  });

  test('holds the count constant in a quiet run until the gap limit requires more', () => {
    const world = newWorld(firstLook);
    const checkpoints = newCheckpoints(world);
    const counts: number[] = [];
    for (let s = 1; s <= 7200; s++) {
      Object.assign(world, { nowUs: s * 1_000_000, stepCount: s * 64 });
      checkpointIfDue(checkpoints, world);
      if (s === 600 || s === 900) counts.push(checkpoints.kept.length);
    }
    expect(counts).toEqual([CHECKPOINT_LIMITS.count, CHECKPOINT_LIMITS.count]);
    const gaps = checkpoints.kept.slice(1).map((one, i) => one.stepCount - (checkpoints.kept[i]?.stepCount ?? 0));
    expect(Math.max(...gaps)).toBeLessThanOrEqual(CHECKPOINT_LIMITS.gapSteps);
    expect(checkpoints.kept.slice(-7).map(({ atUs }) => atUs / 1_000_000)).toEqual([
      7140, 7150, 7160, 7170, 7180, 7190, 7200,
    ]);
  });

  test('spaces checkpoints by step count when fast-forwarding, and densely in the last minute', () => {
    const world = newWorld(firstLook);
    const checkpoints = newCheckpoints(
      world,
      { ...CHECKPOINT_LIMITS, everySteps: 2000, everyUs: 10_000_000, bytes: Infinity },
      600_000_000,
    );
    for (let s = 1; s <= 600; s++) {
      Object.assign(world, { nowUs: s * 1_000_000, stepCount: s * 10 });
      checkpointIfDue(checkpoints, world);
    }
    expect(checkpoints.kept.map(({ atUs }) => atUs / 1_000_000)).toEqual([
      0, 200, 400, 540, 550, 560, 570, 580, 590, 600,
    ]);
  });
});
