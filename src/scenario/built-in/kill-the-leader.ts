import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const orders0 = { topic: 'orders', partition: 0 } as const;

/** Kills the leader of orders-0, restarts it as a follower, and restores its leadership with a preferred election. */
export const killTheLeader: Scenario = builtIn((mode) => ({
  format: 1,
  name: 'kill-the-leader',
  title: { en: 'Kill the leader', ko: '리더 강제 종료' },
  seed: 2,
  cluster: threeBrokers({
    topics: [ordersTopic(3)],
    producers: [{ name: 'producer-1', config: orderProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  cues: {
    kill: { event: 'RecordsConsumed', notBeforeMs: 26_000 },
    restart: { after: 'kill', event: 'BecameLeader partition=0 brokerId=2', afterMs: 5000, notBeforeMs: 46_000 },
    election: { after: 'restart', when: "size(isr('orders-0')) == 3", afterMs: 5000, notBeforeMs: 66_000 },
    end: { after: 'election', afterMs: 14_000 },
  },
  commands: [
    { at: 'kill', command: { type: 'killProcess', machine: 'b1' } },
    { at: 'restart', command: { type: 'start', machine: 'b1' } },
    { at: 'election', command: { type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 } },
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
        at: { event: 'ProcessKilled' },
        text:
          mode === 'kraft'
            ? {
                en: 'Broker 1 is killed (SIGKILL). The controller fences it only when its heartbeats have been missing for a whole session. Until then, records for orders-0 wait in the producer.',
                ko: '브로커 1이 강제 종료되었습니다(SIGKILL). 컨트롤러는 세션 시간 내내 하트비트가 없어야 브로커 1을 펜싱합니다. 그때까지 orders-0으로 보낼 레코드는 프로듀서에서 대기합니다.',
              }
            : {
                en: 'Broker 1 is killed (SIGKILL). The controller finds out only when broker 1’s ZooKeeper session expires. Until then, records for orders-0 wait in the producer.',
                ko: '브로커 1이 강제 종료되었습니다(SIGKILL). 컨트롤러는 브로커 1의 주키퍼 세션이 만료되어야 이를 알게 됩니다. 그때까지 orders-0으로 보낼 레코드는 프로듀서에서 대기합니다.',
              },
      },
      {
        at: { when: "leader('orders-0') == 2 && believedLeader('orders-0', 2) == 2" },
        pauses: true,
        text: {
          en: 'The session has expired, and broker 2, the next in-sync replica, is the new leader. No acknowledged record is lost: with acks=all, every in-sync replica had it.',
          ko: '세션이 만료되어, 동기화된 복제본(ISR) 중 다음 순서인 브로커 2가 새 리더가 되었습니다. acks=all에서는 ISR의 모든 복제본에 레코드가 있으므로 ack를 받은 레코드는 유실되지 않습니다.',
        },
      },
      {
        at: { after: 'restart', event: 'ProcessStarting' },
        text: {
          en: 'Broker 1 restarts. It returns as a follower and fetches the records that it missed.',
          ko: '브로커 1이 재시작합니다. 팔로워로 돌아와 그동안 놓친 레코드를 가져옵니다.',
        },
      },
      {
        at: { when: "size(isr('orders-0')) == 3" },
        text: {
          en: 'Broker 1 has caught up and rejoined the in-sync replicas (ISR). Broker 2 is still the leader.',
          ko: '브로커 1이 리더를 따라잡아 ISR에 다시 들어왔습니다. 리더는 여전히 브로커 2입니다.',
        },
      },
      {
        at: { when: "leader('orders-0') == 1" },
        text: {
          en: 'A preferred leader election makes broker 1 the leader again.',
          ko: '선호 리더 선출로 브로커 1이 다시 리더가 되었습니다.',
        },
      },
    ],
  }),
  claims: [
    // The scenario needs the controller to survive. If broker 1 ever becomes the controller, choose another seed.
    { type: 'traceCount', since: 'kill', at: 'end', event: 'ControllerElected', atMost: 0 },
    { type: 'leader', at: 'kill', ...orders0, leader: 1, leaderEpoch: 0 },
    { type: 'isr', at: 'kill', ...orders0, isr: [1, 2, 3] },
    // The failure is not detected yet, so the broker is still registered, the leader and in the ISR.
    { type: 'process', at: after('kill', 3000), machine: 'b1', is: 'killed' },
    { type: 'liveBrokers', at: after('kill', 3000), brokerIds: [1, 2, 3] },
    { type: 'leader', at: after('kill', 3000), ...orders0, leader: 1, leaderEpoch: 0 },
    { type: 'acknowledged', since: after('kill', 1500), at: after('kill', 4000), topic: 'orders', atMost: 0 },
    {
      type: 'inOrder',
      since: 'kill',
      at: 'restart',
      events: [
        { event: 'ProcessKilled', where: { host: 'b1' } },
        ...(mode === 'kraft'
          ? [{ event: 'BrokerSessionExpired', where: { brokerId: 1 } }]
          : [
              { event: 'ZooKeeperSessionClosed', where: { expired: true, ephemerals: '/brokers/ids/1' } },
              { event: 'BrokerFailureHandled', where: { brokerIds: [1] } },
            ]),
        { event: 'LeaderElected', where: { ...orders0, leader: 2, strategy: 'offline' } },
        { event: 'BecameLeader', where: { ...orders0, brokerId: 2 } },
        { event: 'RecordsAcknowledged', where: { ...orders0, acks: -1 } },
      ],
    },
    { type: 'leader', at: 'restart', ...orders0, leader: 2, leaderEpoch: 1 },
    { type: 'isr', at: 'restart', ...orders0, isr: [2, 3] },
    { type: 'liveBrokers', at: 'restart', brokerIds: [2, 3] },
    { type: 'acknowledged', since: after('kill', 10_000), at: 'election', ...orders0, acks: -1, atLeast: 20 },
    { type: 'isr', at: 'election', ...orders0, isr: [2, 3, 1], anyOrder: true },
    { type: 'leader', at: 'election', ...orders0, leader: 2, leaderEpoch: 1 },
    { type: 'replica', at: 'election', ...orders0, brokerId: 1, role: 'follower', leader: 2, leaderEpoch: 1 },
    { type: 'leader', at: 'end', ...orders0, leader: 1, leaderEpoch: 2 },
    { type: 'traceCount', at: 'end', event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', at: 'end', topic: 'orders', partition: 0 },
    { type: 'logsAgree', at: 'end', topic: 'orders', partition: 1 },
    { type: 'logsAgree', at: 'end', topic: 'orders', partition: 2 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
