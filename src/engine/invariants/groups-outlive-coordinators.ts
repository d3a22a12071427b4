import type { TraceRecord } from '../machine/contract.ts';
import type { CheckerState, EventOf, Invariant } from './invariant.ts';
import { javaHashCode, kafkaAbs } from '../protocol/murmur2.ts';
import { exempt } from './exemptions.ts';
import { exemptShortLeader } from './client-view.ts';

interface KnownGroup {
  generationId: number;
  /** Partitions with a committed offset. */
  readonly partitions: Set<string>;
}

/**
 * Checks that a new coordinator has every committed offset and at least the generation sent to members, because both
 * were in the log before any client saw them.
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
    events: [
      'GroupDeleted',
      'GroupConverted',
      'OffsetsRemoved',
      'BecameLeader',
      'GroupAssigned',
      'OffsetsCommitted',
      'GroupLoaded',
    ],
    onTrace(record, checkerState) {
      const { event } = record;
      if (losesGroups(checkerState, event)) groups.clear();
      switch (event.type) {
        case 'GroupAssigned':
          known(event.groupId).generationId = event.generationId;
          return;
        case 'GroupConverted':
          if (event.memberCount === 0) known(event.groupId).generationId = 0;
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
          if (exempt(checkerState, { 'deposed-coordinator': isDeposedCoordinator(checkerState, event) })) return;
          const lost =
            missing.length > 0
              ? `without offsets of ${missing.join(', ')}`
              : `in generation ${event.generationId}, after ${group.generationId}`;
          checkerState.violations.push({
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

/** Returns whether the group's partition has another leader, as it may while a broker is paused during loading. */
function isDeposedCoordinator({ states }: CheckerState, { groupId, brokerId }: EventOf<'GroupLoaded'>): boolean {
  const partitionCount = [...states.partitions.keys()].filter((key) => key.startsWith('__consumer_offsets-')).length;
  const state = states.partitions.get(`__consumer_offsets-${kafkaAbs(javaHashCode(groupId)) % partitionCount}`);
  return state !== undefined && state.leader !== brokerId;
}

/**
 * Returns whether a new `__consumer_offsets` leader lacks committed records after a power cut or unclean election,
 * which loses group state too.
 */
export function losesGroups(checkerState: CheckerState, event: TraceRecord['event']): boolean {
  if (event.type !== 'BecameLeader' || !event.topic.startsWith('__consumer_offsets')) return false;
  return exemptShortLeader(checkerState, event);
}
