import type { MachineView } from '../../projection/machines-view.ts';
import { isUp } from './docker-ps.ts';
import { findContainerOrClient } from './machine-names.ts';
import { ShellError, type Process } from './process.ts';

/** Returns the machine in whose container a command runs, or null outside one. Throws `ShellError` unless it is running. */
export function ownContainer({ host, state: { container } }: Process): MachineView | null {
  if (container === null || container === '') return null;
  const machine = findContainerOrClient(host, container);
  if (machine === undefined) throw new ShellError(`No such container: ${container}. docker ps -a lists them.`);
  if (!isUp(machine)) throw new ShellError(`The container ${container} is not running.`);
  if (machine.status === 'paused') throw new ShellError(`The container ${container} is paused.`);
  return machine;
}
