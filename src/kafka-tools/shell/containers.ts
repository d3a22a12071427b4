import type { ExitStatus } from '../output.ts';
import { SIGNALS, type FaultType } from './faults.ts';
import { openFile, readFile } from './files.ts';
import { skip } from './installation.ts';
import { changeNode, GRACE_SECONDS, requireNamedNodes, nodesOf } from './nodes.ts';
import { ShellError, type Process } from './process.ts';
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
  const named = rest.filter((word) => word !== '-d').flatMap((name) => requireNamedNodes(process, name));
  for (const type of faults)
    for (const machine of named.length > 0 ? named : nodesOf(view).keys())
      await changeNode(process, { type, machine }, graceSeconds);
  if (verb === 'down') process.note('docker compose down: the nodes have stopped, but they keep their data.');
  return 0;
}

/** Copies one of the shell's files. All containers share them. */
function copy(process: Process, paths: readonly string[]): ExitStatus {
  const [from = '', to = ''] = paths.map((path) => path.replace(/^[\w.-]+:/, ''));
  const text = readFile(process, from);
  openFile(process, /\.\w+$/.test(to) ? to : `${to}/${from.split('/').at(-1)}`, 'truncate')(text);
  return 0;
}
