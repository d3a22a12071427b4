import type { InstantUs } from '../../engine/kernel/units.ts';
import {
  INITIAL_OPEN_BRANCH,
  type OpenBranch,
  type RunId,
  type RunsStore,
  type StoredBranch,
} from '../storage/runs-contract.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { parseCommand } from '../../scenario/format/parse-command.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { BranchState } from './branches.ts';
import type { RunRequest, RunChoice } from '../api/messages.ts';
import { commandsOf, commandsUpToOpening, scriptOf, pendingCommands } from '../api/script.ts';
import {
  loadRecentRuns,
  openBranchOf,
  storedScript,
  headOf,
  evictUnchangedRuns,
  loadIntactRun,
} from './recent-runs.ts';

/** The initial state of a run, either resumed from storage or taken from a request. */
export interface Plan {
  readonly request: RunRequest;
  /** The commands that the run issues automatically. */
  readonly script: readonly SharedCommand[];
  /** The commands of the branch to open. */
  readonly commands: readonly SharedCommand[];
  readonly atUs: InstantUs;
  /** All branches. The open one gets its commands from the replay. */
  readonly branches: readonly BranchState[];
  readonly open: OpenBranch;
  /** Null for a new run. */
  readonly runId: RunId | null;
  /** The number of commands that are already in the journal. */
  readonly journalled: number;
  readonly startsPaused: boolean;
  /** The past time that the previous page displayed, if any. */
  readonly viewedUs: InstantUs | null;
  /** What the user must know about a stored run. */
  readonly warning: 'other-engine' | 'past-limit' | null;
}

/** Plans a run. A stored run is replayed to its latest time like a link, so a reload has no effect on the cluster. */
export async function planOf(choice: RunChoice, store: RunsStore | null): Promise<Plan> {
  if (choice.kind === 'given') return planOfRequest(choice);
  if (store === null) return planOfRequest(choice.otherwise);
  const stored =
    choice.runId === undefined ? ((await loadRecentRuns(store))[0] ?? null) : await loadIntactRun(store, choice.runId);
  if (stored === null) return planOfRequest(choice.otherwise);
  const { id, scenario, seed, engineVersion, intro } = stored.run;
  await store.updateRun(id, { openedAtMs: Date.now(), engineVersion: ENGINE_VERSION });
  const branch = openBranchOf(stored);
  const script = storedScript(stored);
  const atUs = headOf(branch);
  // Earlier releases did not apply the limits of files and links to forms.
  const isPastLimit = branch.commands.some(({ command }) => !parseCommand(command).ok);
  return {
    request: {
      scenario,
      seed,
      script: 'played',
      commands: [],
      momentUs: atUs,
      traceHash: null,
      branch: null,
      ...(intro === undefined ? {} : { intro }),
    },
    script,
    atUs,
    runId: id,
    journalled: branch.commands.length,
    commands: branch.commands,
    // The machines get new disks, because the Workers of the previous page may still have the old ones open.
    open: { branch: branch.branch, disks: stored.open.disks + 1 },
    branches: stored.branches.map((each) => restoreBranch(each, script, headOf(each))),
    startsPaused: isPastLimit || choice.startsPaused === true || branch.mark?.isPaused === true,
    viewedUs: branch.mark?.viewedUs ?? null,
    warning: isPastLimit ? 'past-limit' : engineVersion === ENGINE_VERSION ? null : 'other-engine',
  };
}

function restoreBranch(
  { branch, parent, forkUs, name, scriptFromUs, commands, commandCount }: StoredBranch,
  script: readonly SharedCommand[],
  headUs: InstantUs,
): BranchState {
  const pending = pendingCommands(script, { headUs, scriptFromUs, commands });
  return {
    id: branch,
    parent,
    forkUs,
    name,
    headUs,
    commands: commands.slice(),
    sharedCount: commandCount,
    pending,
    scriptFromUs,
  };
}

function planOfRequest(request: RunRequest): Plan {
  return {
    request,
    script: scriptOf(request),
    commands: commandsUpToOpening(request),
    branches: [
      {
        id: 0,
        parent: null,
        forkUs: 0,
        name: '',
        headUs: request.momentUs,
        commands: [],
        sharedCount: 0,
        pending: commandsOf(request).filter((one) => one.atUs > request.momentUs),
        scriptFromUs: 0,
      },
    ],
    open: INITIAL_OPEN_BRANCH,
    atUs: request.momentUs,
    runId: null,
    journalled: 0,
    // Lessons and links to an exact time open paused.
    startsPaused: request.traceHash !== null || request.startsPaused === true,
    viewedUs: null,
    warning: null,
  };
}

/** Stores a new run and returns its id. */
export async function newRun(store: RunsStore, request: RunRequest): Promise<RunId> {
  const { seed, scenario, intro, isUserMade = false } = request;
  const { id } = await store.createRun({
    engineVersion: ENGINE_VERSION,
    seed,
    scenario,
    script: scriptOf(request),
    openedAtMs: Date.now(),
    isUserMade,
    ...(intro === undefined ? {} : { intro }),
  });
  await evictUnchangedRuns(store);
  return id;
}
