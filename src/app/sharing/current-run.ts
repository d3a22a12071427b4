import { openingTimeOf } from '../../scenario/built-in/opening-time.ts';
import { commandsOfRun } from '../../scenario/links/exported-scenario.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { PlaygroundStore } from '../store/playground-store.ts';
import { branchOf, toSharedUiState } from './shared-ui-state.ts';
import { validateFork, type SharedRun, type RunIntro } from '../../scenario/links/shared-run.ts';

const TIMELESS_UI_STATE = new Set([
  'language',
  'partition',
  'view',
  'stage',
  'details',
  'broker',
  'producer',
  'codecs',
  'topics',
  'group',
  'flow',
]);

/** Returns the run up to the displayed time, with its branch and UI state, for a link. */
export async function requestCurrentRun({
  session,
  store,
}: {
  readonly session: Session;
  readonly store: PlaygroundStore;
}): Promise<SharedRun> {
  const look = toSharedUiState(store.getState());
  const run = await session.requestRun();
  // A run that is still opening reports its branches only just before this response.
  const branch = branchOf(store.getState().time) ?? run.branch;
  // The branch does not exist before its fork.
  return { ...omitScriptedCommands(run), look, branch: validateFork(branch, run.momentUs) === null ? branch : null };
}

/** Omits the commands if they are exactly the scenario's own. */
export function omitScriptedCommands(run: SharedRun): SharedRun {
  const own = commandsOfRun({ ...run, script: 'played', commands: [] });
  return run.script === 'replaced' && JSON.stringify(run.commands) === JSON.stringify(own)
    ? { ...run, script: 'played', commands: [] }
    : run;
}

/** Returns the same run opened at its beginning, from where its commands are issued at their original times. */
export function fromBeginning(run: SharedRun): SharedRun {
  // A selection or a question may refer to something that has not happened yet.
  const look = Object.fromEntries(Object.entries(run.look).filter(([name]) => TIMELESS_UI_STATE.has(name)));
  return { ...run, momentUs: Math.min(run.momentUs, openingTimeOf(run.scenario)), traceHash: null, branch: null, look };
}

/** Returns the run with this title and note, or with neither if both are blank. */
export function withIntro(shared: SharedRun, { title, note }: RunIntro): SharedRun {
  const { intro: _, ...run } = shared;
  const intro = { title: title.trim(), note: note.trim() };
  return intro.title === '' && intro.note === '' ? run : { ...run, intro };
}
