import { numberConfig } from '../../engine/configs/effective-configs.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { World } from '../../engine/world/world-state.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import type { View } from '../../projection/view.ts';
import { sessionTimeoutMs } from '../fault-schedule.ts';
import type { DrillWarning } from './drill-result.ts';

/** Real clients waited up to twice the session timeout for a failover, which is longer than the simulated ones do. */
const REAL_PAUSE_SESSIONS = 2;

/** Returns the weaknesses that no failure of the drill needs to reveal. */
export function warningsOf({ assumed = [] }: Scenario, world: World, { brokers }: View): readonly DrillWarning[] {
  const configs = { ...world.profile.brokerConfigs, ...world.scenario.cluster.brokerConfigs };
  const factor = numberConfig('broker', 'transaction.state.log.replication.factor', configs);
  const minIsr = numberConfig('broker', 'transaction.state.log.min.isr', configs);
  const isStated = !assumed.includes('offsets.topic.replication.factor');
  const isWeak = factor > brokers.length || (factor <= minIsr && brokers.length > 1);
  const pauseMs = REAL_PAUSE_SESSIONS * sessionTimeoutMs(world);
  const timeoutMs = Math.min(
    ...world.runners.map(({ state }) => producerInProcess(state.process.state)?.settings.deliveryTimeoutMs ?? Infinity),
  );
  return [
    ...(isStated && isWeak ? [{ kind: 'transactionLog', factor, minIsr, brokerCount: brokers.length } as const] : []),
    ...(timeoutMs < pauseMs ? [{ kind: 'deliveryTimeout', timeoutMs, pauseMs } as const] : []),
  ];
}
