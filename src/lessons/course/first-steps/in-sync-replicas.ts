import { controllerFirst, ordersTopic, orderProducer, threeBrokers } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { WRITING } from '../../format/openings.ts';
import { conceptsBefore } from '../../format/concepts.ts';

const IN_AND_UP_TO_DATE = 'has(isr("orders-0"), 3) && logEndOffset("orders-0", 3) >= highWatermark("orders-0")';

export const inSyncReplicas: Lesson = {
  format: 1,
  id: 'in-sync-replicas',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'A follower freezes',
    ko: '팔로워가 멈칫하면',
  },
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
  assumes: conceptsBefore('isr'),
  situation: [
    {
      en: 'A broker can freeze without crashing, and its replica then goes stale. It must not become the leader. So Kafka keeps a list of the in-sync replicas, the ISR, outlined in green.',
      ko: '브로커는 죽지 않고도 한동안 멈출 수 있고, 그러면 복제본이 뒤처집니다. 이런 복제본이 리더가 되면 안 됩니다. 그래서 카프카는 동기화된 복제본의 목록인 ISR을 관리합니다. 초록색 테두리가 ISR입니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'isr:orders-0',
      teaches: ['isr'],
    },
    {
      en: 'From now on, a broker’s name opens a menu with more faults, such as a pause or a broken network link. On a wide screen, the Why? button explains the headline, and the Cluster tab shows every broker.',
      ko: '이제부터 브로커의 이름을 누르면 메뉴가 열립니다. 일시 정지나 네트워크 단절 같은 장애도 낼 수 있습니다. 넓은 화면에서는 ‘왜?’로 원인을, ‘클러스터’ 탭에서 모든 브로커를 볼 수도 있습니다.',
      general: true,
      // The headline is about the leader, so this target keeps it, and its Why? button, on the page.
      at: 'leader:orders-0',
      teaches: ['menus'],
    },
  ],
  prediction: {
    question: {
      en: 'Broker 3 is paused until it drops out of the ISR, and then resumes. How does it rejoin?',
      ko: '브로커 3이 ISR에서 빠질 때까지 멈췄다가 다시 움직입니다. ISR에는 어떻게 돌아올까요?',
    },
    answers: [
      {
        en: 'By hand, once an operator adds it back',
        ko: '운영자가 다시 넣어 주면 돌아온다',
        holds: '!has(isr("orders-0"), 3)',
        reply: {
          en: 'No operator is needed. A follower outside the ISR keeps fetching, and the leader adds it back once it has caught up.',
          ko: '운영자가 할 일은 없습니다. ISR 밖의 복제본도 계속 가져가고, 다 따라잡으면 리더가 다시 넣습니다.',
          holds: 'has(isr("orders-0"), 3)',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'By itself, before it has caught up',
        ko: '밀린 레코드를 받기 전에 돌아온다',
        holds: 'has(isr("orders-0"), 3) && logEndOffset("orders-0", 3) < highWatermark("orders-0")',
        reply: {
          en: 'It first had to fetch every committed record. Otherwise, a member of the ISR would be missing committed data.',
          ko: '먼저 커밋된 레코드를 모두 가져와야 했습니다. 그러지 않으면 커밋된 레코드가 없는 복제본이 ISR에 들어가게 됩니다.',
          holds: 'logEndOffset("orders-0", 3) >= highWatermark("orders-0")',
          at: 'orders-0@b3',
        },
      },
      {
        en: 'By itself, once it has caught up',
        ko: '밀린 레코드를 다 받고 나면 돌아온다',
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
      en: 'Broker 3 stopped fetching, and the leader’s log grew past it. It was still in the ISR, because the limit is a time, not a number of records.',
      ko: '브로커 3이 Fetch 요청을 멈추자 리더의 로그가 앞서 나갔습니다. 기준은 레코드 수가 아니라 시간이어서 브로커 3은 아직 ISR에 남아 있었습니다.',
      holds: 'count("IsrShrunk topic=orders") > 0',
      at: 'orders-0@b3',
      replay: {
        until: 'firstAt("IsrChanged topic=orders") - 2',
        shows: 'has(isr("orders-0"), 3) && logEndOffset("orders-0") > logEndOffset("orders-0", 3)',
      },
    },
    {
      en: 'When that time was up, the leader had the controller remove broker 3 from the ISR, and went on without it.',
      ko: '그 시간이 지나자 리더는 컨트롤러에 요청해 브로커 3을 ISR에서 빼고, 나머지끼리 일을 이어 갔습니다.',
      holds: 'count("IsrShrunk topic=orders") > 0',
      at: 'isr:orders-0',
      replay: { until: 'firstAt("IsrChanged topic=orders") + 0.8', shows: '!has(isr("orders-0"), 3)' },
    },
    {
      en: 'Later broker 3 fetched what it had missed. Only then did the leader ask for it to be added again.',
      ko: '나중에 브로커 3은 밀린 레코드를 가져왔습니다. 리더는 그제야 브로커 3을 ISR에 다시 넣어 달라고 요청했습니다.',
      holds: 'size(isr("orders-0")) == 3',
      at: 'orders-0@b3',
      replay: { until: 'latestAt("IsrExpanded topic=orders")', shows: IN_AND_UP_TO_DATE },
    },
  ],
  remember: {
    en: 'The ISR lists the replicas that keep up with the leader. A follower that falls behind is removed and rejoins when it catches up.',
    ko: 'ISR은 리더를 잘 따라가는 복제본의 목록입니다. 늦으면 빠지고, 따라잡으면 저절로 돌아옵니다.',
  },
  production: {
    en: 'An ISR shrinks whenever a broker restarts. If it keeps shrinking without a restart, check that broker’s disk, network and garbage collection before you raise the limit.',
    ko: '브로커를 재시작하면 ISR은 으레 줄어듭니다. 재시작이 없는데도 자꾸 줄어든다면 제한 시간을 늘리기 전에 그 브로커의 디스크, 네트워크, GC부터 살펴보세요.',
    configs: [{ of: 'broker', name: 'replica.lag.time.max.ms', default: '30000' }],
    metrics: ['IsrShrinksPerSec'],
    logs: ['Shrinking ISR from'],
    link: '41/design/design/#replication',
  },
  simplified: {
    en: 'A follower may fall behind for 6 seconds here. With Kafka’s defaults, a paused broker is removed when its session expires, which comes before the limit of 30.',
    ko: '여기서는 팔로워가 6초까지 뒤처질 수 있습니다. 기본 설정에서는 제한 시간 30초가 되기 전에 세션이 먼저 만료되어 멈춘 브로커가 빠집니다.',
  },
  documentation: ['Design: Replication', 'replica.lag.time.max.ms', 'KIP-497'],
  recorded: 'isr-shrink-expand',
  anchor: { real: 'STOP b3', here: ['ProcessPaused', 'LinkCut'] },
};
