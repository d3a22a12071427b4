import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkBroker } from './broker-check.ts';
import { checkConfigs } from './config-check.ts';
import { checkComposeCommands, checkComposeFormatting } from './compose-check.ts';
import { kafkaClassPath, KAFKA_VERSION, missingPrograms } from './class-path.ts';
import { checkCorruptLength, checkRecovery } from './corruption-check.ts';
import { checkDumps } from './dump-check.ts';
import { checkRandomLogOperations } from './log-fuzz-check.ts';
import { checkMetrics } from './metrics-check.ts';
import { Checks, printLine } from './report.ts';
import { checkStoredRecords } from './stored-records-check.ts';
import { checkZnodes } from './znodes-check.ts';
import { checkResponses } from './differential/differential-check.ts';
import { RELEASE_VERSIONS, type Release } from '../../engine/kernel/release.ts';
import { checkKRaft } from './kraft-check.ts';
import type { Suite } from './differential/transcript.ts';
import { runRealTools } from './tools/real-tools.ts';
import { checkDrill } from './drill/drill-check.ts';
import { checkTools } from './tools/tools-check.ts';
import { checkCodeExercises } from './code/code-check.ts';
import { checkConstructors } from './java-clients/constructors-check.ts';
import { checkJavaClients } from './java-clients/java-clients-check.ts';
import { checkProductionAdvice } from './lessons/production-check.ts';
import { checkListeners } from './listeners/listeners-check.ts';
import { checkOnCall } from './on-call/on-call-check.ts';

/**
 * `npm run test:kafka` checks Highwater's files and behaviour against a real Kafka.
 * `-- --record` re-records the znodes, coordinator records, metric names and transcripts.
 * `-- --differential` runs only the differential test, and `--minutes 30` prolongs it for each release.
 * `-- --share` limits the differential test to share groups, and `-- --quotas` to client quotas.
 * `-- --plays 200` runs only that many random log sequences.
 * `-- --clusters` runs only the checks that need a running broker.
 * `-- --tools` runs only the comparison of the command-line tools.
 * `-- --java-clients` runs only the comparison with the Java clients, and `--rows PATTERN` selects its rows.
 * `-- --drill` runs only the comparison of the drill with real clusters.
 * `-- --code` runs only the comparison of the code exercises with Java, and `--only PATTERN` selects its parts.
 * `-- --on-call` runs only the comparison of the on-call causes with a real cluster.
 * `-- --listeners` runs only the comparison of listeners and advertised addresses.
 * `-- --lessons` runs only the check of the lessons' metric names, log phrases and command options.
 * `-- --kraft` runs only the checks against Kafka 4.4.
 */
process.exitCode = await testKafka();

