import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { oneBroker, steadyProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson } from '../../format/lesson.ts';
import { keptRunning } from '../../format/kept-running.ts';
import type { ConsumerSpec } from '../../../engine/world/command-fields.ts';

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

/** The third member exists but has never run. */
const thirdOf = (group: Group): readonly TimedCommand[] => [
  { atMs: 40_000, command: { type: 'addConsumer', name: `${group}-3`, config: member(group, 0) } },
  { atMs: 40_100, command: { type: 'killProcess', machine: `${group}-3` } },
];

/** The stage shows an assignment only after the members have received it. */
const joined = (group: Group): string =>
  `groupState("${group}") == "Stable" && members("${group}") - idle("${group}") >= 3 && quiet("GroupAssigned groupId=${group}") > 2 && ${keptRunning(`${group}-1`)}`;
const gaveUp = (client: string): string => `count("PartitionsRevoked client=${client}") > 0`;
const STALLED_S = '{seconds("PartitionsRevoked client=eager-1", "PartitionsAssigned client=eager-1")}';

export const whoStops: Lesson = {
  format: 1,
  id: 'rebalance-who-stops',
  title: { en: 'A rebalance: who stops, and for how long', ko: '리밸런싱: 누가 얼마나 멈추나' },
  question: { en: 'Does a rebalance stop all consumers?', ko: '리밸런싱이 일어나면 모든 컨슈머가 멈출까요?' },
  run: {
    seed: 29,
    cluster: oneBroker({
      topics: [{ topic: 'orders', partitionCount: 4, replicationFactor: 1 }],
      producers: [{ name: 'producer-1', config: steadyProducer(3) }],
      consumers: [...membersOf('eager'), ...membersOf('coop')],
    }),
    commands: [...thirdOf('eager'), ...thirdOf('coop')],
    openMs: 44_000,
  },
  situation: [
    {
      en: 'Two groups read the {partitions("orders")} partitions of orders. Each has {members("eager")} members, and the second one is slow: {work("eager-2")} ms for each record.',
      ko: '두 그룹이 orders의 파티션 {partitions("orders")}개를 읽습니다. 멤버는 {members("eager")}개씩이고, 두 번째 멤버는 레코드 하나에 {work("eager-2")}ms가 걸려 느립니다.',
      holds: 'members("eager") == 2 && members("coop") == 2 && work("eager-2") == work("coop-2")',
      at: 'group:eager',
    },
    {
      en: 'They differ in one setting, partition.assignment.strategy. eager has RangeAssignor, coop has CooperativeStickyAssignor.',
      ko: '다른 것은 설정 partition.assignment.strategy 하나입니다. eager는 RangeAssignor, coop은 CooperativeStickyAssignor를 씁니다.',
      holds: `${usesAssignor('eager')} && ${usesAssignor('coop')}`,
      at: 'group:coop',
    },
  ],
  prediction: {
    question: {
      en: 'A third member joins each group. Who stops reading until it has its part?',
      ko: '그룹마다 세 번째 멤버가 들어옵니다. 제 몫을 받을 때까지 누가 읽기를 멈출까요?',
    },
    answers: [
      {
        en: 'All members of both groups',
        ko: '두 그룹의 모든 멤버',
        holds: `${gaveUp('eager-1')} && ${gaveUp('coop-1')}`,
        reply: {
          en: 'That was so before KIP-429. Look at coop-1: it kept its partitions and read on.',
          ko: 'KIP-429 이전에는 그랬습니다. 표시된 coop-1은 파티션을 그대로 쥐고 계속 읽었습니다.',
          holds: `!(${gaveUp('coop-1')})`,
          at: 'coop-1',
        },
      },
      {
        en: 'Nobody: the others go on while the new one waits',
        ko: '아무도 멈추지 않는다. 새 멤버만 기다린다',
        holds: `!(${gaveUp('eager-1')}) && !(${gaveUp('coop-1')})`,
        reply: {
          en: `That holds for coop. In eager all partitions are given up first: eager-1 had none for ${STALLED_S} seconds.`,
          ko: `coop과 달리 eager에서는 모두 파티션부터 내놓습니다. eager-1은 ${STALLED_S}초 동안 파티션이 하나도 없었습니다.`,
          holds: gaveUp('eager-1'),
          at: 'eager-1',
        },
      },
      {
        en: 'All members of eager, and hardly anybody in coop',
        ko: 'eager는 모든 멤버가 멈추고, coop은 거의 멈추지 않는다',
        holds: `${gaveUp('eager-1')} && !(${gaveUp('coop-1')})`,
        reply: {
          en: `That is what happened. eager-1 stood still for ${STALLED_S} seconds, and coop-1 not at all.`,
          ko: `그대로 되었습니다. eager-1은 ${STALLED_S}초 동안 멈췄고 coop-1은 전혀 멈추지 않았습니다.`,
          holds: `${gaveUp('eager-1')} && !(${gaveUp('coop-1')})`,
          at: 'eager-1',
        },
      },
    ],
  },
  task: {
    en: 'Start the third member of each group, and watch who goes on reading.',
    ko: '두 그룹의 세 번째 멤버를 시작하고, 누가 계속 읽는지 보세요.',
    goals: [
      {
        en: 'Three members of eager have work, and eager-1 was not restarted',
        ko: 'eager-1을 재시작하지 않고 eager의 멤버 셋이 일한다',
        when: joined('eager'),
      },
      {
        en: 'Three members of coop have work, and coop-1 was not restarted',
        ko: 'coop-1을 재시작하지 않고 coop의 멤버 셋이 일한다',
        when: joined('coop'),
      },
    ],
    hints: [
      { en: 'eager-3 and coop-3 are there, but do not run.', ko: 'eager-3과 coop-3은 있지만 돌고 있지 않습니다.' },
      {
        en: 'Click eager-3 and choose Start, do the same with coop-3, and let the cluster run.',
        ko: 'eager-3을 눌러 ‘시작’을 고르고, coop-3도 똑같이 한 다음 클러스터를 돌리세요.',
      },
    ],
  },
  solution: [{ command: { type: 'start', machine: 'eager-3' } }, { command: { type: 'start', machine: 'coop-3' } }],
  explanation: [
    {
      en: `An eager assignor lets everybody give up everything, so that all can be shared out anew. eager-1 was ready at once, and waited ${STALLED_S} seconds for the slow eager-2.`,
      ko: `eager 방식에서는 모두가 파티션을 다 내놓고 처음부터 다시 나눕니다. eager-1은 바로 준비됐지만 느린 eager-2를 ${STALLED_S}초 동안 기다렸습니다.`,
      holds: 'seconds("PartitionsRevoked client=eager-1", "PartitionsAssigned client=eager-1") > 1',
      at: 'group:eager',
    },
    {
      en: 'A cooperative one takes away only what must move: {count("PartitionsRevoked group=coop")} member gave up a partition. It costs one round more, and the others read on.',
      ko: 'cooperative 방식은 옮겨야 할 것만 거둡니다. 파티션을 내놓은 멤버는 {count("PartitionsRevoked group=coop")}개뿐입니다. 한 차례를 더 거치지만 나머지는 계속 읽습니다.',
      holds: 'count("PartitionsRevoked group=coop") == 1',
      at: 'group:coop',
    },
  ],
  remember: {
    en: 'With an eager assignor the slowest member decides how long all stand still; a cooperative one stops only what moves.',
    ko: 'eager 방식에서는 가장 느린 멤버가 준비될 때까지 모두 멈추고, cooperative 방식에서는 옮겨 가는 파티션만 멈춥니다.',
  },
  simplified: {
    en: 'The default list of assignors is Range, CooperativeSticky: eager until Range is taken out of it.',
    ko: '기본 목록은 Range, CooperativeSticky입니다. 목록에서 Range를 빼기 전까지는 eager 방식으로 돕니다.',
  },
  documentation: [
    'partition.assignment.strategy',
    'KIP-429: Kafka Consumer Incremental Rebalance Protocol',
    'max.poll.interval.ms',
  ],
};
