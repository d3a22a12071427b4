import type { ExitStatus } from '../output.ts';
import { limitLength, resolvePath } from './files.ts';
import { ShellError, type Process, type Program } from './process.ts';
import { HOME, type ShellState } from './shell-state.ts';

const OPTIONS: Readonly<Record<string, string>> = { e: 'errexit', u: 'nounset', x: 'xtrace', a: 'allexport' };

/** The commands that read or change the shell's own state. */
export const BUILTINS: Readonly<Record<string, Program>> = {
  export: exportVariables,
  unset,
  set,
  cd,
  mkdir,
  pwd,
  exit,
  logout: exit,
  true: () => 0,
  ':': () => 0,
  false: () => 1,
};

/** Applies `NAME=value`. A bare name keeps its value. */
export function assign(state: ShellState, text: string, visibility: 'export' | 'keep'): void {
  const [, name, value] = /^([a-z_]\w*)(?:=(.*))?$/is.exec(text) ?? [];
  if (name === undefined) throw new ShellError(`${text}: bad variable name`);
  limitLength(name, text.length);
  if (value !== undefined) state.variables.set(name, value);
  if (visibility === 'export' || state.options.has('allexport')) state.exported.add(name);
}

function exportVariables(process: Process): ExitStatus {
  const { args, state } = process;
  if (args.some((word) => word !== '-p')) for (const text of args) assign(state, text, 'export');
  else
    for (const [name, value] of state.variables)
      if (state.exported.has(name)) process.out(`export ${name}='${value.replaceAll("'", `'"'"'`)}'`);
  return 0;
}

function unset({ args, state }: Process): ExitStatus {
  for (const name of args) {
    state.variables.delete(name);
    state.exported.delete(name);
  }
  return 0;
}

function set({ args, state }: Process): ExitStatus {
  const words = args.values();
  for (const word of words)
    for (const letter of /^[-+]./.test(word) ? word.slice(1) : '?') {
      const option = (letter === 'o' ? words.next().value : OPTIONS[letter]) ?? '';
      if (![...Object.values(OPTIONS), 'pipefail'].includes(option))
        throw new ShellError(`set ${args.join(' ')} is not supported, only -a, -e, -u, -x and -o pipefail`);
      state.options[word.startsWith('-') ? 'add' : 'delete'](option);
    }
  return 0;
}

/** Changes to any folder, because a tutorial may have installed Kafka anywhere. */
function cd({ args: [path = HOME], state }: Process): ExitStatus {
  const folder = resolvePath(state.folder, path === '-' ? (state.variables.get('OLDPWD') ?? '.') : path);
  state.variables.set('OLDPWD', state.folder).set('PWD', folder);
  state.folder = folder;
  return 0;
}

/** Only checks its arguments, because every folder can be entered and written to. */
function mkdir({ args }: Process): ExitStatus {
  if (args.every((word) => word.startsWith('-'))) throw new ShellError('mkdir: a folder is missing');
  return 0;
}

function pwd(process: Process): ExitStatus {
  process.out(process.state.folder);
  return 0;
}

/** Ends the shell. Any status above 2 becomes 2. */
function exit({ args: [status], state }: Process): ExitStatus {
  state.hasExited = true;
  return status === undefined ? state.worstStatus : status === '0' ? 0 : status === '1' ? 1 : 2;
}
