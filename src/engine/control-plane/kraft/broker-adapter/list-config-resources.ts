import {
  BROKER_LOGGER_RESOURCE,
  BROKER_RESOURCE,
  CLIENT_METRICS_RESOURCE,
  GROUP_RESOURCE,
  TOPIC_RESOURCE,
} from '../../../broker/configs/alter-configs.ts';
import { mapEntries, mapKeys } from '../../../kernel/persistent-map.ts';
import { errorCode } from '../../../protocol/errors.ts';
import type { RequestBodies, ResponseBodies } from '../../../protocol/generated/apis.ts';
import { parseResourceKey, type MetadataImage } from '../image/metadata-image.ts';

/** Lists the config resources of the requested types, or of all types. Version 0 lists only client metrics (KIP-1142). */
export function listConfigResources(
  image: MetadataImage,
  { resourceTypes }: RequestBodies['ListConfigResources'],
  version: number,
): ResponseBodies['ListConfigResources'] {
  const brokers = mapKeys(image.brokers);
  const configured = (type: number): string[] =>
    mapEntries(image.configs).flatMap(([key, configs]) => {
      const { resourceType, resourceName } = parseResourceKey(key);
      return resourceType === type && Object.keys(configs).length > 0 ? [resourceName] : [];
    });
  const namesByType = new Map<number, readonly string[]>([
    [GROUP_RESOURCE, configured(GROUP_RESOURCE)],
    [CLIENT_METRICS_RESOURCE, configured(CLIENT_METRICS_RESOURCE)],
    [BROKER_LOGGER_RESOURCE, brokers],
    [BROKER_RESOURCE, brokers],
    [TOPIC_RESOURCE, mapKeys(image.topicIds)],
  ]);
  const types = version === 0 ? [CLIENT_METRICS_RESOURCE] : resourceTypes;
  if (types.some((type) => !namesByType.has(type)))
    return { throttleTimeMs: 0, errorCode: errorCode('UNSUPPORTED_VERSION'), configResources: [] };
  const configResources = [...namesByType]
    .filter(([type]) => types.length === 0 || types.includes(type))
    .flatMap(([resourceType, names]) => names.map((resourceName) => ({ resourceName, resourceType })));
  return { throttleTimeMs: 0, errorCode: 0, configResources };
}
