import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Checks, printLine } from '../kafka/report.ts';
import { run, type Client } from './client.ts';
import { checkFailover } from './failover-check.ts';
import { featureChecks, type Check } from './feature-checks.ts';
import { franzGo } from './franz-go.ts';
import { highwater, startServer } from './highwater-process.ts';
import { installClients } from './install.ts';
import { javaTools } from './java-tools.ts';
import { kcat } from './kcat.ts';
import { operatorChecks } from './operator-checks.ts';
import { applicationChecks } from './application-checks.ts';
import { chaosChecks } from './chaos-checks.ts';
import { securityChecks } from './security-checks.ts';
import { testRunnerChecks } from './test-runner-checks.ts';
import { shareChecks } from './share-checks.ts';

/**
 * `npm run test:clients` runs real Kafka clients against a served cluster in both modes. With arguments, it runs only
 * the checks whose titles contain all of them, as in `-- kraft kcat`. Recordings are kept if a check fails.
 */
const filters = process.argv.slice(2);
const installed = installClients();
const folder = mkdtempSync(join(tmpdir(), 'highwater-clients-'));
const checks = new Checks();
const CLIENTS: readonly ((bootstrap: string) => Client)[] = [
  (bootstrap) => kcat(installed.kcat, bootstrap),
  (bootstrap) => franzGo(installed.franzGo, bootstrap),
  (bootstrap) => javaTools(installed.classPath, bootstrap),
];

for (const mode of ['kraft', 'zookeeper'] as const) {
  for (const clientOf of CLIENTS) await checkClient(clientOf, mode);
  for (const check of [...applicationChecks(installed, mode, folder), ...chaosChecks(installed, mode, folder)])
    await runCheck(`${mode},`, check);
}
for (const check of shareChecks(installed, folder, checkReplay)) await runCheck('share groups,', check);
for (const check of securityChecks(installed, folder)) await runCheck('security,', check);
for (const check of testRunnerChecks(folder)) await runCheck('package,', check);
if (checks.failed === 0) rmSync(folder, { recursive: true });
else printLine(`The recordings are in ${folder}.`);
printLine(`${checks.passed} passed, ${checks.failed} failed`);
process.exitCode = checks.failed === 0 && checks.passed > 0 ? 0 : 1;

async function checkClient(clientOf: (bootstrap: string) => Client, mode: 'kraft' | 'zookeeper'): Promise<void> {
  const { name } = clientOf('');
  const prefix = `${mode}, ${name}:`;
  const served = join(folder, `${mode}-${name}.jsonl`);
  const checksAt = (bootstrap: string): Check[] => {
    const tools = javaTools(installed.classPath, bootstrap);
    const storedCodec = (topic: string): Promise<string> => franzGo(installed.franzGo, bootstrap).storedCodec(topic);
    return [
      ...featureChecks(clientOf(bootstrap), { mode, bootstrap, tools, storedCodec }),
      ...(name === tools.name ? operatorChecks(tools, folder) : []),
    ];
  };
  const replay: Check = ['its recording replays with the same trace hash', () => checkReplay(served)];
  if ([...checksAt(''), replay].some(([subject]) => isSelected(`${prefix} ${subject}`))) {
    const server = await startServer('--mode', mode, '--record', served);
    for (const check of checksAt(server.bootstrap)) await runCheck(prefix, check);
    await server.stop();
    await runCheck(prefix, replay);
  }
  const record = join(folder, `${mode}-${name}-failover.jsonl`);
  await runCheck(prefix, [
    'loses and duplicates no record when the leader is killed',
    async () => {
      await checkFailover(clientOf, { mode, record });
      await checkReplay(record);
    },
  ]);
}

/** `highwater run` also fails if the replay violates an invariant. */
async function checkReplay(path: string): Promise<void> {
  assert.match(await run(highwater('run', path)), /The trace hash matches the recording/);
}

async function runCheck(prefix: string, [subject, check]: Check): Promise<void> {
  const title = `${prefix} ${subject}`;
  if (!isSelected(title)) return;
  try {
    await check();
    checks.check(title, null);
  } catch (thrown) {
    checks.check(title, (thrown instanceof Error ? thrown.message : String(thrown)).slice(0, 4000));
  }
}

function isSelected(title: string): boolean {
  return filters.every((filter) => title.includes(filter));
}
