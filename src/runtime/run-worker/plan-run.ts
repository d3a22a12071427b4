import type { InstantUs } from '../../engine/kernel/units.ts';
import { destroyMachineDatabases } from '../storage/open-runs.ts';
import {
  INITIAL_OPEN_BRANCH,
  type OpenBranch,
  type RunId,
  type RunsStore,
  type StoredBranch,
} from '../storage/runs-contract.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { BranchState } from './branches.ts';
import type { RunRequest, RunChoice } from '../api/messages.ts';
import { commandsOf, commandsUpToOpening, scriptOf, toSharedCommand, pendingCommands } from '../api/script.ts';
import { headOf, findResumableRun } from './stored-run.ts';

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
  readonly flushSequences: Readonly<Record<string, number>> | null;
  /** Machines whose disks were evicted and must be rewritten from the replay. */
  readonly evicted: readonly string[];
  /** Set if the run replaces one saved by another engine version. */
  readonly afterOtherEngine?: true;
}

export async function planOf(choice: RunChoice, store: RunsStore | null): Promise<Plan> {
  if (choice.kind === 'given') return planOfRequest(choice);
  const left = store === null ? null : await findResumableRun(store, ENGINE_VERSION);
  if (left === null) return planOfRequest(choice.otherwise);
  if (left === 'other-engine') return { ...planOfRequest(choice.otherwise), afterOtherEngine: true };
  const { run, open } = left.stored;
  const request: RunRequest = {
    scenario: run.scenario,
    seed: run.seed,
    script: 'played',
    commands: [],
    momentUs: left.atUs,
    traceHash: null,
    branch: null,
  };
  const script = run.script ?? run.scenario.commands.map(toSharedCommand);
  const lived = left.branch.commands.map((issued): SharedCommand => ({ atUs: issued.atUs, command: issued.command }));
  return {
    request,
    script,
    atUs: left.atUs,
    runId: run.id,
    journalled: lived.length,
    flushSequences: left.reload.flushSequences,
    evicted: left.evicted,
    commands: [...lived, { atUs: left.atUs, command: left.reload }],
    open,
    branches: left.stored.branches.map((stored) =>
      restoreBranch(stored, script, stored.branch === open.branch ? left.atUs : headOf(stored)),
    ),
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
    flushSequences: null,
    evicted: [],
  };
}

/** Persists a new run and deletes the oldest ones. */
export async function newRun(store: RunsStore, request: RunRequest): Promise<RunId> {
  const { run, forgotten } = await store.createRun({
    engineVersion: ENGINE_VERSION,
    seed: request.seed,
    scenario: request.scenario,
    script: scriptOf(request),
  });
  for (const id of forgotten) await destroyMachineDatabases(id);
  return run.id;
}
