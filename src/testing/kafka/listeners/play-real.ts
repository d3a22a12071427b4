import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { connect, createServer, type Server as Forwarder } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { publishedPortsOf, type MemberSpec } from '../../../engine/networks/network.ts';
import { outputOf } from '../java-process.ts';
import { CLUSTER_ID, withLauncher, type KafkaLauncher } from '../launcher.ts';
import { propertyLines, writeProperties } from '../server-properties.ts';
import { hostsOption, isolatedJvm } from './jvm.ts';
import type { Observed } from './observations.ts';
import { BROKER_CONFIGS, containerAddress, type Setup } from './setups.ts';

const CLIENTS = join(import.meta.dirname, 'ConnectClients.java');
const SMALL_BROKER = { 'num.network.threads': '1', 'log.cleaner.dedupe.buffer.size': '2097152' };

interface Run extends Setup {
  readonly folder: string;
  readonly zookeeperPort: number;
  readonly kafka: KafkaLauncher;
}

/** Plays a set-up with Kafka's brokers and clients, and returns what each has done. */
export function playReal(setup: Setup, folder: string, zookeeperPort: number): Promise<ReadonlyMap<string, Observed>> {
  return withLauncher(setup.release, folder, (kafka) => play({ ...setup, folder, zookeeperPort, kafka }));
}

async function play(run: Run): Promise<ReadonlyMap<string, Observed>> {
  const { kafka, folder } = run;
  const forwarders = run.brokers.flatMap((broker, i) => publishPorts(broker, i + 1));
  try {
    await Promise.all(forwarders.map((forwarder) => once(forwarder, 'listening')));
    if (run.release === '3.9') await kafka.startZooKeeper(run.zookeeperPort);
    const starts = run.brokers.map((broker, i) => () => startBroker(run, broker, i + 1));
    await starts[0]?.();
    await Promise.all(starts.slice(1).map((start) => start()));
    const processes = [...kafka.processes.values()];
    // A broker refuses connections for a moment after it has registered, so the lines of a successful start are left out.
    const skipped = processes.map(({ hasEnded, log }) => (hasEnded ? 0 : log.length));
    if (run.topic !== undefined)
      await outputOf([
        'java',
        ...isolatedJvm(run.release, folder, containerNames(run)),
        CLIENTS,
        JSON.stringify(run.topic),
      ]);
    const clients = await Promise.all([runClients(run, true), runClients(run, false)]);
    const servers = processes.map(({ name, hasEnded, log }, i): [string, Observed] => [
      name,
      { outcome: [hasEnded ? 'exits' : 'runs'], log: entriesOf(log.slice(skipped[i])) },
    ]);
    return new Map([...servers, ...clients.flat()]);
  } finally {
    for (const forwarder of forwarders) forwarder.close();
  }
}

/** Forwards ports of 127.0.0.1 to a container's address, as Docker's proxy does. */
function publishPorts(broker: MemberSpec, id: number): readonly Forwarder[] {
  return publishedPortsOf(broker).map(({ hostPort, containerPort }) =>
    createServer((socket) => {
      pipeline(socket, connect(containerPort, containerAddress(id)), socket, () => socket.destroy());
    }).listen(hostPort, '127.0.0.1'),
  );
}

function containerNames({ brokers }: Setup): Record<string, string> {
  return Object.fromEntries(brokers.map((_, i) => [`kafka${i + 1}`, containerAddress(i + 1)]));
}

/** Returns the entries of a broker's hosts file. Each container has a `localhost` of its own. */
function hostsOf(setup: Setup, { networks, extraHosts = {} }: MemberSpec, id: number): Record<string, string> {
  if (networks === undefined) return {};
  const hosts: Record<string, string> = { ...containerNames(setup), localhost: `127.0.0.${200 + id}` };
  for (const [name, target] of Object.entries(extraHosts)) hosts[name] = hosts[target] ?? '';
  return hosts;
}

/** Starts a broker, and waits until it runs or has exited. */
async function startBroker(run: Run, broker: MemberSpec, id: number): Promise<void> {
  const { release, folder, kafka } = run;
  const data = join(folder, `data-${id}`);
  const configured = kafka.configure(broker.machine, [
    ...(release === '3.9'
      ? [`broker.id=${id}`, `zookeeper.connect=127.0.0.1:${run.zookeeperPort}`]
      : [
          `node.id=${id}`,
          `process.roles=${id === 1 ? 'broker,controller' : 'broker'}`,
          'controller.listener.names=CONTROLLER',
          `controller.quorum.voters=1@${run.brokers[0]?.configs['listeners']?.split('CONTROLLER://')[1]}`,
        ]),
    `log.dirs=${data}`,
    ...propertyLines({ ...SMALL_BROKER, ...BROKER_CONFIGS, ...broker.configs }),
  ]);
  const node = { ...configured, jvmOptions: [hostsOption(folder, hostsOf(run, broker, id))] };
  if (release === '4.4' && id === 1) await kafka.format(node);
  else if (release === '4.4') {
    // The storage tool would reject invalid listeners before the broker could.
    mkdirSync(data);
    writeProperties(join(data, 'meta.properties'), ['version=1', `cluster.id=${CLUSTER_ID}`, `node.id=${id}`]);
  }
  try {
    await kafka.start(node);
  } catch (error) {
    if (kafka.processes.get(node.name)?.hasEnded !== true || id === 1) throw error;
  }
}

/** Runs the clients of one place in one JVM. Those on the host do not know the containers' names. */
async function runClients(run: Run, isOnHost: boolean): Promise<readonly [string, Observed][]> {
  const clients = run.clients.filter((client) => client.isOnHost === isOnHost);
  if (clients.length === 0) return [];
  const logFile = join(run.folder, isOnHost ? 'host-clients.txt' : 'container-clients.txt');
  const jvm = isolatedJvm(run.release, run.folder, isOnHost ? {} : containerNames(run));
  const output = await outputOf([
    'java',
    ...jvm,
    `-Dorg.slf4j.simpleLogger.logFile=${logFile}`,
    CLIENTS,
    JSON.stringify(clients),
  ]);
  const entries = entriesOf(readFileSync(logFile, 'utf8'));
  return Object.entries(JSON.parse(output) as Record<string, string[]>).map(([name, outcome]) => {
    const own = new RegExp(`clientId=${name}\\b`);
    return [name, { outcome, log: entries.filter((entry) => own.test(entry)) }];
  });
}

function entriesOf(log: string): readonly string[] {
  return log.split(/^\[.*?\] (?=INFO|WARN|ERROR)/m);
}
