import {
  type ControllerOperation,
  writeRecord,
  isElrEnabled,
  NO_API_ERROR,
  type ApiError,
  apiError,
} from './controller-state.ts';
import { newRecord } from '../records/metadata-record.ts';
import { MIN_INSYNC_REPLICAS } from './partition-change.ts';
import {
  TOPIC_RESOURCE,
  alterationsOf,
  type Alteration,
  BROKER_RESOURCE,
  alterConfigs,
} from '../../../broker/configs/alter-configs.ts';
import type { RequestFrameOf } from '../../../protocol/wire.ts';
import type { AlterConfigsResponse } from '../../../protocol/generated/alter-configs-response.ts';
import { resourceConfigs, brokerConfigSources, registrationOf, registeredBrokers } from '../image/metadata-image.ts';
import { mapHas } from '../../../kernel/persistent-map.ts';
import { duplicatesOf } from '../../../kernel/duplicates.ts';

interface ConfigResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/** A config's name and its new value, which is null for a removal. */
type ConfigEntry = readonly [string, string | null];

/**
 * Writes config changes. Changing `min.insync.replicas` also empties the affected ELRs, because the high watermark may then
 * advance without their members.
 */
export function writeConfigChanges(
  operation: ControllerOperation,
  { resourceType, resourceName }: ConfigResource,
  changes: readonly ConfigEntry[],
): void {
  for (const [name, value] of changes)
    writeRecord(operation, newRecord('ConfigRecord', { resourceType, resourceName, name, value }));
  if (isElrEnabled(operation.image) && changes.some(([name]) => name === MIN_INSYNC_REPLICAS))
    writeRecord(
      operation,
      newRecord('ClearElrRecord', { topicName: resourceType === TOPIC_RESOURCE ? resourceName : '' }),
    );
}

/**
 * Alters the configs of topics and brokers (ConfigurationControlManager). `Simplified:` the controller also makes the checks
 * that Kafka makes on the broker before forwarding.
 */
export function alterRequestedConfigs(
  operation: ControllerOperation,
  frame: RequestFrameOf<'IncrementalAlterConfigs'> | RequestFrameOf<'AlterConfigs'>,
): AlterConfigsResponse {
  const alterations = alterationsOf(frame);
  const duplicates = duplicatesOf(alterations.map((one) => `${one.resourceType}:${one.resourceName}`));
  const responses = alterations.map((alteration) => {
    const { resourceType, resourceName } = alteration;
    const changes = duplicates.has(`${resourceType}:${resourceName}`)
      ? apiError('INVALID_REQUEST', 'Each resource must appear at most once.')
      : changesOfAlteration(operation, alteration);
    if ('errorCode' in changes) return { resourceType, resourceName, ...changes };
    if (!frame.body.validateOnly) writeConfigChanges(operation, alteration, changes);
    return { resourceType, resourceName, ...NO_API_ERROR };
  });
  return { throttleTimeMs: 0, responses };
}

function changesOfAlteration(
  { image, config }: ControllerOperation,
  alteration: Alteration,
): readonly ConfigEntry[] | ApiError {
  const { resourceType, resourceName } = alteration;
  const isBroker = resourceType === BROKER_RESOURCE;
  const stored = resourceConfigs(image, resourceType, resourceName);
  const outcome = alterConfigs(alteration, stored, {
    brokerId: Number(resourceName),
    sources: brokerConfigSources(image, isBroker ? resourceName : '', config.config.texts),
    knowsTopic: (topic) => mapHas(image.topicIds, topic),
  });
  if (!outcome.ok) return apiError(outcome.error, outcome.message);
  // A broker's config is written even if its value is the same, so that the broker reloads it.
  const names = new Set([
    ...alteration.operations.map(({ name }) => name),
    ...(alteration.replacesAll ? Object.keys(stored) : []),
  ]);
  const changes = [...names]
    .filter((name) => isBroker || outcome.configs[name] !== stored[name])
    .map((name): ConfigEntry => [name, outcome.configs[name] ?? null]);
  if (!isBroker) return changes;
  if (resourceName !== '' && registrationOf(image, Number(resourceName)) === undefined)
    return apiError('BROKER_ID_NOT_REGISTERED', `No node with id ${resourceName} found.`);
  // The controller must know the minimum that every broker uses, or an ELR could lack committed records.
  const minIsr = isElrEnabled(image) ? changes.find(([name]) => name === MIN_INSYNC_REPLICAS) : undefined;
  if (minIsr !== undefined && resourceName !== '')
    return apiError('INVALID_CONFIG', `Broker-level ${MIN_INSYNC_REPLICAS} cannot be altered while ELR is enabled.`);
  return minIsr?.[1] === null
    ? apiError('INVALID_CONFIG', `Cluster-level ${MIN_INSYNC_REPLICAS} cannot be removed while ELR is enabled.`)
    : changes;
}

/** Makes `min.insync.replicas` a cluster-wide config, as ELR requires (maybeGenerateElrSafetyRecords). */
export function writeElrSafetyRecords(operation: ControllerOperation): void {
  const { image, config } = operation;
  const write = (resourceName: string, value: string | null): void =>
    writeRecord(
      operation,
      newRecord('ConfigRecord', { resourceType: BROKER_RESOURCE, resourceName, name: MIN_INSYNC_REPLICAS, value }),
    );
  if (resourceConfigs(image, BROKER_RESOURCE, '')[MIN_INSYNC_REPLICAS] === undefined)
    write('', config.config.texts[MIN_INSYNC_REPLICAS] ?? '1');
  for (const { brokerId } of registeredBrokers(image))
    if (resourceConfigs(image, BROKER_RESOURCE, String(brokerId))[MIN_INSYNC_REPLICAS] !== undefined)
      write(String(brokerId), null);
}
