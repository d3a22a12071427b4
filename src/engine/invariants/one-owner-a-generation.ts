import type { TraceRecord } from '../machine/contract.ts';
import { losesGroups } from './groups-outlive-coordinators.ts';
import type { CheckerState, Invariant } from './invariant.ts';

/** Matches the UUID that the coordinator appends to a client id or instance id, as in `consumer-1-6f9619ff-...`. */
const ADDED_BY_COORDINATOR = /-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/**
 * Checks that no two members own a partition in the same generation. A static member that returns with a new member id
 * counts as the same member.
 */
export function oneOwnerAGeneration(): Invariant {
  const groups = new Map<string, { generation: number; readonly owners: Map<string, string> }>();
  return {
    id: 'one-owner-a-generation',
    events: ['GroupDeleted', 'OffsetsRemoved', 'BecameLeader', 'PartitionsAssigned'],
    onTrace(record, checkerState) {
      const { event } = record;
      if (resetsGroups(checkerState, event)) groups.clear();
      if (event.type !== 'PartitionsAssigned') return;
      const { group, generation, memberId, partitions } = event;
      const known = groups.get(group);
      // Ignore a late assignment for an older generation.
      if (known !== undefined && generation < known.generation) return;
      const owners = known?.generation === generation ? known.owners : new Map<string, string>();
      groups.set(group, { generation, owners });
      const member = memberId.replace(ADDED_BY_COORDINATOR, '');
      for (const partition of partitions) {
        const owner = owners.get(partition) ?? member;
        owners.set(partition, member);
        if (owner === member) continue;
        checkerState.violations.push({
          invariant: 'one-owner-a-generation',
          at: record.id,
          detail: `${owner} and ${member} both have ${partition} in generation ${generation} of group ${group}`,
        });
      }
    },
  };
}

/** Returns whether an event deletes or loses a group's generations and offsets. */
export function resetsGroups(checkerState: CheckerState, event: TraceRecord['event']): boolean {
  return event.type === 'GroupDeleted' || event.type === 'OffsetsRemoved' || losesGroups(checkerState, event);
}
