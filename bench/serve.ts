import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { formatNumber, type Measurement } from './measure.ts';
import { buildPrograms, startHighwater, startKafka, startKfake, type StartedCluster } from './servers.ts';
import { RELEASE_VERSIONS } from '../src/engine/kernel/release.ts';
import { kafkaClassPath } from '../src/testing/kafka/class-path.ts';
import { fileURLToPath } from 'node:url';

const CLUSTERS = { Highwater: startHighwater, Kafka: startKafka, kfake: startKfake };
const START_TIMEOUT_SECONDS = 180;
const PHASE_SECONDS = 8;
const WARM_UP_SECONDS = 15;
const STEADY_MINUTES = 10;
const STEADY_RECORDS_PER_SECOND = 500;
/** Linux reports CPU time in hundredths of a second. */
const TICKS_PER_SECOND = 100;

/** Measures Highwater, Kafka and kfake one after the other, with the same client. It needs Linux, Go, Java and Maven. */
export function compareServers(print: (text: string) => void): Promise<Measurement[]> {
  return withPrograms(async (folder) => {
    const lines: Measurement[] = [];
    for (const [name, start] of Object.entries(CLUSTERS)) {
      print(`${name}: starting at a load average of ${formatNumber(loadavg()[0] ?? 0)}`);
      const measured = await withCluster(await start(folder), (cluster) => measureCluster(folder, cluster));
      lines.push(...measured.map((line) => ({ ...line, name: `${name}: ${line.name}` })));
    }
    const stalls = await withCluster(await startHighwater(folder), (cluster) => measureStalls(folder, cluster));
    return [...lines, ...ratiosOf(lines), ...stalls];
  });
}

/** Measures the Java share consumer against Highwater and then Kafka. */
export function compareShareGroups(): Promise<Measurement[]> {
  const words = [
    '-cp',
    kafkaClassPath(RELEASE_VERSIONS['4.4']),
    '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
    fileURLToPath(new URL('ShareThroughput.java', import.meta.url)),
  ];
  return withPrograms(async (folder) => {
    const rateOf = async (start: typeof startKafka): Promise<number> =>
      withCluster(await start(folder), async (cluster) => {
        await runClient(folder, cluster, 'first', START_TIMEOUT_SECONDS);
        return Number(
          (await promisify(execFile)('java', [...words, cluster.bootstrap], { timeout: 2000 * START_TIMEOUT_SECONDS }))
            .stdout,
        );
      });
    const [highwater, kafka] = [await rateOf(startHighwater), await rateOf(startKafka)];
    return [
      { name: 'Highwater: one share consumer', value: highwater, unit: 'records/s' },
      { name: 'Kafka: one share consumer', value: kafka, unit: 'records/s' },
      { name: 'Highwater / Kafka (target: at least 1)', value: highwater / kafka, unit: 'times' },
    ];
  });
}

function ratiosOf(lines: readonly Measurement[]): Measurement[] {
  const valueOf = (name: string): number => lines.find((line) => line.name === name)?.value ?? Number.NaN;
  const ratio = (name: string, of: string, to: string, target: string): Measurement => ({
    name: `${of} / ${to}: ${name} (target: ${target})`,
    value: valueOf(`${of}: ${name}`) / valueOf(`${to}: ${name}`),
    unit: 'times',
  });
  return [
    ratio('throughput', 'Highwater', 'Kafka', 'at least 3'),
    ratio('CPU time per record', 'Highwater', 'kfake', 'at most 2.5'),
    ratio('CPU time until the first acknowledged record', 'Kafka', 'Highwater', 'at least 30'),
  ];
}

async function measureStalls(folder: string, cluster: StartedCluster): Promise<Measurement[]> {
  const stall = async (command: 'create-stall' | 'delete-stall', cause: string): Promise<Measurement> => ({
    name: `Highwater: longest wait of another client while ${cause} (target: under 250)`,
    value: await runClient(folder, cluster, command, PHASE_SECONDS),
    unit: 'ms',
  });
  return [
    await stall('delete-stall', '500 topics are deleted'),
    await stall('create-stall', '1,000 partitions are created'),
  ];
}

/** Reports Highwater's peak memory in each minute of steady writes and reads, while retention deletes old segments. */
export function soakServer(print: (text: string) => void): Promise<Measurement[]> {
  return withPrograms(async (folder) =>
    withCluster(await startHighwater(folder), async (cluster) => {
      await runClient(folder, cluster, 'first', START_TIMEOUT_SECONDS);
      const [read, peaks] = await Promise.all([
        runClient(folder, cluster, 'steady', STEADY_MINUTES * 60, `-rate=${STEADY_RECORDS_PER_SECOND}`),
        peakMemoryByMinute(cluster, print),
      ]);
      return [{ name: 'steady traffic: records read', value: read, unit: 'records' }, ...peaks];
    }),
  );
}

