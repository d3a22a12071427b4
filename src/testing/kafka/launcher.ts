import { join } from 'node:path';
import { freePort } from '../../../scripts/ports.mjs';
import { RELEASE_VERSIONS, type Release } from '../../engine/kernel/release.ts';
import { kraftClusterId } from '../../engine/world/control-plane-spec.ts';
import { kafkaClassPath } from './class-path.ts';
import { outputOf, Server, SMALL_JVM } from './java-process.ts';
import { quorumProperties, writeProperties } from './server-properties.ts';

export const CLUSTER_ID = kraftClusterId({ seed: 1 });
/** These timeouts allow for a busy machine. A wait ends as soon as the server is up or down. */
export const START_MS = 300_000;
export const STOP_MS = 120_000;

/** A Kafka server that has its properties file. */
export interface KafkaNode {
  readonly name: string;
  readonly config: string;
  /** More options for this node's JVM. */
  readonly jvmOptions?: readonly string[];
}

/** The only broker of a cluster. With KRaft it is also the controller. */
export interface SingleNode extends KafkaNode {
  readonly port: number;
  /** The port of ZooKeeper, or of the controller listener. */
  readonly controlPort: number;
}

/** Starts the real servers of one Kafka release on the loopback interface, with their files and logs in one folder. */
export class KafkaLauncher {
  /** The latest process of each name. */
  readonly processes = new Map<string, Server>();
  readonly #release: Release;
  readonly #folder: string;
  readonly #jvm: readonly string[];
  readonly #ports = new Set<number>();
  #isClosed = false;

  constructor(release: Release, folder: string, jvmOptions: readonly string[] = [...SMALL_JVM, '-Xmx512m']) {
    this.#release = release;
    this.#folder = folder;
    this.#jvm = [...jvmOptions, '-cp', kafkaClassPath(RELEASE_VERSIONS[release])];
  }

  /** Returns a free port that this launcher has not returned before. */
  async freePort(): Promise<number> {
    let port = await freePort();
    while (this.#ports.has(port)) port = await freePort();
    this.#ports.add(port);
    return port;
  }

  async startZooKeeper(port: number, dataDir: string = join(this.#folder, 'zookeeper')): Promise<Server> {
    const config = writeProperties(join(this.#folder, 'zoo.cfg'), [
      'tickTime=2000',
      `dataDir=${dataDir}`,
      `clientPort=${port}`,
      'clientPortAddress=127.0.0.1',
      'admin.enableServer=false',
      'forceSync=no',
    ]);
    const server = this.spawnJava('ZooKeeper', ['org.apache.zookeeper.server.quorum.QuorumPeerMain', config]);
    await server.waitForLog(/Snapshot loaded/, START_MS);
    return server;
  }

  /** Writes a node's properties file. */
  configure(name: string, properties: readonly string[]): KafkaNode {
    return { name, config: writeProperties(join(this.#folder, `${name}.properties`), properties) };
  }

  /** Configures a cluster of one node, and starts its ZooKeeper or formats its storage. */
  async prepareSingleNode(properties: readonly string[]): Promise<SingleNode> {
    const [port, controlPort] = [await this.freePort(), await this.freePort()];
    const listeners = `listeners=PLAINTEXT://127.0.0.1:${port}`;
    const usesZooKeeper = this.#release === '3.9';
    const node = this.configure('Kafka', [
      ...(usesZooKeeper
        ? ['broker.id=1', `zookeeper.connect=127.0.0.1:${controlPort}`, listeners]
        : [
            'node.id=1',
            'process.roles=broker,controller',
            `${listeners},CONTROLLER://127.0.0.1:${controlPort}`,
            ...quorumProperties(1, controlPort),
          ]),
      `log.dirs=${join(this.#folder, 'data')}`,
      ...properties,
    ]);
    await (usesZooKeeper ? this.startZooKeeper(controlPort) : this.format(node));
    return { ...node, port, controlPort };
  }

  /** Formats the storage of a KRaft node. */
  async format({ config, jvmOptions = [] }: KafkaNode): Promise<void> {
    await this.runJava([...jvmOptions, 'kafka.tools.StorageTool', 'format', '-t', CLUSTER_ID, '-c', config]);
  }

  /** Starts or restarts a node, with an empty log, and waits until it serves requests. Throws if it exits first. */
  async start(node: KafkaNode): Promise<Server> {
    const server = this.spawn(node);
    await server.waitForLog(/\[KafkaServer id=\d+\] started|Kafka Server started/, START_MS);
    return server;
  }

  /** Starts a node without waiting for it. */
  spawn({ name, config, jvmOptions = [] }: KafkaNode): Server {
    return this.spawnJava(name, [...jvmOptions, 'kafka.Kafka', config]);
  }

  /** Starts a Java program with Kafka on its class path. It is killed with the servers. */
  spawnJava(name: string, args: readonly string[]): Server {
    if (this.#isClosed) throw new Error(`${name} cannot start, because its cluster was closed.`);
    const command = { program: 'java', words: [...this.#jvm, ...args] };
    const server = Server.start(name, command, join(this.#folder, `${name}.txt`));
    this.processes.set(name, server);
    return server;
  }

  /** Runs a Java program with Kafka on its class path, and returns its standard output. Throws if it fails. */
  runJava(args: readonly string[]): Promise<string> {
    return outputOf(['java', ...this.#jvm, ...args]);
  }

  /** Kills every process. */
  close(): void {
    this.#isClosed = true;
    for (const server of this.processes.values()) server.kill();
  }
}

/** Calls `run` with a new launcher, and then kills its processes and waits until their ports are free. */
export async function withLauncher<Result>(
  release: Release,
  folder: string,
  run: (kafka: KafkaLauncher) => Promise<Result>,
): Promise<Result> {
  const kafka = new KafkaLauncher(release, folder);
  try {
    return await run(kafka);
  } catch (error) {
    // The folder with the logs is deleted afterwards.
    throw new Error([String(error), ...[...kafka.processes.values()].flatMap(lastErrors)].join('\n'), { cause: error });
  } finally {
    kafka.close();
    await Promise.all([...kafka.processes.values()].map((server) => server.stop(STOP_MS)));
  }
}

function lastErrors({ name, log }: Server): readonly string[] {
  const errors = log.split('\n').filter((line) => /ERROR|FATAL|Exception|Error/.test(line));
  return errors.slice(-12).map((line) => `${name}: ${line}`);
}
