import type { PermittedLoss } from '../engine/invariants/invariant.ts';
import { plainName } from '../engine/invariants/topic-identities.ts';
import type { EventView, LossView } from './view.ts';
import { parsePartitionName } from '../engine/kernel/partition-name.ts';

const NO_LOSSES: readonly LossView[] = [];

/** Returns the lost acknowledged records, grouped by partition. */
export function lossesOf(lost: readonly PermittedLoss[], events: readonly EventView[]): readonly LossView[] {
  if (lost.length === 0) return NO_LOSSES;
  const rows = new Map<string, LossView>();
  for (const { at, partition, fromOffset, recordCount } of withoutDeletedTopics(lost, events)) {
    const key = plainName(partition);
    const before = rows.get(key) ?? { fromOffset, recordCount: 0, atUs: 0 };
    rows.set(key, {
      key,
      fromOffset: Math.min(before.fromOffset, fromOffset),
      recordCount: before.recordCount + recordCount,
      atUs: Math.max(before.atUs, at.atUs),
    });
  }
  return [...rows.values()];
}

/** Drops the losses of deleted topics, so that they are not attributed to a new topic with the same name. */
export function withoutDeletedTopics(
  lost: readonly PermittedLoss[],
  events: readonly EventView[],
): readonly PermittedLoss[] {
  const deletedAtUs = new Map<string, number>();
  for (const { event, atUs } of events) if (event.type === 'TopicDeleted') deletedAtUs.set(event.topic, atUs);
  return lost.filter(({ at, partition, recordCount }) => {
    const key = plainName(partition);
    return recordCount > 0 && at.atUs > (deletedAtUs.get(parsePartitionName(key).topic) ?? -1);
  });
}
