import type { ExitStatus } from '../output.ts';
import { findEntries, reachesDisk, type Entry } from './disk-paths.ts';
import { FileError, ShellError, type Process } from './process.ts';
import { parseFlags } from './text-input.ts';

/** Removes the shell's own files. It removes nothing if a path is missing or leads to a node's disk. */
export async function rm(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, 'frRv');
  if (operands.length === 0) throw new ShellError('rm: a file is missing');
  const removed = new Set<string>();
  for (const path of operands) for (const file of await filesToRemove(process, path, flags)) removed.add(file);
  for (const file of removed) {
    process.files.delete(file);
    if (flags.has('v')) process.out(`removed '${file}'`);
  }
  return 0;
}

async function filesToRemove(
  process: Process,
  path: string,
  flags: ReadonlyMap<string, string>,
): Promise<readonly string[]> {
  const isRecursive = flags.has('r') || flags.has('R');
  const entries = await findEntries(process, path);
  const isOwn = ({ path: file }: Entry): boolean => process.files.has(file);
  const namesOwnFiles = entries.length > 0 && entries.every(isOwn) && !(isRecursive && /[*?[]/.test(path));
  if (!namesOwnFiles && reachesDisk(process, path))
    throw new ShellError(
      `rm: cannot remove '${path}': the nodes' files are read-only in this terminal, so nothing was removed. Delete records with kafka-delete-records, or replace a node's disk under Disk faults in the page.`,
    );
  if (entries.length === 0 && !flags.has('f'))
    throw new FileError(`rm: cannot remove '${path}': No such file or directory`);
  // Tutorials remove ZooKeeper's data in this way, and the shell does not show those files.
  if (entries.length === 0 && isRecursive)
    process.note(`rm: '${path}' is not among the shell's files. The nodes keep their data.`);
  if (!isRecursive && !entries.every(isOwn)) throw new FileError(`rm: cannot remove '${path}': Is a directory`);
  return [...process.files.keys()].filter((file) => entries.some((entry) => `${file}/`.startsWith(`${entry.path}/`)));
}
