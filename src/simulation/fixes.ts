import type { Claim } from '../engine/world/claim.ts';
import type { Command } from '../engine/world/command.ts';
import type { Scenario, TimingName } from '../engine/world/scenario.ts';
import { scenarioFeatures } from '../engine/world/scenario-features.ts';
import { projectView } from '../projection/cluster/project.ts';
import { modeSwitchError } from '../projection/other-mode.ts';
import type { View } from '../projection/view.ts';
import { playScenario } from '../runtime/in-process/play-scenario.ts';
import { newPlayer, playUntil } from '../runtime/in-process/player.ts';
import { type Counterexample, violationIn } from './counterexample.ts';
import { applyChanges, BROKER_DEFAULTS, type ConfigChange } from './fixes-apply.ts';
import { groupRemedies } from './fixes-groups.ts';
import { isPowerCut } from './faults.ts';
import { pluralize } from '../projection/words-en.ts';

export interface Fix {
  readonly changes: readonly ConfigChange[];
  /** The rerun that shows the effect: the counterexample with the changes, followed by a repair of its faults. */
  readonly scenario: Scenario;
}

/** Changes that only work together, such as idempotence and the configs that it requires. */
type Remedy = readonly ConfigChange[];

/** The time that a repaired cluster gets to elect leaders, truncate logs and acknowledge a record. */
const RECOVERY_MS: Readonly<Record<TimingName, number>> = { fast: 15_000, classroom: 40_000, kafka: 90_000 };
/** The additional time that a group gets to replace a member. */
const REJOIN_MS = 60_000;
const TOPIC_CHANGES: readonly Command['type'][] = ['createPartitions', 'deleteTopic', 'alterPartitionReassignments'];
const SAFE_REPLICATION_FACTOR = 3;
const MAX_IDEMPOTENT_IN_FLIGHT = 5;

/**
 * Returns the smallest set of config changes with which a rerun of the counterexample keeps the guarantee and still
 * acknowledges records, or null if there is none. Other schedules may break the changed cluster. `original` is the
 * cluster before shrinking removed any brokers.
 */
export function suggestFix(counterexample: Counterexample, original: Scenario = counterexample.scenario): Fix | null {
  const { scenario, firstStep, engineBug } = counterexample;
  if (engineBug !== null) return null;
  const startMs = scenario.commands[firstStep]?.atMs ?? scenario.untilMs;
  const player = newPlayer({ ...scenario, commands: scenario.commands.slice(0, firstStep) });
  playUntil(player, startMs);
  const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
  const remedies = remediesFor(counterexample, view);
  const rerun = withRecovery({ ...counterexample, scenario: withPinnedReplicas(scenario, view) }, view);
  for (let size = 1; size <= remedies.length; size++) {
    for (const subset of subsetsOf(remedies, size)) {
      const changes = [...new Set(subset.flat())];
      const changed = applyChanges(rerun, changes);
      const { claims, violations } = playScenario(changed);
      if (violations.length === 0 && claims.every(({ verdict }) => verdict?.holds === true))
        return { changes: changes.map((change) => withAddedBrokers(change, original)), scenario: changed };
    }
  }
  return null;
}

function withAddedBrokers(change: ConfigChange, { cluster, commands }: Scenario): ConfigChange {
  const brokerCount = cluster.brokers.length + commands.filter(({ command }) => command.type === 'addBroker').length;
  const addedBrokers = Number(change.to) - brokerCount;
  return change.name === 'replication.factor' && addedBrokers > 0 ? { ...change, addedBrokers } : change;
}

const ELR_LIMIT = 'they tolerate min ISR - 1 unclean shutdowns, and a kill is one';
const CLUSTER_CHANGES = {
  truncation: 'truncate by leader epoch, as current Kafka does',
  mode: `use Kafka 4.4 with KRaft, which has eligible leader replicas (${ELR_LIMIT})`,
  eligibleLeaderReplicas: `enable eligible leader replicas (${ELR_LIMIT})`,
} as const;

/** Formats a config change as `producer: acks=1 -> all`, and any other change as a phrase. */
export function describeChange(change: ConfigChange): string {
  if (change.scope === 'cluster') return `cluster: ${CLUSTER_CHANGES[change.name]}`;
  const subject =
    change.scope === 'topic'
      ? `topic ${change.topic}`
      : change.scope === 'group'
        ? `group ${change.group}`
        : change.scope;
  const added = change.scope === 'topic' ? change.addedBrokers : undefined;
  return `${subject}: ${change.name}=${change.from} -> ${change.to}${added === undefined ? '' : ` (first add ${pluralize(added, 'broker')})`}`;
}

