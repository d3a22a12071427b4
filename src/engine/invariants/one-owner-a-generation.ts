import type { TraceRecord } from '../machine/contract.ts';
import { losesGroups } from './groups-outlive-coordinators.ts';
import type { CheckerState, EventOf, Invariant } from './invariant.ts';

/** Matches the UUID that the coordinator appends to a client id or instance id, as in `consumer-1-6f9619ff-...`. */
const ADDED_BY_COORDINATOR = /-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** A member and its client. In a KIP-848 group, only the client identifies a static member across its restarts. */
interface Owner {
  readonly memberId: string;
  readonly member: string;
  readonly client: string;
}

/**
 * Checks that no two members own a partition in the same generation. A static member that returns with a new member id
 * counts as the same member. The coordinator must also reject commits from an earlier generation and, under KIP-848, must
 * not assign a partition that another member has yet to revoke.
 */
export function oneOwnerAGeneration(): Invariant {
  const groups = new Map<string, { generation: number; readonly owners: Map<string, Owner> }>();
  const coordinators = new Map<number, Map<string, CoordinatedGroup>>();
  /** The members that joined as new ones, and so did not take over from a static member. */
  const added = new Set<string>();
  return {
    id: 'one-owner-a-generation',
    events: [
      'GroupDeleted',
      'GroupConverted',
      'OffsetsRemoved',
      'BecameLeader',
      'PartitionsAssigned',
      'CoordinatorLoaded',
      'GroupAssigned',
      'GroupEmptied',
      'GroupMemberAdded',
      'GroupMemberReconciled',
      'GroupMemberRemoved',
      'OffsetsCommitted',
    ],
    onTrace(record, checkerState) {
      const { event } = record;
      if (resetsGroups(checkerState, event)) groups.clear();
      if (event.type === 'GroupConverted') groups.delete(event.groupId);
      if (event.type === 'CoordinatorLoaded') coordinators.delete(event.brokerId);
      if (event.type === 'GroupMemberAdded') added.add(event.memberId);
      if ('groupId' in event) {
        const coordinated = coordinators.get(event.brokerId) ?? new Map<string, CoordinatedGroup>();
        coordinators.set(event.brokerId, coordinated);
        const detail = checkCoordinator(coordinated, event);
        if (detail !== null)
          checkerState.violations.push({ invariant: 'one-owner-a-generation', at: record.id, detail });
      }
      if (event.type !== 'PartitionsAssigned') return;
      const { group, generation, client, memberId, partitions } = event;
      const known = groups.get(group);
      // Ignore a late assignment for an older generation.
      if (known !== undefined && generation < known.generation) return;
      const owners = known?.generation === generation ? known.owners : new Map<string, Owner>();
      groups.set(group, { generation, owners });
      const member = memberId.replace(ADDED_BY_COORDINATOR, '');
      for (const partition of partitions) {
        const owner = owners.get(partition);
        owners.set(partition, { memberId, member, client });
        if (owner === undefined || owner.client === client) continue;
        // The ids of dynamic members have the same prefix if their clients share a `client.id`.
        if (owner.member === member && !(added.has(memberId) && added.has(owner.memberId))) continue;
        checkerState.violations.push({
          invariant: 'one-owner-a-generation',
          at: record.id,
          detail: `${owner.member} and ${member} both have ${partition} in generation ${generation} of group ${group}`,
        });
      }
    },
  };
}

/** What one coordinator has decided about a group since it loaded it. */
interface CoordinatedGroup {
  generationId: number;
  /** The partitions that each member owns or has yet to revoke, by member id. */
  readonly owned: Map<string, EventOf<'GroupMemberReconciled'>>;
}

function checkCoordinator(
  groups: Map<string, CoordinatedGroup>,
  event: Extract<TraceRecord['event'], { readonly groupId: string }>,
): string | null {
  const group: CoordinatedGroup = groups.get(event.groupId) ?? { generationId: -1, owned: new Map() };
  groups.set(event.groupId, group);
  if (event.type === 'GroupDeleted' || event.type === 'GroupEmptied' || event.type === 'GroupConverted')
    groups.delete(event.groupId);
  else if (event.type === 'GroupAssigned') group.generationId = event.generationId;
  else if (event.type === 'GroupMemberRemoved') group.owned.delete(event.memberId);
  else if (event.type === 'GroupMemberReconciled') return checkOwners(group, event);
  // Kafka treats every negative generation as none.
  else if (
    event.type === 'OffsetsCommitted' &&
    event.memberId !== '' &&
    Math.max(-1, event.generationId) < group.generationId
  )
    return `group ${event.groupId} accepted a commit of generation ${event.generationId} in generation ${group.generationId}`;
  return null;
}

function checkOwners(group: CoordinatedGroup, event: EventOf<'GroupMemberReconciled'>): string | null {
  group.generationId = -1;
  for (const { memberId, instanceId } of group.owned.values())
    if (instanceId !== null && instanceId === event.instanceId) group.owned.delete(memberId);
  group.owned.set(event.memberId, event);
  for (const { memberId, clientId, partitions, revoking } of group.owned.values()) {
    if (memberId === event.memberId) continue;
    const shared = event.partitions.find((one) => partitions.includes(one) || revoking.includes(one));
    if (shared !== undefined)
      return `group ${event.groupId} gave ${shared} to ${event.clientId} before ${clientId} revoked it`;
  }
  return null;
}

/** Returns whether an event deletes or loses a group's generations and offsets. */
export function resetsGroups(checkerState: CheckerState, event: TraceRecord['event']): boolean {
  return event.type === 'GroupDeleted' || event.type === 'OffsetsRemoved' || losesGroups(checkerState, event);
}
