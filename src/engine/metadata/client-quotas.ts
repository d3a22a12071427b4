import { mapDelete, mapSet, type PersistentMap } from '../kernel/persistent-map.ts';

/** The kinds of traffic that a client quota limits, with their keys in Kafka (QuotaConfig). */
export const QUOTA_KEYS = { produce: 'producer_byte_rate', fetch: 'consumer_byte_rate' } as const;

export type QuotaKind = keyof typeof QUOTA_KEYS;

export const QUOTA_KINDS: readonly QuotaKind[] = ['produce', 'fetch'];

/** The quotas of one client id, or the default ones, in bytes per second and broker. */
export type ClientQuota = { readonly [Kind in QuotaKind]?: number };

/** The quotas by client id. An entry has at least one quota. */
export type ClientQuotas = PersistentMap<ClientQuota>;

/** The key of the default quota for all client ids. Kafka rejects a quota for an empty client id, so the two cannot collide. */
export const DEFAULT_CLIENT = '';

/** The entity type of a client id (ClientQuotaEntity.CLIENT_ID). */
export const CLIENT_ID_ENTITY = 'client-id';

/** The `matchType` values of a DescribeClientQuotas filter. */
export const QUOTA_MATCH_TYPES = { exact: 0, default: 1, any: 2 } as const;

/** The subject of a quota in requests and metadata records. A null name means the default of that type. */
export type QuotaEntity = readonly { readonly entityType: string; readonly entityName: string | null }[];

export function entityOfClient(clientId: string): QuotaEntity {
  return [{ entityType: CLIENT_ID_ENTITY, entityName: clientId === DEFAULT_CLIENT ? null : clientId }];
}

/** Returns the client id of an entity that names only a client id. */
export function clientOfEntity(entity: QuotaEntity): string {
  return entity.at(-1)?.entityName ?? DEFAULT_CLIENT;
}

export function quotaKindOf(key: string): QuotaKind | undefined {
  return QUOTA_KINDS.find((kind) => QUOTA_KEYS[kind] === key);
}

/** Returns a client's quotas by Kafka's keys. */
export function quotaValues(quota: ClientQuota): readonly { readonly key: string; readonly value: number }[] {
  return QUOTA_KINDS.flatMap((kind) => {
    const value = quota[kind];
    return value === undefined ? [] : [{ key: QUOTA_KEYS[kind], value }];
  });
}

/** Sets one quota, or removes it with null. The order of the fields is fixed, because image checksums depend on it. */
export function withQuota(quota: ClientQuota, kind: QuotaKind, value: number | null): ClientQuota {
  const next: { [Kind in QuotaKind]?: number } = {};
  for (const each of QUOTA_KINDS) {
    const bytesPerSecond = each === kind ? value : (quota[each] ?? null);
    if (bytesPerSecond !== null) next[each] = bytesPerSecond;
  }
  return next;
}

/** Returns the quotas with one client's entry replaced, or removed if it is empty. */
export function putClientQuota(quotas: ClientQuotas, clientId: string, quota: ClientQuota): ClientQuotas {
  return quotaValues(quota).length === 0 ? mapDelete(quotas, clientId) : mapSet(quotas, clientId, quota);
}

/** Returns the message for a kind of quota that Kafka has and Highwater lacks. */
export function unsupportedQuotaMessage(what: string): string {
  return `Highwater does not support ${what}. It supports only producer_byte_rate and consumer_byte_rate, for a client id or as the default for all client ids.`;
}

/** Returns whether a key is one of the others that Kafka accepts for a client id. */
export function isUnsupportedQuotaKey(key: string): boolean {
  return key === 'request_percentage' || key === 'controller_mutation_rate';
}
