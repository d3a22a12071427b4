import type { ConsumerView } from '../../projection/clients/machines-view.ts';
import { NO_HOLES } from '../../projection/log-holes.ts';
import type {
  BrokerView,
  EventView,
  LinkView,
  MessageKind,
  MessageView,
  PartitionView,
  ProcessView,
  ReplicaView,
  View,
} from '../../projection/view.ts';
import { consumers, producers } from './fixture-clients.ts';
import { diskWith } from './fixture-disk.ts';

/** How large a prepared cluster is: `cluster:brokers=12,replicas=200`. What is left out is small. */
export interface ClusterShape {
  readonly brokers: number;
  readonly servers: number;
  /** On each broker. */
  readonly replicas: number;
  readonly topics: number;
  readonly producers: number;
  readonly consumers: number;
  /** Under way at each moment. */
  readonly messages: number;
  /** 1: each broker is in a state of its own. */
  readonly states: number;
}

const SMALL: ClusterShape = {
  brokers: 3,
  servers: 3,
  replicas: 6,
  topics: 2,
  producers: 1,
  consumers: 1,
  messages: 6,
  states: 0,
};
const KILLED_AT_US = 20_200_000;
const TOPICS = ['orders', 'clicks', 'payments', 'audit', 'sessions', 'stock', 'prices', 'invoices'];

export function readShape(text: string): ClusterShape {
  const shape: Record<string, number> = { ...SMALL };
  for (const part of text.split(',')) {
    const [name = '', count = ''] = part.split('=');
    if (name in shape && /^\d+$/.test(count)) shape[name] = Number(count);
  }
  return shape as unknown as ClusterShape;
}

/** Records come in beats of half a second. */
function beatOf(elapsedUs: number): number {
  return Math.floor(elapsedUs / 500_000);
}

/** A cluster of that shape, for work on how many things look. Each beat brings some partitions a record. */
export function clusterView(base: View, shape: ClusterShape, elapsedUs: number): View {
  const partitions = partitionsOf(shape);
  const links: LinkView[] = [];
  const brokers = brokerIds(shape).map((brokerId) =>
    brokerOf({ brokerId, shape, partitions, beat: beatOf(elapsedUs) }),
  );
  for (const broker of brokers)
    if (stateOf(broker.brokerId, shape) === 'isolated')
      for (const other of brokers)
        if (other !== broker) links.push({ a: broker.host, b: other.host, cut: 'both', slow: false });
  const gone = brokers.filter((broker) => broker.session !== 'connected').map((broker) => broker.brokerId);
  return {
    ...base,
    truth: {
      known: true,
      controller: controllerOf(shape),
      controllerEpoch: 5,
      liveBrokers: brokerIds(shape).filter((id) => !gone.includes(id)),
    },
    ensemble: {
      inQuorumCount: shape.servers,
      servers: Array.from({ length: shape.servers }, (_, i) => ({
        host: `zk${i + 1}`,
        serverId: i + 1,
        process: 'running' as const,
        role: i === 0 ? ('leading' as const) : ('following' as const),
        epoch: 1,
        lastZxid: 1,
      })),
    },
    topics: [],
    partitions,
    brokers,
    links,
    events: eventsOf(shape, partitions),
    producers: Array.from({ length: shape.producers }, (_, i) => cloned(producers(false, 0), i, 'producer')),
    consumers: Array.from({ length: shape.consumers }, (_, i) =>
      readingFrom(cloned(consumers(0), i, 'consumer'), partitions, brokers),
    ),
  };
}

