import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { ordersTopic, steadyProducer, threeBrokers } from '../format/building-blocks.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { story } from './story.ts';

const FOURTH_JOINS_MS = 32_000;
const KILL_MS = 54_000;
const BACK_MS = 80_000;
const GROW_MS = 96_000;
const END_MS = 120_000;

/** Consumers discover new partitions within seconds instead of the default five minutes. */
const MEMBER: ConsumerSpec = {
  configs: { 'auto.offset.reset': 'earliest', 'metadata.max.age.ms': '5000' },
  topic: 'orders',
  group: 'billing',
};

/** Returns claims on each member's last assignment before `atMs`, keyed by member number. */
function assignmentClaims(
  sinceMs: number,
  atMs: number,
  partitions: Readonly<Record<number, readonly string[]>>,
): readonly Claim[] {
  return Object.entries(partitions).map(([member, keys]) => ({
    type: 'traceCount',
    sinceMs,
    atMs,
    event: 'PartitionsAssigned',
    where: { client: `consumer-${member}`, partitions: keys },
    atLeast: 1,
  }));
}

/** A group has more members than the topic has partitions, so one is idle until it is needed. */
export const oneConsumerTooMany: Scenario = {
  format: 1,
  name: 'one-consumer-too-many',
  title: { en: 'More consumers than partitions', ko: '파티션보다 많은 컨슈머' },
  seed: 12,
  cluster: threeBrokers({
    topics: [ordersTopic(3)],
    producers: [{ name: 'producer-1', config: steadyProducer(4) }],
    consumers: [1, 2, 3].map((i) => ({ name: `consumer-${i}`, config: MEMBER })),
  }),
  commands: [
    { atMs: FOURTH_JOINS_MS, command: { type: 'addConsumer', name: 'consumer-4', config: MEMBER } },
    { atMs: KILL_MS, command: { type: 'killProcess', machine: 'consumer-1' } },
    { atMs: BACK_MS, command: { type: 'start', machine: 'consumer-1' } },
    { atMs: GROW_MS, command: { type: 'createPartitions', topic: 'orders', totalCount: 4 } },
  ],
  ...story({
    summary: {
      en: 'A fourth consumer on three partitions is idle until another one fails or a partition is added.',
      ko: '파티션이 3개일 때 네 번째 컨슈머는 다른 컨슈머에 장애가 나거나 파티션이 추가될 때까지 유휴 상태입니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'Three consumers in the group “billing” share the three partitions of “orders”, one each.',
          ko: '그룹 “billing”의 컨슈머 3개가 “orders”의 파티션 3개를 하나씩 나누어 맡습니다.',
        },
      },
      {
        atMs: 37_000,
        text: {
          en: 'A fourth consumer joins, so the group rebalances: all members rejoin, and the partitions are assigned again.',
          ko: '네 번째 컨슈머가 참여해 그룹이 리밸런싱합니다. 모든 멤버가 다시 참여하고 파티션이 재할당됩니다.',
        },
      },
      {
        atMs: 46_000,
        pauses: true,
        text: {
          en: 'consumer-4 gets no partition. Within a group, each partition is read by only one consumer, so three partitions keep only three consumers busy.',
          ko: 'consumer-4는 파티션을 받지 못합니다. 그룹 안에서 파티션 하나는 컨슈머 하나만 읽으므로, 파티션이 3개면 컨슈머 3개만 일합니다.',
        },
      },
      {
        atMs: 54_100,
        text: {
          en: 'consumer-1 is killed. Its partition is not read until its session expires (session.timeout.ms) and the group rebalances, so the lag grows.',
          ko: 'consumer-1이 강제 종료되었습니다. 세션이 만료되고(session.timeout.ms) 그룹이 리밸런싱할 때까지 그 파티션을 읽는 컨슈머가 없어 랙이 늘어납니다.',
        },
      },
      {
        atMs: 70_000,
        text: {
          en: 'The group has rebalanced, and consumer-4 now has a partition. Reading continues from the committed offsets.',
          ko: '리밸런싱이 끝나 consumer-4도 파티션을 맡았습니다. 커밋된 오프셋부터 이어서 읽습니다.',
        },
      },
      {
        atMs: 85_500,
        text: {
          en: 'consumer-1 returns, so one of the four consumers will be idle again.',
          ko: 'consumer-1이 돌아와, 컨슈머 4개 중 하나는 다시 유휴 상태가 됩니다.',
        },
      },
      {
        atMs: 98_500,
        text: {
          en: 'The topic gets a fourth partition. A key may now map to a different partition than before.',
          ko: '토픽에 네 번째 파티션이 추가됩니다. 이제 같은 키가 이전과 다른 파티션으로 갈 수 있습니다.',
        },
      },
      {
        atMs: 113_000,
        text: {
          en: 'After another rebalance, every consumer has a partition.',
          ko: '리밸런싱을 한 번 더 거쳐 모든 컨슈머가 파티션을 맡았습니다.',
        },
      },
    ],
  }),
  claims: [
    ...assignmentClaims(0, FOURTH_JOINS_MS, { 1: ['orders-0'], 2: ['orders-1'], 3: ['orders-2'] }),
    ...assignmentClaims(FOURTH_JOINS_MS, KILL_MS, { 1: ['orders-0'], 2: ['orders-1'], 3: ['orders-2'], 4: [] }),
    { type: 'traceCount', atMs: KILL_MS, event: 'RecordsConsumed', where: { client: 'consumer-4' }, atMost: 0 },
    // The partition is not consumed until the dead member's session expires.
    {
      type: 'traceCount',
      sinceMs: KILL_MS,
      atMs: KILL_MS + 7000,
      event: 'RecordsConsumed',
      where: { partition: 0 },
      atMost: 0,
    },
    {
      type: 'traceCount',
      sinceMs: KILL_MS,
      atMs: BACK_MS,
      event: 'GroupMemberRemoved',
      where: { clientId: 'consumer-1', reason: 'sessionExpired' },
      atLeast: 1,
      atMost: 1,
    },
    ...assignmentClaims(KILL_MS, BACK_MS, { 2: ['orders-0'], 3: ['orders-1'], 4: ['orders-2'] }),
    ...assignmentClaims(BACK_MS, GROW_MS, { 4: [] }),
    ...assignmentClaims(GROW_MS, END_MS, { 1: ['orders-0'], 2: ['orders-1'], 3: ['orders-2'], 4: ['orders-3'] }),
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
