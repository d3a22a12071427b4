import type { InstantUs } from '../../engine/kernel/units.ts';
import { checkpointWorld, type WorldCheckpoint } from '../../engine/world/world.ts';
import type { World } from '../../engine/world/world-state.ts';

/**
 * Moments of a line of commands of which the whole world is kept, oldest first; the first is where the line begins. They share what did not change,
 * so one costs what happened since the one before it.
 */
export interface Moments {
  readonly kept: WorldCheckpoint[];
  readonly limits: KeepingLimits;
  /** Before this, time alone keeps no moment: it is the far past of where the line is first shown, and to keep it slows the way there. */
  readonly closeFromUs: InstantUs;
}

export interface KeepingLimits {
  /** A moment is kept each time so many steps or so much virtual time has passed. */
  readonly everySteps: number;
  readonly everyUs: number;
  /** When there are more, one goes for each that comes, as long as that leaves no gap of more than `gapSteps`. */
  readonly count: number;
  readonly gapSteps: number;
  /** When all of them take more, some go, rather old ones than new ones. */
  readonly bytes: number;
}

/** The default scene has its count after nine minutes, and needs no more for half an hour. A gap is computed again in less than 50 ms. */
export const KEEPING_LIMITS: KeepingLimits = {
  everySteps: 2000,
  everyUs: 10_000_000,
  count: 56,
  gapSteps: 3400,
  bytes: 120_000_000,
};

/** What a kept moment holds on to alone, for each machine and each replica. As measured where moments are many steps apart; closer ones take less. */
const BYTES_A_MACHINE = 11_000;
const BYTES_A_REPLICA = 18_000;

/** As far back from where a line is first shown as its timeline reaches there. */
const NEAR_PAST_US = 60_000_000;

/** Those of the last minute, where people step back. */
const NEAR_MOMENTS = 7;

/** `shownUs`: where the line is run to before anybody looks. */
export function newMoments(start: World, limits: KeepingLimits = KEEPING_LIMITS, shownUs: InstantUs = 0): Moments {
  return { kept: [checkpointWorld(start)], limits, closeFromUs: shownUs - NEAR_PAST_US };
}

/** Keeps the world as it stands when that is due. */
export function keepIfDue(moments: Moments, world: World): void {
  const { kept, limits, closeFromUs } = moments;
  const last = kept[kept.length - 1];
  const everyUs = world.nowUs < closeFromUs ? Infinity : limits.everyUs;
  if (last !== undefined && world.stepCount - last.stepCount < limits.everySteps && world.nowUs - last.atUs < everyUs)
    return;
  kept.push(checkpointWorld(world));
  const spare = kept.length > limits.count ? leastMissed(kept, limits.gapSteps, NEAR_MOMENTS) : null;
  if (spare !== null) kept.splice(spare, 1);
  thin(moments, limits.bytes);
}

/** Lets moments go until the rest takes no more than so many bytes. */
export function thin(moments: Moments, bytes: number): void {
  const { kept } = moments;
  while (kept.length > 2 && bytesOf(moments) > bytes) kept.splice(leastMissed(kept, Infinity, 1) ?? 1, 1);
}

/** The latest kept moment at or before `atUs`. */
export function momentBefore({ kept }: Moments, atUs: InstantUs): WorldCheckpoint | null {
  let low = 0;
  let high = kept.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((kept[middle]?.atUs ?? Infinity) <= atUs) low = middle + 1;
    else high = middle;
  }
  return kept[low - 1] ?? null;
}

/** About what they take. */
export function bytesOf({ kept }: Moments): number {
  const latest = kept[kept.length - 1];
  if (latest === undefined) return 0;
  let replicas = 0;
  for (const { state } of latest.runners)
    if (state.process.state?.kind === 'kafka') replicas += state.process.state.state.broker?.partitions.size ?? 0;
  return kept.length * (latest.runners.length * BYTES_A_MACHINE + replicas * BYTES_A_REPLICA);
}

/** The longest stretch between two of them. */
export function longestGapUs({ kept }: Moments): number {
  let longest = 0;
  for (let i = 1; i < kept.length; i++) longest = Math.max(longest, (kept[i]?.atUs ?? 0) - (kept[i - 1]?.atUs ?? 0));
  return longest;
}

/** Which of them to do without: where the gap is small for its age. The last `spared` stay; null when each other one would leave a gap of more than `gapSteps`. */
function leastMissed(kept: readonly WorldCheckpoint[], gapSteps: number, spared: number): number | null {
  const edge = kept[kept.length - 1]?.stepCount ?? 0;
  let least: number | null = null;
  let leastCost = Infinity;
  for (let i = 1; i < kept.length - spared; i++) {
    const gap = (kept[i + 1]?.stepCount ?? 0) - (kept[i - 1]?.stepCount ?? 0);
    const cost = gap / (edge - (kept[i]?.stepCount ?? 0) + 1);
    if (gap > gapSteps || cost >= leastCost) continue;
    least = i;
    leastCost = cost;
  }
  return least;
}
