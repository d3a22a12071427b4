import type { MachineView } from '../../projection/machines-view.ts';
import type { ExitStatus } from '../output.ts';
import { displayNameOf, machinesAt } from './machine-names.ts';
import { printColumns } from './print-columns.ts';
import { ShellError, type Process } from './process.ts';

/** Docker reports 128 plus the signal's number, and 255 for a container whose host went down. */
const EXIT_CODES = { killed: 137, off: 255 } as const;

/** Implements `docker ps`, which lists the nodes and clients that run, or with `-a` also those that have ended. */
export function dockerPs(process: Process, args: readonly string[]): ExitStatus {
  const unknown = args.find((word) => word !== '-a' && word !== '--all');
  if (unknown !== undefined) throw new ShellError(`docker ps: ${unknown} is not supported, only -a.`);
  const view = process.host.view();
  const clients = [...view.producers, ...view.consumers].filter(({ name }) => !process.clientNames.has(name));
  const rows = machinesAt(view, [...view.brokers, ...view.quorum.servers, ...clients])
    .filter((machine) => args.length > 0 || isUp(machine) || machine.willRestart)
    .map((machine) => [displayNameOf(view, machine.host), statusOf(machine, view.nowUs)]);
  printColumns(process, [['NAME', 'STATUS'], ...rows]);
  return 0;
}

export function isUp({ status }: MachineView): boolean {
  return status === 'starting' || status === 'running' || status === 'paused';
}

function statusOf(machine: MachineView, nowUs: number): string {
  const { status, statusSinceUs, exitCode, willRestart } = machine;
  const duration = durationText((nowUs - statusSinceUs) / 1_000_000);
  if (isUp(machine)) return status === 'paused' ? `Up ${duration} (Paused)` : `Up ${duration}`;
  if (status === 'off' && statusSinceUs === 0) return 'Created';
  const code = status === 'killed' || status === 'off' ? EXIT_CODES[status] : exitCode;
  return `${willRestart ? 'Restarting' : 'Exited'} (${code}) ${duration} ago`;
}

/** Rounds a duration as Docker does. */
function durationText(seconds: number): string {
  const [minutes, hours] = [Math.floor(seconds / 60), Math.round(seconds / 3600)];
  if (seconds < 1) return 'Less than a second';
  if (seconds < 60) return seconds < 2 ? '1 second' : `${Math.floor(seconds)} seconds`;
  if (minutes < 60) return minutes === 1 ? 'About a minute' : `${minutes} minutes`;
  return hours === 1 ? 'About an hour' : `${hours} hours`;
}
