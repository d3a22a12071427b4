import type { Codecs } from '../../engine/kernel/codecs.ts';
import { resolveLogDirs } from '../../engine/broker/contract/log-dirs.ts';
import { type CheckerState, type InvariantId, INVARIANT_IDS } from '../../engine/invariants/invariant.ts';
import type { MachineState } from '../../engine/machine/contract.ts';
import { brokerOfProgram, brokerInProcess } from '../../engine/machine/process-kinds.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { legacySwitches, resolveFeatures } from '../../engine/protocol/features.ts';
import type { KafkaServerState } from '../../engine/process/kafka-server-state.ts';
import type { World } from '../../engine/world/world-state.ts';
import { configsOf } from '../configs.ts';
import { consumerOf, producerOf } from '../clients/project-machines.ts';
import { applicationsOf } from '../clients/project-applications.ts';
import { externalsOf } from '../clients/project-externals.ts';
import { groupsOf } from '../groups/project-groups.ts';
import { linksOf } from '../links.ts';
import { lossesOf } from '../losses.ts';
import { meteredClientsOf, quotasOf } from '../metered-clients.ts';
import { messagesOf } from '../messages.ts';
import { effectiveMinIsr, minIsrOf } from '../min-isr.ts';
import { memoize } from '../memoize.ts';
import { diskOf, replicasOfFiles, replicasOfRunning } from '../replica-rows.ts';
import type {
  AdminView,
  BrokerView,
  EventView,
  InvariantView,
  PartitionView,
  ReplicaView,
  RunView,
  View,
} from '../view.ts';
import { clusterImage, serversOf, sessionExpiryOf } from '../../engine/world/cluster-image.ts';
import { isDown } from '../leading-replica.ts';
import { mostAdvancedLoader } from '../../engine/world/quorum-image.ts';
import { withRegistration, controllerQuorumOf } from './kraft-quorum.ts';
import { processOf } from './process-view.ts';
import { modeSwitchError } from '../other-mode.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { compareReplicas } from './compare-replicas.ts';
import type { CommitLookup } from '../commit-history.ts';
import { ensembleOf } from './zookeeper-quorum.ts';
import { isIsolated, zonesOf } from '../../engine/world/zones.ts';
import { shareConsumerOf } from '../clients/project-share-consumer.ts';
import { shareGroupsOf } from '../share-groups/project-share-groups.ts';
import type { ShareLedgers } from '../share-groups/share-history.ts';
import { issuedCommandsOf } from '../issued-commands.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';
import { machinesOf } from './project-machines.ts';
import { hasUnhandledRegistration } from './unhandled-registration.ts';
import { projectNetwork } from './project-network.ts';
import { ownRecordOf } from '../records/fate.ts';
import type { RecordHistory } from '../records/record-history.ts';
import { lostAcknowledgmentBefore } from '../records/retries.ts';
import { clockOffsetMs, dateAt } from '../clock.ts';

export interface ProjectionInput {
  readonly world: World;
  readonly checkerState: Pick<CheckerState, 'violations' | 'losses' | 'permittedLosses'>;
  readonly events: readonly EventView[];
  /** Without it, a partition that has no leader gets the highest high watermark of its replicas. */
  readonly commits?: CommitLookup;
  readonly load?: View['load'];
  readonly crossZoneTraffic?: View['crossZoneTraffic'];
  readonly shareLedgers?: ShareLedgers;
  readonly processing?: View['processing'];
  readonly records?: RecordHistory;
}

/**
 * Projects the complete view of a world at its current time. It is a pure function of the engine state and the trace.
 */
