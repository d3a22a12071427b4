import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { hasQuorum, type View } from '../../projection/view.ts';
import { findViolation } from '../../scenario/claims/guarantees.ts';
import { newGuaranteeRun, viewOfRun } from '../counterexample.ts';
import { acceptedCommands, nowMs, sessionTimeoutMs } from '../fault-schedule.ts';
import { searchScenarioOf } from '../search-scenario.ts';
import { prepareSearch, recover } from '../search.ts';
import type { Cause, DrillFailure, DrillPlan, DrillRow, Interruption } from './drill-result.ts';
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

/** Boots the cluster as a search does. Throws a `SearchError` if it takes no writes. */
export function prepareDrill(scenario: Scenario): Drill {
  const setUp = withGroup(searchScenarioOf(scenario, ['processed-at-least-once']));
  const search = prepareSearch({ scenario, guarantees: ['no-loss'], faults: ['kill'] }, setUp);
  const booted = newGuaranteeRun(search.scenario, search.booted);
  const view = viewOfRun(booted);
  const created = new Set(booted.trace.flatMap(({ event }) => (event.type === 'TopicCreated' ? [event.topic] : [])));
  const missing = setUp.cluster.topics.map(({ topic }) => topic).filter((topic) => !created.has(topic));
  const servers = view.run.servers.map(({ host }) => host);
  const outside = servers.filter((host) => !view.zones.some(({ hosts }) => hosts.includes(host)));
  const plan: DrillPlan = {
    mode: scenario.cluster.mode,
    failures: failuresOf(view),
    settings: search.topics.settings,
    offsetsReplicationFactor:
      view.partitions.find(({ topic }) => topic === GROUP_METADATA_TOPIC)?.replicas.length ?? null,
    isOffsetsFactorAssumed: scenario.assumed?.includes('offsets.topic.replication.factor') === true,
    sessionTimeoutMs: sessionTimeoutMs(booted.world),
    unwritableTopics: [...new Set([...missing, ...search.topics.unacknowledged])],
    serversOutsideZones: outside.length < servers.length ? outside : [],
  };
  return { plan, play: (index) => playFailure(new DrillRun(search, view), plan, index, view) };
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
  const withoutRepair = acceptedCommands(run.world);
  // Only the return of the failed servers shows whether a record is gone for good.
  if (failure.kind === 'zone') issueCommand(run.world, { type: 'zone', rack: failure.target, action: 'start' });
  if ('machine' in failure) issueCommand(run.world, { type: 'start', machine: failure.machine });
  if (failure.kind !== 'rolling-restart') recover(run);
  const loss = findViolation('no-loss', run);
  const lostKey = loss === null ? null : `${loss.topic}-${loss.partition}`;
  const lasting = results.flatMap(({ outages }) => outages);
  const main = mainOutage(lasting);
  const { view, faultMs } = required(
    results.find(({ outages }) => main === undefined || outages.includes(main)),
    'a fault',
  );
  const hasOffsets = plan.offsetsReplicationFactor !== null;
  const [unwritable] = plan.unwritableTopics;
  const throughout = (topic: string): Interruption => ({
    topic,
    durationMs: view.nowUs / 1000 - faultMs,
    resumed: false,
  });
  const otherCause = (): Cause => {
    if (lostKey !== null) return { kind: 'lost', key: lostKey };
    if (unwritable !== undefined) return { kind: 'unwritable', topic: unwritable };
    return { kind: hasOffsets ? reasonToSurvive(failure, drill, view) : 'noOffsetsTopic' };
  };
  const shown = main ?? drill.firstOutages.find(({ services }) => services.includes('reads'));
  return {
    ...failure,
    index,
    survived: main === undefined && loss === null && hasOffsets && unwritable === undefined,
    writes: [
      ...plan.unwritableTopics.map(throughout),
      ...drill.interruptionsOf('writes').filter(({ topic }) => !plan.unwritableTopics.includes(topic)),
    ],
    reads: drill.interruptionsOf('reads'),
    commits: hasOffsets ? drill.interruptionsOf('commits') : [throughout(GROUP_METADATA_TOPIC)],
    stoppedGroups: [...new Set(lasting.flatMap(({ groups }) => groups))],
    lostRecords: loss !== null,
    cause: main === undefined ? otherCause() : causeOf(main, view),
    scenario: {
      ...run.world.scenario,
      name: `drill-${failure.kind}`,
      title: inEachLanguage((language) => failureName(failure, plan, language)),
      commands: loss === null ? withoutRepair : acceptedCommands(run.world),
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
