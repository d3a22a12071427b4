import { spawn } from 'node:child_process';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { isDeepStrictEqual } from 'node:util';
import { RELEASE_VERSIONS } from '../../../engine/kernel/release.ts';
import type { Command } from '../../../engine/world/command.ts';
import { BOOTSTRAP, PLACES } from '../../../lessons/on-call/cause.ts';
import { ORDERS_PER_SECOND, SHOP, type ClientName, type Release } from '../../../lessons/on-call/shop.ts';
import { kafkaClassPath } from '../class-path.ts';
import { Brokers } from '../code/brokers.ts';
import { Server, outputOf, SMALL_JVM } from '../java-process.ts';
import { propertyLines, writeProperties } from '../server-properties.ts';
import { runToolsArguments, toolRequest } from '../tools/real-tools.ts';

const TIMEOUT_MS = 60_000;
/** These save time and memory. */
const TEST_CONFIGS = ['group.initial.rebalance.delay.ms=0', 'log.cleaner.dedupe.buffer.size=2097152'];
/** The fields that our lines lack: a partition's topic id, and the client's reason that a coordinator repeats. */
const OMITTED_FIELDS = /[\w-]{22}:(?=orders-)|; client reason: .*/g;
/** Matches a message of slf4j-simple, with the line after it unless that is another message. */
const LOG_MESSAGE = /^\[.*?\] (INFO|WARN|ERROR) (\S+) - (.*)(?:\n([^[\n].*))?/gm;

export interface RealLogLine {
  readonly host: string;
  readonly level: string;
  readonly logger: string;
  readonly text: string;
  readonly details: readonly string[];
}

/** The brokers and clients of an on-call case, with Kafka 4.4 on the loopback interface. */
export class RealShop {
  readonly #folder: string;
  readonly #classPath = kafkaClassPath(RELEASE_VERSIONS['4.4']);
  readonly #brokers: Brokers;
  readonly #clients = new Map<string, { readonly server: Server; readonly release: Release }>();
  readonly #logStarts = new Map<Server, number>();
  readonly #tools = spawn('java', runToolsArguments('4.4'), { stdio: ['pipe', 'pipe', 'inherit'] });
  readonly #toolResults = createInterface(this.#tools.stdout)[Symbol.asyncIterator]();

  constructor(folder: string) {
    this.#folder = folder;
    this.#brokers = new Brokers(folder);
  }

  async start(): Promise<void> {
    this.#setRate(ORDERS_PER_SECOND);
    const source = join(import.meta.dirname, 'Application.java');
    await Promise.all([
      this.#brokers.start([...propertyLines(SHOP.brokerConfigs), ...TEST_CONFIGS]),
      outputOf(['javac', '-proc:none', '-cp', this.#classPath, '-d', this.#folder, source]),
    ]);
    for (const { topic, assignment, configs } of SHOP.topics) {
      const replicas = Object.values(assignment ?? {}).map((ids) => ids.join(':'));
      const options = [`--replica-assignment ${replicas.join(',')}`, ...propertyLines(configs)].join(' --config ');
      await this.runLine(`kafka-topics.sh ${BOOTSTRAP} --create --topic ${topic} ${options}`);
    }
  }

  /** Runs a line of our terminal with Kafka's tool, and returns its errors and output. Throws if it fails. */
  async runLine(line: string): Promise<string> {
    const words = line
      .replace('.sh ', ' ')
      .replace(BOOTSTRAP, `--bootstrap-server ${this.#brokers.bootstrap.direct}`)
      .split(' ');
    this.#tools.stdin.write(`${toolRequest(words)}\n`);
    const result = await this.#toolResults.next();
    const [status, out = '', err = ''] = result.done === true ? [] : result.value.split('\t');
    const printed = atob(err) + atob(out);
    if (status !== '0') throw new Error(`${line} failed:\n${printed}`);
    return printed;
  }

  /** Replaces a client's process, unless it already runs this release. */
  async deploy(client: ClientName, release: Release): Promise<void> {
    const host = client === 'checkout' ? client : `${client}-1`;
    const running = this.#clients.get(host);
    if (isDeepStrictEqual(running?.release, release)) return;
    await running?.server.stop(TIMEOUT_MS);
    if (this.#tools.killed) return;
    const configs = { ...release.configs, 'client.id': host, 'bootstrap.servers': this.#brokers.bootstrap.direct };
    const file = writeProperties(join(this.#folder, `${host}.properties`), propertyLines(configs));
    const args = [file, release.topic, String(release.processingMs), join(this.#folder, 'rate')];
    const words = [...SMALL_JVM, '-cp', `${this.#folder}:${this.#classPath}`, 'com.example.Application', ...args];
    const server = Server.start(host, { program: 'java', words }, join(this.#folder, `${host}.txt`));
    this.#clients.set(host, { server, release });
    await server.waitForLog(/Application - Ready/, TIMEOUT_MS);
  }

  /** Carries out a command of a cause. */
  async issue(command: Command): Promise<void> {
    if (command.type === 'alterConfig') {
      const entity = command.topic === undefined ? `--broker ${command.broker}` : `--topic ${command.topic}`;
      await this.runLine(
        `kafka-configs.sh ${BOOTSTRAP} --alter ${entity} --add-config ${propertyLines(command.set).join(',')}`,
      );
    } else if (command.type === 'alterProducer') this.#setRate(command.workload?.recordsPerSecond ?? ORDERS_PER_SECOND);
    else if (command.type === 'stopProcess')
      await this.#brokers.broker(Number(command.machine.slice(1))).stop(TIMEOUT_MS);
    else if (command.type === 'start') await this.#brokers.startBroker(Number(command.machine.slice(1)));
    else throw new Error(`The command ${command.type} cannot be staged.`);
  }

  /** Makes `readLogs` skip everything that has been logged so far. */
  skipLogs(): void {
    for (const { server } of this.#processes()) this.#logStarts.set(server, server.log.length);
  }

  readLogs(): readonly RealLogLine[] {
    return this.#processes().flatMap(({ host, server }) =>
      [...server.log.slice(this.#logStarts.get(server)).replaceAll(OMITTED_FIELDS, '').matchAll(LOG_MESSAGE)].map(
        ([, level = '', logger = '', text = '', detail]) => ({
          host,
          level,
          logger,
          text,
          details: detail === undefined ? [] : [detail],
        }),
      ),
    );
  }

  close(): void {
    this.#tools.kill('SIGKILL');
    for (const { server } of this.#clients.values()) server.kill();
    this.#brokers.close();
  }

  #processes(): readonly { readonly host: string; readonly server: Server }[] {
    return [
      ...PLACES.map((id) => ({ host: `b${id}`, server: this.#brokers.broker(id) })),
      ...[...this.#clients].map(([host, { server }]) => ({ host, server })),
    ];
  }

  /** Replaces the file in one step, because the producer reads it after every order. */
  #setRate(ordersPerSecond: number): void {
    const file = join(this.#folder, 'rate');
    writeFileSync(`${file}.new`, String(ordersPerSecond));
    renameSync(`${file}.new`, file);
  }
}
