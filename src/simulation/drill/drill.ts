import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { hasQuorum, type View } from '../../projection/view.ts';
import { findViolation } from '../../scenario/claims/guarantees.ts';
import { checkConnections } from '../connections/check-connections.ts';
import { newGuaranteeRun, viewOfRun } from '../counterexample.ts';
import { nowMs, sessionTimeoutMs } from '../fault-schedule.ts';
import { searchScenarioOf } from '../search-scenario.ts';
import { bootSearch, recover, SearchError } from '../search.ts';
import { assumedTopicsOf, withReplicatedTopics } from './assumed-topics.ts';
import { playBaseline, unwritableTopicsOf } from './baseline.ts';
import { unreadFindingsOf } from './drill-checks.ts';
import type { Cause, DrillFailure, DrillPlan, DrillRow } from './drill-result.ts';
import { warningsOf } from './drill-warnings.ts';
import { DrillRun } from './drill-run.ts';
import { failureName } from './drill-table.ts';
import { causeOf, mainOutage, type Outage } from './outages.ts';
import { inEachLanguage } from '../../engine/kernel/language.ts';

/** The time before a failure at which its run opens. */
const LEAD_IN_MS = 1000;

export interface Drill {
  readonly plan: DrillPlan;
  /** Plays the plan's failure with this index. */
  readonly play: (index: number) => DrillRow;
}

/** Boots the cluster as a search does. Throws a `SearchError` if it has no topic, or its input was not read. */
export function prepareDrill(scenario: Scenario): Drill {
  if (unreadFindingsOf(scenario).length > 0) throw new SearchError('not-read');
  const own = bootDrill(scenario);
  const plan = { ...own.plan, connections: checkConnections(scenario) };
  const replicated = withReplicatedTopics(scenario);
  if (replicated === null) return { plan, play: own.play };
  const other = bootDrill(replicated.scenario);
  const compared = (row: DrillRow, { survived, isPlayed }: DrillRow): DrillRow => ({
    ...row,
    survivedIfReplicated: isPlayed ? survived : null,
  });
  return {
    plan: { ...plan, replicatedFactor: replicated.factor, baseline: compared(plan.baseline, other.plan.baseline) },
    play: (index) => compared(own.play(index), other.play(index)),
  };
}

function bootDrill(scenario: Scenario): Drill {
  const { findings = [], assumed = [] } = scenario;
  const setUp = withGroup(searchScenarioOf(scenario, ['processed-at-least-once']));
  const search = bootSearch({ scenario, guarantees: ['no-loss'], faults: ['kill'] }, setUp);
  const booted = newGuaranteeRun(search.scenario, search.booted);
  const view = viewOfRun(booted);
  const servers = view.run.servers.map(({ host }) => host);
  const outside = servers.filter((host) => !view.zones.some(({ hosts }) => hosts.includes(host)));
  const plan: DrillPlan = {
    mode: scenario.cluster.mode,
    failures: failuresOf(view),
    settings: search.topics.settings,
    offsetsReplicationFactor:
      view.partitions.find(({ topic }) => topic === GROUP_METADATA_TOPIC)?.replicas.length ?? null,
    isOffsetsFactorAssumed: assumed.includes('offsets.topic.replication.factor'),
    sessionTimeoutMs: sessionTimeoutMs(booted.world),
    unwritableTopics: unwritableTopicsOf(search, view),
    serversOutsideZones: outside.length < servers.length ? outside : [],
    isClusterAssumed: assumed.includes('cluster'),
    assumedTopics: assumedTopicsOf(scenario),
    replicatedFactor: null,
    baseline: playBaseline(scenario, search, view),
    findings,
    warnings: warningsOf(scenario, booted.world, view),
    connections: null,
  };
  return {
    plan,
    play: (index) =>
      plan.baseline.survived ? playFailure(new DrillRun(search, view), plan, index, view) : unplayedRow(plan, index),
  };
}

/** Returns the row of a failure of a cluster that does not work without one. What stops there stops here too. */
function unplayedRow({ baseline, failures }: DrillPlan, index: number): DrillRow {
  const failure = required(failures[index], 'a failure of the plan');
  return { ...baseline, ...failure, index, isPlayed: false, cause: { kind: 'notPlayed' } };
}

/** Adds a group to a cluster that has none, because Kafka creates the offsets topic on first use. */
function withGroup(scenario: Scenario): Scenario {
  const { cluster, commands } = scenario;
  const topic = [
    ...cluster.producers.map(({ config }) => config.topic),
    ...cluster.topics.map((one) => one.topic),
    ...commands.flatMap(({ command }) =>
      command.type === 'createTopic' ? [command.topic] : command.type === 'addProducer' ? [command.config.topic] : [],
    ),
  ].find((name) => !name.startsWith('__'));
  if (topic === undefined || cluster.consumers.length > 0 || (cluster.processors ?? []).length > 0) return scenario;
  const config = { topic, group: 'drill', configs: { 'allow.auto.create.topics': 'false' } };
  return { ...scenario, cluster: { ...cluster, consumers: [{ name: 'drill-consumer', config }] } };
}

