import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import type { SharedCommand, SharedRun } from './shared-run.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';

const AFTERWARDS_MS = 10_000;

/** Returns all commands of a run in time order, including the scenario's unless they were replaced. */
export function commandsOfRun({ scenario, script, commands }: SharedRun): readonly SharedCommand[] {
  const own =
    script === 'played'
      ? scenario.commands.map(({ atMs, command }) => ({ atUs: Math.round(atMs * 1000), command }))
      : [];
  return [...own, ...commands].sort((a, b) => a.atUs - b.atUs);
}

/**
 * Converts a run to a scenario with the same trace. The claims and captions are kept only if the commands and seed are unchanged.
 */
export function scenarioOfRun(run: SharedRun): Scenario {
  const { title = '', note = '' } = run.intro ?? {};
  return {
    ...withCommandsOfRun(run),
    ...(title === '' ? {} : { title: inOneLanguage(title) }),
    ...(note === '' ? {} : { text: inOneLanguage(note) }),
  };
}

function withCommandsOfRun(run: SharedRun): Scenario {
  const { scenario, seed, momentUs } = run;
  const commands = commandsOfRun(run).map(({ atUs, command }): TimedCommand => ({ atMs: atUs / 1000, command }));
  if (seed === scenario.seed && JSON.stringify(commands) === JSON.stringify(scenario.commands)) return scenario;
  const { captions: _, ...rest } = scenario;
  const { name, title } = scenario;
  return {
    ...rest,
    name: name.endsWith('-run') ? name : `${name.slice(0, 56).replace(/-$/, '')}-run`,
    title: name.endsWith('-run') ? title : { en: `${title.en} (recorded run)`, ko: `${title.ko} (실행 기록)` },
    seed,
    commands,
    claims: [],
    untilMs: Math.ceil(Math.max(momentUs / 1000, commands.at(-1)?.atMs ?? 0)) + AFTERWARDS_MS,
  };
}

/** Formats a scenario as indented JSON for a file. */
export function scenarioText(scenario: Scenario): string {
  return `${JSON.stringify(scenario, null, 2)}\n`;
}
