import type { BrokerState } from '../engine/broker/state/broker-state.ts';
import { mapKeys } from '../engine/kernel/persistent-map.ts';
import { QUOTA_KINDS, type QuotaKind } from '../engine/metadata/client-quotas.ts';

/** A client id whose produced or fetched bytes a broker measures. */
export interface MeteredClient {
  readonly kind: QuotaKind;
  readonly clientId: string;
}

/** Returns the client ids that a broker has measured since it started. It measures none until there is a quota. */
export function meteredClientsOf({ clientQuotas }: BrokerState): readonly MeteredClient[] {
  return QUOTA_KINDS.flatMap((kind) => mapKeys(clientQuotas[kind].sensors).map((clientId) => ({ kind, clientId })));
}
