import { expect, test } from 'vitest';
import { fixtureView } from './fixture-view.ts';

const SCENES = [
  'failover',
  'zombie',
  'many',
  'cluster:brokers=1,replicas=1,consumers=3',
  'cluster:brokers=6,replicas=9,states=1,consumers=3',
  'cluster:brokers=12,replicas=200',
] as const;

test.each(SCENES)('no consumer has read past the high watermark of its leader: %s', (scene) => {
  for (const elapsedUs of [0, 10_000_000]) {
    const { consumers, brokers } = fixtureView(scene, elapsedUs);
    const positions = consumers.flatMap((consumer) => consumer.positions);
    expect(positions).not.toEqual([]);
    for (const { key, leader, position } of positions) {
      const replica = brokers.find(({ brokerId }) => brokerId === leader)?.replicas.find((row) => row.key === key);
      expect(replica?.role).toBe('leader');
      expect(position).toBeLessThanOrEqual(replica?.highWatermark ?? -1);
    }
  }
});
