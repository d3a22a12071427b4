import { setTimeout as sleep } from 'node:timers/promises';
import { runLine, type CaseWorker } from '../../../app/on-call/case-host.ts';
import { caseWith, localCaseWorker } from '../../../app/on-call/case.test-support.ts';
import type { CauseId } from '../../../lessons/on-call/alerts.ts';
import { NEW_ATTEMPT } from '../../../lessons/on-call/attempt.ts';
import { BOOTSTRAP, type Cause } from '../../../lessons/on-call/cause.ts';
import { Deployment } from '../../../lessons/on-call/deployments.ts';
import type { CasePlan } from '../../../lessons/on-call/plan-case.ts';
import { CLIENTS, type ClientName, type Release } from '../../../lessons/on-call/shop.ts';
import { ALL_LOGS } from '../../../projection/logs/log-view.ts';
import { difference, type Checks } from '../report.ts';
import { RealShop, type RealLogLine } from './real-shop.ts';

const TOPIC = `kafka-topics.sh ${BOOTSTRAP} --describe --topic orders`;
const BROKER_CONFIGS = `kafka-configs.sh ${BOOTSTRAP} --describe --entity-type brokers`;
const GROUP = `kafka-consumer-groups.sh ${BOOTSTRAP} --describe --group billing`;

interface StagedCause {
  readonly id: CauseId;
  /** The commands to compare, besides that of the symptom. */
  readonly lines: readonly string[];
  /** The time that Kafka gets to recover by itself before the comparison. */
  readonly waitMs?: number;
}

/** The throttle comes last, because it moves a leader and its repair leaves the brokers' rates set. */
const STAGED: readonly StagedCause[] = [
  { id: 'size-limit', lines: [BROKER_CONFIGS, TOPIC] },
  { id: 'silent-rejection', lines: [BROKER_CONFIGS] },
  { id: 'wrong-topic', lines: [`kafka-topics.sh ${BOOTSTRAP} --list`] },
  { id: 'shared-group', lines: [GROUP] },
  { id: 'poll-interval', lines: [GROUP] },
  // A replication quota covers the last 11 seconds.
  { id: 'throttle', lines: [BROKER_CONFIGS, TOPIC], waitMs: 15_000 },
];

const MAX_GAP_MS = 3000;
const TIMEOUT_MS = 75_000;

/** Stages causes on one real cluster, one after another, and compares their evidence with that of our cases. */
export async function checkOnCall(folder: string, checks: Checks): Promise<void> {
  const shop = new RealShop(folder);
  try {
    await shop.start();
    for (const staged of STAGED) await checkCause(staged, shop, checks);
  } finally {
    shop.close();
  }
}

async function checkCause({ id, lines, waitMs = 0 }: StagedCause, shop: RealShop, checks: Checks): Promise<void> {
  const { alert, seed, cause } = stageableCase(id);
  const { symptom } = cause;
  if (symptom.source === 'chart') throw new Error(`The symptom of ${id} is a chart, which cannot be compared.`);
  const worker = localCaseWorker();
  const realLines = (): readonly RealLogLine[] =>
    shop.readLogs().filter(({ text, details }) => [text, ...details].join('\n').includes(symptom.phrase));
  const countSymptoms = async (): Promise<number> =>
    symptom.source === 'logs'
      ? realLines().length
      : (await shop.runLine(symptom.line)).split(symptom.phrase).length - 1;
  const compareTools = async (when: string): Promise<void> => {
    for (const line of symptom.source === 'terminal' ? [symptom.line, ...lines] : lines) {
      const ours = masked((await runLine(worker, line)).join('\n'));
      const error = await eventually(async () => difference(masked(await shop.runLine(line)), ours));
      checks.check(`${id}, ${when}: ${line.replace(` ${BOOTSTRAP}`, '')}`, error);
    }
  };

  shop.skipLogs();
  await Promise.all(CLIENTS.map((client) => shop.deploy(client, releaseOf(client, cause))));
  await worker.call('openCase', { key: { alert, seed }, attempt: NEW_ATTEMPT });
  checks.check(`${id}: "${symptom.phrase}" is absent before`, (await countSymptoms()) === 0 ? null : 'Kafka shows it');
  await stage(cause, shop);
  await sleep(waitMs);
  // An expired poll timeout logs its phrase twice, so a third line shows that the timeout repeats.
  const minCount = symptom.source === 'logs' ? 3 : 1;
  checks.check(
    `${id}: "${symptom.phrase}" is present after`,
    await eventually(async () =>
      (await countSymptoms()) >= minCount ? null : `Kafka has fewer than ${minCount} of it`,
    ),
  );
  if (symptom.source === 'logs') {
    const { rows } = await worker.call('readCaseLogs', { ...ALL_LOGS, find: symptom.phrase });
    checks.check(
      `${id}: its process, level, logger and exception`,
      difference(originsOf(realLines()), originsOf(rows)),
    );
  }
  await compareTools('broken');
  await repair(cause, shop, worker);
  await compareTools('repaired');
}

