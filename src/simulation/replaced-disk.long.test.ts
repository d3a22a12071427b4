import { describe, expect, test } from 'vitest';
import { lossesOf, violationsOf } from '../engine/invariants/checker.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import { controllerQuorumOf } from '../projection/cluster/kraft-quorum.ts';
import type { RegressionScript } from './regression-script.test-support.ts';
import { replicatedCluster } from './replicated-cluster.test-support.ts';

function replaceAndStart(run: RegressionScript, machine: string): void {
  run.issue({ type: 'replaceDisk', machine });
  run.next('DiskReplaced');
  run.each('start', machine);
}

function problemsOf({ player: { checker } }: RegressionScript): string[] {
  return [...violationsOf(checker).map(({ detail }) => detail), ...lossesOf(checker).map(({ kind }) => kind)];
}

/** Stops the followers and then the leader, broker 1. In KRaft mode, brokers 1 and 2 are then in the ELR. */
function stopAllBrokers(run: RegressionScript): void {
  for (const host of ['b3', 'b2', 'b1']) {
    run.each('stopProcess', host);
    run.next('ProcessExited', { host });
  }
}

describe.each(['kraft', 'zookeeper'] as const)('a replaced disk in %s mode', (mode) => {
  const [voter, otherVoter] = mode === 'kraft' ? ['c101', 'c102'] : ['zk1', 'zk2'];

  test('a leader whose disk has failed returns empty, replicates its partition and can lead again', () => {
    const run = replicatedCluster({ mode });
    run.issue({ type: 'failDisk', machine: 'b1' });
    run.next('LeaderElected', { leader: 2 });
    replaceAndStart(run, 'b1');
    run.next('BrokerStarting', { brokerId: 1, logCount: 0, cleanShutdownFound: false });
    run.next('RecordsAppended', { brokerId: 1, baseOffset: 0, role: 'follower' });
    run.next('IsrChanged', ({ isr }) => isr.length === 3);
    run.issue({ type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 });
    run.next('RecordsAcknowledged', { nodeId: 1 });
    expect(problemsOf(run)).toEqual([]);
  });

  test('a voter catches up and counts towards the majority, and a second one cannot be empty meanwhile', () => {
    const run = replicatedCluster({ mode });
    run.issue({ type: 'replaceDisk', machine: voter });
    expect(() => run.issue({ type: 'replaceDisk', machine: otherVoter })).toThrow(
      'a majority of the quorum would be empty',
    );
    replaceAndStart(run, voter);
    run.next(mode === 'kraft' ? 'MetadataReplayed' : 'ZooKeeperFollowing', { host: voter });
    run.issue({ type: 'replaceDisk', machine: otherVoter });
    run.each('killProcess', 'b1');
    run.next('RecordsAcknowledged', ({ nodeId }) => nodeId !== 1);
    expect([...problemsOf(run), ...run.player.checker.checkerState.exemptions.keys()]).toEqual([]);
  });
});

test('a record of another history makes a controller exit, while a broker skips it', () => {
  const run = replicatedCluster({});
  const stale = `c${clusterImage(run.player.world).controller}`;
  const [survivor = '', emptied = ''] = ['c101', 'c102', 'c103'].filter((host) => host !== stale);
  run.each('killProcess', stale);
  const { epoch } = run.next('RaftRoleChanged', { role: 'Leader' });
  const forkOffset = run.next('MetadataReplayed', { host: 'b3', epoch }).endOffset;
  const beyond = (host: string, count: number) =>
    run.next('MetadataReplayed', (event) => event.host === host && event.endOffset > forkOffset + count);
  beyond('b3', 30);
  run.each('pauseProcess', survivor, 'b1', 'b2', 'b3');

  // In the second history, broker 4 registers at an offset that the paused nodes already have.
  replaceAndStart(run, emptied);
  run.each('start', stale);
  run.next('RaftRoleChanged', { role: 'Leader', epoch });
  run.issue({ type: 'addBroker', brokerId: 4 });
  beyond(stale, 40);
  run.each('killProcess', 'b4');
  run.next('BrokerFenced', { brokerId: 4 });
  const { endOffset } = run.next('MetadataReplayed', { host: stale });
  run.each('resumeProcess', survivor);
  expect(run.next('ProcessExited', { host: survivor }).reason).toMatch(/^Error loading .*Broker 4 is not registered/);
  run.each('resumeProcess', 'b3');
  beyond('b3', endOffset - forkOffset);
  expect(run.earlier('ProcessExited', { host: 'b3' })).toEqual([]);
  expect(runnerOf(run.player.world, 'b3')?.state.process.state).toMatchObject({
    state: { loader: { hasSkippedRecord: true } },
  });
});

