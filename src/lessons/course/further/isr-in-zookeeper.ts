import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS, REPLICAS } from '../../format/stage-look.ts';

const STATE_ZNODE = 'znode:/brokers/topics/orders/partitions/0/state';

export const isrInZookeeper: Lesson = {
  format: 1,
  id: 'isr-in-zookeeper',
  title: { en: 'The leader and the controller fail together', ko: '리더와 컨트롤러가 함께 다운되면' },
  question: {
    en: 'What if the controller fails with the leader?',
    ko: '리더와 컨트롤러를 함께 잃으면 다음 리더는 누구일까요?',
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
      consumers: [],
    }),
    commands: [{ at: { event: 'RecordsAcknowledged' }, command: { type: 'cutLink', from: 'b1', to: 'b3' } }],
    open: { when: 'isr("orders-0") == [1, 2]', afterMs: 5000 },
  },
  reveals: ['controlPlane'],
  situation: [
    {
      en: 'Broker 1 is both the leader of orders-0 and the controller.',
      ko: '브로커 1은 orders-0의 리더이면서 컨트롤러이기도 합니다.',
      holds: 'leader("orders-0") == 1 && controller() == 1',
      at: 'b1',
    },
    {
      en: 'Broker 3 cannot reach broker 1 and has fallen behind, so it was removed from the ISR. The ISR now contains brokers {isr("orders-0")}.',
      ko: '브로커 3은 브로커 1에 연결하지 못해 뒤처졌고, 브로커 1이 ISR에서 뺐습니다. ISR에는 {isr("orders-0")}(이)가 있습니다.',
      holds: 'isr("orders-0") == [1, 2] && logEndOffset("orders-0", 3) < logEndOffset("orders-0", 2)',
      at: 'orders-0@b3',
    },
    {
      en: 'The replica list of orders-0 is {replicas("orders-0")}, so broker 3 is next in order.',
      ko: 'orders-0의 복제본 목록은 {replicas("orders-0")}입니다. 순서로는 브로커 3이 다음입니다.',
      holds: 'replicas("orders-0") == [1, 3, 2]',
      at: 'orders-0',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 1 fails, and everything in its memory is lost. Which broker becomes the leader of orders-0?',
      ko: '브로커 1이 다운되고, 메모리에 있던 정보도 함께 사라집니다. 다음 리더는 누구일까요?',
    },
    answers: [
      {
        en: 'Broker 3, because it is next in the list',
        ko: '목록의 다음 차례이므로 브로커 3이다',
        holds: 'leader("orders-0") == 3',
        reply: {
          en: 'The replica list sets the order of preference, but only ISR members are eligible. Broker 3 was not in the ISR.',
          ko: '목록은 차례를 정할 뿐이고, 리더가 될 수 있는지는 ISR이 정합니다. 브로커 3은 ISR에 없었습니다.',
          holds: 'leader("orders-0") == 2',
          at: 'orders-0@b3',
          look: REPLICAS,
        },
      },
      {
        en: 'Broker 2, because it was in the ISR',
        ko: 'ISR에 있었으므로 브로커 2다',
        holds: 'leader("orders-0") == 2',
        reply: {
          en: 'Correct. The new controller read the ISR from ZooKeeper.',
          ko: '맞습니다. 새 컨트롤러가 주키퍼에서 ISR을 찾았습니다.',
          holds: 'leader("orders-0") == 2',
          at: STATE_ZNODE,
        },
      },
      {
        en: 'Neither, because the ISR was lost too',
        ko: 'ISR 정보도 사라졌으므로 아무도 아니다',
        holds: 'leader("orders-0") == -1',
        reply: {
          en: 'Every ISR change is written to ZooKeeper. Any broker that becomes the controller can read it there.',
          ko: '브로커 1은 ISR이 바뀔 때마다 주키퍼에 남겼습니다. 누가 컨트롤러가 되든 거기서 읽을 수 있습니다.',
          holds: 'opening(isr("orders-0")) == [1, 2] && count("ControllerElected") > 0 && leader("orders-0") == 2',
          at: 'isr:orders-0',
        },
      },
    ],
    replay: { until: 'firstAt("BecameLeader topic=orders")', shows: 'leader("orders-0") == 2' },
  },
  task: {
    en: 'Kill broker 1 and see which broker becomes the leader.',
    ko: '브로커 1을 강제 종료하고 누가 다음 리더가 되는지 보세요.',
    look: CONTROLLERS,
    goals: [
      {
        en: 'There is a new controller, and orders-0 has a new leader',
        ko: '컨트롤러가 바뀌고 orders-0에 새 리더가 생긴다',
        when: 'leader("orders-0") > 1 && count("ControllerElected") > 0 && count("BecameLeader topic=orders") > 0',
      },
    ],
    hints: [
      {
        en: 'A new leader is elected once broker 1’s ZooKeeper session expires.',
        ko: '브로커 1의 주키퍼 세션이 만료되어야 새 리더가 선출됩니다.',
      },
      {
        en: 'Press “Kill” on the card of broker 1. Then wait a few seconds.',
        ko: '브로커 1의 카드에서 ‘강제 종료’를 누른 다음 몇 초 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'killProcess', machine: 'b1' } }],
  explanation: [
    {
      en: 'The leader and the controller failed together, and their in-memory state was lost.',
      ko: '리더와 컨트롤러가 한꺼번에 다운되었고, 메모리에 있던 상태도 함께 사라졌습니다.',
      holds: 'controller() != 1 && leader("orders-0") != 1',
      at: 'b1',
      replay: { until: 'firstAt("ControllerElected") - 2', shows: '!isAvailable("orders-0")' },
    },
    {
      en: 'The ISR was not lost. The state znode of orders-0 is persistent, so it outlasts every session, and it still listed brokers {opening(isr("orders-0"))}.',
      ko: 'ISR은 사라지지 않았습니다. orders-0의 상태 znode는 영구 znode여서 세션이 끝나도 남으며, 거기에는 여전히 브로커 {opening(isr("orders-0"))}(이)가 적혀 있었습니다.',
      holds: 'opening(isr("orders-0")) == [1, 2] && leader("orders-0") == 2',
      at: 'isr:orders-0',
      replay: { until: 'firstAt("ControllerElected")', shows: 'isr("orders-0") == [1, 2] && !has(brokers(), 1)' },
    },
    {
      en: 'Broker {controller()} became the controller. It read the state of orders-0 from ZooKeeper and elected a leader from the stored ISR.',
      ko: '브로커 {controller()}(이)가 컨트롤러가 되었습니다. 주키퍼에서 orders-0의 상태를 읽고, 거기 적힌 ISR에서 리더를 골랐습니다.',
      holds: 'latest("LeaderElected topic=orders", "controllerEpoch") == controllerEpoch() && leader("orders-0") == 2',
      at: 'controller-steps',
      replay: {
        from: 'firstAt("ControllerElected")',
        until: 'firstAt("BecameLeader topic=orders")',
        shows: 'leader("orders-0") == 2',
      },
    },
    {
      en: 'If broker 3 had been elected, it would have been missing {first("BecameLeader topic=orders brokerId=2", "logEndOffset") - opening(logEndOffset("orders-0", 3))} records.',
      ko: '브로커 3이 리더가 되었다면 레코드 {first("BecameLeader topic=orders brokerId=2", "logEndOffset") - opening(logEndOffset("orders-0", 3))}개가 없었을 것입니다.',
      holds: 'first("BecameLeader topic=orders brokerId=2", "logEndOffset") > opening(logEndOffset("orders-0", 3))',
      at: 'orders-0@b3',
      look: REPLICAS,
      replay: {
        until: 'firstAt("BecameLeader topic=orders")',
        shows: 'logEndOffset("orders-0", 3) < logEndOffset("orders-0", 2)',
      },
    },
  ],
  remember: {
    en: 'The ISR determines which replica can be the next leader, so it must survive the leader’s failure. That is why it is stored outside the brokers.',
    ko: 'ISR은 다음 리더가 될 수 있는 복제본을 정하므로 리더가 다운되어도 남아 있어야 합니다. 그래서 브로커 밖에 둡니다.',
  },
  simplified: {
    en: 'A broker failure is detected after 6 seconds here. The default is 18 (zookeeper.session.timeout.ms).',
    ko: '여기서는 브로커 장애를 6초 뒤에 감지합니다. 기본값은 18초입니다(zookeeper.session.timeout.ms).',
  },
  documentation: [
    'Design: Replicated Logs: Quorums, ISRs, and State Machines',
    '/brokers/topics/[topic]/partitions/[partitionId]/state',
    'KIP-497',
  ],
  recorded: 'failover-kill9',
  anchor: { real: 'KILL b1', here: ['ProcessKilled host=b1', 'PoweredOff host=b1'] },
};
