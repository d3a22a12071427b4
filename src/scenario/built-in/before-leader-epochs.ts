import type { Command } from '../../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import type { Cue, Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const payments0 = { topic: 'payments', partition: 0 } as const;

function send(at: Cue, value: string): Cued<TimedCommand> {
  const command: Command = { type: 'produce', client: 'producer-1', topic: 'payments', partition: 0, key: null, value };
  return { at, command };
}

/**
 * The first scenario of KIP-101 with three replicas. Two clean elections lose a fully replicated record, because a
 * follower truncates to its high watermark.
 */
export const beforeLeaderEpochs: Scenario = builtIn(
  () => ({
    format: 1,
    name: 'before-leader-epochs',
    title: { en: 'Before leader epochs', ko: '리더 에포크 도입 이전' },
    seed: 3,
    cluster: threeBrokers({
      features: { truncation: 'highWatermark', fencesLeaderEpochs: false, holdsBelowMinIsr: false },
      // Broker 2 starts first and becomes the controller, because the other two are killed.
      brokers: [{ brokerId: 1, startMs: 4000 }, { brokerId: 2 }, { brokerId: 3, startMs: 4000 }],
      topics: [
        {
          topic: 'payments',
          partitionCount: 1,
          replicationFactor: 3,
          configs: { 'min.insync.replicas': '2' },
          assignment: { 0: [3, 1, 2] },
        },
      ],
      producers: [{ name: 'producer-1', config: manualProducer('payments', { acks: 'all' }) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('payments') }],
    }),
    cues: {
      ready: { event: 'BecameFollower', afterMs: 2000, notBeforeMs: 24_000 },
      send: { after: 'ready', event: 'RecordsConsumed', notBeforeMs: 30_000 },
      // The record is acknowledged, but the followers do not yet know that it is committed.
      firstKill: {
        after: 'send',
        event: 'RecordsAcknowledged values=m2',
        when: "count('RecordsConsumed values=m2') > 0",
        notBeforeMs: 32_100,
      },
      secondKill: { after: 'firstKill', event: 'BecameLeader brokerId=1', notBeforeMs: 42_500 },
      restart: { after: 'secondKill', event: 'BecameLeader brokerId=2', notBeforeMs: 55_500 },
      lastRecord: { after: 'restart', when: "size(isr('payments-0')) >= 2", notBeforeMs: 67_500 },
      end: {
        after: 'lastRecord',
        event: 'RecordsAcknowledged',
        when: "size(isr('payments-0')) == 3",
        afterMs: 4000,
        notBeforeMs: 75_500,
      },
    },
    commands: [
      send('ready', 'm1'),
      send('send', 'm2'),
      { at: 'firstKill', command: { type: 'killProcess', machine: 'b3' } },
      { at: 'firstKill', command: { type: 'cutLink', from: 'b1', to: 'b2', oneWay: true } },
      { at: 'secondKill', command: { type: 'killProcess', machine: 'b1' } },
      { at: 'restart', command: { type: 'healLink', from: 'b1', to: 'b2', oneWay: true } },
      { at: 'restart', command: { type: 'start', machine: 'b1' } },
      { at: 'restart', command: { type: 'start', machine: 'b3' } },
      send('lastRecord', 'm3'),
    ],
    ...story({
      summary: {
        en: 'In Kafka 0.10, two failures in a row could lose a record that was acknowledged with acks=all.',
        ko: 'Kafka 0.10에서는 장애가 연달아 두 번 나면 acks=all로 ack를 받은 레코드도 유실될 수 있었습니다.',
      },
      captions: [
        {
          atMs: 0,
          text: {
            en: 'This cluster behaves like Kafka 0.10, before leader epochs. Two records are sent with acks=all, and all three brokers store both.',
            ko: '이 클러스터는 리더 에포크가 도입되기 전인 Kafka 0.10처럼 동작합니다. 레코드 2개를 acks=all로 보내고, 브로커 3대가 모두 저장합니다.',
          },
        },
        {
          at: { event: 'ProcessKilled host=b3' },
          text: {
            en: 'Broker 3 acknowledged “m2” and is killed. The followers have the record, but have not yet learned that it is committed.',
            ko: '브로커 3이 “m2”에 ack를 보낸 뒤 강제 종료되었습니다. 팔로워들은 이 레코드를 저장했지만 커밋되었다는 것은 아직 모릅니다.',
          },
        },
        {
          at: { event: 'ProcessKilled host=b1' },
          text: {
            en: 'When broker 1 became the leader, broker 2 truncated to its own high watermark, which removed “m2”. A network failure kept it from fetching the record again. Now broker 1 is killed too.',
            ko: '브로커 1이 리더가 되자 브로커 2는 자신의 하이워터마크까지 로그를 잘라내 “m2”를 지웠고, 네트워크 장애로 다시 가져오지 못했습니다. 이제 브로커 1도 강제 종료되었습니다.',
          },
        },
        {
          at: { event: 'BecameLeader brokerId=2' },
          pauses: true,
          text: {
            en: 'Broker 2 is still an in-sync replica, so it becomes the leader. “m2” is lost, although it was acknowledged with acks=all and a consumer has read it.',
            ko: '브로커 2는 여전히 동기화된 복제본이므로 리더가 됩니다. “m2”는 acks=all로 ack를 받았고 컨슈머가 읽기까지 했지만 유실되었습니다.',
          },
        },
        {
          at: { after: 'restart', when: "count('LogTruncated') == 2" },
          text: {
            en: 'Brokers 1 and 3 return and truncate “m2” too. Since Kafka 0.11 (KIP-101), followers compare leader epochs and truncate only what diverges, so the same failures lose nothing.',
            ko: '브로커 1과 브로커 3도 돌아와 “m2”를 잘라냅니다. Kafka 0.11(KIP-101)부터는 팔로워가 리더 에포크를 비교해 불일치하는 부분만 잘라내므로, 같은 장애에도 유실이 없습니다.',
          },
        },
      ],
    }),
    claims: [
      { type: 'acknowledged', at: 'firstKill', ...payments0, acks: -1, atLeast: 2, atMost: 2 },
      {
        type: 'traceCount',
        at: 'firstKill',
        event: 'RecordsConsumed',
        where: { values: 'm2' },
        atLeast: 1,
        atMost: 1,
      },
      {
        type: 'replica',
        at: 'firstKill',
        ...payments0,
        brokerId: 3,
        role: 'leader',
        highWatermark: 2,
        logEndOffset: 2,
      },
      {
        type: 'replica',
        at: 'firstKill',
        ...payments0,
        brokerId: 1,
        role: 'follower',
        highWatermark: 1,
        logEndOffset: 2,
      },
      {
        type: 'replica',
        at: 'firstKill',
        ...payments0,
        brokerId: 2,
        role: 'follower',
        highWatermark: 1,
        logEndOffset: 2,
      },
      {
        type: 'inOrder',
        since: 'firstKill',
        at: 'secondKill',
        events: [
          { event: 'LeaderElected', where: { ...payments0, leader: 1, leaderEpoch: 1, strategy: 'offline' } },
          { event: 'LogTruncated', where: { ...payments0, brokerId: 2, from: 2, to: 1, reason: 'highWatermark' } },
          { event: 'BecameLeader', where: { ...payments0, brokerId: 1, logEndOffset: 2 } },
        ],
      },
      { type: 'isr', at: 'secondKill', ...payments0, isr: [1, 2] },
      { type: 'replica', at: 'secondKill', ...payments0, brokerId: 2, role: 'follower', logEndOffset: 1 },
      { type: 'leader', at: 'restart', ...payments0, leader: 2, leaderEpoch: 2 },
      { type: 'traceCount', at: 'end', event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
      {
        type: 'traceCount',
        since: 'restart',
        at: 'end',
        event: 'LogTruncated',
        where: { ...payments0, from: 2, to: 1 },
        atLeast: 2,
        atMost: 2,
      },
      { type: 'recordLost', at: 'end', ...payments0, value: 'm2' },
      { type: 'logEquals', at: 'end', ...payments0, records: ['m1', 'm3'] },
      { type: 'promiseVoided', at: 'end', ...payments0, kind: 'truncation by an older rule' },
      { type: 'isr', at: 'end', ...payments0, isr: [2, 1, 3], anyOrder: true },
      { type: 'invariantsHold', at: 'end' },
    ],
    until: 'end',
  }),
  'ZooKeeper only',
);
