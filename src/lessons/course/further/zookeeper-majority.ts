import { consumerOf, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS, REPLICAS } from '../../format/stage-look.ts';
import { READING } from '../../format/openings.ts';

/** The time from the loss of quorum to the next acknowledgment. */
const NEXT_RECORD_S = 'seconds("ZooKeeperQuorumLost", "RecordsAcknowledged topic=orders")';
const isGone = (host: string): string => `(process("${host}") != "running" || isCut("${host}", "producer-1"))`;
const LEADER_IS_GONE = [1, 2].map((id) => `(leader("orders-0") == ${id} && ${isGone(`b${id}`)})`).join(' || ');

export const zookeeperMajority: Lesson = {
  format: 1,
  id: 'zookeeper-majority',
  title: { en: 'Two of three ZooKeeper servers fail', ko: '주키퍼 서버 세 대 중 두 대가 다운되면' },
  question: { en: 'How many ZooKeeper servers does a cluster need?', ko: '주키퍼 서버는 몇 대가 필요할까요?' },
  run: {
    seed: 23,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1, startMs: 9000 }, { brokerId: 2, startMs: 9000 }, { brokerId: 3 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [
        {
          name: 'producer-1',
          config: {
            configs: { acks: 'all' },
            topic: 'orders',
            recordsPerSecond: 1,
            keyCount: 0,
            valueBytes: 12,
            valueLabel: 'order',
          },
        },
      ],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: READING,
    speed: 2,
  },
  reveals: ['controlPlane', 'quorum'],
  situation: [
    {
      en: 'Three ZooKeeper servers store the cluster’s metadata. Every change needs a quorum, which is a majority of the servers: two of three.',
      ko: '주키퍼 서버 세 대가 클러스터의 메타데이터를 저장합니다. 메타데이터를 바꾸려면 쿼럼, 곧 과반수인 두 대가 필요합니다.',
      holds: 'quorum()',
      at: 'ensemble',
    },
    {
      en: 'Broker {leader("orders-0")} is the leader of orders-0 and is accepting writes.',
      ko: 'orders-0의 리더는 브로커 {leader("orders-0")}이고, 쓰기를 받고 있습니다.',
      holds: 'leader("orders-0") == 1 && acknowledged("producer-1") > 0',
      at: 'leader:orders-0',
      look: REPLICAS,
    },
  ],
  prediction: {
    question: {
      en: 'Two of the three ZooKeeper servers fail. What still works?',
      ko: '주키퍼 서버 셋 가운데 둘이 다운됩니다. 그래도 되는 일은 무엇일까요?',
    },
    answers: [
      {
        en: 'Both writes and metadata changes',
        ko: '쓰기도 되고 메타데이터 변경도 된다',
        holds: 'count("ZooKeeperQuorumLost") == 0',
        reply: {
          en: 'One of three is not a quorum, so the last server stops serving requests. Otherwise, the two sides of a network partition could make conflicting changes.',
          ko: '셋 중 하나는 과반수가 아니므로 아무에게도 응답하지 않습니다. 그러지 않으면 네트워크가 갈라졌을 때 양쪽이 서로 다른 결정을 내릴 수 있습니다.',
          holds: 'count("ZooKeeperQuorumLost") > 0',
          at: 'ensemble',
        },
      },
      {
        en: 'Writes, but no changes to the metadata',
        ko: '쓰기는 되지만 메타데이터 변경은 안 된다',
        holds: `${NEXT_RECORD_S} < 4`,
        reply: {
          en: 'Correct. The leader kept accepting writes, but when it failed, no new leader could be elected.',
          ko: '맞습니다. 리더는 계속 레코드를 받았지만, 그 리더가 다운되자 새 리더를 뽑을 수 없었습니다.',
          holds: `${NEXT_RECORD_S} < 4 && since("LeaderElected topic=orders") < since("ZooKeeperQuorumLost")`,
          at: 'leader:orders-0',
          look: REPLICAS,
        },
      },
      {
        en: 'Neither writes nor metadata changes',
        ko: '쓰기도 메타데이터 변경도 안 된다',
        holds: `${NEXT_RECORD_S} >= 4`,
        reply: {
          en: `The next acknowledgment arrived {${NEXT_RECORD_S}} seconds after the quorum was lost. Records pass between producers, brokers and consumers, never through ZooKeeper.`,
          ko: `쿼럼을 잃고 나서 다음 ack는 {${NEXT_RECORD_S}}초 뒤에 왔습니다. 레코드는 프로듀서, 브로커, 컨슈머 사이에서만 오가고 주키퍼를 거치지 않습니다.`,
          holds: `${NEXT_RECORD_S} < 4`,
          at: 'producer-1',
          look: REPLICAS,
        },
      },
    ],
    replay: {
      until: 'latestAt("RecordsAcknowledged topic=orders", latestAt("LeaderElected topic=orders")) + 9',
      shows: '!quorum() && leader("orders-0") == 1 && !isAvailable("orders-0")',
    },
  },
  task: {
    en: 'Kill one ZooKeeper server, then a second. Next, kill broker 1. Finally, restart one ZooKeeper server.',
    ko: '주키퍼 서버를 하나 강제 종료하고, 이어서 하나 더 강제 종료하세요. 그다음 브로커 1을 강제 종료하고, 끝으로 주키퍼 서버 하나를 다시 시작하세요.',
    look: CONTROLLERS,
    goals: [
      {
        en: 'One server is down, and there is still a quorum',
        ko: '한 대가 다운되어도 쿼럼이 유지된다',
        when: 'inQuorum() == 2',
      },
      {
        en: 'Two servers are down, and writes continue',
        ko: '두 대가 다운되어도 쓰기는 계속된다',
        when: '!quorum() && since("ZooKeeperQuorumLost") > 3 && quiet("RecordsAcknowledged topic=orders") < 2',
      },
      {
        en: 'The leader has been down for ten seconds and is not replaced',
        ko: '리더를 잃은 지 10초가 지나도 대신할 브로커가 없다',
        when: `!quorum() && (${LEADER_IS_GONE}) && quiet("RecordsAcknowledged topic=orders") > 10`,
      },
      {
        en: 'The quorum is restored, and a new leader is elected',
        ko: '쿼럼이 복구되자 새 리더가 생긴다',
        when: 'quorum() && leader("orders-0") > 0 && since("LeaderElected topic=orders") < since("ZooKeeperQuorumLost") && since("BecameLeader topic=orders") <= since("LeaderElected topic=orders")',
      },
    ],
    hints: [
      {
        en: 'The box “ZooKeeper ensemble” says when it has lost its majority. Each step takes a few seconds.',
        ko: '과반수를 잃으면 ‘주키퍼 앙상블’에 그렇게 표시됩니다. 단계마다 몇 초씩 걸립니다.',
      },
      {
        en: 'Press “Kill” on zk1 and zk2. After a few more records, kill broker 1. Ten seconds later, press “Restart” on zk1.',
        ko: 'zk1과 zk2의 카드에서 ‘강제 종료’를 누르세요. 레코드가 몇 개 더 들어온 뒤 브로커 1을 강제 종료하고, 10초 뒤 zk1의 ‘재시작’을 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'zk1' } },
    { when: 'inQuorum() == 2', afterMs: 3000, command: { type: 'killProcess', machine: 'zk2' } },
    {
      when: '!quorum() && since("ZooKeeperQuorumLost") > 4',
      afterMs: 1000,
      command: { type: 'killProcess', machine: 'b1' },
    },
    {
      when: 'process("b1") == "killed" && quiet("RecordsAcknowledged topic=orders") > 11',
      command: { type: 'start', machine: 'zk1' },
    },
  ],
  explanation: [
    {
      en: 'Without a quorum, sessions cannot expire. ZooKeeper therefore still listed broker 1 as the leader, although it was unreachable.',
      ko: '쿼럼이 없으면 세션도 만료되지 않습니다. 그래서 브로커 1은 연결할 수 없는데도 주키퍼에는 살아 있는 리더로 남아 있었습니다.',
      holds: `${isGone('b1')} && count("ZooKeeperQuorumLost") > 0`,
      at: 'leader:orders-0',
      replay: {
        until: 'latestAt("RecordsAcknowledged topic=orders", latestAt("LeaderElected topic=orders")) + 9',
        shows: '!quorum() && leader("orders-0") == 1 && !isAvailable("orders-0")',
      },
    },
    {
      en: 'Once the quorum was restored, broker 1’s session expired and broker {leader("orders-0")} was elected.',
      ko: '쿼럼이 복구되자 브로커 1의 세션이 만료되었고, 브로커 {leader("orders-0")}(이)가 리더로 뽑혔습니다.',
      holds: 'quorum() && leader("orders-0") == 2',
      at: 'leader:orders-0',
      replay: { until: 'latestAt("BecameLeader topic=orders")', shows: 'quorum() && leader("orders-0") == 2' },
    },
    {
      en: 'Four servers are no safer than three: the quorum is then three, so they also tolerate only one failure. Five servers tolerate two.',
      ko: '네 대라고 더 안전하지는 않습니다. 넷의 과반수는 셋이므로 역시 하나만 잃을 수 있습니다. 다섯 대면 둘까지 잃을 수 있습니다.',
      general: true,
      at: 'ensemble',
    },
  ],
  remember: {
    en: 'Without a ZooKeeper quorum, writes continue as long as nothing else fails. No failover is possible until the quorum is restored.',
    ko: '주키퍼 쿼럼이 없어도 다른 장애가 없는 한 쓰기는 계속됩니다. 다만 쿼럼이 복구될 때까지 페일오버는 할 수 없습니다.',
  },
  simplified: {
    en: 'ZooKeeper sessions expire after 6 seconds here. The default is 18 (zookeeper.session.timeout.ms).',
    ko: '여기서는 세션이 6초면 만료됩니다. 카프카의 기본값은 18초입니다.',
  },
  documentation: [
    'Operations: ZooKeeper',
    'ZooKeeper Administrator’s Guide: Clustered Setup',
    'zookeeper.session.timeout.ms',
  ],
  recorded: 'zookeeper-majority',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b1', 'PoweredOff host=b1'] },
  alsoRecorded: {
    title: {
      en: 'Recorded on Apache Kafka: one of three ZooKeeper servers fails',
      ko: '아파치 카프카 실측 기록: 주키퍼 서버 세 대 중 한 대 장애',
    },
    recorded: 'zookeeper-minority',
    anchor: { real: 'KILL zk1', here: [1, 2, 3].map((server) => `ProcessKilled host=zk${server}`) },
  },
};
