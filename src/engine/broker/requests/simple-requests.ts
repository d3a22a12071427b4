import {
  apiVersionsResponse,
  type ApiVersionsResponseApiVersion,
} from '../../protocol/generated/api-versions-response.ts';
import { API_KEYS, REQUEST_CODECS, type ApiName } from '../../protocol/generated/apis.ts';
import { LATEST_VERSIONS } from '../../protocol/frames.ts';
import { describeClusterResponse } from '../../protocol/generated/describe-cluster-response.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { API_HANDLERS } from '../../protocol/api-handlers.ts';

const SERVED = (Object.keys(API_HANDLERS) as ApiName[]).filter(
  (api) => api !== 'DescribeTopicPartitions' && !['unserved', 'raft', 'quorumController'].includes(API_HANDLERS[api]),
);

const API_VERSIONS: readonly ApiVersionsResponseApiVersion[] = SERVED.slice()
  .sort((a, b) => API_KEYS[a] - API_KEYS[b])
  .map((api) => ({
    apiKey: API_KEYS[api],
    minVersion: REQUEST_CODECS[api].validVersions[0],
    maxVersion: LATEST_VERSIONS[api],
  }));

/** Responds with the supported APIs and their versions. */
export function onApiVersions(state: BrokerState, requestId: number, scope: BrokerScope): BrokerState {
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'ApiVersions',
    body: apiVersionsResponse({ apiKeys: API_VERSIONS }),
  });
  return state;
}

/** Responds with the brokers and the controller from the metadata cache. */
export function onDescribeCluster(state: BrokerState, requestId: number, scope: BrokerScope): BrokerState {
  const { metadata, identity } = state;
  const brokers = metadata.brokers.map((broker) => ({
    brokerId: broker.brokerId,
    host: broker.host,
    port: broker.port,
    rack: broker.rack,
    isFenced: false,
  }));
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'DescribeCluster',
    body: describeClusterResponse({ clusterId: identity.clusterId, controllerId: metadata.controllerId, brokers }),
  });
  return state;
}
