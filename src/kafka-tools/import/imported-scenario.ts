import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec, Scenario, TimedCommand, ClusterMode } from '../../engine/world/scenario.ts';
import { controllerFirst, threeBrokers } from '../../scenario/format/building-blocks.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { inferFailures, type InferredFailures, type Row, rowsOf } from './infer-failures.ts';
import {
  brokerIdsOf,
  isInternalTopic,
  type DescribedCluster,
  type DescribedTopic,
  modeOf,
} from './described-cluster.ts';
import { consumersOf, MAX_PRODUCERS, producersFor } from './imported-clients.ts';
import { minReplicaCount, leaderFirst, topicsFor, withImpliedMinIsr } from './imported-topics.ts';
import { noteStrings, type ImportNote } from './import-notes.ts';
import { renumberBrokers } from './renumber.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { controllersOf } from '../../engine/world/control-plane-spec.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';

/** The time at which the scenario opens. With classroom timing, the topics exist by then. */
const OPENING_MS = 22_000;
/** The delay between setup steps, long enough for each to take effect. */
const STEP_INTERVAL_MS = 14_000;
/** The delay after brokers stop or start. It includes a controller election, and replicas rejoining the ISR. */
const FAILOVER_MS = 28_000;
/**
 * The time for the last step to take effect: a new replica joins the ISR, or a follower that cannot fetch leaves it.
 */
const FINAL_WAIT_MS = 18_000;
const MAX_NOTES_OF_A_KIND = 20;

export type ImportResult =
  | { readonly ok: true; readonly scenario: Scenario; readonly notes: readonly ImportNote[]; readonly openAtMs: number }
  | { readonly ok: false; readonly reason: string };

/** Converts a described cluster to a scenario that leads to the described state. */
export function importCluster(described: DescribedCluster, options: { readonly withProducers: boolean }): ImportResult {
  const notes: ImportNote[] = [];
  const note = (one: ImportNote): void => void notes.push(one);
  const mode = modeOf(described);
  const renumbered = renumberBrokers(described, note);
  const cluster = {
    ...renumbered,
    topics: renumbered.topics.map((topic) => (isInternalTopic(topic.topic) ? topic : withImpliedMinIsr(topic, note))),
  };
  const own = cluster.topics.filter(({ topic }) => !isInternalTopic(topic));
  const failures = inferFailures(cluster);
  const brokerIds = brokersOf(cluster, failures, note);
  const brokers = brokerIds.map((brokerId) => ({ brokerId }));
  // Notes and reports name renumbered brokers by their original ids, so the controllers avoid those too.
  const taken = [...brokers, ...brokerIdsOf(described).map((brokerId) => ({ brokerId }))];
  const controllers = controllersOf({ mode, brokers: taken }).map(({ nodeId }) => ({ nodeId }));
  if (mode === 'kraft') note({ type: 'kraft', controllerIds: controllers.map(({ nodeId }) => nodeId) });
  for (const { topic, partitions } of cluster.topics)
    if (isInternalTopic(topic)) note({ type: 'internalTopic', topic });
    else if (partitions.some((row) => row.hasObservers === true)) note({ type: 'observers', topic });
  const brokerConfigs = configsFor(brokerIds.length, note);
  const topics = topicsFor(own, cluster.groups, { brokerCount: brokerIds.length, release: releaseOfMode(mode), note });
  const commands = setupCommands(own, failures, mode);
  const last = commands.at(-1);
  const settledMs =
    last === undefined ? OPENING_MS : last.atMs + ('machine' in last.command ? FAILOVER_MS : FINAL_WAIT_MS);
  const movedMs = settledMs + FINAL_WAIT_MS;
  const moves = cluster.moves.map(({ topic, partition, replicas }): TimedCommand => ({
    atMs: movedMs,
    command: { type: 'alterPartitionReassignments', topic, partition, replicas },
  }));
  // An isolated follower stays in the ISR until it misses a record, so these topics need a producer.
  const cutOff = own
    .flatMap(rowsOf)
    .filter((row) => failures.cuts.some(({ from, to }) => row.leader === to && row.replicas.includes(from)));
  const written = [...new Set([...cutOff, ...(options.withProducers ? topics : [])].map(({ topic }) => topic))];
  const producers = producersFor(written);
  const controller = cutOff.length === 0 || mode === 'kraft' ? undefined : findReachableBroker(brokerIds, failures);
  const reachesController = mode === 'kraft' || controller !== undefined;
  const uncertain = cutOff.filter(({ topic }) => !reachesController || written.indexOf(topic) >= MAX_PRODUCERS);
  const consumers = consumersOf(cluster.groups, note);
  noteFailures({ ...failures, otherIsr: [...failures.otherIsr, ...uncertain] }, note);
  if (producers.length > 0) note({ type: 'producersAdded', count: producers.length });
  if (moves.length > 0) note({ type: 'planAsCommands', count: moves.length, atMs: movedMs });
  if (cluster.groups.some((group) => group.hasOffsets)) note({ type: 'recordsNotTaken' });
  noteSome(
    cluster.unread.map(({ line, text }) => ({ type: 'unread', line, text: text.slice(0, 120) })),
    note,
  );
  const { zookeeperServers: _, ...common } = threeBrokers({
    mode,
    brokers,
    topics,
    producers,
    consumers,
    brokerConfigs,
  });
  const spec: ClusterSpec =
    mode === 'kraft'
      ? { ...common, controllers }
      : threeBrokers({
          ...common,
          brokers:
            controller === undefined
              ? brokers
              : controllerFirst(controller, ...brokerIds.filter((id) => id !== controller)),
        });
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
    openMs: openAtMs,
  });
  return parsed.ok
    ? { ok: true, scenario: parsed.value, notes, openAtMs }
    : { ok: false, reason: `${parsed.path} ${parsed.reason}` };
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

