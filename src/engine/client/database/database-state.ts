import { emptyArray, type PersistentArray } from '../../kernel/persistent-array.ts';
import type { ConnectionId, HostName, InstantUs } from '../../kernel/units.ts';
import type { Query, TableName } from '../../protocol/database-messages.ts';

/** The host of the database that all applications share. */
export const DATABASE_HOST = 'db';

/** What the database holds at the start. */
export interface DatabaseSpec {
  /** The rows of the table `orders`. */
  readonly orders?: readonly string[];
  /** The requests of customers that `shop.newOrders()` returns, each of them once. */
  readonly newOrders?: readonly string[];
}

export interface Row {
  readonly id: number;
  readonly order: string;
  readonly atUs: InstantUs;
}

export interface Change {
  readonly op: 'insert' | 'delete';
  readonly table: TableName;
  readonly order: string;
}

/** One thread's use of a connection. */
export interface Session {
  readonly connection: ConnectionId;
  readonly thread: number;
  /** The changes of the open transaction, or null while each statement commits by itself. */
  readonly changes: readonly Change[] | null;
  /** An insert that waits for another transaction, which has inserted the same unique key. */
  readonly blocked: Extract<Query, { op: 'insert' }> | null;
}

export interface DatabaseState {
  /** The committed rows. */
  readonly tables: Readonly<Record<TableName, PersistentArray<Row>>>;
  readonly nextIds: Readonly<Record<TableName, number>>;
  readonly newOrders: readonly string[];
  readonly clients: readonly { readonly connection: ConnectionId; readonly host: HostName }[];
  /** The sessions that have an open transaction or a blocked insert. */
  readonly sessions: readonly Session[];
}

export const EMPTY_DATABASE: DatabaseState = {
  tables: { bills: emptyArray(), orders: emptyArray(), outbox: emptyArray() },
  nextIds: { bills: 1, orders: 1, outbox: 1 },
  newOrders: [],
  clients: [],
  sessions: [],
};
