import type { SystemInput } from '../../kernel/system.ts';
import { msToUs, type BrokerEpoch, type BrokerId, NO_EPOCH } from '../../kernel/units.ts';
import type { NodeAddress } from '../../network-client/contract.ts';
import { errorName } from '../../protocol/errors.ts';
import {
  alterPartitionRequest,
  alterPartitionRequestPartitionData,
  alterPartitionRequestTopicData,
  type AlterPartitionRequest,
  type AlterPartitionRequestTopicData,
} from '../../protocol/generated/alter-partition-request.ts';
import type {
  AlterPartitionResponse,
  AlterPartitionResponsePartitionData,
} from '../../protocol/generated/alter-partition-response.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { ALTER_PARTITION_RETRY_MS, type BrokerConfig } from '../contract/broker-config.ts';
import type { BrokerScope, AlterPartitionItem, AlterPartitionResult } from '../contract/contract.ts';
import {
  newControllerChannel,
  onChannelInput,
  sendToController,
  type ControllerChannel,
} from './controller-channel.ts';
import { ALTER_PARTITION } from '../contract/owners.ts';

/**
 * Batches ISR changes into one request at a time and retries until the controller responds
 * (DefaultAlterPartitionManager). Items stay in `unsent` until then, so each partition has at most one.
 */
export interface AlterPartitionManager {
  readonly channel: ControllerChannel;
  readonly unsent: readonly AlterPartitionItem[];
  /** The items of the request in flight; null when there is none. */
  readonly inFlight: readonly AlterPartitionItem[] | null;
}

/** The current broker state that the manager needs. */
export interface AlterPartitionContext {
  readonly brokerId: BrokerId;
  readonly brokerEpoch: BrokerEpoch;
  /** The controller according to the metadata cache. */
  readonly controller: NodeAddress | null;
}

const RETRY = 'retry';

export function newAlterPartitionManager(config: BrokerConfig, brokerId: BrokerId): AlterPartitionManager {
  return {
    channel: newControllerChannel(ALTER_PARTITION, brokerId, config.controllerSocketTimeoutMs),
    unsent: [],
    inFlight: null,
  };
}

/**
 * Queues a change and sends it if nothing is in flight. It is rejected (OPERATION_NOT_ATTEMPTED) if the partition
 * already has one queued.
 */
export function submitAlterPartition(
  manager: AlterPartitionManager,
  item: AlterPartitionItem,
  context: AlterPartitionContext,
  scope: BrokerScope,
): { readonly manager: AlterPartitionManager; readonly accepted: boolean } {
  if (manager.unsent.some((other) => other.key === item.key)) return { manager, accepted: false };
  const queued: AlterPartitionManager = { ...manager, unsent: [...manager.unsent, item] };
  return { manager: propagate(queued, context, scope), accepted: true };
}

function propagate(
  manager: AlterPartitionManager,
  context: AlterPartitionContext,
  scope: BrokerScope,
): AlterPartitionManager {
  if (manager.unsent.length === 0 || manager.inFlight !== null) return manager;
  const body = buildRequest(manager.unsent, context);
  return {
    ...manager,
    inFlight: manager.unsent,
    channel: sendToController(manager.channel, { api: 'AlterPartition', body }, context.controller, scope),
  };
}

function buildRequest(items: readonly AlterPartitionItem[], context: AlterPartitionContext): AlterPartitionRequest {
  const topics: AlterPartitionRequestTopicData[] = [];
  for (const item of items) {
    const partition = alterPartitionRequestPartitionData({
      partitionIndex: item.partition,
      leaderEpoch: item.leaderEpoch,
      newIsrWithEpochs: item.isr.map((brokerId, i) => ({ brokerId, brokerEpoch: item.brokerEpochs?.[i] ?? NO_EPOCH })),
      partitionEpoch: item.partitionEpoch,
    });
    const at = topics.findIndex((topic) => topic.topicId === item.topicId);
    const topic = topics[at];
    if (topic === undefined)
      topics.push(alterPartitionRequestTopicData({ topicId: item.topicId, partitions: [partition] }));
    else topics[at] = { ...topic, partitions: [...topic.partitions, partition] };
  }
  return alterPartitionRequest({ brokerId: context.brokerId, brokerEpoch: context.brokerEpoch, topics });
}

/**
 * Handles a timer or network input. The caller applies any results in order and only then completes the request, so
 * that changes submitted in the meantime are sent together.
 */
export function onAlterPartitionInput(
  manager: AlterPartitionManager,
  input: SystemInput<WireMessage, never>,
  context: AlterPartitionContext,
  scope: BrokerScope,
): { readonly manager: AlterPartitionManager; readonly answers: readonly AlterPartitionResult[] | null } {
  if (input.type === 'timer' && input.name === RETRY)
    return { manager: propagate(manager, context, scope), answers: null };
  const { channel, response } = onChannelInput(manager.channel, input, context.controller, scope);
  const next: AlterPartitionManager = { ...manager, channel };
  if (response === null || response.api !== 'AlterPartition') return { manager: next, answers: null };
  if (errorName(response.body.errorCode) !== 'NONE') {
    scope.effects.push({
      type: 'setTimer',
      owner: ALTER_PARTITION,
      name: RETRY,
      atUs: scope.context.nowUs + msToUs(ALTER_PARTITION_RETRY_MS),
    });
    return { manager: { ...next, inFlight: null }, answers: null };
  }
  return readResults(next, response.body);
}

/** Matches the response to the items in flight. An omitted item stays in `unsent` and is resent. */
function readResults(
  manager: AlterPartitionManager,
  body: AlterPartitionResponse,
): ReturnType<typeof onAlterPartitionInput> {
  const responses: AlterPartitionResult[] = [];
  for (const item of manager.inFlight ?? []) {
    const state = findPartitionData(body, item);
    if (state === undefined) continue;
    const error = errorName(state.errorCode);
    responses.push(error === 'NONE' ? { item, error: null, state } : { item, error });
  }
  const answered = new Set(responses.map((each) => each.item.key));
  return {
    manager: { ...manager, unsent: manager.unsent.filter((item) => !answered.has(item.key)) },
    answers: responses,
  };
}

function findPartitionData(
  body: AlterPartitionResponse,
  item: AlterPartitionItem,
): AlterPartitionResponsePartitionData | undefined {
  const topic = body.topics.find((each) => each.topicId === item.topicId);
  return topic?.partitions.find((each) => each.partitionIndex === item.partition);
}

/** Completes the request in flight after its results were applied, and sends the next one. */
export function completeAlterPartition(
  manager: AlterPartitionManager,
  context: AlterPartitionContext,
  scope: BrokerScope,
): AlterPartitionManager {
  return propagate({ ...manager, inFlight: null }, context, scope);
}
