import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { ordersTopic, orderProducer, threeBrokers } from '../format/building-blocks.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { story } from './story.ts';
import { after, type Cue, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

/** Consumers discover new partitions within seconds instead of the default five minutes. */
const MEMBER: ConsumerSpec = {
  configs: { 'auto.offset.reset': 'earliest', 'metadata.max.age.ms': '5000' },
  topic: 'orders',
  group: 'billing',
};

/** Returns claims on each member's last assignment before `at`, keyed by member number. */
function assignmentClaims(
  since: Cue,
  at: Cue,
  partitions: Readonly<Record<number, readonly string[]>>,
): readonly Cued<Claim>[] {
  return Object.entries(partitions).map(([member, keys]) => ({
    type: 'traceCount',
    since,
    at,
    event: 'PartitionsAssigned',
    where: { client: `consumer-${member}`, partitions: keys },
    atLeast: 1,
  }));
}

/** A group has more members than the topic has partitions, so one is idle until it is needed. */
export const oneConsumerTooMany: Scenario = builtIn(() => ({
  format: 1,
  name: 'one-consumer-too-many',
  title: { en: 'One consumer too many', ko: '남는 컨슈머 하나' },
  seed: 12,
  cluster: threeBrokers({
    topics: [ordersTopic(3)],
    producers: [{ name: 'producer-1', config: orderProducer(4) }],
    consumers: [1, 2, 3].map((i) => ({ name: `consumer-${i}`, config: MEMBER })),
  }),
  cues: {
    grouping: { event: 'GroupMemberAdded' },
    join: {
      after: 'grouping',
      when: "size(assigned('consumer-1')) == 1 && size(assigned('consumer-2')) == 1 && size(assigned('consumer-3')) == 1",
      notBeforeMs: 32_000,
    },
    kill: { after: 'join', when: "count('PartitionsAssigned') >= 4", afterMs: 3000, notBeforeMs: 54_000 },
    restart: { after: 'kill', when: "count('PartitionsAssigned') >= 3", notBeforeMs: 80_000 },
    grow: { after: 'restart', when: "count('PartitionsAssigned') >= 4", notBeforeMs: 96_000 },
    end: { after: 'grow', event: 'PartitionsAssigned partitions=orders-3', afterMs: 3000, notBeforeMs: 120_000 },
  },
  commands: [
    { at: 'join', command: { type: 'addConsumer', name: 'consumer-4', config: MEMBER } },
    { at: 'kill', command: { type: 'killProcess', machine: 'consumer-1' } },
    { at: 'restart', command: { type: 'start', machine: 'consumer-1' } },
    { at: 'grow', command: { type: 'createPartitions', topic: 'orders', totalCount: 4 } },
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
        at: { event: 'GroupMemberAdded clientId=consumer-4' },
        text: {
          en: 'A fourth consumer joins, so the group rebalances: all members rejoin, and the partitions are assigned again.',
          ko: '네 번째 컨슈머가 참여해 그룹이 리밸런싱합니다. 모든 멤버가 다시 참여하고 파티션이 재할당됩니다.',
        },
      },
      {
        at: { event: 'PartitionsAssigned client=consumer-4' },
        pauses: true,
        text: {
          en: 'consumer-4 gets no partition. Within a group, each partition is read by only one consumer, so three partitions keep only three consumers busy.',
          ko: 'consumer-4는 파티션을 받지 못합니다. 그룹 안에서 파티션 하나는 컨슈머 하나만 읽으므로, 파티션이 3개면 컨슈머 3개만 일합니다.',
        },
      },
      {
        at: { event: 'ProcessKilled' },
        text: {
          en: 'consumer-1 is killed. Its partition is not read until its session expires (session.timeout.ms) and the group rebalances, so the lag grows.',
          ko: 'consumer-1이 강제 종료되었습니다. 세션이 만료되고(session.timeout.ms) 그룹이 리밸런싱할 때까지 그 파티션을 읽는 컨슈머가 없어 랙이 늘어납니다.',
        },
      },
      {
        at: { when: "size(assigned('consumer-4')) == 1" },
        text: {
          en: 'The group has rebalanced, and consumer-4 now has a partition. Reading continues from the committed offsets.',
          ko: '리밸런싱이 끝나 consumer-4도 파티션을 맡았습니다. 커밋된 오프셋부터 이어서 읽습니다.',
        },
      },
      {
        at: { event: 'GroupMemberAdded clientId=consumer-1' },
        text: {
          en: 'consumer-1 returns, so one of the four consumers will be idle again.',
          ko: 'consumer-1이 돌아와, 컨슈머 4개 중 하나는 다시 유휴 상태가 됩니다.',
        },
      },
      {
        at: { when: "partitions('orders') == 4" },
        text: {
          en: 'The topic gets a fourth partition. A key may now map to a different partition than before.',
          ko: '토픽에 네 번째 파티션이 추가됩니다. 이제 같은 키가 이전과 다른 파티션으로 갈 수 있습니다.',
        },
      },
      {
        at: { event: 'PartitionsAssigned client=consumer-4 partitions=orders-3' },
        text: {
          en: 'After another rebalance, every consumer has a partition.',
          ko: '리밸런싱을 한 번 더 거쳐 모든 컨슈머가 파티션을 맡았습니다.',
        },
      },
    ],
  }),
  claims: [
    ...assignmentClaims('grouping', 'join', { 1: ['orders-0'], 2: ['orders-1'], 3: ['orders-2'] }),
    ...assignmentClaims('join', 'kill', { 1: ['orders-0'], 2: ['orders-1'], 3: ['orders-2'], 4: [] }),
    { type: 'traceCount', at: 'kill', event: 'RecordsConsumed', where: { client: 'consumer-4' }, atMost: 0 },
    // The partition is not consumed until the dead member's session expires.
    {
      type: 'traceCount',
      since: 'kill',
      at: after('kill', 7000),
      event: 'RecordsConsumed',
      where: { partition: 0 },
      atMost: 0,
    },
    {
      type: 'traceCount',
      since: 'kill',
      at: 'restart',
      event: 'GroupMemberRemoved',
      where: { clientId: 'consumer-1', reason: 'sessionExpired' },
      atLeast: 1,
      atMost: 1,
    },
    ...assignmentClaims('kill', 'restart', { 2: ['orders-0'], 3: ['orders-1'], 4: ['orders-2'] }),
    ...assignmentClaims('restart', 'grow', { 4: [] }),
    ...assignmentClaims('grow', 'end', { 1: ['orders-0'], 2: ['orders-1'], 3: ['orders-2'], 4: ['orders-3'] }),
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
