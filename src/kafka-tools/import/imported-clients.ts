import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { steadyProducer } from '../../scenario/format/building-blocks.ts';
import { MAX_MACHINES } from '../../scenario/format/parse-scenario.ts';
import { NOTES } from './config-notes.ts';
import { applicationClients, itemsOf } from './declared-cluster.ts';
import type { DescribedCluster, TrafficChoice } from './described-cluster.ts';
import type { AddNote } from './import-notes.ts';
import { importedConfigs, type ConfigContext } from './imported-configs.ts';
import { groupsOf } from './imported-groups.ts';
import { sample } from './representative-part.ts';
import { UNSET } from './variables.ts';

/** The number of topics that get a producer with Kafka's defaults. */
const MAX_ASSUMED_TOPICS = 4;
/** The producers of one client share this rate, so that many topics do not slow a run down. */
const CLIENT_RECORDS_PER_SECOND = 8;

const RECORDS_PER_TRANSACTION = 4;

type Clients = Pick<ClusterSpec, 'producers' | 'consumers'>;

interface Traffic extends TrafficChoice {
  readonly topics: ClusterSpec['topics'];
  /** The topics that need traffic to reach their described state. */
  readonly required: readonly string[];
  readonly brokerCount: number;
}

/** Returns the clients of applications, tools and described groups, and adds producers for topics that have none. */
export function clientsFor(
  cluster: DescribedCluster,
  traffic: Traffic,
  context: ConfigContext,
): Clients & { readonly statesAcks: boolean } {
  const { declared } = cluster;
  const { note } = context;
  const added = producersOf(cluster, traffic, note);
  const stated = [...added, ...declared.producers];
  const taken = new Set<string>();
  const transactionalIds = new Set<string>();
  let statesAcks = stated.length > 0;
  const producers = stated.map((client, i) => {
    const configs = { ...importedConfigs('producer', client.config.configs, context) };
    statesAcks &&= 'acks' in configs;
    if (i < added.length) configs['acks'] ??= 'all';
    const id = configs['transactional.id'];
    // Producers that share a transactional id would fence each other.
    if (id !== undefined && i < added.length && transactionalIds.has(id)) configs['transactional.id'] = `${id}${i}`;
    if (id !== undefined) transactionalIds.add(id);
    const transaction = id === undefined ? {} : { transaction: { recordCount: RECORDS_PER_TRANSACTION } };
    return {
      ...client,
      name: uniqueMachineName(client.name, taken),
      config: { ...client.config, configs, ...transaction },
    };
  });
  const consumers = [
    ...groupsOf(cluster, traffic, context),
    ...declared.consumers.map((client) => ({
      ...client,
      config: { ...client.config, configs: importedConfigs('consumer', client.config.configs, context) },
    })),
  ];
  const single = [
    ...[...applicationClients(declared, 'producer'), ...applicationClients(declared, 'consumer')].map(
      ({ prefix, configs }) => ({ name: prefix, configs }),
    ),
    ...[...declared.producers, ...declared.consumers].map(({ name, config }) => ({ name, configs: config.configs })),
  ].filter(({ configs }) => hasSingleAddress(configs));
  if (single.length > 0 && traffic.brokerCount > 1) note(NOTES.singleBootstrap(single.map(({ name }) => name)));
  const writers = sample(producers, MAX_MACHINES, ({ config }) => JSON.stringify(config.configs));
  const readers = sample(consumers, MAX_MACHINES, ({ config }) => config.group);
  for (const [kind, { dropped }] of [
    ['producer', writers],
    ['consumer', readers],
  ] as const)
    if (dropped.length > 0)
      note(
        NOTES.limit(
          kind,
          MAX_MACHINES,
          dropped.map(({ name }) => name),
        ),
      );
  return {
    statesAcks,
    producers: writers.kept,
    consumers: readers.kept.map((client) => ({ ...client, name: uniqueMachineName(client.name, taken) })),
  };
}

/** A Kubernetes service, such as Strimzi's bootstrap address, leads to every broker. */
function hasSingleAddress(configs: ConfigTexts): boolean {
  const [address, ...others] = itemsOf(configs['bootstrap.servers']);
  return address !== undefined && others.length === 0 && !address.includes(UNSET) && !address.includes('bootstrap');
}

/** Returns a producer for each topic of each application. One whose topics are unknown may write to any, so it writes to all. */
function producersOf(cluster: DescribedCluster, traffic: Traffic, note: AddNote): Clients['producers'] {
  const { required, addsTraffic } = traffic;
  // If not all fit, each combination of durability settings still gets a producer.
  const spread = sample(
    traffic.topics,
    MAX_MACHINES,
    ({ replicationFactor, configs }) => `${replicationFactor} ${configs?.['min.insync.replicas']}`,
  );
  const known = new Set([...required, ...traffic.topics.map(({ topic }) => topic)]);
  const all = [...new Set([...required, ...spread.kept.map(({ topic }) => topic)])];
  const stated = applicationClients(cluster.declared, 'producer').map((client) => ({
    ...client,
    topics: client.topics.length === 0 ? all : client.topics.filter((topic) => known.has(topic)),
  }));
  const unwritten = [...(addsTraffic && cluster.declared.producers.length === 0 ? known : new Set(required))]
    .filter((topic) => !stated.some(({ topics }) => topics.includes(topic)))
    .slice(0, stated.some(({ topics }) => topics === all) ? 0 : MAX_ASSUMED_TOPICS);
  if (unwritten.length > 0) note({ type: 'producersAdded', count: unwritten.length });
  if (stated.some(({ topics }) => topics === all)) note(NOTES.topicsAssumed());
  const counts = new Map<string, number>();
  return [...stated, { prefix: 'producer', topics: unwritten, configs: {} }].flatMap(({ prefix, topics, configs }) =>
    topics.map((topic) => {
      counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
      const rate = Math.max(0.5, Math.min(2, Math.floor((2 * CLIENT_RECORDS_PER_SECOND) / topics.length) / 2));
      return { name: `${prefix}-${counts.get(prefix)}`, config: { ...steadyProducer(rate), topic, configs } };
    }),
  );
}

/**
 * Returns a unique machine name that does not clash with a server's. Members of one application often share a client
 * id.
 */
function uniqueMachineName(wanted: string, taken: Set<string>): string {
  const plain = wanted.replace(/[^\w.-]/g, '-').slice(0, 50);
  const base = plain === '' || plain === 'admin' || /^(b|c|zk)\d+$/.test(plain) ? `consumer-${plain}` : plain;
  let name = base;
  for (let n = 2; taken.has(name); n++) name = `${base}-${n}`;
  taken.add(name);
  return name;
}
