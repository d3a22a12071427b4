import { consumerOf, oneBroker } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import { READING } from '../../format/openings.ts';
import { addConsumer } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';

const MEMBER: ConsumerSpec = { ...consumerOf('orders'), group: 'billing' };
/** The stage shows an assignment only after the members have received it from the coordinator. */
const SETTLED = 'groupState("billing") == "Stable" && quiet("GroupAssigned groupId=billing") > 2';
const AT_WORK = 'members("billing") - idle("billing")';

export const idleConsumer: Lesson = {
  format: 1,
  id: 'idle-consumer',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'More consumers than partitions', ko: '파티션보다 컨슈머가 많을 때' },
  question: { en: 'How many consumers can share a topic?', ko: '한 토픽을 컨슈머 몇 개가 나누어 읽을 수 있을까요?' },
  run: {
    seed: 6,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 2, replicationFactor: 1 }],
      producers: [{ name: 'producer-1', config: cityOrders(1, { keyCount: 4 }) }],
      consumers: [{ name: 'consumer-1', config: MEMBER }],
    }),
    commands: [],
    open: READING,
  },
  look: { stage: 'partitions' },
  reveals: [],
  situation: [
    {
      en: 'orders has {partitions("orders")} partitions, and both are receiving records.',
      ko: 'orders에는 파티션이 {partitions("orders")}개 있고, 양쪽에 레코드가 옵니다.',
      holds: 'partitions("orders") == 2 && logEndOffset("orders-0") > 0 && logEndOffset("orders-1") > 0',
      at: 'orders-0',
    },
    {
      en: 'Consumers in a consumer group share the work of reading a topic. consumer-1 is the only member of the group billing, so it reads {assigned("consumer-1")}.',
      ko: '한 컨슈머 그룹의 컨슈머들은 토픽을 나누어 읽습니다. 그룹 billing에는 consumer-1뿐이라 혼자서 {assigned("consumer-1")}(을)를 읽습니다.',
      holds: 'members("billing") == 1 && size(assigned("consumer-1")) == 2',
      at: 'group:billing',
      reveals: ['consumers'],
    },
  ],
  prediction: {
    question: {
      en: 'You add two consumers to the group. How many of the three will read records?',
      ko: '그룹에 컨슈머 둘을 더합니다. 셋 가운데 몇이 읽게 될까요?',
    },
    answers: [
      {
        en: 'All three: each gets a third of the records',
        ko: '셋 모두. 레코드를 3분의 1씩 나눈다',
        holds: 'idle("billing") == 0',
        reply: {
          en: 'A group divides up partitions, not records. That leaves {idle("billing")} of its members with no partition, shown as “idle”.',
          ko: '그룹은 레코드가 아니라 파티션을 나눕니다. 파티션을 하나도 받지 못한 멤버 {idle("billing")}개를 그룹에서 찾아보세요.',
          holds: 'idle("billing") > 0',
          at: 'group:billing',
        },
      },
      {
        en: 'One: the others are on standby in case it fails',
        ko: '하나. 나머지는 장애에 대비해 기다린다',
        holds: `${AT_WORK} == 1`,
        reply: {
          en: `Members read in parallel as long as there are enough partitions. Here, {${AT_WORK}} of them are reading.`,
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
          en: 'Correct. Each partition is assigned to only one member of a group, so the third has nothing to read.',
          ko: '맞습니다. 파티션 하나는 그룹의 멤버 하나만 맡으므로 세 번째는 읽을 것이 없습니다.',
          holds: 'idle("billing") > 0',
          at: 'group:billing',
        },
      },
    ],
  },
  task: {
    en: 'Add consumers until one is idle.',
    ko: '유휴 멤버가 생길 때까지 컨슈머를 추가하세요.',
    showsActions: true,
    goals: [
      {
        en: 'Two members are reading in parallel',
        ko: '멤버 둘이 동시에 읽는다',
        when: `groupState("billing") == "Stable" && ${AT_WORK} >= 2`,
      },
      {
        en: 'One member is idle',
        ko: '유휴 상태인 멤버가 있다',
        when: `${SETTLED} && idle("billing") >= 1 && ${AT_WORK} >= 1`,
      },
    ],
    hints: [
      {
        en: 'A consumer joins the group named in its group.id.',
        ko: '컨슈머는 group.id에 적힌 그룹에 들어갑니다.',
      },
      { en: 'Press “Add consumer-2” and “Add consumer-3”.', ko: '‘consumer-2 추가’와 ‘consumer-3 추가’를 누르세요.' },
    ],
  },
  solution: [addConsumer('consumer-2', MEMBER), { ...addConsumer('consumer-3', MEMBER), afterMs: 1000 }],
  explanation: [
    {
      en: 'The group reassigned its partitions, which is called a rebalance. With {members("billing")} members and {partitions("orders")} partitions, {idle("billing")} got none. Two members reading one partition would break its order.',
      ko: '그룹이 파티션을 다시 할당했는데, 이것을 리밸런싱이라고 합니다. 멤버는 {members("billing")}개, 파티션은 {partitions("orders")}개라 {idle("billing")}개는 할당받지 못했습니다. 한 파티션을 둘이 읽으면 순서가 깨지기 때문입니다.',
      holds: 'idle("billing") == members("billing") - partitions("orders")',
      at: 'group:billing',
    },
    {
      en: 'An idle member acts as a standby. If another member stops, it takes over that partition.',
      ko: '유휴 멤버는 예비 역할을 합니다. 다른 멤버가 멈추면 그 파티션을 이어받습니다.',
      holds: 'idle("billing") > 0',
      at: 'group:billing',
    },
  ],
  remember: {
    en: 'A group can use at most one consumer per partition. Any extra consumers are idle.',
    ko: '한 그룹에서 일할 수 있는 컨슈머는 파티션 수까지입니다. 나머지는 유휴 상태가 됩니다.',
  },
  simplified: {
    en: 'The network is slowed down here, so a rebalance takes longer. A failed member is detected after 10 seconds; the default is 45 (session.timeout.ms).',
    ko: '여기서는 메시지가 느리게 오가므로 리밸런싱이 더 오래 걸립니다. 멤버 장애는 10초 뒤에 감지하는데, 기본값은 45초입니다(session.timeout.ms).',
  },
  documentation: ['Design: The Consumer', 'group.id', 'partition.assignment.strategy'],
};
