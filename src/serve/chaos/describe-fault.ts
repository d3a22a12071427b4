import type { InstantUs } from '../../engine/kernel/units.ts';
import { listWithAnd, pluralize } from '../../projection/words-en.ts';
import type { AppliedFault, GroupFault, ServerFaultKind } from './applied-fault.ts';
import type { BrokerUse } from './broker-use.ts';

const SERVER_FAULTS: Readonly<Record<ServerFaultKind, string>> = {
  kill: 'was killed',
  stop: 'was shut down',
  pause: 'was paused',
  isolate: 'was isolated',
  power: 'lost power',
  replaceDisk: 'lost its disk',
  isolateThenKill: 'was cut off from the other servers and then killed',
};

const ROLES: Readonly<Record<BrokerUse['role'], string>> = {
  writeLeader: 'a leader for the producer',
  readLeader: 'a leader for the consumer',
  groupCoordinator: 'the coordinator of the group',
  transactionCoordinator: 'the coordinator of the transactional id',
};

export function formatSeconds(atUs: InstantUs): string {
  return `${(atUs / 1e6).toFixed(1)} s`;
}

export function describeUse({ role, name }: BrokerUse): string {
  return `${ROLES[role]} ${JSON.stringify(name)}`;
}

/** Returns a fault as a clause without its time, such as `b1 was killed`. */
export function describeFault(fault: AppliedFault): string {
  if (fault.type === 'server') return `${fault.machine} ${SERVER_FAULTS[fault.kind]}`;
  if (fault.type === 'group') return describeMove(fault);
  const client = JSON.stringify(fault.clientId);
  const message = `${/^[AEIOU]/.test(fault.api) ? 'an' : 'a'} ${fault.api}`;
  switch (fault.kind) {
    case 'dropResponse':
      return `${message} response to ${client} was lost`;
    case 'dropRequest':
      return `${message} request from ${client} was lost`;
    case 'reject':
      return `${message} request from ${client} got a retriable error`;
    case 'rebalance':
      return `${client} was made to rejoin its group, for a rebalance`;
    case 'killAfter':
      return `the command was killed just after ${message} request from ${client} took effect`;
    case 'killBefore':
      return `the command was killed just before ${message} request from ${client} could take effect`;
  }
}

function describeMove({ groupId, hasAddedMember, evictedClientId, movedPartitions: { size } }: GroupFault): string {
  const changes = [
    ...(hasAddedMember ? ['an extra member joined'] : []),
    ...(evictedClientId === null ? [] : [`${JSON.stringify(evictedClientId)} was evicted`]),
  ];
  const moved = `${size === 0 ? 'no partition' : pluralize(size, 'partition')} of group ${JSON.stringify(groupId)} moved`;
  return changes.length === 0 ? moved : `${moved} when ${listWithAnd(changes)}`;
}

/** Returns a fault's line in the timeline. */
export function faultLine(fault: AppliedFault): string {
  if (fault.type === 'client') return `${formatSeconds(fault.fromUs)}: ${describeFault(fault)}`;
  const end = fault.untilUs === null ? 'the end' : formatSeconds(fault.untilUs);
  if (fault.type === 'group') return `${formatSeconds(fault.fromUs)} to ${end}: ${describeFault(fault)}`;
  const use = fault.use === null ? 'the controller' : describeUse(fault.use);
  return `${formatSeconds(fault.fromUs)} to ${end}: ${describeFault(fault)} (${use})`;
}
