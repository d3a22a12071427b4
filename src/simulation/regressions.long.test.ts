import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { required } from '../engine/kernel/assert.ts';
import { mapEntries } from '../engine/kernel/persistent-map.ts';
import { brokerInProcess, consumerInProcess } from '../engine/machine/process-kinds.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { parseScenarioText } from '../scenario/format/parse-scenario.ts';
import { nowMs } from './fault-schedule.ts';
import { RegressionScript } from './regression-script.test-support.ts';

const FOLDER = new URL('./regressions/', import.meta.url);
const ORDERS = { topic: 'orders' } as const;

/**
 * For each scenario that the swarm shrank from a failure, the path that it must still take. Where a fault must hit a
 * short window, the script issues it instead of the file.
 */
const PATHS: Readonly<Record<string, (run: RegressionScript) => void>> = {
  'acknowledged-after-unclean-election'(run) {
    run.next('LeaderElected', { strategy: 'unclean' });
    const fromOffset = run.earlier('HighWatermarkAdvanced', { brokerId: 1 }).at(-1)?.highWatermark ?? 0;
    run.next('RecordsAcknowledged', { nodeId: 1 });
    run.next('LogTruncated', { brokerId: 1 });
    const late = run.earlier('RecordsAcknowledged', (ack) => ack.nodeId === 1 && ack.baseOffset >= fromOffset);
    const recordCount = late.reduce((sum, ack) => sum + ack.recordCount, 0);
    expect(run.player.checker.checkerState.losses.at(-1)).toMatchObject({
      kind: 'unclean election',
      fromOffset,
      recordCount,
    });
  },
  'batches-starved-by-metadata'(run) {
    run.next('LinkChanged');
    for (let i = 0; i < 10; i++) run.next('RecordsAcknowledged', { ...ORDERS, partition: 0 });
    expect(clusterImage(run.player.world).partitions.map(({ leader }) => leader)).toContain(-1);
  },
  'cancelled-replica-is-proposed-for-isr'(run) {
    const carts = { topic: 'carts', partition: 0 } as const;
    run.next('ReplicaStopped', { ...carts, brokerId: 2, deleted: true });
    expect(run.next('IsrChangeRequested', carts).replicas).toEqual([2]);
    run.next('BecameLeader', { ...carts, brokerId: 1 });
    expect(run.earlier('IsrExpanded', carts).flatMap(({ added }) => added)).not.toContain(2);
  },
  'coordinator-loads-uncommitted-state'(run) {
    const state = { topic: '__transaction_state', partition: 1, brokerId: 2 };
    const loaded = run.next('BecameLeader', state);
    expect(loaded.highWatermark).toBeLessThan(loaded.logEndOffset);
    expect(run.next('BecameLeader', state).logEndOffset).toBe(loaded.highWatermark);
    expect(run.next('TransactionStateChanged', { state: 'PrepareCommit' }).partitions).toEqual(['orders-0']);
    expect(run.next('TransactionCommitted').partitions).toEqual(['orders-0', 'orders-1']);
  },
  'deposed-controller-reports-late'(run) {
    run.next('ProcessResumed');
    run.next('LeaderElected', ({ topic, partition, leaderEpoch }) =>
      run.earlier('LeaderElected', { topic, partition }).some((newer) => newer.leaderEpoch > leaderEpoch),
    );
  },
  'deposed-leader-after-unclean-election'(run) {
    run.next('LeaderElected', { strategy: 'unclean' });
    nextStaleHighWatermark(run);
  },
  'deposed-leader-writes-to-replaced-disk'(run) {
    const carts = { topic: 'carts', partition: 1 } as const;
    run.next('DiskReplaced', { host: 'b1' });
    const { leaderEpoch } = run.next('BecameLeader', { ...carts, brokerId: 1, logEndOffset: 0 });
    expect(run.earlier('LeaderElected', carts).at(-1)?.leaderEpoch).toBeGreaterThan(leaderEpoch);
    run.next('HighWatermarkAdvanced', { ...carts, leaderEpoch, previous: 0 });
  },
  'find-coordinator-starved-by-metadata'(run) {
    run.next('ProducerIdAssigned', { client: 'payer' });
    run.next('TransactionCommitted');
  },
  'log-dir-fails-during-loading'(run) {
    run.next('ProcessKilled');
    run.next('BrokerRegistered', { brokerId: 2 });
    const loadCount = run.earlier('LogRecovered').length;
    run.issue({ type: 'failDisk', machine: 'b2', dir: '/data-2' });
    run.next('LogDirFailed');
    expect(run.earlier('LogRecovered', { partition: 1 })).toHaveLength(loadCount);
    run.next('DiskHealed');
    run.next('BrokerRegistered', { brokerId: 2 });
    run.until(() => clusterImage(run.player.world).partitions.every(({ isr }) => isr.length === 2));
  },
  'markers-queued-for-a-broker-that-left'(run) {
    const { host } = run.next('TransactionStateChanged', { state: 'CompleteCommit' });
    const queuedFor = (): string[] => {
      const broker = brokerInProcess(runnerOf(run.player.world, host)?.state.process.state);
      return mapEntries(required(broker, 'the coordinator').transactionCoordinator.markers.queues).flatMap(
        ([id, { waiting }]) => (waiting.length > 0 && `b${id}` !== host ? [`b${id}`] : []),
      );
    };
    run.until(() => queuedFor().length > 0);
    const [leader = ''] = queuedFor();
    run.links('cutLink', leader, host);
    run.each('pauseProcess', leader);
    run.next('ZooKeeperSessionClosed');
    expect(queuedFor()).toContain(leader);
    for (const { name } of run.player.world.scenario.cluster.producers)
      run.next('TransactionCommitted', { client: name });
  },
  'metadata-starved-by-batches'(run) {
    run.next('PartitionsAdded');
    run.next('RecordsAcknowledged', { ...ORDERS, partition: 1 });
  },
  'power-cut-and-offline-log-dir'(run) {
    run.next('PoweredOff', ({ lostBytes }) => lostBytes > 0);
    run.next('LogDirFailed');
    run.next('BrokerStopped', { clean: true });
    run.next('DiskHealed');
    nextShortenedLog(run);
  },
  'power-cut-leaves-a-gap'(run) {
    const { lostFiles } = run.next('PoweredOff');
    run.next('LogRecovered', ({ topic, partition, segments, logEndOffset }) =>
      segments
        .filter((offset) => offset <= logEndOffset)
        .slice(0, -1)
        .some((offset) => lostFiles.includes(`${topic}-${partition}/${String(offset).padStart(20, '0')}.log`)),
    );
  },
  'power-cut-repeats-a-producer-epoch'(run) {
    run.next('PoweredOff');
    const { producerId, producerEpoch } = required(run.earlier('TransactionBegun').at(-1), 'an open transaction');
    run.next('TransactionBegun', { producerId, producerEpoch });
    run.next('TransactionOffsetsSent');
    expect(run.next('TransactionStateChanged', { state: 'PrepareCommit' }).partitions).toEqual(['orders-0']);
  },
  'restarted-coordinator-skips-offline-partition'(run) {
    const invoices = { topic: 'invoices', partition: 0 } as const;
    run.next('LeaderElected', { ...invoices, leader: -1 });
    const appendCount = run.earlier('RecordsAppended', invoices).length;
    run.next('ControllerElected', { brokerId: 3 });
    run.next('TransactionStateChanged', { brokerId: 2, state: 'CompleteCommit' });
    expect(run.earlier('RecordsAppended', invoices)).toHaveLength(appendCount);
    run.until(() => run.player.checker.checkerState.exemptions.has('skipped-marker'));
  },
  'restarted-zookeeper-leader-sends-old-snapshot'(run) {
    run.next('PoweredOn', { host: 'zk1' });
    run.next('ZooKeeperFollowing', { server: 2, leader: 1 });
  },
  'retried-offsets-outlive-timed-out-write'(run) {
    const log = { topic: '__consumer_offsets', partition: 0, role: 'leader' } as const;
    run.next('LinkChanged', { host: 'b1' });
    run.next('RecordsAppended', log);
    const timeoutMs = nowMs(run.player.world) + 5000;
    run.next('RecordsAppended', log);
    expect(nowMs(run.player.world)).toBeLessThan(timeoutMs);
    run.next('HighWatermarkAdvanced', log);
    expect(nowMs(run.player.world)).toBeGreaterThan(timeoutMs);
    const { offsets } = run.next('TransactionOffsetsSent');
    expect(run.next('PositionReset', { client: 'processor-2' }).offset).toBe(offsets[0]?.offset);
  },
  'late-fetch-response-of-deposed-leader'(run) {
    run.until(() => {
      const consumer = consumerInProcess(runnerOf(run.player.world, 'member-1')?.state.process.state ?? null);
      return (
        consumer !== null &&
        mapEntries(consumer.partitions).some(([, part]) => (part.fetched?.highWatermark ?? -1) > part.highWatermark)
      );
    });
    run.next('RecordsConsumed', { client: 'member-1', partition: 1 });
  },
  'stale-replica-after-power-cut'(run) {
    run.until(() => run.player.checker.checkerState.lostCommitted.size > 0);
    nextStaleHighWatermark(run);
  },
  'unclean-leader-has-retry-at-another-offset'(run) {
    const part = { ...ORDERS, partition: 1 };
    const { leader } = run.next('LeaderElected', { ...part, strategy: 'unclean' });
    const last = required(run.earlier('RecordsAppended', { ...part, brokerId: leader }).at(-1), 'a last batch');
    const [retry] = run.earlier('RecordsAcknowledged', { ...part, sentCrc: last.sentCrc });
    expect(retry?.baseOffset).toBeGreaterThan(last.baseOffset);
    expect(retry?.baseOffset).toBeLessThan(last.logEndOffset);
    expect(run.player.checker.checkerState.losses.find(({ partition }) => partition === 'orders-1')).toMatchObject({
      kind: 'unclean election',
      fromOffset: retry?.baseOffset,
    });
  },
};

