import { expect, test } from 'vitest';
import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { defaultCluster } from '../built-in/default-cluster.ts';
import { validateClaims } from '../format/validate-claims.ts';
import { describeClaim } from './describe-claim.ts';

test('claims about the controller name the KRaft quorum and its nodes', () => {
  const atMs = 20_000;
  const claims: Claim[] = [
    { type: 'controller', atMs, brokerId: 101 },
    { type: 'activeControllers', atMs, count: 1, brokerId: 101 },
    { type: 'liveBrokers', atMs, brokerIds: [1, 2, 3] },
    { type: 'zooKeeperQuorum', atMs, holds: true, leader: 101 },
  ];
  const cluster = { ...defaultCluster.cluster, mode: 'kraft', controllers: [{ nodeId: 101 }] } as const;
  const scenario: Scenario = { ...defaultCluster, cluster, claims, untilMs: atMs };
  expect(validateClaims(scenario)).toBeNull();
  expect(playScenario(scenario).claims.map(({ verdict }) => verdict?.holds)).toEqual([true, true, true, true]);
  expect(claims.map((claim) => describeClaim(claim, 'kraft').en)).toEqual([
    'At 20 s, node 101 is the controller.',
    'At 20 s, 1 node acts as the controller, including node 101 (ActiveControllerCount).',
    'At 20 s, the unfenced brokers are 1, 2, 3.',
    'At 20 s, node 101 is the leader of the controller quorum.',
  ]);
});
