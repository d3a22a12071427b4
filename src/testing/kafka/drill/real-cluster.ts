import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../../../scripts/ports.mjs';
import { required } from '../../../engine/kernel/assert.ts';
import { RELEASE_VERSIONS } from '../../../engine/kernel/release.ts';
import { kraftClusterId } from '../../../engine/world/control-plane-spec.ts';
import { splitWords } from '../../../kafka-tools/commands/split-words.ts';
import { SERVICES, type Service } from '../../../simulation/drill/drill-result.ts';
import { kafkaClassPath } from '../class-path.ts';
import { runProgram, Server } from '../java-process.ts';

export const NODE_IDS = [1, 2, 3];
const TOPIC = 'orders';
const START_MS = 180_000;
/** A service has resumed if it handles a record that was sent this long after the kill, when a failover is usually over. */
const SETTLE_MS = 15_000;
/** A service that has not resumed by then has stopped. The slowest failover takes less than half as long. */
const OBSERVE_MS = 45_000;

/** What the applications experienced while a node was down. */
export interface Observation {
  readonly stopped: readonly Service[];
  readonly failedSendCount: number;
}

export interface Roles {
  readonly activeController: number;
  readonly coordinator: number;
}

interface ClientEvent {
  readonly name: string;
  readonly startMs: number;
  readonly details: readonly number[];
}

/** Three Kafka 4.4 nodes on the loopback interface, with a Java producer and consumer. */
export class RealCluster {
  private readonly folder: string;
  private readonly nodes = new Map<number, Server>();
  private readonly jvm = [
    '-Xmx400m',
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-cp',
    kafkaClassPath(RELEASE_VERSIONS['4.4']),
  ];
  private clients: Server | null = null;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Starts the servers and clients of a case's files, in which only addresses and log directories are replaced. */
  async start(caseFolder: string): Promise<void> {
    await this.copyFiles(caseFolder);
    for (const id of NODE_IDS)
      this.runTool('kafka.tools.StorageTool', ['format', '-c', this.configOf(id), '-t', kraftClusterId({ seed: 1 })]);
    await Promise.all(NODE_IDS.map((id) => this.startNode(id)));
    for (const line of readFileSync(join(this.folder, 'topics.sh'), 'utf8').split('\n')) {
      const [program, ...args] = splitWords(line);
      if (program === 'kafka-topics.sh') this.runTool('org.apache.kafka.tools.TopicCommand', args);
      else if (program !== undefined) throw new Error(`A topic script may only run kafka-topics.sh, not ${program}.`);
    }
    const files = ['producer.properties', 'consumer.properties'].map((name) => join(this.folder, name));
    const program = ['-Dorg.slf4j.simpleLogger.defaultLogLevel=off', join(import.meta.dirname, 'DrillClients.java')];
    this.clients = this.startJava('clients', [...program, ...files, TOPIC]);
  }

  /** Restarts any dead node, and waits until the cluster is healthy and the applications work. */
  async recover(): Promise<Roles> {
    await Promise.all(NODE_IDS.filter((id) => this.nodes.get(id)?.hasEnded === true).map((id) => this.startNode(id)));
    const sinceMs = Date.now();
    for (; Date.now() < sinceMs + START_MS; await sleep(250)) {
      const healthy = this.eventsSince(sinceMs).filter(({ name }) => name === 'healthy');
      // The clients must have followed the last election, so that none of their errors is blamed on the next kill.
      if (healthy.length < 3 || this.stoppedSince(healthy[1]?.startMs ?? Infinity).length > 0) continue;
      const [activeController = -1, coordinator = -1] = healthy.at(-1)?.details ?? [];
      return { activeController, coordinator };
    }
    throw new Error(`The real cluster did not become healthy:\n${this.clients?.log.slice(-1000)}`);
  }

  /** Kills a node with SIGKILL, and watches the applications until everything has resumed or the time is up. */
  async kill(id: number): Promise<Observation> {
    const killedMs = Date.now();
    this.nodes.get(id)?.kill();
    while (Date.now() < killedMs + OBSERVE_MS && this.stoppedSince(killedMs + SETTLE_MS).length > 0) await sleep(250);
    // A partition's sends complete in order, so all earlier ones have a result once a later one has succeeded.
    const failedSendCount = this.eventsSince(killedMs).filter(({ name }) => name === 'sendFailed').length;
    return { stopped: this.stoppedSince(killedMs + SETTLE_MS), failedSendCount };
  }

  close(): void {
    for (const server of [...this.nodes.values(), this.clients]) server?.kill();
  }

  /** Returns the services that have not worked for every partition since this time. */
  private stoppedSince(sinceMs: number): readonly Service[] {
    const [partitionCount] = this.eventsSince(0).find(({ name }) => name === 'partitions')?.details ?? [];
    const events = this.eventsSince(sinceMs);
    return SERVICES.filter(
      (service) =>
        new Set(events.filter(({ name }) => name === service).map(({ details }) => details[0])).size !== partitionCount,
    );
  }

  private eventsSince(sinceMs: number): readonly ClientEvent[] {
    const { clients } = this;
    if (clients === null || clients.hasEnded)
      throw new Error(`The Java clients are not running:\n${clients?.log.slice(-2000)}`);
    // The last line may be incomplete.
    return clients.log
      .split('\n')
      .slice(0, -1)
      .map((line) => line.split(' '))
      .map(([name = '', startMs, ...details]) => ({ name, startMs: Number(startMs), details: details.map(Number) }))
      .filter(({ startMs }) => startMs >= sinceMs);
  }

  private async copyFiles(caseFolder: string): Promise<void> {
    const addresses = new Map<string, string>();
    for (const address of NODE_IDS.flatMap((id) => [`kafka-${id}:9092`, `kafka-${id}:9093`])) {
      let local = '';
      while (local === '' || [...addresses.values()].includes(local)) local = `127.0.0.1:${await freePort()}`;
      addresses.set(address, local);
    }
    for (const name of readdirSync(caseFolder)) {
      const text = readFileSync(join(caseFolder, name), 'utf8')
        .replaceAll('\r', '')
        .replaceAll(/[\w-]+:909\d/g, (address) =>
          required(addresses.get(address), `a node with the address ${address}`),
        )
        .replace(/^log\.dirs=.*/m, () => `log.dirs=${join(this.folder, `data-of-${name}`)}`);
      writeFileSync(join(this.folder, name), text);
    }
  }

  private configOf(id: number): string {
    return join(this.folder, `server-${id}.properties`);
  }

  private startNode(id: number): Promise<void> {
    const server = this.startJava(`node-${id}`, ['kafka.Kafka', this.configOf(id)]);
    this.nodes.set(id, server);
    return server.summary(/Kafka Server started/, START_MS);
  }

  private startJava(name: string, words: readonly string[]): Server {
    return Server.start(name, { program: 'java', words: [...this.jvm, ...words] }, join(this.folder, `${name}.txt`));
  }

  private runTool(className: string, args: readonly string[]): void {
    const { status, out, err } = runProgram('java', [...this.jvm, className, ...args], { timeoutMs: START_MS });
    if (status !== 0) throw new Error(`${className} failed:\n${(out + err).slice(-2000)}`);
  }
}
