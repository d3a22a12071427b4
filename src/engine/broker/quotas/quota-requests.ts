import { compareStrings } from '../../kernel/order.ts';
import { mapEntries, mapGet } from '../../kernel/persistent-map.ts';
import type { Release } from '../../kernel/release.ts';
import { MAX_LONG } from '../../kernel/units.ts';
import {
  CLIENT_ID_ENTITY,
  clientOfEntity,
  DEFAULT_CLIENT,
  entityOfClient,
  isUnsupportedQuotaKey,
  QUOTA_KEYS,
  QUOTA_MATCH_TYPES,
  quotaKindOf,
  quotaValues,
  unsupportedQuotaMessage,
  withQuota,
  type ClientQuota,
  type ClientQuotas,
  type QuotaEntity,
} from '../../metadata/client-quotas.ts';
import type { ClientQuotaChange } from '../../metadata/metadata-delta.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type {
  AlterClientQuotasRequestEntryData,
  AlterClientQuotasRequestOpData,
} from '../../protocol/generated/alter-client-quotas-request.ts';
import type { AlterClientQuotasResponse } from '../../protocol/generated/alter-client-quotas-response.ts';
import type {
  DescribeClientQuotasRequest,
  DescribeClientQuotasRequestComponentData,
} from '../../protocol/generated/describe-client-quotas-request.ts';
import type { DescribeClientQuotasResponse } from '../../protocol/generated/describe-client-quotas-response.ts';

const ENTITY_TYPES: readonly string[] = [CLIENT_ID_ENTITY, 'user', 'ip'];
const MATCH_TYPE_NAMES: readonly string[] = ['MATCH_TYPE_EXACT', 'MATCH_TYPE_DEFAULT', 'MATCH_TYPE_SPECIFIED'];
/** A byte rate may differ from an integer by this much. */
const EPSILON = 1e-6;

/** The response to AlterClientQuotas, and the quotas to store, in order. */
export interface QuotaAlterations {
  readonly response: AlterClientQuotasResponse;
  readonly changes: readonly ClientQuotaChange[];
}

/**
 * Validates and applies the entries of AlterClientQuotas (ClientQuotaControlManager in Kafka 4.4, ZkAdminManager in 3.9).
 * `Simplified:` quotas for users and IP addresses, `request_percentage` and `controller_mutation_rate` are rejected.
 */
export function alterClientQuotas(
  entries: readonly AlterClientQuotasRequestEntryData[],
  stored: ClientQuotas,
  release: Release,
): QuotaAlterations {
  const results = new Map<string, AlterClientQuotasResponse['entries'][number]>();
  const changes: ClientQuotaChange[] = [];
  for (const { entity, ops } of entries) {
    const name = entityText(entity);
    const clientId = clientOfEntity(entity);
    const repeatsKey = ops.some(({ key }, i) => ops.findIndex((other) => other.key === key) !== i);
    const before = changes.findLast((one) => one.clientId === clientId)?.quota ?? mapGet(stored, clientId) ?? {};
    const outcome =
      release !== '3.9' && (repeatsKey || results.has(name))
        ? `Ignoring duplicate entity ${name}`
        : (validateEntity(entity) ?? applyOperations(before, ops, release));
    if (typeof outcome !== 'string') changes.push({ clientId, quota: outcome });
    results.set(
      name,
      typeof outcome === 'string'
        ? { entity, errorCode: errorCode('INVALID_REQUEST'), errorMessage: outcome }
        : { entity, errorCode: 0, errorMessage: null },
    );
  }
  return { response: { throttleTimeMs: 0, entries: [...results.values()] }, changes };
}

/** Formats an entity like ClientQuotaEntity.toString. */
function entityText(entity: QuotaEntity): string {
  const entries = entity.map(({ entityType, entityName }) => `${entityType}=${entityName}`).sort(compareStrings);
  return `ClientQuotaEntity(entries={${entries.join(', ')}})`;
}

/** Returns why an entity cannot have quotas, or null. */
export function validateEntity(entity: QuotaEntity): string | null {
  if (entity.length === 0) return 'Invalid empty client quota entity';
  for (const { entityType, entityName } of entity) {
    if (!ENTITY_TYPES.includes(entityType)) return `Unhandled client quota entity type: ${entityType}`;
    if (entityName === '') return `Empty ${entityType} not supported`;
  }
  const other = entity.find(({ entityType }) => entityType !== CLIENT_ID_ENTITY);
  return other === undefined ? null : unsupportedQuotaMessage(`quotas for the entity type ${other.entityType}`);
}

/** Returns the quotas after the operations, or the first error. Removing a key that is not set is no error. */
function applyOperations(
  before: ClientQuota,
  operations: readonly AlterClientQuotasRequestOpData[],
  release: Release,
): ClientQuota | string {
  let quota = before;
  for (const { key, value, remove } of operations) {
    const kind = quotaKindOf(key);
    if (kind === undefined) {
      if (remove) continue;
      return isUnsupportedQuotaKey(key) ? unsupportedQuotaMessage(key) : `Invalid configuration key ${key}`;
    }
    const error = remove ? null : validateRate(QUOTA_KEYS[kind], value, release);
    if (error !== null) return error;
    quota = withQuota(quota, kind, remove ? null : release === '3.9' ? Math.trunc(value + EPSILON) : value);
  }
  return quota;
}

