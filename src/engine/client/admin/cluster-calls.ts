import { unreachable, required } from '../../kernel/assert.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import type { ApiName, RequestBodies } from '../../protocol/generated/apis.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { describeClusterRequest } from '../../protocol/generated/describe-cluster-request.ts';
import { apiVersionsRequest } from '../../protocol/generated/api-versions-request.ts';
import { addRaftVoterRequest } from '../../protocol/generated/add-raft-voter-request.ts';
import { uuidFromBase64, uuidToBase64 } from '../../log/partition-metadata.ts';
import { endpointsText, quorumStatusText, quorumReplicationText, featuresText } from './quorum-text.ts';
import { listTransactionsRequest } from '../../protocol/generated/list-transactions-request.ts';
import { brokerQueryOutput } from './broker-query-text.ts';
import { type CommandOutput, changeOutput, reportOutput } from '../command-result.ts';
import {
  alteredQuotasOutput,
  alterQuotasRequest,
  describeQuotasRequest,
  quotasOutput,
  type AlterClientQuotas,
  type DescribeClientQuotas,
} from './quota-calls.ts';

/** The admin commands about the cluster's nodes, controller quorum, features and client quotas. */
export type ClusterCommand = { readonly commandId: number } & (
  | { readonly type: 'describeCluster'; readonly report?: 'id' | 'brokers' | 'allBrokers' }
  | {
      readonly type: 'describeMetadataQuorum';
      readonly report?: 'status' | 'replication' | 'relativeReplication' | 'endpoints';
    }
  | { readonly type: 'describeFeatures' }
  | AlterClientQuotas
  | DescribeClientQuotas
  | {
      readonly type: 'listApiVersions' | 'listTransactions' | 'listGroups' | 'listShareGroups' | 'describeLogDirs';
      readonly broker: number;
    }
  | { readonly type: 'describeTransaction'; readonly broker: number; readonly transactionalId: string }
  | { readonly type: 'describeProducers'; readonly broker: number; readonly topic: string; readonly partition: number }
  | {
      readonly type: 'updateFeatures';
      readonly levels: Readonly<Record<string, number>>;
      readonly downgrade?: 'safe' | 'unsafe';
      readonly validateOnly?: boolean;
    }
  | { readonly type: 'unregisterBroker'; readonly brokerId: number }
  | ({ readonly type: 'addRaftVoter'; readonly host: string } & Voter)
  | ({ readonly type: 'removeRaftVoter' } & Voter)
);

/** A controller. Without a directory id, it has the one under which the quorum's leader knows it. */
interface Voter {
  readonly controllerId: number;
  readonly directoryId?: string;
}

/** The API that does the work of each command. */
export const CLUSTER_APIS = {
  describeCluster: 'DescribeCluster',
  describeMetadataQuorum: 'DescribeQuorum',
  describeFeatures: 'ApiVersions',
  listApiVersions: 'ApiVersions',
  listTransactions: 'ListTransactions',
  listGroups: 'ListGroups',
  listShareGroups: 'ListGroups',
  describeLogDirs: 'DescribeLogDirs',
  describeTransaction: 'DescribeTransactions',
  describeProducers: 'DescribeProducers',
  alterClientQuotas: 'AlterClientQuotas',
  describeClientQuotas: 'DescribeClientQuotas',
  updateFeatures: 'UpdateFeatures',
  unregisterBroker: 'UnregisterBroker',
  addRaftVoter: 'AddRaftVoter',
  removeRaftVoter: 'RemoveRaftVoter',
} as const satisfies Record<ClusterCommand['type'], ApiName>;

type Request = { [Api in ApiName]: { readonly api: Api; readonly body: RequestBodies[Api] } }[ApiName];

const UNASSIGNED_DIRECTORY_ID = '1'.padStart(ZERO_UUID.length, '0');
const CONTROLLER_LISTENER = { name: 'CONTROLLER', port: 9093 } as const;
/** The codes of FeatureUpdate.UpgradeType. */
const UPGRADE_TYPES = { none: 1, safe: 2, unsafe: 3 } as const;

export function isClusterCommand(command: { readonly type: string }): command is ClusterCommand {
  return Object.hasOwn(CLUSTER_APIS, command.type);
}

