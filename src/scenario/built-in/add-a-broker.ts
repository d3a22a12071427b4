import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, steadyProducer, threeBrokers } from '../format/building-blocks.ts';

const ADDED_MS = 24_000;
const FIRST_MS = 36_000;
const SECOND_MS = 52_000;
const PREFERRED_MS = 68_000;
const END_MS = 80_000;

const orders0 = { topic: 'orders', partition: 0 } as const;
const orders1 = { topic: 'orders', partition: 1 } as const;

/**
 * Adds a fourth broker and reassigns partitions to it. This is the recorded timeline `reassign`, once keeping the
 * leader and once replacing it.
 */
export const addABroker: Scenario = {
  format: 1,
  name: 'add-a-broker',
  title: { en: 'Add a broker', ko: '브로커 추가하기' },
  seed: 9,
  cluster: threeBrokers({
    topics: [ordersTopic(2)],
    producers: [{ name: 'producer-1', config: steadyProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  commands: [
    { atMs: ADDED_MS, command: { type: 'addBroker', brokerId: 4 } },
    { atMs: FIRST_MS, command: { type: 'alterPartitionReassignments', ...orders0, replicas: [4, 2, 1] } },
    { atMs: SECOND_MS, command: { type: 'alterPartitionReassignments', ...orders1, replicas: [3, 1, 4] } },
    { atMs: PREFERRED_MS, command: { type: 'electLeaders', electionType: 'PREFERRED', ...orders0 } },
  ],
  text: {
    en: [
      'Broker 4 joins while records flow. It registers, hears who leads what, and then has nothing to do: Kafka moves no partition by itself.',
      'So orders-0 is told to live on brokers 4, 2 and 1 instead of 1, 2 and 3. In leader epoch 1 everybody hears of four replicas, and broker 4 copies from the first record on. When it is in the ISR, epoch 2 says that these three are all there is; in epoch 3 broker 3 leaves the ISR and deletes its log. There were never fewer copies than before.',
      'orders-1 moves next, and its leader, broker 2, is one of those that go. Epoch 2 is an election this time: broker 3 is the first of the new replicas.',
      'Broker 4 stands first among the replicas of orders-0 now, but broker 1 led well enough, so it still does. A preferred election in epoch 4 makes broker 4 the leader.',
    ].join('\n\n'),
    ko: [
      '레코드가 흐르는 가운데 브로커 4가 들어옵니다. 등록을 마치고 누가 무엇을 이끄는지 듣고 나면 할 일이 없습니다. 카프카는 파티션을 스스로 옮기지 않습니다.',
      '그래서 orders-0의 복제본을 브로커 1, 2, 3 대신 4, 2, 1에 두라고 합니다. 리더에포크 1에서 모두가 복제본이 넷이라는 소식을 듣고, 브로커 4가 첫 레코드부터 복사합니다. 브로커 4가 ISR에 들어오면 에포크 2는 새로 정한 셋이 전부라고 알립니다. 에포크 3에서 브로커 3이 ISR을 떠나고 자기 로그를 지웁니다. 그동안 복제본이 전보다 적었던 적은 없습니다.',
      '다음으로 orders-1이 옮겨 갑니다. 이번에는 리더인 브로커 2가 떠나는 쪽입니다. 그래서 에포크 2에서 새 복제본 가운데 첫째인 브로커 3이 리더로 뽑힙니다.',
      '이제 orders-0의 복제본 목록에서 맨 앞은 브로커 4입니다. 하지만 브로커 1이 잘 이끌고 있었으니 여전히 리더입니다. 에포크 4의 선호 리더 선출로 브로커 4가 리더가 됩니다.',
    ].join('\n\n'),
  },
  claims: [
    // The new broker is registered but has no replicas.
    { type: 'liveBrokers', atMs: FIRST_MS, brokerIds: [1, 2, 3, 4] },
    { type: 'traceCount', atMs: FIRST_MS, event: 'BecameFollower', where: { brokerId: 4 }, atMost: 0 },
    { type: 'isr', atMs: FIRST_MS, ...orders0, isr: [1, 2, 3] },
    // The reassignment takes three leader epochs and keeps the leader.
    {
      type: 'inOrder',
      sinceMs: FIRST_MS,
      atMs: SECOND_MS,
      events: [
        { event: 'ReassignmentStarted', where: { ...orders0, replicas: [4, 2, 1, 3], adding: [4], removing: [3] } },
        { event: 'LeaderEpochRaised', where: { ...orders0, leader: 1, leaderEpoch: 1, isr: [1, 2, 3] } },
        { event: 'BecameFollower', where: { ...orders0, brokerId: 4, leader: 1, leaderEpoch: 1, logEndOffset: 0 } },
        { event: 'IsrChanged', where: { ...orders0, leaderEpoch: 1, isr: [1, 2, 3, 4], by: 'leader' } },
        { event: 'LeaderEpochRaised', where: { ...orders0, leader: 1, leaderEpoch: 2 } },
        { event: 'IsrChanged', where: { ...orders0, leaderEpoch: 3, isr: [1, 2, 4], by: 'controller' } },
        { event: 'ReassignmentCompleted', where: { ...orders0, replicas: [4, 2, 1] } },
      ],
    },
    {
      type: 'traceCount',
      atMs: SECOND_MS,
      event: 'ReplicaStopped',
      where: { ...orders0, brokerId: 3, deleted: true },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'leader', atMs: SECOND_MS, ...orders0, leader: 1, leaderEpoch: 3 },
    { type: 'replica', atMs: SECOND_MS, ...orders0, brokerId: 4, role: 'follower', leader: 1, leaderEpoch: 3 },
    // The reassignment takes three leader epochs and replaces the leader.
    {
      type: 'inOrder',
      sinceMs: SECOND_MS,
      atMs: PREFERRED_MS,
      events: [
        { event: 'LeaderEpochRaised', where: { ...orders1, leader: 2, leaderEpoch: 1, isr: [2, 3, 1] } },
        { event: 'IsrChanged', where: { ...orders1, leaderEpoch: 1, isr: [2, 3, 1, 4], by: 'leader' } },
        { event: 'LeaderElected', where: { ...orders1, leader: 3, leaderEpoch: 2, strategy: 'reassign' } },
        { event: 'IsrChanged', where: { ...orders1, leader: 3, leaderEpoch: 3, isr: [3, 1, 4], by: 'controller' } },
        { event: 'ReassignmentCompleted', where: { ...orders1, replicas: [3, 1, 4] } },
      ],
    },
    { type: 'leader', atMs: PREFERRED_MS, ...orders1, leader: 3, leaderEpoch: 3 },
    { type: 'leader', atMs: PREFERRED_MS, ...orders0, leader: 1, leaderEpoch: 3 },
    { type: 'leader', atMs: END_MS, ...orders0, leader: 4, leaderEpoch: 4 },
    { type: 'replica', atMs: END_MS, ...orders0, brokerId: 4, role: 'leader', leaderEpoch: 4 },
    { type: 'acknowledged', sinceMs: PREFERRED_MS + 4000, atMs: END_MS, ...orders0, acks: -1, atLeast: 5 },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', atMs: END_MS, ...orders0 },
    { type: 'logsAgree', atMs: END_MS, ...orders1 },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
