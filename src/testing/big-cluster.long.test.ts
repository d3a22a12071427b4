import { expect, test } from 'vitest';
import { issueCommandNow } from '../runtime/in-process/player.ts';
import { newBigCluster, playFor, REPLICATION_FACTOR, SMALL_SIZE, STARTUP_MS, FULL_SIZE } from './big-cluster.ts';

/** `npm run test:scale` uses the full size. */
const SIZE = import.meta.env.MODE === 'scale' ? FULL_SIZE : SMALL_SIZE;
const PARTITIONS = SIZE.topics * SIZE.partitionsPerTopic;
/** The six-second session expires on a tick, and then leaders are elected for all of the broker's partitions. */
const MISSED_MS = 12_000;

test.for(['zookeeper', 'kraft'] as const)(
  `%s: ${SIZE.brokers} brokers and ${PARTITIONS} partitions start, accept records, and survive a broker failure and a controller failure`,
  { timeout: 1_200_000 },
  (mode) => {
    const cluster = newBigCluster(SIZE, mode);
    const { counts, player } = cluster;
    const others = (brokerIds: readonly number[]): number[] =>
      Array.from({ length: SIZE.brokers }, (_, i) => i + 1).filter((id) => !brokerIds.includes(id));

    const first = playFor(cluster, STARTUP_MS);
    expect(first.metadata.liveBrokers).toEqual(others([]));
    expect(first.partitions).toHaveLength(PARTITIONS);
    expect(
      first.partitions.filter((part) => part.isr.length !== REPLICATION_FACTOR || part.leader !== part.replicas[0]),
    ).toEqual([]);
    expect(new Set(first.partitions.map((part) => part.leader)).size).toBe(SIZE.brokers);
    expect(counts.acknowledged).toBeGreaterThan(50);
    expect(counts.consumed).toBeGreaterThan(0);

    const controller = first.metadata.controller ?? 0;
    const victim = others([controller])[0] ?? 0;
    const led = first.partitions.filter((part) => part.leader === victim);
    issueCommandNow(player, { type: 'killProcess', machine: `b${victim}` });
    issueCommandNow(player, {
      type: 'createTopic',
      topic: 'late',
      partitionCount: SIZE.brokers,
      replicationFactor: REPLICATION_FACTOR,
    });
    const second = playFor(cluster, MISSED_MS);
    expect(led.length).toBeGreaterThan(0);
    expect(second.metadata.liveBrokers).toEqual(others([victim]));
    expect(second.partitions).toHaveLength(PARTITIONS + SIZE.brokers);
    expect(
      second.partitions.filter((part) => part.leader === null || part.leader < 0 || part.isr.includes(victim)),
    ).toEqual([]);

    const before = counts.acknowledged;
    issueCommandNow(player, { type: 'killProcess', machine: `${mode === 'kraft' ? 'c' : 'b'}${controller}` });
    const third = playFor(cluster, MISSED_MS);
    expect(third.metadata.controller).not.toBeOneOf([null, controller]);
    // A quorum uses up an epoch with each split vote.
    if (mode === 'kraft') expect(third.metadata.controllerEpoch).toBeGreaterThan(first.metadata.controllerEpoch ?? 0);
    else expect(third.metadata.controllerEpoch).toBe(2);
    expect(third.metadata).toMatchObject({ liveBrokers: others([victim, controller]) });
    expect(
      third.partitions.filter((part) => part.leader === null || part.leader < 0 || part.isr.includes(controller)),
    ).toEqual([]);
    expect(counts.acknowledged).toBeGreaterThan(before + 100);
    expect(third.violations).toBe(0);
  },
);
