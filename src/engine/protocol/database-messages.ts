import { utf8Decode, utf8Encode } from '../kernel/bytes.ts';

export const TABLES = ['bills', 'orders', 'outbox'] as const;
export type TableName = (typeof TABLES)[number];

/** What an application asks of its database. An order is the text of its record, such as `order #1042`. */
export type Query =
  | { readonly op: 'begin' | 'commit' | 'rollback' }
  /** Takes the next request of a customer, which then exists only in the application's memory. */
  | { readonly op: 'takeNewOrder' }
  | { readonly op: 'selectAll'; readonly table: TableName }
  | { readonly op: 'select' | 'delete'; readonly table: TableName; readonly order: string }
  | {
      readonly op: 'insert';
      readonly table: TableName;
      readonly order: string;
      /** What happens if the table has the order. `allow` means that it has no unique index. */
      readonly onDuplicate: 'allow' | 'ignore' | 'fail';
    };

/** `Simplified:` the threads of an application share one connection, on which each has a session of its own. */
export interface DatabaseRequest {
  readonly kind: 'databaseRequest';
  readonly thread: number;
  readonly query: Query;
  readonly sizeBytes: number;
}

export interface DatabaseResponse {
  readonly kind: 'databaseResponse';
  readonly thread: number;
  readonly orders: readonly string[];
  readonly error: string | null;
  readonly sizeBytes: number;
}

export type DatabaseMessage = DatabaseRequest | DatabaseResponse;

/** The size that every message of the database counts as. */
export const DATABASE_MESSAGE_BYTES = 100;
export const DATABASE_PORT = 5432;

export function isDatabaseMessage(message: { readonly kind: string }): message is DatabaseMessage {
  return message.kind === 'databaseRequest' || message.kind === 'databaseResponse';
}

/** Encodes a message for transfer between Workers. */
export function encodeDatabaseMessage(message: DatabaseMessage): Uint8Array {
  return utf8Encode(JSON.stringify(message));
}

export function decodeDatabaseMessage(bytes: Uint8Array): DatabaseMessage {
  return JSON.parse(utf8Decode(bytes)) as DatabaseMessage;
}

/** Returns `1042` for `order #1042`. A text without a number is its own id. */
export function orderIdOf(order: string): string {
  return /#(\d+)/.exec(order)?.[1] ?? order.trim();
}

/** Returns whether an order passes `validate()`, which requires its text to end with its number. */
export function isValidOrder(order: string): boolean {
  return /#\d+ *$/.test(order);
}
