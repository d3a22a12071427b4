import { consumerOf, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

/** The time from the loss of quorum to the next acknowledgment. */
const NEXT_RECORD_S = 'seconds("ZooKeeperQuorumLost", "RecordsAcknowledged topic=orders")';
const isGone = (host: string): string => `(process("${host}") != "running" || isCut("${host}", "producer-1"))`;
const LEADER_IS_GONE = [1, 2].map((id) => `(leader("orders-0") == ${id} && ${isGone(`b${id}`)})`).join(' || ');

export const zookeeperMajority: Lesson = {
  format: 1,
  id: 'zookeeper-majority',
  title: { en: 'Three lose one, three lose two', ko: '셋 중 하나를 잃을 때와 둘을 잃을 때' },
  question: { en: 'What still works without ZooKeeper?', ko: 'ZooKeeper가 없어도 되는 일은 무엇일까요?' },
  run: {
    seed: 23,
    cluster: threeBrokers({
      brokers: [{ brokerId: 1, startMs: 9000 }, { brokerId: 2, startMs: 9000 }, { brokerId: 3 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [
        {
          name: 'producer-1',
          config: { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 1, keyCount: 0, valueBytes: 12 },
        },
      ],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    openMs: 26_000,
    speed: 2,
  },
  situation: [
    {
      en: 'Three ZooKeeper servers keep what the cluster has decided. A decision counts once a majority has it: two of three.',
      ko: 'ZooKeeper 서버 세 대가 클러스터의 결정을 보관합니다. 결정은 과반수, 곧 셋 중 둘이 받아들여야 효력이 있습니다.',
      holds: 'quorum()',
      at: 'zookeeper',
    },
    {
      en: 'Broker {leader("orders-0")} leads orders-0, and records flow.',
      ko: 'orders-0의 리더는 브로커 {leader("orders-0")}이고, 레코드가 흐르고 있습니다.',
      holds: 'leader("orders-0") == 1 && acknowledged("producer-1") > 0',
      at: 'orders-0@b1',
    },
  ],
  prediction: {
    question: {
      en: 'Two of the three ZooKeeper servers die. What still works?',
      ko: 'ZooKeeper 서버 셋 가운데 둘이 죽습니다. 그래도 되는 일은 무엇일까요?',
    },
    answers: [
      {
        en: 'Everything: the last server takes over',
        ko: '전부 된다. 남은 서버가 이어받으니까',
        holds: 'count("ZooKeeperQuorumLost") == 0',
        reply: {
          en: 'One of three is no majority, so it answers nobody. Otherwise two halves of a cut network could decide differently.',
          ko: '셋 중 하나는 과반수가 아니므로 아무에게도 응답하지 않습니다. 그러지 않으면 네트워크가 갈라졌을 때 양쪽이 서로 다른 결정을 내릴 수 있습니다.',
          holds: 'count("ZooKeeperQuorumLost") > 0',
          at: 'zookeeper',
        },
      },
      {
        en: 'Records flow on, but nothing new can be decided',
        ko: '레코드는 계속 흐르지만 새로운 결정은 할 수 없다',
        holds: `${NEXT_RECORD_S} < 4`,
        reply: {
          en: 'That is what happened. The leader went on taking records, but when it died nobody could replace it.',
          ko: '그대로 되었습니다. 리더는 계속 레코드를 받았지만, 그 리더가 죽자 아무도 대신할 수 없었습니다.',
          holds: `${NEXT_RECORD_S} < 4 && since("LeaderElected topic=orders") < since("ZooKeeperQuorumLost")`,
          at: 'orders-0',
        },
      },
      {
        en: 'Nothing: each record needs ZooKeeper',
        ko: '아무것도 안 된다. 레코드마다 ZooKeeper가 필요하니까',
        holds: `${NEXT_RECORD_S} >= 4`,
        reply: {
          en: `The next acknowledgement came after {${NEXT_RECORD_S}} seconds. Records go between producers, brokers and consumers, and never through ZooKeeper.`,
          ko: `다음 승인은 {${NEXT_RECORD_S}}초 뒤에 왔습니다. 레코드는 프로듀서, 브로커, 컨슈머 사이에서만 오가고 ZooKeeper를 거치지 않습니다.`,
          holds: `${NEXT_RECORD_S} < 4`,
          at: 'producer-1',
        },
      },
    ],
  },
  task: {
    en: 'Kill one ZooKeeper server, then a second one. Then kill broker 1. At last start a ZooKeeper server again.',
    ko: 'ZooKeeper 서버를 하나 강제 종료하고, 이어서 하나 더 강제 종료하세요. 그다음 브로커 1을 강제 종료하고, 끝으로 ZooKeeper 서버 하나를 다시 시작하세요.',
    goals: [
      {
        en: 'One is gone, and there is a majority',
        ko: '하나를 잃어도 과반수가 있다',
        when: 'inQuorum() == 2',
      },
      {
        en: 'Two are gone, and records flow on',
        ko: '둘을 잃어도 레코드는 계속 흐른다',
        when: '!quorum() && since("ZooKeeperQuorumLost") > 3 && quiet("RecordsAcknowledged topic=orders") < 2',
      },
      {
        en: 'The leader is gone for ten seconds, and nobody replaces it',
        ko: '리더를 잃은 지 10초가 지나도 대신할 브로커가 없다',
        when: `!quorum() && (${LEADER_IS_GONE}) && quiet("RecordsAcknowledged topic=orders") > 10`,
      },
      {
        en: 'With a majority there is a new leader',
        ko: '과반수가 돌아오자 새 리더가 생긴다',
        when: 'quorum() && leader("orders-0") > 0 && since("LeaderElected topic=orders") < since("ZooKeeperQuorumLost") && since("BecameLeader topic=orders") <= since("LeaderElected topic=orders")',
      },
    ],
    hints: [
      {
        en: 'Look at the ZooKeeper strip: it shows whether there is a majority. Each step takes some seconds.',
        ko: 'ZooKeeper 띠에 과반수가 있는지 나옵니다. 단계마다 몇 초씩 걸립니다.',
      },
      {
        en: 'Click zk1 and press Kill, then the same with zk2. After some records kill broker 1. After ten seconds click zk1 and press Start.',
        ko: 'zk1을 누르고 ‘강제 종료’를 고르고, zk2도 똑같이 하세요. 레코드가 몇 개 흐른 뒤 브로커 1을 강제 종료하고, 10초 뒤 zk1을 누르고 ‘시작’을 고르세요.',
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
      en: 'Without a majority no session can end. So broker 1 stood in ZooKeeper as alive and leading, though it was gone.',
      ko: '과반수가 없으면 세션이 끝나지도 못합니다. 그래서 브로커 1은 사라졌는데도 ZooKeeper에는 살아 있는 리더로 남아 있었습니다.',
      holds: `${isGone('b1')} && count("ZooKeeperQuorumLost") > 0`,
      at: 'b1',
    },
    {
      en: 'Then two of three servers were there again. The session of broker 1 ran out, and broker {leader("orders-0")} was elected.',
      ko: '다시 두 대가 모이자 브로커 1의 세션이 끝났고, 브로커 {leader("orders-0")}(이)가 리더로 뽑혔습니다.',
      holds: 'quorum() && leader("orders-0") == 2',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'Four servers would not be safer: a majority of four is three, so they may lose one as well. Five may lose two.',
      ko: '네 대라고 더 안전하지는 않습니다. 넷의 과반수는 셋이므로 역시 하나만 잃을 수 있습니다. 다섯 대면 둘까지 잃을 수 있습니다.',
      general: true,
      at: 'zookeeper',
    },
  ],
  remember: {
    en: 'Without a majority of ZooKeeper records flow as long as nothing fails. What fails then stays so until the majority is back.',
    ko: 'ZooKeeper의 과반수가 없어도 고장이 없는 한 레코드는 흐릅니다. 다만 그때 고장 난 것은 과반수가 돌아올 때까지 그대로입니다.',
  },
  simplified: {
    en: 'Sessions end after 6 seconds here; Kafka asks ZooKeeper for 18.',
    ko: '여기서는 세션이 6초면 끝납니다. 카프카의 기본값은 18초입니다.',
  },
  documentation: [
    'Operations: ZooKeeper',
    'ZooKeeper Administrator’s Guide: Clustered Setup',
    'zookeeper.session.timeout.ms',
  ],
  recorded: 'zookeeper-majority',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b1', 'PoweredOff host=b1'] },
  alsoRecorded: {
    title: { en: 'A real cluster that lost only one of three', ko: '셋 중 하나만 잃은 실제 클러스터의 기록' },
    recorded: 'zookeeper-minority',
    anchor: { real: 'KILL zk1', here: [1, 2, 3].map((server) => `ProcessKilled host=zk${server}`) },
  },
};
