import { assignFields } from '../../kernel/mutable.ts';
import { unreachable } from '../../kernel/assert.ts';
import type { Machine } from '../../kernel/machine-contract.ts';
import { emptyMap, mapDelete, mapGet, mapMin } from '../../kernel/persistent-map.ts';
import type { ProcessStart, SystemEffect, SystemInput } from '../../kernel/system.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import { newNetworkClient, onNetworkInput } from '../../network-client/network-client.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import { flagConfig } from '../../configs/effective-configs.ts';
import { metadataConfig, networkConfig } from '../shared/client-configs.ts';
import { keepMetadataFresh, applyNetworkResult, type RequestEvent } from '../shared/client-network.ts';
import { newMetadata, nextUpdateUs, topicOf } from '../shared/metadata.ts';
import type { ClientTrace } from '../trace.ts';
import {
  copyConsumed,
  copyConsumer,
  newPartition,
  type ConsumedPartition,
  type ConsumerConfig,
  type ConsumerState,
  type Work,
} from './state/consumer-state.ts';
import { onFetchFailed, onFetchResponse, onFetchWhileClosing, sendFetches } from './fetcher.ts';
import { advanceApplication, beginWork, hasWork, nextApplicationWorkUs } from './application.ts';
import { NEW_APPLICATION } from './state/application-state.ts';
import { beginClose, advanceClose, closeAfterException } from './close.ts';
import { applyCommand, type ConsumerCommand } from './commands.ts';
import { requestCommittedOffsets } from './group/committed-offsets.ts';
import { consumerSettings, groupSettings } from './state/consumer-settings.ts';
import { nextGroupWorkUs, onGroupRequestFailed, onGroupResponse } from './group/group-events.ts';
import { isMember, newGroupMember } from './state/group-member.ts';
import { runHeartbeats } from './group/heartbeats.ts';
import { checkPartitionCounts, mayUpdatePositions, pollCoordinator } from './group/poll-coordinator.ts';
import { invalidTopicException, throwFromPoll } from './state/poll-exception.ts';
import { subscribedTopics } from './state/subscription.ts';
import { pollRecords } from './take-records.ts';
import { maybeRequireValidation, putPartition, seekTo } from './state/put-partition.ts';
import { onEpochEndOffsets, onListedOffsets, sendOffsetRequests } from './state/positions.ts';

export type { ConsumerConfig, ConsumerState };

type Input = SystemInput<WireMessage, ConsumerCommand>;
type Effect = SystemEffect<WireMessage, ClientTrace>;
const OWNER = 'consumer';

/**
 * The consumer as a pure state machine that manages metadata, positions, fetching and optional group membership
 * (KafkaConsumer).
 */
export const consumerClient: Machine<ProcessStart<ConsumerConfig>, ConsumerState, Input, Effect> = {
  init(start, context) {
    const work: Work = { state: newConsumer(start.config), scope: { context, effects: [] } };
    runConsumer(work);
    return { state: work.state, effects: work.scope.effects };
  },

  step(state, input, context) {
    const work: Work = { state: copyConsumer(state), scope: { context, effects: [] } };
    onConsumerInput(work, input);
    return { state: work.state, effects: work.scope.effects };
  },
};

export function newConsumer(config: ConsumerConfig): ConsumerState {
  const allowAutoTopicCreation = flagConfig('consumer', 'allow.auto.create.topics', config.configs);
  return {
    config,
    settings: consumerSettings(config),
    net: newNetworkClient(
      networkConfig(config.configs, { owner: OWNER, clientId: config.clientId, maxInFlight: 100 }, config.features),
    ),
    metadata: newMetadata({ ...metadataConfig(config), allowAutoTopicCreation }, subscribedTopics(config)),
    partitions: emptyMap(),
    fetching: [],
    sessions: emptyMap(),
    nextTag: 1,
    pendingOffsetRequests: emptyMap(),
    group: config.group === undefined ? null : newGroupMember(groupSettings(config, config.group)),
    application: NEW_APPLICATION,
    consumedBefore: 0,
  };
}

export function onConsumerInput(work: Work, input: Input): void {
  switch (input.type) {
    case 'signal':
      beginClose(work);
      return runConsumer(work);
    case 'command':
      applyCommand(work, input.command);
      return runConsumer(work);
    case 'timer':
      if (input.name !== 'poll') applyNetworkResult(work, onNetworkInput(work.state.net, input, work.scope), onRequest);
      return runConsumer(work);
    case 'connected':
    case 'received':
    case 'closed':
      applyNetworkResult(work, onNetworkInput(work.state.net, input, work.scope), onRequest);
      return runConsumer(work);
    case 'accepted':
    case 'written':
    case 'diskDone':
      return;
    default:
      return unreachable(input);
  }
}

/**
 * Does all work that is currently possible. Heartbeats always run, and the rest only while the application is in
 * poll().
 */
export function runConsumer(work: Work): void {
  keepMetadataFresh(work);
  if (isMember(work)) runHeartbeats(work);
  if (!isClosing(work)) runApplication(work);
  if (isClosing(work)) advanceClose(work);
  const groupUs = isMember(work) ? nextGroupWorkUs(work) : Infinity;
  setTimer(work, Math.min(nextUpdateUs(work.state.metadata), nextRetryUs(work), nextApplicationWorkUs(work), groupUs));
}

