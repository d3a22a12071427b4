import { join } from 'node:path';
import { required } from '../../../engine/kernel/assert.ts';
import type { Server } from '../java-process.ts';
import { KafkaLauncher, type KafkaNode } from '../launcher.ts';
import { LossyProxy } from './lossy-proxy.ts';

/** Broker 3 is killed once. It leads the topics of the cases with a leader failure, and has no other replicas. */
export const STABLE_REPLICAS: readonly number[] = [1, 2];
export const FAILING_REPLICAS: readonly number[] = [3, 1, 2];

const BROKER_CONFIGS = [
  'auto.create.topics.enable=false',
  'default.replication.factor=2',
  'min.insync.replicas=2',
  'group.initial.rebalance.delay.ms=0',
  'offsets.topic.num.partitions=1',
  'transaction.state.log.num.partitions=1',
  'log.index.size.max.bytes=65536',
  'log.cleaner.dedupe.buffer.size=2097152',
];

/** Three Kafka 4.4 brokers on the loopback interface. Each has a second listener that clients reach through the proxy. */
export class Brokers {
  readonly proxy = new LossyProxy();
  /** The addresses of broker 1, which is also the controller. */
  readonly bootstrap = { direct: '', proxied: '' };
  readonly #folder: string;
  readonly #kafka: KafkaLauncher;
  readonly #nodes = new Map<number, KafkaNode>();

  constructor(folder: string) {
    this.#folder = folder;
    this.#kafka = new KafkaLauncher('4.4', folder);
  }

  async start(configs: readonly string[] = BROKER_CONFIGS): Promise<void> {
    const controller = await this.#freeAddress();
    for (const id of [1, 2, 3]) {
      const [direct, behindProxy] = [await this.#freeAddress(), await this.#freeAddress()];
      const proxied = `127.0.0.1:${await this.proxy.forward(Number(behindProxy.split(':')[1]))}`;
      if (id === 1) Object.assign(this.bootstrap, { direct, proxied });
      const node = this.#kafka.configure(`broker-${id}`, [
        `node.id=${id}`,
        `process.roles=${id === 1 ? 'broker,controller' : 'broker'}`,
        `listeners=PLAINTEXT://${direct},PROXIED://${behindProxy}${id === 1 ? `,CONTROLLER://${controller}` : ''}`,
        `advertised.listeners=PLAINTEXT://${direct},PROXIED://${proxied}`,
        'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PROXIED:PLAINTEXT',
        'controller.listener.names=CONTROLLER',
        `controller.quorum.voters=1@${controller}`,
        `log.dirs=${join(this.#folder, `data-${id}`)}`,
        ...configs,
      ]);
      this.#nodes.set(id, node);
    }
    const nodes = [...this.#nodes.values()];
    await Promise.all(nodes.map((node) => this.#kafka.format(node)));
    await Promise.all(nodes.map((node) => this.#kafka.start(node)));
  }

  /** Starts a broker that is not running. Its log starts empty. */
  async startBroker(id: number): Promise<void> {
    await this.#kafka.start(required(this.#nodes.get(id), `broker ${id}`));
  }

  broker(id: number): Server {
    return required(this.#kafka.processes.get(`broker-${id}`), `broker ${id}`);
  }

  killFailingLeader(): void {
    this.broker(3).kill();
  }

  close(): void {
    this.proxy.close();
    this.#kafka.close();
  }

  async #freeAddress(): Promise<string> {
    return `127.0.0.1:${await this.#kafka.freePort()}`;
  }
}
