import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../format/building-blocks.ts';
import type { Cued } from '../format/cue.ts';
import { builtIn } from './built-in.ts';

/** A healthy cluster without faults. */
export const firstLook: Scenario = builtIn((mode) => ({
  format: 1,
  name: 'first-look',
  title: { en: 'A first look', ko: '둘러보기' },
  seed: 1,
  cluster: threeBrokers({
    topics: [ordersTopic(3)],
    producers: [{ name: 'producer-1', config: orderProducer(4) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  cues: {
    serving: { event: 'RecordsConsumed', notBeforeMs: 20_000 },
    end: { after: 'serving', afterMs: 20_000 },
  },
  commands: [],
  text: {
    en: [
      'Three brokers store the topic "orders": three partitions, each replicated on all three brokers. One replica is the leader; the others fetch from it.',
      'The producer waits until every in-sync replica has a record (acks=all). Records below the high watermark are committed, and consumers can read only those.',
      'Watch one record: sent, appended by the leader, fetched by the followers, committed, read. Then break something.',
    ].join('\n\n'),
    ko: [
      '브로커 세 대가 토픽 "orders"를 맡고 있습니다. 파티션은 셋이고, 각 파티션은 세 브로커 모두에 복제됩니다. 복제본 하나가 리더이고 나머지는 리더에게서 가져갑니다.',
      '프로듀서는 동기화된 모든 복제본(ISR)이 레코드를 받을 때까지 기다립니다(acks=all). 하이워터마크 아래는 커밋된 레코드이고, 그것만 읽을 수 있습니다.',
      '레코드 하나를 따라가 보세요. 보내지고, 리더가 덧붙이고, 팔로워가 가져가고, 커밋되고, 읽힙니다. 그다음에는 무언가를 깨뜨려 보세요.',
    ].join('\n\n'),
  },
  claims: [
    { type: 'leader', at: 'serving', topic: 'orders', partition: 0, leader: 1, leaderEpoch: 0 },
    { type: 'leader', at: 'serving', topic: 'orders', partition: 1, leader: 2, leaderEpoch: 0 },
    { type: 'leader', at: 'serving', topic: 'orders', partition: 2, leader: 3, leaderEpoch: 0 },
    { type: 'isr', at: 'end', topic: 'orders', partition: 0, isr: [1, 2, 3] },
    { type: 'isr', at: 'end', topic: 'orders', partition: 1, isr: [2, 3, 1] },
    { type: 'isr', at: 'end', topic: 'orders', partition: 2, isr: [3, 1, 2] },
    { type: 'liveBrokers', at: 'end', brokerIds: [1, 2, 3] },
    { type: 'zooKeeperQuorum', at: 'end', holds: true },
    { type: 'controller', at: 'end', ...(mode === 'kraft' ? { epochAtLeast: 1 } : { epoch: 1 }) },
    recordPath({ follower: 2 }),
    recordPath({ follower: 3 }),
    { type: 'acknowledged', at: 'end', topic: 'orders', acks: -1, atLeast: 40 },
    { type: 'highWatermark', at: 'end', topic: 'orders', partition: 0, atLeast: 10 },
    { type: 'consumed', at: 'end', client: 'consumer-1', topic: 'orders', partition: 0, atLeast: 10 },
    { type: 'consumed', at: 'end', client: 'consumer-1', topic: 'orders', partition: 1, atLeast: 10 },
    { type: 'consumed', at: 'end', client: 'consumer-1', topic: 'orders', partition: 2, atLeast: 10 },
    { type: 'logsAgree', at: 'end', topic: 'orders', partition: 0 },
    { type: 'logsAgree', at: 'end', topic: 'orders', partition: 1 },
    { type: 'logsAgree', at: 'end', topic: 'orders', partition: 2 },
    { type: 'traceCount', at: 'end', event: 'LeaderElected', atLeast: 3, atMost: 3 },
    { type: 'traceCount', at: 'end', event: 'IsrChanged', atMost: 0 },
    { type: 'traceCount', at: 'end', event: 'LogTruncated', atMost: 0 },
    { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
    { type: 'noAcknowledgedRecordLost', at: 'end' },
    { type: 'invariantsHold', at: 'end' },
  ],
  until: 'end',
}));

/**
 * Claims that the first record of orders-0 is appended, fetched by a follower, committed and acknowledged, and consumed
 * only after the commit.
 */
function recordPath(by: { readonly follower: 2 | 3 }): Cued<Claim> {
  const first = { topic: 'orders', partition: 0, baseOffset: 0 };
  return {
    type: 'inOrder',
    at: 'end',
    events: [
      { event: 'RecordsAppended', where: { ...first, brokerId: 1, role: 'leader' } },
      { event: 'RecordsAppended', where: { ...first, brokerId: by.follower, role: 'follower' } },
      {
        event: 'HighWatermarkAdvanced',
        where: { topic: 'orders', partition: 0, brokerId: 1, role: 'leader', previous: 0 },
      },
      by.follower === 2
        ? { event: 'RecordsAcknowledged', where: { ...first, client: 'producer-1', acks: -1 } }
        : { event: 'RecordsConsumed', where: { ...first, client: 'consumer-1' } },
    ],
  };
}
