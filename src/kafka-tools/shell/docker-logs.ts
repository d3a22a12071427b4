import { ALL_LOGS, formatLogLine, MAX_LOG_LINES, type LogPage } from '../../projection/logs/log-view.ts';
import type { ExitStatus } from '../output.ts';
import { displayNameOf, findContainers, serviceOf } from './machine-names.ts';
import { advance, ShellError, type Process } from './process.ts';
import { leadingOptions } from './wrappers.ts';

const VALUE_OPTIONS = /^(-n|--tail|--since)$/;
const OPTIONS = /^(-[nft]|-ft|-tf|--(tail|since|follow|timestamps|no-color))(=|$)/;
const UNIT_US: Readonly<Record<string, number>> = { s: 1e6, m: 60e6, h: 3600e6 };

/** Implements `docker logs` and `docker compose logs`. Without a name, it prints the logs of all processes. */
export async function dockerLogs(process: Process, args: readonly string[]): Promise<ExitStatus> {
  const { host } = process;
  const { names, tail, sinceUs, follows } = parseArguments(args);
  const { hosts: known } = await host.readLogs({ ...ALL_LOGS, maxRows: 0 });
  const hosts = names.flatMap((name) => findLogs(process, name, known));
  const query = { ...ALL_LOGS, hosts, foldsRepeats: false, maxRows: MAX_LOG_LINES };
  const linesOf = ({ rows, epochMs }: LogPage): readonly string[] =>
    rows.flatMap((row) => {
      const prefix = hosts.length === 1 ? '' : `${displayNameOf(host.view(), row.host)}  | `;
      return formatLogLine(row, epochMs).map((line) => prefix + line);
    });
  let page = await host.readLogs({ ...query, fromUs: Math.max(0, host.nowUs() - sinceUs) });
  const lines = linesOf(page);
  if (page.isIncomplete && tail > lines.length) process.note('docker logs: some older lines are no longer retained.');
  for (const line of lines.slice(Math.max(0, lines.length - tail))) process.out(line);
  // A script cannot press Ctrl-C.
  if (!follows || !host.isInteractive) return 0;
  for (;;) {
    await advance(process);
    page = await host.readLogs({ ...query, fromUs: page.untilUs });
    for (const line of linesOf(page)) process.out(line);
  }
}

/** Returns the processes that a name refers to. A removed client keeps its log, and `billing` selects `billing-1` and so on. */
function findLogs({ host }: Process, name: string, known: readonly string[]): readonly string[] {
  // The number in a client's name is no node id.
  const isClient = name !== serviceOf(name) && known.some((one) => serviceOf(one) === serviceOf(name));
  const containers = isClient ? [] : findContainers(host.view(), name);
  const found = containers.length > 0 ? containers : known.filter((one) => one === name || serviceOf(one) === name);
  if (found.length > 0) return found;
  const listed = known.map((one) => displayNameOf(host.view(), one)).toSorted();
  throw new ShellError(`docker logs: no such container: ${name}. These have a log: ${listed.join(', ')}.`);
}

interface LogsArguments {
  readonly names: readonly string[];
  readonly tail: number;
  readonly sinceUs: number;
  readonly follows: boolean;
}

function parseArguments(args: readonly string[]): LogsArguments {
  const isValue = (i: number): boolean => VALUE_OPTIONS.test(args[i - 1] ?? '');
  const isName = (word: string, i: number): boolean => !word.startsWith('-') && !isValue(i);
  const unknown = args.find((word, i) => word.startsWith('-') && !isValue(i) && !OPTIONS.test(word));
  if (unknown !== undefined)
    throw new ShellError(`docker logs: ${unknown} is not supported. Use -f, --tail or --since.`);
  const { values } = leadingOptions(
    args.filter((word, i) => !isName(word, i)),
    VALUE_OPTIONS,
  );
  const tail = values('-n', '--tail').at(-1) ?? 'all';
  if (!/^(\d+|all)$/.test(tail)) throw new ShellError(`docker logs: --tail needs a number or all, not '${tail}'.`);
  const since = values('--since').at(-1);
  if (since !== undefined && !/^(\d+[smh])+$/.test(since))
    throw new ShellError(`docker logs: --since needs a duration such as 90s or 5m, not '${since}'.`);
  const parts = [...(since ?? '').matchAll(/(\d+)(.)/g)].map(
    ([, count, unit = '']) => Number(count) * (UNIT_US[unit] ?? 0),
  );
  return {
    names: args.filter(isName),
    tail: tail === 'all' ? Infinity : Number(tail),
    sinceUs: since === undefined ? Infinity : parts.reduce((sum, part) => sum + part),
    follows: values('-f', '-ft', '-tf', '--follow').length > 0,
  };
}
