import type { BrokerId } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import { errorMessage } from '../../protocol/error-messages.ts';
import { errorCode, type ErrorName } from '../../protocol/errors.ts';
import {
  findCoordinatorResponse,
  findCoordinatorResponseCoordinator,
  type FindCoordinatorResponse,
} from '../../protocol/generated/find-coordinator-response.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { createInternalTopic } from '../requests/auto-topic-creation.ts';
import type { BrokerState } from '../state/broker-state.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { findPartition, findTopic, nodeOf } from '../metadata/metadata-cache.ts';
import {
  GROUP_METADATA_TOPIC,
  internalTopic,
  partitionFor,
  TRANSACTION_STATE_TOPIC,
  type CoordinatorTopic,
  SHARE_STATE_TOPIC,
} from '../metadata/internal-topics.ts';
import { SHARE_KEY_TYPE } from '../../protocol/share-protocol.ts';

const FIRST_VERSION_WITH_MANY_KEYS = 4;
const FIRST_VERSION_WITH_SHARE_GROUPS = 6;
/** The coordinator topics, indexed by FindCoordinatorRequest.CoordinatorType. The share type comes next. */
const TOPICS: readonly CoordinatorTopic[] = [GROUP_METADATA_TOPIC, TRANSACTION_STATE_TOPIC];
/** A share coordinator's key has a group id, a topic id and a partition. */
const SHARE_KEY = /^\s*\S.*:[\w-]{22}:[+-]?\d+$/s;
/** The equivalent of Node.noNode. */
const NO_NODE = { nodeId: -1 as BrokerId, host: '', port: -1 };

interface CoordinatorLookup {
  readonly error: ErrorName;
  readonly node: NodeAddress | typeof NO_NODE;
}

/**
 * Responds with the leader of the partition that stores the group or transactional id, according to the metadata cache
 * (KafkaApis.getCoordinator). A missing topic is created, and the client gets COORDINATOR_NOT_AVAILABLE and retries
 * until it has a leader.
 */
export function onFindCoordinator(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'FindCoordinator'>,
  scope: BrokerScope,
): BrokerState {
  const response = { type: 'respond', requestId, api: 'FindCoordinator', body: responseTo(state, frame) } as const;
  const { keyType, coordinatorKeys } = frame.body;
  const topic = topicFor(state, {
    keyType,
    version: frame.version,
    key: coordinatorKeys.find((key) => SHARE_KEY.test(key)) ?? '',
  });
  if (topic !== undefined && findTopic(state.metadata, topic) === null)
    return createInternalTopic(state, internalTopic(topic, state.config.texts), response, scope);
  scope.effects.push(response);
  return state;
}

function responseTo(state: BrokerState, { version, body }: RequestFrameOf<'FindCoordinator'>): FindCoordinatorResponse {
  const find = (key: string): CoordinatorLookup => findCoordinator(state, { key, keyType: body.keyType, version });
  if (version >= FIRST_VERSION_WITH_MANY_KEYS) {
    const coordinators = body.coordinatorKeys.map((key) => {
      const { error, node } = find(key);
      return findCoordinatorResponseCoordinator({
        key,
        errorCode: errorCode(error),
        errorMessage: error === 'INVALID_REQUEST' && body.keyType !== SHARE_KEY_TYPE ? errorMessage(error) : '',
        nodeId: node.nodeId,
        host: node.host,
        port: node.port,
      });
    });
    return findCoordinatorResponse({ coordinators });
  }
  const { error, node } = find(body.key);
  const message = error === 'NONE' ? 'NONE' : errorMessage(error);
  return findCoordinatorResponse({
    errorCode: errorCode(error),
    errorMessage: message,
    nodeId: node.nodeId,
    host: node.host,
    port: node.port,
  });
}

interface Query {
  readonly key: string;
  readonly keyType: number;
  readonly version: number;
}

function topicFor({ features }: BrokerState, { key, keyType, version }: Query): CoordinatorTopic | undefined {
  if (keyType !== SHARE_KEY_TYPE) return TOPICS[keyType];
  return features.release !== '3.9' && version >= FIRST_VERSION_WITH_SHARE_GROUPS && SHARE_KEY.test(key)
    ? SHARE_STATE_TOPIC
    : undefined;
}

function findCoordinator(state: BrokerState, query: Query): CoordinatorLookup {
  const topic = topicFor(state, query);
  if (topic === undefined) {
    const known =
      query.keyType === SHARE_KEY_TYPE &&
      query.version >= FIRST_VERSION_WITH_SHARE_GROUPS &&
      state.features.release === '3.9';
    return { error: known ? 'COORDINATOR_NOT_AVAILABLE' : 'INVALID_REQUEST', node: NO_NODE };
  }
  const partition = findPartition(state.metadata, topic, partitionFor(query.key, topic, state));
  const node = partition === null ? null : nodeOf(state.metadata, partition.leader);
  return node === null ? { error: 'COORDINATOR_NOT_AVAILABLE', node: NO_NODE } : { error: 'NONE', node };
}
