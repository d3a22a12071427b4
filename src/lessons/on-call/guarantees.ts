import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { describeTopicConfigs } from '../../engine/configs/describe-configs.ts';
import { required } from '../../engine/kernel/assert.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { mostAdvancedLoader } from '../../engine/world/quorum-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import { clientConfigValue } from '../../projection/configs/config-rows.ts';
import { canVote, type View } from '../../projection/view.ts';
import { recordsOfReplica } from '../../projection/world-queries.ts';
import type { OnCallRun } from './on-call-run.ts';
import { clientOf, CLIENTS, SERVERS } from './shop.ts';

export type GuaranteeName =
  | 'running'
  | 'link'
  | 'inSyncReplicas'
  | 'min.insync.replicas'
  | 'unclean.leader.election.enable'
  | 'eligibleLeaderReplicas'
  | 'max.message.bytes'
  | 'retention.ms'
  | 'retention.bytes'
  | 'cleanup.policy'
  | 'acks'
  | 'enable.idempotence'
  | 'auto.offset.reset'
  | 'deletedOrders'
  | 'unreadOrders';

/** One thing that the shop can rely on, to some degree. */
export interface Guarantee {
  readonly name: GuaranteeName;
  /** The machine, client or topic that it concerns, or the two ends of a link. */
  readonly subject: readonly string[];
  /** The config's value or the count, as the debrief shows it. */
  readonly value: string;
  /** Of two states, the one with the greater strength guarantees more. */
  readonly strength: number;
}

/** A guarantee that is weaker than after the intended repair, where it has `intendedValue`. */
export interface WeakerGuarantee extends Omit<Guarantee, 'strength'> {
  readonly kind: 'guarantee';
  readonly intendedValue: string;
}

/** A limit of twice an order's size is as good as a larger one, because the producer splits a batch that is rejected. */
const SUFFICIENT_MESSAGE_BYTES = 2048;

const unlimitedIfNegative = (value: string): number => (Number(value) < 0 ? Infinity : Number(value));

/** The strength of each topic config's value. The offsets topic is judged only by the first two. */
const TOPIC_CONFIGS = [
  ['min.insync.replicas', Number],
  ['unclean.leader.election.enable', (value) => Number(value === 'false')],
  ['max.message.bytes', (value) => Math.min(Number(value), SUFFICIENT_MESSAGE_BYTES)],
  ['retention.ms', unlimitedIfNegative],
  ['retention.bytes', unlimitedIfNegative],
  ['cleanup.policy', (value) => Number(!value.includes('compact'))],
] as const satisfies readonly (readonly [GuaranteeName, (value: string) => number])[];

/** Returns the guarantees of the shop as it is now. Every state of the shop has the same names and subjects. */
export function readGuarantees(run: OnCallRun): readonly Guarantee[] {
  const view = run.project();
  return [
    ...whatRuns(view),
    ...links(view),
    ...topicGuarantees(view, 'orders', TOPIC_CONFIGS),
    ...topicGuarantees(view, GROUP_METADATA_TOPIC, TOPIC_CONFIGS.slice(0, 2)),
    eligibleLeaderReplicas(run.world),
    ...clientGuarantees(view),
    ...orderGuarantees(run, view),
  ];
}

export function weakerGuarantees(left: readonly Guarantee[], intended: readonly Guarantee[]): WeakerGuarantee[] {
  return left.flatMap(({ strength, ...guarantee }) => {
    const counterpart = required(
      intended.find(({ name, subject }) => name === guarantee.name && subject.join() === guarantee.subject.join()),
      'the same guarantee after the intended repair',
    );
    return strength < counterpart.strength ? { kind: 'guarantee', ...guarantee, intendedValue: counterpart.value } : [];
  });
}

function flag(name: GuaranteeName, subject: readonly string[], holds: boolean): Guarantee {
  return { name, subject, value: String(holds), strength: Number(holds) };
}

