import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { keptRunning } from '../../format/kept-running.ts';

/** At two records per second, this detects a pause of four seconds. */
const FLOWED = 'acknowledged("producer-1") - opening(acknowledged("producer-1")) > 2 * now() - 8';

export const controller: Lesson = {
  format: 1,
  id: 'controller',
  title: { en: 'The controller is one of the brokers', ko: '컨트롤러도 브로커 가운데 하나다' },
  question: { en: 'What happens when the controller dies?', ko: '컨트롤러가 죽으면 어떻게 될까요?' },
  run: {
    seed: 21,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 4000 }, { brokerId: 3, startMs: 4000 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [2, 3] } }],
      producers: [
        {
          name: 'producer-1',
          config: { configs: { acks: 'all' }, topic: 'orders', recordsPerSecond: 2, keyCount: 0, valueBytes: 12 },
        },
      ],
      consumers: [],
    }),
    commands: [],
    openMs: 22_000,
  },
  situation: [
    {
      en: 'Broker {controller()} is the controller: it decides who leads each partition, and tells the others.',
      ko: '브로커 {controller()}(이)가 컨트롤러입니다. 파티션마다 누가 리더인지 정하고 다른 브로커에게 알립니다.',
      holds: 'controller() == 1',
      at: 'b{controller()}',
    },
    {
      en: 'Broker {leader("orders-0")} leads orders-0, and takes {round(metric("producer-1", "record-send-rate"))} records a second.',
      ko: 'orders-0의 리더는 브로커 {leader("orders-0")}이고, 1초에 레코드를 {round(metric("producer-1", "record-send-rate"))}개씩 받습니다.',
      holds: 'leader("orders-0") == 2',
      at: 'orders-0@b{leader("orders-0")}',
    },
  ],
  prediction: {
    question: {
      en: 'The controller is killed. What becomes of the records?',
      ko: '컨트롤러가 강제로 종료됩니다. 레코드는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They stop: every write passes the controller',
        ko: '멈춘다. 모든 쓰기가 컨트롤러를 거치니까',
        holds: `controller() >= 0 && !(${FLOWED})`,
        reply: {
          en: 'No record passes the controller. The producer writes to broker {leader("orders-0")}, and that one went on leading.',
          ko: '컨트롤러를 거치는 레코드는 없습니다. 프로듀서는 브로커 {leader("orders-0")}에 쓰고, 그 브로커는 계속 리더였습니다.',
          holds: 'leader("orders-0") == opening(leader("orders-0"))',
          at: 'orders-0@b{leader("orders-0")}',
        },
      },
      {
        en: 'They flow on, and another broker becomes controller',
        ko: '계속 흐르고, 다른 브로커가 컨트롤러가 된다',
        holds: `controller() >= 0 && ${FLOWED}`,
        reply: {
          en: 'That is what happened. Broker {controller()} has the role now.',
          ko: '그대로 되었습니다. 이제 브로커 {controller()}(이)가 그 역할을 맡습니다.',
          holds: 'controller() >= 0',
          at: 'b{controller()}',
        },
      },
      {
        en: 'They flow on, and ZooKeeper does the work of the controller',
        ko: '계속 흐르고, ZooKeeper가 컨트롤러의 일을 맡는다',
        holds: 'controller() == -1',
        reply: {
          en: 'ZooKeeper elects no partition leaders. It only keeps the node /controller, and whoever creates it is the controller: broker {controller()}.',
          ko: 'ZooKeeper는 파티션의 리더를 뽑지 않고 /controller 노드를 보관할 뿐입니다. 그 노드를 만든 브로커 {controller()}(이)가 지금 컨트롤러입니다.',
          holds: 'controller() >= 0',
          at: 'zookeeper',
        },
      },
    ],
  },
  task: {
    en: 'Kill the controller, and watch the records.',
    ko: '컨트롤러를 강제 종료하고 레코드를 지켜보세요.',
    goals: [
      {
        en: 'Another broker is the controller, while broker 2 and the producer run on',
        ko: '브로커 2와 프로듀서는 그대로인 채 다른 브로커가 컨트롤러가 된다',
        when: `count("ControllerElected") > 0 && controller() >= 0 && controller() != opening(controller()) && ${keptRunning('b2')} && ${keptRunning('producer-1')}`,
      },
    ],
    hints: [
      { en: 'The broker with the hexagon is the controller.', ko: '육각형 표시가 있는 브로커가 컨트롤러입니다.' },
      {
        en: 'Click broker {controller()} and press Kill. Then give ZooKeeper some seconds to miss it.',
        ko: '브로커 {controller()}(을)를 누르고 ‘강제 종료’를 고르세요. ZooKeeper가 알아챌 때까지 몇 초 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'killProcess', machine: 'b{controller()}' } }],
  explanation: [
    {
      en: 'The node /controller in ZooKeeper belonged to the session of broker 1. Both ended, and {seconds("ProcessKilled host=b1", "ControllerElected")} seconds after its death there was a new controller.',
      ko: 'ZooKeeper의 /controller 노드는 브로커 1의 세션에 딸려 있었습니다. 세션이 끝나자 노드도 사라졌고, 브로커 1이 죽은 지 {seconds("ProcessKilled host=b1", "ControllerElected")}초 만에 새 컨트롤러가 나왔습니다.',
      holds: 'seconds("ProcessKilled host=b1", "ControllerElected") > 0',
      at: 'zookeeper',
    },
    {
      en: 'The others tried to create it again, and broker {controller()} came first. It raised the controller epoch to {controllerEpoch()}, so that nobody obeys the old one any more.',
      ko: '남은 브로커들이 노드를 다시 만들려 했고 브로커 {controller()}(이)가 먼저 만들었습니다. 컨트롤러 에포크를 {controllerEpoch()}(으)로 올렸으므로 이제 아무도 옛 컨트롤러를 따르지 않습니다.',
      holds: 'controllerEpoch() > opening(controllerEpoch())',
      at: 'b{controller()}',
    },
    {
      en: 'Meanwhile {acknowledged("producer-1") - opening(acknowledged("producer-1"))} records were acknowledged. A controller is needed when something changes, not for each record.',
      ko: '그동안 레코드 {acknowledged("producer-1") - opening(acknowledged("producer-1"))}개가 승인되었습니다. 컨트롤러는 무언가 바뀔 때 필요하지, 레코드마다 필요하지는 않습니다.',
      holds: FLOWED,
      at: 'producer-1',
    },
  ],
  remember: {
    en: 'The controller is an ordinary broker with one more role. When it dies, the first of the others takes the role over.',
    ko: '컨트롤러는 역할을 하나 더 맡은 평범한 브로커입니다. 죽으면 남은 브로커 가운데 가장 빠른 쪽이 역할을 이어받습니다.',
  },
  simplified: {
    en: 'Sessions end after 6 seconds here; Kafka asks ZooKeeper for 18.',
    ko: '여기서는 세션이 6초면 끝납니다. 카프카의 기본값은 18초입니다.',
  },
  documentation: ['zookeeper.session.timeout.ms', 'Monitoring: ActiveControllerCount', 'KIP-500'],
  recorded: 'controller-failover',
  anchor: { real: 'KILL b1', here: ['ProcessKilled', 'PoweredOff'] },
};
