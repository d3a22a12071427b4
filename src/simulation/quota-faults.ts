import type { ClusterSpec } from '../engine/world/scenario.ts';
import { BULK_PRODUCERS, BULK_CONSUMER } from './bulk-load.ts';
import type { Aim, Fault } from './faults.ts';
import { oneIn, pick, type Prng } from './prng.ts';

/** A burst exceeds these, and one quota window holds the largest batch. As in Kafka, a larger one could never be fetched. */
const BULK_RATES = [15_000, 50_000];
/** These throttle a steady client that has a backlog, and still let it catch up, so healing need not remove them. */
const STEADY_PRODUCER_RATES = [300, 1000];
const STEADY_CONSUMER_RATES = [2000, 4000];

/** Gives some groups of clients one `client.id`, so that they share a quota. */
export function withSharedClientIds(cluster: ClusterSpec, prng: Prng): ClusterSpec {
  const groups = [BULK_PRODUCERS, ['all', 'other'], ['member-1', 'member-2', 'member-3']].filter(() => oneIn(prng, 2));
  const withId = <Client extends ClusterSpec['producers' | 'consumers'][number]>(client: Client): Client => {
    const [clientId] = groups.find((names) => names.includes(client.name)) ?? [];
    if (clientId === undefined) return client;
    return { ...client, config: { ...client.config, configs: { ...client.config.configs, 'client.id': clientId } } };
  };
  return { ...cluster, producers: cluster.producers.map(withId), consumers: cluster.consumers.map(withId) };
}

/** Sets, changes or removes the default quotas, or those of one client id. */
export function quotaChange({ world, prng }: Pick<Aim, 'world' | 'prng'>): Fault {
  const bulkIds = [null, null, ...BULK_PRODUCERS, BULK_CONSUMER];
  const clients = world.topology.hosts.filter((_, rank) => world.topology.roles[rank]?.includes('client') === true);
  const clientId = pick(prng, oneIn(prng, 2) ? bulkIds : clients);
  const isBulk = bulkIds.includes(clientId);
  const rateOf = (rates: readonly number[]): number | null =>
    oneIn(prng, 5) ? null : pick(prng, isBulk ? BULK_RATES : rates);
  const rates = { producerByteRate: rateOf(STEADY_PRODUCER_RATES), consumerByteRate: rateOf(STEADY_CONSUMER_RATES) };
  const removal = { type: 'alterClientQuotas', clientId, producerByteRate: null, consumerByteRate: null } as const;
  return { commands: [{ ...removal, ...rates }], undo: oneIn(prng, 2) ? [removal] : [] };
}
