import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { smallConsumer, smallMachines, smallProducer } from '../format/small-machines.ts';
import { bottleneckScenario } from './bottleneck-scenario.ts';

/** Returns twelve partitions whose replicas are consecutive brokers, so that broker 2 is next in all of broker 1's. */
function twelvePartitions(brokerCount: number): readonly (readonly number[])[] {
  return Array.from({ length: 12 }, (_, partition) => [0, 1, 2].map((i) => ((partition + i) % brokerCount) + 1));
}

/** The buffer holds three batches for each partition. */
const PRODUCER = smallProducer(200, { 'compression.type': 'lz4', 'batch.size': '8192', 'buffer.memory': '327680' });
const FOUR_BROKERS = smallMachines({ assignment: twelvePartitions(4), producer: PRODUCER });
const ALL_BROKERS = ['b1', 'b2', 'b3', 'b4'];
const ADD_AUDIT: Command = { type: 'addConsumer', name: 'audit', config: smallConsumer('audit') };
/** By then, most of the log has left the page cache. */
const HISTORY_MS = 15_000;

const THROTTLE = '40000';
/** Broker 1 leads these partitions, and broker 4 takes over their third replicas. */
const MOVED = [0, 3];
const THROTTLED_MOVE: readonly Command[] = [
  {
    type: 'alterConfig',
    broker: 'default',
    set: { 'leader.replication.throttled.rate': THROTTLE, 'follower.replication.throttled.rate': THROTTLE },
  },
  {
    type: 'alterConfig',
    topic: 'orders',
    set: { 'follower.replication.throttled.replicas': MOVED.map((partition) => `${partition}:4`).join(',') },
  },
  ...MOVED.map((partition): Command => ({
    type: 'alterPartitionReassignments',
    topic: 'orders',
    partition,
    replicas: [1, 2, 4],
  })),
];

const CARRIED = {
  bottleneck: 'none',
  finding: {
    en: 'Four brokers carry the whole load, with twelve partitions and lz4.',
    ko: '브로커 4개가 파티션 12개와 lz4로 부하 전체를 감당합니다.',
  },
} as const;

const REPLAY = {
  bottleneck: 'disk',
  machines: ALL_BROKERS,
  finding: {
    en: 'Every broker’s disk is the bottleneck. Group audit replays records that have left the page cache, and the writes wait.',
    ko: '병목은 모든 브로커의 디스크입니다. audit 그룹이 페이지 캐시에서 밀려난 레코드를 다시 읽는 동안 쓰기가 기다립니다.',
  },
} as const;

export const newBroker: Scenario = bottleneckScenario({
  name: 'bottleneck-new-broker',
  title: { en: 'Under load: a new broker', ko: '부하: 새 브로커' },
  summary: {
    en: 'A new broker does not help until replicas move to it, and the move itself costs throughput.',
    ko: '새 브로커는 복제본을 옮기기 전에는 도움이 되지 않고, 옮기는 동안에는 처리량이 줄어듭니다.',
  },
  cluster: smallMachines({ assignment: twelvePartitions(3), producer: { ...PRODUCER, recordsPerSecond: 240 } }),
  // The batches grow until the producer's estimate of its compression ratio has settled.
  setUp: { afterMs: 10_000, commands: [] },
  start: {
    bottleneck: 'network',
    finding: {
      en: 'Three brokers with twelve partitions cannot carry the load, because their networks are full.',
      ko: '파티션이 12개인 브로커 3개는 네트워크가 가득 차서 부하를 감당하지 못합니다.',
    },
  },
  changes: [
    {
      commands: [{ type: 'addBroker', brokerId: 4 }],
      caption: { en: 'A fourth broker joins.', ko: '네 번째 브로커가 추가됩니다.' },
      throughput: 'unchanged',
      bottleneck: 'network',
      finding: {
        en: 'Nothing has changed, because broker 4 has no replicas.',
        ko: '브로커 4에는 복제본이 없으므로 달라진 것이 없습니다.',
      },
    },
    {
      commands: THROTTLED_MOVE,
      caption: {
        en: 'A throttled reassignment moves replicas of two of broker 1’s partitions to broker 4.',
        ko: '스로틀링을 적용한 재할당으로, 브로커 1이 리더인 파티션 2개의 복제본을 브로커 4로 옮깁니다.',
      },
      throughput: 'lower',
      bottleneck: 'networkOut',
      machines: ['b1'],
      finding: {
        en: 'Broker 1’s outgoing network is the bottleneck. The move takes a share of it, so the throughput falls until it ends.',
        ko: '병목은 브로커 1의 송신 네트워크입니다. 이동이 그 일부를 차지하므로 끝날 때까지 처리량이 줄어듭니다.',
      },
    },
  ],
});

