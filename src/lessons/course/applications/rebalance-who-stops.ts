import { oneBroker, orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { keptRunning } from '../../format/conditions.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';
import { addConsumer } from '../../format/moves.ts';

/** The names are short enough to fit in a client's box. */
const GROUPS = { eager: 'RangeAssignor', coop: 'CooperativeStickyAssignor' } as const;
type Group = keyof typeof GROUPS;

const strategyOf = (group: Group): string => `org.apache.kafka.clients.consumer.${GROUPS[group]}`;
const usesAssignor = (group: Group): string =>
  `setting("${group}-1", "partition.assignment.strategy") == "${strategyOf(group)}"`;

function member(group: Group, processingMs: number): ConsumerSpec {
  const configs = {
    'auto.offset.reset': 'latest',
    'max.poll.records': '4',
    'partition.assignment.strategy': strategyOf(group),
  };
  return { configs, topic: 'orders', group, processingMs };
}

/** The second member is slow, with up to six seconds between polls. */
const membersOf = (group: Group): { name: string; config: ConsumerSpec }[] => [
  { name: `${group}-1`, config: member(group, 0) },
  { name: `${group}-2`, config: member(group, 1500) },
];

/** The stage shows an assignment only after the members have received it. */
const joined = (group: Group): string =>
  `groupState("${group}") == "Stable" && members("${group}") - idle("${group}") >= 3 && quiet("GroupAssigned groupId=${group}") > 2 && ${keptRunning(`${group}-1`)}`;
const gaveUp = (client: string): string => `count("PartitionsRevoked client=${client}") > 0`;
const STALLED_S = '{seconds("PartitionsRevoked client=eager-1", "PartitionsAssigned client=eager-1")}';

export const whoStops: Lesson = {
  format: 1,
  id: 'rebalance-who-stops',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Eager and cooperative rebalancing', ko: 'eager 리밸런싱과 cooperative 리밸런싱' },
  question: { en: 'Does a rebalance stop all consumers?', ko: '리밸런싱이 일어나면 모든 컨슈머가 멈출까요?' },
  run: {
    seed: 29,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 4, replicationFactor: 1 }],
      producers: [{ name: 'producer-1', config: orderProducer(3) }],
      consumers: [...membersOf('eager'), ...membersOf('coop')],
    }),
    commands: [],
    open: { when: 'processed("eager-2") > 0 && processed("coop-2") > 0', afterMs: 9000 },
  },
  look: { stage: 'partitions' },
  reveals: ['consumers'],
  situation: [
    {
      en: 'Two groups read the {partitions("orders")} partitions of orders. Each has {members("eager")} members, and the second member is slow, taking {work("eager-2")} ms per record.',
      ko: '두 그룹이 orders의 파티션 {partitions("orders")}개를 읽습니다. 멤버는 {members("eager")}개씩이고, 두 번째 멤버는 레코드 하나에 {work("eager-2")}ms가 걸려 느립니다.',
      holds: 'members("eager") == 2 && members("coop") == 2 && work("eager-2") == work("coop-2")',
      at: 'group:eager',
    },
    {
      en: 'The groups differ only in their assignor, which divides the partitions among members (partition.assignment.strategy). eager uses RangeAssignor, and coop uses CooperativeStickyAssignor.',
      ko: '두 그룹의 차이는 파티션 할당 방식을 정하는 partition.assignment.strategy 하나입니다. eager는 RangeAssignor, coop은 CooperativeStickyAssignor를 씁니다.',
      holds: `${usesAssignor('eager')} && ${usesAssignor('coop')}`,
      at: 'group:coop',
    },
  ],
  prediction: {
    question: {
      en: 'A third member joins each group. Which members stop reading during the rebalance?',
      ko: '그룹마다 세 번째 멤버가 들어옵니다. 리밸런싱하는 동안 누가 읽기를 멈출까요?',
    },
    answers: [
      {
        en: 'All members of both groups',
        ko: '두 그룹의 모든 멤버',
        holds: `${gaveUp('eager-1')} && ${gaveUp('coop-1')}`,
        reply: {
          en: 'That was true before KIP-429. coop-1 kept its partitions and continued reading.',
          ko: 'KIP-429 이전에는 그랬습니다. coop-1은 파티션을 그대로 유지하며 계속 읽었습니다.',
          holds: `!(${gaveUp('coop-1')})`,
          at: 'coop-1',
        },
      },
      {
        en: 'None: only the new member waits',
        ko: '아무도 멈추지 않는다. 새 멤버만 기다린다',
        holds: `!(${gaveUp('eager-1')}) && !(${gaveUp('coop-1')})`,
        reply: {
          en: `That is nearly true for coop. In eager, every member gives up its partitions first, and eager-1 had none for ${STALLED_S} seconds.`,
          ko: `coop과 달리 eager에서는 모두 파티션부터 내놓습니다. eager-1은 ${STALLED_S}초 동안 파티션이 하나도 없었습니다.`,
          holds: gaveUp('eager-1'),
          at: 'eager-1',
        },
      },
      {
        en: 'All members of eager, but almost none of coop',
        ko: 'eager는 모든 멤버가 멈추고, coop은 거의 멈추지 않는다',
        holds: `${gaveUp('eager-1')} && !(${gaveUp('coop-1')})`,
        reply: {
          en: `Correct. eager-1 stopped for ${STALLED_S} seconds, and coop-1 did not stop at all.`,
          ko: `맞습니다. eager-1은 ${STALLED_S}초 동안 멈췄고 coop-1은 전혀 멈추지 않았습니다.`,
          holds: `${gaveUp('eager-1')} && !(${gaveUp('coop-1')})`,
          at: 'eager-1',
        },
      },
    ],
  },
  task: {
    en: 'Add a third member to eager, and watch which members keep their partitions. When it has settled, do the same for coop.',
    ko: 'eager에 세 번째 멤버를 추가하고 어느 멤버가 파티션을 유지하는지 보세요. 리밸런싱이 끝나면 coop에도 똑같이 하세요.',
    showsActions: true,
    goals: [
      {
        en: 'Three members of eager have partitions, without restarting eager-1',
        ko: 'eager-1을 재시작하지 않고 eager의 멤버 셋이 일한다',
        when: joined('eager'),
      },
      {
        en: 'Three members of coop have partitions, without restarting coop-1',
        ko: 'coop-1을 재시작하지 않고 coop의 멤버 셋이 일한다',
        when: joined('coop'),
      },
    ],
    hints: [
      {
        en: 'One group is open at a time. Click the other’s name to see its members.',
        ko: '그룹은 한 번에 하나만 펼쳐집니다. 다른 그룹의 이름을 누르면 그 멤버가 보입니다.',
      },
      {
        en: 'Press “Add eager-3” and watch its group. Then press “Add coop-3”.',
        ko: '‘eager-3 추가’을 누르고 그 그룹을 지켜보세요. 그다음 ‘coop-3 추가’을 누르세요.',
      },
    ],
  },
  solution: [addConsumer('eager-3', member('eager', 0)), addConsumer('coop-3', member('coop', 0))],
  explanation: [
    {
      en: `An eager assignor revokes all partitions before it reassigns them. eager-1 was ready immediately but waited ${STALLED_S} seconds for the slow eager-2.`,
      ko: `eager 방식에서는 모두가 파티션을 다 내놓고 처음부터 다시 나눕니다. eager-1은 바로 준비됐지만 느린 eager-2를 ${STALLED_S}초 동안 기다렸습니다.`,
      holds: 'seconds("PartitionsRevoked client=eager-1", "PartitionsAssigned client=eager-1") > 1',
      at: 'group:eager',
    },
    {
      en: 'A cooperative assignor revokes only the partitions that must move, so just {count("PartitionsRevoked group=coop")} member gave one up. This takes an extra round, but the others keep reading.',
      ko: 'cooperative 방식은 옮겨야 할 것만 거둡니다. 파티션을 내놓은 멤버는 {count("PartitionsRevoked group=coop")}개뿐입니다. 한 차례를 더 거치지만 나머지는 계속 읽습니다.',
      holds: 'count("PartitionsRevoked group=coop") == 1',
      at: 'group:coop',
    },
  ],
  remember: {
    en: 'In an eager rebalance, every member stops until the slowest one is ready. A cooperative rebalance pauses only the partitions that move.',
    ko: 'eager 방식에서는 가장 느린 멤버가 준비될 때까지 모두 멈추고, cooperative 방식에서는 옮겨 가는 파티션만 멈춥니다.',
  },
  simplified: {
    en: 'The default assignor list is RangeAssignor, CooperativeStickyAssignor. Rebalances stay eager until you remove RangeAssignor from it.',
    ko: '기본 목록은 Range, CooperativeSticky입니다. 목록에서 Range를 빼기 전까지는 eager 방식으로 돕니다.',
  },
  documentation: [
    'partition.assignment.strategy',
    'KIP-429: Kafka Consumer Incremental Rebalance Protocol',
    'max.poll.interval.ms',
  ],
};
