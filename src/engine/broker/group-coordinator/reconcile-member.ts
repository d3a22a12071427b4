import { applyTransition } from '../../kernel/transition-table.ts';
import { mapGet, type PersistentMap } from '../../kernel/persistent-map.ts';
import {
  CONSUMER_MEMBER_TRANSITIONS,
  isReconciled,
  type AssignedKeys,
  type ConsumerMember,
  type ConsumerMemberState,
} from '../groups/consumer-group.ts';
import { sameElements } from '../../kernel/order.ts';

export interface ReconcileTarget {
  readonly assignmentEpoch: number;
  readonly target: AssignedKeys;
  /** The current owner of each partition. */
  readonly owners: PersistentMap<string>;
  /** The partitions that the member reports as owned, or null if it sent none. */
  readonly owned: AssignedKeys | null;
  /** The assigned partitions of the topics that the member has just unsubscribed from. */
  readonly unsubscribed: AssignedKeys;
}

/**
 * Moves a member one step towards the target assignment (CurrentAssignmentBuilder). Its epoch advances only after it
 * confirms any revocation, and it then receives the target partitions that no other member holds.
 */
export function reconcileMember(member: ConsumerMember, to: ReconcileTarget): ConsumerMember {
  if (isReconciled(member, to.assignmentEpoch)) return member;
  if (member.state !== 'UNREVOKED_PARTITIONS' || !stillOwns(to.owned, member.revoking))
    return nextAssignment(member, to);
  if (to.unsubscribed.length === 0) return member;
  return transitionMember(member, member.state, {
    memberEpoch: member.memberEpoch,
    assigned: member.assigned.filter((key) => !to.unsubscribed.includes(key)),
    revoking: [...member.revoking, ...to.unsubscribed],
  });
}

function stillOwns(owned: AssignedKeys | null, revoked: AssignedKeys): boolean {
  return owned === null || owned.some((key) => revoked.includes(key));
}

function nextAssignment(
  member: ConsumerMember,
  { assignmentEpoch, target, owners, owned }: ReconcileTarget,
): ConsumerMember {
  const { memberEpoch } = member;
  const retained = member.assigned.filter((key) => target.includes(key));
  const revoking = member.assigned.filter((key) => !target.includes(key));
  if (revoking.length > 0 && stillOwns(owned, revoking))
    return transitionMember(member, 'UNREVOKED_PARTITIONS', { memberEpoch, assigned: retained, revoking });
  const assigned = target.filter(
    (key) => member.revoking.includes(key) || retained.includes(key) || mapGet(owners, key) === undefined,
  );
  const state = assigned.length === target.length ? 'STABLE' : 'UNRELEASED_PARTITIONS';
  return transitionMember(member, state, { memberEpoch: assignmentEpoch, assigned, revoking: [] });
}

function transitionMember(
  member: ConsumerMember,
  state: ConsumerMemberState,
  to: Pick<ConsumerMember, 'memberEpoch' | 'assigned' | 'revoking'>,
): ConsumerMember {
  const previousMemberEpoch = member.memberEpoch;
  const isSame =
    member.state === state &&
    member.memberEpoch === to.memberEpoch &&
    member.previousMemberEpoch === previousMemberEpoch &&
    sameElements(member.assigned, to.assigned) &&
    sameElements(member.revoking, to.revoking);
  const isRegained = (key: string): boolean => member.revoking.includes(key) && to.assigned.includes(key);
  const epochOf = (key: string): number =>
    isRegained(key) ? to.memberEpoch : (member.assignmentEpochs[key] ?? to.memberEpoch);
  return isSame
    ? member
    : {
        ...member,
        ...to,
        assignmentEpochs: Object.fromEntries([...to.assigned, ...to.revoking].map((key) => [key, epochOf(key)])),
        previousMemberEpoch,
        state: applyTransition(CONSUMER_MEMBER_TRANSITIONS, member.state, state),
      };
}
