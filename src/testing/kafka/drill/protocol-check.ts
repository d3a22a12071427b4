import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { ConfigTexts } from '../../../engine/configs/config-def.ts';
import type { Release } from '../../../engine/kernel/release.ts';
import { startFindings } from '../../../kafka-tools/import/start.test-support.ts';
import { withLauncher, type KafkaLauncher } from '../launcher.ts';
import { difference, type Checks } from '../report.ts';
import { propertyLines } from '../server-properties.ts';

/** The listener named PLAINTEXT expects SASL. The producer uses a listener of its own. */
const SASL_CONFIGS: ConfigTexts = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN',
  'sasl.mechanism.inter.broker.protocol': 'PLAIN',
  'listener.name.plaintext.plain.sasl.jaas.config':
    'org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b" user_a="b";',
};

interface Setup {
  readonly release: Release;
  readonly brokerCount: number;
  readonly namesListener: boolean;
}

const SETUPS: readonly Setup[] = [
  { release: '4.4', brokerCount: 2, namesListener: true },
  { release: '4.4', brokerCount: 2, namesListener: false },
  { release: '4.4', brokerCount: 1, namesListener: false },
  { release: '3.9', brokerCount: 1, namesListener: true },
  { release: '3.9', brokerCount: 1, namesListener: false },
];

/** Checks that the import accepts a remapped inter-broker listener exactly if real brokers can replicate a record with it. */
export async function checkInterBrokerProtocol(folder: string, checks: Checks): Promise<void> {
  for (const setup of SETUPS) {
    const { release, brokerCount, namesListener } = setup;
    const own = mkdtempSync(join(folder, 'protocol-'));
    await withLauncher(release, own, async (kafka) => {
      const { files, clientPort } = await startBrokers(kafka, setup, own);
      const theirs = outcomeText(await canWrite(kafka, clientPort));
      const subject = `${brokerCount === 1 ? 'one broker' : 'two brokers'} and ${namesListener ? 'an' : 'no'}`;
      checks.check(
        `Kafka ${release} ${theirs} with SASL on PLAINTEXT, ${subject} inter.broker.listener.name`,
        difference(theirs, outcomeText(startFindings(files) === '')),
      );
    });
  }
}

async function startBrokers(
  kafka: KafkaLauncher,
  { release, brokerCount, namesListener }: Setup,
  folder: string,
): Promise<{ readonly files: Readonly<Record<string, string>>; readonly clientPort: number }> {
  const controlPort = await kafka.freePort();
  const usesKRaft = release === '4.4';
  if (!usesKRaft) await kafka.startZooKeeper(controlPort);
  const files: Record<string, string> = {};
  let clientPort = 0;
  for (let id = 1; id <= brokerCount; id++) {
    clientPort = await kafka.freePort();
    const listeners = `PLAINTEXT://127.0.0.1:${await kafka.freePort()},CLIENT://127.0.0.1:${clientPort}`;
    const quorum = {
      'node.id': String(id),
      'process.roles': id === 1 ? 'broker,controller' : 'broker',
      'controller.quorum.voters': `1@127.0.0.1:${controlPort}`,
      'controller.listener.names': 'CONTROLLER',
    };
    const lines = propertyLines({
      ...(usesKRaft ? quorum : { 'broker.id': String(id), 'zookeeper.connect': `127.0.0.1:${controlPort}` }),
      listeners: usesKRaft && id === 1 ? `${listeners},CONTROLLER://127.0.0.1:${controlPort}` : listeners,
      'log.dirs': join(folder, `data-${id}`),
      'default.replication.factor': String(brokerCount),
      'min.insync.replicas': String(brokerCount),
      ...SASL_CONFIGS,
      ...(namesListener ? { 'inter.broker.listener.name': 'PLAINTEXT' } : {}),
    });
    files[`server${id}.properties`] = lines.join('\n');
    const node = kafka.configure(`server${id}`, lines);
    if (usesKRaft) await kafka.format(node);
    await kafka.start(node);
  }
  return { files, clientPort };
}

/** Sends one record with acks=all, and returns whether it was acknowledged. */
async function canWrite(kafka: KafkaLauncher, port: number): Promise<boolean> {
  const options = ['--bootstrap-server', `127.0.0.1:${port}`, '--topic', 'orders', '--max-messages', '1'];
  const output = await kafka.runJava(['org.apache.kafka.tools.VerifiableProducer', ...options, '--acks', '-1']);
  if (!/producer_send_(?:success|error)/.test(output)) throw new Error(`The producer printed no result:\n${output}`);
  return output.includes('producer_send_success');
}

function outcomeText(works: boolean): string {
  return works ? 'works' : 'does not work';
}
