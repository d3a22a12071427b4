import type { RunsStore, StoredRun, RunId, StoredBranch } from '../storage/runs-contract.ts';
import type { RecentRunsAction, RecentRun } from '../api/recent-runs.ts';
import { pendingCommands, includesCommand, toSharedCommand } from '../api/script.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { StorageError } from '../storage/contract.ts';

/** The number of runs that are kept although the user did not change them. Changed runs are never evicted. */
export const MAX_UNCHANGED_RUNS = 20;

/** Loads all stored runs, the most recently opened first. */
export async function loadRecentRuns(store: RunsStore): Promise<readonly StoredRun[]> {
  const records = (await store.listRuns()).toSorted((a, b) => (b.openedAtMs ?? 0) - (a.openedAtMs ?? 0) || b.id - a.id);
  return (await Promise.all(records.map(({ id }) => loadIntactRun(store, id)))).filter((stored) => stored !== null);
}

/** Returns null if the run was deleted or its rows are corrupt. A corrupt run stays in storage. */
export async function loadIntactRun(store: RunsStore, id: RunId): Promise<StoredRun | null> {
  try {
    return await store.loadRun(id);
  } catch (error) {
    if (error instanceof StorageError && error.problem.kind === 'corrupt') return null;
    throw error;
  }
}

/** Deletes the oldest runs that the user has not created, named or changed. */
export async function evictUnchangedRuns(store: RunsStore): Promise<void> {
  if ((await store.listRuns()).length <= MAX_UNCHANGED_RUNS) return;
  const unchanged = (await loadRecentRuns(store)).filter(isUnchanged);
  for (const { run } of unchanged.slice(MAX_UNCHANGED_RUNS)) await store.deleteRun(run.id);
}

function isUnchanged(stored: StoredRun): boolean {
  // An older release did not record who made a run, so its runs are kept.
  const { name = '', isUserMade = true } = stored.run;
  return name === '' && !isUserMade && stored.branches.length === 1 && userCommandCount(stored) === 0;
}

/** Performs an action and returns the resulting list. The open run cannot be deleted. */
export async function serveRecentRuns(
  store: RunsStore,
  openId: RunId | null,
  action: RecentRunsAction,
): Promise<readonly RecentRun[]> {
  if (action.type === 'rename') await store.updateRun(action.id, { name: action.name });
  if (action.type === 'delete' && action.id !== openId) await store.deleteRun(action.id);
  return (await loadRecentRuns(store)).map((stored) => {
    const { id, name = '', openedAtMs = null, scenario, seed, engineVersion, intro } = stored.run;
    const branch = openBranchOf(stored);
    const momentUs = headOf(branch);
    const pending = pendingCommands(storedScript(stored), { ...branch, headUs: momentUs });
    const commands = [...branch.commands.map(({ atUs, command }) => ({ atUs, command })), ...pending];
    return {
      id,
      name,
      openedAtMs,
      commandCount: userCommandCount(stored),
      branchCount: stored.branches.length,
      isOpen: id === openId,
      run: {
        scenario,
        seed,
        script: 'replaced',
        commands,
        momentUs,
        engineVersion,
        traceHash: null,
        branch: null,
        look: {},
        ...(intro === undefined ? {} : { intro }),
      },
    };
  });
}

function userCommandCount(stored: StoredRun): number {
  const script = storedScript(stored);
  return openBranchOf(stored).commands.filter((issued) => !includesCommand(script, issued)).length;
}

export function storedScript({ run }: StoredRun): readonly SharedCommand[] {
  return run.script ?? run.scenario.commands.map(toSharedCommand);
}

export function openBranchOf({ branches, open }: StoredRun): StoredBranch {
  return required(branches.find(({ branch }) => branch === open.branch) ?? branches[0], 'a branch of the stored run');
}

/** Returns the latest time that a branch is known to have reached. */
export function headOf({ mark, commands, forkUs }: StoredBranch): InstantUs {
  return Math.max(forkUs, mark?.atUs ?? 0, commands.at(-1)?.atUs ?? 0);
}
