import { consumerOf, controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { READING } from '../../format/openings.ts';

const FIRST_IS_THERE = 'value("orders-0", 0) == opening(value("orders-0", 0))';
const WENT_ON = `leader("orders-0") == 1 && ${FIRST_IS_THERE}`;

export const oneReplica: Lesson = {
  format: 1,
  id: 'one-replica',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Replication factor 1 survives no failures', ko: '복제 계수 1: 장애를 견디지 못한다' },
  question: { en: 'Is replication factor 1 enough?', ko: '복제 계수 1로 충분할까요?' },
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
  situation: [
    {
      en: 'The replication factor is the number of replicas of each partition. For orders it is 1, so the only replica of orders-0 is on broker {leader("orders-0")}.',
      ko: '복제 계수는 파티션마다 두는 복제본의 수입니다. 토픽 orders의 복제 계수는 1이라 orders-0은 브로커 {leader("orders-0")}에만 있습니다.',
      holds: 'size(replicas("orders-0")) == 1 && leader("orders-0") == 1',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'Broker 2 is also running, but it has no replica of orders-0.',
      ko: '브로커 2도 실행 중이지만 orders-0의 복제본은 없습니다.',
      holds: 'has(brokers(), 2) && !has(replicas("orders-0"), 2)',
      at: 'b2',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 1 is killed (SIGKILL). What happens to orders-0?',
      ko: '브로커 1의 프로세스가 강제 종료됩니다. orders-0은 어떻게 될까요?',
    },
    answers: [
      {
        en: 'Broker 2 takes over',
        ko: '브로커 2가 이어받는다',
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
        ko: '브로커 1이 돌아올 때까지 사용할 수 없다',
        holds: WENT_ON,
        reply: {
          en: 'Correct. Clients could not write or read until broker 1 restarted and loaded its log from disk.',
          ko: '맞습니다. 아무도 쓰거나 읽지 못하다가, 브로커 1이 돌아와 디스크에 있던 로그로 다시 시작했습니다.',
          holds: WENT_ON,
          at: 'orders-0@b1',
        },
      },
      {
        en: 'Its records are lost with the process',
        ko: '레코드가 프로세스와 함께 사라진다',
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
    en: 'Kill broker 1. Once orders-0 has no leader, make it available again.',
    ko: '브로커 1을 강제 종료하세요. orders-0의 리더가 없어지면 orders-0을 복구하세요.',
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
        en: 'Click broker 1 and choose “Kill”. When the partition has no leader, click broker 1 again and choose “Restart”.',
        ko: '브로커 1을 누르고 ‘강제 종료’를 고르세요. 파티션에 리더가 없다고 나오면 다시 눌러 ‘재시작’을 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'b1' } },
    { when: 'leader("orders-0") == -1', command: { type: 'start', machine: 'b1' } },
  ],
  explanation: [
    {
      en: 'While broker 1 was down, no replica could become the leader. New records had to wait in the producer.',
      ko: '브로커 1이 없으면 리더가 될 복제본도 없습니다. 그동안 새 레코드는 프로듀서에서 기다려야 했습니다.',
      holds: 'size(replicas("orders-0")) == 1',
      at: 'producer-1',
    },
    {
      en: 'Broker 1 is back, and {lost()} acknowledged records were lost. Killing the process loses none, but a power failure loses those not yet flushed to disk.',
      ko: '브로커 1이 돌아왔고, ack를 받은 레코드 가운데 잃은 것은 {lost()}개입니다. 프로세스만 강제 종료되면 잃지 않지만, 전원이 나가면 아직 디스크에 쓰이지 않은 레코드는 사라집니다.',
      holds: 'lost() == 0 || count("PoweredOff host=b1") > 0',
      at: 'b1',
    },
    {
      en: 'If the disk had failed instead, the entire log would have been lost, because no other broker has a replica.',
      ko: '디스크가 고장 났다면 다른 브로커에 복제본이 없으므로 로그 전체를 잃었을 것입니다.',
      holds: 'size(replicas("orders-0")) == 1',
      at: 'orders-0@b1',
    },
  ],
  remember: {
    en: 'Use replication factor 1 only for development: when the broker is down, the partition is unavailable.',
    ko: '복제 계수 1은 개발용입니다. 하나뿐인 브로커가 멈추면 파티션도 멈춥니다.',
  },
  simplified: {
    en: 'A broker failure is detected after 6 seconds here. The default is 18 with ZooKeeper (zookeeper.session.timeout.ms) and 9 with KRaft (broker.session.timeout.ms).',
    ko: '여기서는 브로커 장애를 6초 뒤에 감지합니다. 기본값은 주키퍼 모드에서 18초(zookeeper.session.timeout.ms), KRaft 모드에서 9초(broker.session.timeout.ms)입니다.',
  },
  documentation: ['Design: Replication', 'default.replication.factor'],
};
