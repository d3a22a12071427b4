import { describe, expect, test } from 'vitest';
import { findTopic } from '../engine/broker/metadata/metadata-cache.ts';
import { getPartition } from '../engine/broker/state/broker-state.ts';
import { required } from '../engine/kernel/assert.ts';
import { mapValues } from '../engine/kernel/persistent-map.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';
import { recordsOfReplica } from '../projection/world-queries.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import { failureAfter, SMALL_CLUSTER, type Setup } from './healing.test-support.ts';
import { GROUP, staleStaticLeader } from './members.ts';
import { electionsWithoutCandidate, overlookedReassignments } from './operator.ts';
import { transactionStateOf } from './producers.ts';
import { RegressionScript } from './regression-script.test-support.ts';
import { swarmScenario } from './swarm-scenario.ts';
import { playAndHeal } from './swarm.ts';
import { failoverBound } from './fault-schedule.ts';

const BROKERS = ['b1', 'b2', 'b3'];
const ORDERS = { topic: 'orders' } as const;

function partitionOf({ player }: RegressionScript, topic = 'orders') {
  const { leader, replicas = [] } = clusterImage(player.world).partitions.find((one) => one.topic === topic) ?? {};
  return { leader: `b${leader}`, followers: replicas.filter((id) => id !== leader).map((id) => `b${id}`) };
}

function brokerOn({ player }: RegressionScript, host: string) {
  return required(brokerInProcess(runnerOf(player.world, host)?.state.process.state), 'a running broker');
}

function memberOf({ player }: RegressionScript) {
  const process = runnerOf(player.world, 'member-1')?.state.process.state;
  if (process?.kind !== 'consumer') throw new Error('the member is not running');
  return process.state;
}

/** Cuts a machine's power while its disk is still behind with what was written during `play`. */
function loseWrites(run: RegressionScript, machine: string, play: () => void): void {
  run.issue({ type: 'slowDisk', machine, factor: 1000 });
  play();
  run.issue({ type: 'powerOff', machine, tornPages: true });
  run.issue({ type: 'slowDisk', machine, factor: 1 });
  run.next('PoweredOff', ({ lostBytes }) => lostBytes > 0);
}

/** Waits until a new batch has been appended and acknowledged, and returns its offset. */
function nextAcknowledgedWrite(run: RegressionScript): number {
  const { baseOffset } = run.next('RecordsAppended', { ...ORDERS, role: 'leader' });
  return run.next('RecordsAcknowledged', (ack) => ack.baseOffset >= baseOffset).baseOffset;
}

/** Makes a partition lose records that the member has read, while the coordinator keeps running. Returns the partition. */
function truncateUnderMember(run: RegressionScript, coordinator: string, whileDown?: () => void): number {
  const { host, partition } = run.next(
    'RecordsAppended',
    (append) => append.topic === 'orders' && append.host !== coordinator,
  );
  loseWrites(run, host, () => {
    for (let i = 0; i < 4; i++) run.next('RecordsAppended', { ...ORDERS, partition });
    const { logEndOffset } = run.next('RecordsAppended', { ...ORDERS, partition });
    run.next(
      'RecordsConsumed',
      (read) => read.client === 'member-1' && read.partition === partition && read.nextOffset >= logEndOffset,
    );
  });
  whileDown?.();
  run.next('BrokerFenced');
  run.each('start', host);
  return partition;
}

/** Restarts all brokers together, the leader after a power cut, so that no controller sees a reason for a new epoch. */
function loseTailInSameEpoch(run: RegressionScript, whileDown: () => void = () => undefined): void {
  const { leader, followers } = partitionOf(run);
  loseWrites(run, leader, () => nextAcknowledgedWrite(run));
  run.each('killProcess', ...followers);
  whileDown();
  for (let i = 0; i < BROKERS.length; i++) run.next('ZooKeeperSessionClosed', { server: 1 });
  run.each('start', ...BROKERS);
  run.until(() => run.player.checker.checkerState.lostTails.rewritten.has('orders-0'));
}

