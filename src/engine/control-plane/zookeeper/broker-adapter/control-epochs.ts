import type { BrokerEpoch, BrokerId, ControllerEpoch } from '../../../kernel/units.ts';
import type { BrokerState } from '../../../broker/state/broker-state.ts';
import type { BrokerScope } from '../../../broker/contract/contract.ts';

/** What LeaderAndIsr, UpdateMetadata and StopReplica say of their sender. */
interface ControlRequest {
  readonly controllerId: BrokerId;
  readonly controllerEpoch: ControllerEpoch;
  readonly brokerEpoch: BrokerEpoch;
}

export type ControlRefusal = 'STALE_BROKER_EPOCH' | 'STALE_CONTROLLER_EPOCH';

/** What speaks against a controller's request as a whole: it is meant for an earlier registration of this broker, or another controller has spoken since. */
export function controlRefusal(state: BrokerState, body: ControlRequest): ControlRefusal | null {
  if (isStaleBrokerEpoch(state, body.brokerEpoch)) return 'STALE_BROKER_EPOCH';
  return body.controllerEpoch < state.controllerEpoch ? 'STALE_CONTROLLER_EPOCH' : null;
}

/** A later epoch than the known one is fine: the controller may hear of a registration before the broker itself (ZkBrokerEpochManager). */
function isStaleBrokerEpoch(state: BrokerState, brokerEpoch: BrokerEpoch): boolean {
  return brokerEpoch !== -1 && brokerEpoch < state.brokerEpoch;
}

export function traceControlRefusal(
  state: BrokerState,
  refused: {
    readonly api: 'LeaderAndIsr' | 'UpdateMetadata' | 'StopReplica';
    readonly body: ControlRequest;
    readonly error: ControlRefusal;
  },
  scope: BrokerScope,
): void {
  const { api, body, error } = refused;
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
