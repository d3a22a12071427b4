import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { required } from '../../../engine/kernel/assert.ts';
import { splitWords } from '../../../kafka-tools/commands/split-words.ts';
import { SERVICES, type Service } from '../../../simulation/drill/drill-result.ts';
import type { Server } from '../java-process.ts';
import { KafkaLauncher, START_MS, type KafkaNode } from '../launcher.ts';

export const NODE_IDS = [1, 2, 3];
const TOPIC = 'orders';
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
  private readonly kafka: KafkaLauncher;
  private clients: Server | null = null;

  constructor(folder: string) {
    this.folder = folder;
    this.kafka = new KafkaLauncher('4.4', folder);
  }

  /** Starts the servers and clients of a case's files, in which only addresses and log directories are replaced. */
  async start(caseFolder: string): Promise<void> {
    await this.copyFiles(caseFolder);
    const nodes = NODE_IDS.map((id) => this.nodeOf(id));
    await Promise.all(nodes.map((node) => this.kafka.format(node)));
    await Promise.all(nodes.map((node) => this.kafka.start(node)));
    for (const line of readFileSync(join(this.folder, 'topics.sh'), 'utf8').split('\n')) {
      const [program, ...args] = splitWords(line);
      if (program === 'kafka-topics.sh') await this.kafka.runJava(['org.apache.kafka.tools.TopicCommand', ...args]);
      else if (program !== undefined) throw new Error(`A topic script may only run kafka-topics.sh, not ${program}.`);
    }
    const files = ['producer.properties', 'consumer.properties'].map((name) => join(this.folder, name));
    const program = ['-Dorg.slf4j.simpleLogger.defaultLogLevel=off', join(import.meta.dirname, 'DrillClients.java')];
    this.clients = this.kafka.spawnJava('clients', [...program, ...files, TOPIC]);
  }

  /** Restarts any dead node, and waits until the cluster is healthy and the applications work. */
  async recover(): Promise<Roles> {
    const dead = NODE_IDS.filter((id) => this.processOf(id).hasEnded);
    await Promise.all(dead.map((id) => this.kafka.start(this.nodeOf(id))));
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
    this.processOf(id).kill();
    while (Date.now() < killedMs + OBSERVE_MS && this.stoppedSince(killedMs + SETTLE_MS).length > 0) await sleep(250);
    // A partition's sends complete in order, so all earlier ones have a result once a later one has succeeded.
    const failedSendCount = this.eventsSince(killedMs).filter(({ name }) => name === 'sendFailed').length;
    return { stopped: this.stoppedSince(killedMs + SETTLE_MS), failedSendCount };
  }

  close(): void {
    this.kafka.close();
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
    for (const address of NODE_IDS.flatMap((id) => [`kafka-${id}:9092`, `kafka-${id}:9093`]))
      addresses.set(address, `127.0.0.1:${await this.kafka.freePort()}`);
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

  private nodeOf(id: number): KafkaNode {
    return { name: `node-${id}`, config: join(this.folder, `server-${id}.properties`) };
  }

  private processOf(id: number): Server {
    return required(this.kafka.processes.get(this.nodeOf(id).name), `node ${id}`);
  }
}
