import type { IconName } from '../../components/icons.ts';
import type { ReplicaAppearance } from '../appearance.ts';
import type { ReplicaView, View, PartitionView } from '../../../projection/view.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { isServing } from '../../../projection/cluster-health.ts';
import { isCut } from '../../../app/store/selectors.ts';

/** A replica's role as a label, with what it is doing now. */
export interface ReplicaRole {
  readonly style: 'leader' | 'down-leader' | 'stale' | 'isr' | 'out' | 'plain';
  readonly icon: IconName;
  readonly name: string;
  readonly status: string;
}

export interface RoleInput {
  readonly appearance: ReplicaAppearance;
  readonly replica: ReplicaView;
  readonly isDown: boolean;
  /** Why a follower cannot fetch, or null if it can. */
  readonly obstacle: 'noLeader' | 'linkCut' | null;
  readonly isBelowMinIsr: boolean;
}

export function replicaRoleOf({ roles, statuses }: Dictionary['stage']['simple'], input: RoleInput): ReplicaRole {
  const { appearance, replica, obstacle } = input;
  const problem =
    replica.divergedFrom === null
      ? obstacle === null
        ? null
        : statuses[obstacle]
      : statuses.diverged(replica.divergedFrom);
  switch (appearance) {
    case 'leader':
      return {
        style: 'leader',
        icon: 'crown',
        name: roles.leader,
        status: input.isBelowMinIsr ? statuses.belowMinIsr : statuses.takesWrites,
      };
    case 'ghost':
      return input.isDown
        ? { style: 'down-leader', icon: 'crown', name: roles.leader, status: statuses.unavailable }
        : { style: 'stale', icon: 'ghost', name: roles.staleLeader, status: statuses.staleMetadata };
    case 'isr':
      return { style: 'isr', icon: 'check', name: roles.follower, status: problem ?? statuses.inSync };
    case 'out':
      return {
        style: 'out',
        icon: 'slash',
        name: input.isDown ? roles.offline : roles.follower,
        status: replica.divergedFrom === null ? statuses.outOfIsr : statuses.diverged(replica.divergedFrom),
      };
    case 'coming':
    case 'going':
      return {
        style: 'plain',
        icon: 'move',
        name: replica.role === 'leader' ? roles.leader : roles.follower,
        status: statuses[appearance],
      };
  }
}

/** Returns why a machine cannot reach the leader of a partition, or null if it can. */
export function obstacleToLeader(
  view: Pick<View, 'brokers' | 'links'>,
  { leader }: PartitionView,
  host: string,
): RoleInput['obstacle'] {
  const broker = view.brokers.find(({ brokerId }) => brokerId === leader);
  if (broker === undefined || !isServing(broker.process)) return 'noLeader';
  return isCut(view.links, host, broker.host) ? 'linkCut' : null;
}