/**
 * Returns the commands that lead to the described state. Each topic is created with its leader as the first replica and
 * with the smallest replica count of its partitions, since Kafka requires equal counts. The commands then add the other
 * replicas, fail the brokers, and finally restore the described replica order, which does not change the leader.
 */
function setupCommands(
  topics: readonly DescribedTopic[],
  failures: InferredFailures,
  mode: ClusterMode,
): TimedCommand[] {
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
  return steps.flatMap((step) => {
    const atMs = nextMs;
    if (step.length > 0) nextMs += step.some((command) => 'machine' in command) ? FAILOVER_MS : STEP_INTERVAL_MS;
    return step.map((command) => ({ atMs, command }));
  });
}

/** Returns the described brokers, or 1, 2 and 3 if there are none. At least one of them stays up. */
function brokersOf(
  cluster: DescribedCluster,
  { dead }: InferredFailures,
  note: (one: ImportNote) => void,
): readonly number[] {
  const described = brokerIdsOf(cluster);
  if (described.length === 0) {
    note({ type: 'brokersUnknown', brokerIds: [1, 2, 3] });
    return [1, 2, 3];
  }
  if (dead.length < described.length) return described;
  let brokerId = 1;
  while (described.includes(brokerId)) brokerId++;
  note({ type: 'brokerAdded', brokerId });
  return [...described, brokerId].sort((a, b) => a - b);
}

/** Returns a broker that stays up and that every leader can reach. A leader needs the controller to shrink its ISR. */
function findReachableBroker(
  brokerIds: readonly number[],
  { dead, temporarilyDown, cuts }: InferredFailures,
): number | undefined {
  return brokerIds.find(
    (id) => !dead.includes(id) && !temporarilyDown.includes(id) && !cuts.some(({ from }) => from === id),
  );
}

function noteFailures(failures: InferredFailures, note: (one: ImportNote) => void): void {
  const nameOf = ({ topic, partition }: Row): string => `${topic}-${partition}`;
  if (failures.dead.length > 0) note({ type: 'dead', brokerIds: failures.dead });
  for (const cut of failures.cuts) note({ type: 'cut', ...cut });
  const isrs = new Map(failures.otherIsr.map((row) => [nameOf(row), row.isr]));
  noteSome(
    [...isrs].map(([partition, isr]) => ({ type: 'isrNotTaken', partition, isr })),
    note,
  );
  noteSome(
    failures.otherElr.map((row) => ({ type: 'elrNotTaken', partition: nameOf(row), elr: row.elr ?? [] })),
    note,
  );
  noteSome(
    failures.notOffline.map((row) => ({ type: 'offlineNotTaken', partition: nameOf(row) })),
    note,
  );
}

/** Adds the first notes of one kind, and counts the rest. */
function noteSome(notes: readonly ImportNote[], note: (one: ImportNote) => void): void {
  for (const one of notes.slice(0, MAX_NOTES_OF_A_KIND)) note(one);
  if (notes.length > MAX_NOTES_OF_A_KIND) note({ type: 'moreNotes', count: notes.length - MAX_NOTES_OF_A_KIND });
}
