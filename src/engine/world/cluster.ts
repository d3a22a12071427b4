import { assert } from '../kernel/assert.ts';
import type { InstantUs, MachineRank } from '../kernel/units.ts';
import type { MachineRole, MachineSpec, MachineRoles } from '../machine/contract.ts';
import type { ProcessSpec } from '../machine/process-kinds.ts';
import { resolveFeatures, type Features } from '../protocol/features.ts';
import type { Command } from './command.ts';
import type { Scenario } from './scenario.ts';
import { timingProfile, type TimingProfile } from './timing-profile.ts';
import { runnerOf, type World } from './world-state.ts';
import { zooKeeperHost, brokerHost } from '../metadata/hosts.ts';
import type { ConsumerSpec, ProducerSpec } from './command-fields.ts';

/** The machine from which topics are created and described. */
export const ADMIN_HOST = 'admin';
export const BROKER_PORT = 9092;

export interface BuiltMachine {
  readonly roles: MachineRoles;
  readonly machine: MachineSpec;
  /** When it is switched on. */
  readonly startUs: InstantUs;
}

export interface BuiltCluster {
  readonly profile: TimingProfile;
  readonly machines: readonly BuiltMachine[];
}

/** The machines of a scenario in order of rank: ensemble, brokers, admin client, producers, consumers. */
export function buildCluster(scenario: Scenario): BuiltCluster {
  const { cluster } = scenario;
  const profile = timingProfile(cluster.timing);
  assert([1, 3, 5].includes(cluster.zookeeperServers), `1, 3 or 5 ZooKeeper servers, got ${cluster.zookeeperServers}`);
  const machines: BuiltMachine[] = [];
  const add = (role: MachineRole, host: string, process: ProcessSpec, startMs = 0): void => {
    machines.push({
      roles: [role],
      machine: { rank: machines.length, host, process, profile: profileOf(profile, role) },
      startUs: Math.floor(startMs * 1000),
    });
  };
  for (let myid = 1; myid <= cluster.zookeeperServers; myid++)
    add('zookeeper', zooKeeperHost(myid), zooKeeperProcess(scenario, profile, myid));
  for (const broker of cluster.brokers)
    add('broker', brokerHost(broker.brokerId), brokerProcess(scenario, profile, broker), broker.startMs);
  add('client', ADMIN_HOST, adminProcess(scenario, profile));
  for (const producer of cluster.producers) add('client', producer.name, producerProcess(scenario, profile, producer));
  for (const consumer of cluster.consumers) add('client', consumer.name, consumerProcess(scenario, profile, consumer));
  return { profile, machines };
}

/** Client programs start at once: there is no JVM to wait for on the learner's side. */
function profileOf(profile: TimingProfile, role: MachineRole): TimingProfile['machine'] {
  return role === 'broker'
    ? profile.machine
    : { ...profile.machine, processStartUs: Math.floor(profile.machine.processStartUs / 4) };
}

/** What the machine of an added client runs. */
export function processOfClient(
  { scenario, profile }: World,
  command: Extract<Command, { type: 'addProducer' | 'addConsumer' }>,
): ProcessSpec {
  return command.type === 'addProducer'
    ? producerProcess(scenario, profile, command)
    : consumerProcess(scenario, profile, command);
}

/** The machine that a topology command adds; null for other commands, and for a client whose name has a machine already. */
export function machineOfTopologyCommand(world: World, command: Command): BuiltMachine | null {
  const rank: MachineRank = world.runners.length;
  const { scenario, profile } = world;
  switch (command.type) {
    case 'addBroker':
      return built(world, 'broker', {
        rank,
        host: brokerHost(command.brokerId),
        process: brokerProcess(scenario, profile, command),
        profile: profile.machine,
      });
    case 'addProducer':
    case 'addConsumer':
      if (runnerOf(world, command.name) !== undefined) return null;
      return built(world, 'client', {
        rank,
        host: command.name,
        process: processOfClient(world, command),
        profile: profileOf(profile, 'client'),
      });
    default:
      return null;
  }
}

