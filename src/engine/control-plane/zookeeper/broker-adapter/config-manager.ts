import { errorCode } from '../../../protocol/errors.ts';
import {
  alterConfigsResponse,
  alterConfigsResponseAlterConfigsResourceResponse,
} from '../../../protocol/generated/alter-configs-response.ts';
import {
  incrementalAlterConfigsResponse,
  incrementalAlterConfigsResponseAlterConfigsResourceResponse,
} from '../../../protocol/generated/incremental-alter-configs-response.ts';
import type { RequestFrameOf } from '../../../protocol/wire.ts';
import { configZnode } from '../../../protocol/znode-json.ts';
import { CONFIG_CHANGES_PATH, topicConfigPath, CLUSTER_DEFAULT } from '../../../protocol/znodes.ts';
import type { ZkResponse, ZkOperation, ZkResult } from '../client/contract.ts';
import { findTopic } from '../../../broker/metadata/metadata-cache.ts';
import {
  alterationsOf,
  alterConfigs,
  TOPIC_RESOURCE,
  type ConfigContext,
  type Alteration,
} from '../../../broker/configs/alter-configs.ts';
import { buildDescribeConfigsResponse } from '../../../broker/configs/describe-configs-response.ts';
import type { AlterRequest, AlterResourceResult, ConfigCall, ConfigStep } from './config-manager-state.ts';
import { type ZkBroker, withAdapter } from './adapter-state.ts';
import { type AdapterScope, brokerScope } from './contract.ts';
import { applyDelta } from '../../../broker/apply-delta.ts';
import type { ConfigTexts } from '../../../configs/config-def.ts';
import type { ConfigChange } from '../../../metadata/metadata-delta.ts';
import { call, createNotification, NOTIFICATION, storedIn } from './config-calls.ts';
import { onQuotaStep, quotaChangesOf } from './client-quotas.ts';

/** Any broker that sees a notification older than this deletes it (ZkConfigManager). */
const CHANGE_EXPIRATION_MS = 900_000;

/**
 * Lists the config change notifications and sets a watch. It runs after registration, in each new session and whenever
 * the watch fires.
 */
export function listenForConfigChanges(state: ZkBroker, scope: AdapterScope): ZkBroker {
  return call(state, { step: 'list' }, [{ op: 'getChildren', path: CONFIG_CHANGES_PATH, watch: true }], scope);
}

/**
 * Handles AlterConfigs and IncrementalAlterConfigs (KafkaApis.handleAlterConfigs and handleIncrementalAlterConfigs).
 * Any broker can alter topic and cluster-wide configs, but only its own per-broker configs.
 */
export function onAlterConfigs(
  state: ZkBroker,
  requestId: number,
  frame: RequestFrameOf<'IncrementalAlterConfigs'> | RequestFrameOf<'AlterConfigs'>,
  scope: AdapterScope,
): ZkBroker {
  const alterations = alterationsOf(frame);
  const request: AlterRequest = { requestId, api: frame.api, alterations, validateOnly: frame.body.validateOnly };
  if (alterations.length === 0) return alter(state, request, [], scope);
  const operations = alterations.map((alteration): ZkOperation => ({
    op: 'getData',
    path: `/config/${entityOf(alteration)}`,
    watch: false,
  }));
  return call(state, { step: 'readToAlter', request }, operations, scope);
}

/**
 * Handles DescribeConfigs (KafkaApis.handleDescribeConfigs). Topic overrides are read from ZooKeeper, and everything
 * else comes from local state.
 */
export function onDescribeConfigs(
  state: ZkBroker,
  requestId: number,
  frame: RequestFrameOf<'DescribeConfigs'>,
  scope: AdapterScope,
): ZkBroker {
  const topics = frame.body.resources.flatMap(({ resourceType, resourceName }) =>
    resourceType === TOPIC_RESOURCE && findTopic(state.broker.metadata, resourceName) !== null ? [resourceName] : [],
  );
  if (topics.length === 0) {
    scope.effects.push({
      type: 'respond',
      requestId,
      api: 'DescribeConfigs',
      body: buildDescribeConfigsResponse(configContextOf(state), frame, () => ({})),
    });
    return state;
  }
  const operations = topics.map((topic): ZkOperation => ({
    op: 'getData',
    path: topicConfigPath(topic),
    watch: false,
  }));
  return call(state, { step: 'readToDescribe', requestId, frame, topics }, operations, scope);
}

