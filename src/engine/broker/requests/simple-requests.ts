import { brokerApiVersions } from '../../protocol/advertised-apis.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import type { ApiVersionsRequest } from '../../protocol/generated/api-versions-request.ts';
import { latestVersion } from '../../protocol/api-versions.ts';
import { API_KEYS } from '../../protocol/generated/apis.ts';
import { apiVersionsResponse, type ApiVersionsResponse } from '../../protocol/generated/api-versions-response.ts';
import { describeClusterResponse } from '../../protocol/generated/describe-cluster-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import type { BrokerIdentity, BrokerScope } from '../contract/contract.ts';
import type { BrokerState } from '../state/broker-state.ts';
import { CLUSTER_OPERATIONS } from '../../protocol/authorized-operations.ts';

const BROKER_ENDPOINT = 1;
const CONTROLLER_ENDPOINT = 2;
/** Older clients fail on a feature whose lowest level is 0 (KAFKA-17011). */
const FIRST_VERSION_WITH_LEVEL_ZERO = 4;
/** From this version of ApiVersions, a client names its software and that software's version (KIP-511). */
const FIRST_VERSION_WITH_SOFTWARE = 3;
const SOFTWARE_PATTERN = /^[a-z\d](?:[a-z\d.-]*[a-z\d])?$/i;

/** Responds with the supported APIs and their versions, and in KRaft mode with the cluster's features. */
export function onApiVersions(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'ApiVersions'>,
  scope: BrokerScope,
): BrokerState {
  scope.effects.push({ type: 'respond', requestId, api: 'ApiVersions', body: apiVersionsBody(state, frame) });
  return state;
}

function apiVersionsBody(state: BrokerState, { version, body }: RequestFrameOf<'ApiVersions'>): ApiVersionsResponse {
  const maxVersion = latestVersion(state.features, 'ApiVersions');
  if (version > maxVersion)
    return apiVersionsResponse({
      errorCode: errorCode('UNSUPPORTED_VERSION'),
      apiKeys: [{ apiKey: API_KEYS.ApiVersions, minVersion: 0, maxVersion }],
    });
  const isValid =
    version < FIRST_VERSION_WITH_SOFTWARE ||
    [body.clientSoftwareName, body.clientSoftwareVersion].every((text) => SOFTWARE_PATTERN.test(text));
  const error = isValid ? identityError(body, state.identity) : 'INVALID_REQUEST';
  if (error !== null) return apiVersionsResponse({ errorCode: errorCode(error) });
  const response = brokerApiVersions(state.features, state.metadata.finalizedFeatures);
  if (version >= FIRST_VERSION_WITH_LEVEL_ZERO) return response;
  return { ...response, supportedFeatures: response.supportedFeatures.filter(({ minVersion }) => minVersion > 0) };
}

/** Checks the cluster and node that the client expects at this address, if it names them (KIP-1242). */
function identityError({ clusterId, nodeId }: ApiVersionsRequest, identity: BrokerIdentity): ErrorName | null {
  if ((clusterId === null) !== (nodeId === -1)) return 'INVALID_REQUEST';
  return clusterId === null || (clusterId === identity.clusterId && nodeId === identity.brokerId)
    ? null
    : 'REBOOTSTRAP_REQUIRED';
}

/** Responds with the brokers and the controller from the metadata cache, and on request with the fenced brokers. */
export function onDescribeCluster(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'DescribeCluster'>,
  scope: BrokerScope,
): BrokerState {
  const { metadata, identity } = state;
  const { includeFencedBrokers, endpointType } = frame.body;
  const fenced = includeFencedBrokers ? metadata.fencedBrokers : [];
  const brokers = [...metadata.brokers, ...fenced]
    .map((broker) => ({
      brokerId: broker.brokerId,
      host: broker.host,
      port: broker.port,
      rack: broker.rack,
      isFenced: fenced.includes(broker),
    }))
    .sort((a, b) => a.brokerId - b.brokerId);
  const body =
    endpointType === BROKER_ENDPOINT
      ? describeClusterResponse({
          clusterId: identity.clusterId,
          controllerId: metadata.controllerId,
          brokers,
          ...(frame.body.includeClusterAuthorizedOperations ? { clusterAuthorizedOperations: CLUSTER_OPERATIONS } : {}),
        })
      : describeClusterResponse(
          endpointType === CONTROLLER_ENDPOINT
            ? {
                errorCode: errorCode('MISMATCHED_ENDPOINT_TYPE'),
                errorMessage:
                  'The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER',
              }
            : {
                errorCode: errorCode('UNSUPPORTED_ENDPOINT_TYPE'),
                errorMessage: `Unsupported endpoint type ${endpointType}`,
              },
        );
  scope.effects.push({ type: 'respond', requestId, api: 'DescribeCluster', body });
  return state;
}
