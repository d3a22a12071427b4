import { oneBroker, orderProducer } from '../../../scenario/format/building-blocks.ts';
import type { Lesson, Move } from '../../format/lesson.ts';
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
const STALL = {
  until: 'firstAt("PartitionsRevoked client=eager-1") + 0.5',
  shows: 'size(assigned("eager-1")) == 0',
} as const;

/** The stage shows one group at a time, so this move waits while the other group's third member joins. */
function grow(group: Group, other: Group): Move {
  const move = addConsumer(`${group}-3`, member(group, 0));
  const isJoining = `count("ProcessStarting host=${other}-3") > 0 && count("PositionReset client=${other}-3") == 0 && (process("${other}-3") == "starting" || process("${other}-3") == "running")`;
  return { ...move, when: `${move.when} && !(${isJoining})` };
}

export const whoStops: Lesson = {
  format: 1,
  id: 'rebalance-who-stops',
  modes: ['zookeeper', 'kraft'],
  title: { en: 'Eager and cooperative rebalancing', ko: 'eager 리밸런싱과 cooperative 리밸런싱' },
  question: { en: 'Who stops reading during a rebalance?', ko: '리밸런싱 중에는 누가 읽기를 멈출까요?' },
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
  showsCode: ['eager-1', 'coop-1'],
  look: { stage: 'partitions' },
  reveals: ['consumers'],
  situation: [
    {
      en: 'You need to add a consumer in the middle of a sale, and fear a pause. So you try it on two test groups first. Each has {members("eager")} members, and the second is slow, taking {work("eager-2")} ms per order.',
      ko: '할인 행사 도중에 컨슈머를 추가해야 하는데 처리가 멈출까 걱정입니다. 그래서 테스트 그룹 두 개로 먼저 시험합니다. 그룹마다 멤버가 {members("eager")}개이고, 두 번째 멤버는 주문 하나에 {work("eager-2")}ms가 걸릴 만큼 느립니다.',
      holds: 'members("eager") == 2 && members("coop") == 2 && work("eager-2") == work("coop-2")',
      at: 'group:eager',
    },
    {
      en: 'The groups differ only in their assignor, the rule that divides the partitions among the members. The group named eager uses RangeAssignor, and the group named coop uses CooperativeStickyAssignor.',
      ko: '두 그룹은 파티션을 멤버에게 나누는 규칙인 파티션 할당 전략만 다릅니다. eager 그룹은 RangeAssignor를, coop 그룹은 CooperativeStickyAssignor를 씁니다.',
      holds: `${usesAssignor('eager')} && ${usesAssignor('coop')}`,
      at: 'group:coop',
    },
  ],
  prediction: {
    question: {
      en: 'A third member joins each group. In which group do all the existing members stop reading?',
      ko: '각 그룹에 세 번째 멤버가 들어옵니다. 기존 멤버가 모두 읽기를 멈추는 그룹은 어디일까요?',
    },
    answers: [
      {
        en: 'In both of the groups',
        ko: '두 그룹에서 모두 멈춘다',
        holds: `${gaveUp('eager-1')} && ${gaveUp('coop-1')}`,
        reply: {
          en: 'That was true before Kafka 2.4. Here only eager stopped like this, while coop-1 kept its partitions and continued reading.',
          ko: 'Kafka 2.4 전에는 그랬습니다. 여기서는 eager만 이렇게 멈췄고, coop-1은 파티션을 그대로 맡은 채 계속 읽었습니다.',
          holds: `!(${gaveUp('coop-1')})`,
          at: 'group:eager',
        },
      },
      {
        en: 'In neither of the two groups',
        ko: '두 그룹 어디에서도 멈추지 않는다',
        holds: `!(${gaveUp('eager-1')}) && !(${gaveUp('coop-1')})`,
        reply: {
          en: `That is true for coop. In eager, every member gives up its partitions first, and eager-1 had none for ${STALLED_S} seconds.`,
          ko: `coop과 달리 eager에서는 모두 파티션부터 내놓습니다. eager-1은 ${STALLED_S}초 동안 파티션이 하나도 없었습니다.`,
          holds: gaveUp('eager-1'),
          at: 'eager-1',
        },
      },
      {
        en: 'In the group named eager',
        ko: 'eager 그룹에서 멈춘다',
        holds: `${gaveUp('eager-1')} && !(${gaveUp('coop-1')})`,
        reply: {
          en: `Correct. eager-1 stopped for ${STALLED_S} seconds, and coop-1 did not stop at all.`,
          ko: `맞습니다. eager-1은 ${STALLED_S}초 동안 멈췄고 coop-1은 전혀 멈추지 않았습니다.`,
          holds: `${gaveUp('eager-1')} && !(${gaveUp('coop-1')})`,
          at: 'eager-1',
        },
      },
    ],
    replay: STALL,
  },
  task: {
    en: 'Grow each group to three members, one group at a time. Find out which members keep their partitions meanwhile.',
    ko: '한 그룹씩 차례로 멤버를 셋으로 늘리세요. 그동안 어느 멤버가 파티션을 계속 맡고 있는지 확인하세요.',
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
        ko: '‘eager-3 추가’를 누르고 그 그룹을 지켜보세요. 그다음 ‘coop-3 추가’를 누르세요.',
      },
    ],
  },
  solution: [grow('eager', 'coop'), grow('coop', 'eager')],
  explanation: [
    {
      en: `In an eager rebalance, each member gives up all its partitions and rejoins the group. eager-1 did so promptly, then had nothing to read for ${STALLED_S} seconds. The group had to wait for every member’s next poll().`,
      ko: `eager 리밸런싱에서는 멤버마다 파티션을 모두 반납하고 그룹에 다시 참여합니다. eager-1은 금방 반납했지만 ${STALLED_S}초 동안 읽을 것이 없었습니다. 모든 멤버의 다음 poll()을 기다려야 하기 때문입니다.`,
      holds: 'seconds("PartitionsRevoked client=eager-1", "PartitionsAssigned client=eager-1") > 1',
      at: 'group:eager',
      replay: STALL,
    },
    {
      en: 'A cooperative assignor revokes only the partitions that must move, so just {count("PartitionsRevoked group=coop")} member gave one up. This takes an extra round, but the others keep reading.',
      ko: 'cooperative 방식은 옮겨야 할 파티션만 회수합니다. 파티션을 내놓은 멤버는 {count("PartitionsRevoked group=coop")}개뿐입니다. 리밸런싱을 한 차례 더 거치지만 나머지 멤버는 계속 읽습니다.',
      holds: 'count("PartitionsRevoked group=coop") == 1',
      at: 'group:coop',
      replay: {
        until: 'firstAt("PartitionsRevoked group=coop") + 0.1',
        shows: 'size(assigned("coop-1")) + size(assigned("coop-2")) == 3',
      },
    },
  ],
  remember: {
    en: 'In an eager rebalance, every member stops until the slowest one is ready. A cooperative rebalance pauses only the partitions that move.',
    ko: 'eager 방식에서는 가장 느린 멤버가 준비될 때까지 모두 멈추고, cooperative 방식에서는 옮겨 가는 파티션만 멈춥니다.',
  },
  production: {
    en: 'The default list of assignors starts with RangeAssignor, so a group rebalances eagerly until you change it. From that default, set the value below and restart the members one at a time. Keep the work between two polls short.',
    ko: '파티션 할당 전략의 기본 목록은 RangeAssignor로 시작하므로 바꾸기 전에는 eager 방식입니다. 기본값을 쓰고 있었다면 아래 값으로 바꾸고 멤버를 하나씩 재시작하세요. poll() 사이의 작업은 짧게 유지하세요.',
    configs: [
      {
        of: 'consumer',
        name: 'partition.assignment.strategy',
        value: strategyOf('coop'),
        default: `${strategyOf('eager')},${strategyOf('coop')}`,
      },
    ],
    link: '41/configuration/consumer-configs/#consumerconfigs_partition.assignment.strategy',
  },
  simplified: {
    en: 'The network and one member of each group are slow here, so that you can see the pause.',
    ko: '멈추는 모습을 볼 수 있도록 네트워크와 각 그룹의 멤버 하나를 느리게 했습니다.',
  },
  documentation: [
    'partition.assignment.strategy',
    'KIP-429: Kafka Consumer Incremental Rebalance Protocol',
    'max.poll.interval.ms',
  ],
};
