import type { InstantUs } from '../../engine/kernel/units.ts';
import { commandsOfRun } from './exported-scenario.ts';
import { builtInScenario } from '../built-in/built-in-scenarios.ts';
import type { SharedRun } from './shared-run.ts';
import { commandText } from './write-command.ts';

/** What a link carries, for whoever is about to send it. */
export interface LinkContents {
  readonly isBuiltIn: boolean;
  /** How many commands were given up to the moment. */
  readonly given: number;
  /** How many come after the moment, those of the scenario's script among them. */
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
