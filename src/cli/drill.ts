import { availableParallelism } from 'node:os';
import { printable, UsageError, type ExitStatus, type Io } from '../kafka-tools/output.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import type { DrillPlan, DrillRow } from '../simulation/drill/drill-result.ts';
import { drillTable, type DrillTable } from '../simulation/drill/drill-table.ts';
import { prepareDrill, type Drill } from '../simulation/drill/drill.ts';
import { SearchError } from '../simulation/search.ts';
import { aligned } from './aligned.ts';
import { importPaths } from './import-paths.ts';
import { playAll, PROGRESS_EVERY_MS } from './simulate-pool.ts';
import { linkOf } from './simulate-report.ts';
import { describeSettings } from '../simulation/topic-settings.ts';
import type { Language } from '../engine/kernel/language.ts';
import { noteStrings } from '../kafka-tools/import/note-strings.ts';

export interface DrillOptions {
  readonly json?: true;
  readonly links?: true;
  readonly jobs?: number;
  readonly lang: Language;
}

/** Runs `highwater drill`. Returns 1 if the cluster does not survive a failure. */
export async function drill(paths: readonly string[], options: DrillOptions, io: Io): Promise<ExitStatus> {
  const { scenario, notes } = importPaths(paths);
  for (const note of notes) io.err(printable(noteStrings(note)[options.lang]));
  const { plan, play } = boot(scenario);
  // The rolling restart is last in the plan and takes longest, so it starts first.
  const waiting = plan.failures.map((_, index) => index);
  const processCount = Math.min(waiting.length, options.jobs ?? availableParallelism());
  const rows: DrillRow[] = [];
  let reportedMs = performance.now();
  const onRow = (row: DrillRow): void => {
    rows.push(row);
    if (performance.now() < reportedMs + PROGRESS_EVERY_MS) return;
    reportedMs = performance.now();
    io.err(`${rows.length} of ${plan.failures.length} failures played`);
  };
  await playAll({ job: { kind: 'drill', scenario }, play, processCount }, () => waiting.pop() ?? null, onRow);
  const table = drillTable(plan, rows, options.lang);
  if (options.json) io.out(JSON.stringify(asJson(plan, table), null, 2));
  else for (const line of asText(plan, table, options)) io.out(printable(line));
  return rows.every(({ survived }) => survived) ? 0 : 1;
}

function boot(scenario: Scenario): Drill {
  try {
    return prepareDrill(scenario);
  } catch (error) {
    throw error instanceof SearchError ? new UsageError(error.message, { cause: error }) : error;
  }
}

function asJson(plan: DrillPlan, { rows }: DrillTable): object {
  const failures = rows.map(({ row, cause }) => {
    const { index: _index, scenario, look, ...facts } = row;
    return { ...facts, cause, link: linkOf(scenario, look) };
  });
  return { survived: failures.every(({ survived }) => survived), ...plan, failures };
}

function asText(
  { settings }: DrillPlan,
  { verdict, cluster, header, rows, notes }: DrillTable,
  { links, lang }: DrillOptions,
): readonly string[] {
  const [head = '', ...lines] = aligned([
    header,
    ...rows.map(({ name, cells }) => [name, ...cells.map(({ text }) => text)]),
  ]);
  const firstFailed = rows.findIndex(({ row }) => !row.survived);
  const body = rows.flatMap(({ row, cause }, i) => {
    const link = links || i === firstFailed ? linkOf(row.scenario, row.look) : null;
    return [lines[i] ?? '', `  ${cause}`, ...(link === null ? [] : [`  ${link}`])];
  });
  const assumptions = [...describeSettings(settings, lang), cluster];
  return [...assumptions.map((line) => `${line}.`), '', head, ...body, '', ...notes, `${verdict}.`];
}
