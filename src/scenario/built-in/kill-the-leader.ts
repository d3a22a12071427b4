import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, steadyProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';

const KILLED_MS = 26_000;
const BACK_MS = 46_000;
const PREFERRED_MS = 66_000;
const END_MS = 80_000;

const orders0 = { topic: 'orders', partition: 0 } as const;

/** Kills the leader of orders-0, restarts it as a follower, and restores its leadership with a preferred election. */
export const killTheLeader: Scenario = {
  format: 1,
  name: 'kill-the-leader',
  title: { en: 'Kill the leader', ko: '리더 강제 종료' },
  seed: 2,
  cluster: threeBrokers({
    topics: [ordersTopic(3)],
    producers: [{ name: 'producer-1', config: steadyProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  commands: [
    { atMs: KILLED_MS, command: { type: 'killProcess', machine: 'b1' } },
    { atMs: BACK_MS, command: { type: 'start', machine: 'b1' } },
    { atMs: PREFERRED_MS, command: { type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 } },
  ],
  ...story({
    summary: {
      en: 'A leader is killed, a follower takes over, and no acknowledged record is lost.',
      ko: '리더를 강제 종료하면 팔로워가 리더가 되고, ack를 받은 레코드는 유실되지 않습니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'Broker 1 is the leader of orders-0. It is about to be killed.',
          ko: '브로커 1이 orders-0의 리더입니다. 곧 강제 종료됩니다.',
        },
      },
      {
        atMs: 26_100,
        text: {
          en: 'Broker 1 is killed (SIGKILL). The controller finds out only when broker 1’s ZooKeeper session expires. Until then, records for orders-0 wait in the producer.',
          ko: '브로커 1이 강제 종료되었습니다(SIGKILL). 컨트롤러는 브로커 1의 주키퍼 세션이 만료되어야 이를 알게 됩니다. 그때까지 orders-0으로 보낼 레코드는 프로듀서에서 대기합니다.',
        },
      },
      {
        atMs: 36_500,
        pauses: true,
        text: {
          en: 'The session has expired, and broker 2, the next in-sync replica, is the new leader. No acknowledged record is lost: with acks=all, every in-sync replica had it.',
          ko: '세션이 만료되어, 동기화된 복제본(ISR) 중 다음 순서인 브로커 2가 새 리더가 되었습니다. acks=all에서는 ISR의 모든 복제본에 레코드가 있으므로 ack를 받은 레코드는 유실되지 않습니다.',
        },
      },
      {
        atMs: 46_100,
        text: {
          en: 'Broker 1 restarts. It returns as a follower and fetches the records that it missed.',
          ko: '브로커 1이 재시작합니다. 팔로워로 돌아와 그동안 놓친 레코드를 가져옵니다.',
        },
      },
      {
        atMs: 58_000,
        text: {
          en: 'Broker 1 has caught up and rejoined the in-sync replicas (ISR). Broker 2 is still the leader.',
          ko: '브로커 1이 리더를 따라잡아 ISR에 다시 들어왔습니다. 리더는 여전히 브로커 2입니다.',
        },
      },
      {
        atMs: 68_000,
        text: {
          en: 'A preferred leader election makes broker 1 the leader again.',
          ko: '선호 리더 선출로 브로커 1이 다시 리더가 되었습니다.',
        },
      },
    ],
  }),
  claims: [
    // The scenario needs the controller to survive. If broker 1 ever becomes the controller, choose another seed.
    { type: 'controller', atMs: END_MS, epoch: 1 },
    { type: 'leader', atMs: KILLED_MS, ...orders0, leader: 1, leaderEpoch: 0 },
    { type: 'isr', atMs: KILLED_MS, ...orders0, isr: [1, 2, 3] },
    // The failure is not detected yet, so the broker is still registered, the leader and in the ISR.
    { type: 'process', atMs: KILLED_MS + 3000, machine: 'b1', is: 'killed' },
    { type: 'liveBrokers', atMs: KILLED_MS + 3000, brokerIds: [1, 2, 3] },
    { type: 'leader', atMs: KILLED_MS + 3000, ...orders0, leader: 1, leaderEpoch: 0 },
    { type: 'acknowledged', sinceMs: KILLED_MS + 1500, atMs: KILLED_MS + 4000, topic: 'orders', atMost: 0 },
    {
      type: 'inOrder',
      sinceMs: KILLED_MS,
      atMs: BACK_MS,
      events: [
        { event: 'ProcessKilled', where: { host: 'b1' } },
        { event: 'ZooKeeperSessionClosed', where: { expired: true, ephemerals: '/brokers/ids/1' } },
        { event: 'BrokerFailureHandled', where: { brokerIds: [1] } },
        { event: 'LeaderElected', where: { ...orders0, leader: 2, strategy: 'offline' } },
        { event: 'BecameLeader', where: { ...orders0, brokerId: 2 } },
        { event: 'RecordsAcknowledged', where: { ...orders0, acks: -1 } },
      ],
    },
    { type: 'leader', atMs: BACK_MS, ...orders0, leader: 2, leaderEpoch: 1 },
    { type: 'isr', atMs: BACK_MS, ...orders0, isr: [2, 3] },
    { type: 'liveBrokers', atMs: BACK_MS, brokerIds: [2, 3] },
    { type: 'acknowledged', sinceMs: KILLED_MS + 10_000, atMs: PREFERRED_MS, ...orders0, acks: -1, atLeast: 20 },
    { type: 'isr', atMs: PREFERRED_MS, ...orders0, isr: [2, 3, 1] },
    { type: 'leader', atMs: PREFERRED_MS, ...orders0, leader: 2, leaderEpoch: 1 },
    { type: 'replica', atMs: PREFERRED_MS, ...orders0, brokerId: 1, role: 'follower', leader: 2, leaderEpoch: 1 },
    { type: 'leader', atMs: END_MS, ...orders0, leader: 1, leaderEpoch: 2 },
    { type: 'traceCount', atMs: END_MS, event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', atMs: END_MS, topic: 'orders', partition: 0 },
    { type: 'logsAgree', atMs: END_MS, topic: 'orders', partition: 1 },
    { type: 'logsAgree', atMs: END_MS, topic: 'orders', partition: 2 },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
