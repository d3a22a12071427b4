import type { MachineView } from '../../projection/machines-view.ts';
import { isUp } from './docker-ps.ts';
import { findContainerOrClient } from './machine-names.ts';
import { ShellError, type Process } from './process.ts';

/** Returns the machine in whose container a command runs, or null outside one. Throws `ShellError` if that container is not running. */
export function ownContainer({ host, state: { container, isHost } }: Process): MachineView | null {
  if (container === null || container === '') return null;
  const machine = findContainerOrClient(host, container);
  if (machine === undefined) throw new ShellError(`No such container: ${container}. docker ps -a lists them.`);
  if (isHost && machine.isPoweredOn) return machine;
  if (!isUp(machine)) throw new ShellError(`The container ${container} is not running.`);
  if (machine.status === 'paused') throw new ShellError(`The container ${container} is paused.`);
  return machine;
}
