import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { distinctBy } from '../../engine/kernel/duplicates.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import type { AssumedSetting, ClusterSpec, NodeNames, Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { controllerFirst, EPOCH_MS } from '../../scenario/format/building-blocks.ts';
import { MAX_FINDINGS, parseScenario } from '../../scenario/format/parse-scenario.ts';
import { NOTES } from './config-notes.ts';
import { rackField } from './declared-cluster.ts';
import {
  brokerIdsOf,
  isInternalTopic,
  type DescribedCluster,
  type DescribedTopic,
  type TrafficChoice,
} from './described-cluster.ts';
import { kindOfNote, NOTE_KINDS, noteSome, type AddNote, type ImportNote } from './import-notes.ts';
import { clientsFor } from './imported-clients.ts';
import { importedConfigs, INTERNAL_TOPIC_CONFIGS, type ConfigContext } from './imported-configs.ts';
import { importContainers } from './imported-containers.ts';
import { controlPlaneOf } from './imported-control-plane.ts';
import { nodeNamesOf } from './imported-names.ts';
import { nodesOf, type Nodes } from './imported-nodes.ts';
import { allTopics, topicsFor, withImpliedMinIsr } from './imported-topics.ts';
import { inferFailures, type InferredFailures, type Row, rowsOf } from './infer-failures.ts';
import { renumberNodes } from './renumber.ts';
import { representativePart, type ClusterWithNodes } from './representative-part.ts';
import { setupCommands } from './setup-commands.ts';
import { SHARE_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { type Language, inEachLanguage } from '../../engine/kernel/language.ts';
import { noteStrings } from './note-strings.ts';
import { checkStart } from './start-check.ts';
import { realReleaseOf, versionNotes } from './version-notes.ts';
import { isBefore } from './kafka-version.ts';

/** The time at which brokers get their own dynamic configs. They have all started by then. */
const DYNAMIC_CONFIGS_MS = 15_000;
/** The delay between the opening of the scenario and an imported reassignment. */
const PLAN_DELAY_MS = 18_000;

export type ImportResult =
  | { readonly ok: true; readonly scenario: Scenario; readonly notes: readonly ImportNote[]; readonly openAtMs: number }
  | { readonly ok: false; readonly reason: string };

export interface TrafficOptions {
  /** Whether a cluster gets producers for traffic, and a consumer if it has none. */
  readonly withProducers: boolean;
  /** Whether a cluster without a topic gets one. By default it does if it has clients or gets them. */
  readonly withTopic?: boolean;
}

/** Converts a described cluster to a scenario that leads to the described state. */
export function importCluster(described: DescribedCluster, options: TrafficOptions): ImportResult {
  const notes = [...described.declared.notes];
  const note: AddNote = (one) => void notes.push(one);
  const traffic = chooseTraffic(described, options);
  const { cluster, nodes, assumptions } = completeCluster(described, traffic, note);
  const { mode } = nodes;
  const { declared } = cluster;
  const realRelease = realReleaseOf(declared, mode);
  const start = checkStart(declared, realRelease, nodes.brokers.length);
  notes.push(...start.problems.map((problem) => problem.note), ...start.releaseAssumptions, ...start.otherNotes);
  const compose = declared.compose === undefined ? null : importContainers(declared.compose, nodes, start);
  if (compose !== null) notes.push(...compose.notes, NOTES.securityAssumed());
  else if (declared.hasConfigFiles === true || declared.applications.length > 0) note(NOTES.workingAssumed());
  const context = { release: releaseOfMode(mode), note };
  const own = cluster.topics.filter(({ topic }) => !isInternalTopic(topic));
  const failures = inferFailures(cluster);
  const brokerIds = brokersOf(nodes, failures, note);
  // Notes and reports name renumbered brokers by their original ids, so the controllers avoid those too.
  const controlPlane = controlPlaneOf(nodes, { described, takenIds: [...brokerIds, ...brokerIdsOf(described)] }, note);
  for (const { topic, partitions } of cluster.topics)
    if (isInternalTopic(topic)) note({ type: 'internalTopic', topic });
    else if (partitions.some((row) => row.hasObservers === true)) note({ type: 'observers', topic });
  const brokerConfigs = nodes.hasConfigs
    ? nodes.configs
    : withInternalTopicConfigs(nodes.configs, brokerIds.length, note);
  const topics = topicsFor(own, {
    ...context,
    placement: declared.isRackAware === false ? brokersByZone(nodes) : null,
    realRelease: declared.hasConfigFiles === true && described.topics.length === 0 ? realRelease : null,
  });
  const { commands, settledMs } = setupCommands(own, failures, { mode, brokerConfigs });
  const movedMs = settledMs + PLAN_DELAY_MS;
  const moves = cluster.moves.map(({ topic, partition, replicas }): TimedCommand => ({
    atMs: movedMs,
    command: { type: 'alterPartitionReassignments', topic, partition, replicas },
  }));
  // An isolated follower stays in the ISR until it misses a record, so these topics need a producer.
  const cutOff = own
    .flatMap(rowsOf)
    .filter((row) => failures.cuts.some(({ from, to }) => row.leader === to && row.replicas.includes(from)));
  const { statesAcks, ...clients } = clientsFor(
    cluster,
    { required: cutOff.map(({ topic }) => topic), topics, ...traffic, brokerCount: brokerIds.length },
    context,
  );
  const controller = cutOff.length === 0 || mode === 'kraft' ? undefined : findReachableBroker(brokerIds, failures);
  const reachesController = mode === 'kraft' || controller !== undefined;
  const uncertain = cutOff.filter(
    ({ topic }) => !reachesController || !clients.producers.some(({ config }) => config.topic === topic),
  );
  noteFailures({ ...failures, otherIsr: [...failures.otherIsr, ...uncertain] }, note);
  if (moves.length > 0) note({ type: 'planAsCommands', count: moves.length, atMs: movedMs });
  if (cluster.groups.some((group) => group.hasOffsets)) note({ type: 'recordsNotTaken' });
  noteSome(
    cluster.unread.map((place) => ({ type: 'unread', ...place })),
    note,
  );
  if (!statesAcks) assumptions.unshift(['acks', 'all']);
  if (topics.some(({ configs }) => !('min.insync.replicas' in { ...brokerConfigs, ...configs })))
    assumptions.push(['min.insync.replicas', '1']);
  if (assumptions.length > 0) note(NOTES.settingsAssumed(assumptions.map((entry) => entry.join('='))));
  const lowered = (['offsets.topic.replication.factor'] as const).filter(
    (name) => brokerConfigs[name] !== nodes.configs[name],
  );
  const starting =
    controller === undefined
      ? brokerIds.map((brokerId) => ({ brokerId }))
      : controllerFirst(controller, ...brokerIds.filter((id) => id !== controller));
  const brokers = starting.map((broker) => ({
    ...broker,
    ...rackField(nodes.brokers.find(({ brokerId }) => brokerId === broker.brokerId)?.rack),
  }));
  const spec: ClusterSpec = {
    mode,
    ...controlPlane,
    brokers,
    ...(declared.isRackAware === false ? { rackAware: false } : {}),
    brokerConfigs,
    ...(mode === 'zookeeper' && isBefore(declared.version, [3, 7]) ? { features: { holdsBelowMinIsr: false } } : {}),
    timing: 'kafka',
    epochMs: EPOCH_MS,
    topics,
    ...clients,
  };
  notes.push(...versionNotes(declared, spec));
  const hasServers = declared.nodes.length + brokerIdsOf(described).length + (declared.voters?.length ?? 0) > 0;
  return buildScenario({
    spec,
    commands: [...dynamicConfigCommands(nodes, context), ...commands, ...moves],
    notes,
    assumed: [...new Set(assumptions.map(([name]) => name)), ...lowered, ...(hasServers ? [] : ['cluster' as const])],
    openAtMs: settledMs,
    nodeNames: nodeNamesOf(nodes, controlPlane),
    containers: compose?.containers,
  });
}

/** Returns what the import adds. An exported cluster is complete, so it gets nothing. */
function chooseTraffic({ declared }: DescribedCluster, { withProducers, withTopic }: TrafficOptions): TrafficChoice {
  if (declared.isExport === true) return { addsTraffic: false, addsTopic: false };
  return { addsTraffic: withProducers, addsTopic: withTopic ?? (withProducers || declared.applications.length > 0) };
}

/** Returns the cluster with checked broker configs, defaults for what its topics lack, and sizes and ids within the limits. */
function completeCluster(
  described: DescribedCluster,
  traffic: TrafficChoice,
  note: AddNote,
): ClusterWithNodes & { readonly assumptions: [AssumedSetting, string][] } {
  const nodes = nodesOf(described, note);
  const stated = allTopics(described, traffic);
  const configs = importedConfigs(
    'broker',
    { ...nodes.configs, ...internalTopicFactors(stated) },
    { release: releaseOfMode(nodes.mode), note },
  );
  const usual = nodes.hasConfigs ? 1 : Math.min(3, nodes.brokers.length || 3);
  const created = new Set(described.declared.topics.map(({ topic }) => topic));
  const uncreated = stated.filter(({ topic, partitions }) => !created.has(topic) && partitions.length === 0);
  if (
    created.size > 0 &&
    uncreated.length > 0 &&
    configs['auto.create.topics.enable']?.trim().toLowerCase() === 'false'
  )
    note(NOTES.notCreated(uncreated.map(({ topic }) => topic)));
  const countOf = (topic: string, name: string): number | undefined => {
    const text = (created.has(topic) ? nodes.adminDefaults : configs)[name]?.trim() ?? '';
    return /^[1-9]\d{0,8}$/.test(text) ? Number(text) : undefined;
  };
  const assumptions: [AssumedSetting, string][] = [];
  const topics = stated.map((one) => {
    if (isInternalTopic(one.topic)) return one;
    const factor = countOf(one.topic, 'default.replication.factor');
    const defaults = { partitionCount: countOf(one.topic, 'num.partitions') ?? 1, replicationFactor: factor ?? usual };
    if (one.partitions.length === 0 && (one.replicationFactor ?? factor) === undefined)
      assumptions.push(['replication.factor', String(usual)]);
    const implied = withImpliedMinIsr(one, note);
    if (implied !== one && !('min.insync.replicas' in configs))
      assumptions.push(['min.insync.replicas', implied.configs['min.insync.replicas'] ?? '']);
    if (one.partitions.length > 0) return implied;
    const sized = { ...defaults, ...implied };
    if (!created.has(one.topic) && one.replicationFactor === undefined)
      note(NOTES.topicAssumed(one.topic, sized.partitionCount, sized.replicationFactor));
    return sized;
  });
  return {
    ...renumberNodes(
      representativePart({ cluster: { ...described, topics }, nodes: { ...nodes, configs } }, note),
      note,
    ),
    assumptions,
  };
}

/** Returns the configs with which Kafka creates the internal topics with as many replicas as were described. */
function internalTopicFactors(topics: readonly DescribedTopic[]): ConfigTexts {
  return Object.fromEntries(
    topics.flatMap(
      ({ topic, partitions, replicationFactor = partitions[0]?.replicas.length, configs }): [string, string][] => {
        if (!isInternalTopic(topic) || replicationFactor === undefined) return [];
        if (topic === '__consumer_offsets') return [['offsets.topic.replication.factor', String(replicationFactor)]];
        const prefix = topic === SHARE_STATE_TOPIC ? 'share.coordinator.state.topic' : 'transaction.state.log';
        return [
          [`${prefix}.replication.factor`, String(replicationFactor)],
          [`${prefix}.min.isr`, configs['min.insync.replicas'] ?? String(Math.min(2, replicationFactor))],
        ];
      },
    ),
  );
}

function dynamicConfigCommands({ brokers }: Nodes, context: ConfigContext): readonly TimedCommand[] {
  return brokers.flatMap(({ brokerId, dynamicConfigs = {} }): TimedCommand[] => {
    const set = importedConfigs('broker', dynamicConfigs, context);
    return Object.keys(set).length === 0
      ? []
      : [{ atMs: DYNAMIC_CONFIGS_MS, command: { type: 'alterConfig', broker: brokerId, set } }];
  });
}

function buildScenario(parts: {
  readonly spec: ClusterSpec;
  readonly commands: readonly TimedCommand[];
  readonly notes: readonly ImportNote[];
  readonly assumed: readonly AssumedSetting[];
  readonly openAtMs: number;
  readonly nodeNames: readonly NodeNames[];
  readonly containers: Scenario['containers'];
}): ImportResult {
  const { spec, commands, assumed, openAtMs } = parts;
  const distinct = distinctBy(parts.notes, (note) => noteStrings(note).en);
  const notes = NOTE_KINDS.flatMap((kind) => distinct.filter((note) => kindOfNote(note) === kind));
  const args = notes.map(noteStrings);
  const inLanguage = (language: Language): string =>
    args
      .map((one) => one[language])
      .join('\n')
      .slice(0, 20_000);
  const findings = notes
    .map((note) => ({
      kind: kindOfNote(note),
      text: noteStrings(note),
      ...(note.type === 'sentence' && note.topic !== undefined ? { topic: note.topic } : {}),
    }))
    .filter(({ kind }) => kind !== 'read')
    .slice(0, MAX_FINDINGS);
  const parsed = parseScenario({
    format: 1,
    name: 'described-cluster',
    title: { en: 'Imported cluster', ko: '가져온 클러스터' },
    seed: 1,
    cluster: spec,
    commands,
    ...(args.length === 0 ? {} : { text: inEachLanguage(inLanguage) }),
    claims: [],
    untilMs: openAtMs + 60_000,
    openMs: openAtMs,
    ...(parts.nodeNames.length === 0 ? {} : { nodeNames: parts.nodeNames }),
    ...(assumed.length === 0 ? {} : { assumed }),
    findings,
    ...(parts.containers === undefined ? {} : { containers: parts.containers }),
  });
  return parsed.ok
    ? { ok: true, scenario: parsed.value, notes, openAtMs }
    : { ok: false, reason: `${parsed.path} ${parsed.reason}` };
}

/**
 * Lowers the unknown replication settings of internal topics for small clusters. Kafka only creates them once there are
 * enough brokers, three by default.
 */
function withInternalTopicConfigs(stated: ConfigTexts, count: number, note: AddNote): ConfigTexts {
  const names = INTERNAL_TOPIC_CONFIGS.filter((name) => !(name in stated));
  if (count >= 3 || names.length === 0) return stated;
  note(
    names.length === INTERNAL_TOPIC_CONFIGS.length
      ? { type: 'fewBrokers', count }
      : NOTES.internalTopicsLowered(names, count),
  );
  return { ...stated, ...Object.fromEntries(names.map((name) => [name, String(count)])) };
}

/** Returns the brokers zone by zone, so that neighbouring replicas share a zone as they can by chance. */
function brokersByZone({ brokers }: Nodes): readonly number[] {
  const zones = [...new Set(brokers.map(({ rack }) => rack))].map((zone) =>
    brokers.filter(({ rack }) => rack === zone),
  );
  return zones.toSorted((a, b) => b.length - a.length).flatMap((zone) => zone.map(({ brokerId }) => brokerId));
}

/** Returns the described brokers, or 1, 2 and 3 if there are none. At least one of them stays up. */
function brokersOf({ brokers }: Nodes, { dead }: InferredFailures, note: (one: ImportNote) => void): readonly number[] {
  const described = brokers.map(({ brokerId }) => brokerId);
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
