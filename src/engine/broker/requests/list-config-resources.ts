import { mapGet, mapKeys } from '../../kernel/persistent-map.ts';
import { errorCode } from '../../protocol/errors.ts';
import type { RequestBodies, ResponseBodies } from '../../protocol/generated/apis.ts';
import { BROKER_RESOURCE, CLIENT_METRICS_RESOURCE, GROUP_RESOURCE, TOPIC_RESOURCE } from '../configs/alter-configs.ts';
import type { BrokerState } from '../state/broker-state.ts';

const BROKER_LOGGER_RESOURCE = 8;

/** Lists the config resources of the requested types, or of all types. Version 0 lists only client metrics (KIP-1142). */
export function listConfigResources(
  { metadata, groupCoordinator: { configs } }: BrokerState,
  { resourceTypes }: RequestBodies['ListConfigResources'],
  version: number,
): ResponseBodies['ListConfigResources'] {
  const brokers = [...metadata.brokers, ...metadata.fencedBrokers].map(({ brokerId }) => String(brokerId));
  const namesByType = new Map<number, readonly string[]>([
    [GROUP_RESOURCE, mapKeys(configs).filter((groupId) => Object.keys(mapGet(configs, groupId) ?? {}).length > 0)],
    [CLIENT_METRICS_RESOURCE, []],
    [BROKER_LOGGER_RESOURCE, brokers],
    [BROKER_RESOURCE, brokers],
    [TOPIC_RESOURCE, mapKeys(metadata.topics)],
  ]);
  const types = version === 0 ? [CLIENT_METRICS_RESOURCE] : resourceTypes;
  if (types.some((type) => !namesByType.has(type)))
    return { throttleTimeMs: 0, errorCode: errorCode('UNSUPPORTED_VERSION'), configResources: [] };
  const configResources = [...namesByType]
    .filter(([type]) => types.length === 0 || types.includes(type))
    .flatMap(([resourceType, names]) => names.map((resourceName) => ({ resourceName, resourceType })));
  return { throttleTimeMs: 0, errorCode: 0, configResources };
}
