import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Command } from '../../engine/world/command.ts';
import type { BranchId } from '../api/time.ts';
import type { BranchState } from './branches.ts';
import type { LiveRun } from './open-run.ts';

type Outcome = { readonly ok: true } | { readonly ok: false; readonly reason: string };

/** Forks the open branch at `atUs` and switches to the fork. Fails if the `trial` command would be rejected there. */
export async function beginBranch(run: LiveRun, atUs: InstantUs, trial: Command | null): Promise<Outcome> {
  saveHead(run);
  return begin(run, run.branches.forkAt(atUs), trial);
}

/** Switches to the head of an existing branch. */
export async function openBranch(run: LiveRun, id: BranchId): Promise<Outcome> {
  const { branches } = run;
  if (id === branches.open.id || !branches.has(id)) return { ok: false, reason: 'That branch does not exist.' };
  saveHead(run);
  const outcome = await goTo(run, branches.line(id), { isNew: false, trial: null });
  if (outcome.ok) branches.goTo(id);
  return outcome;
}

/** Forks just before the user's last command. Scripted commands after that time become pending again. */
export async function undo(run: LiveRun): Promise<Outcome> {
  const { branches } = run;
  const last = branches.lastUserCommand();
  if (last === null) return { ok: false, reason: 'There is nothing to undo.' };
  const from = branches.open.id;
  saveHead(run);
  const branch = branches.forkWithScriptAt(last.atUs);
  const outcome = await begin(run, branch, null);
  if (outcome.ok) branches.pushUndo({ from, made: branch.id });
  return outcome;
}

/** Returns to where the last `undo` was called. */
export async function redo(run: LiveRun): Promise<Outcome> {
  const { branches } = run;
  const undone = branches.redo();
  if (undone === null) return { ok: false, reason: 'There is nothing to redo.' };
  const { from, made } = undone;
  const outcome = await openBranch(run, from);
  // Delete the branch that undo created if it was never used.
  if (outcome.ok && made !== null && branches.isUntouched(made)) await deleteBranch(run, made);
  return outcome;
}

/** Deletes a branch and its descendants, except for the open branch and its ancestors. */
export async function deleteBranch(run: LiveRun, id: BranchId): Promise<void> {
  const ids = run.branches.has(id) ? run.branches.subtree(id) : [];
  run.branches.remove(ids);
  for (const one of ids) run.conductor.dropBranch(one);
  await run.persistence.forget(ids);
}

export async function renameBranch(run: LiveRun, id: BranchId, name: string): Promise<void> {
  if (!run.branches.has(id)) return;
  run.branches.line(id).name = name;
  await run.persistence.rename(id, name);
}

/** Shows another branch beside the open one. Null ends the comparison. */
export function compare({ branches, conductor }: LiveRun, id: BranchId | null): void {
  if (id === null || !branches.has(id) || id === branches.open.id) return conductor.compare(null);
  const { commands, headUs, pending } = branches.line(id);
  conductor.compare({ line: id, commands, atUs: headUs, upcoming: pending });
}

function saveHead({ branches, conductor }: LiveRun): void {
  branches.open.headUs = conductor.nowUs;
}

async function begin(run: LiveRun, branch: BranchState, trial: Command | null): Promise<Outcome> {
  const outcome = await goTo(run, branch, { isNew: true, trial });
  if (outcome.ok) run.branches.begin(branch);
  return outcome;
}

async function goTo(
  { conductor, persistence }: LiveRun,
  branch: BranchState,
  { isNew, trial }: { readonly isNew: boolean; readonly trial: Command | null },
): Promise<Outcome> {
  const { storage } = persistence;
  const wanted = { line: branch.id, commands: branch.commands, atUs: branch.headUs, trial };
  const outcome = await conductor
    .goTo(wanted, () => persistence.switchToBranch(branch, isNew))
    .catch((error: unknown): Outcome => {
      if (persistence.storage === storage) throw error;
      // Only storage failed, so the run continues on the new branch in memory.
      return { ok: true };
    });
  if (outcome.ok) await persistence.arrived();
  return outcome;
}