/** A follower cannot append a batch that begins before the end of its log. */
const ONE_BATCH = { 'linger.ms': '100' };

/** Makes the leader lose its tail, and write past the end of its followers' logs before they fetch again. */
function overwriteTail(run: RegressionScript, configs: Readonly<Record<string, string>>): void {
  const { leader, followers } = partitionOf(run);
  const producers = run.player.world.scenario.cluster.producers.map(({ name }) => name);
  loseTailInSameEpoch(run, () => {
    run.each('pauseProcess', ...producers);
    // The links stay up until the leader has heard from the controller. A fetch in that time would truncate the follower.
    for (const clientId of followers)
      run.issue({ type: 'injectFault', api: 'Fetch', action: 'dropRequest', clientId, topic: 'orders' });
  });
  run.until(() => findTopic(brokerOn(run, leader).metadata, 'orders') !== null);
  run.links('cutLink', leader, ...followers);
  const workload = { ...ORDERS, recordsPerSecond: 1000, recordCount: 30, keyCount: 0, valueBytes: 100 };
  run.issue({ type: 'addProducer', name: 'bulk', config: { ...workload, configs: { acks: '1', ...configs } } });
  for (let left = workload.recordCount; left > 0;)
    left -= run.next('RecordsAcknowledged', { client: 'bulk' }).recordCount;
  run.links('healLink', leader, ...followers);
  run.each('resumeProcess', ...producers);
}

function haveFollowersFailed(run: RegressionScript): boolean {
  return partitionOf(run).followers.every((host) => brokerOn(run, host).failedPartitions.includes('orders-0'));
}

/**
 * Kills the leader with a batch that it alone has, and lets its successor write a longer batch over those offsets. The
 * logs differ from offset `from`, and the old leader's ends at `end`.
 */
function divergeInsideBatch(run: RegressionScript): { oldLeader: string; from: number; end: number } {
  const { leader, followers } = partitionOf(run);
  const send = (name: string, recordCount: number, acks: string): number => {
    const workload = { ...ORDERS, recordsPerSecond: 1000, recordCount, keyCount: 0, valueBytes: 100 };
    run.issue({ type: 'addProducer', name, config: { ...workload, configs: { acks, ...ONE_BATCH } } });
    return run.next('RecordsAcknowledged', { client: name, recordCount }).baseOffset;
  };
  run.each('pauseProcess', ...run.player.world.scenario.cluster.producers.map(({ name }) => name));
  run.links('cutLink', leader, ...followers);
  const end = send('short', 5, '1') + 5;
  run.each('killProcess', leader);
  run.next('BecameLeader', ORDERS);
  run.links('healLink', leader, ...followers);
  return { oldLeader: leader, from: send('long', 30, 'all'), end };
}

