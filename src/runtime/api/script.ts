import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TimedCommand } from '../../engine/world/scenario.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { GivenRun } from './messages.ts';

/** Every command that a run is opened with, in order of time. */
export function commandsOf({ script, scenario, commands }: GivenRun): SharedCommand[] {
  return [...(script === 'played' ? scenario.commands.map(sharedOf) : []), ...commands].sort((a, b) => a.atUs - b.atUs);
}

/** Those that are replayed to come to its moment. */
export function commandsUpToMoment(given: GivenRun): SharedCommand[] {
  return commandsOf(given).filter(({ atUs }) => atUs <= given.momentUs);
}

/** What a run does by itself: the scenario's commands, also where a link spells them out, and whatever a link has for after its moment. */
export function scriptOf(given: GivenRun): SharedCommand[] {
  const own = given.scenario.commands.map(sharedOf);
  return commandsOf(given).filter((one) => one.atUs > given.momentUs || isAmong(own, one));
}

interface Played {
  readonly edgeUs: InstantUs;
  readonly scriptFromUs: InstantUs;
  readonly commands: readonly SharedCommand[];
}

/** What a script has yet to do in a branch. What is due at the very edge may have been given or not. */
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
