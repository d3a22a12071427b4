import { describe, expect, test } from 'vitest';
import { getPartition } from '../engine/broker/state/broker-state.ts';
import { required } from '../engine/kernel/assert.ts';
import { brokerInProcess } from '../engine/machine/process-kinds.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { runnerOf } from '../engine/world/world-state.ts';
import { failureAfter } from './healing.test-support.ts';
import type { RegressionScript } from './regression-script.test-support.ts';

const ORDERS = { topic: 'orders' } as const;
const brokerConfigs = { 'log.flush.interval.messages': '1' };

function replicasOf({ player }: RegressionScript): string[] {
  const partition = clusterImage(player.world).partitions.find(({ topic }) => topic === 'orders');
  return partition?.replicas.map((id) => `b${id}`) ?? [];
}

function recoveryPointOf({ player }: RegressionScript, host: string): number {
  const broker = required(brokerInProcess(runnerOf(player.world, host)?.state.process.state), 'a running broker');
  return required(getPartition(broker, 'orders-0'), 'a replica').log.recoveryPoint;
}

/** Makes a replica's next flush take longer than a request timeout, and returns the offset of the batch that it stores. */
function stallNextFlush(run: RegressionScript, host: string): number {
  run.issue({ type: 'slowDisk', machine: host, factor: 200 });
  const { baseOffset } = run.next('RecordsAppended', { ...ORDERS, host });
  run.issue({ type: 'slowDisk', machine: host, factor: 1 });
  return baseOffset;
}

describe('with flush.messages=1', () => {
  test('a leader acknowledges the retry of a batch only after the flush of its first attempt', () => {
    const failure = failureAfter({ brokerConfigs, replicationFactor: 1 }, (run) => {
      const [leader = ''] = replicasOf(run);
      const baseOffset = stallNextFlush(run, leader);
      run.next('ProduceRetried', ORDERS);
      run.next('RecordsAcknowledged', { ...ORDERS, baseOffset });
      expect(recoveryPointOf(run, leader)).toBeGreaterThan(baseOffset);
    });
    expect(failure).toBeNull();
  });

  test('a follower reports no batch to a new leader while it is flushing it', () => {
    const failure = failureAfter({ brokerConfigs }, (run) => {
      const [leader = '', , follower = ''] = replicasOf(run);
      const baseOffset = stallNextFlush(run, follower);
      run.each('stopProcess', leader);
      const { host, isr } = run.next('BecameLeader', ORDERS);
      expect(isr.map((id) => `b${id}`)).toEqual([host, follower]);
      run.next(
        'HighWatermarkAdvanced',
        (one) => one.host === host && one.topic === 'orders' && one.highWatermark > baseOffset,
      );
      const hasLeftIsr = run.earlier('IsrShrunk', { ...ORDERS, host }).length > 0;
      expect(hasLeftIsr || recoveryPointOf(run, follower) > baseOffset).toBe(true);
    });
    expect(failure).toBeNull();
  });
});
