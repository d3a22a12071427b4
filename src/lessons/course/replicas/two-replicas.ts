import { controllerFirst, steadyProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

export const twoReplicas: Lesson = {
  format: 1,
  id: 'two-replicas',
  title: { en: 'Two copies: one death is survived', ko: '복제 계수 2: 한 번은 버틴다' },
  question: {
    en: 'How many brokers may die with replication factor 2?',
    ko: '복제 계수가 2이면 브로커가 몇 대까지 죽어도 될까요?',
  },
  run: {
    seed: 10,
    cluster: threeBrokers({
      brokers: controllerFirst(3, 1, 2),
      topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 2, assignment: { 0: [1, 2] } }],
      producers: [{ name: 'producer-1', config: steadyProducer(2) }],
      consumers: [],
    }),
    commands: [],
    openMs: 30_000,
    speed: 2,
  },
  situation: [
    {
      en: 'orders-0 has two replicas, on brokers {replicas("orders-0")}, and both are in sync. One in sync is enough for a write: min.insync.replicas is 1, the default.',
      ko: 'orders-0의 복제본은 브로커 {replicas("orders-0")}에 있고 둘 다 동기화되어 있습니다. min.insync.replicas가 기본값인 1이라, 동기화된 복제본이 하나만 있어도 쓸 수 있습니다.',
      holds: 'size(replicas("orders-0")) == 2 && size(isr("orders-0")) == 2',
      at: 'orders-0',
    },
    {
      en: 'Broker 3 belongs to the cluster, but has no replica of orders-0.',
      ko: '브로커 3도 클러스터에 있지만 orders-0의 복제본은 없습니다.',
      holds: 'has(brokers(), 3) && !has(replicas("orders-0"), 3)',
      at: 'b3',
    },
  ],
  prediction: {
    question: {
      en: 'Brokers 1 and 2 die, one after the other. How many of them may die before writing stops?',
      ko: '브로커 1과 2가 차례로 죽습니다. 몇 대가 죽을 때까지 계속 쓸 수 있을까요?',
    },
    answers: [
      {
        en: 'None: a majority of the two must live',
        ko: '한 대도 안 된다. 둘 중 과반이 살아 있어야 하니까',
        holds: 'leader("orders-0") == -1 && size(isr("orders-0")) == 2',
        reply: {
          en: 'Majorities are counted in ZooKeeper, not among replicas. After the first death the one in sync went on alone.',
          ko: '과반은 ZooKeeper에서 세는 것이고, 복제본에는 과반이 필요 없습니다. 첫 번째 죽음 뒤에는 동기화된 복제본 하나가 혼자 이어 갔습니다.',
          holds: 'size(isr("orders-0")) == 1',
          at: 'orders-0@b{isr("orders-0")}',
        },
      },
      {
        en: 'One',
        ko: '한 대',
        holds: 'leader("orders-0") == -1 && size(isr("orders-0")) == 1',
        reply: {
          en: 'That is what happened. The second death left nobody who could lead.',
          ko: '그대로 되었습니다. 두 번째 죽음 뒤에는 리더가 될 복제본이 남지 않았습니다.',
          holds: 'leader("orders-0") == -1',
          at: 'orders-0',
        },
      },
      {
        en: 'Both: broker 3 receives a new copy in time',
        ko: '두 대 다. 그사이 브로커 3에 새 복제본이 생기니까',
        holds: 'leader("orders-0") != -1',
        reply: {
          en: 'Kafka does not replace a lost replica by itself. Broker 3 was free all the time and its place is still empty.',
          ko: '카프카는 잃은 복제본을 알아서 채우지 않습니다. 브로커 3은 내내 한가했지만 그 자리는 여전히 비어 있습니다.',
          holds: '!has(replicas("orders-0"), 3)',
          at: 'b3',
        },
      },
    ],
  },
  task: {
    en: 'Kill one of the two. When records are acknowledged again, kill the other one.',
    ko: '둘 중 하나를 강제 종료하세요. 레코드가 다시 승인되면 나머지 하나도 강제 종료하세요.',
    inOrder: true,
    goals: [
      {
        en: 'One replica is left, and records are acknowledged',
        ko: '복제본이 하나 남았고, 레코드가 승인된다',
        when: 'size(isr("orders-0")) == 1 && leader("orders-0") > 0 && quiet("RecordsAcknowledged topic=orders") < 1',
      },
      { en: 'Nobody leads orders-0', ko: 'orders-0의 리더가 없다', when: 'leader("orders-0") == -1' },
    ],
    hints: [
      {
        en: 'ZooKeeper needs a few seconds to notice a death. Wait for the new leader.',
        ko: 'ZooKeeper가 브로커의 죽음을 알아채기까지 몇 초 걸립니다. 새 리더를 기다리세요.',
      },
      {
        en: 'Click broker 1 and press Kill. When broker 2 leads and records are acknowledged again, click broker 2 and press Kill.',
        ko: '브로커 1을 누르고 ‘강제 종료’를 고르세요. 브로커 2가 리더가 되고 프로듀서의 승인 수가 다시 늘면, 브로커 2도 강제 종료하세요.',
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
      en: 'After the first death only broker {isr("orders-0")} was in sync. It took writes alone.',
      ko: '첫 번째 죽음 뒤에는 브로커 {isr("orders-0")}만 동기화되어 있었고, 혼자 쓰기를 받았습니다.',
      holds: 'size(isr("orders-0")) == 1',
      at: 'orders-0@b{isr("orders-0")}',
    },
    {
      en: 'What it took alone is nowhere else: its log ends at {max(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}, the other one at {min(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}.',
      ko: '혼자 받은 레코드는 다른 곳에 없습니다. 이 로그는 {max(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}에서 끝나고, 다른 로그는 {min(logEndOffset("orders-0", 1), logEndOffset("orders-0", 2))}에서 끝납니다.',
      holds: 'logEndOffset("orders-0", 1) != logEndOffset("orders-0", 2)',
      at: 'orders-0@b{isr("orders-0")}',
    },
    {
      en: 'So that broker must come back: the other one lacks records that were acknowledged.',
      ko: '그래서 바로 그 브로커가 돌아와야 합니다. 다른 브로커에는 이미 승인된 레코드가 모자랍니다.',
      holds: 'logEndOffset("orders-0", 1) != logEndOffset("orders-0", 2)',
      at: 'orders-0',
    },
  ],
  remember: {
    en: 'Replication factor 2 survives one dead broker, with one copy left. With min.insync.replicas=2 nothing is written with acks=all until the other is back.',
    ko: '복제 계수가 2이면 브로커 한 대가 죽어도 버티지만, 남는 복제본은 하나뿐입니다. min.insync.replicas가 2이면 그 브로커가 돌아올 때까지 acks=all로 쓸 수 없습니다.',
  },
  simplified: {
    en: 'ZooKeeper notices a dead broker after 6 seconds here. By default it takes 18 (zookeeper.session.timeout.ms).',
    ko: '여기서는 ZooKeeper가 6초 만에 브로커의 죽음을 알아챕니다. 기본값은 18초입니다(zookeeper.session.timeout.ms).',
  },
  documentation: ['Design: Replication', 'min.insync.replicas', 'Replicated Logs: Quorums, ISRs, and State Machines'],
};
