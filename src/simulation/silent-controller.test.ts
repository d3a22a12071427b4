import { expect, test } from 'vitest';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { nowMs, sessionTimeoutMs } from './fault-schedule.ts';
import { replicatedCluster } from './replicated-cluster.test-support.ts';

test('brokers find the successor of a silent controller before their sessions expire', () => {
  const run = replicatedCluster({});
  const { world } = run.player;
  for (let round = 0; round < 12; round++) {
    const host = `c${clusterImage(world).controller}`;
    run.each('powerOff', host);
    run.next('ControllerActivated');
    const expiryMs = nowMs(world) + sessionTimeoutMs(world);
    run.until(() => nowMs(world) > expiryMs);
    run.each('start', host);
    run.next('MetadataReplayed', { host });
  }
  expect(run.earlier('BrokerSessionExpired')).toEqual([]);
});

test('a broker that knows no leader does not wait for a silent controller twice in a row', () => {
  const run = replicatedCluster({});
  const { world } = run.player;
  const timeoutMs = Number(world.profile.brokerConfigs['controller.quorum.request.timeout.ms']);
  run.each('powerOff', clusterImage(world).controller === 101 ? 'c102' : 'c101');
  const timeoutCounts = Array.from({ length: 30 }, () => {
    run.issue({ type: 'replaceDisk', machine: 'b3' });
    run.next('DiskReplaced');
    run.each('start', 'b3');
    const startMs = nowMs(world);
    run.next('RaftRoleChanged', { nodeId: 3, role: 'Follower' });
    return Math.floor((nowMs(world) - startMs) / timeoutMs);
  });
  expect(Math.max(...timeoutCounts)).toBe(1);
});
