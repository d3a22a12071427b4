import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TimedCommand } from '../../engine/world/scenario.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { RunRequest } from './messages.ts';

/** Returns all commands of a run request in time order. */
export function commandsOf({ script, scenario, commands }: RunRequest): SharedCommand[] {
  return [...(script === 'played' ? scenario.commands.map(toSharedCommand) : []), ...commands].sort(
    (a, b) => a.atUs - b.atUs,
  );
}

/** Returns the commands that are replayed to reach the opening time. */
export function commandsUpToOpening(request: RunRequest): SharedCommand[] {
  return commandsOf(request).filter(({ atUs }) => atUs <= request.momentUs);
}

/**
 * Returns the commands that a run issues automatically: the scenario's own, even if a link repeats them, and a link's
 * commands after its opening time.
 */
export function scriptOf(request: RunRequest): SharedCommand[] {
  const own = request.scenario.commands.map(toSharedCommand);
  return commandsOf(request).filter((one) => one.atUs > request.momentUs || includesCommand(own, one));
}

interface BranchProgress {
  readonly headUs: InstantUs;
  readonly scriptFromUs: InstantUs;
  readonly commands: readonly SharedCommand[];
}

/**
 * Returns the scripted commands that are still pending in a branch. A command due exactly at the head may already have
 * been issued.
 */
export function pendingCommands(
  script: readonly SharedCommand[],
  { headUs, scriptFromUs, commands }: BranchProgress,
): SharedCommand[] {
  return script.filter(
    (one) => one.atUs > scriptFromUs && (one.atUs > headUs || (one.atUs === headUs && !includesCommand(commands, one))),
  );
}

export function includesCommand(commands: readonly SharedCommand[], { atUs, command }: SharedCommand): boolean {
  return commands.some((one) => one.atUs === atUs && JSON.stringify(one.command) === JSON.stringify(command));
}

export function toSharedCommand({ atMs, command }: TimedCommand): SharedCommand {
  return { atUs: Math.round(atMs * 1000), command };
}
