import { assignFields } from '../../kernel/mutable.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { SystemInput } from '../../kernel/system.ts';
import type { BrokerId } from '../../kernel/units.ts';
import { errorName } from '../../protocol/errors.ts';
import type { WireMessage } from '../../protocol/wire.ts';
import type { BrokerConfig } from '../contract/broker-config.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { newControllerChannel, onChannelInput, sendToController } from '../controller-client/controller-channel.ts';
import { controllerNode } from '../metadata/metadata-cache.ts';
import { PRODUCER_IDS } from '../contract/owners.ts';
import type { ProducerIdManager, ProducerIdBlock } from '../state/producer-id-state.ts';

const RETRY_BACKOFF_MS = 50;
const PREFETCH_NUMERATOR = 9;
const PREFETCH_DENOMINATOR = 10;

export function newProducerIdManager(config: BrokerConfig, brokerId: BrokerId): ProducerIdManager {
  return {
    channel: newControllerChannel(PRODUCER_IDS, brokerId, config.controllerSocketTimeoutMs),
    current: null,
    next: null,
    retryAtMs: 0,
  };
}

/**
 * Returns a new producer id, or requests a block and returns null if none is available
 * (ProducerIdManager.generateProducerId).
 */
export function generateProducerId(
  state: BrokerState,
  scope: BrokerScope,
): { readonly state: BrokerState; readonly producerId: number | null } {
  const { manager, producerId } = claimId(state.producerIds);
  const wantsMore = producerId === null || isPrefetchTarget(manager.current, producerId);
  const producerIds = wantsMore ? requestBlock(manager, state, scope) : manager;
  return { state: assignFields(copyBroker(state), { producerIds }), producerId };
}

function claimId(manager: ProducerIdManager): {
  readonly manager: ProducerIdManager;
  readonly producerId: number | null;
} {
  const { current, next } = manager;
  if (current !== null && current.claimed < current.size) {
    return {
      manager: { ...manager, current: { ...current, claimed: current.claimed + 1 } },
      producerId: current.firstId + current.claimed,
    };
  }
  return next === null ? { manager, producerId: null } : claimId({ ...manager, current: next, next: null });
}

function isPrefetchTarget(block: ProducerIdBlock | null, producerId: number): boolean {
  return (
    block !== null &&
    producerId === block.firstId + Math.floor((block.size * PREFETCH_NUMERATOR) / PREFETCH_DENOMINATOR)
  );
}

function requestBlock(manager: ProducerIdManager, state: BrokerState, scope: BrokerScope): ProducerIdManager {
  const waitMs = manager.retryAtMs - scope.context.nowMs;
  // A wait beyond the backoff means that the clock has been stepped back.
  const isBackingOff = waitMs > 0 && waitMs <= RETRY_BACKOFF_MS;
  if (manager.next !== null || manager.channel.request !== null || isBackingOff) return manager;
  const body = { brokerId: state.identity.brokerId, brokerEpoch: state.brokerEpoch };
  return {
    ...manager,
    channel: sendToController(
      manager.channel,
      { api: 'AllocateProducerIds', body },
      controllerNode(state.metadata),
      scope,
    ),
  };
}

/** Handles a timer or network input for the producer id manager. */
export function onProducerIdInput(
  state: BrokerState,
  input: SystemInput<WireMessage, never>,
  scope: BrokerScope,
): BrokerState {
  const { channel, response } = onChannelInput(state.producerIds.channel, input, controllerNode(state.metadata), scope);
  const manager: ProducerIdManager = { ...state.producerIds, channel };
  if (response === null || response.api !== 'AllocateProducerIds')
    return assignFields(copyBroker(state), { producerIds: manager });
  const { body } = response;
  if (errorName(body.errorCode) !== 'NONE')
    return assignFields(copyBroker(state), {
      producerIds: { ...manager, retryAtMs: scope.context.nowMs + RETRY_BACKOFF_MS },
    });
  return assignFields(copyBroker(state), {
    producerIds: { ...manager, next: { firstId: body.producerIdStart, size: body.producerIdLen, claimed: 0 } },
  });
}
