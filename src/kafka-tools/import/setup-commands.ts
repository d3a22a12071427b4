import { numberConfig } from '../../engine/configs/effective-configs.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec, TimedCommand } from '../../engine/world/scenario.ts';
import type { DescribedTopic } from './described-cluster.ts';
import { leaderFirst, minReplicaCount } from './imported-topics.ts';
import type { InferredFailures } from './infer-failures.ts';

/** The time at which a scenario without setup commands opens. The topics exist by then. */
const OPENING_MS = 22_000;
/** The delay between setup steps, long enough for each to take effect. */
const STEP_INTERVAL_MS = 14_000;

/**
 * Returns the commands that lead to the described state. Each topic is created with its leader as the first replica and
 * with the smallest replica count of its partitions, since Kafka requires equal counts. The commands then add the other
 * replicas, fail the brokers, and finally restore the described replica order, which does not change the leader.
 */
export function setupCommands(
  topics: readonly DescribedTopic[],
  failures: InferredFailures,
  { mode, brokerConfigs }: Pick<ClusterSpec, 'mode' | 'brokerConfigs'>,
): { readonly commands: readonly TimedCommand[]; readonly settledMs: number } {
  const rows = topics.flatMap(({ topic, partitions }) =>
    partitions.map((row) => ({ topic, fewest: minReplicaCount(partitions), ...row })),
  );
  const { dead, lastToFail, temporarilyDown, cuts } = failures;
  const failingLate = new Set(lastToFail.flat());
  const displaced = rows.filter((row) => row.leader !== null && temporarilyDown.includes(row.leader));
  const steps: readonly (readonly Command[])[] = [
    rows
      .filter((row) => row.replicas.length > row.fewest)
      .map((row) => ({
        type: 'alterPartitionReassignments',
        topic: row.topic,
        partition: row.partition,
        replicas: leaderFirst(row),
      })),
    // After a clean shutdown, a broker would still be in the ELR when it returns, and would be elected.
    [...dead.filter((id) => !failingLate.has(id)), ...temporarilyDown].map((id) => ({
      type: mode === 'kraft' && temporarilyDown.includes(id) ? 'killProcess' : 'stopProcess',
      machine: brokerHost(id),
    })),
    ...lastToFail.map((ids) => ids.map((id): Command => ({ type: 'killProcess', machine: brokerHost(id) }))),
    temporarilyDown.map((id) => ({ type: 'start', machine: brokerHost(id) })),
    // These partitions went offline too, because their leadership passed to a broker that then failed.
    displaced
      .filter(
        (row) => row.replicas.some((id) => failingLate.has(id)) && row.isr.every((id) => temporarilyDown.includes(id)),
      )
      .map(({ topic, partition }) => ({ type: 'electLeaders', electionType: 'UNCLEAN', topic, partition })),
    displaced.map(({ topic, partition }) => ({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition })),
    rows
      .filter((row) => leaderFirst(row)[0] !== row.replicas[0])
      .map(({ topic, partition, replicas }) => ({ type: 'alterPartitionReassignments', topic, partition, replicas })),
    cuts.map(({ from, to }) => ({ type: 'cutLink', from: brokerHost(from), to: brokerHost(to) })),
  ];
  // With cuts, the other brokers start after the controller.
  let nextMs = OPENING_MS + (cuts.length === 0 ? 2000 : 8000);
  const configMs = (name: string): number => numberConfig('broker', name, brokerConfigs);
  const failoverMs =
    configMs(mode === 'kraft' ? 'broker.session.timeout.ms' : 'zookeeper.session.timeout.ms') + STEP_INTERVAL_MS;
  const commands = steps.flatMap((step) => {
    const atMs = nextMs;
    if (step.length > 0) nextMs += step.some((command) => 'machine' in command) ? failoverMs : STEP_INTERVAL_MS;
    return step.map((command) => ({ atMs, command }));
  });
  // A leader looks for lagging followers twice in each `replica.lag.time.max.ms`.
  const shrinkMs = cuts.length === 0 ? 0 : Math.ceil(1.5 * configMs('replica.lag.time.max.ms'));
  return { commands, settledMs: commands.length === 0 ? OPENING_MS : nextMs + shrinkMs };
}
