import type { InstantUs } from '../../engine/kernel/units.ts';
import { Conductor, type OpenedRun, type RunFailure } from '../workers/conductor.ts';
import type { FromHistory, Port, ToHistory } from '../workers/messages.ts';
import { StorageError, type StorageFailure } from '../storage/contract.ts';
import { MemoryRuns } from '../storage/memory-runs.ts';
import { openRuns } from '../storage/open-runs.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { Branches } from './branches.ts';
import { RunPersistence, type PersistedRun } from './run-persistence.ts';
import type { RunRequest, ToRunWorker } from '../api/messages.ts';
import { newRun, planOf, type Plan } from './plan-run.ts';
import { spawnMachine } from './spawn-workers.ts';
import { lazyCode } from '../workers/lazy-code.ts';

const SYNC_POINT_INTERVAL_US = 250_000;
const LOCAL_MACHINE = lazyCode(async () => (await import('../workers/local-machine.ts')).spawnLocalMachine);

type OpenMessage = Extract<ToRunWorker, { type: 'open' }>;

/** A run that is open or being opened. */
export interface LiveRun {
  readonly conductor: Conductor;
  request: RunRequest;
  branches: Branches;
  /** The time that the replay link targets if opening fails. Null once the run is open. */
  openingUs: InstantUs | null;
  readonly persistence: RunPersistence;
}

export interface OpenEvents {
  /** Called when the run cannot continue. */
  failed(run: LiveRun, failure: RunFailure): void;
  /** Called once the machines run again after their disks moved between IndexedDB and memory. */
  disksMoved(run: LiveRun): void;
  /** Aborts when the page leaves the run. The stored runs are then released, even if the run is still opening. */
  readonly closed: AbortSignal;
}

export interface Opened {
  readonly live: LiveRun;
  readonly hash: string;
  readonly startsPaused: boolean;
  readonly viewedUs: InstantUs | null;
  /** Commands that were rejected during the replay. */
  readonly skipped: readonly SharedCommand[];
  /** Resolves when every machine runs in its Worker; until then time does not advance. */
  readonly workersReady: Promise<void>;
}

/** Opens the chosen run in IndexedDB if possible, otherwise in memory with a reason for the user. */
export async function openRun(
  message: OpenMessage,
  history: Port<ToHistory, FromHistory>,
  events: OpenEvents,
): Promise<Opened> {
  const retained = await prepareRun(message, events.closed);
  if (events.closed.aborted) await retained.store?.close();
  events.closed.throwIfAborted();
  const { plan } = retained;
  const isShared = sharesWorker(message, plan.request);
  /** The latest move of the disks, if any. */
  let moving: Promise<void> | null = null;
  const persistence = new RunPersistence(retained, () => {
    moving = conductor.restartWorkers().then(() => events.disksMoved(live));
    // The conductor reports any failure.
    moving.catch(() => undefined);
  });
  events.closed.addEventListener('abort', () => void persistence.close());
  const conductor = new Conductor({
    history,
    spawn: (host) => (isShared ? LOCAL_MACHINE.get()() : spawnMachine(host)),
    journal: persistence.journal,
    storageOf: (host) => persistence.storageOf(host),
    syncPointIntervalUs: SYNC_POINT_INTERVAL_US,
    failed: (failure) => {
      if (failure.problem !== null && persistence.storage === 'indexeddb') persistence.toMemory(failure.problem);
      else events.failed(live, failure);
    },
  });
  const branches = new Branches(plan.branches, plan.open.branch, plan.script);
  const live: LiveRun = { conductor, request: plan.request, branches, openingUs: plan.atUs, persistence };
  // The run counts as open once it is replayed and stored, before the machines start.
  const halfway = Promise.withResolvers<OpenedRun>();
  const prepare = async (replayed: OpenedRun): Promise<void> => {
    if (isShared) await LOCAL_MACHINE.load();
    await journalReplay(persistence, plan, replayed);
    halfway.resolve(replayed);
  };
  const workersReady = bootRun(conductor, plan, { prepare, movingToMemory: () => moving });
  workersReady.catch(halfway.reject);
  const replayed = await halfway.promise;
  branches.open.commands.splice(0, Infinity, ...replayed.commands);
  live.openingUs = null;
  return {
    live,
    hash: replayed.hash,
    startsPaused: plan.startsPaused,
    viewedUs: plan.viewedUs,
    skipped: withoutIssued(plan.commands, replayed.commands),
    workersReady,
  };
}

/**
 * Returns whether the machines run inside the run Worker instead of in one Worker each. An embed asks for that. A run
 * with hardware has about a thousand windows in a second, and the messages for them would cost more than their steps.
 */
function sharesWorker(message: OpenMessage, { scenario }: RunRequest): boolean {
  return message.sharesWorker === true || scenario.cluster.hardware !== undefined;
}

interface Boot {
  /** Runs after the replay and before the machines start. */
  readonly prepare: (replayed: OpenedRun) => Promise<void>;
  readonly movingToMemory: () => Promise<void> | null;
}

/** Resolves when all machines are running, in memory if storage failed during boot. */
async function bootRun(
  conductor: Conductor,
  { request, commands, atUs, open, runId }: Plan,
  { prepare, movingToMemory }: Boot,
): Promise<void> {
  try {
    await conductor.open(
      { scenario: request.scenario, seed: request.seed, commands, atUs, line: open.branch, isStored: runId !== null },
      prepare,
    );
  } catch (error) {
    if (movingToMemory() === null) throw error;
  }
  await movingToMemory();
}

async function journalReplay(persistence: RunPersistence, plan: Plan, replayed: OpenedRun): Promise<void> {
  await persistence.journal.appendCommands(replayed.commands.slice(plan.journalled));
  await persistence.savePosition(plan.atUs, { isPaused: plan.startsPaused, viewedUs: plan.viewedUs });
  await persistence.arrived();
}

/** Returns the requested commands that the replay did not issue. It relies on the replay preserving order. */
function withoutIssued(request: readonly SharedCommand[], issued: readonly SharedCommand[]): SharedCommand[] {
  let next = 0;
  return request.filter(({ atUs, command }) => {
    const other = issued[next];
    if (other?.atUs !== atUs || JSON.stringify(other.command) !== JSON.stringify(command)) return true;
    next++;
    return false;
  });
}

async function prepareRun(message: OpenMessage, closed: AbortSignal): Promise<PersistedRun> {
  const inMemory = async (problem: StorageFailure['kind'] | null): Promise<PersistedRun> => {
    const plan = await planOf(message.choice, null);
    const store = problem === 'otherTab' ? new MemoryRuns() : null;
    return { store, plan, runId: store === null ? null : await newRun(store, plan.request), problem };
  };
  if (message.inMemory) return inMemory(null);
  const opened = await openRuns({ locks: navigator.locks, graceMs: message.lockGraceMs, signal: closed });
  if (!opened.ok) return inMemory(opened.problem.kind);
  try {
    const plan = await planOf(message.choice, opened.store);
    const runId = plan.runId ?? (await newRun(opened.store, plan.request));
    return { store: opened.store, plan, runId, problem: null };
  } catch (error) {
    await opened.store.close();
    if (error instanceof StorageError) return inMemory(error.problem.kind);
    throw error;
  }
}
