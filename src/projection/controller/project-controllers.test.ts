import { describe, expect, test } from 'vitest';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { projectControllers, type ControllersSnapshot } from './project-controllers.ts';
import { PARTITION_TRANSITIONS, REPLICA_TRANSITIONS } from './controller-view.ts';

describe('the controller view', () => {
  test('shows the current event, the queue and the requests in flight, with incremental counts equal to a full recount', () => {
    const player = newPlayer({
      ...firstLook,
      commands: [
        { atMs: 23_000, command: { type: 'createTopic', topic: 'payments', partitionCount: 4, replicationFactor: 2 } },
        { atMs: 25_000, command: { type: 'killProcess', machine: 'b3' } },
      ],
    });
    let image: ControllersSnapshot | null = null;
    const awaited = new Set<string>();
    const sent = new Set<string>();
    let longest = 0;
    for (let ms = 22_000; ms < 45_000; ms += 50) {
      playUntil(player, ms);
      image = projectControllers(player.world, 'orders-0', image);
      const [view] = image.view;
      const current = view?.current ?? null;
      if (current !== null && current.awaits !== null) awaited.add(`${current.type}: ${current.awaits.operation}`);
      for (const { brokerId, sending } of view?.channels ?? [])
        if (sending !== null) sent.add(`${sending.api} to ${brokerId}`);
      longest = Math.max(longest, view?.queuedCount ?? 0);
      if (ms % 1000 === 0) expect(image.view).toEqual(projectControllers(player.world, 'orders-0', null).view);
    }
    expect([...awaited]).toContain('TopicChange: getChildren /brokers/topics');
    expect([...awaited].some((one) => one.startsWith('BrokerChange: '))).toBe(true);
    expect([...sent].toSorted()).toContain('LeaderAndIsr to 2');
    expect(longest).toBeGreaterThan(0);
    expect(image?.view[0]).toMatchObject({
      isElected: true,
      epoch: 1,
      partitionCounts: { OnlinePartition: 7, OfflinePartition: 0 },
    });
    expect(image?.view[0]?.focus).toEqual({
      key: 'orders-0',
      partition: 'OnlinePartition',
      replicas: [
        { brokerId: 1, state: 'OnlineReplica' },
        { brokerId: 2, state: 'OnlineReplica' },
        { brokerId: 3, state: 'OfflineReplica' },
      ],
    });
    expect(Object.keys(image?.view[0]?.partitionCounts ?? {})).toEqual(Object.keys(PARTITION_TRANSITIONS.states));
    expect(Object.keys(image?.view[0]?.replicaCounts ?? {})).toEqual(Object.keys(REPLICA_TRANSITIONS.states));
    const again = projectControllers(player.world, 'orders-0', image);
    expect(again.view).toBe(image?.view);
  });

  test('shows an isolated former controller next to the one that ZooKeeper names', () => {
    const player = newPlayer(firstLook);
    playUntil(player, 22_000);
    const first = projectControllers(player.world, null, null).view[0]?.brokerId ?? 0;
    for (const to of ['zk1', 'zk2', 'zk3', 'b1', 'b2', 'b3'])
      if (to !== `b${first}`) issueCommandNow(player, { type: 'cutLink', from: `b${first}`, to });
    playUntil(player, 45_000);
    const { view } = projectControllers(player.world, null, null);
    expect(view.toSorted((a, b) => a.epoch - b.epoch).map((one) => [one.brokerId, one.epoch, one.isElected])).toEqual([
      [first, 1, false],
      [expect.any(Number), 2, true],
    ]);
  });
});
