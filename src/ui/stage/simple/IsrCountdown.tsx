import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { diagnosisOf } from '../../../projection/diagnosis/diagnose.ts';
import type { IsrDeadline } from '../../../projection/focus/focus-view.ts';
import { brokerById, partitionsByKey, replicaOn } from '../../../projection/lookup.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { SessionRing } from './ControllerStrip.tsx';
import { isSessionHealthy } from './session-status.ts';

const SECOND_US = 1_000_000;

/**
 * Returns a follower's deadline in the partition in focus, if the leader can enforce it. A follower without heartbeats has
 * the countdown of its session instead, unless that ends later.
 */
export function isrDeadlineOf(
  { view, focus }: PlaygroundState,
  key: string,
  brokerId: number,
): IsrDeadline | undefined {
  const deadline = focus?.key === key ? focus.isrDeadlines.find((one) => one.brokerId === brokerId) : undefined;
  if (deadline === undefined) return undefined;
  const [partition, broker] = [partitionsByKey(view.partitions).get(key), brokerById(view, brokerId)];
  if (partition?.isr.includes(brokerId) !== true || broker === undefined) return undefined;
  const diagnosis = diagnosisOf(partition, view);
  const canShrink = diagnosis.kind !== 'unavailable' && diagnosis.isrBlockedBy === null;
  const isAlive = broker.process === 'running' || broker.process === 'paused';
  const isFollowing = isAlive && replicaOn(broker, key)?.role === 'follower';
  const sessionEndUs = focus?.sessions.find((one) => one.brokerId === brokerId)?.atUs ?? 0;
  const comesFirst = isSessionHealthy(view, broker) || (deadline.timer?.atUs ?? Infinity) < sessionEndUs;
  return canShrink && isFollowing && comesFirst ? deadline : undefined;
}

interface CountdownProps {
  readonly timer: NonNullable<IsrDeadline['timer']>;
  /** How much of the text fits. */
  readonly length: 'long' | 'short' | 'none';
}

/** Counts down to the leader's request to remove a follower from the ISR. */
export function IsrCountdown({ timer, length }: CountdownProps) {
  const { isrCountdown } = useStrings().stage.simple;
  const seconds = usePlayground(({ view }) => Math.max(1, Math.ceil((timer.atUs - view.nowUs) / SECOND_US)));
  return (
    <span className="isr-countdown" role="timer" aria-label={isrCountdown.long(seconds)} title={isrCountdown.hint}>
      <SessionRing session={timer} />
      {length === 'none' ? null : <span>{isrCountdown[length](seconds)}</span>}
    </span>
  );
}
