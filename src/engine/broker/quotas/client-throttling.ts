import { assignFields } from '../../kernel/mutable.ts';
import { mapDelete, mapEntries, mapGet, mapSet, type PersistentMap } from '../../kernel/persistent-map.ts';
import type { EpochMs } from '../../kernel/units.ts';
import { DEFAULT_CLIENT, QUOTA_KINDS, type QuotaKind } from '../../metadata/client-quotas.ts';
import type { ClientQuotaChange } from '../../metadata/metadata-delta.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { copyBroker, type BrokerState } from '../state/broker-state.ts';
import type { ClientQuotaManager, QuotaSensor } from '../state/client-quota-state.ts';
import { NO_RATE, purgeSamples, recordBytes, type RateWindows, type SampledRate } from '../state/sampled-rate.ts';

const MAX_INT = 2_147_483_647;
/** A sensor that has been idle for this long is removed. */
const SENSOR_EXPIRATION_MS = 3_600_000;
const NEW_SENSOR: QuotaSensor = { rate: NO_RATE, throttleTimeMs: 0, throttledCount: 0 };

type Windows = RateWindows & { readonly nowMs: EpochMs };

/** Applies the quotas of one client id, or the default ones (ClientQuotaManager.updateQuota). */
export function applyClientQuota(
  state: BrokerState,
  { clientId, quota }: ClientQuotaChange,
  scope: BrokerScope,
): BrokerState {
  let next = state;
  for (const kind of QUOTA_KINDS) {
    const { limits, sensors } = state.clientQuotas[kind];
    const limit = quota[kind];
    if (limit === mapGet(limits, clientId)) continue;
    next = withManager(next, kind, {
      limits: limit === undefined ? mapDelete(limits, clientId) : mapSet(limits, clientId, limit),
      sensors,
    });
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'ClientQuotaChanged',
        brokerId: state.identity.brokerId,
        clientId: clientId === DEFAULT_CLIENT ? null : clientId,
        kind,
        quotaBytesPerSecond: limit ?? null,
      },
    });
  }
  return next;
}

/** Returns whether any client has a quota of this kind. Otherwise, callers skip measuring (quotasEnabled). */
export function hasClientQuotas(state: BrokerState, kind: QuotaKind): boolean {
  return state.clientQuotas[kind].limits.size > 0;
}

/** Returns a client's own quota or the default, or null if it has neither. An empty client id never has a quota. */
export function limitOf({ limits }: ClientQuotaManager, clientId: string): number | null {
  return clientId === '' ? null : (mapGet(limits, clientId) ?? mapGet(limits, DEFAULT_CLIENT) ?? null);
}

/** Returns the most bytes that a consumer can fetch at once without being throttled (maxValueInQuotaWindow). */
export function maxFetchBytesInQuota(state: BrokerState, clientId: string): number {
  const limit = hasClientQuotas(state, 'fetch') ? limitOf(state.clientQuotas.fetch, clientId) : null;
  if (limit === null) return MAX_INT;
  const { quotaWindowNum, quotaWindowSizeSeconds } = state.config;
  return Math.max(0, Math.min(MAX_INT, Math.floor(limit * (quotaWindowNum - 1) * quotaWindowSizeSeconds)));
}

/** A Produce request or a fetch response that counts towards a quota. */
export interface QuotaCharge {
  readonly kind: QuotaKind;
  readonly requestId: number;
  readonly clientId: string;
  /** The sender's name in trace events. */
  readonly from: string;
  readonly sizeBytes: number;
}

/**
 * Records a client's bytes and returns how long it must wait. If that is not 0, the connection is muted for as long
 * (KIP-219). A throttled fetch gets no records, so its bytes are taken back (maybeRecordAndGetThrottleTimeMs,
 * unrecordQuotaSensor).
 */
