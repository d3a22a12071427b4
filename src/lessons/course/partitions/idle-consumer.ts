import { consumerOf, oneBroker, steadyProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';

const MEMBER: ConsumerSpec = { ...consumerOf('orders'), group: 'billing' };
/** The stage shows an assignment only after the members have received it from the coordinator. */
const SETTLED = 'groupState("billing") == "Stable" && quiet("GroupAssigned groupId=billing") > 2';
const AT_WORK = 'members("billing") - idle("billing")';

export const idleConsumer: Lesson = {
  format: 1,
  id: 'idle-consumer',
  title: { en: 'One consumer too many', ko: '하나 남는 컨슈머' },
  question: { en: 'How many consumers can share a topic?', ko: '한 토픽을 컨슈머 몇 개가 나누어 읽을 수 있을까요?' },
  run: {
    seed: 6,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 2, replicationFactor: 1 }],
      producers: [{ name: 'producer-1', config: steadyProducer(2) }],
      consumers: [{ name: 'consumer-1', config: MEMBER }],
    }),
    commands: [],
    openMs: 30_000,
  },
  situation: [
    {
      en: 'orders has {partitions("orders")} partitions. Records come to both.',
      ko: 'orders에는 파티션이 {partitions("orders")}개 있고, 양쪽에 레코드가 옵니다.',
      holds: 'partitions("orders") == 2 && logEndOffset("orders-0") > 0 && logEndOffset("orders-1") > 0',
      at: 'orders-0',
    },
    {
      en: 'consumer-1 is alone in its group, billing, and reads {assigned("consumer-1")}.',
      ko: '그룹 billing에는 consumer-1뿐이고, 혼자서 {assigned("consumer-1")}(을)를 읽습니다.',
      holds: 'members("billing") == 1 && size(assigned("consumer-1")) == 2',
      at: 'group:billing',
    },
  ],
  prediction: {
    question: {
      en: 'You add two consumers to the group. How many of the three will read?',
      ko: '그룹에 컨슈머 둘을 더합니다. 셋 가운데 몇이 읽게 될까요?',
    },
    answers: [
      {
        en: 'All three: each gets a third of the records',
        ko: '셋 모두. 레코드를 3분의 1씩 나눈다',
        holds: 'idle("billing") == 0',
        reply: {
          en: 'A group shares out partitions, not records. {idle("billing")} of its members got none: look for “idle” in the group.',
          ko: '그룹은 레코드가 아니라 파티션을 나눕니다. 파티션을 하나도 받지 못한 멤버 {idle("billing")}개를 그룹에서 찾아보세요.',
          holds: 'idle("billing") > 0',
          at: 'group:billing',
        },
      },
      {
        en: 'One: the others stand by in case it dies',
        ko: '하나. 나머지는 그것이 죽을 때를 대비해 기다린다',
        holds: `${AT_WORK} == 1`,
        reply: {
          en: `Members work at the same time as long as there are partitions for them. Here {${AT_WORK}} of them read.`,
          ko: `맡을 파티션이 있으면 멤버들은 동시에 일합니다. 지금 {${AT_WORK}}개가 읽고 있습니다.`,
          holds: `${AT_WORK} > 1`,
          at: 'group:billing',
        },
      },
      {
        en: 'Two: one for each partition',
        ko: '둘. 파티션마다 하나씩',
        holds: `idle("billing") > 0 && ${AT_WORK} == partitions("orders") && partitions("orders") > 1`,
        reply: {
          en: 'That is what happened. A partition belongs to one member of a group, so the third has nothing to read.',
          ko: '그대로 되었습니다. 파티션 하나는 그룹의 멤버 하나만 맡으므로 세 번째는 읽을 것이 없습니다.',
          holds: 'idle("billing") > 0',
          at: 'group:billing',
        },
      },
    ],
  },
  task: {
    en: 'Add consumers to the group billing until one of them has nothing to read.',
    ko: '그룹 billing에 컨슈머를 더해, 읽을 것이 없는 컨슈머가 나올 때까지 늘리세요.',
    goals: [
      {
        en: 'Two members read at the same time',
        ko: '멤버 둘이 동시에 읽는다',
        when: `groupState("billing") == "Stable" && ${AT_WORK} >= 2`,
      },
      {
        en: 'One member is idle',
        ko: '노는 멤버가 있다',
        when: `${SETTLED} && idle("billing") >= 1 && ${AT_WORK} >= 1`,
      },
    ],
    hints: [
      {
        en: 'A consumer belongs to the group whose name it is given.',
        ko: '컨슈머는 이름을 적어 준 그룹에 들어갑니다.',
      },
      {
        en: 'Press + consumer after the last consumer (on a phone: in the ⋯ menu at the top), leave the group as billing, and choose Add. Do it twice.',
        ko: '마지막 컨슈머 다음에 있는 ‘+ 컨슈머’를 누르고(휴대폰에서는 위쪽 ⋯ 메뉴에 있습니다), 그룹은 billing 그대로 둔 채 ‘추가’를 고르세요. 두 번 하세요.',
      },
    ],
  },
  solution: [
    { command: { type: 'addConsumer', name: 'consumer-2', config: MEMBER } },
    { afterMs: 1000, command: { type: 'addConsumer', name: 'consumer-3', config: MEMBER } },
  ],
  explanation: [
    {
      en: '{members("billing")} members share {partitions("orders")} partitions, so {idle("billing")} of them got none. With two readers in one partition its order would be lost.',
      ko: '멤버는 {members("billing")}개, 파티션은 {partitions("orders")}개라 {idle("billing")}개가 놉니다. 한 파티션을 둘이 읽으면 순서가 깨지기 때문입니다.',
      holds: 'idle("billing") == members("billing") - partitions("orders")',
      at: 'group:billing',
    },
    {
      en: 'The idle one is a reserve. Stop another member, and it takes over.',
      ko: '노는 멤버는 예비입니다. 다른 멤버를 멈추면 그 자리를 이어받습니다.',
      holds: 'idle("billing") > 0',
      at: 'group:billing',
    },
  ],
  remember: {
    en: 'A group can use as many consumers as there are partitions; one more is idle.',
    ko: '한 그룹에서 일할 수 있는 컨슈머는 파티션 수까지입니다. 그보다 많으면 놉니다.',
  },
  simplified: {
    en: 'Messages are slowed down here, so a rebalance takes longer. A dead member is noticed after 10 seconds, and by default after 45 (session.timeout.ms).',
    ko: '여기서는 메시지가 느리게 오가므로 리밸런싱이 더 오래 걸립니다. 죽은 멤버는 10초 뒤에 알아채는데, 기본값은 45초입니다(session.timeout.ms).',
  },
  documentation: ['Design: The Consumer', 'group.id', 'partition.assignment.strategy'],
};
