import { unreachable } from '../../kernel/assert.ts';
import type { SystemInput } from '../../kernel/system.ts';
import {
  DATABASE_MESSAGE_BYTES,
  DATABASE_PORT,
  type DatabaseRequest,
  type Query,
} from '../../protocol/database-messages.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { DATABASE_HOST } from '../database/database-state.ts';
import { OWNER, setVariables, type Calls, type Outcome, type QueryResult, type Work } from './application-state.ts';
import { hasUniqueIndex, type DatabaseEffect } from './statements.ts';

const MAIN_THREAD = 0;

/** The methods of `db` and `shop`. */
export const DATABASE_CALLS: Calls<DatabaseEffect> = {
  start(work, effect) {
    if (effect.call === 'forRows' && work.state.isRepeating) return enterLoop(work, work.state.variables.laterOrders);
    sendQuery(work, MAIN_THREAD, queryOf(work, effect));
    return 'blocked';
  },

  resume(work, { call }) {
    const result = work.resultFor(MAIN_THREAD);
    if (result === null) return 'blocked';
    if (result.exception !== null) return result.exception;
    if (call === 'forRows' || call === 'forNewOrders') return enterLoop(work, result.orders);
    return call === 'continueIfPresent' && result.orders.length > 0 ? 'continue' : 'next';
  },
};

function queryOf({ state }: Work, effect: DatabaseEffect): Query {
  const { order } = state.variables;
  switch (effect.call) {
    case 'begin':
    case 'commit':
    case 'rollback':
      return { op: effect.call };
    case 'forNewOrders':
      return { op: 'takeNewOrder' };
    case 'forRows':
      return { op: 'selectAll', table: effect.table };
    case 'continueIfPresent':
      return { op: 'select', table: effect.table, order };
    case 'delete':
      return { op: 'delete', table: effect.table, order };
    case 'insertIfAbsent':
      return { op: 'insert', table: effect.table, order, onDuplicate: 'ignore' };
    case 'insert': {
      const onDuplicate = hasUniqueIndex(state.config.spec.program, effect.table) ? 'fail' : 'allow';
      return { op: 'insert', table: effect.table, order, onDuplicate };
    }
    default:
      return unreachable(effect);
  }
}

function enterLoop(work: Work, [order, ...laterOrders]: readonly string[]): Outcome {
  if (!work.state.isRepeating) work.state.foundNothing = order === undefined;
  if (order === undefined) return 'skipBlock';
  setVariables(work, { order, laterOrders });
  return 'next';
}

export function connectToDatabase({ state, scope }: Work): void {
  const connection = scope.context.nextConnection();
  state.database = { connection, unsent: [] };
  scope.effects.push({ type: 'connect', owner: OWNER, connection, host: DATABASE_HOST, port: DATABASE_PORT });
}

export function sendQuery(work: Work, thread: number, query: Query): void {
  const { state, scope } = work;
  if (state.database === null) connectToDatabase(work);
  if (state.database === null) return;
  const { connection, unsent } = state.database;
  const message: DatabaseRequest = { kind: 'databaseRequest', thread, query, sizeBytes: DATABASE_MESSAGE_BYTES };
  if (unsent === null) scope.effects.push({ type: 'send', connection, message });
  else state.database = { connection, unsent: [...unsent, message] };
}

/** Updates the connection after it has opened or closed. */
export function onDatabaseInput({ state, scope }: Work, input: SystemInput<WireMessage, unknown>): void {
  if (input.type === 'closed') state.database = null;
  if (input.type !== 'connected' || state.database === null) return;
  const { connection, unsent } = state.database;
  for (const message of unsent ?? []) scope.effects.push({ type: 'send', connection, message });
  state.database = { connection, unsent: null };
}

/** Returns the answer that an input has for a thread. A closed connection fails the queries of all threads. */
export function resultIn(input: SystemInput<WireMessage, unknown>, thread: number): QueryResult | null {
  const failure = (message: string): QueryResult => ({
    orders: [],
    exception: { error: 'DatabaseException', message },
  });
  if (input.type === 'closed' && input.owner === OWNER) return failure('The connection to the database was closed');
  if (input.type !== 'received' || input.message.kind !== 'databaseResponse' || input.message.thread !== thread)
    return null;
  const { orders, error } = input.message;
  return error === null ? { orders, exception: null } : failure(error);
}