/** What led to the picture: who was killed, and a partition that another broker leads since. */
function eventsOf(shape: ClusterShape, partitions: readonly PartitionView[]): EventView[] {
  const controller = controllerOf(shape);
  const host = `b${controller}`;
  const killed = brokerIds(shape).filter((id) => stateOf(id, shape) === 'killed');
  const events: Omit<EventView, 'id'>[] = [
    { atUs: 1_200_000, host, event: { type: 'ControllerElected', brokerId: controller, controllerEpoch: 5 } },
  ];
  for (const id of killed) events.push({ atUs: KILLED_AT_US, host: `b${id}`, event: { type: 'ProcessKilled' } });
  const moved = partitions.find((row) => killed.includes(row.replicas[0] ?? -1) && row.isr.length > 0);
  if (moved !== undefined) {
    const { topic, partition, leader, leaderEpoch, isr, replicas } = moved;
    const chosen = { topic, topicId: '', partition, leader: leader ?? -1, leaderEpoch, isr, replicas };
    events.push({
      atUs: 23_980_000,
      host,
      event: { type: 'LeaderElected', ...chosen, controllerEpoch: 5, strategy: 'offline' },
    });
  }
  return events.map((event, id) => ({ ...event, id }));
}

/** The consumer as far behind the leaders of this cluster as it was behind its own, without the partitions that nobody leads here. */
function readingFrom(
  consumer: ConsumerView,
  partitions: readonly PartitionView[],
  brokers: readonly BrokerView[],
): ConsumerView {
  const positions = consumer.positions.flatMap((row) => {
    const leader = partitions.find(({ key }) => key === row.key)?.leader ?? -1;
    const highWatermark = brokers
      .find(({ brokerId }) => brokerId === leader)
      ?.replicas.find(({ key }) => key === row.key)?.highWatermark;
    if (highWatermark === undefined) return [];
    const lag = Math.min(row.lag ?? 0, highWatermark);
    return [{ ...row, leader, highWatermark, lag, position: highWatermark - lag }];
  });
  return { ...consumer, positions };
}

function cloned<Row>(rows: readonly Row[], i: number, kind: string): Row {
  const row = rows[i % rows.length];
  if (row === undefined) throw new Error('expected a client to copy');
  return { ...row, host: `${kind}-${i + 1}`, name: `${kind}-${i + 1}` };
}

function brokerIds(shape: ClusterShape): number[] {
  return Array.from({ length: shape.brokers }, (_, i) => i + 1);
}

/** Topics of unlike sizes, each partition on up to three brokers in turn. */
function partitionsOf(shape: ClusterShape): PartitionView[] {
  const copies = Math.min(3, shape.brokers);
  const count = Math.ceil((shape.replicas * shape.brokers) / copies);
  const topics = Math.min(shape.topics, count, TOPICS.length);
  const rows: PartitionView[] = [];
  const weights = Array.from({ length: topics }, (_, i) => topics + 1 - i);
  const whole = weights.reduce((sum, weight) => sum + weight, 0);
  let end = 0;
  weights.forEach((weight, topic) => {
    const from = end;
    end = topic === topics - 1 ? count : Math.max(from + 1, Math.round(from + (count * weight) / whole));
    for (let i = from; i < end; i++) {
      const replicas = Array.from({ length: copies }, (_, copy) => ((i + copy) % shape.brokers) + 1);
      const isr = replicas.filter((id) => !isOut(id, i, shape));
      const leader = isr[0] ?? -1;
      const name = TOPICS[topic] ?? '';
      const key = `${name}-${i - from}`;
      rows.push({
        key,
        topic: name,
        partition: i - from,
        replicas,
        adding: [],
        removing: [],
        leader,
        leaderEpoch: 1,
        isr,
        partitionEpoch: 1,
      });
    }
  });
  return rows;
}

type State = 'live' | 'killed' | 'paused' | 'isolated' | 'zombie' | 'recovering';
const STATES: readonly State[] = ['live', 'killed', 'paused', 'isolated', 'zombie', 'recovering'];

function stateOf(brokerId: number, shape: ClusterShape): State {
  if (shape.states === 1) return STATES[(brokerId - 1) % STATES.length] ?? 'live';
  return brokerId === 7 ? 'killed' : 'live';
}

