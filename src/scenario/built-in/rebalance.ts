import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { steadyProducer, threeBrokers } from '../format/building-blocks.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';

const JOIN_MS = 44_000;
const END_MS = 100_000;

const ASSIGNORS = { eager: 'RangeAssignor', cooperative: 'CooperativeStickyAssignor' } as const;
type Group = keyof typeof ASSIGNORS;

function member(group: Group, work: Partial<ConsumerSpec> = {}): ConsumerSpec {
  const strategy = `org.apache.kafka.clients.consumer.${ASSIGNORS[group]}`;
  return {
    configs: { 'auto.offset.reset': 'latest', 'max.poll.records': '4', 'partition.assignment.strategy': strategy },
    topic: 'orders',
    group,
    ...work,
  };
}

/** The second member of each group is slow, with up to six seconds between polls. */
const SLOW: Partial<ConsumerSpec> = { processingMs: 1500 };

/** The names are short enough to fit in a client's box. */
const NAMES = { eager: 'eager', cooperative: 'coop' } as const;

function membersOf(group: Group): { name: string; config: ConsumerSpec }[] {
  return [
    { name: `${NAMES[group]}-1`, config: member(group) },
    { name: `${NAMES[group]}-2`, config: member(group, SLOW) },
  ];
}

/**
 * A third member joins each of two groups. The eager group stops until all members have rejoined, while the cooperative
 * group keeps consuming.
 */
export const rebalance: Scenario = {
  format: 1,
  name: 'rebalance',
  title: { en: 'A rebalance, eager and cooperative', ko: '리밸런싱: eager와 cooperative' },
  seed: 13,
  cluster: threeBrokers({
    topics: [{ topic: 'orders', partitionCount: 4, replicationFactor: 3, configs: { 'min.insync.replicas': '2' } }],
    producers: [{ name: 'producer-1', config: steadyProducer(3) }],
    consumers: [...membersOf('eager'), ...membersOf('cooperative')],
  }),
  commands: [
    { atMs: JOIN_MS, command: { type: 'addConsumer', name: 'eager-3', config: member('eager') } },
    { atMs: JOIN_MS, command: { type: 'addConsumer', name: 'coop-3', config: member('cooperative') } },
  ],
  text: {
    en: [
      'Two groups read the topic "orders", each with two members and two partitions for each of them. They differ in one setting, partition.assignment.strategy. The second member of each group is slow: it polls only when it has processed what the last poll gave it.',
      'Now a third member joins each group. The coordinator tells the others with the answers to their heartbeats: REBALANCE_IN_PROGRESS. All have to join again, and a slow member does so only at its next poll.',
      'The eager group gives up all partitions first, as RangeAssignor wants it. Its first member has nothing to read while it waits for the slow one. The leader, a consumer like the others, then assigns everything anew, and all begin at their committed offsets.',
      'In the cooperative group (CooperativeStickyAssignor, KIP-429) everybody keeps reading meanwhile. The leader leaves everything where it is but for one partition. Its owner gives up that one, all join once more, and the new member gets it. Two rounds, but nobody stood still.',
    ].join('\n\n'),
    ko: [
      '두 그룹이 토픽 "orders"를 읽습니다. 그룹마다 멤버가 둘이고 파티션을 둘씩 맡습니다. 다른 것은 설정 하나, partition.assignment.strategy뿐입니다. 두 그룹 모두 두 번째 멤버가 느립니다. 지난번 poll에서 받은 레코드를 다 처리해야 다시 poll을 부릅니다.',
      '이제 각 그룹에 세 번째 멤버가 들어옵니다. 코디네이터는 다른 멤버들의 하트비트에 REBALANCE_IN_PROGRESS로 답해 이를 알립니다. 모두 다시 참여해야 하는데, 느린 멤버는 다음 poll 때에야 참여합니다.',
      '한꺼번에 바꾸는(eager) 그룹은 RangeAssignor의 방식대로 모든 파티션을 먼저 내놓습니다. 첫 번째 멤버는 느린 멤버를 기다리는 동안 읽을 것이 없습니다. 그다음 리더(다른 멤버와 같은 컨슈머입니다)가 모든 파티션을 새로 나누고, 모두 커밋된 오프셋부터 다시 읽습니다.',
      '협력적(cooperative) 그룹(CooperativeStickyAssignor, KIP-429)은 그동안에도 계속 읽습니다. 리더는 파티션 하나만 빼고 모두 제자리에 둡니다. 그 파티션을 맡던 멤버가 내놓으면 모두 한 번 더 참여하고, 새 멤버가 그것을 받습니다. 두 차례를 거치지만 아무도 멈추지 않습니다.',
    ].join('\n\n'),
  },
  claims: [
    ...movedBy('eager', { revocations: { atLeast: 2, atMost: 2 }, generations: 2 }),
    // Only one partition is revoked, at the cost of two new generations instead of one.
    ...movedBy('cooperative', { revocations: { atLeast: 1, atMost: 1 }, generations: 3 }),
    {
      type: 'traceCount',
      sinceMs: JOIN_MS,
      atMs: END_MS,
      event: 'PartitionsAssigned',
      where: { client: 'coop-3', partitions: [] },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'inOrder',
      sinceMs: JOIN_MS,
      atMs: END_MS,
      events: [
        { event: 'GroupRebalanceStarted', where: { groupId: 'eager', reason: 'memberJoined' } },
        { event: 'PartitionsRevoked', where: { client: 'eager-1' } },
        { event: 'PartitionsRevoked', where: { client: 'eager-2' } },
        { event: 'GroupGenerationStarted', where: { groupId: 'eager' } },
        { event: 'GroupAssigned', where: { groupId: 'eager' } },
        { event: 'PartitionsAssigned', where: { client: 'eager-3' } },
      ],
    },
    {
      type: 'inOrder',
      sinceMs: JOIN_MS,
      atMs: END_MS,
      events: [
        { event: 'PartitionsAssigned', where: { client: 'coop-3', partitions: [] } },
        { event: 'PartitionsRevoked', where: { client: 'coop-2', partitions: ['orders-3'] } },
        { event: 'PartitionsAssigned', where: { client: 'coop-3', partitions: ['orders-3'] } },
      ],
    },
    // While the fast eager member waits for the slow one, the fast cooperative member keeps consuming.
    {
      type: 'inOrder',
      sinceMs: JOIN_MS,
      atMs: END_MS,
      events: [
        { event: 'PartitionsRevoked', where: { client: 'eager-1' } },
        { event: 'RecordsConsumed', where: { client: 'coop-1' } },
        { event: 'RecordsConsumed', where: { client: 'coop-1' } },
        { event: 'PartitionsAssigned', where: { client: 'eager-1' } },
      ],
    },
    { type: 'traceCount', atMs: END_MS, event: 'PartitionsRevoked', where: { client: 'coop-1' }, atMost: 0 },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};

function movedBy(
  group: Group,
  expected: {
    readonly revocations: { readonly atLeast: number; readonly atMost: number };
    readonly generations: number;
  },
): readonly Claim[] {
  const since = { sinceMs: JOIN_MS, atMs: END_MS } as const;
  return [
    { type: 'traceCount', ...since, event: 'PartitionsRevoked', where: { group }, ...expected.revocations },
    {
      type: 'traceCount',
      atMs: END_MS,
      event: 'GroupAssigned',
      where: { groupId: group, generationId: expected.generations },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'traceCount', ...since, event: 'RecordsConsumed', where: { client: `${NAMES[group]}-3` }, atLeast: 1 },
  ];
}