function entityOf({ resourceType, resourceName }: Alteration): string {
  return resourceType === TOPIC_RESOURCE
    ? `topics/${resourceName}`
    : `brokers/${resourceName === '' ? CLUSTER_DEFAULT : resourceName}`;
}

/** Handles the response to one of the config manager's ZooKeeper calls. */
export function onConfigZkResponse(state: ZkBroker, response: ZkResponse, scope: AdapterScope): ZkBroker {
  const pending = state.adapter.configs.calls.find((one) => one.tag === response.tag);
  if (pending === undefined) return state;
  const configs = { ...state.adapter.configs, calls: state.adapter.configs.calls.filter((one) => one !== pending) };
  return onStep(withAdapter(state, { configs }), pending, response.results, scope);
}

function onStep(state: ZkBroker, pending: ConfigCall, results: readonly ZkResult[], scope: AdapterScope): ZkBroker {
  switch (pending.step) {
    case 'list':
      return onList(state, results[0], scope);
    case 'notifications':
      return onNotifications(state, pending, results, scope);
    case 'changed':
      return onChanged(state, pending.entities, results, scope);
    case 'purge':
      return state;
    case 'readToAlter':
      return alter(state, pending.request, results, scope);
    case 'write':
      respond(
        pending.request,
        pending.verdicts.map((verdict) => checkWriteResult(verdict, results)),
        scope,
      );
      return state;
    case 'readToDescribe': {
      const { requestId, frame, topics } = pending;
      const body = buildDescribeConfigsResponse(
        configContextOf(state),
        frame,
        (topic) => storedIn(results[topics.indexOf(topic)]) ?? {},
      );
      scope.effects.push({ type: 'respond', requestId, api: 'DescribeConfigs', body });
      return state;
    }
    default:
      return onQuotaStep(state, pending, results, scope);
  }
}

function onList(state: ZkBroker, list: ZkResult | undefined, scope: AdapterScope): ZkBroker {
  if (list?.ok !== true || list.op !== 'getChildren' || list.children.length === 0) return state;
  const names = list.children;
  const applyAbove = state.adapter.configs.lastExecutedChange;
  const latest = names.reduce((max, name) => Math.max(max, changeNumber(name)), applyAbove);
  const listening = withAdapter(state, { configs: { ...state.adapter.configs, lastExecutedChange: latest } });
  const operations = names.map((name): ZkOperation => ({
    op: 'getData',
    path: `${CONFIG_CHANGES_PATH}/${name}`,
    watch: false,
  }));
  return call(listening, { step: 'notifications', names, applyAbove }, operations, scope);
}

function changeNumber(name: string): number {
  const number = Number(name.slice(NOTIFICATION.length));
  return name.startsWith(NOTIFICATION) && Number.isInteger(number) ? number : -1;
}

/** Reads the entities named by new notifications and deletes expired notifications. */
function onNotifications(
  state: ZkBroker,
  pending: Extract<ConfigStep, { step: 'notifications' }>,
  results: readonly ZkResult[],
  scope: AdapterScope,
): ZkBroker {
  const entities: string[] = [];
  const expired: ZkOperation[] = [];
  pending.names.forEach((name, i) => {
    const result = results[i];
    if (result?.ok !== true || result.op !== 'getData') return;
    const entity = changeNumber(name) > pending.applyAbove ? parseNotification(result.data) : null;
    if (entity !== null && !entities.includes(entity)) entities.push(entity);
    if (scope.context.nowMs - result.stat.ctimeMs > CHANGE_EXPIRATION_MS)
      expired.push({ op: 'delete', path: `${CONFIG_CHANGES_PATH}/${name}`, version: -1 });
  });
  let next = state;
  const reads = entities.map((entity): ZkOperation => ({ op: 'getData', path: `/config/${entity}`, watch: false }));
  if (entities.length > 0) next = call(next, { step: 'changed', entities }, reads, scope);
  if (expired.length > 0) next = call(next, { step: 'purge' }, expired, scope);
  return next;
}

/**
 * Returns the entity path from a notification such as `{"version":2,"entity_path":"topics/orders"}`, or null if it is
 * malformed.
 */
function parseNotification(data: string): string | null {
  try {
    const parsed: unknown = JSON.parse(data);
    const path = typeof parsed === 'object' && parsed !== null && 'entity_path' in parsed ? parsed.entity_path : null;
    return typeof path === 'string' ? path : null;
  } catch {
    return null;
  }
}