function failuresOf({ brokers, quorum, zones, run }: View): readonly DrillFailure[] {
  const controllers = quorum.servers.filter(({ host }) => !brokers.some((broker) => broker.host === host));
  return [
    ...brokers.map(({ brokerId, host }) => ({ kind: 'broker', target: brokerId, machine: host }) as const),
    ...controllers.map(({ serverId, host }) => ({ kind: 'controller', target: serverId, machine: host }) as const),
    ...zones
      .filter(({ hosts }) => run.servers.some(({ host }) => hosts.includes(host)))
      .map(({ rack }) => ({ kind: 'zone', target: rack }) as const),
    { kind: 'rolling-restart', target: null },
  ];
}

function playFailure(drill: DrillRun, plan: DrillPlan, index: number, booted: View): DrillRow {
  const failure = required(plan.failures[index], 'a failure of the plan');
  const { run, results } = drill;
  inject(drill, failure, booted);
  const withoutRepair = drill.commands;
  const [writes, reads] = [drill.interruptionsOf('writes'), drill.interruptionsOf('reads')];
  // Only the return of the failed servers shows whether a record is gone for good.
  if (failure.kind === 'zone') issueCommand(run.world, { type: 'zone', rack: failure.target, action: 'start' });
  if ('machine' in failure) issueCommand(run.world, { type: 'start', machine: failure.machine });
  if (failure.kind !== 'rolling-restart') recover(run);
  drill.awaitClients();
  const loss = findViolation('no-loss', run);
  const lostKey = loss === null ? null : `${loss.topic}-${loss.partition}`;
  const lasting = results.flatMap(({ outages }) => outages);
  const main = mainOutage(lasting);
  const { view, faultMs } = required(
    results.find(({ outages }) => main === undefined || outages.includes(main)),
    'a fault',
  );
  const { clientFailures } = drill;
  const otherCause = (): Cause =>
    lostKey === null
      ? (clientFailures[0] ?? { kind: reasonToSurvive(failure, drill, view) })
      : { kind: 'lost', key: lostKey };
  const shown = main ?? drill.firstOutages.find(({ services }) => services.includes('reads'));
  return {
    ...failure,
    index,
    survived: main === undefined && loss === null && clientFailures.length === 0,
    survivedIfReplicated: null,
    isPlayed: true,
    writes,
    reads,
    commits: drill.interruptionsOf('commits'),
    clientFailures,
    stoppedGroups: [...new Set(lasting.flatMap(({ groups }) => groups))],
    lostRecords: loss !== null,
    cause: main === undefined ? otherCause() : causeOf(main, view),
    scenario: {
      ...run.world.scenario,
      name: `drill-${failure.kind}`,
      title: inEachLanguage((language) => failureName(failure, plan.mode, language)),
      commands: loss === null ? withoutRepair : drill.commands,
      openMs: faultMs - LEAD_IN_MS,
      untilMs: nowMs(run.world),
    },
    look: main === undefined && lostKey !== null ? { partition: lostKey } : lookAt(shown, booted),
  };
}

function inject(drill: DrillRun, failure: DrillFailure, { zones, quorum, brokers }: View): void {
  if ('machine' in failure) return drill.fail({ type: 'killProcess', machine: failure.machine }, [failure.machine]);
  if (failure.kind === 'zone')
    return drill.fail(
      { type: 'zone', rack: failure.target, action: 'powerOff' },
      zones.find(({ rack }) => rack === failure.target)?.hosts ?? [],
    );
  for (const machine of new Set([...quorum.servers, ...brokers].map(({ host }) => host))) {
    drill.fail({ type: 'stopProcess', machine }, [machine]);
    drill.restart(machine);
    drill.awaitClients();
  }
}

function reasonToSurvive(
  { kind }: DrillFailure,
  { firstOutages }: DrillRun,
  { quorum }: View,
): 'handover' | 'quorumLostHarmlessly' | 'failover' | 'quorumKept' | 'unaffected' {
  if (kind === 'rolling-restart') return 'handover';
  if (!hasQuorum(quorum)) return 'quorumLostHarmlessly';
  if (firstOutages.length > 0) return 'failover';
  return quorum.servers.some(({ process }) => process !== 'running') ? 'quorumKept' : 'unaffected';
}

/** Shows a group whose commits stop beside its topic, and otherwise the replicas of the partition. */
function lookAt(outage: Outage | undefined, { groups }: View): DrillRow['look'] {
  if (outage === undefined) return {};
  const group = groups.find(({ groupId }) => outage.groups.includes(groupId));
  const [read] = group?.offsets ?? [];
  return group === undefined || read === undefined
    ? { partition: outage.partition.key }
    : { stage: 'partitions', group: group.groupId, partition: `${read.topic}-${read.partition}` };
}
