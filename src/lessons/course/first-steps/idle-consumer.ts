import { consumerOf, oneBroker } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import { READING } from '../../format/openings.ts';
import { addConsumer } from '../../format/moves.ts';
import { cityOrders } from '../../format/city-orders.ts';
import { conceptsBefore } from '../../format/concepts.ts';
import { keptRunning } from '../../format/conditions.ts';

const MEMBER: ConsumerSpec = { ...consumerOf('orders'), group: 'billing' };
/** The stage shows an assignment only after the members have received it from the coordinator. */
const SETTLED = 'groupState("billing") == "Stable" && quiet("GroupAssigned groupId=billing") > 2';
const AT_WORK = 'members("billing") - idle("billing")';

export const idleConsumer: Lesson = {
  format: 1,
  id: 'idle-consumer',
  modes: ['zookeeper', 'kraft'],
  title: {
    en: 'Three consumers, two partitions',
    ko: '컨슈머 셋, 파티션 둘',
  },
  question: {
    en: 'Do more consumers get more work done?',
    ko: '컨슈머를 늘리면 더 많이 처리할까요?',
  },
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
  reveals: ['consumers'],
  assumes: conceptsBefore('consumerGroup'),
  situation: [
    {
      en: 'A sale is coming, and one consumer may not keep up with billing. Consumers that share a job form a consumer group. So far consumer-1 is the only member of the group billing, and reads both partitions.',
      ko: '할인 행사가 다가오는데 컨슈머 하나로는 청구가 밀릴 것 같습니다. 한 가지 일을 나눠 맡는 컨슈머들을 컨슈머 그룹이라고 합니다. 지금은 billing 그룹의 유일한 멤버인 consumer-1이 두 파티션을 모두 읽습니다.',
      holds: 'members("billing") == 1 && size(assigned("consumer-1")) == 2',
      at: 'group:billing',
      teaches: ['consumerGroup'],
    },
    {
      en: 'One broker, the group coordinator, keeps the list of members. When one joins or leaves, the group divides its work again. This is called a rebalance.',
      ko: '멤버 명단은 그룹 코디네이터를 맡은 브로커가 관리합니다. 멤버가 들어오거나 나가면 그룹이 일을 다시 나누는데, 이것이 리밸런싱입니다.',
      general: true,
      at: 'members:billing',
      teaches: ['coordinator', 'rebalance'],
    },
  ],
  prediction: {
    question: {
      en: 'You add two consumers to the group. How many of the three will read records?',
      ko: '그룹에 컨슈머 둘을 더합니다. 셋 가운데 몇이 읽게 될까요?',
    },
    answers: [
      {
        en: 'Three, because the records are dealt out in turn',
        ko: '레코드를 돌아가며 나눠 주므로 셋',
        holds: 'idle("billing") == 0',
        reply: {
          en: 'A group divides up partitions, not records. That leaves {idle("billing")} of its members with no partition, shown as “idle”.',
          ko: '그룹은 레코드가 아니라 파티션을 나눕니다. 파티션을 하나도 받지 못한 멤버 {idle("billing")}개를 그룹에서 찾아보세요.',
          holds: 'idle("billing") > 0',
          at: 'group:billing',
        },
      },
      {
        en: 'One, because the others wait for it to fail',
        ko: '나머지는 장애에 대비해 기다리므로 하나',
        holds: `${AT_WORK} == 1`,
        reply: {
          en: `Members read in parallel as long as there are enough partitions. Here, {${AT_WORK}} of them are reading.`,
          ko: `맡을 파티션이 있으면 멤버들은 동시에 일합니다. 지금 {${AT_WORK}}개가 읽고 있습니다.`,
          holds: `${AT_WORK} > 1`,
          at: 'group:billing',
        },
      },
      {
        en: 'Two, because partitions are dealt out whole',
        ko: '파티션을 통째로 나누므로 둘',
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
    en: 'Grow the group to three members.',
    ko: '그룹의 멤버를 셋으로 늘려 보세요.',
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
      en: 'When a new member asked to join, the group began a rebalance. The newcomer had to wait until consumer-1 had joined again.',
      ko: '새 멤버가 참여를 요청하자 그룹의 리밸런싱이 시작되었습니다. 새 멤버는 consumer-1이 다시 참여할 때까지 기다려야 했습니다.',
      holds: `count("GroupRebalanceStarted") > 0 && ${keptRunning('consumer-1')}`,
      at: 'group:billing',
      replay: { until: 'firstAt("GroupRebalanceStarted")', shows: 'groupState("billing") != "Stable"' },
    },
    {
      en: 'Each partition then went to one member, which keeps its records in order. That left {idle("billing")} of the {members("billing")} members idle, ready to take over if another stops.',
      ko: '그다음 레코드의 순서를 지킬 수 있도록 파티션마다 멤버가 하나씩 정해졌습니다. 멤버 {members("billing")}개 중 {idle("billing")}개는 맡은 일 없이, 다른 멤버가 멈출 때를 대비합니다.',
      holds: 'idle("billing") == members("billing") - partitions("orders")',
      at: 'group:billing',
      replay: { until: 'latestAt("GroupAssigned groupId=billing") + 2', shows: 'idle("billing") > 0' },
    },
  ],
  remember: {
    en: 'A group can use at most one consumer per partition. Any extra consumers are idle.',
    ko: '한 그룹에서 일할 수 있는 컨슈머는 파티션 수까지입니다. 나머지는 유휴 상태가 됩니다.',
  },
  production: {
    en: 'Give every instance of a service the same group.id. Create the topic with at least as many partitions as you will ever run instances. This command shows how many partitions each member has.',
    ko: '한 서비스의 모든 인스턴스에 같은 group.id를 주세요. 파티션은 앞으로 띄울 인스턴스 수 이상으로 만드세요. 다음 명령은 멤버마다 파티션을 몇 개 맡았는지 보여 줍니다.',
    configs: [{ of: 'consumer', name: 'group.id', value: 'billing' }],
    commands: ['kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group billing --members'],
    link: '41/operations/basic-kafka-operations/#managing-consumer-groups',
  },
  simplified: {
    en: 'The network is slowed down here, so a rebalance takes longer. A failed member is detected after 10 seconds; the default is 45 (session.timeout.ms).',
    ko: '여기서는 메시지가 느리게 오가므로 리밸런싱이 더 오래 걸립니다. 멤버 장애는 10초 뒤에 감지하는데, 기본값은 45초입니다(session.timeout.ms).',
  },
  documentation: ['Design: The Consumer', 'group.id', 'partition.assignment.strategy'],
};
