import type { Mutable } from '../../kernel/mutable.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { ConsumerGroup, AssignedKeys, ConsumerMember } from '../groups/consumer-group.ts';
import { applyChange, type ConsumerGroupChange, currentOf } from './consumer-group-changes.ts';
import type { RebalanceCause } from './rebalance.ts';
import { findGroup } from './group-work.ts';

/** The working state of one operation on a group: a mutable copy of the group and the changes applied so far. */
export interface ConsumerGroupWork {
  readonly state: BrokerState;
  readonly group: Mutable<ConsumerGroup>;
  readonly changes: ConsumerGroupChange[];
  readonly scope: BrokerScope;
  /** This is set if the group becomes a classic one after the operation, with the cause of its rebalance if it needs one. */
  downgrade: { readonly rebalance: RebalanceCause | null } | null;
}

export function findConsumerGroup(state: BrokerState, groupId: string): ConsumerGroup | null {
  return findGroup(state, groupId)?.consumer ?? null;
}

export function change(work: ConsumerGroupWork, made: ConsumerGroupChange): void {
  applyChange(work.group, made);
  work.changes.push(made);
}

/** Adds a member that already has partitions. */
export function addAssignedMember(work: ConsumerGroupWork, member: ConsumerMember, target: AssignedKeys): void {
  const { memberId } = member;
  change(work, { type: 'member', memberId, member });
  change(work, { type: 'target', memberId, target });
  change(work, { type: 'current', memberId, current: currentOf(member) });
}
