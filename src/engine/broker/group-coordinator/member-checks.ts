import { mapGet, mapHas } from '../../kernel/persistent-map.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import type { Group, ParkedRequest, MemberProtocol } from '../groups/group.ts';
import type { ConsumerGroup } from '../groups/consumer-group.ts';

/** The member that a request claims to come from. */
export interface MemberIdentity {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}

/**
 * Returns an error if the member is unknown or is a static member that has been replaced, and null otherwise
 * (GroupCoordinator.validateCurrentMember).
 */
export function memberError(
  group: Group | ConsumerGroup,
  { memberId, groupInstanceId }: MemberIdentity,
): ErrorName | null {
  if (groupInstanceId !== null) {
    const current = mapGet(group.staticMembers, groupInstanceId);
    if (current === undefined) return 'UNKNOWN_MEMBER_ID';
    if (current !== memberId) return 'FENCED_INSTANCE_ID';
  }
  return mapHas<unknown>(group.members, memberId) ? null : 'UNKNOWN_MEMBER_ID';
}

/** Validates the member and checks that it belongs to the current generation. */
export function generationError(
  group: Group,
  from: MemberIdentity & { readonly generationId: number },
): ErrorName | null {
  return memberError(group, from) ?? (from.generationId === group.generationId ? null : 'ILLEGAL_GENERATION');
}

/** The fields of a JoinGroup request that the coordinator uses. */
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
  /** The client's reason for joining (KIP-800). */
  readonly reason: string | null;
}

/** From this version on, a new member must join with an id issued by the coordinator (KIP-394). */
export const FIRST_VERSION_WITH_KNOWN_IDS = 4;