test('ZooKeeper mode elects the last member of the ISR although it is empty, and a follower then truncates', () => {
  const run = replicatedCluster({ mode: 'zookeeper' });
  stopAllBrokers(run);
  replaceAndStart(run, 'b1');
  run.next('BecameLeader', { brokerId: 1, logEndOffset: 0 });
  run.each('start', 'b2');
  run.next('LogTruncated', { brokerId: 2, to: 0 });
  expect(problemsOf(run)).toEqual(['replaced disk']);
});

test('KRaft takes an empty broker out of the ELR, and waits for one that has the records', () => {
  const run = replicatedCluster({});
  stopAllBrokers(run);
  replaceAndStart(run, 'b1');
  run.next('UncleanShutdownDetected', { brokerId: 1 });
  run.next('BrokerUnfenced', { brokerId: 1 });
  expect(clusterImage(run.player.world).partitions[0]).toMatchObject({ leader: -1, elr: [2] });
  run.each('start', 'b2');
  run.next('RecordsAcknowledged', { nodeId: 2 });
  expect(problemsOf(run)).toEqual([]);
});

test('a controller of a dynamic quorum has no vote with a new disk, until it is removed and added', () => {
  const run = replicatedCluster({ dynamicQuorum: true });
  const { world } = run.player;
  const leader = clusterImage(world).controller;
  const nodeId = leader === 101 ? 102 : 101;
  replaceAndStart(run, `c${nodeId}`);
  run.next('RaftRoleChanged', { nodeId, role: 'Follower', isVoter: false });
  expect(controllerQuorumOf(world, []).inQuorumCount).toBe(2);
  run.each('killProcess', `c${leader}`);
  run.next('RaftVoteCast', { nodeId });
  // A process that has not fetched from a leader would grant a pre-vote.
  replaceAndStart(run, `c${nodeId}`);
  expect(run.next('RaftVoteCast', { nodeId }).granted).toBe(false);
  run.each('start', `c${leader}`);
  run.next('MetadataReplayed', { nodeId });
  run.issue({ type: 'removeRaftVoter', controllerId: nodeId });
  run.until(() => controllerQuorumOf(world, []).servers.some(({ isObserver }) => isObserver));
  run.issue({ type: 'addRaftVoter', controllerId: nodeId, host: `c${nodeId}` });
  run.until(() => controllerQuorumOf(world, []).inQuorumCount === 3);
  expect(problemsOf(run)).toEqual([]);
});

test('KRaft elects an only replica with a new disk not on its return, but in the next preferred election', () => {
  const run = replicatedCluster({
    topics: [{ topic: 'orders', partitionCount: 1, replicationFactor: 1, assignment: { 0: [1] } }],
  });
  replaceAndStart(run, 'b1');
  run.next('BrokerUnfenced', { brokerId: 1 });
  run.next('RecordsFailed');
  expect(clusterImage(run.player.world).partitions[0]?.leader).toBe(-1);
  run.issue({ type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 });
  run.next('BecameLeader', { logEndOffset: 0 });
  expect(problemsOf(run)).toEqual(['replaced disk']);
});
