import type { TraceRecord } from '../machine/contract.ts';
import type { Ghosts, Invariant } from './invariant.ts';

interface KnownGroup {
  generationId: number;
  /** Partitions with a committed offset. */
  readonly partitions: Set<string>;
}

/**
 * K8: whoever takes over a group has every offset that was committed, and no older generation than members were told of: both stood in the log before anybody
 * heard of them.
 */
export function groupsOutliveCoordinators(): Invariant {
  const groups = new Map<string, KnownGroup>();
  const known = (groupId: string): KnownGroup => {
    const group = groups.get(groupId) ?? { generationId: 0, partitions: new Set() };
    groups.set(groupId, group);
    return group;
  };
  return {
    id: 'groups-outlive-coordinators',
    onTrace(record, ghosts) {
      const { event } = record;
      if (losesGroups(ghosts, event)) groups.clear();
      switch (event.type) {
        case 'GroupAssigned':
          known(event.groupId).generationId = event.generationId;
          return;
        case 'OffsetsCommitted':
          for (const { topic, partition } of event.offsets)
            known(event.groupId).partitions.add(`${topic}-${partition}`);
          return;
        case 'OffsetsRemoved':
          for (const key of event.partitions) known(event.groupId).partitions.delete(key);
          return;
        case 'GroupDeleted':
          groups.delete(event.groupId);
          return;
        case 'GroupLoaded': {
          const group = known(event.groupId);
          const missing = [...group.partitions].filter((key) => event.offsets[key] === undefined);
          if (missing.length === 0 && event.generationId >= group.generationId) return;
          const lost =
            missing.length > 0
              ? `without offsets of ${missing.join(', ')}`
              : `in generation ${event.generationId}, after ${group.generationId}`;
          ghosts.breaches.push({
            invariant: 'groups-outlive-coordinators',
            at: record.id,
            detail: `broker ${event.brokerId} takes over group ${event.groupId} ${lost}`,
          });
          return;
        }
        default:
          return;
      }
    },
  };
}

/** A leader of `__consumer_offsets` without all that was committed there, after power cuts or an unclean election: groups are gone with it, as any records are. */
export function losesGroups(ghosts: Ghosts, event: TraceRecord['event']): boolean {
  if (event.type !== 'BecameLeader' || !event.topic.startsWith('__consumer_offsets')) return false;
  return event.logEndOffset < (ghosts.highWatermarks.get(`${event.topic}-${event.partition}`) ?? 0);
}
