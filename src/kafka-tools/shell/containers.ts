import type { View } from '../../projection/view.ts';
import type { ExitStatus } from '../output.ts';
import { SIGNALS, type FaultType } from './faults.ts';
import { openFile, readFile } from './files.ts';
import {
  displayNameOf,
  findByNumber,
  findContainer,
  findContainers,
  findMachines,
  hasImportedNames,
} from './machine-names.ts';
import { advance, issue, ShellError, type Process, type Program } from './process.ts';
import { leadingOptions } from './wrappers.ts';
import { dockerLogs } from './docker-logs.ts';
import { dockerPs } from './docker-ps.ts';

const FAULTS: ReadonlyMap<string, readonly FaultType[]> = new Map<string, readonly FaultType[]>([
  ['stop', ['stopProcess']],
  ['down', ['stopProcess']],
  ['kill', ['killProcess']],
  ['start', ['start']],
  ['up', ['start']],
  ['restart', ['stopProcess', 'start']],
  ['pause', ['pauseProcess']],
  ['unpause', ['resumeProcess']],
]);
/** How long a node gets to stop before it is killed. Docker's 10 seconds are too few in slow motion. */
const GRACE_SECONDS = 60;
const START_US = 10_000_000;

/** The scripts with which tutorials set up, start and stop their servers. */
export const SERVER_SCRIPTS: Readonly<Record<string, Program>> = {
  'kafka-server-start': serverScript,
  'kafka-server-stop': serverScript,
  'zookeeper-server-start': serverScript,
  'zookeeper-server-stop': serverScript,
  'kafka-storage': (process) => {
    const command = [process.name, ...process.args.slice(0, 1)].join(' ');
    if (/ (format|random-uuid)$/.test(command)) return skip(process, command);
    throw new ShellError(`${command} is not supported. The cluster's storage is already formatted.`);
  },
};

function nodesOf({ brokers, quorum }: View): ReadonlyMap<string, string> {
  return new Map([...brokers, ...quorum.servers].map(({ host, process }) => [host, process]));
}

/** Implements the subcommands of `docker` and `docker compose` that do not run another command. */
export async function docker(process: Process): Promise<ExitStatus> {
  const [verb = '', ...args] = process.args;
  if (verb === 'logs') return dockerLogs(process, args);
  if (verb === 'ps') return dockerPs(process, args);
  const view = process.host.view();
  const { rest, values } = leadingOptions(args, /^(-[st]|--(signal|time|timeout))$/);
  if (verb === 'cp' && rest.length === 2) return copy(process, rest);
  if ((verb === 'pull' || verb === 'run') && /(kafka(-native)?|cp-server|zookeeper)(:|$)/.test(rest[0] ?? 'kafka'))
    return skip(process, `docker ${verb}`);
  const signal = values('-s', '--signal').at(-1)?.toUpperCase().replace(/^SIG/, '');
  const faults = verb === 'kill' && signal !== undefined ? [SIGNALS[signal] ?? []].flat() : (FAULTS.get(verb) ?? []);
  const graceSeconds = Number(values('-t', '--time', '--timeout').at(-1) ?? GRACE_SECONDS);
  if (faults.length === 0 || !(graceSeconds >= 0 && graceSeconds <= 3600))
    throw new ShellError(`docker ${process.args.join(' ')} is not supported. Type help to list the commands.`);
  // On call, the name of a client that is not running, such as `billing-2`, must not select broker 2.
  const find = process.host.isOnCall === true ? findMachines : findContainers;
  const named = rest.filter((word) => word !== '-d').flatMap((name) => requireNodes(process, name, find(view, name)));
  for (const type of faults)
    for (const machine of named.length > 0 ? named : nodesOf(view).keys())
      await apply(process, { type, machine }, graceSeconds);
  if (verb === 'down') process.note('docker compose down: the nodes have stopped, but they keep their data.');
  return 0;
}

