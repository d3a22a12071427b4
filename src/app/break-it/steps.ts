import type { Command } from '../../engine/world/command.ts';
import type { Counterexample } from '../../simulation/counterexample.ts';

/** Returns a counterexample's commands after the set-up. Commands at the same time form one step. */
export function stepsOf({
  scenario,
  firstStep,
}: Counterexample): readonly { readonly atMs: number; readonly commands: readonly Command[] }[] {
  const timed = scenario.commands.slice(firstStep);
  return [...new Set(timed.map(({ atMs }) => atMs))].map((atMs) => ({
    atMs,
    commands: timed.filter((one) => one.atMs === atMs).map(({ command }) => command),
  }));
}
