import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '../../../scripts/ports.mjs';
import { runProgram, Server } from './java-process.ts';
import { difference, type Checks } from './report.ts';

/** Recorded from a real Kafka: the output of its znode encoders, and all znodes after each of a few steps. */
const TEXTS = goldenPath('texts.txt');
const TREES = goldenPath('trees.txt');
const START_MS = 300_000;
const STEPS_MS = 300_000;

function goldenPath(name: string): string {
  return fileURLToPath(new URL(`../goldens/znodes/${name}`, import.meta.url));
}

/** Compares the recorded znodes with those of a freshly started real Kafka. With `records`, it re-records them. */
export async function checkZnodes(
  site: { readonly classPath: string; readonly folder: string; readonly records: boolean },
  checks: Checks,
): Promise<void> {
  const compare = (title: string, path: string, text: string): void => {
    if (site.records) writeFileSync(path, text);
    checks.check(title, difference(text, readFileSync(path, 'utf8')));
  };
  compare(
    'the recorded texts of znodes are what its encoders write',
    TEXTS,
    java(site.classPath, 'ZnodeTexts.java', []),
  );
  compare('the recorded znodes are those of a cluster that starts on nothing', TREES, await treesOf(site));
}

async function treesOf({
  classPath,
  folder,
}: {
  readonly classPath: string;
  readonly folder: string;
}): Promise<string> {
  const [zooKeeperPort, brokerPort] = [await freePort(), await freePort()];
  const [zooKeeperAddress, brokerAddress] = [`127.0.0.1:${zooKeeperPort}`, `127.0.0.1:${brokerPort}`];
  const start = (name: string, main: string, config: readonly string[]): Server => {
    writeFileSync(join(folder, `${name}.properties`), `${config.join('\n')}\n`);
    return Server.start(
      name,
      { program: 'java', words: ['-Xmx512m', '-cp', classPath, main, join(folder, `${name}.properties`)] },
      join(folder, `${name}.txt`),
    );
  };
  const zooKeeper = start('zookeeper', 'org.apache.zookeeper.server.quorum.QuorumPeerMain', [
    'tickTime=2000',
    `dataDir=${join(folder, 'zookeeper')}`,
    `clientPort=${zooKeeperPort}`,
    'clientPortAddress=127.0.0.1',
    'admin.enableServer=false',
  ]);
  let broker: Server | null = null;
  try {
    await zooKeeper.summary(/binding to port|Snapshot loaded/, START_MS);
    broker = start('broker', 'kafka.Kafka', [
      'broker.id=1',
      'broker.rack=r1',
      `zookeeper.connect=${zooKeeperAddress}`,
      `listeners=PLAINTEXT://${brokerAddress}`,
      `log.dirs=${join(folder, 'logs')}`,
    ]);
    await broker.summary(/\[KafkaServer id=1\] started/, START_MS);
    return java(classPath, 'ZnodeTrees.java', [zooKeeperAddress, brokerAddress]);
  } finally {
    broker?.kill();
    zooKeeper.kill();
  }
}

function java(classPath: string, program: string, args: readonly string[]): string {
  const path = fileURLToPath(new URL(program, import.meta.url));
  const { status, out, err } = runProgram(
    'java',
    ['-Dorg.slf4j.simpleLogger.defaultLogLevel=error', '-cp', classPath, path, ...args],
    {
      timeoutMs: STEPS_MS,
    },
  );
  if (status !== 0) throw new Error(`${program}: ${err.split('\n').slice(0, 8).join('\n')}`);
  return out;
}
