import {
  CITY_KEYS,
  groupMemberOf,
  QUICK_METADATA,
  controllerFirst,
  ordersTopic,
  threeBrokers,
} from '../format/building-blocks.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { builtIn } from './built-in.ts';

const orders0 = { topic: 'orders', partition: 0 } as const;

/**
 * The cluster of a first visit. The leader is not the controller, so killing the leader shows one failover instead of
 * two at once.
 */
export const defaultCluster: Scenario = builtIn((mode) => ({
  format: 1,
  name: 'default-cluster',
  title: { en: 'Default cluster', ko: '기본 클러스터' },
  seed: 1,
  cluster: threeBrokers({
    brokers: controllerFirst(3, 1, 2),
    topics: [ordersTopic(1)],
    producers: [
      {
        name: 'producer-1',
        config: {
          configs: { acks: 'all', ...QUICK_METADATA },
          topic: 'orders',
          recordsPerSecond: 1,
          ...CITY_KEYS,
          valueBytes: 0,
          valueLabel: 'order',
        },
      },
    ],
    consumers: [{ name: 'consumer-1', config: groupMemberOf('orders', 'billing') }],
  }),
  cues: {
    caughtUp: { when: "position('consumer-1', 'orders-0') >= 8", notBeforeMs: 33_000 },
    end: { after: 'caughtUp', afterMs: 7000 },
  },
  commands: [],
  text: {
    en: [
      'Three brokers store the topic "orders". Its one partition has a replica on each broker: broker 1 is the leader, and the followers fetch from it.',
      'Send a message and watch it being replicated, committed and read. Then kill the leader.',
    ].join('\n\n'),
    ko: [
      '브로커 세 대가 토픽 "orders"를 저장합니다. 파티션은 하나이고 브로커마다 복제본이 있습니다. 브로커 1이 리더이고, 팔로워는 리더에게서 레코드를 가져갑니다.',
      '메시지를 보내고 복제, 커밋, 읽기까지 따라가 보세요. 그다음 리더를 강제 종료해 보세요.',
    ].join('\n\n'),
  },
  claims: [
    { type: 'leader', at: 'end', ...orders0, leader: 1, leaderEpoch: 0 },
    { type: 'controller', at: 'end', ...(mode === 'kraft' ? { epochAtLeast: 1 } : { brokerId: 3, epoch: 1 }) },
    { type: 'isr', at: 'end', ...orders0, isr: [1, 2, 3] },
    { type: 'consumed', at: 'end', client: 'consumer-1', ...orders0, atLeast: 10 },
    { type: 'liveBrokers', at: 'end', brokerIds: [1, 2, 3] },
    { type: 'zooKeeperQuorum', at: 'end', holds: true },
    { type: 'acknowledged', at: 'end', topic: 'orders', acks: -1, atLeast: 10 },
    { type: 'highWatermark', at: 'end', ...orders0, atLeast: 10 },
    { type: 'traceCount', at: 'end', event: 'GroupAssigned', atLeast: 1, atMost: 1 },
    { type: 'traceCount', at: 'end', event: 'IsrChanged', where: orders0, atMost: 0 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  open: 'caughtUp',
  until: 'end',
}));
