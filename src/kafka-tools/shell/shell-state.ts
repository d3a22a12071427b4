import type { ExitStatus } from '../output.ts';

export const HOME = '/lab';

/** What a shell remembers between commands. */
export interface ShellState {
  readonly variables: Map<string, string>;
  readonly exported: Set<string>;
  /** The options of `set` that are on, such as `errexit`. */
  readonly options: Set<string>;
  /** The container, pod or host in which the shell was opened, or null. */
  readonly container: string | null;
  /** Whether `container` was entered with `ssh`. Unlike a container, a host keeps running when its server stops. */
  readonly isHost: boolean;
  folder: string;
  /** The value of `$?`. */
  status: ExitStatus;
  /** The highest status of the commands in the last pipeline. */
  worstStatus: ExitStatus;
  hasExited: boolean;
}

export function newShellState(): ShellState {
  return {
    variables: new Map([
      ['HOME', HOME],
      ['PWD', HOME],
      ['USER', 'user'],
    ]),
    exported: new Set(['HOME', 'PWD', 'USER']),
    options: new Set(),
    container: null,
    isHost: false,
    folder: HOME,
    status: 0,
    worstStatus: 0,
    hasExited: false,
  };
}

/** Returns the state of a shell that this one starts, which inherits only the exported variables. */
export function childState({ variables, exported, folder, container, isHost }: ShellState): ShellState {
  return {
    ...newShellState(),
    folder,
    container,
    isHost,
    exported: new Set(exported),
    variables: new Map([...variables].filter(([name]) => exported.has(name))),
  };
}
