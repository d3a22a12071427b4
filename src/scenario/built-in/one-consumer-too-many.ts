import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { ordersTopic, steadyProducer, threeBrokers } from '../format/building-blocks.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';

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
  title: { en: 'One consumer too many', ko: '컨슈머가 하나 남는다' },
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
  text: {
    en: [
      'Three consumers share the topic "orders" as the group "billing". It has three partitions, so each consumer reads one. Records come faster now, and somebody starts a fourth consumer to help.',
      'All members join again, and the one that leads the group hands out the partitions. A partition belongs to one member alone, or its order would be lost: three partitions make work for three. The fourth consumer has joined, sends its heartbeats, and reads nothing.',
      'It is not useless. Consumer 1 is killed and can tell nobody. For ten seconds (session.timeout.ms, 45 in production) nobody reads its partition and the lag grows. Then the coordinator counts it out, the group rebalances, and the idle one takes over from the last committed offset.',
      'Consumer 1 comes back, and once more there is one too many. What helps is another partition: the topic gets a fourth, and everybody has work. The price: a key may now go to another partition than before.',
    ].join('\n\n'),
    ko: [
      '컨슈머 셋이 그룹 "billing"으로 토픽 "orders"를 나누어 읽습니다. 파티션이 셋이니 하나씩 맡습니다. 레코드가 늘어나자 누군가 거들 컨슈머를 하나 더 띄웁니다.',
      '모든 멤버가 다시 참여하고, 그룹을 이끄는 멤버가 파티션을 나눕니다. 파티션 하나는 멤버 하나만 맡습니다. 그러지 않으면 순서가 깨집니다. 파티션이 셋이면 일할 멤버도 셋입니다. 네 번째 컨슈머는 그룹에 들어와 하트비트를 보내지만 아무것도 읽지 않습니다.',
      '그래도 쓸모가 있습니다. 컨슈머 1이 강제 종료되어 아무에게도 알리지 못합니다. 10초 동안(session.timeout.ms, 기본값은 45초) 그 파티션은 아무도 읽지 않고 랙이 쌓입니다. 그러다 코디네이터가 그 멤버를 빼고 그룹이 리밸런싱하면, 놀던 컨슈머가 마지막으로 커밋된 오프셋부터 이어 읽습니다.',
      '컨슈머 1이 돌아오면 다시 하나가 남습니다. 도움이 되는 것은 파티션입니다. 토픽에 네 번째 파티션을 더하면 모두에게 일이 생깁니다. 대신 같은 키가 전과 다른 파티션으로 갈 수 있습니다.',
    ].join('\n\n'),
  },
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
