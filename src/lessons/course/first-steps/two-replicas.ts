import { controllerFirst, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';

/** The last in-sync replica stays in the ISR with ZooKeeper, and moves to the ELR with KRaft. */
const LAST_COUNT = 'size(isr("orders-0")) + size(elr("orders-0"))';

export const twoReplicas: Lesson = {
  format: 1,
  id: 'two-replicas',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Replication factor 2 survives one failure', ko: '복제 계수 2: 장애 한 번은 견딘다' },
  question: {
    en: 'How many broker failures can replication factor 2 tolerate?',
    ko: '복제 계수가 2이면 브로커 장애를 몇 대까지 견딜까요?',
  },
  run: {
    seed: 10,
    cluster: threeBrokers({
      brokers: controllerFirst(3, 1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: orderProducer(2) }],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
    speed: 2,
  },
  reveals: [],
  situation: [
    {
      en: 'orders-0 has replicas on brokers {replicas("orders-0")}, and both are in sync. A write needs at least min.insync.replicas in-sync replicas, which is 1 by default.',
      ko: 'orders-0의 복제본은 브로커 {replicas("orders-0")}에 있고 둘 다 동기화되어 있습니다. min.insync.replicas가 기본값인 1이라, 동기화된 복제본이 하나만 있어도 쓸 수 있습니다.',
      holds: 'size(replicas("orders-0")) == 2 && size(isr("orders-0")) == 2',
      at: 'orders-0',
    },
    {
      en: 'Broker 3 is part of the cluster but has no replica of orders-0.',
      ko: '브로커 3도 클러스터에 있지만 orders-0의 복제본은 없습니다.',
      holds: 'has(brokers(), 3) && !has(replicas("orders-0"), 3)',
      at: 'b3',
    },
  ],
  prediction: {
    question: {
      en: 'Brokers 1 and 2 fail, one after the other. How many failures can the partition tolerate and still accept writes?',
      ko: '브로커 1과 2가 차례로 다운됩니다. 몇 대가 다운될 때까지 계속 쓸 수 있을까요?',
    },
    answers: [
      {
        en: 'None: a majority of the replicas must be running',
        ko: '한 대도 안 된다. 둘 중 과반이 살아 있어야 하니까',
        holds: `leader("orders-0") == -1 && ${LAST_COUNT} == 2`,
        reply: {
          en: 'A ZooKeeper or KRaft quorum needs a majority, but a partition does not. After the first failure, the remaining in-sync replica kept accepting writes.',
          ko: '과반수는 주키퍼나 KRaft의 쿼럼에 필요하고 파티션에는 필요 없습니다. 첫 번째 장애 뒤에는 동기화된 복제본 하나가 혼자 쓰기를 받았습니다.',
          holds: `${LAST_COUNT} == 1`,
          at: 'orders-0',
        },
      },
      {
        en: 'One',
        ko: '한 대',
        holds: `leader("orders-0") == -1 && ${LAST_COUNT} == 1`,
        reply: {
          en: 'Correct. After the second failure, no replica was left to become the leader.',
          ko: '맞습니다. 두 번째 장애 뒤에는 리더가 될 복제본이 남지 않았습니다.',
          holds: 'leader("orders-0") == -1',
          at: 'orders-0',
        },
      },
      {
        en: 'Two: Kafka creates a new replica on broker 3',
        ko: '두 대 다. 그사이 브로커 3에 새 복제본이 생기니까',
        holds: 'leader("orders-0") != -1',
        reply: {
          en: 'Kafka does not replace a lost replica on its own. Broker 3 was available the whole time and still has no replica.',
          ko: '카프카는 잃은 복제본을 알아서 채우지 않습니다. 브로커 3은 내내 실행 중이었지만 여전히 복제본이 없습니다.',
          holds: '!has(replicas("orders-0"), 3)',
          at: 'b3',
        },
      },
    ],
  },
  task: {
    en: 'Kill broker 1 or 2. When records are acknowledged again, kill the other one.',
    ko: '둘 중 하나를 강제 종료하세요. 프로듀서가 다시 ack를 받으면 나머지 하나도 강제 종료하세요.',
    inOrder: true,
    goals: [
      {
        en: 'One replica is left, and records are still acknowledged',
        ko: '복제본이 하나 남았고, 프로듀서가 ack를 받는다',
        when: 'size(isr("orders-0")) == 1 && leader("orders-0") > 0 && quiet("RecordsAcknowledged topic=orders") < 1',
      },
      { en: 'orders-0 has no leader', ko: 'orders-0의 리더가 없다', when: 'leader("orders-0") == -1' },
    ],
    hints: [
      {
        en: 'The cluster takes a few seconds to detect a failure. Wait for the new leader.',
        ko: '브로커 장애를 감지하기까지 몇 초 걸립니다. 새 리더를 기다리세요.',
      },
      {
        en: 'Click broker 1 and choose “Kill”. When broker 2 is the leader and records are acknowledged again, kill broker 2 as well.',
        ko: '브로커 1을 누르고 ‘강제 종료’를 고르세요. 브로커 2가 리더가 되고 프로듀서가 다시 ack를 받으면, 브로커 2도 강제 종료하세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'killProcess', machine: 'b1' } },
    {
      when: 'size(isr("orders-0")) == 1 && leader("orders-0") == 2 && quiet("RecordsAcknowledged topic=orders") < 1',
      afterMs: 2000,
      command: { type: 'killProcess', machine: 'b2' },
    },
  ],
  explanation: [
    {
      en: 'After the first failure, broker {isr("orders-0")} had the only in-sync replica and accepted writes alone.',
      ko: '첫 번째 장애 뒤에는 브로커 {isr("orders-0")}만 동기화되어 있었고, 혼자 쓰기를 받았습니다.',
      holds: 'size(isr("orders-0")) == 1',
      at: 'orders-0@b{isr("orders-0")}',
      mode: 'zookeeper',
    },
    {
      en: 'After the first failure, broker {elr("orders-0")} had the only in-sync replica and accepted writes alone.',
      ko: '첫 번째 장애 뒤에는 브로커 {elr("orders-0")}만 동기화되어 있었고, 혼자 쓰기를 받았습니다.',
      holds: 'size(elr("orders-0")) == 1',
      at: 'orders-0@b{elr("orders-0")}',
      mode: 'kraft',
    },
    {
      en: 'Those records exist nowhere else. Its log end offset, the offset of the next record, is {max(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}, while the other replica’s is {min(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}.',
      ko: '혼자 받은 레코드는 다른 곳에 없습니다. 다음 레코드가 받을 오프셋인 로그 끝 오프셋이 이 복제본은 {max(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}, 다른 복제본은 {min(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}입니다.',
      holds: 'logEndOffset("orders-0", 1) != logEndOffset("orders-0", 2)',
      at: 'orders-0@b{isr("orders-0")}',
      mode: 'zookeeper',
    },
    {
      en: 'Those records exist nowhere else. Its log end offset, the offset of the next record, is {max(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}, while the other replica’s is {min(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}.',
      ko: '혼자 받은 레코드는 다른 곳에 없습니다. 다음 레코드가 받을 오프셋인 로그 끝 오프셋이 이 복제본은 {max(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}, 다른 복제본은 {min(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}입니다.',
      holds: 'logEndOffset("orders-0", 1) != logEndOffset("orders-0", 2)',
      at: 'orders-0@b{elr("orders-0")}',
      mode: 'kraft',
    },
    {
      en: 'That broker is the one that must come back, because the other is missing acknowledged records.',
      ko: '그래서 바로 그 브로커가 돌아와야 합니다. 다른 브로커에는 이미 ack를 받은 레코드 일부가 없습니다.',
      holds: 'logEndOffset("orders-0", 1) != logEndOffset("orders-0", 2)',
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Replication factor 2 survives one broker failure, leaving a single replica. With min.insync.replicas=2, writes that wait for all in-sync replicas (acks=all) stop until the broker returns.',
    ko: '복제 계수가 2이면 브로커 한 대가 다운되어도 버티지만, 남는 복제본은 하나뿐입니다. min.insync.replicas가 2이면 그 브로커가 돌아올 때까지 acks=all로 쓸 수 없습니다.',
  },
  simplified: {
    en: 'A broker failure is detected after 6 seconds here. The default is 18 with ZooKeeper (zookeeper.session.timeout.ms) and 9 with KRaft (broker.session.timeout.ms).',
    ko: '여기서는 브로커 장애를 6초 뒤에 감지합니다. 기본값은 주키퍼 모드에서 18초(zookeeper.session.timeout.ms), KRaft 모드에서 9초(broker.session.timeout.ms)입니다.',
  },
  documentation: ['Design: Replication', 'min.insync.replicas', 'Replicated Logs: Quorums, ISRs, and State Machines'],
};