const CASES: Readonly<Record<string, readonly [Setup, (run: RegressionScript) => void]>> = {
  'a broker is still stopping when the healing begins': [
    { mode: 'zookeeper' },
    (run) => {
      run.each('stopProcess', 'b1');
      run.next('ControlledShutdownStarted');
    },
  ],
  'a controlled shutdown waits for the quorum when the healing begins': [
    {},
    (run) => {
      run.each('killProcess', 'c101');
      run.each('stopProcess', 'b1');
      run.next('ControlledShutdownStarted');
    },
  ],
  'a producer is still closing when the healing begins': [
    {},
    (run) => {
      run.links('cutLink', 'all', ...BROKERS);
      run.next('ProduceRetried');
      run.each('stopProcess', 'all');
      run.next('ProcessStopping');
      expect(run.earlier('ProcessExited')).toEqual([]);
    },
  ],
  'a producer learns only during the healing that it was fenced': [
    { isTransactional: true },
    (run) => {
      run.next('TransactionStateChanged', { state: 'Ongoing' });
      run.each('pauseProcess', 'payer');
      run.next('TransactionTimedOut');
      expect(run.earlier('ProducerFailed')).toEqual([]);
    },
  ],
  'a leader loses its log tail within its epoch, so its followers fail permanently': [
    { mode: 'zookeeper' },
    (run) => {
      overwriteTail(run, ONE_BATCH);
      run.until(() => haveFollowersFailed(run));
    },
  ],
  'a leader loses its log tail within its epoch, so min.insync.replicas cannot be met': [
    { mode: 'zookeeper', minIsr: 2 },
    (run) => {
      overwriteTail(run, ONE_BATCH);
      run.until(() => haveFollowersFailed(run));
      run.next('RequestRefused', { error: 'NOT_ENOUGH_REPLICAS' });
    },
  ],
  'a leader loses its log tail within its epoch, so its partition accepts no marker': [
    { mode: 'zookeeper', minIsr: 2, isTransactional: true },
    (run) => {
      overwriteTail(run, ONE_BATCH);
      run.until(() => haveFollowersFailed(run));
      run.next('TransactionStateChanged', ({ state }) => state.startsWith('Prepare'));
    },
  ],
  'a leader loses its log tail within its epoch, and the replicas diverge unnoticed': [
    { mode: 'zookeeper' },
    (run) => {
      overwriteTail(run, { 'batch.size': '0' });
      run.next('RecordsAppended', { ...ORDERS, role: 'follower' });
    },
  ],
  'a leader loses its log tail within its epoch while ZooKeeper has no quorum': [
    { mode: 'zookeeper', quorumSize: 3 },
    (run) =>
      loseTailInSameEpoch(run, () => {
        run.each('killProcess', 'zk2', 'zk3');
        run.next('ZooKeeperLooking', { server: 1 });
        run.each('start', 'zk2', 'zk3');
      }),
  ],
  'a new leader has a transaction marker above its high watermark': [
    { mode: 'zookeeper', isTransactional: true, replicationFactor: 2 },
    (run) => {
      const marker = run.next(
        'RecordsAppended',
        ({ topic, role, producer }) => topic === 'orders' && role === 'follower' && producer?.marker === 'COMMIT',
      );
      run.each('killProcess', partitionOf(run).leader);
      expect(run.next('BecameLeader', ORDERS).highWatermark).toBeLessThan(marker.logEndOffset);
    },
  ],
  'a coordinator starts with a prepared commit, and must still write its markers': [
    { mode: 'zookeeper', isTransactional: true, brokerCount: 1 },
    (run) => {
      run.next('TransactionStateChanged', { state: 'PrepareCommit' });
      run.each('killProcess', 'b1');
      run.next('ZooKeeperSessionClosed');
      run.each('start', 'b1');
      run.next('RecordsAppended', ({ producer }) => producer?.marker === 'COMMIT');
      expect(run.earlier('TransactionStateChanged').at(-1)?.state).toBe('PrepareCommit');
    },
  ],
  'batches expire during a commit, so the producer must abort': [
    { mode: 'zookeeper', isTransactional: true, brokerCount: 1 },
    (run) => {
      run.next('TransactionBegun');
      run.until(() => transactionStateOf(run.player.world, 'payer') === 'COMMITTING_TRANSACTION');
      run.each('pauseProcess', 'b1');
      run.next('ProducerFailed', { client: 'payer', severity: 'abortable' });
    },
  ],
  'only one replica has cleaned away the aborted records of a key': [
    { isTransactional: true, isCompacted: true },
    (run) => {
      const abort = run.next('RecordsAppended', ({ producer }) => producer?.marker === 'ABORT');
      run.each('killProcess', ...partitionOf(run).followers.slice(0, 1));
      run.next('LogCleaned', ({ topic, endOffset }) => topic === 'orders' && endOffset > abort.baseOffset);
    },
  ],
  'partitions are added while the static leader of a group is down': [
    { mode: 'zookeeper', brokerCount: 1, member: { configs: { 'group.instance.id': 'one' } } },
    (run) => {
      run.next('RecordsConsumed', { client: 'member-1' });
      run.each('killProcess', 'member-1');
      run.issue({ type: 'createPartitions', ...ORDERS, totalCount: 2 });
      run.next('BecameLeader', { ...ORDERS, partition: 1 });
      run.each('start', 'member-1');
      run.until(() => staleStaticLeader(run.player.world) !== null);
    },
  ],
  'a commit is retried while the position awaits validation': [
    {
      partitionCount: 3,
      member: { commit: 'beforeProcessing', processingMs: 20, configs: { 'metadata.max.age.ms': '500' } },
    },
    (run) => {
      const coordinator = run.next('OffsetsCommitted', ({ offsets }) => offsets.length === 3).host;
      run.next('RecordsConsumed', { client: 'member-1' });
      run.each('killProcess', coordinator);
      run.until(
        () =>
          memberOf(run).application.commit !== 'committed' &&
          mapValues(memberOf(run).partitions).some(
            ({ status }) => status === 'needsValidation' || status === 'validating',
          ),
      );
      expect(run.next('PositionsCommitted').offsets).toHaveLength(3);
    },
  ],
  'a leader asks to change the ISR of a topic that has been deleted': [
    { mode: 'zookeeper' },
    (run) => {
      const controller = clusterImage(run.player.world).controller ?? 0;
      const [leader = 0, follower = 0] = [1, 2, 3].filter((id) => id !== controller);
      run.issue({ type: 'createTopic', topic: 'carts', assignment: { 0: [leader, follower] } });
      run.next('BecameFollower', { topic: 'carts' });
      // The leader misses the news that it has lost its replica.
      run.links('cutLink', `b${leader}`, `b${controller}`, 'zk1');
      run.next('BecameLeader', { topic: 'carts', brokerId: follower });
      run.issue({ type: 'alterPartitionReassignments', topic: 'carts', partition: 0, replicas: [follower] });
      run.next('ReassignmentCompleted');
      run.issue({ type: 'deleteTopic', topic: 'carts' });
      run.next('TopicDeleted');
      run.links('healLink', `b${leader}`, `b${controller}`, 'zk1');
      run.next('IsrChangeRefused', { topic: 'carts', error: 'UNKNOWN_TOPIC_ID' });
    },
  ],
  'a broker registers after a power cut, before it has recovered its logs': [
    { brokerCount: 1 },
    (run) => {
      let baseOffset = 0;
      loseWrites(run, 'b1', () => (baseOffset = nextAcknowledgedWrite(run)));
      run.next('BrokerFenced');
      run.each('start', 'b1');
      run.next('BrokerRegistered');
      expect(run.next('BecameLeader', ORDERS).logEndOffset).toBeLessThanOrEqual(baseOffset);
    },
  ],
  'a controller restarts with a log that begins at the end of its snapshot': [
    { quorumSize: 3, brokerCount: 1, snapshotsOften: true },
    (run) => {
      const standby = clusterImage(run.player.world).controller === 101 ? 'c102' : 'c101';
      run.each('killProcess', standby);
      for (let i = 0; i < 3; i++) run.next('MetadataSnapshotWritten', { nodeId: 103 });
      run.each('start', standby);
      run.next('MetadataSnapshotFetched', { host: standby });
      const { endOffset } = run.next('MetadataBatchAppended', { host: standby });
      // A follower fetches more only after it has flushed.
      run.next('MetadataBatchAppended', { host: standby });
      run.each('powerOff', standby);
      run.next('PoweredOff');
      run.each('start', standby);
      expect(run.next('MetadataLogOpened', { host: standby }).logEndOffset).toBeGreaterThanOrEqual(endOffset);
    },
  ],
  'a KIP-848 heartbeat fails after its coordinator has been replaced': [
    {
      member: {
        processingMs: 1000,
        configs: {
          'max.poll.records': '1',
          'group.protocol': 'consumer',
          'reconnect.backoff.ms': '9000',
          'reconnect.backoff.max.ms': '9000',
        },
      },
    },
    (run) => {
      const { host } = run.next('OffsetsCommitted');
      run.each('killProcess', host);
      // While the application is busy, a heartbeat is queued for the dead coordinator. The next poll looks for another.
      run.until(
        () => memberOf(run).group?.next?.isHeartbeatInFlight === true && memberOf(run).group?.coordinator.node === null,
      );
      run.next('CoordinatorFound', (found) => found.host !== host);
      run.until(() => memberOf(run).group?.next?.isHeartbeatInFlight === false);
      expect(run.earlier('GroupMemberRemoved')).toEqual([]);
    },
  ],
  'a change of min.insync.replicas clears the ELR of an offline partition': [
    { replicationFactor: 2, minIsr: 2 },
    (run) => {
      const { leader, followers } = partitionOf(run);
      run.each('stopProcess', leader, ...followers);
      run.next('ElrChanged', ({ topic, elr }) => topic === 'orders' && elr.length === 2);
      run.next('ProcessExited');
      run.next('ProcessExited');
      run.issue({ type: 'alterConfig', ...ORDERS, set: { 'min.insync.replicas': '1' } });
      run.until(() => electionsWithoutCandidate(run.player.world).length > 0);
    },
  ],
  'a partition gets its first leader during a reassignment, from the start of the broker that it leaves': [
    { mode: 'zookeeper', replicationFactor: 2 },
    (run) => {
      const brokerId = 1 + (required(run.earlier('ControllerElected').at(-1), 'a controller').brokerId % 3);
      const others = [1, 2, 3].filter((id) => id !== brokerId);
      run.each('stopProcess', `b${brokerId}`);
      run.next('ProcessExited');
      run.issue({ type: 'createTopic', topic: 'carts', assignment: { 0: [brokerId] } });
      run.next('TopicCreated', { topic: 'carts' });
      run.issue({ type: 'alterPartitionReassignments', topic: 'carts', partition: 0, replicas: others });
      run.until(() => clusterImage(run.player.world).partitions.some(({ removing }) => removing.length > 0));
      run.each('start', `b${brokerId}`);
      run.until(() => overlookedReassignments(run.player.world).length > 0);
    },
  ],
  'a topic with an ELR is deleted and created again': [
    {},
    (run) => {
      run.issue({
        type: 'createTopic',
        topic: 'carts',
        assignment: { 0: [1, 2] },
        configs: { 'min.insync.replicas': '2' },
      });
      run.next('BecameFollower', { topic: 'carts' });
      run.each('killProcess', 'b2');
      run.next('ElrChanged', { topic: 'carts', elr: [2] });
      run.issue({ type: 'deleteTopic', topic: 'carts' });
      run.next('TopicDeleted');
      run.issue({ type: 'createTopic', topic: 'carts', assignment: { 0: [1, 3] } });
      run.next('BecameLeader', { topic: 'carts' });
      run.issue({ type: 'produce', client: 'all', topic: 'carts', partition: 0, key: null, value: 'new' });
      run.next('RecordsAcknowledged', { topic: 'carts' });
    },
  ],
  'a commit is in flight while its member detects a truncation': [
    {
      brokerConfigs: { 'offsets.topic.replication.factor': '1' },
      partitionCount: 3,
      replicationFactor: 1,
      member: {
        configs: { 'auto.commit.interval.ms': '1000', 'request.timeout.ms': '60000', 'session.timeout.ms': '60000' },
      },
    },
    (run) => {
      const coordinator = run.next('OffsetsCommitted').host;
      const partition = truncateUnderMember(run, coordinator, () => {
        run.each('killProcess', 'all');
        run.issue({ type: 'cutLink', from: coordinator, to: 'member-1', oneWay: true });
      });
      run.issue({
        type: 'addProducer',
        name: 'idle',
        config: { ...ORDERS, configs: {}, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 },
      });
      run.next('PositionReset', { client: 'member-1', partition });
      run.issue({ type: 'produce', client: 'idle', ...ORDERS, partition, key: null, value: 'new' });
      const { nextOffset } = run.next('RecordsConsumed', { client: 'member-1', partition });
      run.links('healLink', coordinator, 'member-1');
      run.next('PositionsCommitted', ({ offsets }) =>
        offsets.some((one) => one.partition === partition && one.offset > nextOffset),
      );
    },
  ],
  'a group processes an offset that was reused after a power cut': [
    { partitionCount: 3, replicationFactor: 1, member: { commit: 'beforeProcessing', processingMs: 20 } },
    (run) => {
      const partition = truncateUnderMember(run, run.next('OffsetsCommitted').host);
      run.next(
        'RecordProcessed',
        (again) =>
          again.partition === partition &&
          run.earlier('RecordProcessed', { partition, offset: again.offset }).length > 1,
      );
    },
  ],
  'a paused member finishes its records after another member has moved on': [
    { brokerCount: 1, member: { commit: 'beforeProcessing', processingMs: 20 } },
    (run) => {
      run.next('PositionsCommitted');
      run.each('pauseProcess', 'member-1');
      run.issue({
        type: 'addConsumer',
        name: 'member-2',
        config: { ...ORDERS, group: GROUP, commit: 'beforeProcessing', processingMs: 20, configs: {} },
      });
      const { offset } = run.next('RecordProcessed', { client: 'member-2' });
      run.each('resumeProcess', 'member-1');
      expect(run.next('RecordProcessed', { client: 'member-1' }).offset).toBeLessThan(offset);
    },
  ],
  'a consumer reads a transaction whose marker a deposed leader committed': [
    {
      brokerCount: 1,
      isTransactional: true,
      member: {
        partitions: [0],
        processingMs: 1,
        configs: { 'isolation.level': 'read_committed', 'max.poll.records': '1' },
      },
    },
    (run) => {
      run.next('RecordsConsumed', { client: 'member-1' });
      run.next('TransactionStateChanged', { state: 'PrepareCommit' });
      run.links('cutLink', 'b1', 'c101');
      run.each('pauseProcess', 'b1');
      run.each('killProcess', 'all');
      run.next('LeaderElected', { ...ORDERS, leader: -1 });
      run.each('resumeProcess', 'b1');
      const marker = run.next('RecordsAppended', ({ producer }) => producer?.marker === 'COMMIT');
      run.next('RecordsConsumed', ({ client, nextOffset }) => client === 'member-1' && nextOffset >= marker.baseOffset);
    },
  ],
  'a deposed leader commits records that its follower has since lost in a power cut': [
    { replicationFactor: 2, hasElr: false },
    (run) => {
      const {
        leader,
        followers: [follower = ''],
      } = partitionOf(run);
      loseWrites(run, follower, () => {
        run.next('RecordsAppended', { ...ORDERS, host: follower });
        run.each('pauseProcess', leader);
        run.each('killProcess', 'all');
        run.next('LeaderElected', ORDERS);
      });
      run.each('start', follower, 'all');
      run.next('RecordsAcknowledged');
      run.links('cutLink', leader, 'c101');
      run.each('resumeProcess', leader);
      run.next('HighWatermarkAdvanced', { ...ORDERS, host: leader, role: 'leader', leaderEpoch: 0 });
    },
  ],
  'a consumer reads segments that an unfinished cleaning has compacted': [
    { brokerCount: 1, isCompacted: true, isTransactional: true },
    (run) => {
      run.issue({ type: 'pauseConsumer', client: 'reader' });
      run.issue({ type: 'slowLink', from: 'reader', to: 'b1', latencyMs: 1, jitterMs: 0 });
      const { firstDirtyOffset: to } = run.next(
        'LogCleaningStarted',
        (cleaning) => cleaning.firstUncleanableOffset - cleaning.firstDirtyOffset > 30,
      );
      const cleanedCount = run.earlier('LogCleaned').length;
      const nextOffsets = (): string | undefined =>
        recordsOfReplica(run.player.world, 1, 'orders-0')
          ?.flatMap(({ offset }) => (offset >= to && offset < to + 10 ? [offset] : []))
          .join();
      const before = nextOffsets();
      run.issue({ type: 'seek', client: 'reader', ...ORDERS, partition: 0, to });
      run.until(() => nextOffsets() !== before);
      run.issue({ type: 'resumeConsumer', client: 'reader' });
      run.next('RecordsConsumed', { client: 'reader' });
      expect(run.earlier('LogCleaned')).toHaveLength(cleanedCount);
    },
  ],
  'a broker in ZooKeeper mode loses power while it flushes its logs to shut down': [
    { mode: 'zookeeper' },
    (run) => {
      loseWrites(run, 'b1', () => {
        run.each('stopProcess', 'b1');
        run.until(() => {
          const process = runnerOf(run.player.world, 'b1')?.state.process.state;
          return process?.kind === 'kafka' && process.state.phase.name === 'stopping';
        });
      });
      run.next('ZooKeeperSessionClosed');
      run.each('start', 'b1');
      expect(run.next('BrokerStarting').cleanShutdownFound).toBe(false);
    },
  ],
  'a KRaft broker loses power while it flushes its logs to shut down': [
    {},
    (run) => {
      run.each('stopProcess', 'b1');
      run.until(() => {
        const process = runnerOf(run.player.world, 'b1')?.state.process.state;
        return process?.kind === 'kraft' && process.state.brokerServer?.phase.name === 'stopping';
      });
      run.issue({ type: 'powerOff', machine: 'b1', tornPages: true });
      run.next('PoweredOff', ({ lostBytes }) => lostBytes > 0);
      run.each('start', 'b1');
      run.next('UncleanShutdownDetected', { brokerId: 1 });
    },
  ],
  'a repaired log dir has a replica of a topic that was created again in the other': [
    { hasTwoDisks: true },
    (run) => {
      const creation = { type: 'createTopic', topic: 'carts', partitionCount: 1, replicationFactor: 3 } as const;
      const logDir = (): string | undefined => getPartition(brokerOn(run, 'b3'), 'carts-0')?.log.dir.split('/')[0];
      const restart = (): void => {
        run.each('killProcess', 'b3');
        run.next('BrokerFenced', { brokerId: 3 });
        run.each('start', 'b3');
        run.next('BrokerUnfenced', { brokerId: 3 });
      };
      run.issue(creation);
      run.until(() => logDir() === 'data-2');
      run.issue({ type: 'failDisk', machine: 'b3', dir: 'data-2' });
      restart();
      run.issue({ type: 'deleteTopic', topic: 'carts' });
      run.next('CommandDone');
      run.issue(creation);
      run.until(() => logDir() === 'data-1');
      run.issue({ type: 'healDisk', machine: 'b3', dir: 'data-2' });
      restart();
      run.until(() => logDir() === 'data-1');
      expect(brokerOn(run, 'b3').logsToDelete.map(({ dir }) => dir)).toEqual([
        expect.stringMatching(/^data-2\/carts-0\./),
      ]);
    },
  ],
};