export const replay: Scenario = bottleneckScenario({
  name: 'bottleneck-replay',
  title: { en: 'Under load: a consumer replays', ko: '부하: 컨슈머의 다시 읽기' },
  summary: {
    en: 'A consumer that reads old records from the disk slows the producer down.',
    ko: '디스크에서 오래된 레코드를 읽는 컨슈머가 프로듀서를 느리게 만듭니다.',
  },
  cluster: FOUR_BROKERS,
  setUp: { afterMs: HISTORY_MS, commands: [] },
  start: CARRIED,
  changes: [
    {
      commands: [ADD_AUDIT],
      caption: {
        en: 'A new group, audit, reads the topic from its beginning.',
        ko: '새 그룹 audit가 토픽을 처음부터 읽습니다.',
      },
      throughput: 'lower',
      ...REPLAY,
    },
  ],
});

export const quota: Scenario = bottleneckScenario({
  name: 'bottleneck-quota',
  title: { en: 'Under load: a quota', ko: '부하: 할당량(quota)' },
  summary: {
    en: 'A quota slows one client down, so that the others get their throughput back.',
    ko: '할당량으로 클라이언트 하나의 속도를 낮추면 나머지가 처리량을 되찾습니다.',
  },
  cluster: FOUR_BROKERS,
  setUp: { afterMs: HISTORY_MS + 20_000, commands: [ADD_AUDIT] },
  start: REPLAY,
  changes: [
    {
      commands: [{ type: 'alterClientQuotas', clientId: 'audit', consumerByteRate: 2000 }],
      caption: {
        en: 'The client id audit gets consumer_byte_rate=2000, which each broker enforces by itself.',
        ko: '클라이언트 ID audit에 consumer_byte_rate=2000을 설정합니다. 이 한도는 브로커마다 따로 적용됩니다.',
      },
      throughput: 'higher',
      bottleneck: 'quota',
      machines: ['audit'],
      finding: {
        en: 'The producer’s whole load is acknowledged again. Only audit is throttled, and falls behind.',
        ko: '프로듀서의 부하 전체가 다시 ack를 받습니다. audit만 스로틀링되어 뒤처집니다.',
      },
    },
  ],
});

export const failover: Scenario = bottleneckScenario({
  name: 'bottleneck-failover',
  title: { en: 'Under load: a broker fails', ko: '부하: 브로커 장애' },
  summary: {
    en: 'After a failover, the broker that takes over the leaderships needs room for them.',
    ko: '장애 조치 뒤에 리더를 넘겨받는 브로커에는 그만큼의 여유가 필요합니다.',
  },
  cluster: FOUR_BROKERS,
  start: CARRIED,
  changes: [
    {
      commands: [{ type: 'killProcess', machine: 'b1' }],
      caption: {
        en: 'Broker 1 is killed. Broker 2 is next in the replica lists of all three partitions whose leader it was.',
        ko: '브로커 1이 강제 종료됩니다. 브로커 1이 리더인 파티션 3개 모두 복제본 목록의 다음 순서는 브로커 2입니다.',
      },
      awaits: { event: 'LeaderElected topic=orders leader=2' },
      throughput: 'lower',
      bottleneck: 'networkOut',
      machines: ['b2'],
      finding: {
        en: 'Broker 2’s outgoing network is the bottleneck, because it is now the leader of six of the twelve partitions.',
        ko: '브로커 2가 파티션 12개 중 6개의 리더가 되어, 그 송신 네트워크가 병목이 됩니다.',
      },
    },
  ],
});
