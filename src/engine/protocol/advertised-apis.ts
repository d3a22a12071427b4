import { API_HANDLERS } from './api-handlers.ts';
import { apiVersionsResponse, type ApiVersionsResponse } from './generated/api-versions-response.ts';
import { API_KEYS, API_VERSIONS, type ApiName } from './generated/apis.ts';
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
  'UpdateFeatures',
];
/** In KRaft mode, brokers send these requests to the controller's own listener. */
const CONTROLLER_ONLY: readonly ApiName[] = ['AlterPartition', 'AllocateProducerIds'];

/** Returns whether a broker of a release accepts an API from its clients. */
export function isServedByBroker(api: ApiName, release: Release): boolean {
  const handler = API_HANDLERS[api];
  if (handler === 'unserved' || API_VERSIONS[release][api] === undefined) return false;
  const isQuorumApi = handler === 'raft' || handler === 'quorumController';
  if (release === '3.9') return !isQuorumApi && api !== 'DescribeTopicPartitions';
  return isQuorumApi ? FORWARDED.includes(api) : !CONTROLLER_ONLY.includes(api);
}

/** Builds a broker's ApiVersions response. Only a KRaft broker has features, and it omits those at level 0. */
export function brokerApiVersions(
  release: Release,
  finalized: { readonly epoch: number; readonly levels: Readonly<Record<string, number>> } | null,
): ApiVersionsResponse {
  const apiKeys = (Object.keys(API_HANDLERS) as ApiName[])
    .filter((api) => isServedByBroker(api, release))
    .map((api) => {
      const [lowest, maxVersion] = API_VERSIONS[release][api] ?? [0, 0];
      // Kafka 4 still announces the removed versions of Produce, because librdkafka looks for them (KAFKA-18659).
      return { apiKey: API_KEYS[api], minVersion: api === 'Produce' ? 0 : lowest, maxVersion };
    })
    .sort((a, b) => a.apiKey - b.apiKey);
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