export function projectView(input: ProjectionInput): View {
  const { world, records } = input;
  const image = clusterImage(world);
  const { known, controller, controllerEpoch, liveBrokers, topics, partitions } = image;
  const isKRaft = world.scenario.cluster.mode === 'kraft';
  const loader = isKRaft ? mostAdvancedLoader(world) : null;
  const links = linksOf(world);
  const { brokers, commits } = compareReplicas(
    world.runners
      .flatMap((runner) =>
        brokerRows(runner, runner.state, partitions, world.codecs).map((broker) =>
          isKRaft ? withRegistration(broker, runner, loader, dateAt(world, world.nowUs)) : broker,
        ),
      )
      .map((broker) => withSessionExpiry(world, broker))
      .map((broker): BrokerView =>
        !isKRaft && hasUnhandledRegistration(world, controller, broker.brokerId)
          ? { ...broker, isNewToController: true }
          : broker,
      ),
    partitions,
    input.commits,
  );
  const configs = configsOf(world, image);
  const killed = killedOf(world.scenario, brokers);
  const consumers = world.runners.flatMap((runner) => consumerRows(runner, runner.state));
  const lost = [...input.checkerState.losses, ...input.checkerState.permittedLosses];
  return {
    nowUs: world.nowUs,
    commands: issuedCommandsOf(world),
    run: runOf(world, { topics, partitions, configs }),
    quorum: isKRaft ? controllerQuorumOf(world, links) : ensembleOf(world, links),
    metadata: { known, controller, controllerEpoch, liveBrokers },
    topics,
    partitions,
    brokers,
    commits,
    producers: world.runners.flatMap((runner) => producerRows(runner, runner.state, killed)),
    consumers,
    applications: applicationsOf(world, input.events),
    externals: externalsOf(world),
    groups: groupsOf(world),
    shareGroups: shareGroupsOf(world, { partitions, consumers }, input.shareLedgers),
    processing: input.processing ?? [],
    admins: world.runners.flatMap(adminOf),
    machines: machinesOf(world),
    links,
    pendingFaults: world.runners.flatMap(pendingFaultsOf),
    zones: Array.from(zonesOf(world), ([rack, machines]) => ({
      rack,
      hosts: machines.map(({ environment }) => environment.spec.host),
      isOff: machines.every(({ state }) => state.power === 'off'),
      isIsolated: isIsolated(world, machines),
      latencyUs: world.topology.zones?.latencyUs ?? 0,
    })),
    network: projectNetwork(world),
    load: input.load ?? null,
    crossZoneTraffic: input.crossZoneTraffic ?? [],
    lostAcknowledgment: records === undefined ? null : lostAcknowledgmentBefore(records, world.nowUs),
    ownRecord: records === undefined ? null : ownRecordOf(records, world),
    ...messagesOf(world),
    events: input.events,
    invariants: invariantsOf(input.checkerState, world.scenario.cluster.mode),
    lostRecordCount: lost.reduce((sum, loss) => sum + loss.recordCount, 0),
    hasLostToOldBug: input.checkerState.losses.some(
      ({ kind, recordCount }) => kind === 'truncation by an older rule' && recordCount > 0,
    ),
    losses: lossesOf(lost, input.events),
    configs,
  };
}

function withSessionExpiry(world: World, broker: BrokerView): BrokerView {
  const sessionExpiry = isDown(broker) || broker.process === 'paused' ? sessionExpiryOf(world, broker.brokerId) : null;
  return sessionExpiry === null ? broker : { ...broker, sessionExpiry };
}

/** The ids of killed brokers. The array keeps its identity until a broker is killed or started. */
const killedOf = memoize((_scenario: World['scenario'], brokers: readonly BrokerView[]) =>
  brokers.filter(({ process }) => process === 'killed').map(({ brokerId }) => brokerId),
);

/** A machine's rows are recomputed only if its state has changed since the last frame. */
const brokerRows = memoize(
  (runner: Runner, _state: MachineState, partitions: readonly PartitionView[], codecs: Codecs) =>
    brokerOf(runner, partitions, codecs),
);
const producerRows = memoize((runner: Runner, _state: MachineState, killed: readonly number[]) =>
  producerOf(runner, processOf(runner), killed),
);
const consumerRows = memoize((runner: Runner, _state: MachineState) => [
  ...consumerOf(runner, processOf(runner)),
  ...shareConsumerOf(runner, processOf(runner)),
]);

function runOf(world: World, cluster: Pick<View, 'topics' | 'partitions' | 'configs'>): RunView {
  const { scenario } = world;
  const { mode, features = {} } = scenario.cluster;
  const acks = scenario.cluster.producers[0]?.config.configs['acks'] ?? 'all';
  const [first] = scenario.cluster.topics;
  const partition = cluster.partitions.find(({ topic }) => topic === first?.topic);
  const minIsr =
    partition === undefined
      ? effectiveMinIsr(first?.configs, cluster.configs.brokers[0]?.sources)
      : minIsrOf(cluster, partition);
  return {
    scenario: scenario.name,
    title: scenario.title,
    facts: `acks=${acks}, min.insync.replicas=${minIsr}`,
    mode,
    // The page draws every real-time profile alike.
    timing: scenario.cluster.timing === 'classroom' ? 'classroom' : 'kafka',
    ...(world.profile.machine.hardware === null ? {} : { hardware: world.profile.machine.hardware }),
    ...otherModeOf(scenario),
    features: {
      ...legacySwitches(resolveFeatures(features, mode)),
      ...(features.consumerGroupProtocol === true ? { consumerGroupProtocol: true } : {}),
    },
    seed: world.seed,
    initialPartitionCount: scenario.cluster.topics.reduce((sum, topic) => sum + topic.partitionCount, 0),
    epochMs: scenario.cluster.epochMs + clockOffsetMs(world, world.nowUs),
    servers: serversOf(world),
    ...(scenario.nodeNames === undefined ? {} : { nodeNames: scenario.nodeNames }),
    text: scenario.text ?? inOneLanguage(''),
  };
}

