import { describe, expect, test } from 'vitest';
import { mapKeys } from '../../../kernel/persistent-map.ts';
import type { RequestBodies } from '../../../protocol/generated/apis.ts';
import {
  appendValues,
  newTestBrokers,
  TOPIC,
  type TestBrokers,
  type TestPartition,
} from '../../shared/brokers.test-support.ts';
import { newTestCluster, type TestCluster } from '../../shared/cluster.test-support.ts';
import type { ClientTrace } from '../../trace.ts';
import type { ConsumerCommand } from '../commands.ts';
import { consumerClient, type ConsumerConfig, type ConsumerState } from '../consumer-client.ts';
import { decodeAssignment, encodeAssignment, encodeSubscription } from '../state/consumer-protocol.ts';
import { newTestCoordinator, type TestCoordinator } from './coordinator.test-support.ts';

type Cluster = TestCluster<ConsumerState, ConsumerCommand>;

interface Setup extends Partial<ConsumerConfig> {
  readonly coordinator?: (coordinator: TestCoordinator) => void;
  readonly untilMs?: number;
}

interface Started {
  readonly cluster: Cluster;
  readonly coordinator: TestCoordinator;
}

function start(brokers: TestBrokers, setup: Setup = {}): Started {
  const { coordinator: prepare, untilMs, ...config } = setup;
  const coordinator = newTestCoordinator(brokers);
  prepare?.(coordinator);
  const bootstrap = brokers.brokerIds.map((id) => ({ host: `b${id}`, port: 9092 }));
  const configs = { 'auto.offset.reset': 'earliest', ...config.configs };
  const cluster = newTestCluster<ConsumerConfig, ConsumerState, ConsumerCommand>(
    consumerClient,
    { clientId: 'consumer-1', bootstrap, topic: TOPIC, group: 'billing', ...config, configs },
    coordinator.handler,
  );
  cluster.runUntilMs(untilMs ?? 1500);
  return { cluster, coordinator };
}

function brokersWith(values: readonly (readonly string[])[]): TestBrokers {
  const brokers = newTestBrokers([1, 2], values.length);
  values.forEach((each, i) => {
    if (each.length > 0) appendValues(brokers.partitions[i] as TestPartition, each);
  });
  return brokers;
}

function traced<Type extends ClientTrace['type']>(
  cluster: Cluster,
  type: Type,
): Extract<ClientTrace, { type: Type }>[] {
  const isWanted = (event: ClientTrace): event is Extract<ClientTrace, { type: Type }> => event.type === type;
  return cluster.events.flatMap(({ event }) => (isWanted(event) ? [event] : []));
}

function sentBodies<Api extends keyof RequestBodies>(cluster: Cluster, api: Api): RequestBodies[Api][] {
  return cluster.requests.flatMap(({ frame }) => (frame.api === api ? [frame.body as RequestBodies[Api]] : []));
}

function consumed(cluster: Cluster): string[] {
  return traced(cluster, 'RecordsConsumed').flatMap((event) => event.values);
}

function otherMember(memberId: string, owned: readonly { topic: string; partition: number }[] = []) {
  const metadata = encodeSubscription('range', { topics: [TOPIC], owned, generation: -1, rackId: '', last: null });
  return { memberId, groupInstanceId: null, metadata };
}

