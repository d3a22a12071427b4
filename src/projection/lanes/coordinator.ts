import { unreachable } from '../../engine/kernel/assert.ts';
import type { BrokerId, HostName, Offset } from '../../engine/kernel/units.ts';
import type { GroupMemberView, GroupView } from '../groups-view.ts';
import { isDown, isServing } from '../leading-replica.ts';
import { brokerById } from '../lookup.ts';
import type { PartitionKey, View } from '../view.ts';
import type { Reader } from './readers.ts';

/** What a group's coordinator knows about the group, for the partitions of one topic. */
export interface Coordinator {
  /** Null while no broker has loaded the group. */
  readonly brokerId: BrokerId | null;
  readonly host: HostName | null;
  readonly offsets: readonly { readonly key: PartitionKey; readonly offset: Offset }[];
  readonly members: readonly CoordinatedMember[];
  /** What a rebalance waits for: members that must rejoin or reconcile, more members, or the leader's assignment. */
  readonly rebalance: {
    readonly waitsFor: 'members' | 'moreMembers' | 'assignment';
    readonly names: readonly string[];
  } | null;
  /** The partitions that no member holds in its own view, except those of a session that has yet to expire. */
  readonly unowned: readonly PartitionKey[];
  /** Whether the coordinator has already chosen an owner for all of `unowned`. */
  readonly isAssigning: boolean;
}

export interface CoordinatedMember {
  /** Null for a consumer that is down or was removed, and has no session. */
  readonly memberId: string | null;
  readonly host: HostName;
  readonly name: string;
  /** Whether its heartbeats have stopped, because its process is down, paused or has restarted under another id. */
  readonly isSilent: boolean;
}

/** Returns the coordinator's view of a group. `keys` are the partitions of the topic that is drawn. */
export function coordinatorOf(view: View, reader: Reader, keys: readonly PartitionKey[]): Coordinator {
  const group = view.groups.find(({ groupId }) => reader.share === undefined && groupId === reader.id);
  const brokerId = (reader.share ?? group)?.coordinator ?? null;
  const listed = brokerId === null ? [] : ((reader.share ?? group)?.members ?? []);
  const nameOf = ({ host, clientId }: Pick<GroupMemberView, 'host' | 'clientId'>): string =>
    view.consumers.find((one) => one.host === host)?.name ?? clientId;
  const members = [
    ...listed.map((one) => ({
      memberId: one.memberId,
      host: one.host,
      name: nameOf(one),
      isSilent: isSilent(view, one),
    })),
    ...reader.members
      .filter(({ host }) => brokerId !== null && listed.every((one) => one.host !== host))
      .filter(({ process, status }) => status === 'removed' || (process !== null && isDown({ process })))
      .map(({ host, name }) => ({ memberId: null, host, name, isSilent: true })),
  ];
  const rank = ({ host }: CoordinatedMember): number => reader.members.findIndex((one) => one.host === host);
  const held = new Set(reader.members.flatMap(({ partitions }) => partitions.map(({ key }) => key)));
  // A classic group keeps the previous assignment until the rebalance has finished.
  const owners = group?.protocol === 'consumer' || group?.state === 'Stable' ? listed : [];
  const assigned = owners.flatMap((one) => one.assignment);
  const reserved = owners.filter((one) => isSilent(view, one)).flatMap((one) => one.assignment);
  const unowned =
    group === undefined || brokerId === null ? [] : keys.filter((key) => !held.has(key) && !reserved.includes(key));
  return {
    brokerId,
    host: brokerById(view, brokerId)?.host ?? null,
    offsets: brokerId === null ? [] : reader.committed.filter(({ key }) => keys.includes(key)),
    members: members.toSorted((a, b) => rank(a) - rank(b)),
    rebalance: group === undefined || brokerId === null ? null : rebalanceOf(group, nameOf),
    unowned,
    isAssigning: unowned.length > 0 && unowned.every((key) => assigned.includes(key)),
  };
}

function isSilent({ consumers }: View, { host, memberId }: Pick<GroupMemberView, 'host' | 'memberId'>): boolean {
  const consumer = consumers.find((one) => one.host === host);
  if (consumer === undefined) return false;
  return !isServing(consumer.process) || (consumer.share ?? consumer.member)?.memberId !== memberId;
}

function rebalanceOf(group: GroupView, nameOf: (member: GroupMemberView) => string): Coordinator['rebalance'] {
  const namesOf = (isAwaited: (member: GroupMemberView) => boolean): readonly string[] =>
    [...new Set(group.members.filter(isAwaited).map(nameOf))].sort();
  switch (group.state) {
    case 'PreparingRebalance': {
      const names = namesOf(({ waitsFor }) => waitsFor !== 'generation');
      return { waitsFor: names.length > 0 ? 'members' : 'moreMembers', names };
    }
    case 'CompletingRebalance':
      return { waitsFor: 'assignment', names: namesOf(({ isLeader, waitsFor }) => isLeader && waitsFor === null) };
    case 'Assigning':
    case 'Reconciling': {
      const behind = namesOf(({ memberEpoch }) => memberEpoch !== group.generationId);
      return { waitsFor: 'members', names: behind.length > 0 ? behind : namesOf(({ waitsFor }) => waitsFor !== null) };
    }
    case 'Stable':
    case 'Empty':
    case 'Dead':
      return null;
    default:
      return unreachable(group.state);
  }
}
