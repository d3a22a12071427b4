import type { ApplicationSpec } from '../client/application/application-spec.ts';
import { isExecutable } from '../client/application/statements.ts';
import { DATABASE_HOST } from '../client/database/database-state.ts';
import type { ProcessSpec } from '../machine/process-kinds.ts';
import type { Runner } from '../machine/runner.ts';
import { compiles } from './application-fields.ts';
import type { CommandFor } from './command.ts';
import { runnerOf, type World } from './world-state.ts';

export function isDatabase(runner: Runner | undefined): boolean {
  return runner?.environment.spec.process.kind === 'database';
}

/** Returns why an application cannot run in this cluster, or null. */
export function checkApplication(world: World, spec: ApplicationSpec): string | null {
  if (!isDatabase(runnerOf(world, DATABASE_HOST))) return 'An application needs a cluster with a "database".';
  const error = compiles(spec);
  return error === null ? null : `The program does not compile: ${error.reason}.`;
}

export function checkCrashLine(
  program: ProcessSpec | null,
  { client, line }: CommandFor<'application'>,
): string | null {
  if (program?.kind !== 'application') return `There is no application named ${client}.`;
  if (line === null) return null;
  const name = program.config.spec.program[line - 1];
  if (name === undefined) return `The program of ${client} has no line ${line}.`;
  return isExecutable(name) ? null : `Line ${line} only closes a block, so it never runs.`;
}
