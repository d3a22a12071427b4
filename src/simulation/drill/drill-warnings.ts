import { numberConfig } from '../../engine/configs/effective-configs.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { World } from '../../engine/world/world-state.ts';
import { consumerInProcess, producerInProcess } from '../../engine/machine/process-kinds.ts';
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
  const [shortest] = timeoutsOf(world).toSorted((a, b) => a.timeoutMs - b.timeoutMs);
  return [
    ...(isStated && isWeak ? [{ kind: 'transactionLog', factor, minIsr, brokerCount: brokers.length } as const] : []),
    ...(shortest !== undefined && shortest.timeoutMs < pauseMs
      ? [{ kind: 'timeout', ...shortest, pauseMs } as const]
      : []),
  ];
}

/** Returns the clients' timeouts that a call has to outlast if it begins just as a broker fails. */
function timeoutsOf({ runners }: World): readonly { readonly config: string; readonly timeoutMs: number }[] {
  return runners.flatMap(({ state: { process } }) => {
    const [producer, consumer] = [producerInProcess(process.state), consumerInProcess(process.state)];
    const isTransactional = producer?.config.configs['transactional.id'] !== undefined;
    const timeouts = {
      'delivery.timeout.ms': producer?.settings.deliveryTimeoutMs,
      'transaction.timeout.ms': isTransactional ? producer?.settings.transactionTimeoutMs : undefined,
      'max.block.ms': isTransactional ? producer?.settings.maxBlockMs : undefined,
      'default.api.timeout.ms': consumer?.config.commit === undefined ? undefined : consumer.settings.apiTimeoutMs,
    };
    return Object.entries(timeouts).flatMap(([config, timeoutMs]) =>
      timeoutMs === undefined ? [] : { config, timeoutMs },
    );
  });
}