/** Builds a command's next request. Some commands first look up the cluster id or a directory id. */
export function clusterRequest(
  command: ClusterCommand,
  how: { readonly timeoutMs: number; readonly responses: readonly ResponseFrame[] },
): Request {
  const { timeoutMs, responses } = how;
  switch (command.type) {
    case 'describeCluster':
      return {
        api: 'DescribeCluster',
        body: describeClusterRequest({ includeFencedBrokers: command.report === 'allBrokers' }),
      };
    case 'describeMetadataQuorum':
      return responses.length === 0 && (command.report ?? 'status') === 'status'
        ? { api: 'DescribeCluster', body: describeClusterRequest() }
        : quorumRequest();
    case 'listTransactions':
      return { api: 'ListTransactions', body: listTransactionsRequest() };
    case 'describeLogDirs':
      return { api: 'DescribeLogDirs', body: { topics: null } };
    case 'listGroups':
      return { api: 'ListGroups', body: { statesFilter: [], typesFilter: [] } };
    case 'listShareGroups':
      return { api: 'ListGroups', body: { statesFilter: [], typesFilter: ['share'] } };
    case 'describeTransaction':
      return { api: 'DescribeTransactions', body: { transactionalIds: [command.transactionalId] } };
    case 'describeProducers':
      return {
        api: 'DescribeProducers',
        body: { topics: [{ name: command.topic, partitionIndexes: [command.partition] }] },
      };
    case 'listApiVersions':
    case 'describeFeatures':
      return {
        api: 'ApiVersions',
        body: apiVersionsRequest({ clientSoftwareName: 'highwater', clientSoftwareVersion: '1' }),
      };
    case 'updateFeatures': {
      const upgradeType = UPGRADE_TYPES[command.downgrade ?? 'none'];
      const featureUpdates = Object.entries(command.levels).map(([feature, maxVersionLevel]) => ({
        feature,
        maxVersionLevel,
        upgradeType,
        allowDowngrade: false,
      }));
      return {
        api: 'UpdateFeatures',
        body: { timeoutMs, featureUpdates, validateOnly: command.validateOnly === true },
      };
    }
    case 'alterClientQuotas':
      return { api: 'AlterClientQuotas', body: alterQuotasRequest(command) };
    case 'describeClientQuotas':
      return { api: 'DescribeClientQuotas', body: describeQuotasRequest(command) };
    case 'unregisterBroker':
      return { api: 'UnregisterBroker', body: { brokerId: command.brokerId } };
    case 'addRaftVoter':
    case 'removeRaftVoter': {
      if (command.directoryId === undefined && responses.length === 0) return quorumRequest();
      const voter = {
        clusterId: null,
        voterId: command.controllerId,
        voterDirectoryId: directoryIdOf(command, responses),
      };
      if (command.type === 'removeRaftVoter') return { api: 'RemoveRaftVoter', body: voter };
      const listeners = [{ ...CONTROLLER_LISTENER, host: command.host }];
      return { api: 'AddRaftVoter', body: addRaftVoterRequest({ ...voter, timeoutMs, listeners }) };
    }
    default:
      return unreachable(command);
  }
}

function quorumRequest(): Request {
  return {
    api: 'DescribeQuorum',
    body: { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] },
  };
}

/** Returns a voter's directory id. A controller with a new disk is both a voter and, with its new id, an observer. */
function directoryIdOf(command: Voter & Pick<ClusterCommand, 'type'>, [described]: readonly ResponseFrame[]): string {
  if (command.directoryId !== undefined) return uuidFromBase64(command.directoryId) ?? ZERO_UUID;
  const { currentVoters = [], observers = [] } =
    (described?.api === 'DescribeQuorum' ? described.body.topics[0]?.partitions[0] : undefined) ?? {};
  const latestFirst = observers.slice().sort((a, b) => b.lastFetchTimestamp - a.lastFetchTimestamp);
  const replicas =
    command.type === 'addRaftVoter' ? [...latestFirst, ...currentVoters] : [...currentVoters, ...observers];
  const known = replicas.find(({ replicaId }) => replicaId === command.controllerId)?.replicaDirectoryId ?? ZERO_UUID;
  // The zero id would get INVALID_REQUEST, which hides the real obstacle, such as a static quorum.
  return known === ZERO_UUID ? UNASSIGNED_DIRECTORY_ID : known;
}

