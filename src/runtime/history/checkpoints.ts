import type { InstantUs } from '../../engine/kernel/units.ts';
import { checkpointWorld, type WorldCheckpoint } from '../../engine/world/world.ts';
import type { World } from '../../engine/world/world-state.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';

/**
 * The checkpoints of a branch, oldest first, beginning at the start of the branch. They share unchanged state, so each
 * costs only the changes since the previous one.
 */
export interface Checkpoints {
  readonly kept: WorldCheckpoint[];
  readonly limits: CheckpointLimits;
  /**
   * Before this time only the step count triggers checkpoints, because extra ones would slow down the initial replay.
   */
  readonly denseFromUs: InstantUs;
}

export interface CheckpointLimits {
  /** A checkpoint is taken after this many steps or this much virtual time. */
  readonly everySteps: number;
  readonly everyUs: number;
  /** Beyond this count, each new checkpoint evicts one, unless that would leave a gap longer than `gapSteps`. */
  readonly count: number;
  readonly gapSteps: number;
  /** The memory limit. Beyond it, older checkpoints are evicted in preference to newer ones. */
  readonly bytes: number;
}

/**
 * The default scenario reaches the count after nine minutes, and has about 190 checkpoints after an hour. Replaying
 * the gap is most of the time that a seek takes.
 */
export const CHECKPOINT_LIMITS: CheckpointLimits = {
  everySteps: 1500,
  everyUs: 10_000_000,
  count: 56,
  gapSteps: 1500,
  bytes: 120_000_000,
};

/**
 * The memory that a checkpoint retains exclusively, per machine and per replica. It was measured with widely spaced
 * checkpoints; closer ones use less.
 */
const BYTES_PER_MACHINE = 11_000;
const BYTES_PER_REPLICA = 18_000;

/** How far back the timeline reaches when a branch is first shown. */
const RECENT_HISTORY_US = 60_000_000;

/**
 * The number of recent checkpoints that are exempt from eviction by count, since users mostly step back within the last
 * minute.
 */
const RECENT_CHECKPOINTS = 7;

/** Creates the checkpoint list. `shownUs` is the time at which the branch will first be displayed. */
export function newCheckpoints(
  start: World,
  limits: CheckpointLimits = CHECKPOINT_LIMITS,
  shownUs: InstantUs = 0,
): Checkpoints {
  return { kept: [checkpointWorld(start)], limits, denseFromUs: shownUs - RECENT_HISTORY_US };
}

/** Takes a checkpoint if one is due. */
export function checkpointIfDue(checkpoints: Checkpoints, world: World): void {
  const { kept: retained, limits, denseFromUs } = checkpoints;
  const last = retained[retained.length - 1];
  const everyUs = world.nowUs < denseFromUs ? Infinity : limits.everyUs;
  if (last !== undefined && world.stepCount - last.stepCount < limits.everySteps && world.nowUs - last.atUs < everyUs)
    return;
  retained.push(checkpointWorld(world));
  const spare =
    retained.length > limits.count ? evictionCandidate(retained, limits.gapSteps, RECENT_CHECKPOINTS) : null;
  if (spare !== null) retained.splice(spare, 1);
  evictToFit(checkpoints, limits.bytes);
}

/** Evicts checkpoints until the rest fit in `bytes`. */
export function evictToFit(checkpoints: Checkpoints, bytes: number): void {
  const { kept: retained } = checkpoints;
  while (retained.length > 2 && estimateCheckpointBytes(checkpoints) > bytes)
    retained.splice(evictionCandidate(retained, Infinity, 1) ?? 1, 1);
}

/** Returns the latest checkpoint at or before `atUs`. */
export function checkpointBefore({ kept: retained }: Checkpoints, atUs: InstantUs): WorldCheckpoint | null {
  let low = 0;
  let high = retained.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((retained[middle]?.atUs ?? Infinity) <= atUs) low = middle + 1;
    else high = middle;
  }
  return retained[low - 1] ?? null;
}

/** Estimates the memory use of the checkpoints. */
export function estimateCheckpointBytes({ kept: retained }: Checkpoints): number {
  const latest = retained[retained.length - 1];
  if (latest === undefined) return 0;
  let replicas = 0;
  for (const { state } of latest.runners) replicas += brokerInProcess(state.process.state)?.partitions.size ?? 0;
  return retained.length * (latest.runners.length * BYTES_PER_MACHINE + replicas * BYTES_PER_REPLICA);
}

/** Returns the longest interval between two checkpoints. */
export function longestGapUs({ kept: retained }: Checkpoints): number {
  let longest = 0;
  for (let i = 1; i < retained.length; i++)
    longest = Math.max(longest, (retained[i]?.atUs ?? 0) - (retained[i - 1]?.atUs ?? 0));
  return longest;
}

/**
 * Returns the index of the checkpoint whose removal leaves the smallest gap relative to its age. The last `spared` are
 * exempt. Returns null if every candidate would leave a gap longer than `gapSteps`.
 */
function evictionCandidate(retained: readonly WorldCheckpoint[], gapSteps: number, spared: number): number | null {
  const head = retained[retained.length - 1]?.stepCount ?? 0;
  let min: number | null = null;
  let leastCost = Infinity;
  for (let i = 1; i < retained.length - spared; i++) {
    const gap = (retained[i + 1]?.stepCount ?? 0) - (retained[i - 1]?.stepCount ?? 0);
    const cost = gap / (head - (retained[i]?.stepCount ?? 0) + 1);
    if (gap > gapSteps || cost >= leastCost) continue;
    min = i;
    leastCost = cost;
  }
  return min;
}
