import { API_HANDLERS, isShareApi } from './api-handlers.ts';
import { apiVersionsResponse, type ApiVersionsResponse } from './generated/api-versions-response.ts';
import { API_KEYS, API_VERSIONS, type ApiName } from './generated/apis.ts';
import type { Features } from './features.ts';
import type { Release } from '../kernel/release.ts';

/** The lowest and highest level of each feature that Kafka 4.4 supports, in the order of its ApiVersions response. */
export const SUPPORTED_FEATURES: Readonly<Record<string, readonly [number, number]>> = {
  'group.version': [0, 1],
  'kraft.version': [0, 1],
  'metadata.version': [7, 33],
  'share.version': [0, 2],
  'streams.version': [0, 1],
  'transaction.version': [0, 2],
  'eligible.leader.replicas.version': [0, 1],
};

/** The APIs of the controller quorum that a KRaft broker forwards. */
const FORWARDED: readonly ApiName[] = [
  'DescribeQuorum',
  'AddRaftVoter',
  'RemoveRaftVoter',
  'UnregisterBroker',
  'UnregisterController',
  'UpdateFeatures',
];
/** In KRaft mode, brokers send these requests to the controller's own listener. */
const CONTROLLER_ONLY: readonly ApiName[] = ['AlterPartition', 'AllocateProducerIds'];

/** Returns whether a broker of a release accepts an API from its clients. */
export function isServedByBroker(api: ApiName, release: Release): boolean {
  const handler = API_HANDLERS[api];
  if (handler === 'unserved' || API_VERSIONS[release][api] === undefined) return false;
  const isQuorumApi = handler === 'raft' || handler === 'quorumController';
  if (release === '3.9') return !isQuorumApi && !isShareApi(api) && api !== 'DescribeTopicPartitions';
  return isQuorumApi ? FORWARDED.includes(api) : !CONTROLLER_ONLY.includes(api);
}

/** Brokers and controllers send these requests to each other, in the latest version only. */
const INTER_BROKER = [
  'AlterPartition',
  'AllocateProducerIds',
  'LeaderAndIsr',
  'StopReplica',
  'UpdateMetadata',
  'ControlledShutdown',
] as const;
export type InterBrokerApi = (typeof INTER_BROKER)[number];

const CONSUMER_PROTOCOL: readonly ApiName[] = ['ConsumerGroupHeartbeat', 'ConsumerGroupDescribe'];

/**
 * `Simplified:` Kafka 3.9 also serves older versions of these APIs, which need message formats before magic 2, offsets
 * in ZooKeeper or other response fields. Kafka 4 has removed them (KIP-896).
 */
const LOWEST_VERSIONS: Partial<Record<ApiName, number>> = {
  Produce: 3,
  Fetch: 4,
  ListOffsets: 1,
  OffsetCommit: 1,
  OffsetFetch: 1,
  DescribeConfigs: 1,
};

/** Returns the lowest and highest version of an API that a broker accepts from real clients, or null for none. */
export function acceptedVersions(api: ApiName, features: Features): readonly [number, number] | null {
  const isConsumerProtocol = CONSUMER_PROTOCOL.includes(api);
  if (isConsumerProtocol && !features.consumerGroupProtocol) return null;
  // The consumer protocol of Kafka 3.9 is a preview, whose versions current clients no longer speak.
  const release = isConsumerProtocol ? '4.4' : features.release;
  const versions = API_VERSIONS[release][api];
  if (versions === undefined || !isServedByBroker(api, release) || INTER_BROKER.some((one) => one === api)) return null;
  return [Math.max(versions[0], LOWEST_VERSIONS[api] ?? 0), versions[1]];
}

/** Lists the APIs that have a range of versions, as an ApiVersions response does. */
function apiKeysOf(versionsOf: (api: ApiName) => readonly [number, number] | null): ApiVersionsResponse['apiKeys'] {
  return (Object.keys(API_HANDLERS) as ApiName[])
    .flatMap((api) => {
      const versions = versionsOf(api);
      if (versions === null) return [];
      const [lowest, maxVersion] = versions;
      // Kafka 4 still announces the removed versions of Produce, because librdkafka looks for them (KAFKA-18659).
      return { apiKey: API_KEYS[api], minVersion: api === 'Produce' ? 0 : lowest, maxVersion };
    })
    .sort((a, b) => a.apiKey - b.apiKey);
}

/** Narrows a broker's ApiVersions response to what real clients may use. An error response stays as it is. */
export function withAcceptedVersions(response: ApiVersionsResponse, features: Features): ApiVersionsResponse {
  return response.errorCode === 0
    ? { ...response, apiKeys: apiKeysOf((api) => acceptedVersions(api, features)) }
    : response;
}

/** Builds a broker's ApiVersions response. Only a KRaft broker has features, and it omits those at level 0. */
export function brokerApiVersions(
  { release }: Features,
  finalized: { readonly epoch: number; readonly levels: Readonly<Record<string, number>> } | null,
): ApiVersionsResponse {
  const apiKeys = apiKeysOf((api) => (isServedByBroker(api, release) ? (API_VERSIONS[release][api] ?? [0, 0]) : null));
  if (release === '3.9') return apiVersionsResponse({ apiKeys });
  return apiVersionsResponse({
    apiKeys,
    supportedFeatures: Object.entries(SUPPORTED_FEATURES).map(([name, [minVersion, maxVersion]]) => ({
      name,
      minVersion,
      maxVersion,
    })),
    finalizedFeaturesEpoch: finalized?.epoch ?? -1,
    finalizedFeatures: Object.entries(finalized?.levels ?? {})
      .filter(([, level]) => level > 0)
      .map(([name, level]) => ({ name, maxVersionLevel: level, minVersionLevel: level })),
  });
}
