import {
  controllerFirst,
  ordersTopic,
  steadyProducer,
  threeBrokers,
} from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';

const IN_AND_UP_TO_DATE = 'has(isr("orders-0"), 2) && logEndOffset("orders-0", 2) >= highWatermark("orders-0")';

export const inSyncReplicas: Lesson = {
  format: 1,
  id: 'in-sync-replicas',
  title: { en: 'Out of the ISR, and back', ko: 'ISR에서 빠졌다가 돌아오기' },
  question: { en: 'What happens to a follower that falls behind?', ko: '뒤처진 팔로워는 어떻게 될까요?' },
  run: {
    seed: 13,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2, 3),
      brokerConfigs: { 'zookeeper.session.timeout.ms': '18000' },
      topics: [ordersTopic(1)],
      // With acks=all the leader would wait on the first request, and no follower would visibly fall behind.
      producers: [{ name: 'producer-1', config: { ...steadyProducer(2), configs: { acks: '1' } } }],
      consumers: [],
    }),
    commands: [],
    openMs: 30_000,
  },
  situation: [
    {
      en: 'The ISR of orders-0 is {isr("orders-0")}: these replicas keep up with the leader. ZooKeeper stores this list.',
      ko: 'orders-0의 ISR은 {isr("orders-0")}입니다. 리더를 잘 따라가고 있는 복제본들이며, 이 목록은 ZooKeeper에 저장됩니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'zookeeper',
    },
    {
      en: 'The leader, broker {leader("orders-0")}, sees by their fetches how far the others are.',
      ko: '리더인 브로커 {leader("orders-0")}(은)는 다른 복제본의 Fetch를 보고 어디까지 따라왔는지 압니다.',
      holds: 'leader("orders-0") == 1',
      at: 'orders-0@b{leader("orders-0")}',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 2 stands still until it is out of the ISR. Then it goes on. How does it come back in?',
      ko: '브로커 2가 ISR에서 빠질 때까지 멈췄다가 다시 움직입니다. ISR에는 어떻게 돌아올까요?',
    },
    answers: [
      {
        en: 'Somebody must put it back',
        ko: '누군가 다시 넣어 주어야 한다',
        holds: '!has(isr("orders-0"), 2)',
        reply: {
          en: 'Nobody has to. A replica outside the ISR goes on fetching, and the leader takes it in when it has caught up.',
          ko: '그럴 필요가 없습니다. ISR 밖의 복제본도 계속 가져가고, 다 따라잡으면 리더가 다시 넣습니다.',
          holds: 'has(isr("orders-0"), 2)',
          at: 'orders-0@b2',
        },
      },
      {
        en: 'At once, and it catches up later',
        ko: '곧바로 들어오고, 밀린 것은 나중에 따라잡는다',
        holds: 'has(isr("orders-0"), 2) && logEndOffset("orders-0", 2) < highWatermark("orders-0")',
        reply: {
          en: 'It had to reach the surface first. Otherwise a member of the ISR would lack committed records.',
          ko: '먼저 수면까지 따라잡아야 했습니다. 그러지 않으면 커밋된 레코드가 없는 복제본이 ISR에 들어가게 됩니다.',
          holds: 'logEndOffset("orders-0", 2) >= highWatermark("orders-0")',
          at: 'orders-0@b2',
        },
      },
      {
        en: 'By itself, once it has caught up',
        ko: '다 따라잡으면 저절로 돌아온다',
        holds: IN_AND_UP_TO_DATE,
        reply: {
          en: 'That is what happened. It fetched what it lacked, and the leader asked for a new ISR.',
          ko: '그대로 되었습니다. 브로커 2가 밀린 레코드를 가져가자 리더가 ISR을 바꾸어 달라고 요청했습니다.',
          holds: IN_AND_UP_TO_DATE,
          at: 'orders-0@b2',
        },
      },
    ],
  },
  task: {
    en: 'Make broker 2 fall behind until it is out of the ISR. Then let it come back.',
    ko: '브로커 2가 ISR에서 빠질 때까지 뒤처지게 한 다음, 돌아오게 하세요.',
    inOrder: true,
    goals: [
      {
        en: 'Broker 2 is out of the ISR',
        ko: '브로커 2가 ISR에서 빠졌다',
        when: 'size(isr("orders-0")) > 0 && !has(isr("orders-0"), 2)',
      },
      { en: 'Broker 2 is in the ISR again', ko: '브로커 2가 ISR에 돌아왔다', when: 'has(isr("orders-0"), 2)' },
    ],
    hints: [
      {
        en: 'A paused process is alive, but fetches nothing.',
        ko: '일시 정지한 프로세스는 살아 있지만 아무것도 가져가지 않습니다.',
      },
      {
        en: 'Click broker 2 and press Pause. When it is out of the ISR, click it again and press Resume.',
        ko: '브로커 2를 누르고 ‘일시 정지’를 고르세요. ISR에서 빠지면 다시 눌러 ‘재개’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'pauseProcess', machine: 'b2' } },
    { when: '!has(isr("orders-0"), 2)', afterMs: 2000, command: { type: 'resumeProcess', machine: 'b2' } },
  ],
  explanation: [
    {
      en: 'The leader waited {seconds("ProcessPaused host=b2", "IsrShrunk topic=orders partition=0")} seconds for broker 2. Then it went on with the others.',
      ko: '리더는 브로커 2를 {seconds("ProcessPaused host=b2", "IsrShrunk topic=orders partition=0")}초 동안 기다렸다가, 나머지와 함께 계속했습니다.',
      holds: 'seconds("ProcessPaused host=b2", "IsrShrunk topic=orders partition=0") > 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'Kafka counts time, not records: a follower is out when it has not reached the end of the leader’s log for replica.lag.time.max.ms.',
      ko: '카프카는 레코드 수가 아니라 시간을 셉니다. replica.lag.time.max.ms 동안 리더의 로그 끝을 한 번도 따라잡지 못한 팔로워를 뺍니다.',
      general: true,
      at: 'orders-0@b2',
    },
    {
      en: 'Back again, broker 2 stands last in the list: {isr("orders-0")}.',
      ko: '돌아온 브로커 2는 목록의 맨 뒤에 있습니다: {isr("orders-0")}.',
      holds: 'isr("orders-0") == [1, 3, 2]',
      at: 'zookeeper',
    },
  ],
  remember: {
    en: 'The ISR is the list of replicas that keep up: who is late leaves it, who has caught up returns by itself.',
    ko: 'ISR은 리더를 잘 따라가는 복제본의 목록입니다. 늦으면 빠지고, 따라잡으면 저절로 돌아옵니다.',
  },
  simplified: {
    en: 'A follower may be late for 6 seconds here, and for 30 by default. With the defaults a paused broker is out sooner: its ZooKeeper session ends after 18 seconds.',
    ko: '여기서는 팔로워가 6초까지 늦어도 됩니다. 기본값은 30초입니다. 다만 기본 설정에서는 완전히 멈춘 브로커가 더 일찍 빠집니다. ZooKeeper 세션이 18초 만에 끝나기 때문입니다.',
  },
  documentation: ['Design: Replication', 'replica.lag.time.max.ms', 'KIP-497'],
  recorded: 'isr-shrink-expand',
  anchor: { real: 'STOP b3', here: ['ProcessPaused', 'LinkCut'] },
};