/** Waits until a replica advances its high watermark in a leader epoch that has ended. */
function nextStaleHighWatermark(run: RegressionScript): void {
  run.next('HighWatermarkAdvanced', ({ topic, partition, leaderEpoch }) =>
    run.earlier('BecameLeader', { topic, partition }).some((newer) => newer.leaderEpoch > leaderEpoch),
  );
}

/** Waits until a broker loads a log that has lost records. */
function nextShortenedLog(run: RegressionScript): void {
  run.next('LogRecovered', ({ brokerId, topic, partition, logEndOffset }) =>
    run.earlier('RecordsAppended', { brokerId, topic, partition }).some((lost) => lost.logEndOffset > logEndOffset),
  );
}

test('every regression scenario has a path', () => {
  expect(readdirSync(FOLDER).sort()).toEqual(
    Object.keys(PATHS)
      .map((name) => `${name}.json`)
      .sort(),
  );
});

test.each(Object.entries(PATHS))('%s reaches the repaired path and violates no invariant', (name, followPath) => {
  const parsed = parseScenarioText(readFileSync(new URL(`${name}.json`, FOLDER), 'utf8'));
  if (!parsed.ok) throw new Error(`${parsed.path}: ${parsed.reason}`);
  const trace: TraceRecord[] = [];
  const player = newPlayer(parsed.value, { onTrace: (record) => trace.push(record) });
  followPath(new RegressionScript(player, trace));
  playUntil(player, Math.max(parsed.value.untilMs, nowMs(player.world)));
  expect(player.checker.checkerState.violations).toEqual([]);
});
