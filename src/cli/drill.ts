import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { decideVerdict, type VerdictOutcome } from '../scenario/verdict.ts';
import { drillChecks, unreadFindingsOf, type DrillProgress } from '../simulation/drill/drill-checks.ts';
import type { DrillRow } from '../simulation/drill/drill-result.ts';
import { drillTable, noVerdictText } from '../simulation/drill/drill-table.ts';
import { prepareDrill, type Drill } from '../simulation/drill/drill.ts';
import { SearchError } from '../simulation/search.ts';
import { drillJson, drillText } from './drill-report.ts';
import { importPaths, type ImportedScenario } from './import-paths.ts';
import { playInChildren, PROGRESS_EVERY_MS } from './simulate-pool.ts';
import { kindOfNote } from '../kafka-tools/import/import-notes.ts';
import type { Language } from '../engine/kernel/language.ts';
import { noteStrings } from '../kafka-tools/import/note-strings.ts';

export interface DrillOptions {
  readonly json?: true;
  readonly links?: true;
  readonly jobs?: number;
  readonly lang: Language;
}

const EXIT_STATUS: Readonly<Record<VerdictOutcome, ExitStatus>> = { passed: 0, failed: 1, inconclusive: 2 };

/** Runs `highwater drill`. Returns 1 if the cluster does not survive a failure, and 2 if there is no verdict. */
export async function drill(paths: readonly string[], options: DrillOptions, io: Io): Promise<ExitStatus> {
  const imported = importPaths(paths);
  const unread = unreadFindingsOf(imported.scenario);
  const progress = unread.length > 0 ? null : await playDrill(imported, options, io);
  const { outcome } = decideVerdict(drillChecks(imported.scenario, progress));
  if (progress === null) {
    for (const { text } of unread) io.err(`highwater: ${printable(text[options.lang])}`);
    io.err(`highwater: ${noVerdictText(options.lang)}`);
  } else {
    const { plan, rows } = progress;
    const table = drillTable(plan, rows, options.lang);
    if (options.json) io.out(JSON.stringify(drillJson({ plan, table, outcome }, options.lang), null, 2));
    else for (const line of drillText(plan, table, options)) io.out(printable(line));
  }
  return EXIT_STATUS[outcome];
}

async function playDrill({ scenario, notes }: ImportedScenario, options: DrillOptions, io: Io): Promise<DrillProgress> {
  // The report has the import's other notes.
  for (const note of notes)
    if (scenario.findings === undefined || kindOfNote(note) === 'read')
      io.err(printable(noteStrings(note)[options.lang]));
  const { plan, play } = boot(scenario);
  // The rolling restart is last in the plan and takes longest, so the first other process starts with it.
  const waiting = plan.failures.map((_, index) => index);
  const playsFailures = plan.baseline.survived || plan.baseline.survivedIfReplicated === true;
  const processCount = playsFailures ? Math.min(waiting.length, options.jobs ?? availableParallelism()) : 1;
  const rows: DrillRow[] = [];
  let reportedMs = performance.now();
  const onRow = (row: DrillRow): void => {
    rows.push(row);
    if (performance.now() < reportedMs + PROGRESS_EVERY_MS) return;
    reportedMs = performance.now();
    io.err(`${rows.length} of ${plan.failures.length} failures played`);
  };
  // The other processes play only failures, so they need not check the connections again.
  const { containers: _containers, ...withoutContainers } = scenario;
  // This process has booted the cluster and compiled the engine, so it plays too. It takes the short runs, because
  // the others get their next run only between two of its own.
  const playHere = async (): Promise<void> => {
    for (let index = waiting.shift(); index !== undefined; index = waiting.shift()) {
      onRow(play(index));
      await setImmediate();
    }
  };
  const job = { kind: 'drill', scenario: withoutContainers } as const;
  await Promise.all([
    playInChildren({ job, processCount: processCount - 1 }, () => waiting.pop() ?? null, onRow),
    playHere(),
  ]);
  return { plan, rows };
}

function boot(scenario: Scenario): Drill {
  try {
    return prepareDrill(scenario);
  } catch (error) {
    throw error instanceof SearchError ? new UsageError(error.message, { cause: error }) : error;
  }
}