describe('joining', () => {
  test('joins with the issued member id and reads from the committed offsets', () => {
    const { cluster } = start(brokersWith([['a', 'b', 'c'], ['x']]), {
      coordinator: ({ committed }) => void committed.set(`${TOPIC}-0`, 2),
    });
    expect(sentBodies(cluster, 'JoinGroup').map(({ memberId }) => memberId)).toEqual(['', 'member-1']);
    expect(traced(cluster, 'PartitionsAssigned')).toMatchObject([
      { generation: 1, partitions: ['orders-0', 'orders-1'] },
    ]);
    expect(consumed(cluster).sort()).toEqual(['c', 'x']);
    expect(cluster.state().group).toMatchObject({
      state: 'STABLE',
      isLeader: true,
      generation: { id: 1, memberId: 'member-1', protocol: 'range' },
    });
  });

  test('waits for newer metadata before validating a committed offset from a later leader epoch', () => {
    const brokers = brokersWith([['a', 'b']]);
    const partition = brokers.partitions[0] as TestPartition;
    partition.epochEnd = { leaderEpoch: -1, endOffset: -1 };
    const { cluster } = start(brokers, {
      coordinator: (it) => void Object.assign(it, { committedEpoch: 1 }).committed.set(`${TOPIC}-0`, 3),
    });
    expect(sentBodies(cluster, 'OffsetForLeaderEpoch')).toEqual([]);
    Object.assign(partition, { leader: 2, leaderEpoch: 1, epochEnd: null });
    appendValues(partition, ['c', 'd']);
    cluster.runUntilMs(3000);
    expect(consumed(cluster)).toEqual(['d']);
  });

  test('the leader assigns partitions to all members and reassigns when the topic grows', () => {
    const brokers = brokersWith([[], [], [], []]);
    const { cluster } = start(brokers, {
      coordinator: (it) => void it.others.push(otherMember('member-2')),
      configs: { 'metadata.max.age.ms': '2000' },
    });
    const provided = (at: number) =>
      sentBodies(cluster, 'SyncGroup')[at]?.assignments.map((each) =>
        decodeAssignment(each.assignment).map(({ partition }) => partition),
      );
    expect(provided(0)).toEqual([
      [0, 1],
      [2, 3],
    ]);
    brokers.partitions.push({ ...(brokers.partitions[0] as TestPartition) });
    cluster.runUntilMs(6000);
    expect(provided(1)).toEqual([
      [0, 1, 2],
      [3, 4],
    ]);
    expect(sentBodies(cluster, 'JoinGroup').at(-1)?.reason).toBe('cached metadata has changed');
  });

  test('a follower receives its assignment through SyncGroup', () => {
    const assignment = encodeAssignment([{ topic: TOPIC, partition: 1 }]);
    const { cluster } = start(brokersWith([['a'], ['x']]), {
      coordinator: (it) => void Object.assign(it, { leader: 'member-0', assignment }),
    });
    expect(sentBodies(cluster, 'SyncGroup')).toMatchObject([{ assignments: [], protocolName: 'range' }]);
    expect(consumed(cluster)).toEqual(['x']);
  });
});

describe('rebalances', () => {
  const cooperative = {
    'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
  };

  test('eager: commits and revokes all partitions before rejoining', () => {
    const { cluster, coordinator } = start(brokersWith([['a', 'b'], ['x']]));
    coordinator.errors.Heartbeat = ['REBALANCE_IN_PROGRESS'];
    coordinator.others.push(otherMember('member-2'));
    cluster.runUntilMs(5000);
    const order = cluster.events.map(({ event }) => event.type).filter((type) => /^(Positions|Partitions)/.test(type));
    expect(order).toEqual(['PartitionsAssigned', 'PositionsCommitted', 'PartitionsRevoked', 'PartitionsAssigned']);
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(2);
    expect(mapKeys(cluster.state().partitions)).toEqual(['orders-0']);
  });

  test('eager: returns no records during the commit before a rebalance', () => {
    const brokers = brokersWith([['a', 'b'], ['x']]);
    const { cluster, coordinator } = start(brokers);
    coordinator.errors.Heartbeat = ['REBALANCE_IN_PROGRESS'];
    coordinator.commitAfterUs = 3_000_000;
    cluster.runUntilMs(4000);
    expect(sentBodies(cluster, 'OffsetCommit')).toHaveLength(1);
    expect(traced(cluster, 'PartitionsRevoked')).toEqual([]);
    appendValues(brokers.partitions[0] as TestPartition, ['c']);
    cluster.runUntilMs(5500);
    expect(consumed(cluster)).not.toContain('c');
    cluster.runUntilMs(12_000);
    expect(consumed(cluster).sort()).toEqual(['a', 'b', 'c', 'x']);
  });

  test('cooperative: keeps reading retained partitions, revokes the others and rejoins', () => {
    const brokers = brokersWith([['a'], ['x']]);
    const { cluster, coordinator } = start(brokers, { configs: cooperative });
    coordinator.errors.Heartbeat = ['REBALANCE_IN_PROGRESS'];
    coordinator.others.push(otherMember('member-2'));
    coordinator.joinAfterUs = 2_000_000;
    cluster.runUntilMs(3500);
    expect(cluster.state().group?.state).toBe('PREPARING_REBALANCE');
    appendValues(brokers.partitions[1] as TestPartition, ['y']);
    cluster.runUntilMs(4500);
    expect(consumed(cluster)).toContain('y');
    expect(traced(cluster, 'PartitionsRevoked')).toEqual([]);
    cluster.runUntilMs(10_000);
    expect(traced(cluster, 'PartitionsRevoked')).toMatchObject([{ partitions: ['orders-1'] }]);
    expect(sentBodies(cluster, 'JoinGroup').at(-1)?.reason).toBe('need to revoke partitions and re-join');
  });

  test.each(['member-1', 'member-0'])(
    'cooperative: defers the JoinGroup response and heartbeats until the next poll() (leader %s)',
    (leader) => {
      const assignment = encodeAssignment([{ topic: TOPIC, partition: 0 }]);
      const configs = { ...cooperative, 'max.poll.records': '1', 'enable.auto.commit': 'false' };
      const { cluster, coordinator } = start(brokersWith([['a', 'b', 'c']]), {
        configs,
        processingMs: 10_000,
        coordinator: (it) => void Object.assign(it, { leader, assignment }),
      });
      coordinator.errors.Heartbeat = ['REBALANCE_IN_PROGRESS'];
      cluster.runUntilMs(19_000);
      expect(consumed(cluster)).toEqual(['a', 'b']);
      expect(cluster.requests.at(-1)?.frame.api).toBe('JoinGroup');
      cluster.runUntilMs(21_000);
      expect(sentBodies(cluster, 'SyncGroup')).toHaveLength(2);
      expect(cluster.state().group).toMatchObject({ state: 'STABLE', generation: { id: 2 } });
    },
  );
});

