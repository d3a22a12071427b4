import { breachesOf, lossesOf, newChecker, observe } from '../../engine/invariants/checker.ts';
import type { Breach, Forfeit, Loss } from '../../engine/invariants/invariant.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { runWithCommands, type Line } from './line.ts';
import type { PackedList } from '../../projection/packed-list.ts';

/** The virtual time replayed per step when the earliest trace records are no longer retained. */
const REPLAYED_US = 250_000;
const CHECKED_AT_ONCE = 300;
/** The history that a new branch inherits from its parent. */
export interface CheckedPast {
  /** All trace records since `fromUs`, in order. */
  readonly records: PackedList<TraceRecord>;
  readonly fromUs: InstantUs;
  readonly breaches: readonly Breach[];
  readonly losses: readonly Loss[];
  readonly forfeits: readonly Forfeit[];
}

/**
 * Checks the invariants of a branch. Invariants need the trace from time zero, so a forked branch first catches up on
 * its history incrementally. Until then it reports the parent's results and queues new records.
 */
export class LateChecker {
  private readonly checker;
  private readonly waiting: TraceRecord[] = [];
  private next = 0;
  /** The history that has not been checked yet. */
  private unread: Generator<TraceRecord[]> | null;
  private readonly before: readonly Breach[];
  private readonly lossesBefore: readonly Loss[];
  private readonly forfeitsBefore: readonly Forfeit[];

  constructor(line: Line, past: CheckedPast | null) {
    this.checker = newChecker(line.world.scenario.cluster.features);
    this.before = past?.breaches ?? [];
    this.lossesBefore = past?.losses ?? [];
    this.forfeitsBefore = past?.forfeits ?? [];
    this.unread = past === null || (past.fromUs === 0 && past.records.length === 0) ? null : recordsOf(past, line);
  }

  take(record: TraceRecord): void {
    if (this.isCurrent()) observe(this.checker, record);
    else this.waiting.push(record);
  }

  /** Checks the next chunk of history. Returns true if there are new results. */
  catchUp(): boolean {
    if (this.isCurrent()) return false;
    const again = this.unread?.next();
    if (again?.done === false) for (const record of again.value) observe(this.checker, record);
    else {
      this.unread = null;
      const end = Math.min(this.waiting.length, this.next + CHECKED_AT_ONCE);
      for (; this.next < end; this.next++) observe(this.checker, this.waiting[this.next] as TraceRecord);
      if (this.next === this.waiting.length) this.waiting.length = this.next = 0;
    }
    return this.isCurrent();
  }

  breaches(): readonly Breach[] {
    return this.isCurrent() ? breachesOf(this.checker) : this.before;
  }

  losses(): readonly Loss[] {
    return this.isCurrent() ? lossesOf(this.checker) : this.lossesBefore;
  }

  forfeits(): readonly Forfeit[] {
    return this.isCurrent() ? this.checker.ghosts.forfeits : this.forfeitsBefore;
  }

  isCurrent(): boolean {
    return this.unread === null && this.waiting.length === 0;
  }
}

/** Yields the history in chunks, replaying any part that is no longer retained. */
function* recordsOf({ records, fromUs }: CheckedPast, line: Line): Generator<TraceRecord[]> {
  if (fromUs > 0) yield* recordsAgain(line, fromUs);
  for (let at = 0; at < records.length; at += CHECKED_AT_ONCE) yield records.slice(at, at + CHECKED_AT_ONCE);
}

function* recordsAgain(line: Line, untilUs: InstantUs): Generator<TraceRecord[]> {
  const world = line.replay(0, 0);
  while (world.nowUs < untilUs) {
    const records: TraceRecord[] = [];
    runWithCommands(world, line.world.commands, Math.min(untilUs, world.nowUs + REPLAYED_US), {
      trace: (record) => records.push(record),
    });
    yield records;
  }
}
