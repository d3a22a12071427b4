import { controllerFirst, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';

const IN_AND_UP_TO_DATE = 'has(isr("orders-0"), 3) && logEndOffset("orders-0", 3) >= highWatermark("orders-0")';

export const inSyncReplicas: Lesson = {
  format: 1,
  id: 'in-sync-replicas',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Leaving and rejoining the ISR', ko: 'ISR에서 빠졌다가 돌아오기' },
  question: { en: 'What happens to a follower that falls behind?', ko: '뒤처진 팔로워는 어떻게 될까요?' },
  run: {
    seed: 13,
    cluster: threeBrokers({
      brokers: controllerFirst(1, 2, 3),
      brokerConfigs: { 'zookeeper.session.timeout.ms': '18000' },
      topics: [ordersTopic(1)],
      // With acks=all the leader would wait on the first request, and no follower would visibly fall behind.
      producers: [{ name: 'producer-1', config: { ...orderProducer(2), configs: { acks: '1' } } }],
      consumers: [],
    }),
    commands: [],
    open: WRITING,
  },
  reveals: ['controlPlane'],
  situation: [
    {
      en: 'The ISR of orders-0 lists the replicas that keep up with the leader: brokers {isr("orders-0")}. It is stored in ZooKeeper.',
      ko: 'orders-0의 ISR은 {isr("orders-0")}입니다. 리더를 잘 따라가고 있는 복제본들이며, 이 목록은 주키퍼에 저장됩니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'zookeeper',
      mode: 'zookeeper',
    },
    {
      en: 'The ISR of orders-0 lists the replicas that keep up with the leader: brokers {isr("orders-0")}. The controllers store it in the metadata log.',
      ko: 'orders-0의 ISR은 {isr("orders-0")}입니다. 리더를 잘 따라가고 있는 복제본들이며, 이 목록은 컨트롤러의 메타데이터 로그에 저장됩니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'quorum',
      mode: 'kraft',
    },
    {
      en: 'The leader, broker {leader("orders-0")}, tracks each follower’s progress from its Fetch requests.',
      ko: '리더인 브로커 {leader("orders-0")}(은)는 팔로워의 Fetch 요청을 보고 어디까지 따라왔는지 압니다.',
      holds: 'leader("orders-0") == 1',
      at: 'orders-0@b{leader("orders-0")}',
    },
  ],
  prediction: {
    question: {
      en: 'Broker 3 is paused until it drops out of the ISR, and then resumes. How does it rejoin?',
      ko: '브로커 3이 ISR에서 빠질 때까지 멈췄다가 다시 움직입니다. ISR에는 어떻게 돌아올까요?',
    },
    answers: [
      {
        en: 'An operator has to add it back',
        ko: '운영자가 다시 넣어 주어야 한다',
        holds: '!has(isr("orders-0"), 3)',
        reply: {
          en: 'No operator is needed. A follower outside the ISR keeps fetching, and the leader adds it back once it has caught up.',
          ko: '운영자가 할 일은 없습니다. ISR 밖의 복제본도 계속 가져가고, 다 따라잡으면 리더가 다시 넣습니다.',
          holds: 'has(isr("orders-0"), 3)',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'Immediately, and it catches up afterwards',
        ko: '곧바로 들어오고, 밀린 것은 나중에 따라잡는다',
        holds: 'has(isr("orders-0"), 3) && logEndOffset("orders-0", 3) < highWatermark("orders-0")',
        reply: {
          en: 'It first had to fetch every committed record. Otherwise, a member of the ISR would be missing committed data.',
          ko: '먼저 커밋된 레코드를 모두 가져와야 했습니다. 그러지 않으면 커밋된 레코드가 없는 복제본이 ISR에 들어가게 됩니다.',
          holds: 'logEndOffset("orders-0", 3) >= highWatermark("orders-0")',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'Automatically, once it has caught up',
        ko: '다 따라잡으면 저절로 돌아온다',
        holds: IN_AND_UP_TO_DATE,
        reply: {
          en: 'Correct. It fetched the records it had missed, and the leader added it back to the ISR.',
          ko: '맞습니다. 브로커 3이 밀린 레코드를 가져가자 리더가 ISR에 다시 넣었습니다.',
          holds: IN_AND_UP_TO_DATE,
          at: 'orders-0@b3',
        },
      },
    ],
  },
  task: {
    en: 'Make broker 3 fall behind until it leaves the ISR. Then let it catch up.',
    ko: '브로커 3이 ISR에서 빠질 때까지 뒤처지게 한 다음, 돌아오게 하세요.',
    inOrder: true,
    showsActions: true,
    goals: [
      {
        en: 'Broker 3 has left the ISR',
        ko: '브로커 3이 ISR에서 빠졌다',
        when: 'size(isr("orders-0")) > 0 && !has(isr("orders-0"), 3)',
      },
      {
        en: 'Broker 3 has rejoined the ISR',
        ko: '브로커 3이 ISR에 돌아왔다',
        when: 'has(isr("orders-0"), 3) && count("IsrExpanded topic=orders added=3") > 0',
      },
    ],
    hints: [
      {
        en: 'A paused process still exists, but it sends no Fetch requests.',
        ko: '일시 정지한 프로세스는 살아 있지만 Fetch 요청을 보내지 않습니다.',
      },
      {
        en: 'Click broker 3 and choose “Pause”. When it has left the ISR, click it again and choose “Resume”.',
        ko: '브로커 3을 누르고 ‘일시 정지’를 고르세요. ISR에서 빠지면 다시 눌러 ‘재개’를 고르세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'pauseProcess', machine: 'b3' } },
    { when: '!has(isr("orders-0"), 3)', afterMs: 2000, command: { type: 'resumeProcess', machine: 'b3' } },
  ],
  explanation: [
    {
      en: 'The leader waited {seconds("ProcessPaused host=b3", "IsrShrunk topic=orders partition=0")} seconds for broker 3, then removed it from the ISR and continued without it.',
      ko: '리더는 브로커 3을 {seconds("ProcessPaused host=b3", "IsrShrunk topic=orders partition=0")}초 동안 기다린 뒤 ISR에서 빼고 계속 진행했습니다.',
      holds: 'seconds("ProcessPaused host=b3", "IsrShrunk topic=orders partition=0") > 0',
      at: 'orders-0@b{leader("orders-0")}',
    },
    {
      en: 'The limit is a time, not a record count. A follower is removed if it has not caught up to the leader’s log end offset within replica.lag.time.max.ms.',
      ko: '기준은 레코드 수가 아니라 시간입니다. replica.lag.time.max.ms 동안 리더의 로그 끝을 한 번도 따라잡지 못한 팔로워를 뺍니다.',
      general: true,
      at: 'orders-0@b3',
      reveals: ['offsets'],
    },
    {
      en: 'Broker 3 caught up and rejoined, so the ISR contains brokers {isr("orders-0")} again.',
      ko: '브로커 3이 따라잡고 돌아와 ISR은 다시 {isr("orders-0")}입니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'zookeeper',
    },
  ],
  remember: {
    en: 'The ISR lists the replicas that keep up with the leader. A follower that falls behind is removed and rejoins when it catches up.',
    ko: 'ISR은 리더를 잘 따라가는 복제본의 목록입니다. 늦으면 빠지고, 따라잡으면 저절로 돌아옵니다.',
  },
  simplified: {
    en: 'A follower may lag for 6 seconds here; the default is 30. With the defaults, a paused broker is removed sooner, because its session expires after 18 seconds with ZooKeeper and 9 with KRaft.',
    ko: '여기서는 팔로워가 6초까지 늦어도 됩니다. 기본값은 30초입니다. 다만 기본 설정에서는 완전히 멈춘 브로커가 더 일찍 빠집니다. 세션이 주키퍼 모드에서는 18초, KRaft 모드에서는 9초 만에 만료되기 때문입니다.',
  },
  documentation: ['Design: Replication', 'replica.lag.time.max.ms', 'KIP-497'],
  recorded: 'isr-shrink-expand',
  anchor: { real: 'STOP b3', here: ['ProcessPaused', 'LinkCut'] },
};
