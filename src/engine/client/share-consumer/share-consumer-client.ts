import type { Machine } from '../../kernel/machine-contract.ts';
import { emptyMap, mapValues } from '../../kernel/persistent-map.ts';
import { randomUuid } from '../../kernel/random.ts';
import type { SystemInput, ProcessStart, SystemEffect } from '../../kernel/system.ts';
import { uuidToBase64 } from '../../log/partition-metadata.ts';
import { onNetworkInput, queueRequest } from '../../network-client/network-client.ts';
import { OPEN_SESSION_EPOCH } from '../../protocol/share-protocol.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import type { ConsumerCommand } from '../consumer/commands.ts';
import { newConsumer } from '../consumer/consumer-client.ts';
import { exitEffect, invalidTopicException } from '../consumer/state/poll-exception.ts';
import { applyNetworkResult, type RequestEvent, keepMetadataFresh } from '../shared/client-network.ts';
import { nextUpdateUs } from '../shared/metadata.ts';
import type { ClientTrace } from '../trace.ts';
import { onLeaderResponse, nextLeaderRequests } from './leader-sessions.ts';
import { processHeldRecords } from './share-application.ts';
import {
  beginClose,
  failShareConsumer,
  type ShareConsumerConfig,
  type ShareConsumerState,
  type ShareConsumerWork,
} from './share-consumer-state.ts';
import { onMembershipResponse, nextMembershipRequest } from './share-membership.ts';
import { changeOutput } from '../command-result.ts';

type Input = SystemInput<WireMessage, ConsumerCommand>;

const OWNER = 'consumer';
const TIMER = 'poll';

/**
 * A KafkaShareConsumer and its application. `Simplified:` it has no poll interval, learns of a new leader only from
 * Metadata responses, retries no acknowledgment, and rejects a corrupt batch without an exception.
 */
export const shareConsumerClient: Machine<
  ProcessStart<ShareConsumerConfig>,
  ShareConsumerState,
  Input,
  SystemEffect<WireMessage, ClientTrace>
> = {
  init({ config }, context) {
    const { settings, net, metadata } = newConsumer(config);
    const state: ShareConsumerState = {
      config,
      settings,
      net,
      metadata,
      memberId: uuidToBase64(randomUuid(() => context.draw('member-id'))),
      memberEpoch: 0,
      coordinator: null,
      heartbeatUs: 0,
      needsAssignment: true,
      assignment: [],
      sessions: emptyMap(),
      records: [],
      doneUs: Infinity,
      polledCount: 0,
      processedInPoll: [],
      acknowledgments: [],
      processedCount: 0,
      failedCount: 0,
      isPaused: false,
      closeByUs: null,
      exception: null,
    };
    const work: ShareConsumerWork = { state, scope: { context, effects: [] } };
    run(work);
    return { state, effects: work.scope.effects };
  },
  step(state, input, context) {
    const work: ShareConsumerWork = { state: { ...state }, scope: { context, effects: [] } };
    onInput(work, input);
    run(work);
    return { state: work.state, effects: work.scope.effects };
  },
};

function onInput(work: ShareConsumerWork, input: Input): void {
  const { state, scope } = work;
  if (input.type === 'signal') beginClose(work);
  else if (input.type === 'command') {
    state.isPaused = input.command.type === 'pauseConsumer';
    const change = state.isPaused ? 'paused' : 'resumed';
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'CommandDone',
        client: state.config.clientId,
        commandId: input.command.commandId,
        ...changeOutput(change, state.config.topic, `${change}: ${state.config.topic}`),
      },
    });
  } else if (input.type !== 'timer' || input.name !== TIMER)
    applyNetworkResult(work, onNetworkInput(state.net, input, scope), onRequestEvent);
}

function onRequestEvent(work: ShareConsumerWork, event: RequestEvent): void {
  const frame = event.type === 'response' ? event.frame : null;
  if (event.tag === 'membership') onMembershipResponse(work, frame);
  else if (event.tag === 'session') onLeaderResponse(work, event.nodeId, frame);
  else if (frame?.api === 'Metadata') {
    const exception = invalidTopicException(work.state.metadata, [work.state.config.topic]);
    if (exception !== null) failShareConsumer(work, exception);
  }
}

function run(work: ShareConsumerWork): void {
  const { state, scope } = work;
  const { nowUs } = scope.context;
  keepMetadataFresh(work);
  processHeldRecords(work);
  for (const request of [...nextLeaderRequests(work), nextMembershipRequest(work)])
    if (request !== null) applyNetworkResult(work, queueRequest(state.net, request, scope), onRequestEvent);
  const sessions = mapValues(state.sessions);
  const isIdle =
    state.heartbeatUs !== Infinity &&
    sessions.every(({ epoch, inFlight }) => epoch === OPEN_SESSION_EPOCH && inFlight === null);
  if (state.closeByUs !== null && (isIdle || nowUs >= state.closeByUs))
    return void scope.effects.push(exitEffect(state.exception));
  const times = [
    state.heartbeatUs,
    state.doneUs,
    state.closeByUs ?? Infinity,
    Math.max(nowUs + 1, nextUpdateUs(state.metadata)),
    ...sessions.map(({ notBeforeUs }) => notBeforeUs),
    ...state.records.map(({ renewAtUs }) => renewAtUs),
  ];
  const atUs = times.reduce((firstUs, timeUs) => (timeUs > nowUs ? Math.min(firstUs, timeUs) : firstUs), Infinity);
  scope.effects.push(
    atUs === Infinity
      ? { type: 'cancelTimer', owner: OWNER, name: TIMER }
      : { type: 'setTimer', owner: OWNER, name: TIMER, atUs },
  );
}
