import type { Scenario } from '../../engine/world/scenario.ts';
import { acks1LosesData } from './acks1-loses-data.ts';
import { addABroker } from './add-a-broker.ts';
import { batching } from './batching.ts';
import { beforeLeaderEpochs } from './before-leader-epochs.ts';
import { compaction } from './compaction.ts';
import { compressionRace } from './compression-race.ts';
import { duplicatesAndIdempotence } from './duplicates-and-idempotence.ts';
import { defaultCluster } from './default-cluster.ts';
import { emptyCluster } from './empty-cluster.ts';
import { exactlyOnce } from './exactly-once.ts';
import { firstLook } from './first-look.ts';
import { killTheLeader } from './kill-the-leader.ts';
import { minIsrRefusal } from './min-isr-refusal.ts';
import { oneConsumerTooMany } from './one-consumer-too-many.ts';
import { oneDiskOfTwo } from './one-disk-of-two.ts';
import { rebalance } from './rebalance.ts';
import { rollingRestart } from './rolling-restart.ts';
import { transactions } from './transactions.ts';
import { zombieController } from './zombie-controller.ts';
import { zookeeperMajority } from './zookeeper-majority.ts';
import { compression, moreLeaders, networkOut, requestThreads } from './bottlenecks-of-three-brokers.ts';
import { failover, newBroker, quota, replay } from './bottlenecks-of-four-brokers.ts';

/** All built-in scenarios in menu order. Links refer to them by name, so names must not change. */
export const builtInScenarios: readonly Scenario[] = [
  defaultCluster,
  emptyCluster,
  firstLook,
  killTheLeader,
  acks1LosesData,
  minIsrRefusal,
  rollingRestart,
  addABroker,
  zookeeperMajority,
  zombieController,
  beforeLeaderEpochs,
  compaction,
  oneDiskOfTwo,
  oneConsumerTooMany,
  rebalance,
  batching,
  compressionRace,
  duplicatesAndIdempotence,
  transactions,
  exactlyOnce,
  requestThreads,
  networkOut,
  moreLeaders,
  compression,
  newBroker,
  replay,
  quota,
  failover,
];

export function builtInScenario(name: string): Scenario | undefined {
  return builtInScenarios.find((scenario) => scenario.name === name);
}