/** Returns the machines that were found for a name. Throws `ShellError` unless they are nodes. */
function requireNodes({ host, name: program }: Process, name: string, found: readonly string[]): readonly string[] {
  const view = host.view();
  const nodes = [...nodesOf(view).keys()];
  if (found.length > 0 && found.every((machine) => nodes.includes(machine))) return found;
  if (found.length > 0)
    throw new ShellError(
      `${program}: ${name} is a client, and this acts only on nodes. Use ${host.isOnCall === true ? 'the actions' : 'kill, stop or start'} instead.`,
    );
  const hint =
    hasImportedNames(view) || host.isOnCall === true ? '' : " The name must end in a node's number, as kafka2 does.";
  throw new ShellError(
    `${program}: no node matches ${name}.${hint} The nodes are ${nodes.map((node) => displayNameOf(view, node)).join(', ')}.`,
  );
}

/** Copies one of the shell's files. All containers share them. */
function copy(process: Process, paths: readonly string[]): ExitStatus {
  const [from = '', to = ''] = paths.map((path) => path.replace(/^[\w.-]+:/, ''));
  const text = readFile(process, from);
  openFile(process, /\.\w+$/.test(to) ? to : `${to}/${from.split('/').at(-1)}`, 'truncate')(text);
  return 0;
}

function isAlive({ host }: Process, machine: string): boolean {
  return ['starting', 'running', 'paused', 'stopping'].includes(nodesOf(host.view()).get(machine) ?? '');
}

/** Applies a fault unless the node is already in that state. Like Docker, it waits for a node to stop. */
async function apply(
  process: Process,
  fault: { readonly type: FaultType; readonly machine: string },
  graceSeconds: number,
): Promise<void> {
  const { type, machine } = fault;
  if (isAlive(process, machine) === (type === 'start')) return;
  const isPaused = nodesOf(process.host.view()).get(machine) === 'paused';
  if (type === (isPaused ? 'pauseProcess' : 'resumeProcess')) return;
  await issue(process, fault);
  await advance(process);
  // A reader gives a broker time to register before typing the next command.
  if (type === 'start')
    Object.assign(process.lastChange, { atUs: process.host.nowUs(), appliedUs: process.host.nowUs() + START_US });
  if (type !== 'stopProcess') return;
  const untilUs = process.host.nowUs() + graceSeconds * 1_000_000;
  while (isAlive(process, machine) && process.host.nowUs() < untilUs) await advance(process);
  await apply(process, { type: 'killProcess', machine }, 0);
}

/**
 * Starts or stops the node in whose container the script runs, or else the one whose number ends the name of the
 * properties file, or else all nodes of that kind.
 */
async function serverScript(process: Process): Promise<ExitStatus> {
  const { name, args } = process;
  const view = process.host.view();
  const { brokers, quorum, run } = view;
  const isKafka = name.startsWith('kafka');
  const id = args
    .map((word) => /\d+(?=\.properties$)|(?<=^--node-id=)\d+/.exec(word)?.[0])
    .find((one) => one !== undefined);
  const all = isKafka ? brokers : run.mode === 'kraft' ? [] : quorum.servers;
  const container = process.state.container ?? '';
  const own = findContainer(view, container);
  const numbered = `${isKafka ? 'kafka' : 'zk'}${id}`;
  const machines =
    own !== null || (container !== '' && hasImportedNames(view))
      ? requireNodes(process, container, [own ?? []].flat())
      : id === undefined
        ? all.map(({ host }) => host)
        : requireNodes(process, numbered, [findByNumber(view, numbered) ?? []].flat());
  const type = name.endsWith('start') ? 'start' : 'stopProcess';
  if (type === 'start' && machines.every((machine) => isAlive(process, machine))) return skip(process, name);
  for (const machine of machines) await apply(process, { type, machine }, GRACE_SECONDS);
  return 0;
}

function skip(process: Process, command: string): ExitStatus {
  process.note(`${command}: skipped, because the simulated cluster is already running.`);
  return 0;
}
