import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TimedCommand } from '../../engine/world/scenario.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { GivenRun } from './messages.ts';

/** Returns all commands of a run request in time order. */
export function commandsOf({ script, scenario, commands }: GivenRun): SharedCommand[] {
  return [...(script === 'played' ? scenario.commands.map(sharedOf) : []), ...commands].sort((a, b) => a.atUs - b.atUs);
}

/** Returns the commands that are replayed to reach the opening time. */
export function commandsUpToMoment(given: GivenRun): SharedCommand[] {
  return commandsOf(given).filter(({ atUs }) => atUs <= given.momentUs);
}

/**
 * Returns the commands that a run issues automatically: the scenario's own, even if a link repeats them, and a link's
 * commands after its opening time.
 */
export function scriptOf(given: GivenRun): SharedCommand[] {
  const own = given.scenario.commands.map(sharedOf);
  return commandsOf(given).filter((one) => one.atUs > given.momentUs || isAmong(own, one));
}

interface Played {
  readonly edgeUs: InstantUs;
  readonly scriptFromUs: InstantUs;
  readonly commands: readonly SharedCommand[];
}

/**
 * Returns the scripted commands that are still pending in a branch. A command due exactly at the head may already have
 * been issued.
 */
export function stillToCome(
  script: readonly SharedCommand[],
  { edgeUs, scriptFromUs, commands }: Played,
): SharedCommand[] {
  return script.filter(
    (one) => one.atUs > scriptFromUs && (one.atUs > edgeUs || (one.atUs === edgeUs && !isAmong(commands, one))),
  );
}

export function isAmong(commands: readonly SharedCommand[], { atUs, command }: SharedCommand): boolean {
  return commands.some((one) => one.atUs === atUs && JSON.stringify(one.command) === JSON.stringify(command));
}

export function sharedOf({ atMs, command }: TimedCommand): SharedCommand {
  return { atUs: Math.round(atMs * 1000), command };
}