function whatRuns({ brokers, quorum, metadata, producers, consumers }: View): Guarantee[] {
  const clients = [...producers, ...consumers].filter(({ process }) => process === 'running');
  return [
    ...brokers.map(({ host, brokerId, process }) =>
      flag('running', [host], process === 'running' && metadata.liveBrokers.includes(brokerId)),
    ),
    ...quorum.servers.map((server) => flag('running', [server.host], server.process === 'running' && canVote(server))),
    ...CLIENTS.map((client) =>
      flag(
        'running',
        [client],
        clients.some(({ host }) => clientOf(host) === client),
      ),
    ),
  ];
}

function links(view: View): Guarantee[] {
  const hosts = ['checkout', ...SERVERS];
  const pairs = hosts.flatMap((from, i) => hosts.slice(i + 1).map((to) => [from, to]));
  const cut = view.links.filter((link) => link.cut !== 'no');
  return pairs.map((ends) => flag('link', ends, !cut.some(({ a, b }) => ends.includes(a) && ends.includes(b))));
}

/** A topic is as strong as its weakest partition, and as its configs on the weakest broker. */
function topicGuarantees(view: View, topic: string, configs: readonly (typeof TOPIC_CONFIGS)[number][]): Guarantee[] {
  const isrSizes = view.partitions.filter((partition) => partition.topic === topic).map(({ isr }) => isr.length);
  const isrSize = isrSizes.length === 0 ? 0 : Math.min(...isrSizes);
  const overrides = view.topics.find((other) => other.topic === topic)?.configs ?? {};
  const onEachBroker = view.configs.brokers.flatMap(({ sources }) => describeTopicConfigs(overrides, sources));
  const weakestValue = ([name, strengthOf]: (typeof configs)[number]): Guarantee => {
    const values = onEachBroker.flatMap((config) => (config.name === name ? required(config.value, name) : []));
    const value = values.reduce((a, b) => (strengthOf(b) < strengthOf(a) ? b : a));
    return { name, subject: [topic], value, strength: strengthOf(value) };
  };
  return [
    { name: 'inSyncReplicas', subject: [topic], value: String(isrSize), strength: isrSize },
    ...configs.map(weakestValue),
  ];
}

function eligibleLeaderReplicas(world: World): Guarantee {
  const features = mostAdvancedLoader(world)?.image.features;
  const isEnabled = features !== undefined && mapGet(features, 'eligible.leader.replicas.version') !== undefined;
  return flag('eligibleLeaderReplicas', [], isEnabled);
}

function clientGuarantees(view: View): Guarantee[] {
  const { acks, idempotent } = required(
    view.producers.find(({ host }) => host === 'checkout'),
    'checkout',
  );
  const resets = view.consumers
    .filter(({ host, process }) => clientOf(host) === 'billing' && process === 'running')
    .map(({ name }) => required(clientConfigValue(view, name, 'auto.offset.reset'), 'auto.offset.reset'));
  // With `none`, the consumer throws instead of skipping orders.
  const skipping = resets.find((reset) => reset !== 'earliest' && reset !== 'none');
  const subject = ['checkout'];
  return [
    { name: 'acks', subject, value: acks === -1 ? 'all' : String(acks), strength: acks === -1 ? Infinity : acks },
    flag('enable.idempotence', subject, idempotent),
    {
      name: 'auto.offset.reset',
      subject: ['billing'],
      value: skipping ?? 'earliest',
      strength: Number(skipping === undefined),
    },
  ];
}

/** Counts the billed orders that the topic no longer has, and those that analytics has not read. */
function orderGuarantees({ world, monitor: { ledger }, nowMs }: OnCallRun, { partitions }: View): Guarantee[] {
  const records = partitions.flatMap(({ topic, key, leader }) =>
    topic === 'orders' && leader !== null ? (recordsOfReplica(world, leader, key) ?? []) : [],
  );
  const stored = new Set(records.map(({ value }) => value?.trimEnd()));
  const deletedCount = ledger.billedOrders.filter((order) => !stored.has(order)).length;
  const unreadCount = ledger.countUnreadByAnalytics(nowMs);
  return [
    { name: 'deletedOrders', subject: ['orders'], value: String(deletedCount), strength: -deletedCount },
    { name: 'unreadOrders', subject: ['analytics'], value: String(unreadCount), strength: -unreadCount },
  ];
}
