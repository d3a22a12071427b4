import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { required } from '../../../engine/kernel/assert.ts';
import { SERVICES, type DrillRow, type Service } from '../../../simulation/drill/drill-result.ts';
import { runProgram } from '../java-process.ts';
import { difference, printLine, type Checks } from '../report.ts';
import { checkInterBrokerProtocol } from './protocol-check.ts';
import { NODE_IDS, RealCluster, type Roles } from './real-cluster.ts';
import { checkServerStart } from './start-check.ts';

/** A node to kill. Kafka places replicas and elects its controller at random, so the node is chosen by its role. */
interface Victim {
  readonly kind: 'broker' | 'controller';
  readonly role: string;
  readonly matches: (id: number, roles: Roles) => boolean;
}

const ACTIVE_CONTROLLER = {
  role: 'the active controller',
  matches: (id: number, roles: Roles) => id === roles.activeController,
};
const OTHER_BROKER: Victim = {
  kind: 'broker',
  role: 'a broker that is not the active controller',
  matches: (id, { activeController }) => id !== activeController,
};

/** The nodes to kill for each folder of `cases/`. They include a node of each role that can change the outcome. */
const VICTIMS: Readonly<Record<string, readonly Victim[]>> = {
  sound: [OTHER_BROKER, { kind: 'broker', ...ACTIVE_CONTROLLER }],
  'short-delivery-timeout': [OTHER_BROKER],
  'one-offsets-replica': [
    {
      kind: 'broker',
      role: 'a broker that is not the coordinator',
      matches: (id, { coordinator }) => id !== coordinator,
    },
    { kind: 'broker', role: 'the coordinator', matches: (id, { coordinator }) => id === coordinator },
  ],
  'min-isr-only-on-brokers': [OTHER_BROKER, { kind: 'controller', ...ACTIVE_CONTROLLER }],
};

type Verdict = Pick<DrillRow, 'kind' | 'survived' | Service>;

/** The keys of `highwater drill --json` that are compared. */
interface DrillReport {
  readonly baseline: Verdict;
  readonly failures: readonly Verdict[];
}

/** Compares the drill's verdicts on each case with what happens to a real cluster that was started from the same files. */
export async function checkDrill(folder: string, checks: Checks): Promise<void> {
  for (const release of ['3.9', '4.4'] as const) await checkServerStart(release, folder, checks);
  await checkInterBrokerProtocol(folder, checks);
  for (const [name, victims] of Object.entries(VICTIMS)) {
    const caseFolder = join(import.meta.dirname, 'cases', name);
    const { baseline, failures } = runDrill(caseFolder);
    const real = await playOnKafka(caseFolder, victims, mkdtempSync(join(folder, 'drill-')));
    // The real cluster has worked before the first kill.
    checks.check(`${name}: no failure`, difference(outcomeText(true, []), verdictText(baseline)));
    for (const kind of new Set(victims.map((victim) => victim.kind))) {
      const theirs = distinct(real.filter((one) => one.kind === kind).map(({ outcome }) => outcome));
      const ours = distinct(failures.filter((row) => row.kind === kind).map(verdictText));
      checks.check(`${name}: a ${kind} is killed`, difference(theirs, ours));
    }
  }
}

function runDrill(caseFolder: string): DrillReport {
  const files = readdirSync(caseFolder).map((name) => join(caseFolder, name));
  const command = [...process.execArgv, join(import.meta.dirname, '../../../cli/highwater.ts'), 'drill', '--json'];
  const { status, out, err } = runProgram(process.execPath, [...command, '--jobs', '1', ...files], {
    timeoutMs: 600_000,
  });
  if (status !== 0 && status !== 1) throw new Error(`The drill gave no verdict on ${caseFolder}:\n${err}`);
  return JSON.parse(out) as DrillReport;
}

async function playOnKafka(
  caseFolder: string,
  victims: readonly Victim[],
  folder: string,
): Promise<readonly { readonly kind: Victim['kind']; readonly outcome: string }[]> {
  const cluster = new RealCluster(folder);
  const outcomes = [];
  try {
    await cluster.start(caseFolder);
    for (const { kind, role, matches } of victims) {
      const roles = await cluster.recover();
      const id = required(
        NODE_IDS.find((one) => matches(one, roles)),
        role,
      );
      const { stopped, failedSendCount } = await cluster.kill(id);
      const outcome = outcomeText(stopped.length + failedSendCount === 0, stopped);
      printLine(`          Kafka without node ${id}, ${role}: ${outcome}, ${failedSendCount} sends failed`);
      outcomes.push({ kind, outcome });
    }
    return outcomes;
  } finally {
    cluster.close();
  }
}

function verdictText(row: Verdict): string {
  return outcomeText(
    row.survived,
    SERVICES.filter((service) => row[service].some(({ resumed }) => !resumed)),
  );
}

function outcomeText(survived: boolean, stopped: readonly Service[]): string {
  return `${survived ? 'survived' : 'not survived'}, ${stopped.join(' and ') || 'nothing'} stopped`;
}

/** Lists the different outcomes, whichever nodes had them. */
function distinct(outcomes: readonly string[]): string {
  return [...new Set(outcomes)].sort().join('; ');
}
