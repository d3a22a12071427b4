import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec, Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { threeBrokers } from '../../scenario/format/building-blocks.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { inferFailures, type InferredFailures } from './infer-failures.ts';
import type { DescribedCluster, DescribedTopic } from './described-cluster.ts';
import { consumersOf, producersFor } from './imported-clients.ts';
import { minReplicaCount, leaderFirst, topicsFor } from './imported-topics.ts';
import { noteStrings, type ImportNote } from './import-notes.ts';
import { renumberBrokers } from './renumber.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';

/** The time at which the scenario opens. With classroom timing, the topics exist by then. */
const OPENING_MS = 22_000;
/** The delay between setup steps, long enough for each to take effect. */
const STEP_INTERVAL_MS = 14_000;
/**
 * The time for the last step to take effect: a new replica joins the ISR, or a follower that cannot fetch leaves it.
 */
const FINAL_WAIT_MS = 18_000;

export type ImportResult =
  | { readonly ok: true; readonly scenario: Scenario; readonly notes: readonly ImportNote[]; readonly openAtMs: number }
  | { readonly ok: false; readonly reason: string };

/** Converts a described cluster to a scenario that leads to the described state. */
export function importCluster(described: DescribedCluster, options: { readonly withProducers: boolean }): ImportResult {
  const notes: ImportNote[] = [];
  const note = (one: ImportNote): void => void notes.push(one);
  const cluster = renumberBrokers(described, note);
  const own = cluster.topics.filter((topic) => !isInternal(topic.topic));
  for (const { topic } of cluster.topics) if (isInternal(topic)) note({ type: 'internalTopic', topic });
  const brokerIds = brokersOf(cluster);
  if (cluster.topics.length === 0) note({ type: 'brokersUnknown', brokerIds });
  const brokerConfigs = configsFor(brokerIds.length, note);
  const failures = inferFailures(own);
  const topics = topicsFor(own, cluster.groups, { brokerCount: brokerIds.length, note });
  const commands = setupCommands(own, failures);
  const settledMs = commands.length === 0 ? OPENING_MS : (commands.at(-1)?.atMs ?? 0) + FINAL_WAIT_MS;
  const movedMs = settledMs + FINAL_WAIT_MS;
  const moves = cluster.moves.map(({ topic, partition, replicas }): TimedCommand => ({
    atMs: movedMs,
    command: { type: 'alterPartitionReassignments', topic, partition, replicas },
  }));
  // An isolated follower stays in the ISR until it misses a record, so these topics need a producer.
  const cutOff = own.filter((topic) =>
    topic.partitions.some((row) =>
      failures.cuts.some(({ from, to }) => row.leader === to && row.replicas.includes(from)),
    ),
  );
  const written = options.withProducers ? [...cutOff, ...topics] : cutOff;
  const producers = producersFor([...new Set(written.map(({ topic }) => topic))]);
  const consumers = consumersOf(cluster.groups, note);
  noteFailures(failures, note);
  if (producers.length > 0) note({ type: 'producersAdded', count: producers.length });
  if (moves.length > 0) note({ type: 'planAsCommands', count: moves.length, atMs: movedMs });
  if (cluster.groups.some((group) => group.hasOffsets)) note({ type: 'recordsNotTaken' });
  for (const { line, text } of cluster.unread.slice(0, 20)) note({ type: 'unread', line, text: text.slice(0, 120) });
  const spec: ClusterSpec = {
    ...threeBrokers({ topics, producers, consumers, brokerConfigs }),
    brokers: brokerIds.map((brokerId) => ({ brokerId })),
  };
  return buildScenario({ spec, commands: [...commands, ...moves], notes, openAtMs: settledMs });
}

