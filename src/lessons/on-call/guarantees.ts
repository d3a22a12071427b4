import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { effectiveBrokerConfigs } from '../../engine/configs/broker-sources.ts';
import { parseGeneratedValue } from '../../engine/client/producer/workload.ts';
import { required } from '../../engine/kernel/assert.ts';
import { clientConfigValue } from '../../projection/configs/config-rows.ts';
import type { ConsumerView } from '../../projection/machines-view.ts';
import { canVote, type View } from '../../projection/view.ts';
import { recordsOfReplica } from '../../projection/world-queries.ts';
import type { OnCallRun } from './on-call-run.ts';
import { clientOf, CLIENTS, SERVERS } from './shop.ts';

export type GuaranteeName =
  | 'running'
  | 'link'
  | 'inSyncReplicas'
  | 'preferredLeaders'
  | 'replicationRate'
  | 'batchInPollInterval'
  | 'deletedOrders'
  | 'inventedOrders'
  | 'unreadOrders'
  | 'rereadOrders';

/** One thing that the shop can rely on, to some degree, and that no single config decides. */
export interface Guarantee {
  readonly name: GuaranteeName;
  /** The machine, client or topic that it concerns, or the two ends of a link. */
  readonly subject: readonly string[];
  /** The figure that the debrief shows. */
  readonly value: number;
  /** Of two states, the one with the greater strength guarantees more. */
  readonly strength: number;
  /** How much less strength another repair may leave because of its timing. */
  readonly margin?: number;
}

/** A guarantee that is weaker than after the intended repair, where it has `intendedValue`. */
export interface WeakerGuarantee extends Pick<Guarantee, 'name' | 'subject' | 'value'> {
  readonly kind: 'guarantee';
  readonly intendedValue: number;
}

/** A throttle of this many bytes a second refills a replica of the shop within seconds. */
const SUFFICIENT_REPLICATION_RATE = 1_000_000;
const REREAD_MARGIN = { orders: 30, share: 0.1 };

/** Returns the guarantees of the shop as it is now. Every state of the shop has the same names and subjects. */
export function readGuarantees(run: OnCallRun, view: View): readonly Guarantee[] {
  return [
    ...whatRuns(view),
    ...links(view),
    ...['orders', GROUP_METADATA_TOPIC].flatMap((topic) => [inSyncReplicas(view, topic), replicationRate(view, topic)]),
    preferredLeaders(view),
    batchInPollInterval(view),
    ...orderGuarantees(run, view),
  ];
}

export function weakerGuarantees(left: readonly Guarantee[], intended: readonly Guarantee[]): WeakerGuarantee[] {
  return left.flatMap(({ name, subject, value, strength }) => {
    const counterpart = required(
      intended.find((other) => other.name === name && other.subject.join() === subject.join()),
      'the same guarantee after the intended repair',
    );
    const isWeaker = strength + (counterpart.margin ?? 0) < counterpart.strength;
    return isWeaker ? { kind: 'guarantee', name, subject, value, intendedValue: counterpart.value } : [];
  });
}

function flag(name: GuaranteeName, subject: readonly string[], holds: boolean): Guarantee {
  return { name, subject, value: Number(holds), strength: Number(holds) };
}

function fewerIsBetter(name: GuaranteeName, subject: string, count: number): Guarantee {
  return { name, subject: [subject], value: count, strength: -count };
}

function whatRuns({ brokers, quorum, metadata, producers, consumers }: View): Guarantee[] {
  const runningClients = [...producers, ...consumers].flatMap(({ host, process }) =>
    process === 'running' ? clientOf(host) : [],
  );
  return [
    ...brokers.map(({ host, brokerId, process }) =>
      flag('running', [host], process === 'running' && metadata.liveBrokers.includes(brokerId)),
    ),
    ...quorum.servers.map((server) => flag('running', [server.host], server.process === 'running' && canVote(server))),
    ...CLIENTS.map((client) => flag('running', [client], runningClients.includes(client))),
  ];
}

