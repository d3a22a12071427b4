import type { Timer } from './control-plane.ts';
import type { Point, Replay } from './replay.ts';
import { type TimelineLine, dataOf, isRecord, targetsBroker, isCrash, targetId } from './timeline.ts';
import { latestBefore, withinRange, withinTolerance, ISR_SHRINK_TOLERANCE_MS } from './timing.ts';

const MAX_CONTROLLED_SHUTDOWN_MS = 5000;
const MAX_UNFENCING_MS = 3000;
/** A controller registers once it has started and found the leader. A real one needs most of that time to load its classes. */
const MAX_CONTROLLER_START_MS = 4000;
/** The time that a record takes to be written and committed. */
const COMMIT_MS = 200;

/** Returns the timer behind a metadata record, or null if it follows directly from what came before it. */
export function recordTimer(replay: Replay, point: Point): Timer | null {
  const { line } = point;
  if (line.event !== 'record') return null;
  const { brokerId, fenced, isr } = dataOf(line);
  if (Array.isArray(isr)) return shrinkTimer(replay, point, isr);
  if (isRecord(line, 'REGISTER_CONTROLLER_RECORD')) {
    const start = latestBefore(replay, point, (other) => other.event === 'start' || isRecord(other, 'LEADER_CHANGE'));
    return withinRange(start, 0, MAX_CONTROLLER_START_MS);
  }
  if (typeof brokerId !== 'number') return null;
  const isOwn = (other: TimelineLine): boolean => other.event === 'record' && dataOf(other)['brokerId'] === brokerId;
  const isRegistration = isRecord(line, 'REGISTER_BROKER_RECORD');
  if (fenced !== 1 && !isRegistration) {
    const registration = latestBefore(
      replay,
      point,
      (other) => isOwn(other) && isRecord(other, 'REGISTER_BROKER_RECORD'),
    );
    return withinRange(registration, 0, MAX_UNFENCING_MS);
  }
  // A session starts with the last heartbeat, the fencing after a controlled shutdown, or a new active controller.
  const cause = latestBefore(
    replay,
    point,
    (other) =>
      (other.event === 'signal' && targetsBroker(other, brokerId)) ||
      (isOwn(other) && dataOf(other)['fenced'] === 1) ||
      isRecord(other, 'LEADER_CHANGE'),
  );
  if (cause === undefined) return null;
  const configs = replay.cluster.world.scenario.cluster.brokerConfigs;
  const sessionMs = Number(configs['broker.session.timeout.ms'] ?? 9000);
  const heartbeatMs = Number(configs['broker.heartbeat.interval.ms'] ?? 2000);
  // A refused registration is repeated at the heartbeat interval.
  if (isRegistration) return withinRange(cause, 0, (isOwn(cause.line) ? 0 : sessionMs) + heartbeatMs + COMMIT_MS);
  if (cause.line.fields['signal'] === 'TERM') return withinRange(cause, 0, MAX_CONTROLLED_SHUTDOWN_MS);
  // The controller looks for expired sessions eight times per session timeout.
  return withinRange(
    cause,
    sessionMs - (isCrash(cause.line) ? heartbeatMs : 0) - COMMIT_MS,
    (sessionMs * 9) / 8 + COMMIT_MS,
  );
}

/** Returns the timer of an ISR change that a leader requested because a stopped follower had fallen behind. */
function shrinkTimer(replay: Replay, point: Point, isr: readonly unknown[]): Timer | null {
  const { line } = point;
  if (replay.timeline.some((other) => other.fields['batch'] === line.fields['batch'] && 'brokerId' in dataOf(other)))
    return null;
  const cause = latestBefore(replay, point, (other) => other.event === 'signal' || other.event === 'start');
  return cause !== undefined && isCrash(cause.line) && !isr.includes(targetId(cause.line))
    ? withinTolerance(cause, ISR_SHRINK_TOLERANCE_MS)
    : null;
}
