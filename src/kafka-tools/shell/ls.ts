import type { ExitStatus } from '../output.ts';
import { findEntries, missingOnDisk, type Entry } from './disk-paths.ts';
import { FileError, type Process } from './process.ts';
import { parseFlags } from './text-input.ts';
import { waitForPropagation } from './admin-tools.ts';

const FOLDER_BYTES = 4096;

type Named = readonly [string, Entry];

/** Lists files and folders, one on each line. `-l` prints no dates, so `-t` leaves them sorted by name. */
export async function ls(process: Process): Promise<ExitStatus> {
  const { flags, operands } = parseFlags(process, '1aAdhlrRSt');
  await waitForPropagation(process);
  const found: Named[] = [];
  const missing: string[] = [];
  for (const path of operands.length === 0 ? ['.'] : operands) {
    const entries = await findEntries(process, path);
    if (entries.length === 0) missing.push(path);
    for (const entry of entries)
      found.push([
        !/[*?[]/.test(path)
          ? path
          : path.startsWith('/')
            ? entry.path
            : entry.path.replace(`${process.state.folder}/`, ''),
        entry,
      ]);
  }
  const sorted = (list: readonly Named[]): readonly Named[] =>
    list.toSorted(
      (a, b) =>
        (flags.has('r') ? -1 : 1) * ((flags.has('S') ? sizeOf(b[1]) - sizeOf(a[1]) : 0) || (a[0] < b[0] ? -1 : 1)),
    );
  const lineOf = ([name, entry]: Named): string => {
    const size = flags.has('h') ? shortSize(sizeOf(entry)) : String(sizeOf(entry));
    return `${flags.has('l') ? `${entry.bytes === null ? 'drwxr-xr-x 2' : '-rw-r--r-- 1'} kafka kafka ${size.padStart(8)} ` : ''}${name}\n`;
  };
  const isOpened = ([, { bytes }]: Named): boolean => bytes === null && !flags.has('d');
  const blocksOf = ([path, { children }]: Named): readonly string[] => {
    const shown = sorted([...children].filter(([name]) => flags.has('a') || flags.has('A') || !name.startsWith('.')));
    const title = flags.has('R') || found.length + missing.length > 1 ? `${path}:\n` : '';
    const inner = flags.has('R') ? shown.filter(isOpened) : [];
    return [
      title + shown.map(lineOf).join(''),
      ...inner.flatMap(([name, entry]) => blocksOf([`${path.replace(/\/$/, '')}/${name}`, entry])),
    ];
  };
  const files = sorted(found)
    .filter((one) => !isOpened(one))
    .map(lineOf)
    .join('');
  process.write(
    [files, ...sorted(found).filter(isOpened).flatMap(blocksOf)].filter((block) => block !== '').join('\n'),
  );
  const [firstMissing] = missing;
  if (firstMissing === undefined) return 0;
  const hint =
    missingOnDisk(process, firstMissing) ??
    `The brokers store their logs in ${process.host.view().brokers[0]?.logDirs.join(' and ')}.`;
  throw new FileError(`ls: cannot access '${missing.join("', '")}': No such file or directory. ${hint}`);
}

function sizeOf({ bytes }: Entry): number {
  return bytes?.length ?? FOLDER_BYTES;
}

/** Formats a size as the option `-h` does, such as `1.5M`. */
export function shortSize(bytes: number): string {
  if (bytes < 1024) return String(bytes);
  const power = Math.min(3, Math.floor(Math.log2(bytes) / 10));
  const size = bytes / 1024 ** power;
  return `${size < 10 ? (Math.ceil(size * 10) / 10).toFixed(1) : Math.ceil(size)}${' KMG'.charAt(power)}`;
}
