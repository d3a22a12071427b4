import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { RebalanceMember, RebalanceView } from './panel-view.ts';
import type { ClientsHistory } from './clients-history.ts';

type EventOfType<Type extends TraceRecord['event']['type']> = Extract<TraceRecord['event'], { type: Type }>;

/** Returns a group's latest rebalance, or null if the retained history has none. */
export function rebalanceOf({ groups }: ClientsHistory, groupId: string): RebalanceView | null {
  const own = groups.items.filter(
    ({ event }) => ('groupId' in event && event.groupId === groupId) || ('group' in event && event.group === groupId),
  );
  const at = own.findLastIndex(({ event }) => event.type === 'GroupRebalanceStarted');
  const start = own[at];
  if (start?.event.type !== 'GroupRebalanceStarted') return null;
  const later = own.slice(at);
  const generation = later.find(({ event }) => event.type === 'GroupGenerationStarted');
  const assigned = later.find(({ event }) => event.type === 'GroupAssigned');
  const before = own.slice(0, at).findLast(({ event }) => event.type === 'GroupAssigned');
  return {
    startedUs: start.id.atUs,
    reason: start.event.reason,
    client: start.event.clientId,
    generationUs: generation?.id.atUs ?? null,
    assignedUs: assigned?.id.atUs ?? null,
    members: membersOf(own.slice(0, at), later, {
      before: assignmentOf(before),
      after: assigned === undefined ? null : assignmentOf(assigned),
    }),
  };
}

type Partitions = ReadonlyMap<string, readonly string[]>;

function assignmentOf(record: TraceRecord | undefined): Partitions {
  const event = record?.event as EventOfType<'GroupAssigned'> | undefined;
  return new Map((event?.assignment ?? []).map((member) => [member.clientId, member.partitions]));
}

/** Returns when a member sent a JoinGroup that was already pending when the rebalance started, or that triggered it. */
function pendingJoinUs(earlier: readonly TraceRecord[], client: string): InstantUs | null {
  const latest = earlier.findLast(
    ({ event }) => (event.type === 'GroupJoining' || event.type === 'GenerationJoined') && event.client === client,
  );
  return latest?.event.type === 'GroupJoining' ? latest.id.atUs : null;
}

interface AssignmentChange {
  readonly before: Partitions;
  readonly after: Partitions | null;
}

/** Returns the previous members and those that have joined since, sorted by name. */
function membersOf(
  earlier: readonly TraceRecord[],
  later: readonly TraceRecord[],
  { before, after }: AssignmentChange,
): RebalanceMember[] {
  const names = new Set([...before.keys(), ...(after?.keys() ?? [])]);
  for (const { event } of later)
    if (event.type === 'GroupJoining' || event.type === 'GenerationJoined') names.add(event.client);
  return [...names].toSorted().map((client) => {
    const when = (type: 'GroupJoining' | 'GenerationJoined' | 'PartitionsAssigned'): InstantUs | null =>
      later.find(({ event }) => event.type === type && event.client === client)?.id.atUs ?? null;
    const comings = [...earlier, ...later].filter(
      ({ event }) =>
        (event.type === 'GroupMemberAdded' || event.type === 'GroupMemberRemoved') && event.clientId === client,
    );
    return {
      client,
      joiningUs: when('GroupJoining') ?? pendingJoinUs(earlier, client),
      joinedUs: when('GenerationJoined'),
      assignedUs: when('PartitionsAssigned'),
      isLeader: later.some(
        ({ event }) => event.type === 'GenerationJoined' && event.client === client && event.isLeader,
      ),
      isGone: comings.at(-1)?.event.type === 'GroupMemberRemoved',
      before: before.get(client) ?? [],
      after: after === null ? null : (after.get(client) ?? []),
    };
  });
}
