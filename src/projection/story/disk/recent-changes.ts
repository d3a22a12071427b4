import type { InstantUs } from '../../../engine/kernel/units.ts';
import { ADMIN_HOST } from '../../../engine/world/cluster.ts';
import { DISK_EFFECT_US } from '../story-view.ts';
import { ASKED_LOOKUP_US, type DiskChangeLog } from './change-log.ts';
import type { SegmentRemoval } from '../../disk/removed-batches.ts';
import type { DiskChanges, Removal } from '../../disk/replica-disk-view.ts';

/** How long a change is drawn and reported. None exceeds the time by which a story is read before its cause. */
const SHOWN_US = {
  append: 800_000,
  write: DISK_EFFECT_US,
  roll: 3_000_000,
  load: 4_000_000,
  lookup: 4_000_000,
  removal: 6_000_000,
  recovery: 6_000_000,
  restore: 6_000_000,
} as const satisfies Record<keyof DiskChanges, number>;

/** What has changed lately. */
export interface RecentChanges {
  readonly changes: DiskChanges;
  /** The removals that belong to `changes.removal`. */
  readonly removals: readonly SegmentRemoval[];
}

/** What a power cut did stays for as long as the machine is off. `offSinceUs` is null while it is on. */
export function recentChanges(log: DiskChangeLog, nowUs: InstantUs, offSinceUs: InstantUs | null): RecentChanges {
  const { lookup, load } = log.latest;
  const isAsked = lookup?.client === ADMIN_HOST && lookup.atUs >= log.causeUs;
  const isRecent = (kind: keyof DiskChanges, atUs: InstantUs): boolean => {
    if (offSinceUs !== null) return atUs >= offSinceUs;
    const isOfAsked = isAsked && (kind === 'lookup' || (kind === 'load' && load?.doneUs === lookup.atUs));
    return nowUs < atUs + (isOfAsked ? ASKED_LOOKUP_US : SHOWN_US[kind]);
  };
  const changes: DiskChanges = Object.fromEntries(
    Object.entries(log.latest).filter(([kind, change]) => isRecent(kind as keyof DiskChanges, change.atUs)),
  );
  const last = log.removals.at(-1);
  if (last === undefined || !isRecent('removal', last.atUs) || (last.cause === 'powerCut' && offSinceUs === null))
    return { changes, removals: [] };
  // The cleaner replaces one group of segments after another.
  const removals = log.removals.filter(({ cause, atUs }) =>
    cause === 'compaction' ? cause === last.cause && atUs > last.atUs - DISK_EFFECT_US : atUs === last.atUs,
  );
  const isStruck = offSinceUs !== null || nowUs < last.atUs + DISK_EFFECT_US;
  return { changes: { ...changes, removal: summaryOf(removals, last, isStruck) }, removals };
}

function summaryOf(removals: readonly SegmentRemoval[], { atUs, cause }: SegmentRemoval, isStruck: boolean): Removal {
  const ranges = removals.flatMap(({ offsets }) => offsets ?? []);
  const [from, end] = [Math.min(...ranges.map((one) => one.from)), Math.max(...ranges.map((one) => one.end))];
  return { atUs, cause, offsets: ranges.length === 0 ? null : { from, end }, segmentCount: removals.length, isStruck };
}
