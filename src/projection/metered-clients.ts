import type { BrokerState } from '../engine/broker/state/broker-state.ts';
import { mapEntries, mapKeys } from '../engine/kernel/persistent-map.ts';
import { DEFAULT_CLIENT, QUOTA_KINDS, type QuotaKind } from '../engine/metadata/client-quotas.ts';

/** A client id whose produced or fetched bytes a broker measures. */
export interface MeteredClient {
  readonly kind: QuotaKind;
  readonly clientId: string;
}

/** Returns the client ids that a broker has measured since it started. It measures none until there is a quota. */
export function meteredClientsOf({ clientQuotas }: BrokerState): readonly MeteredClient[] {
  return QUOTA_KINDS.flatMap((kind) => mapKeys(clientQuotas[kind].sensors).map((clientId) => ({ kind, clientId })));
}

export interface AppliedQuota {
  readonly kind: QuotaKind;
  /** This is null for the default quota. */
  readonly clientId: string | null;
  readonly bytesPerSecond: number;
}

export function quotasOf({ clientQuotas }: BrokerState): readonly AppliedQuota[] {
  return QUOTA_KINDS.flatMap((kind) =>
    mapEntries(clientQuotas[kind].limits).map(([clientId, bytesPerSecond]) => ({
      kind,
      clientId: clientId === DEFAULT_CLIENT ? null : clientId,
      bytesPerSecond,
    })),
  );
}
