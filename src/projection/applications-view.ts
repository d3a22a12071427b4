import type { CompleteSpec } from '../engine/client/application/application-spec.ts';
import type { Change, Row } from '../engine/client/database/database-state.ts';
import type { HostName, InstantUs, Offset } from '../engine/kernel/units.ts';
import type { TableName } from '../engine/protocol/database-messages.ts';

/** The applications of a run, and the database that they share. */
export interface ApplicationsView {
  readonly instances: readonly InstanceView[];
  /** The committed rows. */
  readonly tables: Readonly<Record<TableName, readonly Row[]>>;
  /** The changes of the database's open transactions. */
  readonly uncommitted: readonly Change[];
  /** The inserts that are on their way to the database. They arrive even if their sender has crashed. */
  readonly arriving: readonly Change[];
}

/** One machine that runs an application's program. */
export interface InstanceView {
  readonly host: HostName;
  readonly spec: CompleteSpec;
  /** `finished` means that the program has returned, and `down` that nothing will restart it after a failure. */
  readonly status: 'starting' | 'running' | 'paused' | 'restarting' | 'finished' | 'down';
  readonly statusSinceUs: InstantUs;
  /** Why the process could not create its clients, or null. */
  readonly startFailure: string | null;
  /** This is null while there is no process. */
  readonly execution: ExecutionView | null;
  /** The line of the crash mark that has not fired yet. */
  readonly crashLine: number | null;
  readonly lastCrash: LineEvent | null;
  readonly lastException: ExceptionView | null;
}

/** Where a program is, and the orders that it has in memory. */
export interface ExecutionView {
  readonly line: number;
  /** Whether the line waits inside its call. Otherwise it runs next. */
  readonly isBlocked: boolean;
  readonly isIdle: boolean;
  /** Whether the consumer has polled, and is not yet a member of the group's current generation. */
  readonly isJoining: boolean;
  /** The order of the innermost loop. */
  readonly order: string | null;
  /** The orders that a loop over a table has read and not reached yet. */
  readonly laterOrders: readonly string[];
  /** The records of the last poll(). */
  readonly polled: readonly { readonly key: string; readonly offset: Offset; readonly order: string }[];
  readonly positions: readonly { readonly key: string; readonly offset: Offset }[];
  /** The unfinished tasks of the pool. A queued one has no thread. */
  readonly tasks: readonly { readonly order: string; readonly thread: number | null }[];
  /** The records that send() has accepted, and that have neither succeeded nor failed. */
  readonly unsent: readonly { readonly order: string; readonly isInFlight: boolean }[];
}

export interface LineEvent {
  readonly line: number;
  readonly atUs: InstantUs;
}

export interface ExceptionView extends LineEvent {
  readonly error: string;
  readonly message: string;
  readonly isCaught: boolean;
}
