import { joinGroupRequest } from '../../protocol/generated/join-group-request.ts';
import { syncGroupRequest } from '../../protocol/generated/sync-group-request.ts';
import { advance, request, type TestBroker } from '../broker.test-support.ts';
import { membersOf } from '../groups/group.ts';
import { BILLING, newCoordinator, subscription, requireGroup } from './groups.test-support.ts';

/** The last version in which a new member joins with a single request. */
const JOIN_VERSION = 3;

/** Creates a stable group of the given size for rebalance tests and benchmarks. */
export function newLargeGroup(memberCount: number): TestBroker {
  const broker = newCoordinator({ 'group.initial.rebalance.delay.ms': '1' });
  for (let i = 0; i < memberCount; i++) join(broker, '', `c${i}`);
  advance(broker, 5);
  sync(broker);
  return broker;
}

/** Runs a full rebalance in which all members rejoin and sync. */
export function rebalance(broker: TestBroker): void {
  const { leaderId, members } = requireGroup(broker);
  const all = membersOf(requireGroup(broker));
  join(broker, leaderId ?? '', 'leader');
  for (const { memberId, clientId } of all) if (memberId !== leaderId) join(broker, memberId, clientId);
  if (requireGroup(broker).state !== 'CompletingRebalance' || members.size !== all.length)
    throw new Error('a new generation of all members expected');
  sync(broker);
}

function join(broker: TestBroker, memberId: string, clientId: string): void {
  const protocols = [{ name: 'range', metadata: subscription(['orders']) }];
  const body = joinGroupRequest({
    groupId: BILLING,
    memberId,
    sessionTimeoutMs: 45_000,
    rebalanceTimeoutMs: 300_000,
    protocolType: 'consumer',
    protocols,
  });
  request(broker, 'JoinGroup', body, clientId, JOIN_VERSION);
}

function sync(broker: TestBroker): void {
  const group = requireGroup(broker);
  const members = membersOf(group);
  for (const { memberId, clientId } of members) {
    const assignments =
      memberId === group.leaderId
        ? members.map((member) => ({ memberId: member.memberId, assignment: subscription(['orders']) }))
        : [];
    const body = {
      groupId: BILLING,
      memberId,
      generationId: group.generationId,
      protocolType: 'consumer',
      protocolName: 'range',
      assignments,
    };
    request(broker, 'SyncGroup', syncGroupRequest(body), clientId);
  }
  if (requireGroup(broker).state !== 'Stable')
    throw new Error(`a stable group expected, got ${requireGroup(broker).state}`);
}
