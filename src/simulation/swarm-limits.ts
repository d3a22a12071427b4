import type { Hardware } from '../engine/kernel/hardware.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { withBulkClients } from './bulk-load.ts';
import { createPrng, oneIn, pick, type Prng } from './prng.ts';
import { withSharedClientIds } from './quota-faults.ts';
import type { SwarmSettings } from './swarm-settings.ts';

/** What slows a seed's brokers and clients. Every limit leaves room for the steady clients, so only a burst overloads them. */
export interface SwarmLimits {
  readonly hardware: Hardware | null;
  readonly hasQuotas: boolean;
  readonly flushesEveryRecord: boolean;
}

/** Draws a seed's limits from a stream of their own. `needsHardware` changes nothing for a seed that draws hardware anyway. */
export function swarmLimitsOf(seed: number, { needsHardware }: { readonly needsHardware: boolean }): SwarmLimits {
  const prng = createPrng(seed, 'swarm-limits');
  const hasHardware = oneIn(prng, 4) || needsHardware;
  const flushesEveryRecord = oneIn(prng, 8);
  const hasQuotas = oneIn(createPrng(seed, 'swarm-quotas'), hasHardware ? 2 : 8);
  return { flushesEveryRecord, hasQuotas, hardware: hasHardware ? drawHardware(prng) : null };
}

/** Draws each limit independently, and at least one. */
function drawHardware(prng: Prng): Hardware {
  const nsPerByte = pick(prng, [20, 2000, 20_000]);
  const all: Required<Hardware> = {
    networkBytesPerSecond: pick(prng, [50_000, 100_000, 300_000, 5_000_000]),
    diskBytesPerSecond: pick(prng, [50_000, 200_000, 5_000_000]),
    diskSeekMs: pick(prng, [0, 8, 40]),
    diskFlushMs: pick(prng, [0, 5, 30]),
    pageCacheBytes: pick(prng, [65_536, 262_144, 1_048_576, 16_777_216]),
    requestMs: pick(prng, [0.05, 2, 20]),
    requestNsPerByte: pick(prng, [10, 1000, 10_000]),
    compressionNsPerByte: { gzip: nsPerByte, snappy: nsPerByte / 10, lz4: nsPerByte / 10, zstd: nsPerByte / 4 },
  };
  const drawn = Object.entries(all).filter(() => oneIn(prng, 2));
  return drawn.length === 0 ? all : Object.fromEntries(drawn);
}

/** Adds the limits to a seed's cluster and, with hardware or quotas, the clients that can overload it. */
export function withLimits(scenario: Scenario, settings: SwarmSettings, limits: SwarmLimits): Scenario {
  const { hardware, hasQuotas, flushesEveryRecord } = limits;
  const prng = createPrng(scenario.seed, 'swarm-limit-configs');
  const brokerConfigs = {
    ...scenario.cluster.brokerConfigs,
    ...(flushesEveryRecord ? { 'log.flush.interval.messages': '1' } : {}),
    ...(hardware === null ? {} : loadedBrokerConfigs(prng, settings)),
  };
  const limited = { ...scenario.cluster, brokerConfigs, ...(hardware === null ? {} : { hardware }) };
  const loaded = hasBursts(limits) ? withBulkClients(limited, prng) : limited;
  return { ...scenario, cluster: hasQuotas ? withSharedClientIds(loaded, prng) : loaded };
}

export function hasBursts({ hardware, hasQuotas }: SwarmLimits): boolean {
  return hardware !== null || hasQuotas;
}

function loadedBrokerConfigs(prng: Prng, { isCompacted, faults }: SwarmSettings): Record<string, string> {
  const hasSmallSegments = isCompacted || faults.includes('operator');
  return {
    'num.io.threads': pick(prng, ['1', '2', '8']),
    'queued.max.requests': pick(prng, ['1', '3', '500']),
    ...(hasSmallSegments ? {} : { 'replica.fetch.max.bytes': pick(prng, ['1000', '30000', '120000']) }),
  };
}
