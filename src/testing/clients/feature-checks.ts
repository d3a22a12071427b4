import assert from 'node:assert/strict';
import { CODEC_NAMES } from '../../engine/kernel/codecs.ts';
import { run, type Client } from './client.ts';
import type { JavaTools } from './java-tools.ts';

/** A title, and a function that throws if the check fails. */
export type Check = readonly [string, () => Promise<void>];

/** The cluster, with other clients that confirm what the tested one did. */
export interface CheckContext {
  readonly mode: 'kraft' | 'zookeeper';
  readonly bootstrap: string;
  readonly tools: JavaTools;
  readonly storedCodec: (topic: string) => Promise<string>;
}

const COUNT = 100;

/** Returns numbered lines, which are long enough to be worth compressing even one at a time. */
export function numberedLines(from: number, count: number): string {
  return Array.from({ length: count }, (_, i) => `record ${from + i} ${'.'.repeat(200)}\n`).join('');
}

/** Returns the checks of one client against a healthy cluster. */
export function featureChecks(client: Client, context: CheckContext): Check[] {
  const { mode, bootstrap, tools, storedCodec } = context;
  const lines = numberedLines(0, COUNT);
  const nameOf = (purpose: string): string => `${client.name}-${purpose}`;

  async function checkMetadata(): Promise<void> {
    const output = await client.describeBrokers();
    for (const address of bootstrap.split(',')) assert.ok(output.includes(address), `${address} is not in:\n${output}`);
  }

  async function checkAdmin(): Promise<void> {
    await client.administer?.(nameOf('admin'));
    assert.match(
      await tools.describeTopic(nameOf('admin')),
      /PartitionCount: 3\s+ReplicationFactor: 3.*retention.ms=123456789/,
    );
  }

  const codecChecks = CODEC_NAMES.map((codec): Check => [
    `writes and reads records with compression ${codec}`,
    async () => {
      const topic = nameOf(codec);
      await run(client.producer(topic, codec), lines);
      assert.equal(await run(client.consumer({ topic, count: COUNT })), lines);
      assert.equal(await storedCodec(topic), codec);
    },
  ]);

  async function checkGroup(type: 'Classic' | 'Consumer'): Promise<void> {
    const name = nameOf(type);
    const reading = { topic: name, count: COUNT, group: name, consumerProtocol: type === 'Consumer' };
    for (const part of [lines, numberedLines(COUNT, COUNT)]) {
      await run(client.producer(name, 'none'), part);
      assert.equal(await run(client.consumer(reading)), part);
    }
    assert.match(await tools.describeGroup(name), new RegExp(`${name} +0 +${2 * COUNT} +${2 * COUNT} +0`));
    assert.match(await tools.listGroups(), new RegExp(`${name} +${type}`, 'i'));
  }

  async function checkTransactions(): Promise<void> {
    const [topic, target] = [nameOf('source'), nameOf('target')];
    await run(client.producer(topic, 'none'), lines);
    await client.copy({ topic, count: COUNT, group: nameOf('copier') }, target);
    await run(client.producer(target, 'none'), 'last\n');
    assert.equal(await run(client.consumer({ topic: target, count: COUNT + 1 })), `${lines}last\n`);
  }

  const checks: Check[] = [['lists the brokers with their real addresses', checkMetadata], ...codecChecks];
  if (client.administer !== undefined) checks.push(['creates, extends and configures a topic', checkAdmin]);
  checks.push(['resumes from committed offsets in a classic group', () => checkGroup('Classic')]);
  if (client.hasConsumerProtocol && mode === 'kraft')
    checks.push(['resumes from committed offsets in a KIP-848 group', () => checkGroup('Consumer')]);
  return [...checks, ['copies a topic exactly once in transactions', checkTransactions]];
}
