import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { includesCommand, toSharedCommand } from '../api/script.ts';
import { Branches } from './branches.ts';
import type { LiveRun } from './open-run.ts';

/**
 * Gives a draft's or an exercise's run another script on the same cluster, and moves it to `toUs`, or leaves it at its head. Only what
 * follows the first changed command is replayed. The run keeps one branch, and it must not be a stored one.
 */
export async function replaceScript(
  run: LiveRun,
  scenario: Scenario,
  toUs: InstantUs | null,
): Promise<{ readonly ok: boolean }> {
  const { conductor } = run;
  const atUs = toUs ?? conductor.nowUs;
  const script = scenario.commands.map(toSharedCommand).sort((a, b) => a.atUs - b.atUs);
  const due = script.filter((one) => one.atUs <= atUs).map((one, id) => ({ id, ...one }));
  let { id, commands } = run.branches.open;
  if (toUs !== null || due.length !== commands.length || !due.every((one) => includesCommand(commands, one))) {
    const keep = async (accepted: readonly IssuedCommand[]): Promise<void> => void (commands = accepted.slice());
    const oldIds = run.branches.status().branches.map((branch) => branch.id);
    id = Math.max(...oldIds) + 1;
    const outcome = await conductor.goTo({ line: id, commands: due, atUs, trial: null, isUnchecked: true }, keep);
    if (!outcome.ok) return outcome;
    for (const oldId of oldIds) conductor.dropBranch(oldId);
  }
  // A command shows its effect one microsecond later.
  if (commands.at(-1)?.atUs === atUs) await conductor.advanceTo(atUs + 1);
  const pending = script.slice(due.length);
  run.request = { ...run.request, scenario };
  const root = { parent: null, forkUs: 0, sharedCount: 0, scriptFromUs: 0 };
  const only = { ...run.branches.open, ...root, id, headUs: conductor.nowUs, commands, pending };
  run.branches = new Branches([only], id, script);
  return { ok: true };
}
