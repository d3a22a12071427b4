import type { Command } from '../../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';

const FOLLOWER_STOPS_MS = 32_000;
const KILLED_MS = FOLLOWER_STOPS_MS + 2000;
const BACK_MS = FOLLOWER_STOPS_MS + 22_000;
const END_MS = FOLLOWER_STOPS_MS + 40_000;

const payments0 = { topic: 'payments', partition: 0 } as const;

function send(atMs: number, value: string): TimedCommand {
  const command: Command = { type: 'produce', client: 'producer-1', topic: 'payments', partition: 0, key: null, value };
  return { atMs, command };
}

/**
 * A record that only the leader acknowledged is lost with it. This is the recorded timeline `acks1-divergence` with
 * `classroom` timing. The stopped follower's fetch is waiting at the leader, so the first of the two records still
 * reaches its socket buffer.
 */
export const acks1LosesData: Scenario = {
  format: 1,
  name: 'acks1-loses-data',
  title: { en: 'acks=1 loses data', ko: 'acks=1에서의 데이터 유실' },
  seed: 4,
  cluster: threeBrokers({
    topics: [
      {
        topic: 'payments',
        partitionCount: 1,
        replicationFactor: 2,
        configs: { 'min.insync.replicas': '1' },
        assignment: { 0: [1, 2] },
      },
    ],
    producers: [
      { name: 'producer-1', config: manualProducer('payments', { acks: '1', 'enable.idempotence': 'false' }) },
    ],
    consumers: [{ name: 'consumer-1', config: consumerOf('payments') }],
  }),
  commands: [
    send(24_000, 'a0'),
    send(25_500, 'a1'),
    send(27_000, 'a2'),
    { atMs: FOLLOWER_STOPS_MS, command: { type: 'pauseProcess', machine: 'b2' } },
    send(FOLLOWER_STOPS_MS + 200, 'lost0'),
    send(FOLLOWER_STOPS_MS + 1000, 'lost1'),
    { atMs: KILLED_MS, command: { type: 'killProcess', machine: 'b1' } },
    { atMs: KILLED_MS + 200, command: { type: 'resumeProcess', machine: 'b2' } },
    send(FOLLOWER_STOPS_MS + 16_000, 'b0'),
    { atMs: BACK_MS, command: { type: 'start', machine: 'b1' } },
  ],
  ...story({
    summary: {
      en: 'The leader acknowledges a record and is killed before its follower has fetched it.',
      ko: '리더가 레코드에 ack를 보낸 뒤, 팔로워가 가져가기 전에 강제 종료됩니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'Broker 1 is the leader of payments-0, and broker 2 is its follower. The producer waits only for the leader’s acknowledgment (acks=1).',
          ko: 'payments-0의 리더는 브로커 1, 팔로워는 브로커 2입니다. 프로듀서는 리더의 ack만 기다립니다(acks=1).',
        },
      },
      {
        atMs: 34_100,
        text: {
          en: 'While broker 2 was paused for two seconds, broker 1 acknowledged “lost0” and “lost1”. Now broker 1 is killed, and “lost1” has not been replicated.',
          ko: '브로커 2가 2초간 일시 정지된 사이에 브로커 1이 “lost0”과 “lost1”에 ack를 보냈습니다. “lost1”이 복제되기 전에 브로커 1이 강제 종료되었습니다.',
        },
      },
      {
        atMs: 43_000,
        pauses: true,
        text: {
          en: 'Broker 2 is the new leader, because it is an in-sync replica. It has “lost0” but not “lost1”: an acknowledged record is lost, which acks=1 allows.',
          ko: '동기화된 복제본인 브로커 2가 새 리더가 되었습니다. “lost0”은 있지만 “lost1”은 없습니다. ack를 받은 레코드가 유실되었으며, acks=1에서는 일어날 수 있는 일입니다.',
        },
      },
      {
        atMs: 52_000,
        text: {
          en: 'A new record, “b0”, takes offset 4, which “lost1” had.',
          ko: '새 레코드 “b0”이 “lost1”이 있던 오프셋 4에 기록됩니다.',
        },
      },
      {
        atMs: 64_500,
        text: {
          en: 'Broker 1 is back as a follower. Its log diverges from the leader’s at offset 4, so it truncates “lost1”. With acks=all, that record would not have been acknowledged.',
          ko: '브로커 1이 팔로워로 돌아왔습니다. 로그가 오프셋 4부터 리더와 불일치하므로 “lost1”을 잘라냅니다. acks=all이었다면 이 레코드는 ack를 받지 못했을 것입니다.',
        },
      },
    ],
  }),
  claims: [
    // Five records are acknowledged, while the follower is still in the ISR and lacks two.
    { type: 'acknowledged', atMs: KILLED_MS, ...payments0, acks: 1, atLeast: 5, atMost: 5 },
    { type: 'isr', atMs: KILLED_MS, ...payments0, isr: [1, 2] },
    { type: 'replica', atMs: KILLED_MS, ...payments0, brokerId: 1, role: 'leader', highWatermark: 3, logEndOffset: 5 },
    { type: 'replica', atMs: KILLED_MS, ...payments0, brokerId: 2, role: 'follower', logEndOffset: 3 },
    { type: 'highWatermarkUnchanged', fromMs: FOLLOWER_STOPS_MS, atMs: KILLED_MS, ...payments0 },
    // The logs diverge at offset 4. The dead broker's log is read from its disk.
    {
      type: 'logEquals',
      atMs: KILLED_MS + 2000,
      ...payments0,
      brokerId: 1,
      records: ['a0', 'a1', 'a2', 'lost0', 'lost1'],
    },
    { type: 'logEquals', atMs: KILLED_MS + 2000, ...payments0, brokerId: 2, records: ['a0', 'a1', 'a2', 'lost0'] },
    { type: 'leader', atMs: FOLLOWER_STOPS_MS + 15_000, ...payments0, leader: 2, leaderEpoch: 1 },
    { type: 'isr', atMs: FOLLOWER_STOPS_MS + 15_000, ...payments0, isr: [2] },
    { type: 'traceCount', atMs: END_MS, event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
    {
      type: 'traceCount',
      atMs: BACK_MS,
      event: 'RecordsAcknowledged',
      where: { ...payments0, baseOffset: 4, values: 'b0' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'inOrder',
      sinceMs: BACK_MS,
      atMs: END_MS,
      events: [
        { event: 'ProcessStarting', where: { host: 'b1' } },
        { event: 'BecameFollower', where: { ...payments0, brokerId: 1, leader: 2, leaderEpoch: 1 } },
        { event: 'LogTruncated', where: { ...payments0, brokerId: 1, from: 5, to: 4, reason: 'divergingEpoch' } },
        { event: 'IsrChanged', where: { ...payments0, isr: [2, 1] } },
      ],
    },
    { type: 'isr', atMs: END_MS, ...payments0, isr: [2, 1] },
    { type: 'recordLost', atMs: END_MS, ...payments0, value: 'lost1' },
    { type: 'logEquals', atMs: END_MS, ...payments0, records: ['a0', 'a1', 'a2', 'lost0', 'b0'] },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsConsumed', where: { values: 'lost1' }, atMost: 0 },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsConsumed', where: { values: 'lost0' }, atLeast: 1, atMost: 1 },
    { type: 'consumed', atMs: END_MS, ...payments0, client: 'consumer-1', atLeast: 5, atMost: 5 },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
