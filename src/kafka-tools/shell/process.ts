import type { Command } from '../../engine/world/command.ts';
import { parseCommand } from '../../scenario/format/parse-command.ts';
import type { ExitStatus } from '../output.ts';
import type { ShellHost } from './host.ts';
import { commandWarnings } from '../../scenario/config-warnings.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';

/** What all sessions of a terminal share. */
export interface ShellEnvironment {
  readonly host: ShellHost;
  /** The lines of the files written with `>`, by path. They exist only in memory. */
  readonly files: Map<string, readonly string[]>;
  /** The names of the clients that running commands have added or are about to add. */
  readonly clientNames: Set<string>;
  /** The virtual time at which a tool last changed the cluster, and by which every broker should have applied it. */
  readonly lastChange: { atUs: number; appliedUs: number };
}

export function newEnvironment(host: ShellHost): ShellEnvironment {
  return { host, files: new Map(), clientNames: new Set(), lastChange: { atUs: 0, appliedUs: 0 } };
}

/** One running command of a pipeline. */
export interface Process extends ShellEnvironment {
  readonly name: string;
  readonly args: readonly string[];
  /** The container or pod that `docker exec` or `kubectl exec` named, or null. */
  readonly container: string | null;
  /** Aborted by Ctrl-C, and when the next command of the pipeline has ended. */
  readonly signal: AbortSignal;
  /** Returns the next line of standard input, or null at its end. */
  read(): Promise<string | null>;
  out(line: string): void;
  err(line: string): void;
  /** Reports how many records the command has sent or received. */
  countRecords(count: number): void;
}

export type Program = (process: Process) => Promise<ExitStatus> | ExitStatus;

/** Input that the shell does not run. The message names the cause. */
export class ShellError extends Error {}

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
  const outcome = await host.issue(command);
  if (!outcome.ok) throw new ShellError(`${name}: ${outcome.reason}`);
  for (const { en } of commandWarnings(command, releaseOfMode(host.view().run.mode))) process.err(en);
  return outcome.commandId;
}

/** Returns the key of a file in `ShellEnvironment.files`. */
export function fileKey(path: string): string {
  return path.replace(/^(\.\/)+/, '');
}

export function readFile({ files }: ShellEnvironment, path: string): readonly string[] {
  const lines = files.get(fileKey(path));
  if (lines !== undefined) return lines;
  throw new ShellError(
    `${path}: No such file or directory. This shell has only the files that you write with > or a here-document.`,
  );
}