/** One that runs. */
function controllerOf(shape: ClusterShape): number {
  return shape.states === 1 ? 1 : Math.min(2, shape.brokers);
}

/** Broker 4 of a large cluster still catches up. */
function isOut(brokerId: number, partition: number, shape: ClusterShape): boolean {
  const state = stateOf(brokerId, shape);
  return (state !== 'live' && state !== 'paused') || (brokerId === 4 && shape.brokers > 4 && partition % 3 === 0);
}

function brokerOf(input: {
  brokerId: number;
  shape: ClusterShape;
  partitions: readonly PartitionView[];
  beat: number;
}): BrokerView {
  const { brokerId, shape, beat } = input;
  const state = stateOf(brokerId, shape);
  const process: ProcessView =
    state === 'killed' ? 'killed' : state === 'paused' ? 'paused' : state === 'recovering' ? 'starting' : 'running';
  const replicas = input.partitions
    .filter((row) => row.replicas.includes(brokerId))
    .map((row): ReplicaView => {
      const end = 7 + ((row.partition * 7) % 9) + Math.floor((beat + row.partition) / 4);
      const isBehind = !row.isr.includes(brokerId);
      const logEndOffset = isBehind ? Math.max(1, Math.floor(end / 2)) : end;
      const highWatermark = Math.min(logEndOffset, end - (row.partition % 3));
      const leads = row.leader === brokerId || (state === 'zombie' && row.replicas[0] === brokerId);
      return {
        key: row.key,
        role: leads ? 'leader' : 'follower',
        leaderEpoch: leads && row.leader !== brokerId ? 0 : 1,
        leader: leads ? brokerId : (row.leader ?? -1),
        isr: row.isr,
        logStartOffset: 0,
        highWatermark,
        lastStableOffset: highWatermark,
        logEndOffset,
        flushedOffset: Math.min(4, logEndOffset),
        epochs: [{ epoch: 1, startOffset: 0 }],
        holes: NO_HOLES,
        rolledAt: [],
        divergedFrom: null,
        followers: [],
      };
    });
  return {
    host: `b${brokerId}`,
    brokerId,
    rack: 'abc'[(brokerId - 1) % 3] ?? null,
    process,
    processSinceUs: KILLED_AT_US,
    recovering: state === 'recovering',
    isController: brokerId === controllerOf(shape),
    session:
      state === 'zombie' || state === 'isolated'
        ? 'expired'
        : state === 'killed' || state === 'recovering'
          ? 'none'
          : 'connected',
    disk: diskWith(2048, 512),
    logDirs: ['/tmp/kafka-logs'],
    offlineLogDirs: [],
    replicas,
  };
}

const KINDS: readonly MessageKind[] = ['fetch', 'data', 'produce', 'control'];
const FLIGHT_US = 400_000;

/** As many messages as the shape wants, each sent anew when it has arrived. */
export function clusterMessages(shape: ClusterShape, nowUs: number): MessageView[] {
  return Array.from({ length: shape.messages }, (_, i): MessageView => {
    const kind = KINDS[i % KINDS.length] ?? 'fetch';
    const offsetUs = (i * 7919) % FLIGHT_US;
    const turn = Math.floor((nowUs - offsetUs) / FLIGHT_US);
    const sentUs = offsetUs + turn * FLIGHT_US;
    const from =
      kind === 'produce' ? `producer-${(i % Math.max(1, shape.producers)) + 1}` : `b${(i % shape.brokers) + 1}`;
    const to = `b${((i + 1 + (i >> 3)) % shape.brokers) + 1}`;
    return {
      id: i * 1000 + (turn % 1000),
      kind,
      from,
      to,
      sentUs,
      arrivesUs: sentUs + FLIGHT_US,
      label: `Fetch ${i}`,
      api: 'Fetch',
      answer: kind === 'data',
      held: false,
      sizeBytes: 120,
    };
  }).filter((message) => message.from !== message.to);
}
