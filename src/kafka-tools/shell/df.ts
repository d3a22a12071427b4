import { resolveLogDirs } from '../../engine/broker/contract/log-dirs.ts';
import type { MachineView } from '../../projection/machines-view.ts';
import type { View } from '../../projection/view.ts';
import type { ExitStatus } from '../output.ts';
import { shortSize } from './ls.ts';
import { displayNameOf, machinesAt } from './machine-names.ts';
import { ownContainer } from './own-container.ts';
import { printColumns } from './print-columns.ts';
import type { Process } from './process.ts';
import { parseFlags } from './text-input.ts';

/** A simulated disk has no capacity until a fault fills it, so this size is nominal. */
const DISK_BYTES = 100 * 2 ** 30;

interface Mount {
  readonly machine: MachineView;
  readonly path: string;
  readonly hasFailed: boolean;
}

/** Implements `df`. In a container it lists that machine's data directories, and outside one the volumes of all nodes. */
export function df(process: Process): ExitStatus {
  const { flags, operands } = parseFlags(process, 'hkP');
  const view = process.host.view();
  const own = ownContainer(process);
  const nodes = machinesAt(view, [...view.brokers, ...view.quorum.servers]);
  const all = own === null ? nodes.flatMap((machine) => volumesOf(view, machine)) : mountsOf(view, own);
  const named = all.filter(({ path }) => operands.some((operand) => `${operand}/`.startsWith(`${path}/`)));
  const mounts = named.length > 0 ? named : all;
  const isHuman = flags.has('h');
  const size = (bytes: number): string => (isHuman ? shortSize(bytes) : String(Math.ceil(bytes / 1024)));
  const rowOf = ({ machine, path }: Mount): readonly string[] => {
    const freeBytes = Math.min(machine.diskFaults?.freeBytes ?? Infinity, DISK_BYTES - machine.usedBytes);
    const usedBytes = DISK_BYTES - freeBytes;
    const share = `${Math.ceil((100 * usedBytes) / DISK_BYTES)}%`;
    return [
      `/dev/${displayNameOf(view, machine.host)}`,
      size(DISK_BYTES),
      size(usedBytes),
      size(freeBytes),
      share,
      path,
    ];
  };
  const failed = mounts.filter(({ hasFailed }) => hasFailed);
  const rows = mounts.filter(({ hasFailed }) => !hasFailed).map(rowOf);
  const amounts = isHuman ? ['Size', 'Used', 'Avail'] : ['1K-blocks', 'Used', 'Available'];
  for (const { path } of failed) process.err(`df: ${path}: Input/output error`);
  if (rows.length > 0) printColumns(process, [['Filesystem', ...amounts, 'Use%', 'Mounted on'], ...rows]);
  return failed.length > 0 ? 1 : 0;
}

/** Returns a broker's log directories, or else the whole disk. */
function mountsOf({ brokers }: View, machine: MachineView): readonly Mount[] {
  const failedDirs = machine.diskFaults?.failedDirs ?? [];
  const logDirs = brokers.find(({ host }) => host === machine.host)?.logDirs;
  const dirs = logDirs === undefined ? [{ path: '/', prefix: '' }] : resolveLogDirs({ 'log.dirs': logDirs.join(',') });
  return dirs.map(({ path, prefix }) => ({
    machine,
    path,
    hasFailed: failedDirs.some((dir) => dir === '' || `${dir}/` === prefix),
  }));
}

function volumesOf(view: View, machine: MachineView): readonly Mount[] {
  const mounts = mountsOf(view, machine);
  const volume = `/var/lib/docker/volumes/${displayNameOf(view, machine.host)}`;
  return mounts.map((mount) => ({ ...mount, path: mounts.length === 1 ? volume : volume + mount.path }));
}
