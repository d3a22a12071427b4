import { describe, expect, test } from 'vitest';
import { fixtureView } from '../../testing/fixtures/fixture-view.ts';
import type { PartitionView, ReplicaView, View } from '../view.ts';
import { plainText } from '../narration/sentence.ts';
import { formatFact } from './format-why.ts';
import { highWatermarkFacts } from './high-watermark-facts.ts';
import { servers } from '../../testing/servers.ts';

const VIEW = fixtureView('failover', 0);
const PARTITION = VIEW.partitions.find((partition) => partition.key === 'orders-0') as PartitionView;

function leading(view: View, change: Partial<ReplicaView>): View {
  return {
    ...view,
    brokers: view.brokers.map((broker) => ({
      ...broker,
      replicas: broker.replicas.map((replica) =>
        broker.brokerId === PARTITION.leader && replica.key === PARTITION.key ? { ...replica, ...change } : replica,
      ),
    })),
  };
}

function factTexts(view: View, partition: PartitionView, language: 'en' | 'ko' = 'en'): readonly string[] {
  return highWatermarkFacts(view, partition).map((fact) => plainText(formatFact(servers, language, fact)));
}

describe('high watermark facts', () => {
  test('report the lowest log end offset and the follower that has not fetched', () => {
    expect(factTexts(VIEW, PARTITION)).toEqual([
      'The high watermark is the lowest log end offset in the ISR {2, 3}, as known to the leader: 16.',
      'Broker 3 has not fetched from broker 2 in leader epoch 4 yet.',
    ]);
    expect(factTexts(VIEW, PARTITION, 'ko')[1]).toBe(
      '브로커 3은 리더 에포크 4에서 아직 브로커 2에 Fetch 요청을 보내지 않았습니다.',
    );
  });

  test("use the leader's ISR, not a newer one in ZooKeeper", () => {
    expect(highWatermarkFacts(VIEW, { ...PARTITION, isr: [2] })[0]).toMatchObject({
      type: 'lowestLogEnd',
      isr: [2, 3],
    });
  });

  test('cover a lagging follower, a caught-up ISR and an ISR below the minimum', () => {
    const behind = leading(VIEW, { followers: [{ brokerId: 3, logEndOffset: 17 }] });
    expect(factTexts(behind, PARTITION).at(-1)).toBe(
      'Broker 3 last fetched from offset 17; the leader’s log end offset is 20.',
    );
    expect(highWatermarkFacts(leading(VIEW, { highWatermark: 20 }), PARTITION)).toEqual([
      { type: 'allCaughtUp', offset: 20 },
    ]);
    expect(highWatermarkFacts(leading(VIEW, { isr: [2] }), { ...PARTITION, isr: [2] })).toEqual([
      { type: 'underMinIsr', count: 1, minIsr: 2 },
    ]);
  });

  test('cap min.insync.replicas at the number of replicas that the leader knows', () => {
    const strict: View = {
      ...VIEW,
      topics: VIEW.topics.map((topic) => ({ ...topic, configs: { 'min.insync.replicas': '4' } })),
    };
    const followers = [1, 3].map((brokerId) => ({ brokerId, logEndOffset: 20 }));
    const two = leading(strict, { followers });
    expect(factTexts(two, PARTITION)).toEqual([
      'Only 2 of 3 replicas are in sync, but min.insync.replicas=4 requires all of them.',
    ]);
    expect(factTexts(two, PARTITION, 'ko')).toEqual([
      '복제본 3개 중 2개만 동기화되어 있는데, min.insync.replicas가 4이므로 모두 필요합니다.',
    ]);
    const all = leading(strict, { followers, isr: [1, 2, 3], highWatermark: 20 });
    expect(highWatermarkFacts(all, { ...PARTITION, replicas: [1, 2, 3, 4] })).toEqual([
      { type: 'allCaughtUp', offset: 20 },
    ]);
  });

  test('cover no leader, a dead leader and a leader that has not been notified', () => {
    expect(highWatermarkFacts(VIEW, { ...PARTITION, leader: -1, isr: [1] })).toEqual([{ type: 'noLeader', isr: [1] }]);
    expect(factTexts(VIEW, { ...PARTITION, leader: -1 })).toEqual([
      'An eligible replica is running, but the controller has not elected it yet.',
    ]);
    expect(highWatermarkFacts(VIEW, { ...PARTITION, leader: 1 })).toEqual([{ type: 'leaderDown', leader: 1 }]);
    expect(highWatermarkFacts(VIEW, { ...PARTITION, leader: 3 })).toEqual([
      { type: 'leaderNotNotified', leader: 3, leaderEpoch: 4 },
    ]);
  });
});
