import { describe, expect, test } from 'vitest';
import { fixtureView } from '../../../testing/fixtures/fixture-view.ts';
import type { BrokerView, PartitionView, ReplicaView, View } from '../../../projection/view.ts';
import { en } from '../../i18n/en.ts';
import {
  summarizeRole,
  brokerAppearance,
  consumerMarkers,
  brokerAppearanceInCluster,
  replicaAppearance,
  sessionAppearance,
} from './appearance.ts';

function pick(view: View, brokerId: number): { broker: BrokerView; replica: ReplicaView; partition: PartitionView } {
  const broker = view.brokers.find((row) => row.brokerId === brokerId);
  const replica = broker?.replicas.find((row) => row.key === 'orders-0');
  const partition = view.partitions.find((row) => row.key === 'orders-0');
  if (broker === undefined || replica === undefined || partition === undefined)
    throw new Error('expected orders-0 on every broker of the picture');
  return { broker, replica, partition };
}

const FAILOVER = fixtureView('failover', 0);
const ZOMBIE = fixtureView('zombie', 0);

describe('broker and replica appearance', () => {
  test('shows a killed broker as dead and a running one as live', () => {
    expect(brokerAppearance(pick(FAILOVER, 1).broker, FAILOVER.metadata)).toBe('dead');
    expect(brokerAppearance(pick(FAILOVER, 2).broker, FAILOVER.metadata)).toBe('live');
  });

  test('shows a running leader that is no longer registered in ZooKeeper as a zombie', () => {
    const { broker } = pick(ZOMBIE, 1);
    expect(brokerAppearance(broker, ZOMBIE.metadata)).toBe('zombie');
    expect(brokerAppearance(broker, { ...ZOMBIE.metadata, liveBrokers: [1, 2, 3] })).toBe('live');
    expect(brokerAppearance(broker, { ...ZOMBIE.metadata, known: false })).toBe('live');
    expect(brokerAppearance({ ...broker, replicas: [] }, ZOMBIE.metadata)).toBe('live');
  });

  test('shows a broker as isolated only if it reaches no other broker or no ZooKeeper server', () => {
    const { broker } = pick(FAILOVER, 3);
    const cutFrom = (...peers: string[]): View => ({
      ...FAILOVER,
      links: peers.map((peer) => ({ a: peer, b: 'b3', cut: 'both', slow: false })),
    });
    expect(brokerAppearanceInCluster(broker, cutFrom('b1', 'b2'))).toBe('isolated');
    expect(brokerAppearanceInCluster(broker, cutFrom('zk1', 'zk2', 'zk3'))).toBe('isolated');
    expect(brokerAppearanceInCluster(broker, cutFrom('b1', 'zk1', 'zk2'))).toBe('live');
    expect(brokerAppearanceInCluster({ ...broker, process: 'paused' }, cutFrom('b1', 'b2'))).toBe('paused');
    expect(brokerAppearanceInCluster({ ...broker, process: 'starting', recovering: true }, cutFrom())).toBe(
      'recovering',
    );
  });

  test('distinguishes the leader of the current epoch from a stale leader', () => {
    const two = pick(FAILOVER, 2);
    expect(replicaAppearance(two.replica, two.partition, two.broker, false)).toBe('leader');
    expect(replicaAppearance({ ...two.replica, leaderEpoch: 3 }, two.partition, two.broker, false)).toBe('leader');
    const one = pick(ZOMBIE, 1);
    expect(replicaAppearance(one.replica, one.partition, one.broker, false)).toBe('ghost');
  });

  test("takes a follower's ISR membership from the committed metadata", () => {
    const three = pick(FAILOVER, 3);
    expect(replicaAppearance(three.replica, three.partition, three.broker, false)).toBe('isr');
    expect(replicaAppearance(three.replica, { ...three.partition, isr: [2] }, three.broker, false)).toBe('out');
  });
});

