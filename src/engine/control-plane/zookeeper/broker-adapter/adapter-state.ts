import { type ConfigManagerState, NEW_CONFIG_MANAGER } from './config-manager-state.ts';
import type { BrokerRequest } from '../../../broker/contract/contract.ts';
import { type IsrWriter, newIsrWriter } from './isr-writer.ts';
import type { BrokerState } from '../../../broker/state/broker-state.ts';
import type { EpochMs } from '../../../kernel/units.ts';

/** What ZooKeeper mode keeps beside a broker's own state. */
export interface AdapterState {
  readonly configs: ConfigManagerState;
  /** The control requests queued behind one that waits for a topic's configs (replicaStateChangeLock). */
  readonly waitingControlRequests: readonly BrokerRequest[];
  readonly isrWriter: IsrWriter;
}

/** A broker together with its ZooKeeper adapter. */
export interface ZkBroker {
  readonly broker: BrokerState;
  readonly adapter: AdapterState;
}

export function newAdapter(nowMs: EpochMs): AdapterState {
  return { configs: NEW_CONFIG_MANAGER, waitingControlRequests: [], isrWriter: newIsrWriter(nowMs) };
}

export function withAdapter({ broker, adapter }: ZkBroker, fields: Partial<AdapterState>): ZkBroker {
  return { broker, adapter: { ...adapter, ...fields } };
}