const otherModeOf = memoize((scenario: World['scenario']): Pick<RunView, 'otherMode'> => {
  const otherMode = scenario.cluster.mode === 'kraft' ? 'zookeeper' : 'kraft';
  return modeSwitchError(scenario, otherMode) === null ? { otherMode } : {};
});

function brokerOf(runner: Runner, partitions: readonly PartitionView[], codecs: Codecs): BrokerView[] {
  const { spec } = runner.environment;
  const program = brokerOfProgram(spec.process);
  if (program === null) return [];
  const { process, disk } = runner.state;
  const state = process.state?.kind === 'kafka' ? process.state.state : null;
  const phase = process.state?.kind === 'kraft' ? process.state.state.brokerServer?.phase : state?.phase;
  const broker = brokerInProcess(process.state);
  const logDirs = resolveLogDirs(program.configs);
  const source = { cache: disk.cache, device: disk.device, codecs };
  const replicas: readonly ReplicaView[] =
    broker === null ? replicasOfFiles(source, logDirs, partitions) : replicasOfRunning(broker, source, partitions);
  const meteredClients = broker === null ? [] : meteredClientsOf(broker);
  const quotas = broker === null ? [] : quotasOf(broker);
  const view: BrokerView = {
    host: spec.host,
    brokerId: program.brokerId,
    rack: program.rack,
    process: processOf(runner),
    processSinceUs: process.statusSinceUs,
    recovering: phase?.name === 'recovering',
    isController: state?.controller.active !== null && state !== null,
    session: sessionOf(state),
    ...sessionServerOf(state),
    disk: diskOf(disk),
    logDirs: logDirs.map((dir) => dir.path),
    offlineLogDirs: broker === null ? [] : broker.logDirs.offline.map((dir) => dir.path),
    ...(meteredClients.length === 0 ? {} : { meteredClients }),
    ...(quotas.length === 0 ? {} : { quotas }),
    replicas,
  };
  return [view];
}

/**
 * Returns the ZooKeeper session status. An all-zero session id means that the session expired, unless the broker has
 * never registered.
 */
function sessionOf(state: KafkaServerState | null): BrokerView['session'] {
  const status = state?.session.status ?? 'closed';
  if (state === null || status === 'closed') return 'none';
  if (status === 'connected' || status === 'closing') return 'connected';
  return /^0+$/.test(state.session.sessionId) && state.registeredSessionId !== null ? 'expired' : 'connecting';
}

function sessionServerOf(state: KafkaServerState | null): Pick<BrokerView, 'sessionServer'> {
  if (state?.session.status !== 'connected') return {};
  const { config, order, serverIndex } = state.session;
  const server = config.servers[order[serverIndex] ?? -1];
  return server === undefined ? {} : { sessionServer: server.host };
}

function pendingFaultsOf({ state, environment }: Runner): View['pendingFaults'] {
  return (state.requestFaults?.pending ?? []).map(({ api, action, count, topic }) => ({
    api,
    action,
    count,
    clientId: environment.spec.host,
    ...(topic === null ? {} : { topic: topic.name }),
  }));
}

function adminOf(runner: Runner): AdminView[] {
  const { spec } = runner.environment;
  return spec.process.kind === 'admin' ? [{ host: spec.host, name: spec.host, process: processOf(runner) }] : [];
}

/** The invariants of the control plane that a mode does not have. */
const INAPPLICABLE_INVARIANTS: Readonly<Record<ClusterMode, readonly InvariantId[]>> = {
  kraft: ['zookeeper-agreement', 'znodes-keep-their-rules', 'stale-controllers-rejected'],
  zookeeper: [
    'one-quorum-leader-an-epoch',
    'metadata-log-matching',
    'committed-metadata-survives',
    'equal-metadata-images',
    'elr-has-committed-records',
  ],
};

export function invariantIdsOf(mode: ClusterMode): readonly InvariantId[] {
  return INVARIANT_IDS.filter((id) => !INAPPLICABLE_INVARIANTS[mode].includes(id));
}

function invariantsOf(checkerState: Pick<CheckerState, 'violations'>, mode: ClusterMode): InvariantView[] {
  return invariantIdsOf(mode).map((id) => {
    const violation = checkerState.violations.find((one) => one.invariant === id);
    return {
      id,
      holds: violation === undefined,
      detail: violation?.detail ?? '',
    };
  });
}
