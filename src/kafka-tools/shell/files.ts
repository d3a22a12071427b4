import { FileError, ShellError, type Process } from './process.ts';

/** The limit on the total size of the shell's files, and on any other text that it builds. */
const MAX_CHARS = 1_000_000;

type Place = Pick<Process, 'files' | 'state'>;

/** Returns a path without `.` and `..`. It starts at the root, or at a machine's prefix such as `b1:`. */
export function resolvePath(folder: string, path: string): string {
  const [, machine = '', rest = ''] =
    /^([\w.-]+:)?(.*)$/s.exec(/^(\/|[\w.-]+:)/.test(path) ? path : `${folder}/${path}`) ?? [];
  const names: string[] = [];
  for (const name of rest.split('/'))
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  return `${machine}/${names.join('/')}`;
}

export function readFile({ files, state }: Place, path: string): string {
  const text = path === '/dev/null' ? '' : files.get(resolvePath(state.folder, path));
  if (text !== undefined) return text;
  throw new FileError(`${path}: No such file or directory. Write the file first, with > or a here-document.`);
}

/** Opens a file for writing, and returns a function that appends text to it. */
export function openFile({ files, state }: Place, path: string, mode: 'truncate' | 'append'): (text: string) => void {
  if (path === '/dev/null') return () => undefined;
  if (path === '') throw new ShellError('the name of the file to write is empty');
  const key = resolvePath(state.folder, path);
  if (mode === 'truncate' || !files.has(key)) files.set(key, '');
  return (text) => {
    if ([...files.values()].reduce((sum, file) => sum + file.length, text.length) > MAX_CHARS)
      throw new ShellError(`${path}: the shell's files may hold ${MAX_CHARS} characters in total`);
    files.set(key, (files.get(key) ?? '') + text);
  };
}

/** Throws `ShellError` if a text of this length would be too long. */
export function limitLength(subject: string, length: number): void {
  if (length > MAX_CHARS) throw new ShellError(`${subject} may have at most ${MAX_CHARS} characters`);
}
