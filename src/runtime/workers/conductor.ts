import { assert } from '../../engine/kernel/assert.ts';
import type { InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import { combinedHash, type TraceHashState } from '../../engine/kernel/hash.ts';
import type { Topology } from '../../engine/machine/contract.ts';
import type { RunnerCheckpoint } from '../../engine/machine/runner.ts';
import type { Command } from '../../engine/world/command.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import { ANY_EVENT, type EventFilter } from '../../projection/event-filter.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { mentionsZstd } from '../compression/mentions-zstd.ts';
import { StorageError, type StorageFailure } from '../storage/contract.ts';
import type {
  CommandChecked,
  FromHistory,
  FromMachine,
  MachineStorage,
  Port,
  ToHistory,
  ToMachine,
} from './messages.ts';
import { HistoryBacklog } from './history-backlog.ts';
import { MachineFailure, MachineWorkerHandle, type BootParams } from './machine-worker-handle.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';

/** Persists the parts of a run that must survive a page reload. */
export interface RunJournal {
  /** Resolves once the commands are durable. Machines see them only after that. */
  appendCommands(issued: readonly IssuedCommand[]): Promise<void>;
  mark(mark: { readonly atUs: InstantUs; readonly flushSequences: Readonly<Record<string, number>> }): Promise<void>;
}

export interface ConductorOptions {
  readonly history: Port<ToHistory, FromHistory>;
  spawn(host: string, rank: MachineRank): Port<ToMachine, FromMachine>;
  readonly journal: RunJournal;
  storageOf(host: string): MachineStorage;
  /** The virtual time between sync points, at which hashes are also compared. */
  readonly syncPointIntervalUs: number;
  failed(failure: RunFailure): void;
}

export interface RunFailure {
  readonly kind: 'assertion' | 'storage' | 'divergence';
  readonly where: string;
  readonly message: string;
  readonly atUs: InstantUs;
  /** The kind of storage failure, or null if storage is not the cause. */
  readonly problem: StorageFailure['kind'] | null;
}

/** The result of a replay, with the accepted commands in order. */
export interface OpenedRun {
  readonly hash: string;
  readonly commands: readonly IssuedCommand[];
  readonly hosts: readonly string[];
}

export interface OpenRun {
  /** Whether the commands come from storage rather than from a link. */
  readonly isStored?: boolean;
  readonly scenario: Scenario;
  readonly seed: number;
  /** The commands in time order. Rejected ones are skipped. */
  readonly commands: readonly { readonly atUs: InstantUs; readonly command: Command }[];
  readonly atUs: InstantUs;
  /** The branch number. Defaults to 0. */
  readonly line?: number;
}

/** A branch to switch to: its number, its commands and its head. */
export interface BranchTarget {
  readonly line: number;
  readonly commands: readonly IssuedCommand[];
  readonly atUs: InstantUs;
  readonly trial: Command | null;
  readonly isUnchecked?: boolean;
}

/**
 * Drives the machine Workers through time windows in which none can affect another, routes their packets and keeps the
 * history Worker one step behind. Operations are serialised, so `advanceTo` and `command` wait for each other.
 */
export class Conductor {
  /** The virtual time that the machines have reached and the history has been sent to. */
  nowUs: InstantUs = 0;
  private readonly options: ConductorOptions;
  private handles: MachineWorkerHandle[] = [];
  private readonly questions = new Map<number, { resolve(message: FromHistory): void; reject(error: Error): void }>();
  private readonly backlog = new HistoryBacklog();
  private nextRequest = 1;
  private lookaheadUs = 1;
  private seed = 0;
  private epochMs = 0;
  private topology: Topology | null = null;
  private lastSyncPointUs: InstantUs = 0;
  private usesZstd = false;
  private busy: Promise<unknown> = Promise.resolve();
  private broken = false;
  /** True if the machines must be rebooted before the next operation. */
  private mustRestartWorkers = false;
  /** Set once the history Worker has failed, even if no request was pending. */
  private historyFailure: string | null = null;

  constructor(options: ConductorOptions) {
    this.options = options;
    options.history.onMessage((message) => this.onHistory(message));
  }

  /**
   * Replays the run in the history Worker and boots every machine from there. `prepare` comes in between: it learns
   * what was replayed and may make room. Resolves when all machines run; other work waits until then.
   */
  open(run: OpenRun, prepare: (opened: OpenedRun) => Promise<void>): Promise<OpenedRun> {
    return this.exclusively(async () => {
      this.usesZstd = mentionsZstd(run.scenario, run.commands);
      const opened = await this.ask({
        type: 'open',
        request: this.nextRequest++,
        scenario: run.scenario,
        seed: run.seed,
        line: run.line ?? 0,
        commands: run.commands,
        atUs: run.atUs,
        isStored: run.isStored ?? false,
      });
      assert(opened.type === 'opened', 'an answer to open');
      this.seed = run.seed;
      this.epochMs = opened.epochMs;
      this.nowUs = run.atUs;
      this.lastSyncPointUs = run.atUs;
      const replayed: OpenedRun = {
        hash: opened.hash,
        commands: opened.commands,
        hosts: opened.machines.map((machine) => machine.spec.host),
      };
      await prepare(replayed);
      await this.bootAllMachines(opened);
      return replayed;
    });
  }

  /**
   * Reboots all machines from the history at the last consistent time, using the current `storageOf`. This recovers
   * from a storage failure, and queued operations run afterwards.
   */
  restartWorkers(): Promise<void> {
    this.mustRestartWorkers = true;
    return this.settled();
  }

  /** Resolves when all queued operations have finished. */
  settled(): Promise<void> {
    return this.exclusively(() => Promise.resolve());
  }

  /**
   * Switches to another branch, calls `prepare` and reboots the machines. If the `trial` command would be rejected
   * there, it fails and changes nothing.
   */
  goTo(
    target: BranchTarget,
    prepare: (commands: readonly IssuedCommand[]) => Promise<void>,
  ): Promise<{ readonly ok: true } | { readonly ok: false; readonly reason: string }> {
    return this.exclusively(async () => {
      if (this.broken) return { ok: false, reason: 'The run has stopped.' };
      const answer = await this.ask({ type: 'goTo', request: this.nextRequest++, ...target });
      if (answer.type === 'commandChecked' && !answer.outcome.ok) return answer.outcome;
      assert(answer.type === 'opened', 'an answer to goTo');
      this.nowUs = target.atUs;
      this.lastSyncPointUs = target.atUs;
      await prepare(answer.commands);
      await this.bootAllMachines(answer, this.handles);
      return { ok: true };
    });
  }

  /** Returns the host names of all machines. */
  hosts(): readonly string[] {
    return this.handles.map((handle) => handle.host);
  }

  /** Shows another branch beside the open one. */
  compare(other: Extract<ToHistory, { type: 'compare' }>['with']): void {
    this.options.history.post({ type: 'compare', with: other });
  }

  /** Releases a deleted branch's history. */
  dropBranch(line: number): void {
    this.options.history.post({ type: 'dropBranch', line });
  }

  /** Runs all events before `untilUs`, in as many windows as needed. */
  advanceTo(untilUs: InstantUs): Promise<void> {
    return this.exclusively(async () => {
      while (this.nowUs < untilUs && !this.broken) {
        await this.runToSyncPoint(untilUs);
        if (this.isSyncPointDue()) await this.writeSyncPoint();
      }
    });
  }

  /** Issues a command at the current time. A rejected command changes nothing. */
  command(
    command: Command,
  ): Promise<{ readonly ok: true; readonly issued: IssuedCommand } | { readonly ok: false; readonly reason: string }> {
    return this.exclusively(async () => {
      if (this.broken) return { ok: false, reason: 'The run has stopped.' };
      const checked = await this.ask({ type: 'command', request: this.nextRequest++, command });
      assert(checked.type === 'commandChecked', 'an answer to a command');
      const { outcome } = checked;
      if (!outcome.ok) return outcome;
      await this.options.journal.appendCommands([outcome.issued]);
      this.usesZstd ||= mentionsZstd(command);
      // The command is now part of the run, even if delivering it fails.
      await this.deliverCommand(outcome).catch((error: unknown) => this.failWith(error));
      return { ok: true, issued: outcome.issued };
    });
  }

  /** Returns the time just after the next matching event, or null if there is none within the horizon. */
  findNext(horizonUs: number, of: EventFilter = ANY_EVENT): Promise<InstantUs | null> {
    return this.exclusively(async () => {
      const found = await this.ask({ type: 'findNext', request: this.nextRequest++, horizonUs, of });
      assert(found.type === 'foundNext', 'an answer to findNext');
      return found.atUs;
    });
  }

  /** Returns the time just after an application's next line, given the commands that are still to come. */
  findNextLine(upcoming: readonly SharedCommand[]): Promise<InstantUs | null> {
    return this.exclusively(async () => {
      const found = await this.ask({ type: 'findNextLine', request: this.nextRequest++, upcoming });
      assert(found.type === 'foundNext', 'an answer to findNextLine');
      return found.atUs;
    });
  }

  /** Returns the current trace hash of the run and of each machine by rank. Rejects if the run has stopped. */
  hashes(): Promise<{ readonly atUs: InstantUs; readonly lanes: readonly TraceHashState[]; readonly hash: string }> {
    return this.exclusively(async () => {
      if (this.broken) throw new Error('The run has stopped.');
      const lanes = await Promise.all(this.handles.map((handle) => handle.lanes()));
      return { atUs: this.nowUs, lanes, hash: combinedHash(lanes) };
    });
  }

  /** Waits for pending operations and terminates all Workers. */
  async close(): Promise<void> {
    this.broken = true;
    this.backlog.abandon();
    await this.busy.catch(() => undefined);
    for (const handle of this.handles) handle.retire();
  }

  private exclusively<T>(work: () => Promise<T>): Promise<T> {
    const result = this.busy.then(() => (this.mustRestartWorkers ? this.rebootMachines().then(work) : work()));
    this.busy = result.catch((error: unknown) => this.failWith(error));
    return result;
  }

  private async rebootMachines(): Promise<void> {
    this.mustRestartWorkers = false;
    this.handles.forEach((handle) => handle.terminate());
    this.broken = false;
    const world = await this.ask({ type: 'checkpoint', request: this.nextRequest++ });
    assert(world.type === 'opened', 'an answer to checkpoint');
    await this.bootAllMachines(world);
  }

  private failWith(error: unknown): void {
    if (error instanceof MachineFailure)
      return this.fail({ kind: error.kind, where: error.host, message: error.message, problem: error.problem });
    if (error instanceof StorageError)
      return this.fail({ kind: 'storage', where: 'runs', message: error.message, problem: error.problem.kind });
    this.fail({
      kind: 'assertion',
      where: 'conductor',
      message: errorMessage(error),
      problem: null,
    });
  }

  private fail(failure: Omit<RunFailure, 'atUs'>): void {
    if (this.broken) return;
    this.broken = true;
    this.options.failed({ ...failure, atUs: this.nowUs });
  }

  private ask(message: Extract<ToHistory, { request: number }>): Promise<FromHistory> {
    return new Promise((resolve, reject) => {
      if (this.historyFailure !== null) return reject(new Error(this.historyFailure));
      this.questions.set(message.request, { resolve, reject });
      this.options.history.post(message);
    });
  }

  private onHistory(message: FromHistory): void {
    switch (message.type) {
      case 'markChecked':
        this.backlog.remove();
        if (!message.equal)
          this.fail({
            kind: 'divergence',
            where: message.differing.join(', '),
            message: `The machines ${message.differing.join(', ')} differ from the history at ${message.atUs} µs.`,
            problem: null,
          });
        return;
      case 'failed':
        this.historyFailure = message.message;
        this.backlog.abandon();
        this.fail({ kind: 'assertion', where: 'history', message: message.message, problem: null });
        for (const question of this.questions.values()) question.reject(new Error(message.message));
        return this.questions.clear();
      default: {
        const question = this.questions.get(message.request);
        this.questions.delete(message.request);
        question?.resolve(message);
      }
    }
  }

  private facts(): BootParams {
    assert(this.topology !== null, 'a run that is open');
    return {
      seed: this.seed,
      epochMs: this.epochMs,
      topology: this.topology,
      atUs: this.nowUs,
      usesZstd: this.usesZstd,
    };
  }

  /** Boots all machines, reusing the Workers in `before` that still run the same machine and terminating the rest. */
  private async bootAllMachines(
    world: Extract<FromHistory, { type: 'opened' }>,
    before: readonly MachineWorkerHandle[] = [],
  ): Promise<void> {
    this.handles = [];
    this.topology = world.topology;
    this.lookaheadUs = world.lookaheadUs;
    const retained = before.filter(
      (handle) => handle.isAwake() && world.machines[handle.rank]?.spec.host === handle.host,
    );
    for (const handle of before) if (!retained.includes(handle)) handle.retire();
    for (const handle of retained) this.handles[handle.rank] = handle;
    await Promise.all(
      world.machines.map(
        (machine) => this.handles[machine.spec.rank]?.bootAgain(machine, this.facts()) ?? this.startWorker(machine),
      ),
    );
  }

  private startWorker(machine: RunnerCheckpoint): Promise<void> {
    const handle = new MachineWorkerHandle(machine, this.options);
    this.handles[handle.rank] = handle;
    return handle.boot(machine, this.facts());
  }

  /** Delivers an accepted command to the affected machines. */
  private async deliverCommand(accepted: Extract<CommandChecked, { ok: true }>): Promise<void> {
    this.lookaheadUs = accepted.lookaheadUs;
    this.topology = accepted.topology;
    for (const handle of this.handles) handle.setTopology(accepted.topology);
    if (accepted.added !== null) await this.startWorker(accepted.added);
    for (const { rank, event } of accepted.events) await this.handleOf(rank).takeEvent(event, this.facts());
  }

  private handleOf(rank: MachineRank): MachineWorkerHandle {
    const handle = this.handles[rank];
    assert(handle !== undefined, `a Worker for machine ${rank}`);
    return handle;
  }

  /** Runs windows until `untilUs` or the next sync point, and sends the history as far as they got, even after an error. */
  private async runToSyncPoint(untilUs: InstantUs): Promise<void> {
    try {
      do await this.window(untilUs);
      while (this.nowUs < untilUs && !this.broken && !this.isSyncPointDue());
    } finally {
      this.options.history.post({ type: 'advance', toUs: this.nowUs });
    }
  }

  private async window(untilUs: InstantUs): Promise<void> {
    const first = this.handles.reduce((min, handle) => Math.min(min, handle.nextUs), Infinity);
    const endUs = Math.min(untilUs, Math.max(this.nowUs + 1, first + this.lookaheadUs));
    const due = this.handles.filter((handle) => handle.nextUs < endUs);
    const facts = this.facts();
    const answers = await Promise.all(due.map((handle) => handle.runWindow(endUs, facts)));
    for (const answer of answers) this.route(answer, endUs);
    this.nowUs = endUs;
  }

  private route(answer: Extract<FromMachine, { type: 'windowDone' }>, endUs: InstantUs): void {
    for (const outbound of answer.packets) {
      assert(outbound.firstArrivalUs >= endUs, 'packets to arrive after the window');
      this.handleOf(outbound.to).takePackets(outbound.bundle, outbound.firstArrivalUs);
    }
  }

  private isSyncPointDue(): boolean {
    return this.nowUs - this.lastSyncPointUs >= this.options.syncPointIntervalUs;
  }

  private async writeSyncPoint(): Promise<void> {
    this.lastSyncPointUs = this.nowUs;
    this.options.history.post({ type: 'mark', lanes: await Promise.all(this.handles.map((handle) => handle.lanes())) });
    this.backlog.add();
    const flushSequences = Object.fromEntries(this.handles.map(({ host, flushSequence }) => [host, flushSequence]));
    await this.options.journal.mark({ atUs: this.nowUs, flushSequences });
    await this.backlog.untilShort();
  }
}
