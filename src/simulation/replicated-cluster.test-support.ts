import type { TraceRecord } from '../engine/machine/contract.ts';
import type { ClusterSpec } from '../engine/world/scenario.ts';
import { newPlayer } from '../runtime/in-process/player.ts';
import { RegressionScript } from './regression-script.test-support.ts';

/** Boots three brokers that replicate `orders-0` with min ISR 2, and plays until a record is acknowledged. */
export function replicatedCluster(overrides: Partial<ClusterSpec>): RegressionScript {
  const trace: TraceRecord[] = [];
  const cluster: ClusterSpec = {
    mode: 'kraft',
    brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
    brokerConfigs: {},
    timing: 'classroom',
    epochMs: 1_700_000_000_000,
    topics: [
      {
        topic: 'orders',
        partitionCount: 1,
        replicationFactor: 3,
        assignment: { 0: [1, 2, 3] },
        configs: { 'min.insync.replicas': '2' },
      },
    ],
    producers: [
      { name: 'writer', config: { topic: 'orders', recordsPerSecond: 1, keyCount: 1, valueBytes: 8, configs: {} } },
    ],
    consumers: [],
    ...overrides,
  };
  const player = newPlayer(
    {
      format: 1,
      name: 'test',
      title: { en: 'Test', ko: 'Test' },
      seed: 1,
      cluster,
      commands: [],
      claims: [],
      untilMs: 0,
    },
    { onTrace: (record) => trace.push(record) },
  );
  const run = new RegressionScript(player, trace);
  run.next('RecordsAcknowledged');
  return run;
}
