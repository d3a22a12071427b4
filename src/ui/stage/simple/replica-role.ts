import type { ReplicaStatus } from '../../../projection/diagnosis/replica-status.ts';
import type { IconName } from '../../components/icons.ts';
import type { Dictionary } from '../../i18n/en.ts';
import type { ShownStatus } from './shown-status.ts';

interface RoleChip {
  readonly style: 'leader' | 'down-leader' | 'stale' | 'isr' | 'out' | 'plain';
  readonly icon: IconName;
  readonly name: keyof Dictionary['stage']['simple']['roles'];
}

const ROLE_CHIPS: Readonly<Record<ReplicaStatus['role'], RoleChip>> = {
  leader: { style: 'leader', icon: 'crown', name: 'leader' },
  idleLeader: { style: 'down-leader', icon: 'crown', name: 'leader' },
  staleLeader: { style: 'stale', icon: 'ghost', name: 'staleLeader' },
  inSync: { style: 'isr', icon: 'check', name: 'follower' },
  idleFollower: { style: 'plain', icon: 'clock', name: 'follower' },
  outOfSync: { style: 'out', icon: 'slash', name: 'follower' },
  moving: { style: 'plain', icon: 'move', name: 'follower' },
  offline: { style: 'out', icon: 'slash', name: 'offline' },
};

/** Returns how a replica's role is drawn. An elected broker gets its crown when it learns that it is the leader. */
export function roleChipOf({ role, activity }: ShownStatus): RoleChip {
  return activity === 'notNotified' ? { style: 'plain', icon: 'clock', name: 'elected' } : ROLE_CHIPS[role];
}
