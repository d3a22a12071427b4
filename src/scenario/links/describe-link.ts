import type { InstantUs } from '../../engine/kernel/units.ts';
import { commandsOfRun } from './exported-scenario.ts';
import { builtInScenario } from '../built-in/built-in-scenarios.ts';
import type { SharedRun } from './shared-run.ts';
import { commandText } from './write-command.ts';

/** A summary of a link's content for the share dialog. */
export interface LinkContents {
  readonly isBuiltIn: boolean;
  /** The number of commands up to the link's time. */
  readonly given: number;
  /** The number of later commands, including scripted ones. */
  readonly toCome: number;
  readonly last: { readonly atUs: InstantUs; readonly text: string } | null;
}

export function contentsOf(run: SharedRun): LinkContents {
  const commands = commandsOfRun(run);
  const given = commands.filter((one) => one.atUs <= run.momentUs);
  const last = given.at(-1);
  return {
    isBuiltIn: builtInScenario(run.scenario.name)?.title.en === run.scenario.title.en,
    given: given.length,
    toCome: commands.length - given.length,
    last: last === undefined ? null : { atUs: last.atUs, text: commandText(last.command) },
  };
}