function validateRate(key: string, value: number, release: Release): string | null {
  if (release === '3.9') {
    // Kafka adds the tolerance and rounds towards zero, so it rejects every negative integer too.
    const isLong = Math.abs(value) <= MAX_LONG && Math.abs(Math.trunc(value + EPSILON) - value) <= EPSILON;
    return isLong ? null : `Configuration ${key} must be a LONG value`;
  }
  if (!Number.isFinite(value)) return `Quota ${key} must be a finite number`;
  if (value <= 0) return `Quota ${key} must be greater than 0`;
  if (value > MAX_LONG) return `Proposed value for ${key} is too large for a LONG.`;
  return value % 1 > EPSILON ? `${key} cannot be a fractional value.` : null;
}

/** Responds to DescribeClientQuotas (ClientQuotasImage.describe). A filter for users or IP addresses matches nothing. */
export function describeClientQuotas(
  { components, strict }: DescribeClientQuotasRequest,
  quotas: ClientQuotas,
  release: Release,
): DescribeClientQuotasResponse {
  const failure = validateFilter(components, release);
  if (failure !== null)
    return { throttleTimeMs: 0, errorCode: errorCode(failure[0]), errorMessage: failure[1], entries: null };
  const matches = (clientId: string): boolean =>
    components.length === 0 ? !strict : components.every((component) => matchesClient(component, clientId));
  const entries = mapEntries(quotas)
    .filter(([clientId]) => matches(clientId))
    .map(([clientId, quota]) => ({ entity: entityOfClient(clientId), values: quotaValues(quota) }));
  return { throttleTimeMs: 0, errorCode: 0, errorMessage: '', entries };
}

function matchesClient(
  { entityType, matchType, match }: DescribeClientQuotasRequestComponentData,
  clientId: string,
): boolean {
  if (entityType !== CLIENT_ID_ENTITY) return false;
  if (matchType === QUOTA_MATCH_TYPES.any) return true;
  return clientId === DEFAULT_CLIENT
    ? matchType === QUOTA_MATCH_TYPES.default
    : matchType === QUOTA_MATCH_TYPES.exact && match === clientId;
}

type FilterError = readonly [error: ErrorName, message: string | null];

function validateFilter(
  components: readonly DescribeClientQuotasRequestComponentData[],
  release: Release,
): FilterError | null {
  // Kafka 3.9 fails on such a component while it builds the filter, before any other check.
  const isMalformed = ({ matchType, match }: DescribeClientQuotasRequestComponentData): boolean =>
    matchType === QUOTA_MATCH_TYPES.exact ? match === null : MATCH_TYPE_NAMES[matchType] === undefined;
  if (release === '3.9' && components.some(isMalformed)) return ['UNKNOWN_SERVER_ERROR', null];
  const types: string[] = [];
  for (const component of components) {
    const error = release === '3.9' ? zooKeeperFilterError(component, types) : kraftFilterError(component, types);
    if (error !== null) return error;
    types.push(component.entityType);
  }
  if (!types.includes('ip') || types.length === 1) return null;
  const separator = release === '3.9' ? ',' : '.';
  return [
    'INVALID_REQUEST',
    `Invalid entity filter component combination${separator} IP filter component should not be used with user or clientId filter component.`,
  ];
}

function kraftFilterError(
  { entityType, matchType, match }: DescribeClientQuotasRequestComponentData,
  earlierTypes: readonly string[],
): FilterError | null {
  if (entityType === '') return ['INVALID_REQUEST', 'Invalid empty entity type.'];
  if (earlierTypes.includes(entityType))
    return ['INVALID_REQUEST', `Entity type ${entityType} cannot appear more than once in the filter.`];
  if (!ENTITY_TYPES.includes(entityType)) return ['UNSUPPORTED_VERSION', `Unsupported entity type ${entityType}`];
  const name = MATCH_TYPE_NAMES[matchType];
  if (name === undefined) return ['INVALID_REQUEST', `Unknown match type ${matchType}`];
  if ((matchType === QUOTA_MATCH_TYPES.exact) === (match !== null)) return null;
  const mistake = match === null ? 'set match string to null' : 'also specified a match string';
  return ['INVALID_REQUEST', `Request specified ${name}, but ${mistake}.`];
}

function zooKeeperFilterError(
  { entityType }: DescribeClientQuotasRequestComponentData,
  earlierTypes: readonly string[],
): FilterError | null {
  if (entityType === '') return ['INVALID_REQUEST', 'Unexpected empty filter component entity type'];
  if (!ENTITY_TYPES.includes(entityType))
    return ['UNSUPPORTED_VERSION', `Custom entity type '${entityType}' not supported`];
  const word = entityType === CLIENT_ID_ENTITY ? 'client' : entityType;
  return earlierTypes.includes(entityType)
    ? ['INVALID_REQUEST', `Duplicate ${word} filter component entity type`]
    : null;
}