function remediesFor(counterexample: Counterexample, view: View): readonly Remedy[] {
  const { violation } = counterexample;
  if (!('outcome' in violation))
    return [...producerRemedies(counterexample, view), ...clusterRemedies(counterexample, view)];
  const { outcome, output } = violation;
  if (outcome === 'repeated' || output === null) return groupRemedies(violation, view);
  // Missing output is an acknowledged record that the output topic has lost.
  const loss = { guarantee: 'no-loss', ...output, partition: 0, offset: -1, brokerIds: [] } as const;
  return [...groupRemedies(violation, view), ...clusterRemedies({ ...counterexample, violation: loss }, view)];
}

function producerRemedies({ violation: { guarantee } }: Counterexample, view: View): readonly Remedy[] {
  const weakest = view.producers.find(({ acks }) => acks !== -1);
  const acks: Remedy =
    weakest === undefined ? [] : [{ scope: 'producer', name: 'acks', from: String(weakest.acks), to: 'all' }];
  const alone = acks.length === 0 ? [] : [acks];
  if (guarantee === 'no-divergence') return [];
  if (guarantee === 'no-loss' || view.producers.every(({ idempotent }) => idempotent)) return alone;

  const idempotence: ConfigChange[] = [
    { scope: 'producer', name: 'enable.idempotence', from: 'false', to: 'true' },
    ...acks,
  ];
  const inFlight = Math.max(...view.producers.map((one) => one.maxInFlightPerConnection));
  if (inFlight > MAX_IDEMPOTENT_IN_FLIGHT)
    idempotence.push({
      scope: 'producer',
      name: 'max.in.flight.requests.per.connection',
      from: String(inFlight),
      to: String(MAX_IDEMPOTENT_IN_FLIGHT),
    });
  if (view.configs.clients.some(({ kind, configs }) => kind === 'producer' && configs['retries'] === '0'))
    idempotence.push({ scope: 'producer', name: 'retries', from: '0', to: '2147483647' });
  return [idempotence];
}

/**
 * Returns only the remedies that address the counterexample's faults. Any other change could appear to work merely
 * because it shifts the timing of the run.
 */
function clusterRemedies({ scenario, violation, firstStep }: Counterexample, view: View): readonly Remedy[] {
  const { topic, partition, guarantee } = violation;
  const features = scenarioFeatures(scenario);
  const sources = view.configs.brokers[0]?.sources;
  const defaults = { ...sources?.staticConfigs, ...sources?.dynamicDefaultConfigs, ...sources?.dynamicBrokerConfigs };
  const configs = view.topics.find((one) => one.topic === topic)?.configs;
  const setting = (name: keyof typeof BROKER_DEFAULTS, fallback: string, to: string): ConfigChange => {
    const from = configs?.[name] ?? defaults[BROKER_DEFAULTS[name]] ?? fallback;
    return { scope: 'topic', topic, name, from, to };
  };
  const unclean = setting('unclean.leader.election.enable', String(features.uncleanByDefault), 'false');
  const minIsr = setting('min.insync.replicas', '1', '2');
  const flush = setting('flush.messages', '9223372036854775807', '1');
  const replicaCount =
    view.partitions.find((one) => one.topic === topic && one.partition === partition)?.replicas.length ?? 1;
  const replicas = {
    ...setting('replication.factor', '', String(SAFE_REPLICATION_FACTOR)),
    from: String(replicaCount),
  };
  const steps = scenario.commands.slice(firstStep).map(({ command }) => command.type);
  const cutsPower =
    scenario.commands.slice(firstStep).some(({ command }) => isPowerCut(command)) || steps.includes('siteReload');
  const losesData = cutsPower || steps.includes('corruptPage') || steps.includes('failDisk');
  // A replica becomes eligible only when the ISR drops below its minimum, which therefore has to be above one.
  const canUseElr = replicaCount > 1 && Number(minIsr.from) > 1;
  const needsElr = losesData && guarantee === 'no-loss' && canUseElr && !features.eligibleLeaderReplicas;
  const isKRaft = scenario.cluster.mode === 'kraft';

  const remedies: readonly (readonly [applies: boolean, ...Remedy])[] = [
    [unclean.from.toLowerCase() === 'true', unclean],
    [features.truncation !== 'fetch', { scope: 'cluster', name: 'truncation', from: features.truncation, to: 'fetch' }],
    [losesData && minIsr.from === '1' && replicaCount > 1, minIsr],
    [losesData && replicaCount < SAFE_REPLICATION_FACTOR, replicas, ...(minIsr.from === '1' ? [minIsr] : [])],
    [needsElr && isKRaft, { scope: 'cluster', name: 'eligibleLeaderReplicas', from: 'false', to: 'true' }],
    [
      needsElr && !isKRaft && modeSwitchError(scenario, 'kraft') === null,
      { scope: 'cluster', name: 'mode', from: 'zookeeper', to: 'kraft' },
    ],
    [cutsPower && flush.from !== '1', flush],
  ];
  return remedies.flatMap(([applies, ...remedy]) => (applies ? [remedy] : []));
}

