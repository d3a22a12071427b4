import type { Command } from '../../../engine/world/command.ts';
import type { ClusterSpec } from '../../../engine/world/scenario.ts';
import { SMALL_MACHINES, smallConsumer, smallProducer } from '../../../scenario/format/small-machines.ts';
import { THREE_PARTITIONS, smallCluster } from './measurements.ts';

export const REPLAY_LOAD = 60;
/** By then, the log is several times as large as the page cache. */
export const HISTORY_MS = 10_000;
export const ADD_AUDIT: Command = { type: 'addConsumer', name: 'audit', config: smallConsumer('audit') };

/** A cluster that carries its load until a consumer reads old records. Its page caches fill up within seconds. */
export const REPLAY_CLUSTER: ClusterSpec = {
  ...smallCluster({ assignment: THREE_PARTITIONS, producer: smallProducer(REPLAY_LOAD, { 'batch.size': '8192' }) }),
  hardware: { ...SMALL_MACHINES, pageCacheBytes: 200_000 },
};
