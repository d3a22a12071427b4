import { mapGet, mapHas } from '../../kernel/persistent-map.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { Group, ParkedRequest, MemberProtocol } from '../groups/group.ts';

/** Who a request says it comes from. */
export interface MemberIdentity {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/** GroupCoordinator.validateCurrentMember: a static member whose place somebody else has taken is fenced; null when all is well. */
export function memberError(group: Group, { memberId, groupInstanceId }: MemberIdentity): ErrorName | null {
  if (groupInstanceId !== null) {
    const current = mapGet(group.staticMembers, groupInstanceId);
    if (current === undefined) return 'UNKNOWN_MEMBER_ID';
    if (current !== memberId) return 'FENCED_INSTANCE_ID';
  }
  return mapHas(group.members, memberId) ? null : 'UNKNOWN_MEMBER_ID';
}

/** The same, and that it is of the present generation. */
export function generationError(
  group: Group,
  from: MemberIdentity & { readonly generationId: number },
): ErrorName | null {
  return memberError(group, from) ?? (from.generationId === group.generationId ? null : 'ILLEGAL_GENERATION');
}

/** A JoinGroup as the coordinator looks at it. */
export interface Join {
  readonly request: ParkedRequest;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  readonly protocolType: string;
  readonly protocols: readonly MemberProtocol[];
  /** Why it joins, in its own words (KIP-800). */
  readonly reason: string | null;
}
