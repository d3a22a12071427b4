import type { InstantUs } from '../../engine/kernel/units.ts';
import type { PacePlan, PaceSegment } from './pace-plan.ts';

/** How playback follows a plan. */
export interface Pace extends PacePlan {
  /** The limit on the speed of a wait. A limit of 1 or less means that Auto only slows down. */
  readonly maxSpeed: number;
}

/** Returns the segment that changes the speed at a time, if there is one. */
export function segmentAt(pace: Pace | null, baseSpeed: number, atUs: InstantUs): PaceSegment | null {
  const segment = pace?.segments.find(({ fromUs, untilUs }) => fromUs <= atUs && atUs < untilUs);
  return pace === null || segment === undefined || speedIn(segment, pace, baseSpeed) === baseSpeed ? null : segment;
}

/** Returns the virtual time after playing for `wallUs`. It has a fraction, because a slow frame can be under 1 µs. */
export function playFor(pace: Pace | null, baseSpeed: number, fromUs: number, wallUs: number): number {
  let [atUs, leftUs] = [fromUs, wallUs];
  const playUntil = (untilUs: number, speed: number): void => {
    if (leftUs <= 0 || untilUs <= atUs) return;
    const neededUs = (untilUs - atUs) / speed;
    atUs = neededUs <= leftUs ? untilUs : atUs + leftUs * speed;
    leftUs -= neededUs;
  };
  if (pace !== null)
    for (const segment of pace.segments) {
      playUntil(segment.fromUs, baseSpeed);
      playUntil(segment.untilUs, speedIn(segment, pace, baseSpeed));
    }
  playUntil(Infinity, baseSpeed);
  return atUs;
}

function speedIn({ speed }: PaceSegment, { maxSpeed }: Pace, baseSpeed: number): number {
  return speed > 1 ? Math.max(baseSpeed, Math.min(speed, maxSpeed)) : Math.min(baseSpeed, speed);
}
