import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

export const isrInZookeeper: Lesson = {
  format: 1,
  id: 'isr-in-zookeeper',
  title: { en: 'Why the ISR is kept in ZooKeeper', ko: 'ISR을 ZooKeeper에 두는 까닭' },
  question: {
    en: 'Who knows which replicas are in sync when the leader is dead?',
    ko: '리더가 죽으면 어느 복제본이 동기화되어 있었는지 누가 알까요?',
  },
  run: {
    seed: 22,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 4000 }, { brokerId: 3, startMs: 4000 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 3, assignment: { 0: [1, 3, 2] } }],
      producers: [
        {
          name: 'producer-1',
          config: { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 1, keyCount: 0, valueBytes: 12 },
        },
      ],
      consumers: [],
    }),
    commands: [{ atMs: 20_000, command: { type: 'cutLink', from: 'b1', to: 'b3' } }],
    openMs: 38_000,
  },
  situation: [
    {
      en: 'Broker 1 leads orders-0, and is the controller as well.',
      ko: '브로커 1은 orders-0의 리더이면서 컨트롤러이기도 합니다.',
      holds: 'leader("orders-0") == 1 && controller() == 1',
      at: 'b1',
    },
    {
      en: 'Broker 3 cannot reach it and has fallen behind, so broker 1 took it out of the ISR. In sync are {isr("orders-0")}.',
      ko: '브로커 3은 브로커 1에 닿지 못해 뒤처졌고, 브로커 1이 ISR에서 뺐습니다. ISR에는 {isr("orders-0")}(이)가 있습니다.',
      holds: 'isr("orders-0") == [1, 2] && logEndOffset("orders-0", 3) < logEndOffset("orders-0", 2)',
      at: 'orders-0@b3',
    },
    {
      en: 'The replicas of orders-0 are listed as {replicas("orders-0")}: broker 3 would be next.',
      ko: 'orders-0의 복제본 목록은 {replicas("orders-0")}입니다. 순서로는 브로커 3이 다음입니다.',
      holds: 'replicas("orders-0") == [1, 3, 2]',
      at: 'orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 1 dies, with all that it knew. Who leads orders-0 next?',
      ko: '브로커 1이 죽고, 알고 있던 것도 함께 사라집니다. 다음 리더는 누구일까요?',
    },
    answers: [
      {
        en: 'Broker 3: it is next in the list',
        ko: '브로커 3. 목록에서 다음 차례니까',
        holds: 'leader("orders-0") == 3',
        reply: {
          en: 'The list says in which order to ask, the ISR who may lead at all. Broker 3 was not in it.',
          ko: '목록은 차례를 정할 뿐이고, 리더가 될 수 있는지는 ISR이 정합니다. 브로커 3은 ISR에 없었습니다.',
          holds: 'leader("orders-0") == 2',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'Broker 2: it is in the ISR',
        ko: '브로커 2. ISR에 있으니까',
        holds: 'leader("orders-0") == 2',
        reply: {
          en: 'That is what happened. The new controller found the ISR in ZooKeeper.',
          ko: '그대로 되었습니다. 새 컨트롤러가 ZooKeeper에서 ISR을 찾았습니다.',
          holds: 'leader("orders-0") == 2',
          at: 'zookeeper',
        },
      },
      {
        en: 'Nobody: only broker 1 knew who was in sync',
        ko: '리더가 없다. 누가 동기화되어 있었는지는 브로커 1만 알았으니까',
        holds: 'leader("orders-0") == -1',
        reply: {
          en: 'Broker 1 had every change of the ISR written to ZooKeeper. It is there for whoever becomes controller.',
          ko: '브로커 1은 ISR이 바뀔 때마다 ZooKeeper에 남겼습니다. 누가 컨트롤러가 되든 거기서 읽을 수 있습니다.',
          holds: 'opening(isr("orders-0")) == [1, 2] && count("ControllerElected") > 0 && leader("orders-0") == 2',
          at: 'zookeeper',
        },
      },
    ],
  },
  task: {
    en: 'Kill broker 1, and see who leads next.',
    ko: '브로커 1을 강제 종료하고 누가 다음 리더가 되는지 보세요.',
    goals: [
      {
        en: 'There is a new controller, and orders-0 has a new leader',
        ko: '컨트롤러가 바뀌고 orders-0에 새 리더가 생긴다',
        when: 'leader("orders-0") > 1 && count("ControllerElected") > 0 && count("BecameLeader topic=orders") > 0',
      },
    ],
    hints: [
      {
        en: 'The next leader comes once ZooKeeper has given broker 1 up.',
        ko: 'ZooKeeper가 브로커 1을 포기해야 다음 리더가 나옵니다.',
      },
      {
        en: 'Click broker 1 and press Kill. Then wait some seconds.',
        ko: '브로커 1을 누르고 ‘강제 종료’를 고른 다음 몇 초 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'killProcess', machine: 'b1' } }],
  explanation: [
    {
      en: 'Leader and controller died at once, and their memory with them.',
      ko: '리더와 컨트롤러가 한꺼번에 죽었고, 그 기억도 함께 사라졌습니다.',
      holds: 'controller() != 1 && leader("orders-0") != 1',
      at: 'b1',
    },
    {
      en: 'Broker {controller()} became controller. It read the state of orders-0 in ZooKeeper, and chose among the ISR it found there.',
      ko: '브로커 {controller()}(이)가 컨트롤러가 되었습니다. ZooKeeper에서 orders-0의 상태를 읽고, 거기 적힌 ISR에서 리더를 골랐습니다.',
      holds: 'latest("LeaderElected topic=orders", "controllerEpoch") == controllerEpoch() && leader("orders-0") == 2',
      at: 'zookeeper',
    },
    {
      en: 'Broker 3 would have led without {first("BecameLeader topic=orders brokerId=2", "logEndOffset") - opening(logEndOffset("orders-0", 3))} records.',
      ko: '브로커 3이 리더가 되었다면 레코드 {first("BecameLeader topic=orders brokerId=2", "logEndOffset") - opening(logEndOffset("orders-0", 3))}개가 없었을 것입니다.',
      holds: 'first("BecameLeader topic=orders brokerId=2", "logEndOffset") > opening(logEndOffset("orders-0", 3))',
      at: 'orders-0@b3',
    },
  ],
  remember: {
    en: 'The ISR must outlive the leader, for it says who may lead next. That is why it is kept outside the brokers.',
    ko: 'ISR은 다음 리더가 될 수 있는 복제본을 말해 주므로 리더보다 오래 남아야 합니다. 그래서 브로커 밖에 둡니다.',
  },
  simplified: {
    en: 'A dead broker is noticed after 6 seconds here; Kafka waits for 18.',
    ko: '여기서는 죽은 브로커를 6초 뒤에 알아챕니다. 카프카의 기본값은 18초입니다.',
  },
  documentation: [
    'Design: Replicated Logs: Quorums, ISRs, and State Machines',
    '/brokers/topics/[topic]/partitions/[partitionId]/state',
    'KIP-497',
  ],
  recorded: 'failover-kill9',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b1', 'PoweredOff host=b1'] },
};
