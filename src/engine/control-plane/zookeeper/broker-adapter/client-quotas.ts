import { alterClientQuotas, describeClientQuotas, validateEntity } from '../../../broker/quotas/quota-requests.ts';
import { unreachable } from '../../../kernel/assert.ts';
import { utf8Encode } from '../../../kernel/bytes.ts';
import { emptyMap, mapHas, mapKeys } from '../../../kernel/persistent-map.ts';
import { MAX_LONG } from '../../../kernel/units.ts';
import {
  clientOfEntity,
  DEFAULT_CLIENT,
  putClientQuota,
  QUOTA_KEYS,
  QUOTA_KINDS,
  quotaValues,
  withQuota,
  type ClientQuota,
  type ClientQuotas,
} from '../../../metadata/client-quotas.ts';
import type { ClientQuotaChange } from '../../../metadata/metadata-delta.ts';
import { errorCode } from '../../../protocol/errors.ts';
import type { AlterClientQuotasResponse } from '../../../protocol/generated/alter-client-quotas-response.ts';
import { configZnode } from '../../../protocol/znode-json.ts';
import { CLIENT_CONFIGS_PATH, CLUSTER_DEFAULT } from '../../../protocol/znodes.ts';
import type { ZkOperation, ZkResult } from '../client/contract.ts';
import type { ZkBroker } from './adapter-state.ts';
import { call, createNotification, storedIn } from './config-calls.ts';
import type { AlterQuotas, DescribeQuotas, QuotaStep } from './config-manager-state.ts';
import type { AdapterScope } from './contract.ts';

/** The prefix of a client's path below `/config`. */
const CLIENTS = 'clients/';

/**
 * Reads and applies all stored quotas, whose notifications may have expired (ZkConfigManager.startup). With a request, it
 * describes them instead (ZkAdminManager.describeClientQuotas).
 */
export function readClientQuotas(state: ZkBroker, request: DescribeQuotas | null, scope: AdapterScope): ZkBroker {
  const list = { op: 'getChildren', path: CLIENT_CONFIGS_PATH, watch: false } as const;
  return call(state, { step: 'listQuotas', request }, [list], scope);
}

/** Handles AlterClientQuotas on any broker, starting with a read of the clients' znodes (ZkAdminManager.alterClientQuotas). */
export function onAlterClientQuotas(state: ZkBroker, request: AlterQuotas, scope: AdapterScope): ZkBroker {
  const entities = request.body.entries
    .filter(({ entity }) => validateEntity(entity) === null)
    .map(({ entity }) => entityPathOf(clientOfEntity(entity)));
  return read(state, { step: 'readQuotasToAlter', request, entities }, scope);
}

export function onQuotaStep(
  state: ZkBroker,
  pending: QuotaStep,
  results: readonly ZkResult[],
  scope: AdapterScope,
): ZkBroker {
  // A missing znode means that there is no quota. An existing one means that another broker has just created it.
  const failure = results.find((result) => !result.ok && result.error !== 'NONODE' && result.error !== 'NODEEXISTS');
  if (failure?.ok === false) return fail(state, pending, `KeeperErrorCode = ${failure.error}`, scope);
  switch (pending.step) {
    case 'listQuotas':
      return onListed(state, pending.request, results[0], scope);
    case 'readQuotasToDescribe': {
      const { requestId, body } = pending.request;
      const response = describeClientQuotas(body, quotasIn(pending.entities, results), '3.9');
      scope.effects.push({ type: 'respond', requestId, api: 'DescribeClientQuotas', body: response });
      return state;
    }
    case 'readQuotasToAlter':
      return write(state, pending.request, quotasIn(pending.entities, results), scope);
    case 'writeQuotas':
      return results.every(({ ok }) => ok)
        ? respondToAlter(state, pending.request, pending.response, scope)
        : onAlterClientQuotas(state, pending.request, scope);
    default:
      return unreachable(pending);
  }
}

/** Reads the znodes of a step's entities. */
function read(state: ZkBroker, step: Extract<QuotaStep, { entities: unknown }>, scope: AdapterScope): ZkBroker {
  return step.entities.length === 0
    ? onQuotaStep(state, step, [], scope)
    : call(state, step, step.entities.map(readOperation), scope);
}

function readOperation(entity: string): ZkOperation {
  return { op: 'getData', path: `/config/${entity}`, watch: false };
}

