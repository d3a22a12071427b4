import type { Member } from '../../../projection/lanes/readers.ts';
import { offsetRange } from '../../../projection/narration/format.ts';
import type { Dictionary } from '../../i18n/en.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';

export interface MemberNote {
  readonly text: string;
  readonly isBad: boolean;
}

/** Returns what a member's card says besides its partitions. */
export function memberNotes(
  { status, uncommitted, blockedAt }: Member,
  { member }: Dictionary['stage']['partitions'],
): readonly MemberNote[] {
  const notes: MemberNote[] = [];
  const [first] = uncommitted;
  if (first !== undefined) {
    const text =
      uncommitted.length === 1 ? member.uncommitted(offsetRange(first.from, first.end)) : member.uncommittedRecords;
    notes.push({ text, isBad: true });
  }
  if (status !== 'reading' && ((status !== 'killed' && status !== 'missing') || first === undefined))
    notes.push({ text: member.statuses[status], isBad: status === 'removed' || status === 'fenced' });
  if (blockedAt !== null)
    notes.push({
      text: member.blocked(parsePartitionName(blockedAt.key).partition, blockedAt.offset, blockedAt.attempts),
      isBad: true,
    });
  return notes;
}
