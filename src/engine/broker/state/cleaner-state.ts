import { emptyMap, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { Offset } from '../../kernel/units.ts';
import type { Cleanable } from '../../log/cleaner/cleanable.ts';
import type { OngoingTransactions } from '../../log/cleaner/cleaned-transactions.ts';
import type { CleanedGroup, CleaningPlan, CleaningStats } from '../../log/cleaner/clean-log.ts';

/** The state of LogCleaner and LogCleanerManager, with a single cleaner thread. */
export interface LogCleanerState {
  /** The first dirty offset of each log, keyed by directory name, as in `cleaner-offset-checkpoint`. */
  readonly checkpoints: PersistentMap<Offset>;
  /** The log that is being cleaned (LogCleaningInProgress), or null. */
  readonly ongoing: OngoingCleaning | null;
  /** The directory names of logs with an unreadable batch. They are not cleaned until the process restarts. */
  readonly uncleanable: readonly string[];
  /**
   * The operation number for the next cleaning's flushes, which distinguishes them from those of an aborted cleaning.
   */
  readonly nextNumber: number;
}

export interface OngoingCleaning {
  readonly key: string;
  readonly number: number;
  readonly cleanable: Cleanable;
  readonly plan: CleaningPlan;
  /** The number of segment groups that have been swapped in. */
  readonly groupsDone: number;
  readonly stats: CleaningStats;
  /** The transaction state after the completed groups. */
  readonly transactions: OngoingTransactions;
  /** The group that has been written as `.cleaned` files and is being flushed. */
  readonly written: CleanedGroup | null;
  /** The number of its files that are not flushed yet. */
  readonly flushesLeft: number;
}

export function newLogCleaner(checkpoints: PersistentMap<Offset> = emptyMap()): LogCleanerState {
  return { checkpoints, ongoing: null, uncleanable: [], nextNumber: 1 };
}
