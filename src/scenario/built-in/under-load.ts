import type { ClusterMode, Scenario } from '../../engine/world/scenario.ts';
import { bufferBytesFor } from '../../projection/load/buffer-size.ts';
import {
  LIGHT_LOAD,
  SMALL_BROKER_CONFIGS,
  SMALL_MACHINES,
  smallConsumer,
  smallMachines,
  smallProducer,
} from '../format/small-machines.ts';

/** By then the group is reading, and the figures are steady. */
const TIMES = { openMs: 12_000, untilMs: 60_000 };
const BATCH_BYTES = 16_384;
/** An unbatched producer takes four seconds to flush this when a config changes. Choosing a larger batch raises it. */
const UNBATCHED_BUFFER_BYTES = 32_768;

/** Returns what "Put it under load" opens: one partition on small machines, and a light load that is not batched. */
export function underLoad(mode: ClusterMode): Scenario {
  const configs = { 'batch.size': '0', 'buffer.memory': String(UNBATCHED_BUFFER_BYTES) };
  return {
    format: 1,
    name: 'under-load',
    title: { en: 'Under load', ko: '부하 실험' },
    seed: 1,
    cluster: { ...smallMachines({ assignment: [[1, 2, 3]], producer: smallProducer(LIGHT_LOAD, configs) }), mode },
    commands: [],
    claims: [],
    ...TIMES,
  };
}

/** Moves a new cluster to small machines, and gives its clients a light load and the buffers that suit them. */
export function onSmallMachines({ cluster, ...scenario }: Scenario): Scenario {
  const partitionCount = cluster.topics.reduce((sum, topic) => sum + topic.partitionCount, 0);
  const buffer = { 'buffer.memory': String(bufferBytesFor(BATCH_BYTES, partitionCount)) };
  return {
    ...scenario,
    cluster: {
      ...cluster,
      timing: 'kafka',
      hardware: SMALL_MACHINES,
      brokerConfigs: { ...SMALL_BROKER_CONFIGS, ...cluster.brokerConfigs },
      producers: cluster.producers.map(({ config: { topic, configs }, ...producer }) => ({
        ...producer,
        config: { ...smallProducer(LIGHT_LOAD, { ...configs, ...buffer }), topic },
      })),
      consumers: cluster.consumers.map(({ config, ...consumer }) => ({
        ...consumer,
        config: { ...config, configs: smallConsumer(config.group ?? '').configs },
      })),
    },
    ...TIMES,
  };
}
