import { describe, expect, test } from 'vitest';
import { fixtureView } from '../../../testing/fixtures/fixture-view.ts';
import type { BrokerView, PartitionView, ReplicaView, View } from '../../../projection/view.ts';
import { brokerAppearance, brokerAppearanceInCluster, replicaAppearance } from './appearance.ts';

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
