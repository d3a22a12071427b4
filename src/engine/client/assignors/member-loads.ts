import { compareStrings } from '../../kernel/order.ts';
import type { Assignment } from './assignor.ts';

/**
 * An assignment with its members sorted by load. A member must be removed from the order while its partitions change.
 */
export interface MemberLoads {
  readonly assignment: Assignment;
  /** The member ids, sorted by load and then by id. */
  readonly order: string[];
}

export function newLoads(memberIds: readonly string[]): MemberLoads {
  return { assignment: new Map(memberIds.map((memberId) => [memberId, []])), order: [] };
}

export function loadOf({ assignment }: MemberLoads, memberId: string): number {
  return assignment.get(memberId)?.length ?? 0;
}

export function addMember(loads: MemberLoads, memberId: string): void {
  loads.order.splice(sortedIndexOf(loads, memberId), 0, memberId);
}

/** Removes a member from the order. Call it before changing the member's partitions. */
export function removeMember(loads: MemberLoads, memberId: string): void {
  const place = sortedIndexOf(loads, memberId);
  if (loads.order[place] === memberId) loads.order.splice(place, 1);
}

/** Returns the least loaded eligible member, or null. */
export function leastLoaded(loads: MemberLoads, mayHave: (memberId: string) => boolean): string | null {
  return loads.order.find(mayHave) ?? null;
}

function sortedIndexOf(loads: MemberLoads, memberId: string): number {
  const load = loadOf(loads, memberId);
  let low = 0;
  let high = loads.order.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const other = loads.order[middle] ?? '';
    const isBefore = loadOf(loads, other) - load || compareStrings(other, memberId);
    if (isBefore < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