describe('liveness', () => {
  test('sends heartbeats while processing and leaves after max.poll.interval.ms', () => {
    const configs = { 'max.poll.interval.ms': '10000', 'heartbeat.interval.ms': '1000' };
    const { cluster } = start(brokersWith([['a', 'b']]), { configs, processingMs: 8000, untilMs: 8000 });
    expect(sentBodies(cluster, 'Heartbeat').length).toBeGreaterThan(5);
    expect(traced(cluster, 'GroupLeft')).toEqual([]);
    cluster.runUntilMs(11_000);
    expect(traced(cluster, 'GroupLeft')).toMatchObject([{ reason: 'consumer poll timeout has expired.' }]);
    expect(traced(cluster, 'PartitionsLost')).toEqual([]);
    cluster.runUntilMs(20_000);
    // The next poll() reports the lost partitions and resumes from the last commit.
    expect(traced(cluster, 'PartitionsLost')).toMatchObject([{ partitions: ['orders-0'] }]);
    expect(traced(cluster, 'PartitionsAssigned')).toHaveLength(2);
  });

  test('throws CommitFailedException from commitSync() after exceeding max.poll.interval.ms', () => {
    const configs = { 'max.poll.interval.ms': '10000' };
    const { cluster, coordinator } = start(brokersWith([['a', 'b']]), {
      configs,
      processingMs: 8000,
      commit: 'afterProcessing',
      untilMs: 15_000,
    });
    expect(traced(cluster, 'CommitFailed')).toEqual([]);
    cluster.runUntilMs(18_000);
    expect(traced(cluster, 'CommitFailed')).toMatchObject([{ error: 'CommitFailedException' }]);
    expect(coordinator.committed.size).toBe(0);
    // The next owner of the partition processes the same records again.
    expect(consumed(cluster)).toEqual(['a', 'b', 'a', 'b']);
  });

  test('throws CommitFailedException when the coordinator has removed the member', () => {
    const { cluster, coordinator } = start(brokersWith([['a']]), { processingMs: 2000, commit: 'afterProcessing' });
    coordinator.errors.OffsetCommit = ['UNKNOWN_MEMBER_ID'];
    cluster.runUntilMs(6000);
    expect(traced(cluster, 'GenerationLost')).toMatchObject([{ error: 'UNKNOWN_MEMBER_ID' }]);
    expect(traced(cluster, 'CommitFailed')).toMatchObject([{ error: 'CommitFailedException' }]);
    expect(consumed(cluster)).toEqual(['a', 'a']);
  });

  test('throws RebalanceInProgressException during a rebalance and stays in the group', () => {
    const configs = { 'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor' };
    const brokers = brokersWith([['a'], ['x']]);
    const { cluster, coordinator } = start(brokers, { configs, commit: 'afterProcessing' });
    coordinator.errors.Heartbeat = ['REBALANCE_IN_PROGRESS'];
    coordinator.joinAfterUs = 5_000_000;
    cluster.runUntilMs(4000);
    expect(cluster.state().group?.state).toBe('PREPARING_REBALANCE');
    appendValues(brokers.partitions[0] as TestPartition, ['b']);
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'CommitFailed')).toMatchObject([{ error: 'RebalanceInProgressException' }]);
    expect(traced(cluster, 'GenerationLost')).toEqual([]);
  });

  test('rediscovers a coordinator that has moved or died', () => {
    const { cluster, coordinator } = start(brokersWith([['a']]), { configs: { 'heartbeat.interval.ms': '500' } });
    coordinator.nodeId = 2;
    cluster.runUntilMs(4000);
    expect(sentBodies(cluster, 'FindCoordinator')).toHaveLength(2);
    cluster.kill(2);
    coordinator.nodeId = 1;
    cluster.runUntilMs(6000);
    const heartbeats = cluster.requests.filter(({ frame }) => frame.api === 'Heartbeat');
    expect(heartbeats.at(-1)?.nodeId).toBe(1);
    expect(traced(cluster, 'GenerationLost')).toEqual([]);
  });

  test.each(['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION'] as const)('loses its partitions and rejoins on %s', (error) => {
    const { cluster, coordinator } = start(brokersWith([['a']]));
    coordinator.errors.Heartbeat = [error];
    cluster.runUntilMs(6000);
    expect(traced(cluster, 'GenerationLost')).toMatchObject([{ error, generation: 1 }]);
    expect(traced(cluster, 'PartitionsLost')).toHaveLength(1);
    expect(cluster.state().group?.generation.id).toBe(2);
    expect(sentBodies(cluster, 'JoinGroup')[2]?.memberId).toBe(error === 'ILLEGAL_GENERATION' ? 'member-1' : '');
  });

  test('exits when its instance id is fenced', () => {
    const { cluster, coordinator } = start(brokersWith([['a']]), { configs: { 'group.instance.id': 'i1' } });
    coordinator.errors.Heartbeat = ['FENCED_INSTANCE_ID'];
    cluster.runUntilMs(6000);
    expect(cluster.exits).toMatchObject([{ code: 1 }]);
    expect(traced(cluster, 'ConsumerFailed')).toMatchObject([{ error: 'FENCED_INSTANCE_ID' }]);
  });
});

