import type { InstantUs, MachineRank } from '../kernel/units.ts';
import type { MachineRole, MachineSpec, MachineRoles } from '../machine/contract.ts';
import type { ProcessSpec } from '../machine/process-kinds.ts';
import type { Features } from '../protocol/features.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';
import { timingProfile, type TimingProfile } from './timing-profile.ts';
import { runnerOf, type World } from './world-state.ts';
import { BROKER_PORT, CONTROLLER_PORT, brokerHost } from '../metadata/hosts.ts';
import { scenarioFeatures, shareStateDefaults } from './scenario-features.ts';
import { withSmallSegments } from '../log/log-config.ts';
import { controllersOf, zooKeeperHostsOf, kraftClusterId, directoryIdOf } from './control-plane-spec.ts';
import type { ConfigTexts } from '../configs/config-def.ts';
import type { KRaftServerConfig } from '../process/kraft/kraft-state.ts';
import { resolveLogDirs } from '../broker/contract/log-dirs.ts';
import { addsClient, clientsOf, programOfClient, type ClientAddition } from './client-kinds.ts';
import { validateClientConfigs, withStartError } from './validate-config.ts';
import { DATABASE_HOST } from '../client/database/database-state.ts';
import { memberOf } from '../networks/network.ts';
import { clusterNetwork, programInNetwork } from './cluster-network.ts';
import { hardwareOf, withBrokerHardware, withoutBrokerHardware } from './hardware.ts';

/** The host of the admin client. */
export const ADMIN_HOST = 'admin';

export interface BuiltMachine {
  readonly roles: MachineRoles;
  readonly machine: MachineSpec;
  /** The time at which it is powered on. */
  readonly startUs: InstantUs;
}

export interface BuiltCluster {
  readonly profile: TimingProfile;
  readonly machines: readonly BuiltMachine[];
}

/**
 * Builds a scenario's machines in rank order: ZooKeeper servers or controllers, brokers, the admin client and other clients.
 */
export function buildCluster(scenario: Scenario): BuiltCluster {
  const { cluster } = scenario;
  const timing = timingProfile(cluster.timing, cluster.mode);
  const profile = { ...timing, machine: { ...timing.machine, hardware: hardwareOf(cluster) } };
  const controllers = controllersOf(cluster);
  const machines: BuiltMachine[] = [];
  const add = (role: MachineRole, host: string, process: ProcessSpec, startMs = 0): void => {
    machines.push({
      roles:
        role === 'broker' && controllers.some((controller) => controller.host === host) ? [role, 'controller'] : [role],
      machine: { rank: machines.length, host, process, profile: profileOf(profile, role) },
      startUs: Math.floor(startMs * 1000),
    });
  };
  zooKeeperHostsOf(cluster).forEach((host, i) => add('zookeeper', host, zooKeeperProcess(scenario, profile, i + 1)));
  for (const { nodeId, host, isBroker, startMs } of controllers)
    if (!isBroker)
      add('controller', host, kraftProcess(scenario, profile, { nodeId, brokerId: null, rack: null, host }), startMs);
  for (const broker of cluster.brokers)
    add('broker', brokerHost(broker.brokerId), brokerProcess(scenario, profile, broker), broker.startMs);
  add('client', ADMIN_HOST, adminProcess(scenario, profile));
  if (cluster.database !== undefined) add('client', DATABASE_HOST, { kind: 'database', config: cluster.database });
  for (const client of clientsOf(cluster)) add('client', client.name, processOfClient({ scenario, profile }, client));
  if (cluster.network === undefined) return { profile, machines };
  const network = clusterNetwork(cluster, cluster.network);
  const inNetwork = (machine: MachineSpec): MachineSpec => ({
    ...machine,
    network,
    process: programInNetwork(machine.process, memberOf(network, machine.host)),
  });
  return { profile, machines: machines.map((one) => ({ ...one, machine: inNetwork(one.machine) })) };
}

/** Returns a machine's profile. Processes other than brokers start in a quarter of the time. */
export function profileOf(profile: TimingProfile, role: MachineRole): TimingProfile['machine'] {
  return role === 'broker'
    ? withBrokerHardware(profile.machine)
    : { ...withoutBrokerHardware(profile.machine), processStartUs: Math.floor(profile.machine.processStartUs / 4) };
}

/** Returns the program of a simulated client. */
export function processOfClient(
  { scenario, profile }: Pick<World, 'scenario' | 'profile'>,
  client: ClientAddition,
): ProcessSpec {
  const connection = { clientId: client.name, bootstrap: bootstrapOf(scenario), features: scenarioFeatures(scenario) };
  return withStartError(
    programOfClient(client, { connection, profile }),
    validateClientConfigs(client, profile, connection.features.release),
  );
}

/**
 * Returns the machine that a topology command adds. Returns null for other commands and for a client that reuses a
 * machine.
 */
