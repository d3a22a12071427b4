import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { membersOf } from '../../engine/broker/groups/group.ts';
import { readGroups } from '../../engine/broker/group-coordinator/load-groups.ts';
import { NO_CODECS } from '../../engine/kernel/codecs.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { parseLogDirName } from '../../engine/log/file-names.ts';
import { runCli } from '../../cli/cli.ts';
import { HANDOVER_GROUP, handoverScenario, topicOf } from './handover.ts';
import { runProgram, type Server } from './java-process.ts';
import { STOP_MS, withLauncher } from './launcher.ts';
import { batchesOf, loadRealLogs } from './real-logs.ts';
import { difference, type Checks } from './report.ts';
import { recordLines } from './record-lines.ts';
import { ALL_CODECS, type AnyCodec } from './written-segments.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import { SINGLE_BROKER } from './server-properties.ts';
import { assignedPartitions } from '../../engine/protocol/consumer-assignment.ts';

const CLIENT = fileURLToPath(new URL('KafkaClient.java', import.meta.url));
const CLIENT_MS = 300_000;
const WRITTEN_COUNT = 100;

/** Matches the log lines with which a broker reports that it had to recover or reject a log. */
const LOG_WARNING =
  /^\[[^\]]*\] (WARN|ERROR) (kafka\.log|kafka\.server\.(LogDir|checkpoint|metadata|Partition)|kafka\.coordinator|org\.apache\.kafka\.storage)|Recovering unflushed|unclean shutdown|[Cc]orrupt|Truncating/;

export interface BrokerSetup {
  readonly classPath: string;
  /** Paths of the broker's log dirs. */
  readonly logDirs: readonly string[];
  readonly address: string;
}

/**
 * Starts a real ZooKeeper and a real broker on the disks of a simulated run. A real consumer reads every record and a
 * real producer appends more. Then our log loads the files that the real broker leaves.
 */
export async function checkBroker(
  classPath: string,
  run: { readonly folder: string; readonly logDirs: readonly string[] },
  checks: Checks,
): Promise<void> {
  const { folder } = run;
  const disks = join(folder, 'disks');
  // A single log dir is the root of the disk.
  const logDirs = run.logDirs.length === 1 ? [join(disks, 'b1')] : run.logDirs.map((dir) => join(disks, 'b1', dir));
  checks.check(
    'a run of ours writes its disks',
    await playHandover(handoverScenario(Date.now(), run.logDirs), folder, disks),
  );
  for (const codec of ALL_CODECS)
    checks.check(`its producers compressed with ${codec}`, await codecError(logDirs, codec));
  await withLauncher('3.9', folder, async (kafka) => {
    const zooKeeperPort = await kafka.freePort();
    const site: BrokerSetup = { classPath, logDirs, address: `127.0.0.1:${await kafka.freePort()}` };
    const zooKeeper = await kafka.startZooKeeper(zooKeeperPort, join(disks, 'zk1'));
    checks.check(
      'the real ZooKeeper comes to the digests that our transactions name',
      linesWith(zooKeeper.log, /Digests? (are|is) not matching|mismatch/i),
    );
    const broker = await kafka.start(
      kafka.configure('Kafka', [
        'broker.id=1',
        `zookeeper.connect=127.0.0.1:${zooKeeperPort}`,
        `listeners=PLAINTEXT://${site.address}`,
        `log.dirs=${logDirs.join(',')}`,
        ...SINGLE_BROKER,
      ]),
    );
    checkStart(broker, checks);
    checkGroup(site, checks);
    checkConsumed(site, checks, 'what we wrote');
    checkWrites(site, checks);
    checks.check(
      'the real broker stops in order',
      (await broker.stop(STOP_MS)) ? null : `it did not end in ${STOP_MS} ms`,
    );
    for (const dir of logDirs) for (const { title, problem: error } of loadRealLogs(dir)) checks.check(title, error);
  });
}

/** Plays a scenario and writes its disks. Returns the error, or null. */
export async function playHandover(scenario: Scenario, folder: string, disks: string): Promise<string | null> {
  const path = join(folder, 'handover.json');
  writeFileSync(path, JSON.stringify(scenario));
  const output: string[] = [];
  const status = await runCli(['run', path, '--disk-out', disks], {
    out: (line) => output.push(line),
    err: (line) => output.push(line),
  });
  return status === 0 ? null : output.slice(-5).join('\n');
}

/** Checks with our dump-log that every batch of the codec's topic uses that codec. Returns the error, or null. */
async function codecError(logDirs: readonly string[], codec: AnyCodec): Promise<string | null> {
  const files = logDirs.flatMap((dir) => logsOf(dir, topicOf(codec)));
  const lines: string[] = [];
  await runCli(['dump-log', ...files], { out: (line) => lines.push(line), err: (line) => lines.push(line) });
  const batches = lines.filter((line) => line.startsWith('baseOffset: '));
  const others = batches.filter((line) => !line.includes(` compresscodec: ${codec} `));
  if (batches.length === 0) return 'there are no batches';
  return others.length === 0 ? null : `${others.length} of ${batches.length} batches are of another codec`;
}