/** Extracts the error and message from the response to a cluster command, or returns null for another API. */
export function clusterResponseError(
  frame: ResponseFrame,
): { readonly error: ErrorName; readonly message: string | null } | null {
  switch (frame.api) {
    case 'DescribeTransactions':
      return { error: errorName(frame.body.transactionStates[0]?.errorCode ?? -1), message: null };
    case 'DescribeProducers':
      return { error: errorName(frame.body.topics[0]?.partitions[0]?.errorCode ?? -1), message: null };
    case 'DescribeLogDirs':
    case 'ListGroups':
    case 'ListTransactions':
    case 'ApiVersions':
      return { error: errorName(frame.body.errorCode), message: null };
    case 'DescribeQuorum': {
      const failed = frame.body.errorCode === 0 ? frame.body.topics[0]?.partitions[0] : frame.body;
      return { error: errorName(failed?.errorCode ?? -1), message: failed?.errorMessage ?? null };
    }
    case 'AlterClientQuotas': {
      const [entry] = frame.body.entries;
      return { error: errorName(entry?.errorCode ?? -1), message: entry?.errorMessage ?? null };
    }
    case 'DescribeClientQuotas':
    case 'DescribeCluster':
    case 'UpdateFeatures':
    case 'UnregisterBroker':
    case 'AddRaftVoter':
    case 'RemoveRaftVoter':
      return { error: errorName(frame.body.errorCode), message: frame.body.errorMessage };
    default:
      return null;
  }
}

/** Returns the output of Kafka's tool, or null if the command needs another request. */
export function clusterOutput(
  command: ClusterCommand,
  responses: readonly ResponseFrame[],
  nowMs: number,
): CommandOutput | null {
  const frame = responses[responses.length - 1];
  if (frame?.api !== CLUSTER_APIS[command.type]) return null;
  if ('broker' in command) return brokerQueryOutput(command, frame, nowMs);
  if (command.type === 'describeCluster' && frame.api === 'DescribeCluster') {
    const brokers = frame.body.brokers.map((broker) => ({ ...broker, id: broker.brokerId }));
    const text = command.report === 'id' ? `Cluster ID: ${frame.body.clusterId}` : endpointsText('broker', brokers);
    return { text, result: { kind: 'brokers', brokerIds: brokers.map(({ id }) => id) } };
  }
  if (command.type === 'describeMetadataQuorum' && frame.api === 'DescribeQuorum') {
    const [first] = responses;
    const { topics, nodes } = frame.body;
    const quorum = required(topics[0]?.partitions[0], 'a partition in a successful response');
    if (first?.api === 'DescribeCluster') return reportOutput(quorumStatusText(first.body.clusterId, quorum, nodes));
    if (command.report !== 'endpoints')
      return reportOutput(quorumReplicationText(quorum, command.report === 'replication' ? null : nowMs));
    return reportOutput(
      endpointsText(
        'controller',
        nodes.flatMap(({ nodeId, listeners }) =>
          listeners.map(({ host, port }) => ({ id: nodeId, host, port, rack: null })),
        ),
      ),
    );
  }
  if (frame.api === 'ApiVersions') return reportOutput(featuresText(frame.body));
  if (frame.api === 'DescribeClientQuotas') return quotasOutput(frame.body);
  if (command.type === 'alterClientQuotas') return alteredQuotasOutput(command);
  if (command.type === 'unregisterBroker')
    return changeOutput('brokerUnregistered', command.brokerId, `Broker ${command.brokerId} is no longer registered.`);
  if (command.type === 'updateFeatures')
    return command.validateOnly === true
      ? reportOutput('The features can be updated.')
      : changeOutput('featuresUpdated', Object.keys(command.levels).join(', '), 'The features were updated.');
  if (command.type !== 'addRaftVoter' && command.type !== 'removeRaftVoter') return null;
  const voter = `controller ${command.controllerId} with directory id ${uuidToBase64(directoryIdOf(command, responses))}`;
  return command.type === 'addRaftVoter'
    ? changeOutput(
        'voterAdded',
        command.controllerId,
        `Added ${voter} and endpoints: ${CONTROLLER_LISTENER.name}://${command.host}:${CONTROLLER_LISTENER.port}`,
      )
    : changeOutput('voterRemoved', command.controllerId, `Removed KRaft ${voter}`);
}
