import { resolveLogDirs } from '../../engine/broker/contract/log-dirs.ts';
import { REPLICATION_OFFSET_CHECKPOINT } from '../../engine/log/file-names.ts';
import type { View } from '../../projection/view.ts';
import { waitForCheckpoint, waitForPropagation } from './admin-tools.ts';
import { bytesOf } from './bytes.ts';
import { findByNumber, findContainer, hasImportedNames } from './machine-names.ts';
import { resolvePath } from './files.ts';
import { compileGlob } from './patterns.ts';
import { ShellError, type Process } from './process.ts';

/** Matches the log directories of Kafka's sample configs and of the usual images and charts. */
const USUAL_LOG_DIR =
  /^(?:.*\/(?:kafka[-_]?(?:logs?|data)[-\w]*|kraft-\w+-logs[-\d]*|kafka[-\d]*\/data[-\d]*|data\/kafka[-\d]*)|\/var\/lib\/kafka|\/data)(?=\/|$)/;

/** A file or a folder. */
export interface Entry {
  readonly path: string;
  /** The content of a file, or null for a folder. */
  readonly bytes: Uint8Array | null;
  readonly children: Map<string, Entry>;
}

interface DiskPlace {
  /** The node that a prefix, the container or a number at the end of the directory names, or else the partition's leader, or else the first broker. */
  readonly node: string;
  /** The log directory as the path spells it. */
  readonly dir: string;
  /** The same directory, if a broker is configured with it. */
  readonly real: string | undefined;
  readonly partition: View['partitions'][number] | undefined;
}

/** Returns what a path or pattern names among the shell's files and on a node's disk, sorted by path. */
export async function findEntries(process: Process, pattern: string): Promise<readonly Entry[]> {
  const { machine, path } = splitPath(process, pattern);
  const root: Entry = { path: '', bytes: null, children: new Map() };
  const add = (file: string, bytes: Uint8Array | null): void => {
    let parent = root;
    for (const name of namesOf(file)) {
      const own = `${parent.path}/${name}`;
      const child = parent.children.get(name) ?? {
        path: own,
        bytes: own === file ? bytes : null,
        children: new Map<string, Entry>(),
      };
      parent.children.set(name, child);
      parent = child;
    }
  };
  if (machine === undefined) {
    add(process.state.folder, null);
    for (const [file, text] of process.files) add(file, bytesOf(text));
  }
  const place = locate(process, pattern);
  if (place !== null) for (const [file, bytes] of await filesOnDisk(process, place)) add(file, bytes);
  let found = [root];
  for (const glob of namesOf(path).map(compileGlob))
    found = found.flatMap(({ children }) => [...children].flatMap(([name, child]) => (glob.test(name) ? [child] : [])));
  return found.sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Returns the entries as `findEntries` does, once the brokers have written what earlier commands have changed. */
export async function readEntries(process: Process, pattern: string): Promise<readonly Entry[]> {
  const entries = await findEntries(process, pattern);
  if (locate(process, pattern) === null || entries.some(({ path }) => process.files.has(path))) return entries;
  const hasCheckpoint = entries.some(({ path }) => path.endsWith(`/${REPLICATION_OFFSET_CHECKPOINT}`));
  await waitForPropagation(process);
  if (hasCheckpoint) await waitForCheckpoint(process);
  return findEntries(process, pattern);
}

function splitPath({ state }: Process, typed: string): { readonly machine: string | undefined; readonly path: string } {
  const [, machine, path = ''] = /^(?:([\w.-]+):)?(.*)$/s.exec(resolvePath(state.folder, typed)) ?? [];
  return { machine, path };
}

function namesOf(path: string): readonly string[] {
  return path.split('/').filter((name) => name !== '');
}

/** Returns a path's place on a node's disk, or null if it leads into no log directory. */
function locate(process: Process, typed: string): DiskPlace | null {
  const { host, state } = process;
  const { machine, path } = splitPath(process, typed);
  const view = host.view();
  const partition = view.partitions.find(({ key }) => namesOf(path).slice(-2).includes(key));
  const real = view.brokers.flatMap(({ logDirs }) => logDirs).find((dir) => `${path}/`.startsWith(`${dir}/`));
  const dir =
    real ??
    (partition === undefined
      ? (USUAL_LOG_DIR.exec(path)?.[0] ?? (machine === undefined ? null : ''))
      : path.slice(0, path.lastIndexOf(`/${partition.key}`)));
  if (dir === null) return null;
  const isNumbered = state.container === null && real === undefined;
  const named = machineOfPath(process, path, machine) ?? (isNumbered ? findByNumber(view, dir) : null);
  const node =
    named ?? (view.brokers.find(({ brokerId }) => brokerId === partition?.leader) ?? view.brokers[0])?.host ?? '';
  return { node, dir, real, partition };
}

async function filesOnDisk(
  { host }: Process,
  { node, dir, real, partition }: DiskPlace,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const files = new Map<string, Uint8Array>();
  const logDirs = host.view().brokers.find((broker) => broker.host === node)?.logDirs ?? [real ?? '/metadata'];
  for (const { path: own, prefix } of resolveLogDirs({ 'log.dirs': logDirs.join(',') }))
    if (own === (real ?? own))
      for (const file of await host.readFiles(node, prefix + (partition?.key ?? '')))
        files.set(`${dir}/${file.path.slice(prefix.length)}`, file.bytes);
  return files;
}

/** Returns a hint for a missing path in a partition's folder, or null for any other path. */
export function missingOnDisk(process: Process, path: string): string | null {
  const place = locate(process, path);
  if (place?.partition === undefined) return null;
  const { key, replicas } = place.partition;
  const broker = process.host.view().brokers.find(({ host }) => host === place.node);
  if (broker !== undefined && replicas.includes(broker.brokerId))
    return `Broker ${broker.brokerId} has a replica of ${key}. Use ls to list its files.`;
  const ids = replicas.toSorted((a, b) => a - b);
  return ids.length === 1
    ? `Only broker ${ids[0]} has the partition ${key}.`
    : `Only brokers ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)} have the partition ${key}.`;
}

/** Returns whether a path or pattern leads into a log directory, or names a folder that contains one. */
export function reachesDisk(process: Process, pattern: string): boolean {
  const globs = namesOf(splitPath(process, pattern).path).map(compileGlob);
  const overlaps = (dir: string): boolean => namesOf(dir).every((name, i) => globs[i]?.test(name) ?? true);
  return locate(process, pattern) !== null || process.host.view().brokers.some(({ logDirs }) => logDirs.some(overlaps));
}

/**
 * Returns the machine that a path's prefix or the shell's container names, or null if they name no particular one.
 * Throws `ShellError` for a name that is meant for a machine and matches none.
 */
export function machineOfPath({ host, state }: Process, path: string, prefix: string | undefined): string | null {
  const view = host.view();
  const name = prefix ?? state.container ?? '';
  const machine = findContainer(view, name);
  if (machine === null && name !== '' && (prefix !== undefined || /[1-9]$/.test(name) || hasImportedNames(view)))
    throw new ShellError(`${path}: there is no machine named ${name}`);
  return machine;
}
