import { resolveLogDirs } from '../../engine/broker/contract/log-dirs.ts';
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

/** Returns what a path or pattern names among the shell's files and on a node's disk, sorted by path. */
export async function findEntries(process: Process, pattern: string): Promise<readonly Entry[]> {
  const [, machine, path = ''] = /^(?:([\w.-]+):)?(.*)$/s.exec(resolvePath(process.state.folder, pattern)) ?? [];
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
    for (const [file, text] of process.files) add(file, new TextEncoder().encode(text));
  }
  for (const [file, bytes] of await filesOnDisk(process, path, machine)) add(file, bytes);
  let found = [root];
  for (const glob of namesOf(path).map(compileGlob))
    found = found.flatMap(({ children }) => [...children].flatMap(([name, child]) => (glob.test(name) ? [child] : [])));
  return found.sort((a, b) => (a.path < b.path ? -1 : 1));
}

function namesOf(path: string): readonly string[] {
  return path.split('/').filter((name) => name !== '');
}

/**
 * Returns the files of the log directory that a path leads into. The node is the one that a prefix, the container or a
 * number at the end of the directory names, or else the partition's leader, or else the first broker.
 */
async function filesOnDisk(
  process: Process,
  path: string,
  machine: string | undefined,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const { host, state } = process;
  const view = host.view();
  const partition = view.partitions.find(({ key }) => namesOf(path).slice(-2).includes(key));
  const real = view.brokers.flatMap(({ logDirs }) => logDirs).find((dir) => `${path}/`.startsWith(`${dir}/`));
  const dir =
    real ??
    (partition === undefined
      ? (USUAL_LOG_DIR.exec(path)?.[0] ?? (machine === undefined ? null : ''))
      : path.slice(0, path.lastIndexOf(`/${partition.key}`)));
  const files = new Map<string, Uint8Array>();
  if (dir === null) return files;
  const isNumbered = state.container === null && real === undefined;
  const named = machineOfPath(process, path, machine) ?? (isNumbered ? findByNumber(view, dir) : null);
  const node =
    named ?? (view.brokers.find(({ brokerId }) => brokerId === partition?.leader) ?? view.brokers[0])?.host ?? '';
  const logDirs = view.brokers.find((broker) => broker.host === node)?.logDirs ?? [real ?? '/metadata'];
  for (const { path: own, prefix } of resolveLogDirs({ 'log.dirs': logDirs.join(',') }))
    if (own === (real ?? own))
      for (const file of await host.readFiles(node, prefix + (partition?.key ?? '')))
        files.set(`${dir}/${file.path.slice(prefix.length)}`, file.bytes);
  return files;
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
