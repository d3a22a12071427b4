import type { Command } from '../../engine/world/command.ts';
import { parseCommand } from '../../scenario/format/parse-command.ts';
import type { ExitStatus } from '../output.ts';
import type { ShellHost } from './host.ts';
import { commandWarnings } from '../../scenario/config-warnings.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import type { ShellState } from './shell-state.ts';

/** What all sessions of a terminal share. */
export interface ShellEnvironment {
  readonly host: ShellHost;
  /** The files written with `>`, by absolute path. They exist only in memory. */
  readonly files: Map<string, string>;
  /** The names of the clients that running commands have added or are about to add. */
  readonly clientNames: Set<string>;
  /** The virtual time at which a tool last changed the cluster, and by which every broker should have applied it. */
  readonly lastChange: { atUs: number; appliedUs: number };
  /** The virtual time at which a tool's producer last finished. */
  readonly lastWrite: { atUs: number };
}

export function newEnvironment(host: ShellHost): ShellEnvironment {
  return {
    host,
    files: new Map(),
    clientNames: new Set(),
    lastChange: { atUs: 0, appliedUs: 0 },
    lastWrite: { atUs: 0 },
  };
}

/** One running command of a pipeline. */
export interface Process extends ShellEnvironment {
  readonly name: string;
  readonly args: readonly string[];
  readonly state: ShellState;
  /** Aborted by Ctrl-C, and when the next command of the pipeline has ended. */
  readonly signal: AbortSignal;
  /** Whether standard input is the keyboard, and not a pipe or a file. */
  readonly readsTerminal: boolean;
  /** Returns the next line of standard input, or null at its end. */
  read(): Promise<string | null>;
  /** Returns the next line with its line break, which the last one may lack. */
  readRaw(): Promise<string | null>;
  /** Writes to standard output without adding a line break. */
  write(text: string): void;
  /** Shows a remark of the shell itself, which no redirection hides. */
  note(line: string): void;
  out(line: string): void;
  err(line: string): void;
  /** Reports how many records the command has sent or received. */
  countRecords(count: number): void;
}

export type Program = (process: Process) => Promise<ExitStatus> | ExitStatus;

/** Input that the shell does not run. The message names the cause. */
export class ShellError extends Error {}

/** A missing file. A redirection of standard error applies to it, unlike to other rejections. */
export class FileError extends ShellError {}

/** Unwinds a command whose signal was aborted. */
export class Interrupted extends Error {}

/** Waits until some virtual time has passed. Throws `Interrupted` if the command is interrupted. */
export async function advance({ host, signal }: Process): Promise<void> {
  if (!signal.aborted) await host.advance(signal);
  if (signal.aborted) throw new Interrupted();
}

/** Validates and issues a command, and returns its id. Throws `ShellError` if it is rejected. */
export async function issue(process: Process, command: Command): Promise<number> {
  const { host, name } = process;
  const parsed = parseCommand(command);
  if (!parsed.ok) throw new ShellError(`${name}: ${parsed.path} ${parsed.reason}`);
  const outcome = await host.issue(command, [name, ...process.args].join(' '));
  if (!outcome.ok) throw new ShellError(`${name}: ${outcome.reason}`);
  for (const { en } of commandWarnings(command, releaseOfMode(host.view().run.mode))) process.err(en);
  return outcome.commandId;
}
