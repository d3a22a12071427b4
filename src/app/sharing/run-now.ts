import { commandsOfRun } from '../../scenario/links/exported-scenario.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundStore } from '../store/playground-store.ts';
import { branchOf, lookOf } from './page-look.ts';
import { forkProblem, type SharedRun } from '../../scenario/links/shared-run.ts';

/** The run up to the moment that is shown, with its branch and where the reader looks: what a link carries. */
export async function runNow({
  session,
  store,
}: {
  readonly session: Session;
  readonly store: PlaygroundStore;
}): Promise<SharedRun> {
  const state = store.getState();
  const look = lookOf(state);
  const ownBranch = branchOf(state.time);
  const run = await session.requestRun();
  const branch = ownBranch ?? run.branch;
  // Before the fork there is no branch yet.
  return { ...inShort(run), look, branch: forkProblem(branch, run.momentUs) === null ? branch : null };
}

/** Where nothing was done but what the scenario does by itself, the link need not say it. */
export function inShort(run: SharedRun): SharedRun {
  const own = commandsOfRun({ ...run, script: 'played', commands: [] });
  return run.script === 'replaced' && JSON.stringify(run.commands) === JSON.stringify(own)
    ? { ...run, script: 'played', commands: [] }
    : run;
}
