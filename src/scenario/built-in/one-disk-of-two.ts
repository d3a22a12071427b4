import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, orderProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { after } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

/**
 * Broker 1, which is notified first, places orders-0 and orders-2 in its first log dir and orders-1 and orders-3 in its
 * second.
 */
const onFirst = { topic: 'orders', partition: 0 } as const;
const onSecond = { topic: 'orders', partition: 1 } as const;

/**
 * A broker with two log dirs loses one disk and continues on the other. Only the partitions on the failed disk move.
 */
export const oneDiskOfTwo: Scenario = builtIn((mode) => ({
  format: 1,
  name: 'one-disk-of-two',
  title: { en: 'One of two disks fails', ko: '디스크 2개 중 1개 장애' },
  seed: 2,
  cluster: threeBrokers({
    brokerConfigs: { 'log.dirs': '/data-1,/data-2' },
    topics: [
      {
        topic: 'orders',
        partitionCount: 4,
        replicationFactor: 3,
        configs: { 'min.insync.replicas': '2' },
        assignment: { 0: [1, 2, 3], 1: [1, 3, 2], 2: [2, 3, 1], 3: [3, 1, 2] },
      },
    ],
    producers: [{ name: 'producer-1', config: orderProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  cues: {
    failure: { event: 'RecordsConsumed', notBeforeMs: 26_000 },
    newTopic: { after: 'failure', event: 'BecameLeader', afterMs: 8000, notBeforeMs: 41_000 },
    repair: { after: 'newTopic', afterMs: 10_000 },
    stop: { after: 'repair', afterMs: 2000 },
    restart: { after: 'stop', event: 'ProcessExited', notBeforeMs: 59_000 },
    end: {
      after: 'restart',
      when: "size(isr('orders-0')) == 3 && size(isr('orders-1')) == 3 && size(isr('orders-2')) == 3 && size(isr('orders-3')) == 3",
      notBeforeMs: 84_000,
    },
  },
  commands: [
    { at: 'failure', command: { type: 'failDisk', machine: 'b1', dir: '/data-2' } },
    { at: 'newTopic', command: { type: 'createTopic', topic: 'later', partitionCount: 1, replicationFactor: 3 } },
    { at: 'repair', command: { type: 'healDisk', machine: 'b1', dir: '/data-2' } },
    { at: 'stop', command: { type: 'stopProcess', machine: 'b1' } },
    { at: 'restart', command: { type: 'start', machine: 'b1' } },
  ],
  ...story({
    summary: {
      en: 'A broker with two log directories loses one and keeps running.',
      ko: '로그 디렉터리가 2개인 브로커가 하나를 잃고도 계속 동작합니다.',
    },
    captions: [
      {
        atMs: 0,
        text: {
          en: 'Each broker has two disks: log.dirs=/data-1,/data-2.',
          ko: '브로커마다 디스크가 2개 있습니다(log.dirs=/data-1,/data-2).',
        },
      },
      {
        at: { event: 'LogDirFailed brokerId=1' },
        text: {
          en: '/data-2 fails on broker 1. The broker takes it offline and notifies the controller.',
          ko: '브로커 1의 /data-2에 장애가 났습니다. 브로커는 이를 오프라인으로 전환하고 컨트롤러에 알립니다.',
        },
      },
      {
        at: { when: "leader('orders-1') == 3 && isr('orders-3') == [3, 2] && now() > 4" },
        pauses: true,
        text: {
          en: 'Only the replicas on that disk are affected: orders-1 has a new leader, and broker 1 is out of sync for orders-1 and orders-3. It is still the leader of orders-0. With one disk, it would have halted.',
          ko: '그 디스크의 복제본만 영향을 받습니다. orders-1의 리더가 바뀌고, 브로커 1은 orders-1과 orders-3의 ISR에서 빠집니다. orders-0의 리더는 그대로입니다. 디스크가 하나였다면 브로커가 중단되었을 것입니다.',
        },
      },
      {
        at: { event: 'TopicCreated topic=later' },
        text: {
          en: 'A new topic is created. Broker 1 stores its replica in /data-1.',
          ko: '새 토픽을 만듭니다. 브로커 1은 그 복제본을 /data-1에 저장합니다.',
        },
      },
      {
        at: { event: 'DiskHealed' },
        text: {
          en: 'The disk is repaired. A broker uses it again only after a restart, so broker 1 is restarted.',
          ko: '디스크가 복구되었습니다. 브로커는 재시작해야 이 디스크를 다시 사용하므로 브로커 1을 재시작합니다.',
        },
      },
      {
        at: {
          after: 'restart',
          when: "size(isr('orders-0')) == 3 && size(isr('orders-1')) == 3 && size(isr('orders-2')) == 3 && size(isr('orders-3')) == 3 && size(isr('later-0')) == 3",
        },
        text: {
          en: 'Broker 1 has caught up, and all its replicas are in sync again.',
          ko: '브로커 1이 리더를 따라잡아 모든 복제본이 다시 동기화되었습니다.',
        },
      },
    ],
  }),
  claims: [
    { type: 'leader', at: 'failure', ...onSecond, leader: 1, leaderEpoch: 0 },
    { type: 'isr', at: 'failure', ...onSecond, isr: [1, 3, 2] },
    {
      type: 'inOrder',
      since: 'failure',
      at: 'newTopic',
      events: [
        { event: 'LogDirFailed', where: { brokerId: 1, dir: '/data-2', error: 'EIO' } },
        ...(mode === 'kraft' ? [] : [{ event: 'LogDirFailureHandled', where: { brokerIds: [1] } }]),
        { event: 'LeaderElected', where: { ...onSecond, leader: 3, strategy: 'offline' } },
        { event: 'BecameLeader', where: { ...onSecond, brokerId: 3 } },
      ],
    },
    { type: 'process', at: 'newTopic', machine: 'b1', is: 'running' },
    { type: 'liveBrokers', at: 'newTopic', brokerIds: [1, 2, 3] },
    { type: 'isr', at: 'newTopic', ...onSecond, isr: [3, 2] },
    { type: 'isr', at: 'newTopic', topic: 'orders', partition: 3, isr: [3, 2] },
    { type: 'leader', at: 'newTopic', ...onFirst, leader: 1, leaderEpoch: 0 },
    { type: 'isr', at: 'newTopic', ...onFirst, isr: [1, 2, 3] },
    { type: 'acknowledged', since: after('failure', 2000), at: 'newTopic', ...onFirst, acks: -1, atLeast: 3 },
    { type: 'acknowledged', since: after('failure', 2000), at: 'newTopic', ...onSecond, acks: -1, atLeast: 2 },
    { type: 'isr', at: 'repair', topic: 'later', partition: 0, isr: [1, 2, 3], anyOrder: true },
    { type: 'isr', at: 'stop', ...onSecond, isr: [3, 2] },
    { type: 'isr', at: 'end', ...onSecond, isr: [3, 2, 1], anyOrder: true },
    { type: 'traceCount', at: 'end', event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', at: 'end', ...onFirst },
    { type: 'logsAgree', at: 'end', ...onSecond },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));
