import { join } from 'node:path';
import { freePort } from '../../../../scripts/ports.mjs';
import { RELEASE_VERSIONS, type Release } from '../../../engine/kernel/release.ts';
import { kraftClusterId } from '../../../engine/world/control-plane-spec.ts';
import { kafkaClassPath } from '../class-path.ts';
import { runProgram, Server } from '../java-process.ts';
import { quorumProperties, writeProperties } from '../server-properties.ts';
import { brokerConfigs } from './cluster-setup.ts';
import { SocketBroker } from './socket-broker.ts';

const START_MS = 300_000;

/** Runs `run` against a new single-node Kafka on the loopback interface, and then kills that Kafka. */
export async function withKafka(
  release: Release,
  folder: string,
  run: (broker: SocketBroker, ports: { readonly port: number; readonly controlPort: number }) => Promise<void>,
  configs: Readonly<Record<string, string>> = brokerConfigs(release),
): Promise<void> {
  const [port, controlPort] = [await freePort(), await freePort()];
  const jvm = [
    '-Xmx384m',
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-cp',
    kafkaClassPath(RELEASE_VERSIONS[release]),
  ];
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${port}`;
  const config = writeProperties(join(folder, 'server.properties'), [
    ...(release === '3.9'
      ? ['broker.id=1', `zookeeper.connect=127.0.0.1:${controlPort}`, listeners]
      : [
          'node.id=1',
          'process.roles=broker,controller',
          `${listeners},CONTROLLER://127.0.0.1:${controlPort}`,
          ...quorumProperties(1, controlPort),
        ]),
    `log.dirs=${join(folder, 'data')}`,
    ...Object.entries(configs).map((entry) => entry.join('=')),
  ]);
  const servers: Server[] = [];
  const start = (name: string, words: readonly string[], ready: RegExp): Promise<void> => {
    const server = Server.start(name, { program: 'java', words: [...jvm, ...words] }, join(folder, `${name}.txt`));
    servers.push(server);
    return server.summary(ready, START_MS);
  };
  try {
    if (release === '3.9') {
      const zooConfig = writeProperties(join(folder, 'zoo.cfg'), [
        `dataDir=${join(folder, 'zookeeper')}`,
        `clientPort=${controlPort}`,
        'clientPortAddress=127.0.0.1',
        'admin.enableServer=false',
        'forceSync=no',
      ]);
      await start('ZooKeeper', ['org.apache.zookeeper.server.quorum.QuorumPeerMain', zooConfig], /Snapshot loaded/);
    } else {
      const format = ['kafka.tools.StorageTool', 'format', '-c', config, '-t', kraftClusterId({ seed: 1 })];
      const { status, err } = runProgram('java', [...jvm, ...format], { timeoutMs: START_MS });
      if (status !== 0) throw new Error(`Kafka could not format its storage:\n${err}`);
    }
    await start('Kafka', ['kafka.Kafka', config], /\[KafkaServer id=1\] started|Kafka Server started/);
    const broker = new SocketBroker('Kafka', release, port);
    await broker.warmUp();
    await run(broker, { port, controlPort });
  } catch (error) {
    // The folder with the logs is deleted afterwards.
    const lines = (servers.at(-1)?.log ?? '').split('\n').filter((line) => /ERROR|FATAL|Exception|Error/.test(line));
    throw new Error([String(error), 'The last errors in its log:', ...lines.slice(-12)].join('\n'), { cause: error });
  } finally {
    for (const server of servers) server.kill();
  }
}
