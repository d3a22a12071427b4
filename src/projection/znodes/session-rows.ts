import { arrayGet } from '../../engine/kernel/persistent-array.ts';
import { mapEntries, mapGet, mapValues, type PersistentMap } from '../../engine/kernel/persistent-map.ts';
import type { HostName, Zxid } from '../../engine/kernel/units.ts';
import type { TransactionBody } from '../../engine/protocol/zookeeper-types.ts';
import type { TrackedSession, ZooKeeperState } from '../../engine/control-plane/zookeeper/ensemble/state.ts';
import type { ZnodeTree } from '../../engine/control-plane/zookeeper/ensemble/znode-tree.ts';
import type { SessionRow, TransactionRow, TransactionStep } from './znodes-view.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { instantOfDate } from '../clock.ts';
import type { World } from '../../engine/world/world-state.ts';

/** Maps session ids to their clients, including sessions that have ended. */
export type ClientNames = ReadonlyMap<string, HostName>;

const REGISTRATION = /^\/brokers\/ids\/(\d+)$/;

/**
 * Updates the map of session ids to clients. A connected client is identified by its connection, and a disconnected
 * broker by its registration in the transaction log.
 */
export function clientNames(
  servers: readonly { readonly state: ZooKeeperState | null }[],
  seen: { readonly names: ClientNames; readonly zxid: Zxid },
): ClientNames {
  const names = new Map(seen.names);
  for (const { state } of servers) {
    if (state === null) continue;
    for (const { sessionId, peer } of mapValues(state.clients)) if (sessionId !== null) names.set(sessionId, peer);
    const { transactions } = state.log;
    for (let i = transactions.length - 1; i >= 0; i--) {
      const transaction = arrayGet(transactions, i)?.transaction;
      if (transaction === undefined || transaction.zxid <= seen.zxid) break;
      const brokerId = registeredId(transaction.body);
      if (brokerId !== null) names.set(transaction.sessionId, brokerHost(Number(brokerId)));
    }
  }
  return names.size === seen.names.size ? seen.names : names;
}

function registeredId(body: TransactionBody): string | null {
  if (body.type === 'multi') return body.bodies.reduce<string | null>((id, inner) => id ?? registeredId(inner), null);
  return body.type === 'create' ? (REGISTRATION.exec(body.path)?.[1] ?? null) : null;
}

/** Lists the sessions that a server knows. Only the leader tracks their expiry times. */
export function sessionsOf(
  tree: ZnodeTree,
  tracked: PersistentMap<TrackedSession> | null,
  names: ClientNames,
): readonly SessionRow[] {
  return mapEntries(tree.sessions).map(([sessionId, timeoutMs]) => ({
    sessionId,
    client: names.get(sessionId) ?? null,
    timeoutMs,
    expiresUs: tracked === null ? null : (mapGet(tracked, sessionId)?.deadlineUs ?? null),
  }));
}

const SHOWN_TRANSACTIONS = 24;
/** The limit on operations shown for one multi transaction. */
const SHOWN_STEPS = 8;

/** Returns the most recent applied transactions, newest first. */
export function transactionsOf(
  { log, tree }: ZooKeeperState,
  facts: { readonly names: ClientNames; readonly world: World },
): readonly TransactionRow[] {
  const rows: TransactionRow[] = [];
  for (let i = log.transactions.length - 1; i >= 0 && rows.length < SHOWN_TRANSACTIONS; i--) {
    const entry = arrayGet(log.transactions, i);
    if (entry === undefined || entry.transaction.zxid > tree.lastZxid) continue;
    const { zxid, timeMs, sessionId, xid, body } = entry.transaction;
    rows.push({
      zxid,
      atUs: instantOfDate(facts.world, timeMs),
      client: facts.names.get(sessionId) ?? null,
      steps: stepsOf(body, xid).slice(0, SHOWN_STEPS),
    });
  }
  return rows;
}

function stepsOf(body: TransactionBody, xid: number): readonly TransactionStep[] {
  switch (body.type) {
    case 'create':
    case 'delete':
    case 'check':
      return [{ type: body.type, path: body.path }];
    case 'setData':
      return [{ type: 'setData', path: body.path, version: body.version }];
    case 'createSession':
      return [{ type: 'createSession' }];
    case 'closeSession':
      return [{ type: 'closeSession', expired: xid === 0, paths: body.paths }];
    case 'multi':
      return body.bodies.flatMap((inner) => stepsOf(inner, xid));
    case 'error':
    case 'failedMulti':
      return [{ type: 'refused', error: body.error }];
  }
}
