import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { membersOf, protocolMetadata } from '../../engine/broker/groups/group.ts';
import { violationsOf } from '../../engine/invariants/checker.ts';
import { required } from '../../engine/kernel/assert.ts';
import { storedVersion } from '../../engine/protocol/stored-record.ts';
import { serveCluster, type ServedCluster } from '../cluster.ts';
import { CHAOS_CLIENT_ID } from './coordinator-client.ts';
import { ownersOf, snapshotGroup, type GroupSnapshot } from './group-snapshot.ts';
import { PartitionMove } from './partition-move.ts';

type Configs = Readonly<Record<string, string>>;

const STEP_US = 50_000;
/** This is far below the members' session timeout, so no test can pass by waiting for a session to expire. */
const TIMEOUT_US = 20_000_000;

const classic = (assignor: string): Configs => ({
  'partition.assignment.strategy': `org.apache.kafka.clients.consumer.${assignor}`,
  'heartbeat.interval.ms': '500',
  'session.timeout.ms': '45000',
});
const EAGER = classic('RangeAssignor');
const COOPERATIVE = classic('CooperativeStickyAssignor');
const KIP_848 = { 'group.protocol': 'consumer' };

/** Plays the run at full speed until a condition holds. */
async function playUntil({ run }: ServedCluster, isDone: () => boolean): Promise<void> {
  const deadlineUs = run.world.nowUs + TIMEOUT_US;
  while (!isDone()) {
    expect(run.world.nowUs).toBeLessThan(deadlineUs);
    run.runTo(run.world.nowUs + STEP_US);
    run.wake();
    await setImmediate();
  }
}

function billing({ run }: ServedCluster): GroupSnapshot | null {
  return snapshotGroup(run.world, 'billing');
}

/** Returns whether the group consists of its own two members, which own all partitions. */
function isRestored(served: ServedCluster, partitions: number): boolean {
  const now = billing(served);
  const clientIds = now?.members.map(({ clientId }) => clientId).sort();
  return now !== null && now.isStable && clientIds?.join() === 'one,two' && ownersOf(now).size === partitions;
}

/** Starts a cluster with a stable group of two simulated consumers. */
async function startGroup(partitions: number, configsOf: (name: string) => Configs): Promise<ServedCluster> {
  const served = await serveCluster({
    topics: [{ name: 'orders', partitions }],
    brokerConfigs: { 'offsets.topic.num.partitions': 1 },
  });
  onTestFinished(() => served.cluster.stop());
  for (const name of ['one', 'two']) {
    const config = { topic: 'orders', group: 'billing', configs: configsOf(name) };
    expect(served.run.issue({ type: 'addConsumer', name, config })).toMatchObject({ ok: true });
  }
  await playUntil(served, () => isRestored(served, partitions));
  return served;
}

function startMove(served: ServedCluster): PartitionMove {
  return new PartitionMove(served, required(billing(served), 'a group'));
}

const staticOf = (configs: Configs) => (name: string) => ({ ...configs, 'group.instance.id': name });

test.each<[group: string, partitions: number, way: 'an extra member' | 'an eviction', (name: string) => Configs]>([
  ['an eager', 3, 'an extra member', () => EAGER],
  ['a cooperative', 3, 'an extra member', () => COOPERATIVE],
  ['a cooperative', 2, 'an eviction', () => COOPERATIVE],
  ['a static cooperative', 3, 'an extra member', staticOf(COOPERATIVE)],
  ['a static eager', 1, 'an eviction', staticOf(EAGER)],
  ['a KIP-848', 3, 'an extra member', () => KIP_848],
  ['a static KIP-848', 2, 'an eviction', staticOf(KIP_848)],
])('%s group with %i partitions loses some to %s, and gets them back', async (_, partitions, way, configsOf) => {
  const served = await startGroup(partitions, configsOf);
  const { fault } = startMove(served);
  await playUntil(served, () => fault.untilUs !== null && isRestored(served, partitions));
  expect(fault.movedPartitions.size).toBeGreaterThan(0);
  expect(fault.evictedClientId !== null).toBe(way === 'an eviction');
  expect(violationsOf(served.run.checker)).toEqual([]);
});

test('a group whose assignor is unknown gets no extra member, but an eviction', async () => {
  const served = await startGroup(3, () => COOPERATIVE);
  const before = required(billing(served), 'a group');
  const { fault } = new PartitionMove(served, { ...before, group: { ...before.group, protocolName: 'stream' } });
  await playUntil(served, () => fault.untilUs !== null && isRestored(served, 3));
  expect(fault).toMatchObject({ hasAddedMember: false, evictedClientId: expect.stringMatching(/one|two/) });
  expect(fault.movedPartitions.size).toBeGreaterThan(0);
});

test("the extra member subscribes in the version of the group's own members", async () => {
  const served = await startGroup(3, () => COOPERATIVE);
  startMove(served);
  await playUntil(served, () => billing(served)?.members.length === 3);
  const { group } = required(billing(served), 'a group');
  expect(membersOf(group).map((member) => storedVersion(protocolMetadata(member, group.protocolName)))).toEqual([
    3, 3, 3,
  ]);
});

test('the extra member is removed again if a new coordinator loads it after it has left', async () => {
  const served = await startGroup(3, () => COOPERATIVE);
  const coordinator = await served.cluster.coordinatorOf('billing');
  const hasExtraMember = (): boolean =>
    billing(served)?.members.some(({ clientId }) => clientId === CHAOS_CLIENT_ID) === true;
  const { fault } = startMove(served);
  await playUntil(served, () => fault.movedPartitions.size > 0 && !hasExtraMember());
  served.run.issue({ type: 'killProcess', machine: `b${coordinator}` });
  await playUntil(served, hasExtraMember);
  await playUntil(served, () => isRestored(served, 3));
  expect(hasExtraMember()).toBe(false);
});

test('a move that is cancelled during its rebalance removes the extra member, and evicts no other', async () => {
  const served = await startGroup(2, () => COOPERATIVE);
  const move = startMove(served);
  await playUntil(served, () => billing(served)?.members.length === 3);
  move.cancel();
  await playUntil(served, () => move.fault.untilUs !== null && isRestored(served, 2));
  expect(move.fault).toMatchObject({ evictedClientId: null, movedPartitions: new Set() });
});