/** Returns a case that spares broker 1, which is the real controller, and whose distraction no tool shows. */
function stageableCase(id: CauseId, skippedCount = 0): CasePlan {
  const plan = caseWith(id, skippedCount);
  const altersConfig = plan.distraction.changes.some((one) => 'command' in one && one.command.type === 'alterConfig');
  return altersConfig || plan.cause.diagnosis.place.includes('b1') ? stageableCase(id, skippedCount + 1) : plan;
}

function releaseOf(client: ClientName, cause: Cause, change: Partial<Release> = {}): Release {
  const deployment = new Deployment(client, cause);
  deployment.deploy(change, 0);
  return deployment.release;
}

async function stage(cause: Cause, shop: RealShop): Promise<void> {
  let previousMs = cause.changes[0]?.afterMs ?? 0;
  for (const { afterMs = 0, ...change } of cause.changes) {
    await sleep(Math.min(afterMs - previousMs, MAX_GAP_MS));
    previousMs = afterMs;
    if ('command' in change) await shop.issue(change.command);
    else await shop.deploy(change.client, releaseOf(change.client, cause, change.release));
  }
}

/** Repairs both the real cluster and the simulated one. */
async function repair(cause: Cause, shop: RealShop, worker: CaseWorker): Promise<void> {
  for (const step of cause.repair) {
    if (step.type === 'terminal') await Promise.all([shop.runLine(step.line), runLine(worker, step.line)]);
    else if (step.type === 'rollBack' || step.type === 'redeploy') {
      const change = step.type === 'redeploy' ? { configs: step.configs } : {};
      await shop.deploy(step.client, releaseOf(step.client, cause, change));
      await worker.call('performAction', step);
    } else throw new Error(`The action ${step.type} cannot be staged.`);
  }
  await worker.call('advanceCase', 20_000);
}

/** Repeats a check until it passes or the time is up, and returns its last error. */
async function eventually(check: () => Promise<string | null>): Promise<string | null> {
  for (const untilMs = performance.now() + TIMEOUT_MS; ; await sleep(300)) {
    const error = await check();
    if (error === null || performance.now() > untilMs) return error;
  }
}

function originsOf(lines: readonly RealLogLine[]): string {
  const origins = lines.map(({ host, level, logger, details }) => [host, level, logger, ...details].join(' '));
  return [...new Set(origins)].sort().join('\n');
}

/** Returns a tool's output without ids, hosts, offsets and column widths, and with its lines sorted. */
function masked(output: string): string {
  return output
    .replaceAll(/ +/g, ' ')
    .replaceAll(/(?<=TopicId: )\S+|[\da-f-]{36} \/\S+/g, 'ID')
    .replaceAll(/(?<= orders \d)( \d+){3}/g, ' OFFSETS')
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '')
    .sort()
    .join('\n');
}
