import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { orderProducer, threeBrokers } from '../format/building-blocks.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { story } from './story.ts';
import type { Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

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
export const rebalance: Scenario = builtIn(() => ({
  format: 1,
  name: 'rebalance',
  title: { en: 'Eager and cooperative rebalancing', ko: 'eager 리밸런싱과 cooperative 리밸런싱' },
  seed: 13,
  cluster: threeBrokers({
    topics: [{ topic: 'orders', partitionCount: 4, replicationFactor: 3, configs: { 'min.insync.replicas': '2' } }],
    producers: [{ name: 'producer-1', config: orderProducer(3) }],
    consumers: [...membersOf('eager'), ...membersOf('cooperative')],
  }),
  cues: {
    join: { when: "processed('eager-2') > 0 && processed('coop-2') > 0", notBeforeMs: 44_000 },
    end: { after: 'join', event: 'RecordsConsumed client=coop-3', notBeforeMs: 100_000 },
  },
  commands: [
    { at: 'join', command: { type: 'addConsumer', name: 'eager-3', config: member('eager') } },
    { at: 'join', command: { type: 'addConsumer', name: 'coop-3', config: member('cooperative') } },
  ],
  ...story({
    summary: {
      en: 'A member joins two groups: one stops reading while it rebalances, and the other does not.',
      ko: '두 그룹에 멤버가 참여합니다. 한 그룹은 리밸런싱하는 동안 읽기를 멈추고, 다른 그룹은 멈추지 않습니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'Two groups with two members each read “orders”. They differ only in partition.assignment.strategy. In each group, the second member polls slowly.',
          ko: '멤버가 2개씩인 두 그룹이 “orders”를 읽습니다. 두 그룹은 partition.assignment.strategy만 다릅니다. 각 그룹의 두 번째 멤버는 poll이 느립니다.',
        },
      },
      {
        at: { after: 'join', event: 'ProcessStarting' },
        text: {
          en: 'A third member joins each group, which starts a rebalance. All members must rejoin, and a slow member does so only at its next poll.',
          ko: '각 그룹에 세 번째 멤버가 참여해 리밸런싱이 시작됩니다. 모든 멤버가 다시 참여해야 하며, 느린 멤버는 다음 poll 때에야 참여합니다.',
        },
      },
      {
        at: { when: "count('PartitionsRevoked group=eager') == 2" },
        pauses: true,
        text: {
          en: 'The eager group (RangeAssignor) has revoked all its partitions and reads nothing. The cooperative group (CooperativeStickyAssignor) keeps reading.',
          ko: 'eager 그룹(RangeAssignor)은 파티션을 모두 반납해 아무것도 읽지 못합니다. cooperative 그룹(CooperativeStickyAssignor)은 계속 읽습니다.',
        },
      },
      {
        at: { event: 'PartitionsAssigned client=eager-3' },
        text: {
          en: 'The eager group has new assignments and continues from its committed offsets. The cooperative group keeps its partitions while it waits for its slow member.',
          ko: 'eager 그룹은 파티션을 새로 할당받아 커밋된 오프셋부터 이어서 읽습니다. cooperative 그룹은 느린 멤버를 기다리는 동안에도 파티션을 유지합니다.',
        },
      },
      {
        at: { event: 'PartitionsRevoked group=cooperative partitions=orders-3' },
        text: {
          en: 'In the cooperative group, only orders-3 is revoked. Assigning it takes a second rebalance.',
          ko: 'cooperative 그룹에서는 orders-3만 반납됩니다. 이를 할당하려면 리밸런싱이 한 번 더 필요합니다.',
        },
      },
      {
        at: { event: 'PartitionsAssigned client=coop-3 partitions=orders-3' },
        text: {
          en: 'The new member gets orders-3. It took two rebalances, but the other three partitions never changed owner.',
          ko: '새 멤버가 orders-3을 맡습니다. 리밸런싱은 두 번 일어났지만 나머지 세 파티션의 담당은 바뀌지 않았습니다.',
        },
      },
    ],
  }),
  claims: [
    ...movedBy('eager', { revocations: { atLeast: 2, atMost: 2 }, generations: 2 }),
    // Only one partition is revoked, at the cost of two new generations instead of one.
    ...movedBy('cooperative', { revocations: { atLeast: 1, atMost: 1 }, generations: 3 }),
    {
      type: 'traceCount',
      since: 'join',
      at: 'end',
      event: 'PartitionsAssigned',
      where: { client: 'coop-3', partitions: [] },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'inOrder',
      since: 'join',
      at: 'end',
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
      since: 'join',
      at: 'end',
      events: [
        { event: 'PartitionsAssigned', where: { client: 'coop-3', partitions: [] } },
        { event: 'PartitionsRevoked', where: { client: 'coop-2', partitions: ['orders-3'] } },
        { event: 'PartitionsAssigned', where: { client: 'coop-3', partitions: ['orders-3'] } },
      ],
    },
    // While the fast eager member waits for the slow one, the fast cooperative member keeps consuming.
    {
      type: 'inOrder',
      since: 'join',
      at: 'end',
      events: [
        { event: 'PartitionsRevoked', where: { client: 'eager-1' } },
        { event: 'RecordsConsumed', where: { client: 'coop-1' } },
        { event: 'RecordsConsumed', where: { client: 'coop-1' } },
        { event: 'PartitionsAssigned', where: { client: 'eager-1' } },
      ],
    },
    { type: 'traceCount', at: 'end', event: 'PartitionsRevoked', where: { client: 'coop-1' }, atMost: 0 },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));

function movedBy(
  group: Group,
  expected: {
    readonly revocations: { readonly atLeast: number; readonly atMost: number };
    readonly generations: number;
  },
): readonly Cued<Claim>[] {
  const since = { since: 'join', at: 'end' } as const;
  return [
    { type: 'traceCount', ...since, event: 'PartitionsRevoked', where: { group }, ...expected.revocations },
    {
      type: 'traceCount',
      at: 'end',
      event: 'GroupAssigned',
      where: { groupId: group, generationId: expected.generations },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'traceCount', ...since, event: 'RecordsConsumed', where: { client: `${NAMES[group]}-3` }, atLeast: 1 },
  ];
}