async function measureCluster(folder: string, cluster: StartedCluster): Promise<Measurement[]> {
  await runClient(folder, cluster, 'first', START_TIMEOUT_SECONDS);
  const [startSeconds, startMiB] = [cpuSeconds(cluster), residentMiB(cluster)];
  await runClient(folder, cluster, 'throughput', WARM_UP_SECONDS);
  const beforeLoad = cpuSeconds(cluster);
  const throughput = await runClient(folder, cluster, 'throughput', PHASE_SECONDS);
  const [loadSeconds, loadMiB] = [cpuSeconds(cluster) - beforeLoad, residentMiB(cluster)];
  await runClient(folder, cluster, 'latency', PHASE_SECONDS, '-rate=1000');
  const latencyMs = await runClient(folder, cluster, 'latency', PHASE_SECONDS, '-rate=100');
  await sleep(PHASE_SECONDS * 1000);
  const beforeIdle = cpuSeconds(cluster);
  await sleep(PHASE_SECONDS * 1000);
  const idleSeconds = cpuSeconds(cluster) - beforeIdle;
  return [
    { name: 'CPU time until the first acknowledged record', value: startSeconds, unit: 's' },
    { name: 'memory at that time', value: startMiB, unit: 'MiB' },
    { name: 'throughput', value: throughput, unit: 'records/s' },
    { name: 'CPU time per record', value: (loadSeconds * 1e6) / (throughput * PHASE_SECONDS), unit: 'us' },
    { name: 'memory after the throughput test', value: loadMiB, unit: 'MiB' },
    { name: 'median latency at 100 records/s', value: latencyMs, unit: 'ms' },
    { name: 'CPU while idle', value: (idleSeconds * 100) / PHASE_SECONDS, unit: '% of a core' },
  ];
}

async function peakMemoryByMinute(cluster: StartedCluster, print: (text: string) => void): Promise<Measurement[]> {
  const lines: Measurement[] = [];
  for (let minute = 1; minute <= STEADY_MINUTES; minute++) {
    let peakMiB = 0;
    for (let second = 0; second < 60; second++) {
      await sleep(1000);
      peakMiB = Math.max(peakMiB, residentMiB(cluster));
    }
    print(`minute ${minute}: ${formatNumber(peakMiB)} MiB`);
    lines.push({ name: `steady traffic: peak memory in minute ${minute}`, value: peakMiB, unit: 'MiB' });
  }
  return lines;
}

async function withPrograms<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-bench-'));
  try {
    buildPrograms(folder);
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, maxRetries: 5 });
  }
}

async function withCluster<T>(cluster: StartedCluster, work: (cluster: StartedCluster) => Promise<T>): Promise<T> {
  try {
    return await work(cluster);
  } finally {
    for (const server of cluster.processes) server.kill();
  }
}

/** Runs a command of `go/client`, and returns the number that it prints. */
async function runClient(
  folder: string,
  { bootstrap }: StartedCluster,
  command: 'first' | 'throughput' | 'latency' | 'steady' | 'create-stall' | 'delete-stall',
  seconds: number,
  ...flags: string[]
): Promise<number> {
  const words = [`-brokers=${bootstrap}`, `-duration=${seconds}s`, ...flags, command];
  const timeout = (seconds + 60) * 1000;
  return Number((await promisify(execFile)(join(folder, 'client'), words, { timeout })).stdout);
}

/** Returns the user and system time of all threads of the cluster's processes. */
function cpuSeconds(cluster: StartedCluster): number {
  return sumOverProcesses(cluster, 'stat', (text) => {
    const [user, system] = text.slice(text.lastIndexOf(')')).split(' ').slice(12);
    return (Number(user) + Number(system)) / TICKS_PER_SECOND;
  });
}

function residentMiB(cluster: StartedCluster): number {
  return sumOverProcesses(cluster, 'status', (text) => Number(/^VmRSS:\s+(\d+) kB/m.exec(text)?.[1]) / 1024);
}

function sumOverProcesses({ processes }: StartedCluster, file: string, parse: (text: string) => number): number {
  return processes.reduce((sum, { pid }) => sum + parse(readFileSync(`/proc/${pid}/${file}`, 'utf8')), 0);
}
