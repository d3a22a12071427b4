import { type ZkBroker, withAdapter } from './adapter-state.ts';
import type { BrokerRequest } from '../../../broker/contract/contract.ts';
import { type AdapterScope, brokerScope } from './contract.ts';
import { topicsToConfigure, handleControlRequest } from './control-requests.ts';
import type { ZkOperation, ZkResponse } from '../client/contract.ts';
import { topicConfigPath, decodeConfigs } from '../../../protocol/znodes.ts';
import { withTopicConfig } from '../../../broker/metadata/topic-configs.ts';
import { assignFields } from '../../../kernel/mutable.ts';
import { copyBroker } from '../../../broker/state/broker-state.ts';

/** Handles control requests in order. One that waits for a topic's configs from ZooKeeper holds up those behind it. */
export function onControlRequest(state: ZkBroker, request: BrokerRequest, scope: AdapterScope): ZkBroker {
  const waiting = state.adapter.waitingControlRequests;
  const queued = withAdapter(state, { waitingControlRequests: [...waiting, request] });
  return waiting.length > 0 ? queued : requestTopicConfigs(queued, scope);
}

/** Reads the configs that the first queued request needs, or handles that request at once if it needs none. */
export function requestTopicConfigs(state: ZkBroker, scope: AdapterScope): ZkBroker {
  const [first] = state.adapter.waitingControlRequests;
  if (first === undefined) return state;
  const topics = topicsToConfigure(state.broker, first);
  if (topics.length === 0) return handleQueued(state, scope);
  const operations = topics.map((topic): ZkOperation => ({
    op: 'getData',
    path: topicConfigPath(topic),
    watch: false,
  }));
  scope.effects.push({ type: 'zk', tag: topicConfigsTag(first), operations });
  return state;
}

/** Stores the configs and resumes the queue. If the session expired, they are requested again in the next session. */
export function onTopicConfigs(state: ZkBroker, { tag, results }: ZkResponse, scope: AdapterScope): ZkBroker {
  const [first] = state.adapter.waitingControlRequests;
  if (first === undefined || tag !== topicConfigsTag(first)) return state;
  if (results.some((result) => !result.ok && result.error === 'SESSIONEXPIRED')) return state;
  let { topicConfigs } = state.broker;
  topicsToConfigure(state.broker, first).forEach((topic, i) => {
    const result = results[i];
    const data = result?.ok === true && result.op === 'getData' ? result.data : '';
    topicConfigs = withTopicConfig(topicConfigs, topic, decodeConfigs(data));
  });
  return handleQueued({ ...state, broker: assignFields(copyBroker(state.broker), { topicConfigs }) }, scope);
}

/** Handles the first queued request, and then those behind it until one has to wait. */
function handleQueued(state: ZkBroker, scope: AdapterScope): ZkBroker {
  const [first, ...rest] = state.adapter.waitingControlRequests;
  if (first === undefined) return state;
  const broker = handleControlRequest(state.broker, first, brokerScope(scope));
  let next = withAdapter({ ...state, broker }, { waitingControlRequests: [] });
  for (const request of rest) next = onControlRequest(next, request, scope);
  return next;
}

/** The tag includes the request id, so that a read repeated after a session expiry cannot complete a later request. */
function topicConfigsTag(request: BrokerRequest): string {
  return `broker-topic-configs-${request.requestId}`;
}
