import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, manualProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after, type Cue, type Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

const orders0 = { topic: 'orders', partition: 0 } as const;

function send(at: Cue, partition: number, value: string): Cued<TimedCommand> {
  return { at, command: { type: 'produce', client: 'producer-1', topic: 'orders', partition, key: null, value } };
}

/**
 * Two of three ZooKeeper servers are down, so data still flows but metadata cannot change. This is the recorded
 * timeline of the same name with `classroom` timing.
 */
export const zookeeperMajority: Scenario = builtIn(
  () => ({
    format: 1,
    name: 'zookeeper-majority',
    title: { en: 'Losing ZooKeeper quorum', ko: '주키퍼 쿼럼 상실' },
    seed: 4,
    cluster: threeBrokers({
      topics: [ordersTopic(2)],
      producers: [{ name: 'producer-1', config: manualProducer('orders', { acks: 'all' }) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    cues: {
      ready: { event: 'BecameFollower', afterMs: 3000, notBeforeMs: 24_000 },
      quorumLost: { after: 'ready', when: "acknowledged('producer-1') == 2", notBeforeMs: 30_000 },
      kill: { after: 'quorumLost', event: 'RecordsConsumed values=while-no-quorum', notBeforeMs: 42_000 },
      serversStart: { after: 'kill', afterMs: 22_000 },
      recovered: { after: 'serversStart', event: 'BecameLeader partition=0 brokerId=2', notBeforeMs: 87_000 },
      restart: { after: 'recovered', afterMs: 5000 },
      end: { after: 'restart', when: "size(isr('orders-0')) == 3 && size(isr('orders-1')) == 3", notBeforeMs: 117_000 },
    },
    commands: [
      send('ready', 0, 'a0'),
      send({ afterMs: 500 }, 1, 'a0'),
      { at: 'quorumLost', command: { type: 'killProcess', machine: 'zk1' } },
      { at: 'quorumLost', command: { type: 'killProcess', machine: 'zk2' } },
      send(after('quorumLost', 4000), 0, 'while-no-quorum'),
      { at: 'kill', command: { type: 'killProcess', machine: 'b1' } },
      { at: 'serversStart', command: { type: 'start', machine: 'zk1' } },
      { at: 'serversStart', command: { type: 'start', machine: 'zk2' } },
      send('recovered', 0, 'after-quorum'),
      { at: 'restart', command: { type: 'start', machine: 'b1' } },
    ],
    ...story({
      summary: {
        en: 'Without a quorum, records still flow, but no leader can be elected.',
        ko: '쿼럼이 없어도 레코드는 계속 처리되지만 리더는 선출할 수 없습니다.',
      },
      captions: [
        {
          atMs: 0,
          text: {
            en: 'Three ZooKeeper servers store the cluster’s metadata. They need a quorum: a majority of two.',
            ko: '주키퍼 서버 3대가 클러스터의 메타데이터를 저장합니다. 동작하려면 과반수인 2대, 즉 쿼럼이 필요합니다.',
          },
        },
        {
          at: { event: 'ZooKeeperQuorumLost' },
          text: {
            en: 'Two servers are killed. The third has no quorum and stops serving brokers.',
            ko: '서버 2대가 강제 종료되었습니다. 남은 1대는 쿼럼이 없어 브로커의 요청을 처리하지 않습니다.',
          },
        },
        {
          at: { event: 'RecordsConsumed values=while-no-quorum' },
          text: {
            en: 'A record is still committed and read, because brokers do not contact ZooKeeper for each record.',
            ko: '브로커는 레코드마다 주키퍼에 접속하지 않으므로, 레코드는 여전히 커밋되고 읽힙니다.',
          },
        },
        {
          at: { event: 'ProcessKilled host=b1' },
          pauses: true,
          text: {
            en: 'Broker 1, the leader of orders-0, is killed too. Without a quorum its session cannot expire and no leader can be elected, so orders-0 stays unavailable.',
            ko: 'orders-0의 리더인 브로커 1도 강제 종료되었습니다. 쿼럼이 없으면 세션이 만료되지도, 리더가 선출되지도 않으므로 orders-0은 계속 사용 불가 상태입니다.',
          },
        },
        {
          at: { event: 'ZooKeeperLeaderEstablished' },
          text: {
            en: 'The two servers have restarted, and the quorum is restored. Broker 1’s session can now expire.',
            ko: '서버 2대가 재시작해 쿼럼이 복구되었습니다. 이제 브로커 1의 세션이 만료될 수 있습니다.',
          },
        },
        {
          at: { event: 'LeaderElected partition=0 leader=2' },
          text: {
            en: 'The controller elects broker 2 as the leader. No acknowledged record is lost.',
            ko: '컨트롤러가 브로커 2를 리더로 선출합니다. ack를 받은 레코드는 유실되지 않았습니다.',
          },
        },
      ],
    }),
    claims: [
      { type: 'zooKeeperQuorum', at: 'quorumLost', holds: true },
      { type: 'zooKeeperQuorum', at: after('quorumLost', 4000), holds: false },
      // Records are still acknowledged.
      {
        type: 'traceCount',
        since: after('quorumLost', 4000),
        at: 'kill',
        event: 'RecordsAcknowledged',
        where: { ...orders0, acks: -1, values: 'while-no-quorum' },
        atLeast: 1,
        atMost: 1,
      },
      { type: 'consumed', at: 'kill', ...orders0, client: 'consumer-1', atLeast: 2, atMost: 2 },
      // The leader is dead, but no election happens and ZooKeeper's state is unchanged.
      { type: 'zooKeeperQuorum', at: 'serversStart', holds: false },
      { type: 'process', at: 'serversStart', machine: 'b1', is: 'killed' },
      { type: 'leader', at: 'serversStart', ...orders0, leader: 1, leaderEpoch: 0 },
      { type: 'isr', at: 'serversStart', ...orders0, isr: [1, 2, 3] },
      { type: 'liveBrokers', at: 'serversStart', brokerIds: [1, 2, 3] },
      {
        type: 'traceCount',
        since: after('quorumLost', 1000),
        at: 'serversStart',
        event: 'ZooKeeperSessionClosed',
        atMost: 0,
      },
      {
        type: 'traceCount',
        since: after('quorumLost', 1000),
        at: 'serversStart',
        event: 'ZooKeeperTransactionApplied',
        atMost: 0,
      },
      { type: 'traceCount', since: after('quorumLost', 1000), at: 'serversStart', event: 'LeaderElected', atMost: 0 },
      {
        type: 'traceCount',
        since: after('quorumLost', 1000),
        at: 'serversStart',
        event: 'ControllerElected',
        atMost: 0,
      },
      {
        type: 'inOrder',
        since: 'quorumLost',
        at: 'recovered',
        events: [
          { event: 'ZooKeeperQuorumLost' },
          { event: 'ProcessKilled', where: { host: 'b1' } },
          { event: 'ZooKeeperLeaderEstablished' },
          { event: 'ZooKeeperSessionClosed', where: { expired: true, ephemerals: '/brokers/ids/1' } },
          { event: 'LeaderElected', where: { ...orders0, leader: 2, strategy: 'offline' } },
        ],
      },
      { type: 'zooKeeperQuorum', at: 'recovered', holds: true },
      { type: 'leader', at: 'recovered', ...orders0, leader: 2 },
      { type: 'isr', at: 'recovered', ...orders0, isr: [2, 3] },
      { type: 'liveBrokers', at: 'recovered', brokerIds: [2, 3] },
      { type: 'isr', at: 'end', ...orders0, isr: [2, 3, 1] },
      { type: 'isr', at: 'end', topic: 'orders', partition: 1, isr: [2, 3, 1] },
      { type: 'logEquals', at: 'end', ...orders0, records: ['a0', 'while-no-quorum', 'after-quorum'] },
      { type: 'logsAgree', at: 'end', topic: 'orders', partition: 1 },
      { type: 'noAcknowledgedRecordLost', at: 'end' },
      { type: 'invariantsHold', at: 'end' },
    ],
    until: 'end',
  }),
  'ZooKeeper only',
);
