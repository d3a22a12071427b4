import type { ControlPlaneWatcher, Timer } from './control-plane.ts';
import type { Point, Replay } from './replay.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { TimelineLine } from './timeline.ts';

/** The tolerance for delays that no timer explains. All tolerances come from the READMEs of the recordings. */
export const TOLERANCE_MS = 1500;
/** A leader shrinks the ISR after the lag time plus up to half of it. */
export const ISR_SHRINK_TOLERANCE_MS = 5000;
/** How long after its recorded time a result is still awaited. It exceeds every tolerance. */
export const WAIT_LIMIT_MS = 10_000;
/** Results that were recorded this close together can have the same cause in either order. */
export const SIMULTANEOUS_MS = 200;

export function withinTolerance(cause: Point | undefined, toleranceMs: number): Timer {
  return { cause, agrees: (recordedMs, playedMs) => Math.abs(recordedMs - playedMs) <= toleranceMs };
}

/** Returns a timer whose delay can be anywhere in a range, both in the recording and in the replay. */
export function withinRange(cause: Point | undefined, minMs: number, maxMs: number): Timer {
  return { cause, agrees: (...delays) => delays.every((ms) => ms >= minMs && ms <= maxMs) };
}

/**
 * Checks the time of every result. Its delay must agree either as its timer allows, or within the general tolerance
 * when measured from the latest action, from a result since then, or from a simultaneous timeout.
 */
export function checkTimes(replay: Replay, watcher: ControlPlaneWatcher): void {
  const { points } = replay;
  const timed = points.filter((point) => point.kind === 'result' && agrees(point, watcher.timerOf(point)));
  for (const [index, point] of points.entries()) {
    if (point.kind === 'action' || timed.includes(point)) continue;
    const actionIndex = points.findLastIndex((other, i) => i < index && other.kind === 'action');
    if (actionIndex < 0) continue;
    const causes = [
      ...points.slice(actionIndex, index),
      ...timed.filter((other) => Math.abs(other.recordedMs - point.recordedMs) <= SIMULTANEOUS_MS),
    ];
    if (causes.some((cause) => agrees(point, withinTolerance(cause, TOLERANCE_MS)))) continue;
    const cause = watcher.timerOf(point)?.cause ?? required(causes[0], 'an action');
    replay.check(
      point.line,
      `came ${Math.round(point.playedMs - cause.playedMs)} ms after line ${cause.line.line}, but ${point.recordedMs - cause.recordedMs} ms in the recording`,
    );
  }
}

function agrees(point: Point, timer: Timer | null): boolean {
  if (timer?.cause === undefined) return false;
  return timer.agrees(point.recordedMs - timer.cause.recordedMs, point.playedMs - timer.cause.playedMs);
}

/** Returns the latest point before `point` whose line matches. */
export function latestBefore(
  replay: Replay,
  point: Point,
  matches: (line: TimelineLine) => boolean,
): Point | undefined {
  return replay.points.slice(0, replay.points.indexOf(point)).findLast(({ line }) => matches(line));
}
