import { mapHas, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { ConnectionId } from '../../kernel/units.ts';

export type ClientRole = 'producer' | 'consumer';

/** The requests of a `client.id` that only a producer or only a consumer sends, and the connections that carried them. */
export type Roles = Readonly<
  Partial<Record<ClientRole, { readonly requestCount: number; readonly connections: readonly ConnectionId[] }>>
>;

/** Returns the kind of client that uses an API, or null if several kinds do. */
export function roleOf(api: string): ClientRole | null {
  if (/^(Produce|InitProducerId|Add\w+ToTxn|TxnOffsetCommit|EndTxn)$/.test(api)) return 'producer';
  return /^((Share)?Fetch|ShareAcknowledge|JoinGroup|SyncGroup|(ConsumerGroup|ShareGroup)?Heartbeat)$/.test(api)
    ? 'consumer'
    : null;
}

export function withRole(roles: Roles, api: string, connection: ConnectionId, open: PersistentMap<unknown>): Roles {
  const role = roleOf(api);
  if (role === null) return roles;
  const { requestCount = 0, connections: known = [] } = roles[role] ?? {};
  const connections = known.includes(connection)
    ? known
    : [...known.filter((id) => mapHas(open, String(id))), connection];
  return { ...roles, [role]: { requestCount: requestCount + 1, connections } };
}
