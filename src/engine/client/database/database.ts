import { unreachable } from '../../kernel/assert.ts';
import type { Machine } from '../../kernel/machine-contract.ts';
import type { Mutable } from '../../kernel/mutable.ts';
import { arrayFrom, arrayPush, arrayToList } from '../../kernel/persistent-array.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { ProcessStart, SystemEffect, SystemInput } from '../../kernel/system.ts';
import {
  DATABASE_MESSAGE_BYTES,
  DATABASE_PORT,
  orderIdOf,
  type Query,
  type TableName,
} from '../../protocol/database-messages.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import type { ClientTrace } from '../trace.ts';
import { EMPTY_DATABASE, type Change, type DatabaseSpec, type DatabaseState, type Session } from './database-state.ts';

type Input = SystemInput<WireMessage, never>;
type Effect = SystemEffect<WireMessage, ClientTrace>;
type Insert = Extract<Query, { op: 'insert' }>;

interface Work {
  readonly state: Mutable<DatabaseState>;
  readonly scope: Scope<Effect>;
}

/** A small SQL database with unique indexes and READ COMMITTED transactions. `Simplified:` it never fails. */
export const database: Machine<ProcessStart<DatabaseSpec>, DatabaseState, Input, Effect> = {
  init({ config: { orders = [], newOrders = [] } }, context) {
    const rows = arrayFrom(orders.map((order, i) => ({ id: i + 1, order, atUs: context.nowUs })));
    const { tables, nextIds } = EMPTY_DATABASE;
    return {
      state: {
        ...EMPTY_DATABASE,
        tables: { ...tables, orders: rows },
        nextIds: { ...nextIds, orders: orders.length + 1 },
        newOrders,
      },
      effects: [{ type: 'listen', port: DATABASE_PORT }],
    };
  },

  step(state, input, context) {
    const work: Work = { state: { ...state }, scope: { context, effects: [] } };
    onInput(work, input);
    for (const session of work.state.sessions) if (session.blocked !== null) insert(work, session, session.blocked);
    return { state: work.state, effects: work.scope.effects };
  },
};

function onInput(work: Work, input: Input): void {
  const { state } = work;
  if (input.type === 'accepted') state.clients = [...state.clients, { connection: input.connection, host: input.peer }];
  else if (input.type === 'closed') {
    // Closing a connection rolls its transactions back.
    state.clients = state.clients.filter(({ connection }) => connection !== input.connection);
    state.sessions = state.sessions.filter(({ connection }) => connection !== input.connection);
  } else if (input.type === 'received' && input.message.kind === 'databaseRequest') {
    const idle: Session = { connection: input.connection, thread: input.message.thread, changes: null, blocked: null };
    execute(work, state.sessions.find((one) => isSame(one, idle)) ?? idle, input.message.query);
  }
}

function execute(work: Work, session: Session, query: Query): void {
  switch (query.op) {
    case 'begin':
      return respond(work, { ...session, changes: session.changes ?? [] });
    case 'commit':
      for (const change of session.changes ?? []) apply(work, session, change);
      return respond(work, { ...session, changes: null });
    case 'rollback':
      return respond(work, { ...session, changes: null });
    case 'takeNewOrder': {
      const orders = work.state.newOrders.slice(0, 1);
      work.state.newOrders = work.state.newOrders.slice(1);
      return respond(work, session, orders);
    }
    case 'selectAll':
      return respond(work, session, visibleOrders(work, session, query.table));
    case 'select':
      return respond(work, session, visibleOrders(work, session, query.table).filter(matches(query.order)));
    case 'delete':
      return write(work, session, { op: 'delete', table: query.table, order: query.order });
    case 'insert':
      return insert(work, session, query);
    default:
      return unreachable(query);
  }
}

function insert(work: Work, session: Session, query: Insert): void {
  const { table, order, onDuplicate } = query;
  if (onDuplicate === 'allow') return write(work, session, { op: 'insert', table, order });
  if (visibleOrders(work, session, table).some(matches(order))) {
    if (onDuplicate === 'fail') return respond(work, session, [], `duplicate key ${orderIdOf(order)} in ${table}`);
    const client = clientOf(work, session);
    work.scope.effects.push({ type: 'trace', event: { type: 'InsertIgnored', client, table, order } });
    return respond(work, session);
  }
  const blocked = { ...session, blocked: query };
  if (lockHolder(work, blocked) === undefined) return write(work, session, { op: 'insert', table, order });
  if (isDeadlocked(work, blocked)) return respond(work, { ...session, changes: null }, [], 'deadlock detected');
  putSession(work, blocked);
}

/** Returns the other session whose open transaction has inserted the key that this session waits for. */
function lockHolder({ state }: Work, session: Session): Session | undefined {
  const { blocked } = session;
  if (blocked === null) return undefined;
  const locks = ({ op, table, order }: Change): boolean =>
    op === 'insert' && table === blocked.table && matches(order)(blocked.order);
  return state.sessions.find((other) => !isSame(other, session) && other.changes?.some(locks) === true);
}

function isDeadlocked(work: Work, session: Session): boolean {
  let holder = lockHolder(work, session);
  for (let i = 0; holder !== undefined && i < work.state.sessions.length; i++) {
    if (isSame(holder, session)) return true;
    holder = lockHolder(work, holder);
  }
  return false;
}

/** Returns the committed orders of a table, with the session's own changes. */
function visibleOrders({ state }: Work, { changes }: Session, table: TableName): readonly string[] {
  let orders = arrayToList(state.tables[table]).map(({ order }) => order);
  for (const { op, order } of changes?.filter((change) => change.table === table) ?? [])
    orders = op === 'insert' ? [...orders, order] : orders.filter((one) => !matches(order)(one));
  return orders;
}

function write(work: Work, session: Session, change: Change): void {
  if (session.changes === null) apply(work, session, change);
  respond(work, { ...session, changes: session.changes === null ? null : [...session.changes, change] });
}

function apply(work: Work, session: Session, { op, table, order }: Change): void {
  const { state, scope } = work;
  const before = state.tables[table];
  const id = state.nextIds[table];
  const rows =
    op === 'insert'
      ? arrayPush(before, { id, order, atUs: scope.context.nowUs })
      : arrayFrom(arrayToList(before).filter((row) => !matches(order)(row.order)));
  if (rows.length === before.length) return;
  state.tables = { ...state.tables, [table]: rows };
  if (op === 'insert') state.nextIds = { ...state.nextIds, [table]: id + 1 };
  const type = op === 'insert' ? 'RowInserted' : 'RowDeleted';
  scope.effects.push({ type: 'trace', event: { type, client: clientOf(work, session), table, order } });
}

/** Stores the session as the query has left it, and sends the result. */
function respond(work: Work, session: Session, orders: readonly string[] = [], error: string | null = null): void {
  putSession(work, { ...session, blocked: null });
  const { connection, thread } = session;
  const message = { kind: 'databaseResponse', thread, orders, error, sizeBytes: DATABASE_MESSAGE_BYTES } as const;
  work.scope.effects.push({ type: 'send', connection, message });
}

function putSession({ state }: Work, session: Session): void {
  const others = state.sessions.filter((other) => !isSame(other, session));
  state.sessions = session.changes === null && session.blocked === null ? others : [...others, session];
}

function clientOf({ state }: Work, session: Session): string {
  return state.clients.find(({ connection }) => connection === session.connection)?.host ?? '';
}

function isSame(a: Session, b: Session): boolean {
  return a.connection === b.connection && a.thread === b.thread;
}

function matches(order: string): (other: string) => boolean {
  const id = orderIdOf(order);
  return (other) => orderIdOf(other) === id;
}
