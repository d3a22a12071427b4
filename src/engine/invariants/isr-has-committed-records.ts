import { exemptCleaned } from './cleaned-below.ts';
import { partitionKey, type CheckerState, type EventOf, type Invariant } from './invariant.ts';
import { usesLegacyTruncation } from './legacy-truncation.ts';
import { lossCause } from './lost-tails.ts';
import { copyOfBatch, shadowLog, type ShadowBatch } from './shadow-logs.ts';
import { currentTopicName } from './topic-identities.ts';
import { exempt } from './exemptions.ts';

type IsrEvent = EventOf<'IsrChangeRequested' | 'IsrChanged' | 'HighWatermarkAdvanced'>;

/**
 * Checks that a replica has the last committed batch, and by log matching all others, when it joins the ISR and
 * whenever the high watermark advances while it is a member.
 */
export function isrHasCommittedRecords(): Invariant {
  /** The topics that are being deleted, whose replicas remove their logs one after another. */
  const deleted = new Set<string>();
  /** In ZooKeeper mode, a leader stops waiting for a replica that a reassignment removes before it leaves the ISR. */
  const removed = new Map<string, readonly number[]>();
  /**
   * The replicas of each partition's latest reassignment in ZooKeeper mode. A cancellation deletes the others before it bumps
   * the leader epoch, so the leader can still propose one whose last fetch has just arrived.
   */
  const assigned = new Map<string, readonly number[]>();
  const isRemoved = (event: IsrEvent, brokerId: number): boolean =>
    event.type === 'HighWatermarkAdvanced'
      ? removed.get(partitionKey(event))?.includes(brokerId) === true
      : assigned.get(partitionKey(event))?.includes(brokerId) === false;
  return {
    id: 'isr-has-committed-records',
    partitionTables: [removed, assigned],
    trim({ topics }) {
      for (const topic of deleted) if (topics.forgotten.has(topic)) deleted.delete(topic);
    },
    events: [
      'IsrChangeRequested',
      'IsrChanged',
      'HighWatermarkAdvanced',
      'TopicDeletionQueued',
      'TopicDeleted',
      'ReassignmentStarted',
    ],
    onTrace({ id, event }, checkerState) {
      if (event.type === 'TopicDeletionQueued' || event.type === 'TopicDeleted')
        deleted.add(currentTopicName(checkerState, event.topic));
      if (event.type === 'ReassignmentStarted' && !checkerState.isKRaft) {
        const key = partitionKey(event);
        removed.set(key, [...new Set([...(removed.get(key) ?? []), ...event.removing])]);
        assigned.set(key, event.replicas);
      }
      if (event.type !== 'IsrChangeRequested' && event.type !== 'IsrChanged' && event.type !== 'HighWatermarkAdvanced')
        return;
      if ((event.type === 'HighWatermarkAdvanced' && event.role !== 'leader') || deleted.has(event.topic)) return;
      const key = partitionKey(event);
      const state = checkerState.states.partitions.get(key);
      if (state?.leaderEpoch !== event.leaderEpoch) return;
      for (const brokerId of replicasToCheck(event, state.isr)) {
        const batch = missingCommittedBatch(checkerState, event, brokerId);
        if (
          batch === null ||
          exempt(checkerState, {
            'removed-replica': isRemoved(event, brokerId),
            'legacy-truncation': usesLegacyTruncation(checkerState.features),
          })
        )
          continue;
        const membership = event.type === 'HighWatermarkAdvanced' ? 'is in' : 'joins';
        const detail = `${key}: broker ${brokerId} ${membership} the ISR but lacks the committed record at offset ${batch.baseOffset}`;
        checkerState.violations.push({ invariant: 'isr-has-committed-records', at: id, detail });
      }
    },
  };
}

function replicasToCheck(event: IsrEvent, isr: readonly number[]): readonly number[] {
  if (event.type === 'HighWatermarkAdvanced') return isr;
  if (event.type === 'IsrChangeRequested') return event.change === 'expand' ? event.replicas : [];
  // In ZooKeeper mode, the controller may report a change after the leader has made the next one.
  return 'metadataOffset' in event ? event.isr.filter((id) => !event.previousIsr.includes(id)) : [];
}

/** Returns the last committed batch if a replica lacks it and no disk fault explains that, and otherwise null. */
export function missingCommittedBatch(
  checkerState: CheckerState,
  part: { readonly topic: string; readonly partition: number },
  brokerId: number,
): ShadowBatch | null {
  const key = partitionKey(part);
  const batch = checkerState.committed.get(key)?.at(-1);
  if (batch === undefined) return null;
  const log = shadowLog(checkerState.logs, brokerId, part.topic, part.partition);
  if (copyOfBatch(log, batch) !== null || exemptCleaned(checkerState, key, batch.baseOffset)) return null;
  return exempt(checkerState, { 'lost-on-disk': lossCause(checkerState.lostTails, key, brokerId, batch) !== null })
    ? null
    : batch;
}