function links(view: View): Guarantee[] {
  const hosts = ['checkout', ...SERVERS];
  const pairs = hosts.flatMap((from, i) => hosts.slice(i + 1).map((to) => [from, to]));
  const cut = view.links.filter((link) => link.cut !== 'no');
  return pairs.map((ends) => flag('link', ends, !cut.some(({ a, b }) => ends.includes(a) && ends.includes(b))));
}

/** A topic is as safe as the partition with the smallest ISR. */
function inSyncReplicas({ partitions }: View, topic: string): Guarantee {
  const sizes = partitions.filter((partition) => partition.topic === topic).map(({ isr }) => isr.length);
  const value = sizes.length === 0 ? 0 : Math.min(...sizes);
  return { name: 'inSyncReplicas', subject: [topic], value, strength: value };
}

/** A broker's throttle applies only if the topic lists throttled replicas for the same side. */
function replicationRate({ topics, configs }: View, topic: string): Guarantee {
  const overrides = topics.find((other) => other.topic === topic)?.configs ?? {};
  const rates = ['leader', 'follower']
    .filter((side) => (overrides[`${side}.replication.throttled.replicas`] ?? '') !== '')
    .flatMap((side) =>
      configs.brokers.flatMap(
        ({ sources }) => effectiveBrokerConfigs(sources)[`${side}.replication.throttled.rate`] ?? [],
      ),
    );
  const value = Math.min(SUFFICIENT_REPLICATION_RATE, ...rates.map(Number));
  return { name: 'replicationRate', subject: [topic], value, strength: value };
}

/** Counts the partitions of orders that prefer the busiest broker. Its even share is no weakness. */
function preferredLeaders({ partitions, brokers }: View): Guarantee {
  const leaders = partitions.flatMap(({ topic, replicas }) => (topic === 'orders' ? replicas.slice(0, 1) : []));
  const value = Math.max(...brokers.map(({ brokerId }) => leaders.filter((id) => id === brokerId).length));
  const evenShare = Math.ceil(leaders.length / brokers.length);
  return { name: 'preferredLeaders', subject: ['orders'], value, strength: evenShare - value };
}

function batchInPollInterval(view: View): Guarantee {
  const fits = ({ name, application }: ConsumerView): boolean => {
    const valueOf = (config: string): number => Number(clientConfigValue(view, name, config));
    return valueOf('max.poll.records') * application.processingMs < valueOf('max.poll.interval.ms');
  };
  const instances = view.consumers.filter(({ host, process }) => clientOf(host) === 'billing' && process === 'running');
  return flag('batchInPollInterval', ['billing'], instances.every(fits));
}

/** Compares the billed records with what the topic has, with what checkout sends, and with what analytics has read. */
function orderGuarantees({ world, monitor: { ledger }, nowMs }: OnCallRun, { partitions }: View): Guarantee[] {
  const records = partitions.flatMap(({ topic, key, leader }) =>
    topic === 'orders' && leader !== null ? (recordsOfReplica(world, leader, key) ?? []) : [],
  );
  const stored = new Set(records.map(({ value }) => value?.trimEnd()));
  const { billedOrders, analytics } = ledger;
  const billed = [...billedOrders.keys()];
  const { rereadCount } = analytics;
  return [
    fewerIsBetter('deletedOrders', 'orders', billed.filter((order) => !stored.has(order)).length),
    fewerIsBetter('inventedOrders', 'billing', billed.filter((order) => parseGeneratedValue(order) === null).length),
    fewerIsBetter('unreadOrders', 'analytics', analytics.countUnread(billedOrders, nowMs)),
    {
      ...fewerIsBetter('rereadOrders', 'analytics', rereadCount),
      margin: REREAD_MARGIN.orders + REREAD_MARGIN.share * rereadCount,
    },
  ];
}
