import type { Command } from '../../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cue, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const payments0 = { topic: 'payments', partition: 0 } as const;

function send(at: Cue, value: string): Cued<TimedCommand> {
  const command: Command = { type: 'produce', client: 'producer-1', topic: 'payments', partition: 0, key: null, value };
  return { at, command };
}

/**
 * A record that only the leader acknowledged is lost with it. This is the recorded timeline `acks1-divergence` with
 * `classroom` timing. If the paused follower's fetch is waiting at the leader, the first of the two records still
 * reaches its socket buffer.
 */
export const acks1LosesData: Scenario = builtIn(() => ({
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
  cues: {
    ready: { event: 'BecameFollower', afterMs: 3000, notBeforeMs: 24_000 },
    pause: { after: 'ready', event: 'RecordsConsumed values=a2', notBeforeMs: 32_000 },
    kill: { after: 'pause', event: 'RecordsAcknowledged values=lost1', notBeforeMs: 34_000 },
    newRecord: { after: 'kill', event: 'BecameLeader brokerId=2', notBeforeMs: 48_000 },
    restart: { after: 'newRecord', event: 'RecordsAcknowledged values=b0', notBeforeMs: 54_000 },
    end: { after: 'restart', when: "size(isr('payments-0')) == 2", notBeforeMs: 72_000 },
  },
  commands: [
    send('ready', 'a0'),
    send({ afterMs: 1500 }, 'a1'),
    send({ afterMs: 1500 }, 'a2'),
    { at: 'pause', command: { type: 'pauseProcess', machine: 'b2' } },
    send(after('pause', 200), 'lost0'),
    send(after('pause', 1000), 'lost1'),
    { at: 'kill', command: { type: 'killProcess', machine: 'b1' } },
    { at: after('kill', 200), command: { type: 'resumeProcess', machine: 'b2' } },
    send('newRecord', 'b0'),
    { at: 'restart', command: { type: 'start', machine: 'b1' } },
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
        at: { event: 'ProcessKilled' },
        text: {
          en: 'While broker 2 was paused for two seconds, broker 1 acknowledged “lost0” and “lost1”. Now broker 1 is killed, and “lost1” has not been replicated.',
          ko: '브로커 2가 2초간 일시 정지된 사이에 브로커 1이 “lost0”과 “lost1”에 ack를 보냈습니다. “lost1”이 복제되기 전에 브로커 1이 강제 종료되었습니다.',
        },
      },
      {
        at: { event: 'BecameLeader brokerId=2' },
        pauses: true,
        text: {
          en: 'Broker 2 is the new leader, because it is an in-sync replica. It does not have “lost1”: an acknowledged record is lost, which acks=1 allows.',
          ko: '브로커 2는 동기화된 복제본이므로 새 리더가 되었습니다. 하지만 “lost1”이 없습니다. ack를 받은 레코드가 유실된 것이고, acks=1은 이를 허용합니다.',
        },
      },
      {
        at: { event: 'RecordsAcknowledged values=b0' },
        text: {
          en: 'A new record, “b0”, takes the offset of a lost record.',
          ko: '새 레코드 “b0”이 유실된 레코드의 오프셋을 차지합니다.',
        },
      },
      {
        at: { event: 'LogTruncated brokerId=1' },
        text: {
          en: 'Broker 1 is back as a follower. It truncates its log where it diverges from the leader’s, which removes “lost1”. With acks=all, that record would not have been acknowledged.',
          ko: '브로커 1이 팔로워로 돌아와, 리더와 불일치하는 지점부터 로그를 잘라내면서 “lost1”을 지웁니다. acks=all이었다면 이 레코드는 ack를 받지 못했을 것입니다.',
        },
      },
    ],
  }),
  claims: [
    // Five records are acknowledged, while the follower is still in the ISR and lacks two.
    { type: 'acknowledged', at: 'kill', ...payments0, acks: 1, atLeast: 5, atMost: 5 },
    { type: 'isr', at: 'kill', ...payments0, isr: [1, 2] },
    { type: 'replica', at: 'kill', ...payments0, brokerId: 1, role: 'leader', highWatermark: 3, logEndOffset: 5 },
    { type: 'replica', at: 'kill', ...payments0, brokerId: 2, role: 'follower', logEndOffset: 3 },
    { type: 'highWatermarkUnchanged', from: 'pause', at: 'kill', ...payments0 },
    // The dead broker's log is read from its disk.
    {
      type: 'logEquals',
      at: after('kill', 2000),
      ...payments0,
      brokerId: 1,
      records: ['a0', 'a1', 'a2', 'lost0', 'lost1'],
    },
    { type: 'leader', at: 'newRecord', ...payments0, leader: 2, leaderEpoch: 1 },
    { type: 'isr', at: 'newRecord', ...payments0, isr: [2] },
    { type: 'traceCount', at: 'end', event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
    {
      type: 'traceCount',
      at: 'restart',
      event: 'RecordsAcknowledged',
      where: { ...payments0, values: 'b0' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'inOrder',
      since: 'restart',
      at: 'end',
      events: [
        { event: 'ProcessStarting', where: { host: 'b1' } },
        { event: 'BecameFollower', where: { ...payments0, brokerId: 1, leader: 2, leaderEpoch: 1 } },
        { event: 'LogTruncated', where: { ...payments0, brokerId: 1, from: 5, reason: 'divergingEpoch' } },
        { event: 'IsrChanged', where: { ...payments0, isr: 1 } },
      ],
    },
    { type: 'isr', at: 'end', ...payments0, isr: [2, 1], anyOrder: true },
    { type: 'recordLost', at: 'end', ...payments0, value: 'lost1' },
    { type: 'logsAgree', at: 'end', ...payments0 },
    { type: 'traceCount', at: 'end', event: 'RecordsConsumed', where: { values: 'lost1' }, atMost: 0 },
    { type: 'traceCount', at: 'end', event: 'RecordsConsumed', where: { values: 'b0' }, atLeast: 1, atMost: 1 },
    { type: 'consumed', at: 'end', ...payments0, client: 'consumer-1', atLeast: 4, atMost: 5 },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