function onListed(
  state: ZkBroker,
  request: DescribeQuotas | null,
  list: ZkResult | undefined,
  scope: AdapterScope,
): ZkBroker {
  const stored = (list?.ok === true && list.op === 'getChildren' ? list.children : []).map((name) => CLIENTS + name);
  if (request !== null) return read(state, { step: 'readQuotasToDescribe', request, entities: stored }, scope);
  // A quota may have been removed while the broker had no session.
  const applied = QUOTA_KINDS.flatMap((kind) => mapKeys(state.broker.clientQuotas[kind].limits)).map(entityPathOf);
  const entities = [...new Set([...stored, ...applied])];
  return entities.length === 0 ? state : call(state, { step: 'changed', entities }, entities.map(readOperation), scope);
}

/** Writes each valid entry with a notification. A znode without quotas is deleted (AdminZkClient.changeEntityConfig). */
function write(state: ZkBroker, request: AlterQuotas, stored: ClientQuotas, scope: AdapterScope): ZkBroker {
  const { response, changes } = alterClientQuotas(request.body.entries, stored, '3.9');
  if (request.body.validateOnly || changes.length === 0) return respondToAlter(state, request, response, scope);
  const operations: ZkOperation[] = [];
  let current = stored;
  for (const { clientId, quota } of changes) {
    const entity = entityPathOf(clientId);
    const path = `/config/${entity}`;
    const existed = mapHas(current, clientId);
    current = putClientQuota(current, clientId, quota);
    const data = quotaZnode(quota);
    if (mapHas(current, clientId))
      operations.push(
        existed
          ? { op: 'setData', path, data, version: -1 }
          : { op: 'create', path, data, ephemeral: false, sequential: false },
      );
    else if (existed) operations.push({ op: 'delete', path, version: -1 });
    operations.push(createNotification(entity));
  }
  return call(state, { step: 'writeQuotas', request, response }, operations, scope);
}

function respondToAlter(
  state: ZkBroker,
  { requestId }: AlterQuotas,
  body: AlterClientQuotasResponse,
  scope: AdapterScope,
): ZkBroker {
  scope.effects.push({ type: 'respond', requestId, api: 'AlterClientQuotas', body });
  return state;
}

/** Fails a request after its session has expired. Without a request, the next registration reads the quotas again. */
function fail(state: ZkBroker, pending: QuotaStep, errorMessage: string, scope: AdapterScope): ZkBroker {
  const error = { errorCode: errorCode('UNKNOWN_SERVER_ERROR'), errorMessage };
  if (pending.step === 'readQuotasToAlter' || pending.step === 'writeQuotas') {
    const entries = pending.request.body.entries.map(({ entity }) => ({ entity, ...error }));
    return respondToAlter(state, pending.request, { throttleTimeMs: 0, entries }, scope);
  }
  const body = { throttleTimeMs: 0, ...error, entries: null };
  if (pending.request !== null)
    scope.effects.push({ type: 'respond', requestId: pending.request.requestId, api: 'DescribeClientQuotas', body });
  return state;
}

/** Translates a path below `/config` and the result of reading it. A deleted znode removes the client's quotas. */
export function quotaChangesOf(entity: string, result: ZkResult | undefined): ClientQuotaChange[] {
  if (!entity.startsWith(CLIENTS) || result === undefined || (!result.ok && result.error !== 'NONODE')) return [];
  const configs = storedIn(result) ?? {};
  let quota: ClientQuota = {};
  for (const kind of QUOTA_KINDS) {
    const text = configs[QUOTA_KEYS[kind]];
    if (text !== undefined) quota = withQuota(quota, kind, Number(text));
  }
  const name = entity.slice(CLIENTS.length);
  return [{ clientId: name === CLUSTER_DEFAULT ? DEFAULT_CLIENT : decodeURIComponent(name), quota }];
}

function quotasIn(entities: readonly string[], results: readonly ZkResult[]): ClientQuotas {
  return entities
    .flatMap((entity, i) => quotaChangesOf(entity, results[i]))
    .reduce((quotas, { clientId, quota }) => putClientQuota(quotas, clientId, quota), emptyMap<ClientQuota>());
}

function quotaZnode(quota: ClientQuota): string {
  const longText = (value: number): string => (value >= MAX_LONG ? '9223372036854775807' : BigInt(value).toString());
  return configZnode(Object.fromEntries(quotaValues(quota).map(({ key, value }) => [key, longText(value)])));
}

/** Returns a client's path below `/config`, with its id percent-encoded (Sanitizer.sanitize). */
function entityPathOf(clientId: string): string {
  if (clientId === DEFAULT_CLIENT) return CLIENTS + CLUSTER_DEFAULT;
  const encode = (text: string): string =>
    Array.from(utf8Encode(text), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');
  return CLIENTS + clientId.replace(/[^\w.-]+/g, encode);
}
