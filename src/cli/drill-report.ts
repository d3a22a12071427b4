import type { Language } from '../engine/kernel/language.ts';
import type { VerdictOutcome } from '../scenario/verdict.ts';
import type { Connection, ConnectionReport } from '../simulation/connections/connection-report.ts';
import { CONNECTION_WORDS } from '../simulation/connections/connection-words.ts';
import type { DrillPlan } from '../simulation/drill/drill-result.ts';
import type { DrillTable } from '../simulation/drill/drill-table.ts';
import { describeSettings } from '../simulation/topic-settings.ts';
import { aligned, widthOf, wrapped } from './aligned.ts';
import { linkOf } from './simulate-report.ts';

const COLUMNS = 100;
/** A longer name of a failure gets lines of its own, so that the other columns fit. */
const NAME_COLUMNS = 28;

interface DrillReport {
  readonly plan: DrillPlan;
  readonly table: DrillTable;
  readonly outcome: VerdictOutcome;
}

/** Returns the output of `highwater drill --json`. */
export function drillJson({ plan, table, outcome }: DrillReport, language: Language): object {
  const { rows, verdict, warnings, assumptions } = table;
  const [baseline, ...failures] = rows.map(({ row, cause }) => {
    const { index: _index, isPlayed: _isPlayed, clientFailures: _clientFailures, scenario, look, ...facts } = row;
    return { ...facts, cause, link: linkOf(scenario, look) };
  });
  const { findings: _findings, connections: report, ...settings } = plan;
  const { connections = [], fix = null } = report ?? {};
  const connectionFix =
    fix === null
      ? null
      : { summary: fix.summary[language], lines: fix.lines, ...connectionsJson(fix.connections, language) };
  return {
    survived: outcome === 'passed',
    verdict,
    ...settings,
    baseline,
    failures,
    warnings,
    assumptions,
    ...connectionsJson(connections, language),
    connectionFix,
  };
}

function connectionsJson(connections: readonly Connection[], language: Language): object {
  const entries = connections.map((one) => ({ ...one, reason: one.reason[language] }));
  return {
    connections: entries.flatMap(({ service, ...entry }) => (service === null ? entry : [])),
    serviceConnections: entries.filter(({ service }) => service !== null),
  };
}

/** Returns the lines of a drill's report. Only links and YAML are wider than `COLUMNS`, because they cannot be broken. */
export function drillText(
  { settings, connections }: DrillPlan,
  table: DrillTable,
  { links, lang }: { readonly links?: true; readonly lang: Language },
): readonly string[] {
  const { verdict, cluster, headings, rows, warnings, assumptions, notes } = table;
  const played = rows.filter(({ row }) => row.isPlayed);
  const linked = links ? played : played.filter(({ row }) => !row.survived).slice(0, 1);
  const linkLines = linked.flatMap(({ name, row }) => {
    const link = linkOf(row.scenario, row.look);
    return link === null ? [] : [...indented(name, '- '), `  ${link}`];
  });
  const section = (heading: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [`${heading}:`, ...lines, ''];
  const bullets = (texts: readonly string[]): readonly string[] => texts.flatMap((text) => indented(text, '- '));
  return [
    ...section(headings.assumptions, bullets(assumptions)),
    ...[...describeSettings(settings, lang), cluster].flatMap((line) => wrapped(`${line}.`, COLUMNS)),
    '',
    ...tableLines(table),
    '',
    ...section(CONNECTION_WORDS[lang].heading, connections === null ? [] : connectionLines(connections, lang)),
    ...section(headings.links, linkLines),
    ...section(headings.warnings, bullets(warnings)),
    ...notes.flatMap((note) => wrapped(note, COLUMNS)),
    '',
    ...wrapped(`${verdict}.`, COLUMNS),
  ];
}

function connectionLines({ connections, fix }: ConnectionReport, language: Language): readonly string[] {
  const words = CONNECTION_WORDS[language];
  const lines = connections.flatMap(({ from, service, bootstrap, works, reason }) => {
    const client = service === null ? words.places[from] : words.service(service);
    const address = bootstrap === null ? '' : ` (${bootstrap})`;
    return indented(`${client}${address}: ${words.verdict(works)}. ${reason[language]}`, '- ');
  });
  if (fix === null) return lines;
  const [host = '', container = ''] = fix.connections.map(({ bootstrap }) => bootstrap ?? '');
  return [
    ...lines,
    ...indented(`${fix.summary[language]} ${words.fix(host, container)}`, '- '),
    ...fix.lines.split('\n').map((line) => `    ${line}`),
  ];
}

/** Returns a line for each failure, followed by its cause and by the topics and groups that stop or fail. */
function tableLines({ header, rows }: DrillTable): readonly string[] {
  const fits = (name: string): boolean => widthOf(name) <= NAME_COLUMNS;
  const [head = '', ...lines] = aligned([
    header,
    ...rows.map(({ name, cells }) => [fits(name) ? name : '', ...cells.map(({ short }) => short)]),
  ]);
  const body = rows.flatMap(({ row, name, cells, cause }, i) => [
    ...(fits(name) ? [] : wrapped(name, COLUMNS)),
    lines[i] ?? '',
    ...(row.cause.kind === 'notPlayed' ? [] : indented(cause, '  ')),
    ...cells.flatMap(({ text, short, isBad }, column) =>
      isBad && text !== short ? indented(`${header[column + 1]} – ${text}`, '  ') : [],
    ),
  ]);
  return [head, ...body];
}

function indented(text: string, prefix: '- ' | '  '): readonly string[] {
  return wrapped(text, COLUMNS - prefix.length).map((line, i) => (i === 0 ? prefix : '  ') + line);
}
