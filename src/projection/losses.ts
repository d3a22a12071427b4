import type { Forfeit } from '../engine/invariants/invariant.ts';
import { plainName } from '../engine/invariants/own-topics.ts';
import type { EventView, LossView } from './view.ts';

const NO_LOSSES: readonly LossView[] = [];

/** Acknowledged records that are gone, by partition. Those of a deleted topic are not held against a new one of its name. */
export function lossesOf(lost: readonly Forfeit[], events: readonly EventView[]): readonly LossView[] {
  if (lost.length === 0) return NO_LOSSES;
  const deletedAtUs = new Map<string, number>();
  for (const { event, atUs } of events) if (event.type === 'TopicDeleted') deletedAtUs.set(event.topic, atUs);
  const rows = new Map<string, LossView>();
  for (const { at, partition, fromOffset, recordCount } of lost) {
    const key = plainName(partition);
    if (recordCount === 0 || at.atUs <= (deletedAtUs.get(key.slice(0, key.lastIndexOf('-'))) ?? -1)) continue;
    const before = rows.get(key) ?? { fromOffset, recordCount: 0 };
    rows.set(key, { key, fromOffset: Math.min(before.fromOffset, fromOffset), recordCount: before.recordCount + recordCount });
  }
  return [...rows.values()];
}
