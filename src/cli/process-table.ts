import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

export interface ProcessRow {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  /** The start time, which distinguishes the process from a later one with the same pid. */
  readonly started: string;
  /** Returns whether the environment that the process started with contains a text. */
  readonly hasInEnvironment: (text: string) => boolean;
}

/** Lists the processes of a POSIX system, without zombies. Linux is read directly, because small containers have no `ps`. */
export function listProcesses(): ProcessRow[] {
  return process.platform === 'linux' ? listFromProc() : listFromPs();
}

function listFromProc(): ProcessRow[] {
  return readdirSync('/proc').flatMap((pid) => {
    const stat = /^\d+$/.test(pid) ? readProcFile(`${pid}/stat`) : '';
    // These are the fields of proc_pid_stat(5) after the program's name, which may contain any character.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const { 0: state, 1: parent, 2: group, 17: threadCount, 19: started } = fields;
    if (started === undefined || (state === 'Z' && threadCount === '1')) return [];
    const hasInEnvironment = (text: string): boolean => readProcFile(`${pid}/environ`).includes(text);
    return { pid: Number(pid), parent: Number(parent), group: Number(group), started, hasInEnvironment };
  });
}

/** Returns a file of /proc, or an empty text if its process has ended or belongs to another user. */
function readProcFile(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'latin1');
  } catch (error) {
    if (['ENOENT', 'ESRCH', 'EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) return '';
    throw error;
  }
}

function listFromPs(): ProcessRow[] {
  const columns = ['pid', 'ppid', 'pgid', 'stat', 'lstart', 'command'].flatMap((name) => ['-o', `${name}=`]);
  const withEnvironment = process.platform === 'darwin' ? '-E' : '-e';
  const table = execFileSync('ps', ['-A', '-ww', withEnvironment, ...columns], {
    encoding: 'latin1',
    env: { ...process.env, LC_ALL: 'C' },
    maxBuffer: Infinity,
  });
  const rows = table.matchAll(/^ *(\d+) +(\d+) +(\d+) +[^Z ]\S* +(.{24})(.*)$/gm);
  return Array.from(rows, ([, pid, parent, group, started = '', command = '']) => ({
    pid: Number(pid),
    parent: Number(parent),
    group: Number(group),
    started,
    hasInEnvironment: (text) => command.includes(text),
  }));
}
