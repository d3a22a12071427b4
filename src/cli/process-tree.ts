import { setTimeout as sleep } from 'node:timers/promises';
import { listProcesses, type ProcessRow } from './process-table.ts';

export interface TreeIdentity {
  /** The pid of the command's shell. */
  readonly root: number;
  /** The process group that the command starts in. It is the command's own if it equals `root`. */
  readonly group: number;
  /** A text in the command's environment. In a shared group, it identifies the processes whose parent has ended. */
  readonly marker: string;
}

/** The environment variable that holds a command's marker. */
export const MARKER_VARIABLE = 'HIGHWATER_COMMAND_ID';
const POLL_MS = 50;

/** The processes of a shell command on a POSIX system. A daemon that has left both its parent and its group is not one. */
export class ProcessTree {
  private readonly identity: TreeIdentity;
  private readonly log: (line: string) => void;
  /** The start times of the processes seen so far, by pid. They stay in the tree when their parent ends. */
  private readonly seen = new Map<number, string>();
  /** The processes that this user may not signal, which are not waited for. */
  private readonly forbidden = new Set<number>();
  private isKilled = false;

  constructor(identity: TreeIdentity, log: (line: string) => void) {
    this.identity = identity;
    this.log = log;
  }

  /** Returns the processes that are still running. */
  members(): ProcessRow[] {
    const { root, group, marker } = this.identity;
    const all = listProcesses();
    const isKnown = (row: ProcessRow): boolean =>
      row.pid === root ||
      row.group === root ||
      this.seen.get(row.pid) === row.started ||
      (row.group === group && row.hasInEnvironment(marker));
    const members = new Set(all.filter(isKnown));
    for (const { pid, started } of members) {
      this.seen.set(pid, started);
      for (const row of all) if (row.parent === pid) members.add(row);
    }
    return [...members].filter(({ pid }) => !this.forbidden.has(pid));
  }

  /** Signals each process once. A shell does not pass a signal on to the program that it waits for. */
  signal(name: NodeJS.Signals): void {
    const { root, group } = this.identity;
    this.isKilled ||= name === 'SIGKILL';
    const members = this.members();
    // A signal to a group also reaches a process that is being forked. SIGKILL is repeated instead.
    const signalsGroup = group === root && name !== 'SIGKILL';
    if (signalsGroup) this.send(-group, name);
    for (const row of members) if (!signalsGroup || row.group !== group) this.send(row.pid, name);
  }

  /** Signals the processes that a signal to the command's group has not reached. */
  signalOutsideGroup(name: NodeJS.Signals): void {
    for (const { pid, group } of this.members()) if (group !== this.identity.group) this.send(pid, name);
  }

  /** Resolves once every process has ended. */
  async ended(): Promise<void> {
    while (this.members().length > 0) {
      if (this.isKilled) this.signal('SIGKILL');
      await sleep(POLL_MS);
    }
  }

  private send(pid: number, name: NodeJS.Signals): void {
    try {
      process.kill(pid, name);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // ESRCH means that the process has already ended.
      if (code === 'ESRCH') return;
      this.forbidden.add(pid);
      this.log(`cannot send ${name} to process ${Math.abs(pid)}: ${code}`);
    }
  }
}
