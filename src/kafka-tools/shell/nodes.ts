import type { ProcessView, View } from '../../projection/view.ts';
import type { FaultType } from './faults.ts';
import { findContainers, findMachines, hasImportedNames, nodeNamesOf } from './machine-names.ts';
import { advance, issue, ShellError, type Process } from './process.ts';

/** How long a node gets to stop before it is killed. Docker's 10 seconds are too few in slow motion. */
export const GRACE_SECONDS = 60;
const START_US = 10_000_000;

/** Returns the state of each node's process, by host name. */
export function nodesOf({ brokers, quorum }: View): ReadonlyMap<string, ProcessView> {
  return new Map([...brokers, ...quorum.servers].map(({ host, process }) => [host, process]));
}

/** Returns the nodes that a container or host name refers to. Throws `ShellError` if there is none. */
export function requireNamedNodes(process: Process, name: string): readonly string[] {
  // On call, the name of a client that is not running, such as `billing-2`, must not select broker 2.
  const find = process.host.isOnCall === true ? findMachines : findContainers;
  return requireNodes(process, name, find(process.host.view(), name));
}

/** Returns the machines that were found for a name. Throws `ShellError` unless they are nodes. */
export function requireNodes(
  { host, name: program }: Process,
  name: string,
  found: readonly string[],
): readonly string[] {
  const view = host.view();
  const nodes = [...nodesOf(view).keys()];
  if (found.length > 0 && found.every((machine) => nodes.includes(machine))) return found;
  if (found.length > 0)
    throw new ShellError(
      `${program}: ${name} is a client, and this acts only on nodes. Use ${host.isOnCall === true ? 'the actions' : 'kill, stop or start'} instead.`,
    );
  const hint =
    hasImportedNames(view) || host.isOnCall === true ? '' : " The name must end in a node's number, as kafka2 does.";
  throw new ShellError(`${program}: no node matches ${name}.${hint} The nodes are ${nodeNamesOf(view).join(', ')}.`);
}

export function isAlive({ host }: Process, machine: string): boolean {
  return ['starting', 'running', 'paused', 'stopping'].includes(nodesOf(host.view()).get(machine) ?? '');
}

/** Applies a fault unless the node is already in that state. Like Docker, it waits for a node to stop. */
export async function changeNode(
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
  await changeNode(process, { type: 'killProcess', machine }, 0);
}
