import type { BrokerInput, BrokerEffect, BrokerScope } from '../../../broker/contract/contract.ts';
import type { ZkEvent, ZkCall } from '../client/contract.ts';
import type { Scope } from '../../../kernel/scope.ts';

/** The inputs of a broker in ZooKeeper mode: those of the broker itself, and events of the ZooKeeper session. */
export type AdapterInput = BrokerInput | ZkEvent;

/** The effects of a broker in ZooKeeper mode. The tags of its ZooKeeper calls start with `broker`. */
export type AdapterEffect = BrokerEffect | ZkCall;

export type AdapterScope = Scope<AdapterEffect>;

/** Returns the scope as the broker sees it. The broker only appends effects, and the adapter accepts all of them. */
export function brokerScope(scope: AdapterScope): BrokerScope {
  return scope as BrokerScope;
}