function runApplication(work: Work): void {
  advanceApplication(work);
  // Each iteration is one poll() call, and the last one returns no records.
  while (work.state.application.status === 'polling' && poll(work)) advanceApplication(work);
  const { status, exception } = work.state.application;
  if (status === 'polling' && exception !== null && work.state.config.isDriven !== true)
    closeAfterException(work, exception);
}

function willThrow({ state }: Work): boolean {
  return state.application.exception !== null;
}

function isClosing({ state }: Work): boolean {
  return state.application.status === 'closing';
}

/**
 * Runs one KafkaConsumer.poll: it updates the group and the positions, collects records and sends fetches. Returns true
 * if it returned records.
 */
function poll(work: Work): boolean {
  if (willThrow(work)) return false;
  if (isMember(work)) pollCoordinator(work);
  if (mayUpdatePositions(work.state.group)) {
    if (isMember(work)) requestCommittedOffsets(work);
    applyNetworkResult(work, sendOffsetRequests(work), onRequest);
  }
  if (willThrow(work)) return false;
  const records = pollRecords(work, hasWork(work) ? work.state.settings.maxPollRecords : Infinity);
  applyNetworkResult(work, sendFetches(work), onRequest);
  if (records.length === 0 || !hasWork(work)) return false;
  beginWork(work, records);
  return true;
}

function setTimer(work: Work, atUs: InstantUs): void {
  if (atUs === Infinity) work.scope.effects.push({ type: 'cancelTimer', owner: OWNER, name: 'poll' });
  else
    work.scope.effects.push({
      type: 'setTimer',
      owner: OWNER,
      name: 'poll',
      atUs: Math.max(atUs, work.scope.context.nowUs + 1),
    });
}

function nextRetryUs(work: Work): InstantUs {
  const { nowUs } = work.scope.context;
  return mapMin(work.state.partitions, (part) => (part.notBeforeUs > nowUs ? part.notBeforeUs : Infinity));
}

function onRequest(work: Work, event: RequestEvent): void {
  if (event.type === 'response') onResponse(work, event);
  else if (event.type === 'failed') onFailed(work, event);
}

function onResponse(work: Work, event: Extract<RequestEvent, { type: 'response' }>): void {
  const { frame, tag, nodeId } = event;
  if (frame.api === 'Fetch')
    return isClosing(work) ? onFetchWhileClosing(work, event) : onFetchResponse(work, nodeId, frame.body);
  if (isMember(work) && onGroupResponse(work, tag, frame)) return;
  const requested = mapGet(work.state.pendingOffsetRequests, tag) ?? [];
  work.state.pendingOffsetRequests = mapDelete(work.state.pendingOffsetRequests, tag);
  switch (frame.api) {
    case 'Metadata':
      return onNewMetadata(work);
    case 'ListOffsets':
      return onListedOffsets(work, requested, frame.body);
    case 'OffsetForLeaderEpoch':
      return onEpochEndOffsets(work, requested, frame.body);
    default:
      return;
  }
}

function onFailed(work: Work, event: Extract<RequestEvent, { type: 'failed' }>): void {
  if (event.api === 'Fetch')
    return isClosing(work) ? onFetchWhileClosing(work, event) : onFetchFailed(work, event.nodeId);
  if (isMember(work) && onGroupRequestFailed(work, event)) return;
  const requested = mapGet(work.state.pendingOffsetRequests, event.tag) ?? [];
  work.state.pendingOffsetRequests = mapDelete(work.state.pendingOffsetRequests, event.tag);
  for (const { key } of requested) {
    const part = mapGet(work.state.partitions, key);
    if (part !== undefined)
      putPartition(
        work,
        assignFields(copyConsumed(part), {
          status: statusAfterFailure(part),
          notBeforeUs: work.scope.context.nowUs + msToUs(work.state.settings.retryBackoffMs),
        }),
      );
  }
}

function statusAfterFailure(part: ConsumedPartition): ConsumedPartition['status'] {
  if (part.status === 'listing') return 'needsOffset';
  return part.status === 'validating' ? 'needsValidation' : part.status;
}

/**
 * Adds new partitions to a manual assignment, and marks positions for validation after a leader epoch change (KIP-320).
 */
function onNewMetadata(work: Work): void {
  const { config, metadata } = work.state;
  const exception = invalidTopicException(metadata, subscribedTopics(config));
  if (exception !== null) return throwFromPoll(work, exception);
  for (const name of subscribedTopics(config)) {
    for (const { partition } of topicOf(metadata, name)?.partitions ?? []) {
      const known = mapGet(work.state.partitions, `${name}-${partition}`);
      if (known !== undefined) maybeRequireValidation(work, known);
      else if (config.partitions?.includes(partition) ?? !isMember(work)) assign(work, { topic: name, partition });
    }
  }
  if (isMember(work)) checkPartitionCounts(work);
}

function assign(work: Work, place: { readonly topic: string; readonly partition: number }): void {
  const part = newPartition(place, isMember(work) ? 'needsCommitted' : 'needsOffset');
  part.paused = work.state.application.isPaused;
  const startOffset = work.state.config.console?.startOffset;
  if (startOffset === undefined) putPartition(work, part);
  else seekTo(work, part, startOffset);
}
