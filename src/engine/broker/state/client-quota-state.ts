import { emptyMap, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { SampledRate } from './sampled-rate.ts';
import type { QuotaKind } from '../../metadata/client-quotas.ts';

/** The quotas and the measured traffic of one kind (ClientQuotaManager). */
export interface ClientQuotaManager {
  /** The bytes per second by client id, or under `DEFAULT_CLIENT`. While there is none, nothing is measured. */
  readonly limits: PersistentMap<number>;
  /** The traffic by client id. All connections with the same id share one sensor. */
  readonly sensors: PersistentMap<QuotaSensor>;
}

export interface QuotaSensor {
  readonly rate: SampledRate;
  /** The sum of all throttle times. */
  readonly throttleTimeMs: number;
  readonly throttledCount: number;
}

export type ClientQuotaManagers = { readonly [Kind in QuotaKind]: ClientQuotaManager };

const NO_LIMITS: ClientQuotaManager = { limits: emptyMap(), sensors: emptyMap() };

export const NO_CLIENT_QUOTAS: ClientQuotaManagers = { produce: NO_LIMITS, fetch: NO_LIMITS };
