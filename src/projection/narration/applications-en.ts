import type { Templates } from './format.ts';
import { say, span } from './sentence.ts';

/** English templates for the events of applications and their database. */
export const applicationsInEnglish = {
  LineReached: ({ client, line }) => say`${client} runs line ${line} next.`,
  CrashedAtLine: ({ line }, host) => say`${host} ${span('out', 'crashed')} before line ${line}.`,
  ExceptionThrown: ({ client, line, error, isCaught }) =>
    say`Line ${line} of ${client} threw ${span('out', error)}, and ${isCaught ? 'the program' : 'nothing'} caught it.`,
  RowInserted: ({ client, table, order }) => say`${client} added ${order} to the table ${table}.`,
  RowDeleted: ({ client, table, order }) => say`${client} deleted ${order} from the table ${table}.`,
  InsertIgnored: ({ client, table, order }) => say`The table ${table} already has ${order}, so ${client} added no row.`,
} satisfies Partial<Templates>;
