import type { Command } from '../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../engine/world/scenario.ts';
import { openingTimeOf } from '../scenario/built-in/opening-time.ts';
import type { ProducerSpec } from '../engine/world/command-fields.ts';

/** The commands that define a cluster, as opposed to faults, records and queries. */
const SET_UP_COMMANDS: ReadonlySet<Command['type']> = new Set([
  'addBroker',
  'addProducer',
  'alterProducer',
  'removeClient',
  'createTopic',
  'createPartitions',
  'deleteTopic',
  'alterConfig',
  'alterPartitionReassignments',
  'updateFeatures',
] as const);

/** Set-up commands follow each other within this time, however long the user took. */
const MAX_SET_UP_GAP_MS = 3000;
const MIN_RECORDS_PER_SECOND = 2;
const MAX_RECORDS_PER_SECOND = 10;
const MAX_VALUE_BYTES = 1024;
const MAX_ADDED_PRODUCERS = 3;

/**
 * Returns the scenario on which a search injects faults. It has the cluster's settings and its later changes to them,
 * but none of its faults. Every producer writes steadily. Consumers are left out, because no guarantee depends on them.
 */
export function searchScenarioOf(scenario: Scenario): Scenario {
  const commands: TimedCommand[] = [];
  for (const { atMs, command } of scenario.commands.toSorted((a, b) => a.atMs - b.atMs)) {
    if (!SET_UP_COMMANDS.has(command.type)) continue;
    const latestMs = Math.max(openingTimeOf(scenario) / 1000, (commands.at(-1)?.atMs ?? 0) + MAX_SET_UP_GAP_MS);
    commands.push({ atMs: Math.min(atMs, latestMs), command: withSteadyTraffic(command) });
  }
  const producers = scenario.cluster.producers.map(({ name, config }) => ({ name, config: steadyWorkload(config) }));
  const cluster = { ...scenario.cluster, producers, consumers: [] };
  const { name, title, seed } = scenario;
  return { format: 1, name, title, seed, cluster, commands, claims: [], untilMs: commands.at(-1)?.atMs ?? 0 };
}

/** Adds a producer with Kafka's default settings for each of the first topics. */
export function withProducers(scenario: Scenario, topics: readonly string[]): Scenario {
  const taken = JSON.stringify([scenario.cluster.producers, scenario.commands]);
  const added = topics.slice(0, MAX_ADDED_PRODUCERS).map((topic, i) => {
    let name = `producer-${i + 1}`;
    while (taken.includes(`"${name}"`)) name = `new-${name}`;
    return { name, config: steadyWorkload({ configs: {}, topic, recordsPerSecond: 0, keyCount: 0, valueBytes: 0 }) };
  });
  return { ...scenario, cluster: { ...scenario.cluster, producers: [...scenario.cluster.producers, ...added] } };
}

function withSteadyTraffic(command: Command): Command {
  if (command.type === 'addProducer') return { ...command, config: steadyWorkload(command.config) };
  if (command.type !== 'alterProducer') return command;
  const { workload, ...rest } = command;
  return workload?.topic === undefined ? rest : { ...rest, workload: { topic: workload.topic } };
}

/** Returns an endless workload of numbered records, at a rate that keeps a schedule short. */
function steadyWorkload(spec: ProducerSpec): ProducerSpec {
  const { configs, topic, keyCount, recordsPerSecond, valueBytes, valueLabel = 'record', transaction } = spec;
  return {
    configs,
    topic,
    keyCount,
    recordsPerSecond: Math.min(MAX_RECORDS_PER_SECOND, Math.max(MIN_RECORDS_PER_SECOND, recordsPerSecond)),
    valueBytes: Math.min(MAX_VALUE_BYTES, valueBytes),
    valueLabel,
    ...(configs['transactional.id'] === undefined ? {} : { transaction: transaction ?? { recordCount: 5 } }),
  };
}