describe("a broker's role summary", () => {
  const believe = (view: View, brokerId: number): ReturnType<typeof summarizeRole> => {
    const { broker, replica, partition } = pick(view, brokerId);
    return summarizeRole(en, {
      broker,
      replica,
      partition,
      metadata: view.metadata,
      appearance: brokerAppearance(broker, view.metadata),
      activity: 'takesWrites',
      isLeaderUnresponsive: false,
    });
  };

  test("distinguishes current metadata, stale metadata and a dead broker's disk state", () => {
    expect(believe(FAILOVER, 2)).toMatchObject({ kind: 'agrees', title: 'Leader', detail: 'takes writes' });
    expect(believe(FAILOVER, 3)).toMatchObject({
      kind: 'stale',
      title: 'Follower (leader: broker 1), epoch 3',
      detail: 'stale: leader is 2, epoch 4',
      shortDetail: 'actual: 2, epoch 4',
    });
    expect(believe(FAILOVER, 1)).toMatchObject({ kind: 'disk', detail: 'diverges at offset 17' });
    expect(believe(ZOMBIE, 1)).toMatchObject({ kind: 'stale', title: 'Leader, epoch 3' });
  });

  test.each([
    [5, '5–7 only in page cache'],
    [7, '7 only in page cache'],
    [8, 'last record: offset 7'],
  ])('describes a dead broker with flushed offset %i as: %s', (flushedOffset, detail) => {
    const picked = pick(FAILOVER, 1);
    const replica = { ...picked.replica, divergedFrom: null, logStartOffset: 0, flushedOffset, logEndOffset: 8 };
    expect(
      summarizeRole(en, {
        ...picked,
        replica,
        metadata: FAILOVER.metadata,
        appearance: 'dead',
        activity: 'takesWrites',
        isLeaderUnresponsive: false,
      }),
    ).toMatchObject({ detail });
  });

  test('reports an empty disk as having no records, not as epoch -1', () => {
    const { broker, replica, partition } = pick(FAILOVER, 1);
    const empty = { ...replica, role: 'none' as const, epochs: [], leaderEpoch: -1 };
    const roleText = summarizeRole(en, {
      broker,
      replica: empty,
      partition,
      metadata: FAILOVER.metadata,
      appearance: 'dead',
      activity: 'takesWrites',
      isLeaderUnresponsive: false,
    });
    expect(roleText).toEqual({
      kind: 'disk',
      title: 'no records stored',
      detail: '',
      short: 'no records stored',
      least: en.stage.roleText.least.empty,
    });
  });

  test('warns without reporting stale metadata when a broker agrees with ZooKeeper but is a zombie or its leader is unresponsive', () => {
    const { partition, ...two } = pick(FAILOVER, 2);
    const input = { ...two, partition, metadata: FAILOVER.metadata };
    expect(
      summarizeRole(en, { ...input, appearance: 'live', activity: 'takesWrites', isLeaderUnresponsive: true }),
    ).toMatchObject({
      kind: 'hollow',
      detail: 'leader is not responding',
    });
    expect(
      summarizeRole(en, { ...input, appearance: 'zombie', activity: 'takesWrites', isLeaderUnresponsive: false }),
    ).toMatchObject({
      kind: 'hollow',
      detail: 'no ZooKeeper session',
    });
  });

  test('names a stale leader and keeps the "on disk" prefix in the short form', () => {
    expect([2, 3].map((id) => believe(FAILOVER, id).short)).toEqual(['Leader', 'leader: broker 1, epoch 3']);
    expect(believe(FAILOVER, 1).short).toMatch(/^on disk: /);
  });

  test("does not report stale metadata while ZooKeeper's state is unknown", () => {
    const blind = { ...ZOMBIE, metadata: { ...ZOMBIE.metadata, known: false } };
    expect(believe(blind, 1).kind).toBe('noMetadata');
  });
});

describe('session lines and consumer positions', () => {
  test('shows a session as healthy, expired or cut off', () => {
    expect(sessionAppearance(pick(FAILOVER, 2).broker, FAILOVER)).toEqual({ whole: true, word: null });
    expect(sessionAppearance(pick(FAILOVER, 1).broker, FAILOVER)).toEqual({ whole: false, word: 'expired' });
    expect(sessionAppearance(pick(ZOMBIE, 1).broker, ZOMBIE)).toEqual({ whole: false, word: 'cutExpired' });
    const stillCounted = { ...FAILOVER, metadata: { ...FAILOVER.metadata, liveBrokers: [1, 2, 3] } };
    expect(sessionAppearance(pick(stillCounted, 1).broker, stillCounted).word).toBe('lost');
    const dark = { ...pick(FAILOVER, 1).broker, process: 'off' } as const;
    expect(
      [0, 5_000_000].map((processSinceUs) => sessionAppearance({ ...dark, processSinceUs }, FAILOVER).word),
    ).toEqual(['none', 'expired']);
  });

  test("marks a consumer's position only on the broker that it fetches from", () => {
    expect(consumerMarkers(FAILOVER, { key: 'orders-0', role: 'leader' }, 2)).toEqual([
      { name: 'C1', at: 16 },
      { name: 'C3', at: 12 },
    ]);
    expect(consumerMarkers(FAILOVER, { key: 'orders-0', role: 'follower' }, 3)).toEqual([]);
  });
});