/**
 * Assigns the replicas as they were placed, so that the faults hit the same roles after a change. Returns the scenario
 * unchanged if that alone would prevent the violation.
 */
function withPinnedReplicas(scenario: Scenario, view: View): Scenario {
  const topics = scenario.cluster.topics.map((one) => {
    const placed = view.partitions.filter(({ topic }) => topic === one.topic);
    return { assignment: Object.fromEntries(placed.map((row) => [row.partition, row.replicas])), ...one };
  });
  const pinned = { ...scenario, cluster: { ...scenario.cluster, topics } };
  const hasChangedTopics = scenario.commands.some(({ command }) => TOPIC_CHANGES.includes(command.type));
  return hasChangedTopics || violationIn(pinned) === null ? scenario : pinned;
}

/**
 * Extends a counterexample with a repair of its faults and one more record, so that a change cannot pass by delaying
 * the violation or by stopping all writes.
 */
function withRecovery({ scenario, violation, firstStep }: Counterexample, view: View): Scenario {
  const { topic, partition, guarantee } = violation;
  const { cluster, commands, untilMs } = scenario;
  const endMs = untilMs + RECOVERY_MS[cluster.timing] + ('group' in violation ? REJOIN_MS : 0);
  const producer = view.producers.find((one) => one.topic === topic) ?? view.producers[0];
  const after = repairsOf(commands.map(({ command }) => command)).map((command) => ({ atMs: untilMs + 1, command }));
  if (producer !== undefined)
    after.push({
      atMs: (untilMs + endMs) / 2,
      command: { type: 'produce', client: producer.name, topic, partition, key: null, value: 'after the repair' },
    });
  const claims: Claim[] = [
    ...scenario.claims,
    { type: 'guaranteeHolds', atMs: endMs, guarantee },
    { type: 'acknowledged', atMs: endMs, sinceMs: commands[firstStep]?.atMs ?? untilMs, topic, partition, atLeast: 1 },
  ];
  if ('group' in violation) {
    const isProcessor = view.consumers.some(
      ({ group, processor }) => group === violation.group && processor !== undefined,
    );
    const progress = isProcessor
      ? { event: 'OffsetsCommitted', where: { groupId: violation.group } }
      : { event: 'RecordsConsumed', where: { topic } };
    claims.push({ type: 'traceCount', sinceMs: untilMs, atMs: endMs, ...progress, atLeast: 1 });
  }
  return { ...scenario, commands: [...commands, ...after], claims, untilMs: endMs };
}

/** Returns the commands that undo the faults that are still in effect after these commands. */
function repairsOf(commands: readonly Command[]): readonly Command[] {
  const repairs = new Map<string, Command>();
  for (const command of commands) {
    const repair = repairOf(command);
    if (repair === null) repairs.delete(subjectOf(command));
    else repairs.set(subjectOf(repair), repair);
  }
  return [...repairs.values()];
}

function repairOf(command: Command): Command | null {
  switch (command.type) {
    case 'killProcess':
    case 'stopProcess':
    case 'powerOff':
      return { type: 'start', machine: command.machine };
    case 'pauseProcess':
      return { type: 'resumeProcess', machine: command.machine };
    case 'cutLink':
      return { ...command, type: 'healLink' };
    case 'zone':
      if (command.action === 'start' || command.action === 'reconnect') return null;
      return { ...command, action: command.action === 'powerOff' ? 'start' : 'reconnect' };
    case 'fillDisk':
      return { type: 'freeDisk', machine: command.machine };
    case 'failDisk':
      return { ...command, type: 'healDisk' };
    default:
      return null;
  }
}

/** Identifies what a repair acts on, so that a later fault or repair of the same thing replaces it. */
function subjectOf(command: Command): string {
  if (command.type === 'start' || command.type === 'resumeProcess') return `process ${command.machine}`;
  if (command.type === 'zone') return `zone ${command.action} ${command.rack}`;
  if (command.type === 'healLink') return `link ${command.from} ${command.to}`;
  return 'machine' in command ? `${command.type} ${command.machine}` : command.type;
}

function subsetsOf<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, i) => subsetsOf(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
}
