import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, steadyProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';

const FAILED_MS = 26_000;
const NEW_TOPIC_MS = 41_000;
const HEALED_MS = 51_000;
const STOPPED_MS = 53_000;
const END_MS = 84_000;

/**
 * Broker 1, which is notified first, places orders-0 and orders-2 in its first log dir and orders-1 and orders-3 in its
 * second.
 */
const onFirst = { topic: 'orders', partition: 0 } as const;
const onSecond = { topic: 'orders', partition: 1 } as const;

/**
 * A broker with two log dirs loses one disk and continues on the other. Only the partitions on the failed disk move.
 */
export const oneDiskOfTwo: Scenario = {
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
    producers: [{ name: 'producer-1', config: steadyProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  commands: [
    { atMs: FAILED_MS, command: { type: 'failDisk', machine: 'b1', dir: '/data-2' } },
    { atMs: NEW_TOPIC_MS, command: { type: 'createTopic', topic: 'later', partitionCount: 1, replicationFactor: 3 } },
    { atMs: HEALED_MS, command: { type: 'healDisk', machine: 'b1', dir: '/data-2' } },
    { atMs: STOPPED_MS, command: { type: 'stopProcess', machine: 'b1' } },
    { atMs: STOPPED_MS + 6000, command: { type: 'start', machine: 'b1' } },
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
        atMs: 26_200,
        text: {
          en: '/data-2 fails on broker 1. The broker takes it offline and notifies the controller.',
          ko: '브로커 1의 /data-2에 장애가 났습니다. 브로커는 이를 오프라인으로 전환하고 컨트롤러에 알립니다.',
        },
      },
      {
        atMs: 31_000,
        pauses: true,
        text: {
          en: 'Only the replicas on that disk are affected: orders-1 has a new leader, and broker 1 is out of sync for orders-1 and orders-3. It is still the leader of orders-0. With one disk, it would have halted.',
          ko: '그 디스크의 복제본만 영향을 받습니다. orders-1의 리더가 바뀌고, 브로커 1은 orders-1과 orders-3의 ISR에서 빠집니다. orders-0의 리더는 그대로입니다. 디스크가 하나였다면 브로커가 중단되었을 것입니다.',
        },
      },
      {
        atMs: 44_000,
        text: {
          en: 'A new topic is created. Broker 1 stores its replica in /data-1.',
          ko: '새 토픽을 만듭니다. 브로커 1은 그 복제본을 /data-1에 저장합니다.',
        },
      },
      {
        atMs: 51_100,
        text: {
          en: 'The disk is repaired. A broker uses it again only after a restart, so broker 1 is restarted.',
          ko: '디스크가 복구되었습니다. 브로커는 재시작해야 이 디스크를 다시 사용하므로 브로커 1을 재시작합니다.',
        },
      },
      {
        atMs: 73_000,
        text: {
          en: 'Broker 1 has caught up, and all its replicas are in sync again.',
          ko: '브로커 1이 리더를 따라잡아 모든 복제본이 다시 동기화되었습니다.',
        },
      },
    ],
  }),
  claims: [
    { type: 'leader', atMs: FAILED_MS, ...onSecond, leader: 1, leaderEpoch: 0 },
    { type: 'isr', atMs: FAILED_MS, ...onSecond, isr: [1, 3, 2] },
    {
      type: 'inOrder',
      sinceMs: FAILED_MS,
      atMs: NEW_TOPIC_MS,
      events: [
        { event: 'LogDirFailed', where: { brokerId: 1, dir: '/data-2', error: 'EIO' } },
        { event: 'LogDirFailureHandled', where: { brokerIds: [1] } },
        { event: 'LeaderElected', where: { ...onSecond, leader: 3, strategy: 'offline' } },
        { event: 'BecameLeader', where: { ...onSecond, brokerId: 3 } },
      ],
    },
    { type: 'process', atMs: NEW_TOPIC_MS, machine: 'b1', is: 'running' },
    { type: 'liveBrokers', atMs: NEW_TOPIC_MS, brokerIds: [1, 2, 3] },
    { type: 'isr', atMs: NEW_TOPIC_MS, ...onSecond, isr: [3, 2] },
    { type: 'isr', atMs: NEW_TOPIC_MS, topic: 'orders', partition: 3, isr: [3, 2] },
    { type: 'leader', atMs: NEW_TOPIC_MS, ...onFirst, leader: 1, leaderEpoch: 0 },
    { type: 'isr', atMs: NEW_TOPIC_MS, ...onFirst, isr: [1, 2, 3] },
    { type: 'acknowledged', sinceMs: FAILED_MS + 2000, atMs: NEW_TOPIC_MS, ...onFirst, acks: -1, atLeast: 3 },
    { type: 'acknowledged', sinceMs: FAILED_MS + 2000, atMs: NEW_TOPIC_MS, ...onSecond, acks: -1, atLeast: 2 },
    { type: 'replica', atMs: HEALED_MS, topic: 'later', partition: 0, brokerId: 1, role: 'follower' },
    { type: 'isr', atMs: STOPPED_MS, ...onSecond, isr: [3, 2] },
    { type: 'isr', atMs: END_MS, ...onSecond, isr: [3, 2, 1] },
    { type: 'traceCount', atMs: END_MS, event: 'LeaderElected', where: { strategy: 'unclean' }, atMost: 0 },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', atMs: END_MS, ...onFirst },
    { type: 'logsAgree', atMs: END_MS, ...onSecond },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