export function machineOfTopologyCommand(world: World, command: Command): BuiltMachine | null {
  const rank: MachineRank = world.runners.length;
  const { scenario, profile } = world;
  if (addsClient(command)) {
    if (runnerOf(world, command.name) !== undefined) return null;
    return toBuiltMachine(world, 'client', {
      rank,
      host: command.name,
      process: processOfClient(world, command),
      profile: profileOf(profile, 'client'),
    });
  }
  switch (command.type) {
    case 'addBroker':
      return toBuiltMachine(world, 'broker', {
        rank,
        host: brokerHost(command.brokerId),
        process: brokerProcess(scenario, profile, command),
        profile: profileOf(profile, 'broker'),
      });
    case 'addExternalClient':
      return toBuiltMachine(world, 'client', {
        rank,
        host: command.name,
        process: {
          kind: 'external',
          config: { clientId: command.clientId, brokerPort: BROKER_PORT, features: scenarioFeatures(scenario) },
        },
        profile: { ...profileOf(profile, 'client'), processStartUs: 0 },
      });
    default:
      return null;
  }
}

function toBuiltMachine(world: World, role: MachineRole, machine: MachineSpec): BuiltMachine {
  return { roles: [role], machine, startUs: world.nowUs };
}

function zooKeeperProcess(scenario: Scenario, profile: TimingProfile, myid: number): ProcessSpec {
  const servers = zooKeeperHostsOf(scenario.cluster).map((host, i) => ({ id: i + 1, host }));
  return { kind: 'zooKeeper', config: { myid, servers, ...profile.zookeeper } };
}

function brokerProcess(
  scenario: Scenario,
  profile: TimingProfile,
  { brokerId, rack }: { readonly brokerId: number; readonly rack?: string },
): ProcessSpec {
  const isRackAware = scenario.cluster.rackAware !== false;
  const identity = { brokerId, rack: isRackAware ? (rack ?? null) : null, host: brokerHost(brokerId) };
  if (scenario.cluster.mode === 'kraft') return kraftProcess(scenario, profile, { nodeId: brokerId, ...identity });
  const zookeeperServers = zooKeeperHostsOf(scenario.cluster);
  return {
    kind: 'kafka',
    config: {
      ...identity,
      port: BROKER_PORT,
      zookeeperServers,
      configs: serverConfigs(scenario, profile),
      features: scenarioFeatures(scenario),
    },
  };
}

function serverConfigs(scenario: Scenario, profile: TimingProfile): ConfigTexts {
  return {
    ...profile.brokerConfigs,
    ...defaultsOf(scenarioFeatures(scenario)),
    ...autoCreateOverride(scenario),
    ...shareStateDefaults(scenario.cluster),
    ...scenario.cluster.brokerConfigs,
  };
}

function kraftProcess(
  scenario: Scenario,
  profile: TimingProfile,
  node: Pick<KRaftServerConfig, 'nodeId' | 'brokerId' | 'rack' | 'host'>,
): ProcessSpec {
  const controllers = controllersOf(scenario.cluster);
  // A machine that is only a controller has a single disk.
  const configs = Object.fromEntries(
    Object.entries(serverConfigs(scenario, profile)).filter(([name]) => node.brokerId !== null || name !== 'log.dirs'),
  );
  return {
    kind: 'kraft',
    config: {
      ...node,
      port: BROKER_PORT,
      clusterId: kraftClusterId({ seed: scenario.cluster.idSeed ?? scenario.seed }),
      directoryIds: resolveLogDirs(configs).map((_, i) => directoryIdOf(scenario, node.nodeId, i)),
      controllers: controllers.map(({ nodeId, host }) => ({ nodeId, host, port: CONTROLLER_PORT })),
      voters: controllers.flatMap(({ nodeId, observer }) =>
        observer === true ? [] : [{ id: nodeId, directoryId: directoryIdOf(scenario, nodeId) }],
      ),
      dynamicQuorum: scenario.cluster.dynamicQuorum === true,
      raftFetchWaitMs: profile.raftFetchWaitMs,
      configs,
      features: scenarioFeatures(scenario),
    },
  };
}

/**
 * Disables topic auto-creation when a scenario declares topics. Otherwise clients, which start during setup, would
 * create them first with one partition.
 */
function autoCreateOverride({ cluster }: Scenario): Readonly<Record<string, string>> {
  return cluster.topics.length > 0 ? { 'auto.create.topics.enable': 'false' } : {};
}

/** Returns the broker defaults that differed in older Kafka versions. */
function defaultsOf(features: Features): Readonly<Record<string, string>> {
  return features.uncleanByDefault ? { 'unclean.leader.election.enable': 'true' } : {};
}

/** Returns all of the scenario's brokers as bootstrap servers. */
function bootstrapOf(scenario: Scenario): { host: string; port: number }[] {
  return scenario.cluster.brokers.map((broker) => ({ host: brokerHost(broker.brokerId), port: BROKER_PORT }));
}

function adminProcess(scenario: Scenario, profile: TimingProfile): ProcessSpec {
  const { brokers } = scenario.cluster;
  const { release } = scenarioFeatures(scenario);
  const topics = scenario.cluster.topics.map((topic) =>
    topic.configs === undefined ? topic : { ...topic, configs: withSmallSegments(topic.configs, release) },
  );
  return {
    kind: 'admin',
    config: {
      clientId: ADMIN_HOST,
      bootstrap: bootstrapOf(scenario),
      features: scenarioFeatures(scenario),
      configs: profile.adminConfigs,
      setUp: { brokerCount: brokers.length, topics },
    },
  };
}
