import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '../scripts/ports.mjs';
import { Server } from '../src/testing/kafka/java-process.ts';
import { KafkaLauncher } from '../src/testing/kafka/launcher.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const NODE_IDS = [1, 2, 3];
const START_TIMEOUT_MS = 30_000;
/** These are the heap and collector settings of Kafka's own start script. */
const JVM_OPTIONS = ['-Xmx1G', '-Xms1G', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20'];

/** A cluster of three brokers that listen on the loopback interface. */
export interface StartedCluster {
  readonly bootstrap: string;
  readonly processes: readonly Server[];
}

/** Builds the package, and the Go programs `client` and `kfake` into `folder`. */
export function buildPrograms(folder: string): void {
  execFileSync(process.execPath, [join(ROOT, 'scripts', 'build-package.mjs')], { stdio: 'inherit' });
  execFileSync('go', ['build', '-buildvcs=false', '-o', folder, './...'], {
    cwd: join(ROOT, 'bench', 'go'),
    stdio: 'inherit',
  });
}

export async function startHighwater(folder: string): Promise<StartedCluster> {
  const words = [join(ROOT, 'lib', 'cli', 'highwater.js'), 'serve', '--port', '0', '--no-open', '--memory', '4096'];
  const server = Server.start('Highwater', { program: process.execPath, words }, join(folder, 'highwater.txt'));
  const addresses = /^bootstrap\.servers=(.+)\n/m;
  await server.waitForLog(addresses, START_TIMEOUT_MS);
  return { bootstrap: addresses.exec(server.log)?.[1] ?? '', processes: [server] };
}

/** Formats and starts three Kafka nodes, each both a broker and a controller. */
export async function startKafka(folder: string): Promise<StartedCluster> {
  const kafka = new KafkaLauncher('4.4', folder, JVM_OPTIONS);
  const [addresses, controllers] = [await freeAddresses(), await freeAddresses()];
  const nodes = NODE_IDS.map((id, i) =>
    kafka.configure(`kafka-${id}`, [
      'process.roles=broker,controller',
      `node.id=${id}`,
      `listeners=PLAINTEXT://${addresses[i]},CONTROLLER://${controllers[i]}`,
      `controller.quorum.voters=${NODE_IDS.map((voter, j) => `${voter}@${controllers[j]}`).join(',')}`,
      'controller.listener.names=CONTROLLER',
      `log.dirs=${join(folder, `kafka-${id}`)}`,
    ]),
  );
  for (const node of nodes) await kafka.format(node);
  return { bootstrap: addresses.join(','), processes: nodes.map((node) => kafka.spawn(node)) };
}

export async function startKfake(folder: string): Promise<StartedCluster> {
  const addresses = await freeAddresses();
  const words = addresses.map((address) => address.split(':')[1] ?? '');
  const server = Server.start('kfake', { program: join(folder, 'kfake'), words }, join(folder, 'kfake.txt'));
  return { bootstrap: addresses.join(','), processes: [server] };
}

function freeAddresses(): Promise<string[]> {
  return Promise.all(NODE_IDS.map(async () => `127.0.0.1:${await freePort()}`));
}
