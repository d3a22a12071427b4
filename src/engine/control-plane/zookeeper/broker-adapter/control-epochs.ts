import type { BrokerEpoch, BrokerId, ControllerEpoch } from '../../../kernel/units.ts';
import type { BrokerState } from '../../../broker/state/broker-state.ts';
import type { BrokerScope } from '../../../broker/contract/contract.ts';

/** The sender and epoch fields common to LeaderAndIsr, UpdateMetadata and StopReplica. */
interface ControlRequest {
  readonly controllerId: BrokerId;
  readonly controllerEpoch: ControllerEpoch;
  readonly brokerEpoch: BrokerEpoch;
}

export type ControlRequestError = 'STALE_BROKER_EPOCH' | 'STALE_CONTROLLER_EPOCH';

/** Returns the error for a control request with a stale broker epoch or controller epoch, or null. */
export function validateControlEpochs(state: BrokerState, body: ControlRequest): ControlRequestError | null {
  if (isStaleBrokerEpoch(state, body.brokerEpoch)) return 'STALE_BROKER_EPOCH';
  return body.controllerEpoch < state.controllerEpoch ? 'STALE_CONTROLLER_EPOCH' : null;
}

/**
 * A newer epoch is accepted, because the controller may see a registration before the broker does
 * (ZkBrokerEpochManager).
 */
function isStaleBrokerEpoch(state: BrokerState, brokerEpoch: BrokerEpoch): boolean {
  return brokerEpoch !== -1 && brokerEpoch < state.brokerEpoch;
}

export function traceControlRejection(
  state: BrokerState,
  rejected: {
    readonly api: 'LeaderAndIsr' | 'UpdateMetadata' | 'StopReplica';
    readonly body: ControlRequest;
    readonly error: ControlRequestError;
  },
  scope: BrokerScope,
): void {
  const { api, body, error } = rejected;
  const { controllerId, controllerEpoch } = body;
  scope.effects.push({
    type: 'trace',
    event: {
      type: 'ControlRequestRefused',
      brokerId: state.identity.brokerId,
      api,
      error,
      controllerId,
      controllerEpoch,
      latestControllerEpoch: state.controllerEpoch,
    },
  });
}