function buildScenario(parts: {
  readonly spec: ClusterSpec;
  readonly commands: readonly TimedCommand[];
  readonly notes: readonly ImportNote[];
  readonly openAtMs: number;
}): ImportResult {
  const { spec, commands, notes, openAtMs } = parts;
  const args = notes.map(noteStrings);
  const inLanguage = (language: 'en' | 'ko'): string =>
    args
      .map((one) => one[language])
      .join('\n')
      .slice(0, 20_000);
  const parsed = parseScenario({
    format: 1,
    name: 'described-cluster',
    title: { en: 'Imported cluster', ko: '가져온 클러스터' },
    seed: 1,
    cluster: spec,
    commands,
    ...(args.length === 0 ? {} : { text: { en: inLanguage('en'), ko: inLanguage('ko') } }),
    claims: [],
    untilMs: openAtMs + 60_000,
  });
  return parsed.ok
    ? { ok: true, scenario: parsed.value, notes, openAtMs }
    : { ok: false, reason: `${parsed.path} ${parsed.reason}` };
}

function isInternal(topic: string): boolean {
  return topic === '__consumer_offsets' || topic === '__transaction_state';
}

/**
 * Lowers the replication settings of the internal topics for small clusters. Kafka only creates them once there are
 * enough brokers, three by default.
 */
function configsFor(count: number, note: (one: ImportNote) => void): ClusterSpec['brokerConfigs'] {
  if (count >= 3) return {};
  note({ type: 'fewBrokers', count });
  const names = [
    'offsets.topic.replication.factor',
    'transaction.state.log.replication.factor',
    'transaction.state.log.min.isr',
  ];
  return Object.fromEntries(names.map((name) => [name, String(count)]));
}

/** Returns the broker ids mentioned in the description, or 1, 2 and 3 if there are none. */
function brokersOf({ topics, moves }: DescribedCluster): readonly number[] {
  const named = new Set([
    ...topics.flatMap((topic) => topic.partitions.flatMap((row) => row.replicas)),
    ...moves.flatMap((move) => move.replicas),
  ]);
  return named.size === 0 ? [1, 2, 3] : [...named].sort((a, b) => a - b);
}

/**
 * Returns the commands that lead to the described state. Each topic is created with its leader as the first replica and
 * with the smallest replica count of its partitions, since Kafka requires equal counts. The commands then add the other
 * replicas, fail the brokers, and finally restore the described replica order, which does not change the leader.
 */
function setupCommands(topics: readonly DescribedTopic[], failures: InferredFailures): TimedCommand[] {
  const rows = topics.flatMap(({ topic, partitions }) =>
    partitions.map((row) => ({ topic, fewest: minReplicaCount(partitions), ...row })),
  );
  const { dead, temporarilyDown, cuts } = failures;
  const lastOfOffline = new Set(rows.flatMap((row) => (row.leader === null ? row.isr : [])));
  const steps: readonly (readonly Command[])[] = [
    rows
      .filter((row) => row.replicas.length > row.fewest)
      .map((row) => ({
        type: 'alterPartitionReassignments',
        topic: row.topic,
        partition: row.partition,
        replicas: leaderFirst(row),
      })),
    [...dead.filter((id) => !lastOfOffline.has(id)), ...temporarilyDown].map((id) => ({
      type: 'stopProcess',
      machine: brokerHost(id),
    })),
    dead.filter((id) => lastOfOffline.has(id)).map((id) => ({ type: 'killProcess', machine: brokerHost(id) })),
    temporarilyDown.map((id) => ({ type: 'start', machine: brokerHost(id) })),
    rows
      .filter((row) => row.leader !== null && temporarilyDown.includes(row.leader))
      .map(({ topic, partition }) => ({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition })),
    rows
      .filter((row) => leaderFirst(row)[0] !== row.replicas[0])
      .map(({ topic, partition, replicas }) => ({ type: 'alterPartitionReassignments', topic, partition, replicas })),
    cuts.map(({ from, to }) => ({ type: 'cutLink', from: brokerHost(from), to: brokerHost(to) })),
  ];
  return steps
    .filter((step) => step.length > 0)
    .flatMap((step, i) => step.map((command) => ({ atMs: OPENING_MS + 2000 + i * STEP_INTERVAL_MS, command })));
}

function noteFailures(failures: InferredFailures, note: (one: ImportNote) => void): void {
  if (failures.dead.length > 0) note({ type: 'dead', brokerIds: failures.dead });
  for (const cut of failures.cuts) note({ type: 'cut', ...cut });
  for (const one of failures.otherwise.slice(0, 20)) note({ type: 'isrNotTaken', ...one });
}