describe('commits and shutdown', () => {
  test('commits the returned records every auto.commit.interval.ms', () => {
    const brokers = brokersWith([['a', 'b']]);
    const { cluster, coordinator } = start(brokers, { configs: { 'auto.commit.interval.ms': '2000' }, untilMs: 3000 });
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(2);
    appendValues(brokers.partitions[0] as TestPartition, ['c']);
    coordinator.errors.OffsetCommit = ['COORDINATOR_LOAD_IN_PROGRESS'];
    cluster.runUntilMs(5000);
    expect(traced(cluster, 'CommitFailed')).toMatchObject([{ error: 'COORDINATOR_LOAD_IN_PROGRESS' }]);
    cluster.runUntilMs(6000);
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(3);
  });

  test('throws TimeoutException from a commitSync() that exceeds default.api.timeout.ms', () => {
    const { cluster } = start(brokersWith([['a']]), {
      commit: 'afterProcessing',
      configs: { 'default.api.timeout.ms': '2000' },
      coordinator: (coordinator) => (coordinator.commitAfterUs = 5_000_000),
      untilMs: 4000,
    });
    expect(traced(cluster, 'CommitFailed')).toMatchObject([{ error: 'TimeoutException' }]);
    expect(cluster.state().application.status).toBe('polling');
  });

  test('does not end a commitSync() with the late response to an earlier one', () => {
    const { cluster } = start(brokersWith([['a', 'b']]), {
      commit: 'afterProcessing',
      configs: { 'default.api.timeout.ms': '2000', 'max.poll.records': '1' },
      coordinator: (coordinator) => (coordinator.commitAfterUs = 3_000_000),
      untilMs: 8000,
    });
    expect(traced(cluster, 'CommitFailed').map(({ error }) => error)).toEqual(['TimeoutException', 'TimeoutException']);
  });

  test('finds a moved coordinator during the commitSync() of manually assigned partitions', () => {
    const brokers = brokersWith([['a']]);
    const { cluster, coordinator } = start(brokers, { commit: 'afterProcessing', partitions: [0] });
    coordinator.nodeId = 2;
    appendValues(brokers.partitions[0] as TestPartition, ['b']);
    cluster.runUntilMs(5000);
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(2);
  });

  test('validates no position after a leader change until it has a coordinator again', () => {
    const brokers = brokersWith([['a'], ['x']]);
    const { cluster, coordinator } = start(brokers);
    coordinator.errors.Heartbeat = ['COORDINATOR_NOT_AVAILABLE'];
    coordinator.errors.FindCoordinator = Array.from({ length: 500 }, () => 'COORDINATOR_NOT_AVAILABLE' as const);
    cluster.runUntilMs(5000);
    const [moved, other] = brokers.partitions as [TestPartition, TestPartition];
    Object.assign(moved, { leader: 2, leaderEpoch: moved.leaderEpoch + 1 });
    appendValues(moved, ['b']);
    appendValues(other, ['y']);
    cluster.runUntilMs(10_000);
    expect(consumed(cluster).sort()).toEqual(['a', 'x', 'y']);
    coordinator.errors.FindCoordinator = [];
    cluster.runUntilMs(14_000);
    expect(consumed(cluster).at(-1)).toBe('b');
  });

  test('leaves its group and fails when poll() throws', () => {
    const { cluster } = start(brokersWith([['a']]), { configs: { 'auto.offset.reset': 'none' } });
    expect(traced(cluster, 'ConsumerFailed')).toMatchObject([{ error: 'NoOffsetForPartitionException' }]);
    expect(sentBodies(cluster, 'LeaveGroup')).toHaveLength(1);
    expect(cluster.exits).toMatchObject([{ code: 1 }]);
  });

  test('commits, leaves and exits on SIGTERM', () => {
    const { cluster, coordinator } = start(brokersWith([['a', 'b']]));
    cluster.terminate();
    cluster.runUntilMs(3000);
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(2);
    expect(sentBodies(cluster, 'LeaveGroup')).toMatchObject([{ members: [{ memberId: 'member-1' }] }]);
    expect(cluster.exits).toEqual([{ code: 143, reason: 'SIGTERM' }]);
  });

  test('commits and leaves on SIGTERM after a long idle period', () => {
    const { cluster, coordinator } = start(brokersWith([['a']]), {
      configs: { 'max.poll.interval.ms': '6000', 'auto.commit.interval.ms': '60000' },
      untilMs: 9000,
    });
    cluster.terminate();
    cluster.runUntilMs(10_000);
    expect(coordinator.committed.get(`${TOPIC}-0`)).toBe(1);
    expect(traced(cluster, 'GroupLeft')).toMatchObject([{ reason: 'the consumer is being closed' }]);
  });

  test('waits at most max.poll.interval.ms for a failing commit before a rebalance', () => {
    const configs = { 'max.poll.interval.ms': '1000', 'retry.backoff.ms': '700', 'auto.commit.interval.ms': '60000' };
    const { cluster, coordinator } = start(brokersWith([['a']]), { configs });
    coordinator.errors.Heartbeat = ['REBALANCE_IN_PROGRESS'];
    coordinator.errors.OffsetCommit = Array.from({ length: 50 }, () => 'COORDINATOR_LOAD_IN_PROGRESS' as const);
    cluster.runUntilMs(6000);
    expect(cluster.state().group?.generation.id).toBe(2);
  });

  test('reports partitions as lost on SIGTERM during a cooperative rebalance', () => {
    const configs = { 'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor' };
    const { cluster, coordinator } = start(brokersWith([['a'], ['x']]), { configs });
    coordinator.errors.Heartbeat = ['REBALANCE_IN_PROGRESS'];
    coordinator.joinAfterUs = 5_000_000;
    cluster.runUntilMs(4000);
    expect(cluster.state().group?.state).toBe('PREPARING_REBALANCE');
    cluster.terminate();
    cluster.runUntilMs(4100);
    expect(traced(cluster, 'PartitionsLost')).toMatchObject([{ partitions: ['orders-0', 'orders-1'] }]);
    expect(traced(cluster, 'PartitionsRevoked')).toEqual([]);
  });

  test('a static member exits without sending LeaveGroup', () => {
    const { cluster } = start(brokersWith([['a']]), { configs: { 'group.instance.id': 'i1' } });
    expect(sentBodies(cluster, 'JoinGroup')).toMatchObject([{ memberId: '', groupInstanceId: 'i1' }]);
    cluster.terminate();
    cluster.runUntilMs(3000);
    expect(sentBodies(cluster, 'LeaveGroup')).toEqual([]);
    expect(cluster.exits).toHaveLength(1);
  });
});