export function chargeQuota(
  state: BrokerState,
  { kind, requestId, clientId, from, sizeBytes }: QuotaCharge,
  scope: BrokerScope,
): { readonly state: BrokerState; readonly throttleTimeMs: number } {
  const manager = state.clientQuotas[kind];
  const at = windowsOf(state, scope.context.nowMs);
  const known = mapGet(manager.sensors, clientId);
  const before = known ?? NEW_SENSOR;
  const rate = purgeSamples(recordBytes(before.rate, sizeBytes, at), at);
  const { bytesPerSecond, windowMs } = measure(rate, at);
  const limit = limitOf(manager, clientId);
  // Kafka 3.9 accepts a quota of 0, for which the throttle time overflows and is ignored.
  const isExceeded = limit !== null && limit > 0 && bytesPerSecond > limit;
  // This is the time after which the rate would have fallen to the quota (QuotaUtils.throttleTime).
  const throttleTimeMs = isExceeded
    ? Math.min(MAX_INT, Math.floor(((bytesPerSecond - limit) / limit) * windowMs + 0.5))
    : 0;
  const isThrottled = isExceeded && throttleTimeMs > 0;
  if (isThrottled) {
    scope.effects.push({ type: 'throttle', requestId, throttleTimeMs });
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'ClientThrottled',
        brokerId: state.identity.brokerId,
        from,
        clientId,
        kind,
        throttleTimeMs,
        bytesPerSecond: Math.ceil(bytesPerSecond),
        quotaBytesPerSecond: limit,
      },
    });
  }
  const sensor: QuotaSensor = {
    rate: isThrottled && kind === 'fetch' ? recordBytes(rate, -sizeBytes, at) : rate,
    throttleTimeMs: before.throttleTimeMs + throttleTimeMs,
    throttledCount: before.throttledCount + (isThrottled ? 1 : 0),
  };
  const others = known === undefined ? withoutExpired(manager.sensors, at.nowMs) : manager.sensors;
  const next = withManager(state, kind, { limits: manager.limits, sensors: mapSet(others, clientId, sensor) });
  return { state: next, throttleTimeMs };
}

function windowsOf({ config }: BrokerState, nowMs: EpochMs): Windows {
  return { sampleCount: config.quotaWindowNum, windowMs: config.quotaWindowSizeSeconds * 1000, nowMs };
}

/**
 * Returns the rate of purged samples and the time over which it is measured. That time is padded to all windows but one,
 * which lets a client that was idle send a burst (Rate.windowSize).
 */
function measure(rate: SampledRate, at: Windows): { readonly bytesPerSecond: number; readonly windowMs: number } {
  let bytes = 0;
  let elapsedMs = 0;
  for (const sample of rate.samples) {
    bytes += sample.bytes;
    elapsedMs = Math.max(elapsedMs, at.nowMs - sample.startMs);
  }
  const missingWindows = Math.max(0, at.sampleCount - 1 - Math.floor(elapsedMs / at.windowMs));
  const windowMs = Math.max(1, elapsedMs + missingWindows * at.windowMs);
  return { bytesPerSecond: (bytes * 1000) / windowMs, windowMs };
}

function withoutExpired(sensors: PersistentMap<QuotaSensor>, nowMs: EpochMs): PersistentMap<QuotaSensor> {
  let remaining = sensors;
  for (const [clientId, { rate }] of mapEntries(sensors))
    if (nowMs - (rate.samples[rate.current]?.lastEventMs ?? 0) > SENSOR_EXPIRATION_MS)
      remaining = mapDelete(remaining, clientId);
  return remaining;
}

function withManager(state: BrokerState, kind: QuotaKind, manager: ClientQuotaManager): BrokerState {
  const { produce, fetch } = state.clientQuotas;
  const clientQuotas = kind === 'produce' ? { produce: manager, fetch } : { produce, fetch: manager };
  return assignFields(copyBroker(state), { clientQuotas });
}

/** The traffic of one client id on one broker, for observers. The totals count from the start of the process. */
export interface QuotaUsage {
  readonly clientId: string;
  /** The client's own quota or the default, or null if it has neither. */
  readonly quotaBytesPerSecond: number | null;
  readonly bytesPerSecond: number;
  readonly throttleTimeMs: number;
  readonly throttledCount: number;
}

/** Returns the usage of every client id that has sent requests of this kind while any client had such a quota. */
export function quotaUsages(state: BrokerState, kind: QuotaKind, nowMs: EpochMs): readonly QuotaUsage[] {
  const manager = state.clientQuotas[kind];
  const at = windowsOf(state, nowMs);
  return mapEntries(manager.sensors).map(([clientId, { rate, throttleTimeMs, throttledCount }]) => ({
    clientId,
    quotaBytesPerSecond: limitOf(manager, clientId),
    bytesPerSecond: measure(purgeSamples(rate, at), at).bytesPerSecond,
    throttleTimeMs,
    throttledCount,
  }));
}