async function testKafka(): Promise<number> {
  const missing = missingPrograms();
  if (missing !== null) {
    printLine(
      `FAILED: test:kafka starts a real Kafka ${KAFKA_VERSION}, which needs Java and Maven, and there is no ${missing} here.`,
    );
    return 1;
  }
  const folder = mkdtempSync(join(tmpdir(), 'highwater-kafka-'));
  const checks = new Checks();
  try {
    const plays = process.argv.indexOf('--plays');
    if (plays > 0) checkRandomLogOperations(kafkaClassPath(), folder, checks, Number(process.argv[plays + 1]));
    else if (process.argv.includes('--java-clients')) await compareClients(folder, checks);
    else if (process.argv.includes('--lessons'))
      checkProductionAdvice({ records: process.argv.includes('--record') }, checks);
    else if (process.argv.includes('--drill')) await compareDrill(folder, checks);
    else if (process.argv.includes('--code')) await compareCode(folder, checks);
    else if (process.argv.includes('--on-call')) await compareOnCall(folder, checks);
    else if (process.argv.includes('--listeners')) {
      if (!process.argv.includes('--kraft')) await compareListeners('3.9', folder, checks);
      await compareListeners('4.4', folder, checks);
    } else if (process.argv.includes('--tools')) {
      if (!process.argv.includes('--kraft')) await compareTools('3.9', folder, checks);
      await compareTools('4.4', folder, checks);
    } else if (process.argv.includes('--differential')) {
      if (!process.argv.includes('--kraft')) await checkDifferential('3.9', folder, checks);
      await checkDifferential('4.4', folder, checks);
    } else if (process.argv.includes('--kraft')) await checkKafka4(folder, checks);
    else {
      if (!process.argv.includes('--clusters')) await checkFiles(kafkaClassPath(), folder, checks);
      await checkClusters(kafkaClassPath(), folder, checks);
      await checkKafka4(folder, checks);
    }
  } catch (error) {
    checks.check('test:kafka runs to its end', error instanceof Error ? error.message : String(error));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  printLine(`${checks.passed} passed, ${checks.failed} failed`);
  return checks.failed === 0 && checks.passed > 0 ? 0 : 1;
}

async function checkFiles(classPath: string, folder: string, checks: Checks): Promise<void> {
  printLine(`Kafka ${KAFKA_VERSION}: its dump-log beside ours`);
  checkDumps(classPath, folder, checks);
  printLine(`Kafka ${KAFKA_VERSION}: its log beside ours, on damaged files`);
  checkCorruptLength(classPath, folder, checks);
  checkRecovery(classPath, folder, checks);
  printLine(`Kafka ${KAFKA_VERSION}: its log beside ours, whatever happens to it`);
  checkRandomLogOperations(classPath, folder, checks);
  printLine(`Kafka ${KAFKA_VERSION}: its configs beside ours`);
  await checkConfigs(classPath, mkdtempSync(join(folder, 'configs-')), checks);
  printLine(`Kafka ${KAFKA_VERSION}: what its coordinators write down`);
  checkStoredRecords({ classPath, records: process.argv.includes('--record') }, checks);
  printLine(`Kafka ${KAFKA_VERSION}: its tools and our docker-compose file`);
  checkComposeCommands(classPath, '3.9', checks);
}

async function checkClusters(classPath: string, folder: string, checks: Checks): Promise<void> {
  for (const logDirs of [['data'], ['data-1', 'data-2']]) {
    printLine(
      `Kafka ${KAFKA_VERSION} and its ZooKeeper on the disks of a run, ${logDirs.length === 1 ? 'one log dir' : 'two log dirs'}`,
    );
    await checkBroker(classPath, { folder: mkdtempSync(join(folder, 'broker-')), logDirs }, checks);
  }
  printLine(`Kafka ${KAFKA_VERSION}: the znodes of a cluster that starts on nothing`);
  const records = process.argv.includes('--record');
  await checkZnodes({ folder: mkdtempSync(join(folder, 'znodes-')), records }, checks);
  printLine(`Kafka ${KAFKA_VERSION}: the names of its metrics`);
  await checkMetrics({ release: '3.9', folder, records }, checks);
  await compareTools('3.9', folder, checks);
  await checkDifferential('3.9', folder, checks);
  await compareListeners('3.9', folder, checks);
}

async function checkKafka4(folder: string, checks: Checks): Promise<void> {
  const version = RELEASE_VERSIONS['4.4'];
  const classPath = kafkaClassPath(version);
  printLine(`Kafka ${version}: its tools and our docker-compose file`);
  checkComposeCommands(classPath, '4.4', checks);
  checkComposeFormatting(classPath, folder, checks);
  checkProductionAdvice({ records: process.argv.includes('--record') }, checks);
  printLine(`Kafka ${version}: the names of its metrics`);
  await checkMetrics({ release: '4.4', folder, records: process.argv.includes('--record') }, checks);
  for (const logDirs of [['data'], ['data-1', 'data-2']]) {
    printLine(`Kafka ${version} on the disks of a KRaft run, ${logDirs.length === 1 ? 'one log dir' : 'two log dirs'}`);
    await checkKRaft(classPath, { folder: mkdtempSync(join(folder, 'kraft-')), logDirs }, checks);
  }
  await compareTools('4.4', folder, checks);
  await checkDifferential('4.4', folder, checks);
  await compareClients(folder, checks);
  await compareDrill(folder, checks);
  await compareCode(folder, checks);
  await compareOnCall(folder, checks);
  await compareListeners('4.4', folder, checks);
}

async function compareListeners(release: Release, folder: string, checks: Checks): Promise<void> {
  printLine(`Kafka ${RELEASE_VERSIONS[release]}: its listeners beside ours`);
  await checkListeners(release, folder, checks);
}

async function compareOnCall(folder: string, checks: Checks): Promise<void> {
  printLine(`Kafka ${RELEASE_VERSIONS['4.4']}: the evidence of on-call causes beside ours`);
  await checkOnCall(mkdtempSync(join(folder, 'on-call-')), checks);
}

async function compareCode(folder: string, checks: Checks): Promise<void> {
  const flag = process.argv.indexOf('--only');
  const pattern = flag < 0 ? '' : process.argv[flag + 1];
  if (pattern === undefined) throw new Error('--only needs a regular expression.');
  printLine(`Kafka ${RELEASE_VERSIONS['4.4']}: the code exercises in Java beside the simulated ones`);
  await checkCodeExercises(mkdtempSync(join(folder, 'code-')), new RegExp(pattern), checks);
}

async function compareDrill(folder: string, checks: Checks): Promise<void> {
  printLine(`Kafka ${RELEASE_VERSIONS['4.4']}: clusters of three nodes beside the drill's verdicts`);
  await checkDrill(folder, checks);
}

async function compareClients(folder: string, checks: Checks): Promise<void> {
  const flag = process.argv.indexOf('--rows');
  const pattern = flag < 0 ? '' : process.argv[flag + 1];
  if (pattern === undefined) throw new Error('--rows needs a regular expression.');
  printLine(`Kafka ${RELEASE_VERSIONS['4.4']}: its Java clients beside ours`);
  if (flag < 0) for (const release of ['3.9', '4.4'] as const) checkConstructors(release, checks);
  await checkJavaClients(
    {
      folder: mkdtempSync(join(folder, 'java-clients-')),
      pattern: new RegExp(pattern),
      printsEvents: process.argv.includes('--events'),
    },
    checks,
  );
}

async function compareTools(release: Release, folder: string, checks: Checks): Promise<void> {
  printLine(`Kafka ${RELEASE_VERSIONS[release]}: its command-line tools beside ours`);
  await checkTools(release, await runRealTools(release, mkdtempSync(join(folder, 'tools-'))), checks);
}

async function checkDifferential(release: Release, folder: string, checks: Checks): Promise<void> {
  const flag = process.argv.indexOf('--minutes');
  const minutes = flag < 0 ? 0 : Number(process.argv[flag + 1]);
  if (!(minutes >= 0)) throw new Error('--minutes needs a number.');
  printLine(`Kafka ${RELEASE_VERSIONS[release]}: its responses to random requests beside ours`);
  const records = process.argv.includes('--record');
  const suites: readonly Suite[] = release === '4.4' ? ['general', 'share', 'quotas'] : ['general', 'quotas'];
  const only = ['share', 'quotas'].find((suite) => process.argv.includes(`--${suite}`));
  for (const suite of suites.filter((one) => only === undefined || one === only))
    await checkResponses(
      { release, suite, folder: mkdtempSync(join(folder, 'differential-')), minutes, records },
      checks,
    );
}
