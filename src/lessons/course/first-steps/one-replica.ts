import { consumerOf, controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';
import { conceptsBefore } from '../../format/concepts.ts';
import { SHORT_SESSION } from './short-session.ts';

const FIRST_IS_THERE = 'value("orders-0", 0) == opening(value("orders-0", 0))';
const WENT_ON = `leader("orders-0") == 1 && ${FIRST_IS_THERE}`;

export const oneReplica: Lesson = {
  format: 1,
  id: 'one-replica',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'A broker fails',
    ko: '브로커가 죽으면',
  },
  question: {
    en: 'What happens to my records when a broker fails?',
    ko: '브로커가 죽으면 레코드는 어떻게 될까요?',
  },
  run: {
    seed: 9,
    cluster: threeBrokers({
      brokers: controllerFirst(2, 1),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [1] } }],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    commands: [],
    open: READING,
    speed: 2,
  },
  reveals: [],
  senses: ['brokerHeartbeat'],
  assumes: conceptsBefore('replica'),
  situation: [
    {
      en: 'Brokers crash too, so Kafka can store a partition on several. Each stored log is a replica. The one that clients use is the leader, and any others are followers. From now on, logs stand upright in their brokers.',
      ko: '브로커도 죽을 수 있으므로 카프카는 한 파티션을 여러 브로커에 저장할 수 있습니다. 저장된 로그 하나하나가 복제본(레플리카)이고, 그중 클라이언트의 요청을 받는 것이 리더, 나머지가 팔로워입니다. 이제부터는 로그를 브로커 안에 세워서 그립니다.',
      holds: 'leader("orders-0") == 1',
      at: 'leader:orders-0',
      teaches: ['replica', 'leader', 'follower'],
    },
    {
      en: 'The number of replicas is the replication factor. Nobody chose one for orders, so it is 1. Broker 2 is running, with plenty of room.',
      ko: '복제본의 수를 리플리케이션 팩터라고 합니다. orders는 따로 정하지 않아서 1입니다. 브로커 2도 실행 중이고 공간이 넉넉합니다.',
      holds: 'size(replicas("orders-0")) == 1 && has(brokers(), 2)',
      at: 'b2',
      teaches: ['replicationFactor'],
    },
    {
      en: 'Like consumers, brokers keep a session alive with heartbeats. When one expires, the cluster’s controller decides who is the leader from then on.',
      ko: '브로커도 컨슈머처럼 하트비트로 세션을 유지합니다. 세션이 만료되면 클러스터를 관리하는 컨트롤러가 누가 리더를 맡을지 정합니다.',
      general: true,
      at: 'quorum',
      reveals: ['controlPlane'],
      teaches: ['controller', 'brokerHeartbeat'],
    },
  ],
  prediction: {
    question: {
      en: 'The process of broker 1 is killed. What happens to orders-0?',
      ko: '브로커 1의 프로세스가 강제 종료됩니다. orders-0은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'It moves to broker 2, which becomes the leader',
        ko: '브로커 2로 옮겨 가서 계속 동작한다',
        holds: 'leader("orders-0") == 2',
        reply: {
          en: 'Broker 2 was running the whole time, but it had no replica that could become the leader. Kafka never creates a replacement replica on its own.',
          ko: '브로커 2는 내내 실행 중이었지만 이어받을 복제본이 없었습니다. 카프카는 복제본을 알아서 새로 만들지 않으므로 브로커 2는 지금도 비어 있습니다.',
          holds: '!has(replicas("orders-0"), 2)',
          at: 'b2',
        },
      },
      {
        en: 'It is unavailable until broker 1 restarts',
        ko: '브로커 1이 돌아올 때까지 멈춘다',
        holds: WENT_ON,
        reply: {
          en: 'Correct. Clients could not write or read until broker 1 restarted and loaded its log from disk.',
          ko: '맞습니다. 아무도 쓰거나 읽지 못하다가, 브로커 1이 돌아와 디스크에 있던 로그로 다시 시작했습니다.',
          holds: WENT_ON,
          at: 'orders-0@b1',
        },
      },
      {
        en: 'It loses its records along with the process',
        ko: '프로세스와 함께 레코드가 사라진다',
        holds: `leader("orders-0") != 2 && !(${FIRST_IS_THERE})`,
        reply: {
          en: 'Files outlive the process, so broker 1 still has the record at offset {logStartOffset("orders-0")}. If the disk had failed, there would have been no other replica.',
          ko: '프로세스가 강제 종료되어도 디스크에 있는 것은 남아서, 브로커 1에는 오프셋 {logStartOffset("orders-0")}의 레코드가 그대로 있습니다. 디스크가 망가졌다면 다른 복제본은 어디에도 없었을 것입니다.',
          holds: FIRST_IS_THERE,
          at: 'orders-0@b1',
        },
      },
    ],
  },
  task: {
    en: 'Crash broker 1, and wait for the controller’s decision. Then get the orders flowing again.',
    ko: '브로커 1을 강제 종료하고 컨트롤러의 결정을 기다리세요. 그다음 주문이 다시 흐르게 만드세요.',
    inOrder: true,
    goals: [
      { en: 'orders-0 has no leader', ko: 'orders-0의 리더가 없다', when: 'leader("orders-0") == -1' },
      {
        en: 'The consumer is reading new records again',
        ko: '새 레코드를 다시 읽는다',
        when: 'leader("orders-0") > 0 && quiet("RecordsConsumed topic=orders") < 1',
      },
    ],
    hints: [
      {
        en: 'Only broker 1 has the records, so it has to come back.',
        ko: '레코드는 브로커 1에만 있으니, 브로커 1이 돌아와야 합니다.',
      },
      {
        en: 'Press “Kill” on broker 1. When the partition has no leader, press “Restart”.',
        ko: '브로커 1의 ‘강제 종료’를 누르세요. 파티션에 리더가 없어지면 ‘재시작’을 누르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'b1' } },
    // The pause leaves the first replay a moment in which the partition has no leader and the broker is still down.
    { when: 'leader("orders-0") == -1', afterMs: 1000, command: { type: 'start', machine: 'b1' } },
  ],
  explanation: [
    {
      en: 'Without broker 1, the controller had no replica to make the leader. Nobody could read, and new orders had to wait in the producer.',
      ko: '브로커 1이 빠지자 컨트롤러에게는 리더로 뽑을 복제본이 없었습니다. 아무도 읽을 수 없었고 새 주문은 프로듀서에서 기다려야 했습니다.',
      holds: 'size(replicas("orders-0")) == 1',
      at: 'leader:orders-0',
      replay: {
        until: 'firstAt("LeaderElected topic=orders leader=-1")',
        shows: 'leader("orders-0") == -1 && waiting("producer-1") > 0',
      },
    },
    {
      en: 'Broker 1 came back with its files, and {lost()} stored records were lost. Killing the process loses none, but a power failure can lose the newest.',
      ko: '브로커 1은 파일과 함께 돌아왔고, 유실된 레코드는 {lost()}개입니다. 프로세스만 죽으면 잃지 않지만, 전원이 나가면 최근 레코드를 잃을 수 있습니다.',
      holds: 'lost() == 0 || count("PoweredOff host=b1") > 0',
      at: 'orders-0@b1',
      replay: { until: 'latestAt("RecordsConsumed topic=orders")', shows: 'leader("orders-0") == 1' },
    },
    {
      en: 'If the disk had failed instead, the entire log would be gone.',
      ko: '디스크가 고장 났다면 로그 전체가 사라졌을 것입니다.',
      holds: 'size(replicas("orders-0")) == 1',
      at: 'orders-0@b1',
    },
  ],
  remember: {
    en: 'With replication factor 1, a partition is unavailable whenever its broker is.',
    ko: '리플리케이션 팩터가 1이면 브로커가 멈출 때마다 파티션도 멈춥니다.',
  },
  production: {
    en: 'Use replication factor 1 only for tests and on your laptop. It is the default, so look for it in topics that nobody configured. To change the default, set it on both the brokers and the controllers.',
    ko: '리플리케이션 팩터 1은 테스트와 개발용 PC에서만 쓰세요. 이 값이 기본값이므로, 아무도 설정하지 않은 토픽이 없는지 살펴보세요. 기본값을 바꾸려면 브로커와 컨트롤러 양쪽에 설정하세요.',
    configs: [
      { of: 'broker', name: 'default.replication.factor', value: '3', default: '1' },
      { of: 'controller', name: 'default.replication.factor', value: '3', default: '1' },
    ],
    commands: ['kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders'],
    link: '41/design/design/#replication',
  },
  simplified: SHORT_SESSION,
  documentation: ['Design: Replication', 'default.replication.factor'],
};
