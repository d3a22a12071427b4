import type { Codecs } from '../../kernel/codecs.ts';
import type { PartitionId } from '../../kernel/units.ts';
import { isControlBatch, readRecords } from '../../protocol/record-batch.ts';
import { newConsumerGroup, type ConsumerGroup } from '../groups/consumer-group.ts';
import { applyChange, readChange } from './consumer-group-changes.ts';

/** Rebuilds the KIP-848 groups in a `__consumer_offsets` partition by replaying their changes. */
export function readConsumerGroups(
  batches: readonly Uint8Array[],
  at: { readonly partition: PartitionId; readonly codecs: Codecs },
): readonly ConsumerGroup[] {
  const groups = new Map<string, ConsumerGroup>();
  for (const batch of batches) {
    if (isControlBatch(batch)) continue;
    const read = readRecords(batch, at.codecs);
    if (!read.ok) break;
    for (const { key, value } of read.records) {
      const decoded = key === null ? null : readChange(key, value);
      if (decoded === null) continue;
      const group = { ...(groups.get(decoded.groupId) ?? newConsumerGroup(decoded.groupId, at.partition)) };
      applyChange(group, decoded.change);
      groups.set(decoded.groupId, group);
    }
  }
  // A deleted group has only tombstones, which reset its epoch.
  return [...groups.values()].filter((group) => group.groupEpoch > 0);
}
