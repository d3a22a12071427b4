import assert from 'node:assert/strict';
import { SHARE_STATE_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { serveCluster } from '../../serve/cluster.ts';
import type { Cluster } from '../../serve/run/api.ts';
import { type CommandLine, run } from './client.ts';
import { type Check, numberedLines } from './feature-checks.ts';
import { franzGo } from './franz-go.ts';
import type { Installed } from './install.ts';
import { type JavaTools, javaTools, JVM_OPTIONS } from './java-tools.ts';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const [TOPIC, GROUP, COUNT] = ['jobs', 'workers', 600];
const JAVA_WORKER = fileURLToPath(new URL('ShareWorker.java', import.meta.url));

interface Setup {
  readonly cluster: Cluster;
  readonly bootstrap: string;
  readonly tools: JavaTools;
  readonly producer: CommandLine;
}

/** Returns the checks of share groups. Each has a cluster of its own, whose recording goes to `replay`. */
export function shareChecks(installed: Installed, folder: string, replay: (path: string) => Promise<void>): Check[] {
  const served = (name: string, check: (setup: Setup) => Promise<void>) => async (): Promise<void> => {
    const record = join(folder, `share-${name}.jsonl`);
    const { cluster } = await serveCluster({
      record,
      topics: [{ name: TOPIC }],
      brokerConfigs: { 'share.coordinator.state.topic.num.partitions': 1 },
    });
    try {
      const bootstrap = cluster.bootstrapServers.join(',');
      const tools = javaTools(installed.classPath, bootstrap);
      await tools.runTool(
        'ConfigCommand',
        '--alter',
        '--group',
        GROUP,
        '--add-config',
        'share.auto.offset.reset=earliest',
      );
      await check({
        cluster,
        bootstrap,
        tools,
        producer: franzGo(installed.franzGo, bootstrap).producer(TOPIC, 'lz4'),
      });
      assert.deepEqual(await cluster.violations(), []);
    } finally {
      await cluster.stop();
    }
    await replay(record);
  };
  const subject = 'accepts every record although the leader and both coordinators are killed';
  return [
    [
      `java: ${subject}`,
      served('java', (setup) =>
        checkKills(setup, [
          'java',
          ...JVM_OPTIONS,
          '-cp',
          installed.classPath,
          JAVA_WORKER,
          setup.bootstrap,
          TOPIC,
          GROUP,
          String(COUNT),
        ]),
      ),
    ],
    [
      `franz-go: ${subject}`,
      served('franz-go', (setup) =>
        checkKills(setup, [
          installed.franzGo,
          '-brokers',
          setup.bootstrap,
          '-topic',
          TOPIC,
          '-group',
          GROUP,
          '-count',
          String(COUNT),
          'share',
        ]),
      ),
    ],
    ['java: the admin client lists, describes, resets and deletes a group', served('admin', checkAdmin)],
  ];
}

async function checkKills(setup: Setup, worker: CommandLine): Promise<void> {
  const [output] = await Promise.all([run(worker), writeThroughKills(setup)]);
  assert.deepEqual(output.split('\n').toSorted(), numberedLines(0, COUNT).split('\n').toSorted());
}

/** Kills each broker when the worker has just begun to acknowledge new records. */
async function writeThroughKills({ cluster, producer, tools }: Setup): Promise<void> {
  const patience = { timeoutMs: 90_000 };
  const storedCount = async (): Promise<number> => (await cluster.readRecords(SHARE_STATE_TOPIC, 0, patience)).length;
  const victims = [
    () => cluster.leaderOf(TOPIC, 0),
    () => cluster.leaderOf(SHARE_STATE_TOPIC, 0),
    () => cluster.coordinatorOf(GROUP),
  ];
  const part = COUNT / (victims.length + 1);
  await cluster.waitFor(
    async () => (await tools.runTool('TopicCommand', '--list')).includes(SHARE_STATE_TOPIC),
    patience,
  );
  for (const [i, victim] of victims.entries()) {
    const before = Math.max(1, await storedCount());
    await run(producer, numberedLines(i * part, part));
    await cluster.waitFor(async () => (await storedCount()) > before, patience);
    const brokerId = await victim();
    await cluster.kill(brokerId);
    await cluster.waitFor(async () => (await victim()) !== brokerId);
    await cluster.restart(brokerId);
    await cluster.waitFor(({ topics }) =>
      topics.every(({ partitions }) => partitions.every(({ isr }) => isr.length === 3)),
    );
  }
  await run(producer, numberedLines(COUNT - part, part));
}

async function checkAdmin({ tools, producer }: Setup): Promise<void> {
  const groups = (...args: string[]): Promise<string> => tools.runTool('consumer.group.ShareGroupCommand', ...args);
  const names = ['--group', GROUP, '--topic', TOPIC];
  await run(producer, numberedLines(0, 5));
  assert.equal(
    await tools.runTool('consumer.ConsoleShareConsumer', ...names, '--max-messages', '5'),
    numberedLines(0, 5),
  );
  assert.match(await groups('--list', '--state'), /workers +Empty/);
  assert.match(await groups('--reset-offsets', ...names, '--to-earliest', '--execute'), /workers +jobs +0 +0/);
  assert.match(await groups('--describe', '--group', GROUP), /workers +jobs +0 +0 +5/);
  assert.match(await groups('--delete-offsets', ...names), /jobs +Successful/);
  assert.match(await groups('--delete', '--group', GROUP), /was successful/);
}