function built(world: World, role: MachineRole, machine: MachineSpec): BuiltMachine {
  return { roles: [role], machine, startUs: world.nowUs };
}

function zooKeeperProcess(scenario: Scenario, profile: TimingProfile, myid: number): ProcessSpec {
  const servers = zooKeeperHosts(scenario).map((host, i) => ({ id: i + 1, host }));
  return { kind: 'zooKeeper', config: { myid, servers, ...profile.zookeeper } };
}

function zooKeeperHosts(scenario: Scenario): string[] {
  return Array.from({ length: scenario.cluster.zookeeperServers }, (_, i) => zooKeeperHost(i + 1));
}

function brokerProcess(
  scenario: Scenario,
  profile: TimingProfile,
  broker: { readonly brokerId: number; readonly rack?: string },
): ProcessSpec {
  const features = resolveFeatures(scenario.cluster.features ?? {});
  const configs = {
    ...profile.brokerConfigs,
    ...defaultsOf(features),
    ...makesTopicsItself(scenario),
    ...scenario.cluster.brokerConfigs,
  };
  return {
    kind: 'kafka',
    config: {
      brokerId: broker.brokerId,
      rack: broker.rack ?? null,
      host: brokerHost(broker.brokerId),
      port: BROKER_PORT,
      zookeeperServers: zooKeeperHosts(scenario),
      configs,
      features,
    },
  };
}

/**
 * Clients start while the topics of the scenario are still being made, and would have them created first, with one partition: whoever makes his topics himself
 * forbids it, as in production.
 */
function makesTopicsItself({ cluster }: Scenario): Readonly<Record<string, string>> {
  return cluster.topics.length > 0 ? { 'auto.create.topics.enable': 'false' } : {};
}

/** Broker configs whose defaults were others. */
function defaultsOf(features: Features): Readonly<Record<string, string>> {
  return features.uncleanByDefault ? { 'unclean.leader.election.enable': 'true' } : {};
}

/** Clients are given every broker of the scenario as bootstrap servers. */
function bootstrapOf(scenario: Scenario): { host: string; port: number }[] {
  return scenario.cluster.brokers.map((broker) => ({ host: brokerHost(broker.brokerId), port: BROKER_PORT }));
}

function adminProcess(scenario: Scenario, profile: TimingProfile): ProcessSpec {
  const { brokers, topics } = scenario.cluster;
  return {
    kind: 'admin',
    config: {
      clientId: ADMIN_HOST,
      bootstrap: bootstrapOf(scenario),
      configs: profile.adminConfigs,
      setUp: { brokerCount: brokers.length, topics },
    },
  };
}

function producerProcess(
  scenario: Scenario,
  profile: TimingProfile,
  producer: { readonly name: string; readonly config: ProducerSpec },
): ProcessSpec {
  const { configs, ...workload } = producer.config;
  return {
    kind: 'producer',
    config: {
      clientId: producer.name,
      bootstrap: bootstrapOf(scenario),
      configs: { ...profile.producerConfigs, ...configs },
      workload,
    },
  };
}

function consumerProcess(
  scenario: Scenario,
  profile: TimingProfile,
  consumer: { readonly name: string; readonly config: ConsumerSpec },
): ProcessSpec {
  const { configs, ...spec } = consumer.config;
  // Who has partitions assigned by hand takes no part in a group.
  const group = spec.partitions === undefined ? (spec.group ?? configs['group.id']) : undefined;
  const own = {
    ...(group === undefined ? {} : { 'group.id': group }),
    ...(spec.commit === undefined ? {} : { 'enable.auto.commit': 'false' }),
  };
  return {
    kind: 'consumer',
    config: {
      clientId: consumer.name,
      bootstrap: bootstrapOf(scenario),
      configs: { ...profile.consumerConfigs, ...configs, ...own },
      ...spec,
      ...(group === undefined ? {} : { group }),
    },
  };
}
