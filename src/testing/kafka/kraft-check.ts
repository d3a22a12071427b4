import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ALL_CODECS } from './written-segments.ts';
import { type Server, runProgram } from './java-process.ts';
import { START_MS, STOP_MS, withLauncher } from './launcher.ts';
import { difference, type Checks } from './report.ts';
import { topicOf, kraftHandoverScenario, HANDOVER_RETENTION_MS, SHARE_STATE_CONFIGS } from './handover.ts';
import { controllerHost } from '../../engine/metadata/hosts.ts';
import {
  playHandover,
  type BrokerSetup,
  linesWith,
  checkStart,
  checkGroup,
  checkConsumed,
  checkWrites,
} from './broker-check.ts';
import { propertyLines, quorumProperties, SINGLE_BROKER } from './server-properties.ts';
import { METADATA_TOPIC } from '../../engine/log/file-names.ts';
import { compareDumps } from './dump-check.ts';
import { checkShareDump, checkShareGroup } from './share-state-check.ts';

const CONTROLLER_ID = 101;
/** Matches the log lines with which a server reports a fault in the metadata log or its replay. */
const METADATA_FAULT = /^\[[^\]]*\] ERROR |Encountered .*fault|[Cc]orrupt|Truncating/;

/**
 * Hands the disks of a simulated KRaft run to Kafka 4.4. Its dump-log reads the metadata log and the snapshots, then a
 * real controller and a real broker start on the disks and serve the run's topics, group and records.
 */
export async function checkKRaft(
  classPath: string,
  run: { readonly folder: string; readonly logDirs: readonly string[] },
  checks: Checks,
): Promise<void> {
  const { folder } = run;
  const disks = join(folder, 'disks');
  // A single log dir is the root of the disk.
  const logDirs = run.logDirs.length === 1 ? [join(disks, 'b1')] : run.logDirs.map((dir) => join(disks, 'b1', dir));
  const metadataDir = join(disks, controllerHost(CONTROLLER_ID));
  checks.check(
    'a KRaft run writes its disks',
    await playHandover(kraftHandoverScenario(Date.now(), run.logDirs), folder, disks),
  );
  checkMetadataDumps(classPath, { owner: "our controller's", logDir: metadataDir }, checks);
  checkMetadataDumps(classPath, { owner: "our broker's", logDir: logDirs[0] ?? '' }, checks);
  await withLauncher('4.4', folder, async (kafka) => {
    const controllerPort = await kafka.freePort();
    const setup: BrokerSetup = { classPath, logDirs, address: `127.0.0.1:${await kafka.freePort()}` };
    checkShareDump(setup, 'our', checks);
    const quorum = quorumProperties(CONTROLLER_ID, controllerPort);
    const start = (role: string, lines: readonly string[]): Promise<Server> =>
      kafka.start(kafka.configure(role, [`process.roles=${role}`, ...quorum, ...lines]));
    const controller = await start('controller', [
      `node.id=${CONTROLLER_ID}`,
      `listeners=CONTROLLER://127.0.0.1:${controllerPort}`,
      `log.dirs=${metadataDir}`,
    ]);
    const broker = await start('broker', [
      'node.id=1',
      `listeners=PLAINTEXT://${setup.address}`,
      `log.dirs=${logDirs.join(',')}`,
      ...SINGLE_BROKER,
      ...propertyLines(SHARE_STATE_CONFIGS),
    ]);
    for (const server of [controller, broker])
      checks.check(
        `the ${server.name} loads our snapshot and metadata log without a fault`,
        /Loading snapshot|handleLoadSnapshot\(0*[1-9]/.test(server.log)
          ? linesWith(server.log, METADATA_FAULT)
          : 'it loaded no snapshot',
      );
    // `__consumer_offsets` and `__share_group_state` have one partition each.
    checkStart(broker, checks, 2);
    checkTopics(setup, checks);
    checkGroup(setup, checks);
    checkConsumed(setup, checks, 'what we wrote');
    checkShareGroup(setup, checks);
    checkWrites(setup, checks);
    for (const server of [broker, controller])
      checks.check(
        `the ${server.name} shuts down cleanly`,
        (await server.stop(STOP_MS)) ? null : `it did not end in ${STOP_MS} ms`,
      );
    checkMetadataDumps(classPath, { owner: "the real controller's continuation of our", logDir: metadataDir }, checks);
    checkShareDump(setup, "the real broker's continuation of our", checks);
  });
}

function checkMetadataDumps(
  classPath: string,
  { owner, logDir }: { readonly owner: string; readonly logDir: string },
  checks: Checks,
): void {
  const dir = join(logDir, `${METADATA_TOPIC}-0`);
  for (const ending of ['.log', '.checkpoint']) {
    const files = readdirSync(dir)
      .filter((name) => name.endsWith(ending))
      .sort()
      .map((name) => join(dir, name));
    const title = `${owner} metadata, ${files.length} ${ending} files`;
    if (files.length === 0) checks.check(title, 'there are none');
    else
      compareDumps(
        title,
        {
          classPath,
          files,
          options: ['--cluster-metadata-decoder'],
          mainClass: 'org.apache.kafka.tools.DumpLogSegments',
        },
        checks,
      );
  }
}

/** Checks that the real broker has the run's topics without the deleted one, and the changed config. */
function checkTopics({ classPath, address }: BrokerSetup, checks: Checks): void {
  const args = [
    '-cp',
    classPath,
    'org.apache.kafka.tools.TopicCommand',
    '--bootstrap-server',
    address,
    '--describe',
    '--exclude-internal',
  ];
  const { out } = runProgram('java', args, { timeoutMs: START_MS });
  const described = [...out.matchAll(/^Topic: (\S+)\t.*PartitionCount: (\d+)\t.*?(?:\bretention\.ms=(\d+).*)?$/gm)].map(
    ([, topic, count, retentionMs = 'default']) => `${topic} ${count} ${retentionMs}`,
  );
  const expected = ALL_CODECS.map(
    (codec) => `${topicOf(codec)} 2 ${codec === 'none' ? HANDOVER_RETENTION_MS : 'default'}`,
  );
  checks.check(
    'the real broker describes our topics and configs',
    difference(described.sort().join('\n'), expected.sort().join('\n')),
  );
}
