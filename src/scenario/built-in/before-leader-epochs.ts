import type { Command } from '../../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, manualProducer, threeBrokers } from '../format/building-blocks.ts';

const SENT_MS = 30_000;
/** The record is acknowledged, but the followers do not yet know that it is committed. */
const LEADER_DIES_MS = SENT_MS + 2100;
const NEXT_DIES_MS = LEADER_DIES_MS + 10_400;
const BACK_MS = NEXT_DIES_MS + 13_000;
const LAST_SENT_MS = BACK_MS + 12_000;
const END_MS = LAST_SENT_MS + 8000;

const payments0 = { topic: 'payments', partition: 0 } as const;

function send(atMs: number, value: string): TimedCommand {
  const command: Command = { type: 'produce', client: 'producer-1', topic: 'payments', partition: 0, key: null, value };
  return { atMs, command };
}

/**
 * The first scenario of KIP-101 with three replicas. Two clean elections lose a fully replicated record, because a
 * follower truncates to its high watermark.
 */
export const beforeLeaderEpochs: Scenario = {
  format: 1,
  name: 'before-leader-epochs',
  title: { en: 'Before leader epochs', ko: '리더에포크가 없던 때' },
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
  commands: [
    send(24_000, 'm1'),
    send(SENT_MS, 'm2'),
    { atMs: LEADER_DIES_MS, command: { type: 'killProcess', machine: 'b3' } },
    { atMs: LEADER_DIES_MS, command: { type: 'cutLink', from: 'b1', to: 'b2', oneWay: true } },
    { atMs: NEXT_DIES_MS, command: { type: 'killProcess', machine: 'b1' } },
    { atMs: BACK_MS, command: { type: 'healLink', from: 'b1', to: 'b2', oneWay: true } },
    { atMs: BACK_MS, command: { type: 'start', machine: 'b1' } },
    { atMs: BACK_MS, command: { type: 'start', machine: 'b3' } },
    send(LAST_SENT_MS, 'm3'),
  ],
  text: {
    en: [
      'This cluster goes by the rules of Kafka 0.10, before records knew the epoch of their leader. Two payments are sent with acks=all, and all three brokers have both.',
      'Broker 3 acknowledges the second one and is killed. Brokers 1 and 2 hold the record, but have not heard yet that it is committed: a high watermark reaches the followers one fetch later.',
      'Broker 1 becomes the leader, and broker 2 follows it. Broker 2 cannot check whether the new leader has its last record, so it truncates to its high watermark and tries to fetch the rest again. A one-way network failure blocks that fetch, but broker 2 stays in the ISR.',
      'Broker 1 is killed, too. Broker 2 is elected, and rightly so. A record that three brokers had, that was acknowledged with acks=all and read by a consumer, is gone; when the other two return they cut it off as well.',
      "Since 0.11 a follower compares leader epochs and cuts only what its leader does not have (KIP-101). By today's rules the very same faults lose nothing.",
    ].join('\n\n'),
    ko: [
      '이 클러스터는 레코드가 리더에포크를 모르던 Kafka 0.10의 규칙을 따릅니다. 결제 두 건을 acks=all로 보내고, 브로커 셋이 모두 두 건을 갖습니다.',
      '브로커 3이 두 번째 레코드를 승인한 직후 죽습니다. 브로커 1과 2에도 그 레코드가 있지만, 커밋되었다는 말은 아직 듣지 못했습니다. 하이워터마크는 팔로워에게 한 번의 페치만큼 늦게 전해집니다.',
      '다음 리더는 브로커 1이고 브로커 2가 따릅니다. 자기의 마지막 레코드가 새 리더의 로그에도 있는지 물어볼 방법이 없습니다. 그래서 하이워터마크까지 로그를 잘라 내고 나머지를 다시 가져오려 합니다. 한쪽 방향만 끊긴 케이블 때문에 그러지 못하는데도, 브로커 2는 여전히 ISR에 있습니다.',
      '브로커 1마저 죽습니다. 브로커 2가 리더로 뽑히고, 그럴 자격이 있습니다. 브로커 셋이 갖고 있었고 acks=all로 승인되어 컨슈머까지 읽은 레코드가 사라졌습니다. 나머지 둘도 돌아오면 그 레코드를 잘라 냅니다.',
      '0.11부터 팔로워는 리더에포크를 견주어 리더에게 없는 것만 잘라 냅니다(KIP-101). 오늘의 규칙으로는 똑같은 장애에도 잃는 것이 없습니다.',
    ].join('\n\n'),
  },
  claims: [
    { type: 'acknowledged', atMs: LEADER_DIES_MS, ...payments0, acks: -1, atLeast: 2, atMost: 2 },
    {
      type: 'traceCount',
      atMs: LEADER_DIES_MS,
      event: 'RecordsConsumed',
      where: { values: 'm2' },
      atLeast: 1,
      atMost: 1,
    },
    {
      type: 'replica',
      atMs: LEADER_DIES_MS,
      ...payments0,
      brokerId: 3,
      role: 'leader',
      highWatermark: 2,
      logEndOffset: 2,
    },
    {
      type: 'replica',
      atMs: LEADER_DIES_MS,
      ...payments0,
      brokerId: 1,
      role: 'follower',
      highWatermark: 1,
      logEndOffset: 2,
    },
    {
      type: 'replica',
      atMs: LEADER_DIES_MS,
      ...payments0,
      brokerId: 2,
      role: 'follower',
      highWatermark: 1,
      logEndOffset: 2,
    },
    {
      type: 'inOrder',
      sinceMs: LEADER_DIES_MS,
      atMs: NEXT_DIES_MS,
      events: [
        { event: 'LeaderElected', where: { ...payments0, leader: 1, leaderEpoch: 1, strategy: 'offline' } },
        { event: 'LogTruncated', where: { ...payments0, brokerId: 2, from: 2, to: 1, reason: 'highWatermark' } },
        { event: 'BecameLeader', where: { ...payments0, brokerId: 1, logEndOffset: 2 } },
      ],
    },
    { type: 'isr', atMs: NEXT_DIES_MS, ...payments0, isr: [1, 2] },
    { type: 'replica', atMs: NEXT_DIES_MS, ...payments0, brokerId: 2, role: 'follower', logEndOffset: 1 },
    { type: 'leader', atMs: BACK_MS, ...payments0, leader: 2, leaderEpoch: 2 },
    { type: 'traceCount', atMs: END_MS, event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
    {
      type: 'traceCount',
      sinceMs: BACK_MS,
      atMs: END_MS,
      event: 'LogTruncated',
      where: { ...payments0, reason: 'highWatermark' },
      atLeast: 2,
      atMost: 2,
    },
    { type: 'recordLost', atMs: END_MS, ...payments0, value: 'm2' },
    { type: 'logEquals', atMs: END_MS, ...payments0, records: ['m1', 'm3'] },
    { type: 'promiseVoided', atMs: END_MS, ...payments0, kind: 'truncation by an older rule' },
    { type: 'isr', atMs: END_MS, ...payments0, isr: [2, 1, 3] },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