function onChanged(
  state: ZkBroker,
  entities: readonly string[],
  results: readonly ZkResult[],
  scope: AdapterScope,
): ZkBroker {
  const configs = entities.flatMap((entity, i) => configChangesOf(entity, storedIn(results[i])));
  const clientQuotas = entities.flatMap((entity, i) => quotaChangesOf(entity, results[i]));
  return { ...state, broker: applyDelta(state.broker, { configs, clientQuotas }, brokerScope(scope)).state };
}

/** Translates a path below `/config` and its stored configs. Entities other than topics and brokers are ignored. */
function configChangesOf(entity: string, configs: ConfigTexts | null): ConfigChange[] {
  if (configs === null) return [];
  const name = entity.slice(entity.indexOf('/') + 1);
  if (entity.startsWith('topics/')) return [{ resource: 'topic', topic: name, configs }];
  if (!entity.startsWith('brokers/')) return [];
  if (name === CLUSTER_DEFAULT) return [{ resource: 'broker', brokerId: null, configs }];
  return String(Number(name)) === name ? [{ resource: 'broker', brokerId: Number(name), configs }] : [];
}

/** Applies and validates the operations, then writes each valid result together with a change notification. */
function alter(state: ZkBroker, request: AlterRequest, results: readonly ZkResult[], scope: AdapterScope): ZkBroker {
  const params = configContextOf(state);
  const operations: ZkOperation[] = [];
  const verdicts = request.alterations.map((alteration, i): AlterResourceResult => {
    const { resourceType, resourceName } = alteration;
    if (isDuplicate(request.alterations, alteration))
      return {
        resourceType,
        resourceName,
        error: 'INVALID_REQUEST',
        message: 'Each resource must appear at most once.',
      };
    const stored = storedIn(results[i]);
    const outcome = alterConfigs(alteration, stored ?? {}, params);
    if (!outcome.ok) return { resourceType, resourceName, error: outcome.error, message: outcome.message };
    const path = `/config/${entityOf(alteration)}`;
    const data = configZnode(outcome.configs);
    operations.push(
      stored === null
        ? { op: 'create', path, data, ephemeral: false, sequential: false }
        : { op: 'setData', path, data, version: -1 },
    );
    operations.push(createNotification(entityOf(alteration)));
    return { resourceType, resourceName, error: 'NONE', message: null };
  });
  if (operations.length > 0 && !request.validateOnly)
    return call(state, { step: 'write', request, verdicts }, operations, scope);
  respond(request, verdicts, scope);
  return state;
}

function configContextOf({ broker: { identity, config, metadata } }: ZkBroker): ConfigContext {
  return {
    brokerId: identity.brokerId,
    sources: config.sources,
    knowsTopic: (topic) => findTopic(metadata, topic) !== null,
  };
}

function isDuplicate(alterations: readonly Alteration[], { resourceType, resourceName }: Alteration): boolean {
  return (
    alterations.filter((other) => other.resourceType === resourceType && other.resourceName === resourceName).length > 1
  );
}

/** Turns a failed ZooKeeper write, caused by session expiry or a deleted znode, into an error result. */
function checkWriteResult(verdict: AlterResourceResult, results: readonly ZkResult[]): AlterResourceResult {
  const failed = results.find((result) => !result.ok);
  if (verdict.error !== 'NONE' || failed === undefined || failed.ok) return verdict;
  return { ...verdict, error: 'UNKNOWN_SERVER_ERROR', message: `KeeperErrorCode = ${failed.error}` };
}

function respond(
  { requestId, api }: AlterRequest,
  verdicts: readonly AlterResourceResult[],
  scope: AdapterScope,
): void {
  const fields = verdicts.map(({ resourceType, resourceName, error, message }) => ({
    resourceType,
    resourceName,
    errorCode: errorCode(error),
    errorMessage: message,
  }));
  if (api === 'AlterConfigs') {
    const responses = fields.map(alterConfigsResponseAlterConfigsResourceResponse);
    scope.effects.push({ type: 'respond', requestId, api, body: alterConfigsResponse({ responses }) });
    return;
  }
  const responses = fields.map(incrementalAlterConfigsResponseAlterConfigsResourceResponse);
  scope.effects.push({ type: 'respond', requestId, api, body: incrementalAlterConfigsResponse({ responses }) });
}