describe('the cluster recovers and violates no invariant', () => {
  test.each(Object.entries(CASES))('when %s', (_, [setup, followPath]) => {
    expect(failureAfter(setup, followPath)).toBeNull();
  });
});

describe('the checks of the swarm', () => {
  test('the offsets of a zombie do not count as part of its successor’s transaction', () => {
    expect(
      failureAfter({ isTransactional: true }, (run) => {
        const { config } = required(run.player.world.scenario.cluster.producers.at(-1), 'the transactional producer');
        run.next('TransactionBegun');
        run.issue({
          type: 'sendOffsetsToTransaction',
          client: 'payer',
          group: 'copiers',
          offsets: [{ ...ORDERS, partition: 0, offset: 1 }],
        });
        run.next('RecordsAppended', ({ topic, producer }) => topic === '__consumer_offsets' && producer !== null);
        run.each('pauseProcess', 'payer');
        run.issue({ type: 'addProducer', name: 'copy', config });
        run.next('TransactionBegun', { client: 'copy' });
        run.each('resumeProcess', 'payer');
        run.next('TransactionOffsetsSent', { client: 'payer' });
        run.next('TransactionCommitted', { client: 'copy' });
        run.issue({ type: 'removeClient', client: 'copy' });
      }),
    ).toBeNull();
  });

  test('an injected error for a batch that was written makes a 3.9 producer reuse its sequence numbers, as in Kafka', () => {
    expect(
      failureAfter({ mode: 'zookeeper', isTransactional: true }, (run) => {
        const fault = { type: 'injectFault', api: 'Produce', clientId: 'payer' } as const;
        run.next('TransactionAborted');
        run.issue({ ...fault, action: 'dropResponse' });
        run.next('FaultTriggered');
        run.issue({ ...fault, action: 'error', error: 'TOPIC_AUTHORIZATION_FAILED' });
        run.until(() => run.player.checker.checkerState.exemptions.has('injected-error'));
      }),
    ).toBeNull();
  });

  test.each([
    ['rejoins if the log starts with a whole batch', 'from', 0, false],
    ['fails if the log starts inside a batch and within its diverged records', 'end', -1, true],
    ['fails if the log starts inside a batch and at the end of its diverged records', 'end', 0, true],
    ['rejoins if the log starts inside a batch and after its diverged records', 'end', 1, false],
  ] as const)('a follower %s, as in Kafka', (_, bound, distance, fails) => {
    let exemptions: ReadonlyMap<string, number> = new Map();
    const failure = failureAfter({}, (run) => {
      ({ exemptions } = run.player.checker.checkerState);
      const { oldLeader, ...offsets } = divergeInsideBatch(run);
      run.issue({ type: 'deleteRecords', ...ORDERS, partition: 0, beforeOffset: offsets[bound] + distance });
      run.next('LogStartOffsetIncremented', ORDERS);
      run.each('start', oldLeader);
      run.next('BecameFollower', { ...ORDERS, host: oldLeader });
      if (fails) run.until(() => brokerOn(run, oldLeader).failedPartitions.includes('orders-0'));
      else run.next('IsrExpanded', ORDERS);
    });
    expect(failure).toBeNull();
    expect(exemptions.has('hidden-divergence')).toBe(fails);
  });

  test('the bound for a failover grows with each further election that the quorum needs', () => {
    expect(
      failureAfter({ quorumSize: 3 }, (run) => {
        const { world } = run.player;
        const boundMs = failoverBound(world);
        const boundsMs = [1, 2].map(() => {
          const { host } = required(run.earlier('ControllerActivated').at(-1), 'a controller');
          run.each('killProcess', host);
          run.next('ControllerActivated');
          run.each('start', host);
          run.next('RaftRoleChanged', { host, role: 'Follower' });
          return boundMs();
        });
        expect(boundsMs[1]).toBeGreaterThan(boundsMs[0] ?? Infinity);
      }),
    ).toBeNull();
  });

  test('a survivable run fails if it needs an exemption for lost data', () => {
    const { failure } = playAndHeal(
      swarmScenario(1, { ...SMALL_CLUSTER, mode: 'zookeeper', brokerCount: 1 }),
      ({ player }) => new RegressionScript(player, []).issue({ type: 'replaceDisk', machine: 'b1' }),
      { isSurvivable: true },
    );
    expect(failure?.check).toBe('lost-data');
  });
});