/** Paths of all `.log` files of a topic. */
function logsOf(logDir: string, topic: string): readonly string[] {
  return readdirSync(logDir)
    .filter((name) => parseLogDirName(name)?.topic === topic && statSync(join(logDir, name)).isDirectory())
    .sort()
    .flatMap((dir) =>
      readdirSync(join(logDir, dir))
        .filter((name) => name.endsWith('.log'))
        .sort()
        .map((name) => join(logDir, dir, name)),
    );
}

/** Returns the first log lines that match the pattern, or null. */
export function linesWith(log: string, complaint: RegExp): string | null {
  const found = log.split('\n').filter((line) => complaint.test(line));
  return found.length === 0 ? null : found.slice(0, 5).join('\n');
}

export function checkStart(broker: Server, checks: Checks, internalPartitions = 1): void {
  const lines = broker.log.split('\n');
  const partitions = ALL_CODECS.length * 2 + internalPartitions;
  checks.check(
    'the real broker finds our clean shutdown and skips recovery of every log',
    skippedCount(lines) === partitions ? null : `it skips recovery of ${skippedCount(lines)} logs of ${partitions}`,
  );
  // Kafka recovers the metadata log at every start.
  const complaints = lines.filter(
    (line) => LOG_WARNING.test(line) && !/Skipping recovery|recovered for __cluster_metadata/.test(line),
  );
  checks.check(
    'the real broker has no complaint of our files',
    complaints.length === 0 ? null : complaints.slice(0, 5).join('\n'),
  );
}

/** Counts the logs whose recovery was skipped. The broker logs one count per log dir. */
function skippedCount(lines: readonly string[]): number {
  return lines.reduce((sum, line) => sum + Number(/Skipping recovery of (\d+) logs/.exec(line)?.[1] ?? 0), 0);
}

/** Checks that a real coordinator loads the group that ours stored, with its members, assignments and offsets. */
export function checkGroup(site: BrokerSetup, checks: Checks): void {
  const logDir = site.logDirs.find((dir) => logsOf(dir, GROUP_METADATA_TOPIC).length > 0) ?? '';
  const [group] = readGroups(batchesOf(logDir, { topic: GROUP_METADATA_TOPIC, partition: 0 }), {
    partition: 0,
    nowMs: 0,
    codecs: NO_CODECS,
  });
  const title = 'a real coordinator takes over the group that ours wrote down';
  if (group === undefined || group.members.size !== 2 || group.offsets.size === 0)
    return checks.check(title, 'there is no group with two members and offsets');
  const members = membersOf(group).map(({ memberId, clientId, clientHost, assignment }) =>
    [memberId, clientId, clientHost, assignedPartitions(assignment).toSorted().join(',')].join(' '),
  );
  const offsets = mapValues(group.offsets).map(
    ({ topic, partition, offset, leaderEpoch }) => `${topic}-${partition} ${offset} ${leaderEpoch}`,
  );
  const groupRead = client(site, ['group', site.address, '0', HANDOVER_GROUP]);
  const expected = [`${group.state} ${group.protocolName}`, ...members, ...offsets].join('\n');
  checks.check(
    title,
    groupRead.status === 0
      ? difference(sorted(groupRead.out), sorted(expected))
      : groupRead.err.split('\n').slice(-5).join('\n'),
  );
}

/** Compares the records that a real consumer receives with those that our decoder reads from the logs. */
export function checkConsumed(site: BrokerSetup, checks: Checks, what: string): void {
  for (const codec of ALL_CODECS) {
    const topic = topicOf(codec);
    const served = client(site, ['read', site.address, '30000', topic]);
    const expected = recordLines(site.logDirs.flatMap((dir) => logsOf(dir, topic)));
    const title = `a real consumer is served ${what}: ${expected.length} records of ${topic}`;
    if (served.status !== 0) checks.check(title, served.err.split('\n').slice(-5).join('\n'));
    else
      checks.check(
        title,
        expected.length === 0 ? 'there are none' : difference(sorted(served.out), sorted(expected.join('\n'))),
      );
  }
}

function sorted(lines: string): string {
  return lines
    .split('\n')
    .filter((line) => line !== '')
    .sort()
    .join('\n');
}

export function checkWrites(site: BrokerSetup, checks: Checks): void {
  const { status, err } = client(site, [
    'write',
    site.address,
    String(WRITTEN_COUNT),
    ...ALL_CODECS.map((codec) => `${topicOf(codec)}=${codec}`),
  ]);
  checks.check(
    'a real producer adds to our logs, in all codecs',
    status === 0 ? null : err.split('\n').slice(-5).join('\n'),
  );
  checkConsumed(site, checks, 'both');
}

function client({ classPath }: BrokerSetup, args: readonly string[]): ReturnType<typeof runProgram> {
  return runProgram('java', ['-Dorg.slf4j.simpleLogger.defaultLogLevel=error', '-cp', classPath, CLIENT, ...args], {
    timeoutMs: CLIENT_MS,
  });
}
