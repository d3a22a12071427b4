import { threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { CONTROLLERS, REPLICAS } from '../../format/stage-look.ts';
import { keptRunning } from '../../format/conditions.ts';
import { WRITING } from '../../format/openings.ts';

/** At two records per second, this detects a pause of four seconds. */
const FLOWED = 'acknowledged("producer-1") - opening(acknowledged("producer-1")) > 2 * now() - 8';
const EXPIRED_AT = 'firstAt("ZooKeeperSessionClosed ephemerals=/controller")';

export const controller: Lesson = {
  format: 1,
  id: 'controller',
  title: { en: 'The controller in ZooKeeper mode', ko: '주키퍼 모드의 컨트롤러' },
  question: {
    en: 'What happens when a ZooKeeper-mode controller fails?',
    ko: '주키퍼 모드에서 컨트롤러가 다운되면 어떻게 될까요?',
  },
  run: {
    seed: 21,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 4000 }, { brokerId: 3, startMs: 4000 }],
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [2, 3] } }],
      producers: [
        {
          name: 'producer-1',
          config: {
            configs: { acks: 'all' },
            topic: 'orders',
            recordsPerSecond: 2,
            keyCount: 0,
            valueBytes: 12,
            valueLabel: 'order',
          },
        },
      ],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
  },
  reveals: ['controlPlane', 'quorum'],
  situation: [
    {
      en: 'Broker {controller()} is the controller: it elects the leader of each partition and notifies the other brokers.',
      ko: '브로커 {controller()}(이)가 컨트롤러입니다. 파티션마다 누가 리더인지 정하고 다른 브로커에게 알립니다.',
      holds: 'controller() == 1',
      at: 'controller-steps',
    },
    {
      en: 'ZooKeeper stores data in entries called znodes. The znode /controller names the controller, and is ephemeral: it lasts only as long as that broker’s session.',
      ko: '주키퍼는 데이터를 znode라는 항목에 저장합니다. /controller znode에는 누가 컨트롤러인지 적혀 있는데, 임시 znode여서 그 브로커의 세션이 살아 있는 동안만 남습니다.',
      general: true,
      at: 'znode:/controller',
    },
    {
      en: 'Broker {leader("orders-0")} is the leader of orders-0 and receives {round(metric("producer-1", "record-send-rate"))} records per second.',
      ko: 'orders-0의 리더는 브로커 {leader("orders-0")}이고, 1초에 레코드를 {round(metric("producer-1", "record-send-rate"))}개씩 받습니다.',
      holds: 'leader("orders-0") == 2',
      at: 'orders-0@b{leader("orders-0")}',
      look: REPLICAS,
      reveals: ['producers'],
    },
  ],
  prediction: {
    question: {
      en: 'The controller is killed. What happens to writes?',
      ko: '컨트롤러가 강제로 종료됩니다. 쓰기는 어떻게 될까요?',
    },
    answers: [
      {
        en: 'They stop until another broker takes over',
        ko: '다른 브로커가 이어받을 때까지 멈춘다',
        holds: `controller() >= 0 && !(${FLOWED})`,
        reply: {
          en: 'Records never go through the controller. The producer writes to broker {leader("orders-0")}, which remained the leader.',
          ko: '컨트롤러를 거치는 레코드는 없습니다. 프로듀서는 브로커 {leader("orders-0")}에 쓰고, 그 브로커는 계속 리더였습니다.',
          holds: 'leader("orders-0") == opening(leader("orders-0"))',
          at: 'orders-0@b{leader("orders-0")}',
          look: REPLICAS,
        },
      },
      {
        en: 'They continue, and another broker takes over',
        ko: '계속되고, 다른 브로커가 역할을 이어받는다',
        holds: `controller() >= 0 && ${FLOWED}`,
        reply: {
          en: 'Correct. Broker {controller()} is now the controller.',
          ko: '맞습니다. 이제 브로커 {controller()}(이)가 그 역할을 맡습니다.',
          holds: 'controller() >= 0',
          at: 'controller-steps',
        },
      },
      {
        en: 'They continue, and ZooKeeper takes over',
        ko: '계속되고, 주키퍼가 역할을 이어받는다',
        holds: 'controller() == -1',
        reply: {
          en: 'ZooKeeper does not elect partition leaders. It only stores the /controller znode, and the broker that creates it becomes the controller: now broker {controller()}.',
          ko: '주키퍼는 파티션의 리더를 뽑지 않고 /controller znode를 저장할 뿐입니다. 그 znode를 만든 브로커 {controller()}(이)가 지금 컨트롤러입니다.',
          holds: 'controller() >= 0',
          at: 'znode:/controller',
        },
      },
    ],
  },
  task: {
    en: 'Kill the controller, and find out what takes over its role.',
    ko: '컨트롤러를 강제 종료하고 누가 그 역할을 이어받는지 알아보세요.',
    look: CONTROLLERS,
    goals: [
      {
        en: 'Another broker is the controller, and broker 2 and the producer kept running',
        ko: '브로커 2와 프로듀서는 그대로인 채 다른 브로커가 컨트롤러가 된다',
        when: `count("ControllerElected") > 0 && controller() >= 0 && controller() != opening(controller()) && ${keptRunning('b2')} && ${keptRunning('producer-1')}`,
      },
    ],
    hints: [
      {
        en: 'The znode /controller has the id of the broker to kill.',
        ko: '강제 종료할 브로커의 id는 /controller znode에 적혀 있습니다.',
      },
      {
        en: 'Press “Kill” on the card of broker {controller()}. Then wait a few seconds for its ZooKeeper session to expire.',
        ko: '브로커 {controller()}의 카드에서 ‘강제 종료’를 누르세요. 주키퍼 세션이 만료될 때까지 몇 초 기다리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'killProcess', machine: 'b{controller()}' } }],
  explanation: [
    {
      en: 'ZooKeeper noticed the failure only because broker 1’s pings stopped. When its session expired, ZooKeeper deleted /controller.',
      ko: '주키퍼는 브로커 1의 핑이 끊긴 것으로만 장애를 알아챘습니다. 세션이 만료되자 /controller를 삭제했습니다.',
      holds: 'count("ZooKeeperSessionClosed ephemerals=/controller expired=true") > 0',
      at: 'znode:/controller',
      replay: { until: `${EXPIRED_AT} + 0.05`, shows: 'count("ControllerElected") == 0 && controller() != 1' },
    },
    {
      en: 'Each broker has a watch on /controller, which asks ZooKeeper to notify it of a change. The notified brokers raced to recreate the znode, and broker {controller()} won.',
      ko: '브로커는 저마다 /controller에 워치(watch)를 걸어 두어, 이 znode가 바뀌면 주키퍼의 알림을 받습니다. 알림을 받은 브로커들이 앞다투어 znode를 다시 만들려 했고 브로커 {controller()}(이)가 먼저 만들었습니다.',
      holds: 'count("ControllerElected") > 0 && controller() > 1',
      at: 'znode:/controller',
      replay: { from: EXPIRED_AT, until: 'now()', shows: 'controller() > 1' },
    },
    {
      en: 'The new controller was elected {seconds("ProcessKilled host=b1", "ControllerElected")} seconds after the kill, and raised the controller epoch to {controllerEpoch()}. A broker that has seen this epoch rejects the old controller’s requests.',
      ko: '새 컨트롤러는 강제 종료 {seconds("ProcessKilled host=b1", "ControllerElected")}초 뒤에 선출되었고 컨트롤러 에포크를 {controllerEpoch()}(으)로 올렸습니다. 이 에포크를 본 브로커는 이전 컨트롤러의 요청을 거부합니다.',
      holds:
        'controllerEpoch() > opening(controllerEpoch()) && seconds("ProcessKilled host=b1", "ControllerElected") > 0',
      at: 'znode:/controller_epoch',
    },
    {
      en: 'Writes never stopped: {acknowledged("producer-1") - opening(acknowledged("producer-1"))} records have been acknowledged since the lesson began. The controller is needed for metadata changes, not for each write.',
      ko: '쓰기는 멈추지 않았고, 레슨을 시작한 뒤로 레코드 {acknowledged("producer-1") - opening(acknowledged("producer-1"))}개가 ack를 받았습니다. 컨트롤러는 메타데이터가 바뀔 때 필요하지, 레코드마다 필요하지는 않습니다.',
      holds: FLOWED,
      at: 'producer-1',
      look: REPLICAS,
    },
  ],
  remember: {
    en: 'In ZooKeeper mode, the controller is an ordinary broker with an extra role. If it fails, another broker takes over.',
    ko: '주키퍼 모드의 컨트롤러는 역할을 하나 더 맡은 평범한 브로커입니다. 다운되면 남은 브로커 가운데 가장 빠른 쪽이 역할을 이어받습니다.',
  },
  simplified: {
    en: 'ZooKeeper sessions expire after 6 seconds here; the default is 18. Kafka 4 replaces ZooKeeper with its own controller quorum (KRaft).',
    ko: '여기서는 주키퍼 세션이 6초면 만료됩니다. 기본값은 18초입니다. 카프카 4는 주키퍼 대신 자체 컨트롤러 쿼럼(KRaft)을 씁니다.',
  },
  documentation: ['zookeeper.session.timeout.ms', 'Monitoring: ActiveControllerCount', 'KIP-500'],
  recorded: 'controller-failover',
  anchor: { real: 'KILL b1', here: ['ProcessKilled', 'PoweredOff'] },
};
