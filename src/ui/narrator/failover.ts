import { partitionOf } from '../../projection/narration/event-subject.ts';
import type { LostLeader } from '../../projection/narration/for-focus.ts';
import { registeredBroker } from '../../projection/narration/format.ts';
import type { EventView } from '../../projection/view.ts';
import { isAlike } from '../../projection/story/narration/headline.ts';
import type { NarratorInput } from './select-event.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { diagnosisOf } from '../../projection/diagnosis/diagnose.ts';

/** Returns the lost leader if the event takes down the focused partition's registered leader, otherwise null. */
export function lostLeaderOf(entry: EventView, { events, cluster, focus }: NarratorInput): LostLeader | null {
  if (!isCrash(entry)) return null;
  const { id, host } = entry;
  const brokerId = brokerIdOf(cluster.run.servers, host);
  const row = cluster.partitions.find(({ key }) => key === focus);
  if (brokerId === null || row?.leader !== brokerId) return null;
  const last = events.findLast(
    (one) => one.id < id && one.host === host && (hasEnded(one) || one.event.type === 'ProcessStarting'),
  );
  if (last !== undefined && hasEnded(last)) return null;
  const producer = cluster.producers.find(
    ({ process, topic, waitsFor }) => process === 'running' && topic === row.topic && waitsFor.includes(brokerId),
  );
  return { key: row.key, producer: producer?.name ?? null };
}

/** Among brokers that fail together, prefers the focused partition's leader. */
export function leaderFirst(latest: EventView | null, now: NarratorInput): EventView | null {
  if (latest === null || !isCrash(latest)) return latest;
  return now.events.findLast((entry) => isAlike(entry, latest) && lostLeaderOf(entry, now) !== null) ?? latest;
}

function isCrash({ event }: EventView): boolean {
  return event.type === 'ProcessKilled' || event.type === 'PoweredOff';
}

function hasEnded(entry: EventView): boolean {
  return isCrash(entry) || entry.event.type === 'ProcessExited';
}

/**
 * Returns whether a leaderless state is transient because a successor is available. The election is narrated instead.
 */
export function isTransient(entry: EventView, { cluster }: NarratorInput): boolean {
  if (entry.event.type !== 'LeaderElected' || entry.event.leader >= 0) return false;
  const partition = cluster.partitions.find(({ key }) => key === partitionOf(entry));
  if (partition === undefined) return false;
  const diagnosis = diagnosisOf(partition, cluster);
  return (
    diagnosis.kind !== 'unavailable' || (diagnosis.candidates.length > 0 && diagnosis.awaits !== 'preferredElection')
  );
}

/**
 * Returns the first unread key event for the focused partition: its leader's failure, the latest session expiry of one
 * of its brokers, its latest election, or the latest ISR change since then.
 */
export function nextKeyEvent(unread: readonly EventView[], now: NarratorInput): EventView | undefined {
  const replicas = now.cluster.partitions.find(({ key }) => key === now.focus)?.replicas ?? [];
  const own = unread.filter((entry) => partitionOf(entry) === now.focus && !isTransient(entry, now));
  const turns = [
    unread.findLast((entry) => lostLeaderOf(entry, now) !== null),
    unread.findLast(({ event }) =>
      event.type === 'BrokerSessionExpired'
        ? replicas.includes(event.brokerId)
        : event.type === 'ZooKeeperSessionClosed' && replicas.some((id) => id === registeredBroker(event)),
    ),
    own.findLast(({ event }) => event.type === 'LeaderElected') ??
      own.findLast(({ event }) => event.type === 'IsrChanged'),
  ];
  return unread.find((entry) => turns.includes(entry));
}
