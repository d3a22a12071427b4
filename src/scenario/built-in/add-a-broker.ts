import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

/** The leader epochs that one reassignment takes. */
const EPOCHS = { zookeeper: 3, kraft: 1 } as const;

const orders0 = { topic: 'orders', partition: 0 } as const;
const orders1 = { topic: 'orders', partition: 1 } as const;

/**
 * Adds a fourth broker and reassigns partitions to it. This is the recorded timeline `reassign`, once keeping the
 * leader and once replacing it.
 */
export const addABroker: Scenario = builtIn((mode) => ({
  format: 1,
  name: 'add-a-broker',
  title: { en: 'Add a broker', ko: '브로커 추가' },
  seed: 9,
  cluster: threeBrokers({
    topics: [ordersTopic(2)],
    producers: [{ name: 'producer-1', config: orderProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  cues: {
    add: { event: 'RecordsConsumed', notBeforeMs: 24_000 },
    firstMove: { after: 'add', when: 'has(brokers(), 4)', notBeforeMs: 36_000 },
    secondMove: { after: 'firstMove', event: 'ReassignmentCompleted', afterMs: 4000, notBeforeMs: 52_000 },
    election: { after: 'secondMove', event: 'ReassignmentCompleted', afterMs: 3000, notBeforeMs: 68_000 },
    end: { after: 'election', afterMs: 12_000 },
  },
  commands: [
    { at: 'add', command: { type: 'addBroker', brokerId: 4 } },
    { at: 'firstMove', command: { type: 'alterPartitionReassignments', ...orders0, replicas: [4, 2, 1] } },
    { at: 'secondMove', command: { type: 'alterPartitionReassignments', ...orders1, replicas: [3, 1, 4] } },
    { at: 'election', command: { type: 'electLeaders', electionType: 'PREFERRED', ...orders0 } },
  ],
  ...story({
    summary: {
      en: 'A new broker gets no data until partitions are reassigned to it.',
      ko: '새 브로커는 파티션을 재할당하기 전까지 데이터를 받지 않습니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'A fourth broker joins while records are being written.',
          ko: '레코드가 기록되는 동안 네 번째 브로커가 추가됩니다.',
        },
      },
      {
        at: { when: 'has(brokers(), 4)' },
        pauses: true,
        text: {
          en: 'Broker 4 has registered, but it has no replicas. Kafka does not move partitions to a new broker by itself.',
          ko: '브로커 4가 등록되었지만 복제본이 하나도 없습니다. 카프카는 새 브로커로 파티션을 자동으로 옮기지 않습니다.',
        },
      },
      {
        at: { event: 'ReassignmentStarted partition=0' },
        text: {
          en: 'A reassignment moves one replica of orders-0 from broker 3 to broker 4. Broker 4 first replicates the whole log.',
          ko: '재할당으로 orders-0의 복제본 하나를 브로커 3에서 브로커 4로 옮깁니다. 브로커 4가 먼저 로그 전체를 복제합니다.',
        },
      },
      {
        at: { event: 'ReassignmentCompleted partition=0', when: 'now() > 4.2' },
        text: {
          en: 'Broker 4 is in sync, so broker 3 deletes its replica. There were never fewer than three replicas.',
          ko: '브로커 4가 동기화되어 브로커 3이 자신의 복제본을 삭제합니다. 복제본이 3개보다 적었던 적은 없습니다.',
        },
      },
      {
        at: { event: 'ReassignmentStarted partition=1' },
        text: {
          en: 'orders-1 moves next. This time the replica that is removed is the leader, on broker 2.',
          ko: '다음은 orders-1입니다. 이번에 제거되는 복제본은 브로커 2에 있는 리더입니다.',
        },
      },
      {
        at: { event: 'LeaderElected partition=1 leader=3', when: 'now() > 4.2' },
        text: {
          en: 'Broker 3, the first of the new replicas, becomes the leader of orders-1.',
          ko: '새 복제본 목록의 첫 번째인 브로커 3이 orders-1의 리더가 됩니다.',
        },
      },
      {
        at: { event: 'LeaderElected partition=0 leader=4' },
        text: {
          en: 'Broker 4 is first in the replica list of orders-0, so a preferred leader election makes it the leader.',
          ko: '브로커 4가 orders-0 복제본 목록의 첫 번째이므로, 선호 리더 선출로 리더가 됩니다.',
        },
      },
    ],
  }),
  claims: [
    // The new broker is registered but has no replicas.
    { type: 'liveBrokers', at: 'firstMove', brokerIds: [1, 2, 3, 4] },
    { type: 'traceCount', at: 'firstMove', event: 'BecameFollower', where: { brokerId: 4 }, atMost: 0 },
    { type: 'isr', at: 'firstMove', ...orders0, isr: [1, 2, 3] },
    // The reassignment keeps the leader.
    {
      type: 'inOrder',
      since: 'firstMove',
      at: 'secondMove',
      events: [
        { event: 'ReassignmentStarted', where: { ...orders0, replicas: [4, 2, 1, 3], adding: [4], removing: [3] } },
        ...(mode === 'kraft'
          ? [{ event: 'BecameFollower', where: { ...orders0, brokerId: 4, leader: 1, logEndOffset: 0 } }]
          : [
              { event: 'LeaderEpochRaised', where: { ...orders0, leader: 1, leaderEpoch: 1, isr: [1, 2, 3] } },
              {
                event: 'BecameFollower',
                where: { ...orders0, brokerId: 4, leader: 1, leaderEpoch: 1, logEndOffset: 0 },
              },
              { event: 'IsrChanged', where: { ...orders0, leaderEpoch: 1, isr: [1, 2, 3, 4], by: 'leader' } },
              { event: 'LeaderEpochRaised', where: { ...orders0, leader: 1, leaderEpoch: 2 } },
              { event: 'IsrChanged', where: { ...orders0, leaderEpoch: 3, isr: [1, 2, 4], by: 'controller' } },
            ]),
        { event: 'ReassignmentCompleted', where: { ...orders0, replicas: [4, 2, 1] } },
      ],
    },
    {
      type: 'traceCount',
      at: 'secondMove',
      event: 'ReplicaStopped',
      where: { ...orders0, brokerId: 3, deleted: true },
      atLeast: 1,
      atMost: 1,
    },
    { type: 'leader', at: 'secondMove', ...orders0, leader: 1, leaderEpoch: EPOCHS[mode] },
    {
      type: 'replica',
      at: 'secondMove',
      ...orders0,
      brokerId: 4,
      role: 'follower',
      leader: 1,
      leaderEpoch: EPOCHS[mode],
    },
    // The reassignment replaces the leader.
    {
      type: 'inOrder',
      since: 'secondMove',
      at: 'election',
      events: [
        ...(mode === 'kraft'
          ? [{ event: 'BecameFollower', where: { ...orders1, brokerId: 4, leader: 2, logEndOffset: 0 } }]
          : [
              { event: 'LeaderEpochRaised', where: { ...orders1, leader: 2, leaderEpoch: 1, isr: [2, 3, 1] } },
              { event: 'IsrChanged', where: { ...orders1, leaderEpoch: 1, isr: [2, 3, 1, 4], by: 'leader' } },
              { event: 'LeaderElected', where: { ...orders1, leader: 3, leaderEpoch: 2, strategy: 'reassign' } },
              {
                event: 'IsrChanged',
                where: { ...orders1, leader: 3, leaderEpoch: 3, isr: [3, 1, 4], by: 'controller' },
              },
            ]),
        { event: 'ReassignmentCompleted', where: { ...orders1, replicas: [3, 1, 4] } },
      ],
    },
    { type: 'leader', at: 'election', ...orders1, leader: 3, leaderEpoch: EPOCHS[mode] },
    { type: 'leader', at: 'election', ...orders0, leader: 1, leaderEpoch: EPOCHS[mode] },
    { type: 'leader', at: 'end', ...orders0, leader: 4, leaderEpoch: EPOCHS[mode] + 1 },
    { type: 'replica', at: 'end', ...orders0, brokerId: 4, role: 'leader', leaderEpoch: EPOCHS[mode] + 1 },
    { type: 'acknowledged', since: after('election', 4000), at: 'end', ...orders0, acks: -1, atLeast: 5 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', at: 'end', ...orders0 },
    { type: 'logsAgree', at: 'end', ...orders1 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
