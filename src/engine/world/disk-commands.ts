import { namesOf, resolveLogDirs } from '../broker/contract/log-dirs.ts';
import { unreachable } from '../kernel/assert.ts';
import { mapGet } from '../kernel/persistent-map.ts';
import { corruptibleEnd } from '../machine/bit-rot.ts';
import type { DiskCommand as MachineDiskCommand, DiskState } from '../machine/contract.ts';
import type { ProcessSpec } from '../machine/process-kinds.ts';
import { PAGE_BYTES } from '../machine/page-ranges.ts';
import type { DiskCommand } from './command.ts';
import { runnerOf, type World } from './world-state.ts';
import { checkReplacement } from './replace-disk.ts';

/** Returns a sentence explaining why a disk command is invalid now, or null if it is valid. */
export function checkDiskCommand(world: World, command: DiskCommand): string | null {
  const { machine } = command;
  const runner = runnerOf(world, machine);
  if (runner === undefined) return `There is no machine named ${machine}.`;
  const { kind } = runner.environment.spec.process;
  if (kind !== 'kafka' && kind !== 'kraft' && kind !== 'zooKeeper') return `${machine} has no disk.`;
  const { disk } = runner.state;
  const { faults } = disk;
  switch (command.type) {
    case 'fillDisk':
      return command.freeBytes === undefined || command.freeBytes >= 0
        ? null
        : `The free space must be at least 0 bytes, got ${command.freeBytes}.`;
    case 'freeDisk':
      return (faults?.freeBytes ?? null) === null ? `The disk of ${machine} is not full.` : null;
    case 'failDisk':
    case 'healDisk':
      return checkFailure(runner.environment.spec.process, faults?.failedDirs ?? [], command);
    case 'slowDisk':
      return command.factor >= 1 ? null : `The slowdown factor must be at least 1, got ${command.factor}.`;
    case 'replaceDisk':
      return checkReplacement(world, runner);
    case 'corruptPage':
      return checkPage(disk, command);
    default:
      return unreachable(command);
  }
}

function checkFailure(
  process: ProcessSpec,
  failedDirs: readonly string[],
  command: Extract<DiskCommand, { type: 'failDisk' | 'healDisk' }>,
): string | null {
  const { machine, dir } = command;
  const dirs = process.kind === 'kafka' || process.kind === 'kraft' ? resolveLogDirs(process.config.configs) : [];
  if (dir !== undefined && (dirs.length < 2 || !dirs.some((one) => one.prefix === `${folderOf(command)}/`)))
    return `${machine} has no log directory ${dir}; ${dirs.length === 0 ? 'it has none' : `it has ${namesOf(dirs)}`}.`;
  const fails = failedDirs.includes(folderOf(command));
  if (command.type === 'failDisk') return fails ? `${diskName(command)} has already failed.` : null;
  return fails ? null : `${diskName(command)} has not failed.`;
}

/** Returns a log dir's directory on the machine's disk, or an empty string for the entire disk. */
function folderOf({ dir }: { readonly dir?: string }): string {
  return (dir ?? '').replace(/^\/+|\/+$/g, '');
}

function diskName(command: { readonly machine: string; readonly dir?: string }): string {
  return command.dir === undefined
    ? `The disk of ${command.machine}`
    : `The disk under ${command.dir} of ${command.machine}`;
}

function checkPage(disk: DiskState, command: Extract<DiskCommand, { type: 'corruptPage' }>): string | null {
  const { machine, path, page, byte } = command;
  const file = mapGet(disk.cache, path);
  if (file === undefined) return `${machine} has no file ${path}.`;
  const pageCount = Math.ceil(file.dataEnd / PAGE_BYTES);
  if (page < 0 || page >= pageCount)
    return `${path} has ${pageCount} ${pageCount === 1 ? 'page' : 'pages'} of data: there is no page ${page}.`;
  const end = corruptibleEnd(disk, path, page);
  if (end === null)
    return `Page ${page} of ${path} is dirty, so write-back would overwrite the damage. Only a page that is on disk can be corrupted.`;
  if (byte === undefined || (byte >= 0 && page * PAGE_BYTES + byte < end)) return null;
  return `Page ${page} of ${path} holds ${end - page * PAGE_BYTES} bytes: there is no byte ${byte}.`;
}

/** Translates a disk command into the machine's command. */
export function diskCommandOf(command: Exclude<DiskCommand, { type: 'replaceDisk' }>): MachineDiskCommand {
  switch (command.type) {
    case 'fillDisk':
      return { type: 'fillDisk', freeBytes: command.freeBytes ?? 0 };
    case 'freeDisk':
      return { type: 'fillDisk', freeBytes: null };
    case 'failDisk':
      return { type: 'failDisk', dir: folderOf(command), fails: true };
    case 'healDisk':
      return { type: 'failDisk', dir: folderOf(command), fails: false };
    case 'slowDisk':
      return { type: 'slowDisk', factor: command.factor };
    case 'corruptPage':
      return { type: 'corruptPage', path: command.path, page: command.page, byte: command.byte ?? null };
    default:
      return unreachable(command);
  }
}
