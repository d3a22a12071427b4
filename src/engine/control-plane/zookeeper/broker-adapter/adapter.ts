import { type ZkBroker, withAdapter } from './adapter-state.ts';
import { type AdapterInput, type AdapterScope, brokerScope, type AdapterEffect } from './contract.ts';
import { finishStep, stepBroker } from '../../../broker/broker.ts';
import { listenForConfigChanges, onConfigZkResponse, onAlterConfigs, onDescribeConfigs } from './config-manager.ts';
import { ISR_TAG, onIsrWriterResponse, writeIsr, propagateIsrChanges } from './isr-writer.ts';
import { onTopicConfigs, requestTopicConfigs, onControlRequest } from './control-queue.ts';
import { CONFIG_CHANGES_PATH } from '../../../protocol/znodes.ts';
import type { BrokerRequest, BrokerInput } from '../../../broker/contract/contract.ts';
import type { ZkResponse, ZkCall } from '../client/contract.ts';
import type { BrokerId } from '../../../kernel/units.ts';
import { isHandledBy } from '../../../protocol/api-handlers.ts';
import { unreachable } from '../../../kernel/assert.ts';
import { CONFIG_TAG } from './config-calls.ts';
import { onAlterClientQuotas, readClientQuotas } from './client-quotas.ts';

/** LogDirEventNotificationSequenceZNode: the controller watches these znodes for failed log directories. */
const LOG_DIR_EVENT_PATH = '/log_dir_event_notification/log_dir_event_';
const LOG_DIR_FAILURE = 1;

/**
 * Runs one step of a broker in ZooKeeper mode. Controller requests and ZooKeeper events become metadata deltas, the
 * broker's requests to its control plane become ZooKeeper calls, and everything else passes through.
 */
export function stepZkBroker(state: ZkBroker, input: AdapterInput, scope: AdapterScope): ZkBroker {
  if (state.broker.stopped && input.type !== 'diskDone') return state;
  const { broker, adapter } = onInput(state, input, scope);
  return translateEffects({ broker: finishStep(broker, brokerScope(scope)), adapter }, scope);
}

function onInput(state: ZkBroker, input: AdapterInput, scope: AdapterScope): ZkBroker {
  switch (input.type) {
    case 'request':
      return onRequest(state, input, scope);
    case 'registered':
      return readClientQuotas(listenForConfigChanges(passToBroker(state, input, scope), scope), null, scope);
    case 'zkAnswer':
      if (input.tag.startsWith(ISR_TAG)) return onIsrResponse(state, input, scope);
      return input.tag.startsWith(CONFIG_TAG)
        ? onConfigZkResponse(state, input, scope)
        : onTopicConfigs(state, input, scope);
    case 'zkSession':
      return input.state === 'established' ? requestTopicConfigs(state, scope) : state;
    case 'zkWatch':
      return input.path === CONFIG_CHANGES_PATH ? listenForConfigChanges(state, scope) : state;
    default:
      return passToBroker(state, input, scope);
  }
}

function onRequest(state: ZkBroker, request: BrokerRequest, scope: AdapterScope): ZkBroker {
  const { requestId, frame } = request;
  if (!isHandledBy(frame, 'brokerAdapter')) return passToBroker(state, request, scope);
  switch (frame.api) {
    case 'LeaderAndIsr':
    case 'StopReplica':
    case 'UpdateMetadata':
      return onControlRequest(state, request, scope);
    case 'IncrementalAlterConfigs':
    case 'AlterConfigs':
      return onAlterConfigs(state, requestId, frame, scope);
    case 'DescribeConfigs':
      return onDescribeConfigs(state, requestId, frame, scope);
    case 'AlterClientQuotas':
      return onAlterClientQuotas(state, { requestId, body: frame.body }, scope);
    case 'DescribeClientQuotas':
      return readClientQuotas(state, { requestId, body: frame.body }, scope);
    case 'ListConfigResources':
      // Only KRaft brokers serve this API.
      scope.effects.push({ type: 'closeRequest', requestId });
      return state;
    default:
      return unreachable(frame);
  }
}

function passToBroker({ broker, adapter }: ZkBroker, input: BrokerInput, scope: AdapterScope): ZkBroker {
  return { broker: stepBroker(broker, input, brokerScope(scope)), adapter };
}

function onIsrResponse(state: ZkBroker, response: ZkResponse, scope: AdapterScope): ZkBroker {
  const { writer, result } = onIsrWriterResponse(state.adapter.isrWriter, response, scope.context.nowMs);
  const next = withAdapter(state, { isrWriter: writer });
  return result === null ? next : passToBroker(next, { type: 'isrWritten', result }, scope);
}

/** Replaces the broker's requests to its control plane with ZooKeeper calls, keeping the order of the effects. */
export function translateEffects(state: ZkBroker, scope: AdapterScope): ZkBroker {
  if (!scope.effects.some(isForControlPlane)) return state;
  const { brokerId } = state.broker.identity;
  let { isrWriter } = state.adapter;
  for (const effect of scope.effects.splice(0)) {
    switch (effect.type) {
      case 'writeIsr':
        isrWriter = writeIsr(
          isrWriter,
          effect.item,
          { leader: brokerId, controllerEpoch: effect.controllerEpoch },
          scope,
        );
        break;
      case 'propagateIsrChanges':
        isrWriter = propagateIsrChanges(isrWriter, scope);
        break;
      // This controller does not track log dirs.
      case 'replicaMoved':
        break;
      case 'logDirFailed':
        scope.effects.push(logDirFailureCall(brokerId));
        break;
      default:
        scope.effects.push(effect);
    }
  }
  return withAdapter(state, { isrWriter });
}

function isForControlPlane({ type }: AdapterEffect): boolean {
  return type === 'writeIsr' || type === 'propagateIsrChanges' || type === 'logDirFailed' || type === 'replicaMoved';
}

function logDirFailureCall(brokerId: BrokerId): ZkCall {
  const data = JSON.stringify({ version: 1, broker: brokerId, event: LOG_DIR_FAILURE });
  const create = { op: 'create', path: LOG_DIR_EVENT_PATH, data, ephemeral: false, sequential: true } as const;
  return { type: 'zk', tag: 'broker-log-dir-event', operations: [create] };
}
