import { assert } from '../../engine/kernel/assert.ts';
import type { InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import { combinedHash, type TraceLanes } from '../../engine/kernel/hash.ts';
import type { Surroundings } from '../../engine/machine/contract.ts';
import type { RunnerCheckpoint } from '../../engine/machine/runner.ts';
import type { Command } from '../../engine/world/command.ts';
import { ANY_EVENT, type EventsOf } from '../../engine/world/markers.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { namesZstd } from '../compression/names-zstd.ts';
import { StorageError, type StorageProblem } from '../storage/contract.ts';
import type {
  CommandChecked,
  FromHistory,
  FromMachine,
  MachineStorage,
  Port,
  ToHistory,
  ToMachine,
} from './messages.ts';
import { MachineFailure, Seat, type BootFacts } from './seat.ts';

/** What of a run must outlive the page: see `host/storage`. */
export interface RunJournal {
  /** Durable before it resolves: a machine sees the command only then. */
  appendCommands(issued: readonly IssuedCommand[]): Promise<void>;
  mark(mark: { readonly atUs: InstantUs; readonly flushSequences: Readonly<Record<string, number>> }): Promise<void>;
}

export interface ConductorOptions {
  readonly history: Port<ToHistory, FromHistory>;
  spawn(host: string, rank: MachineRank): Port<ToMachine, FromMachine>;
  readonly journal: RunJournal;
  storageOf(host: string): MachineStorage;
  /** A mark is written, and hashes compared, each time so much virtual time has passed. */
  readonly markEveryUs: number;
  failed(failure: RunFailure): void;
}

export interface RunFailure {
  readonly kind: 'assertion' | 'storage' | 'divergence';
  readonly where: string;
  readonly message: string;
  readonly atUs: InstantUs;
  /** The kind of the storage problem; null when storage has nothing to do with it. */
  readonly problem: StorageProblem['kind'] | null;
}

/** What a replay came to: the commands that made sense, in order. */
export interface OpenedRun {
  readonly hash: string;
  readonly commands: readonly IssuedCommand[];
  readonly hosts: readonly string[];
}

export interface OpenRun {
  readonly scenario: Scenario;
  readonly seed: number;
  /** In order of time; one that makes no sense when its time comes is passed over. */
  readonly commands: readonly { readonly atUs: InstantUs; readonly command: Command }[];
  readonly atUs: InstantUs;
  /** The number of its line of commands; 0 unless told otherwise. */
  readonly line?: number;
}

/** A line of commands, by a number that its owner chose, and how far it goes. */
export interface LineTarget {
  readonly line: number;
  readonly commands: readonly IssuedCommand[];
  readonly atUs: InstantUs;
  readonly trial: Command | null;
}

/**
 * Drives the machines' Workers through windows in which none can affect another, routes what they sent, and keeps the
 * history Worker one step behind. One thing at a time: `advanceTo` and `command` wait for each other.
 */
export class Conductor {
  /** The virtual time that the machines have reached and the history has been sent to. */
  nowUs: InstantUs = 0;
  private readonly options: ConductorOptions;
  private seats: Seat[] = [];
  private readonly questions = new Map<number, { resolve(message: FromHistory): void; reject(error: Error): void }>();
  private nextRequest = 1;
  private lookaheadUs = 1;
  private seed = 0;
  private epochMs = 0;
  private surroundings: Surroundings | null = null;
  private lastMarkUs: InstantUs = 0;
  private usesZstd = false;
  private busy: Promise<unknown> = Promise.resolve();
  private broken = false;
  /** The machines are to be booted again before any other work gets its turn. */
  private mustReseat = false;
  /** Set once the history has failed, also between two questions. */
  private historyFailure: string | null = null;

  constructor(options: ConductorOptions) {
    this.options = options;
    options.history.onMessage((message) => this.onHistory(message));
  }

  /**
   * Replays the run in the history Worker and boots every machine from there. `prepare` comes in between: it learns what was replayed and may make room.
   * Resolves when all machines run; other work waits until then.
   */
  open(run: OpenRun, prepare: (opened: OpenedRun) => Promise<void>): Promise<OpenedRun> {
    return this.exclusively(async () => {
      this.usesZstd = namesZstd(run.scenario, run.commands);
      const opened = await this.ask({
        type: 'open',
        request: this.nextRequest++,
        scenario: run.scenario,
        seed: run.seed,
        line: run.line ?? 0,
        commands: run.commands,
        atUs: run.atUs,
      });
      assert(opened.type === 'opened', 'an answer to open');
      this.seed = run.seed;
      this.epochMs = opened.epochMs;
      this.nowUs = run.atUs;
      this.lastMarkUs = run.atUs;
      const replayed: OpenedRun = {
        hash: opened.hash,
        commands: opened.commands,
        hosts: opened.machines.map((machine) => machine.spec.host),
      };
      await prepare(replayed);
      await this.seatAll(opened);
      return replayed;
    });
  }

  /**
   * Boots every machine again from the history, at the moment up to which all of them were right, and goes on; the storage that
   * `storageOf` names by then is taken. The way on after real storage has failed: work that waits already is done after it, not refused.
   */
  reseat(): Promise<void> {
    this.mustReseat = true;
    return this.settled();
  }

  /** Resolves when all that has been asked for is done. */
  settled(): Promise<void> {
    return this.exclusively(() => Promise.resolve());
  }

  /**
   * Leaves the present and goes on with another line of the same run: its machines are booted anew. `prepare` comes before they are. Refused when
   * `trial`, a command to be given there, makes no sense at that moment; then everything stays as it was.
   */
  goTo(
    target: LineTarget,
    prepare: () => Promise<void>,
  ): Promise<{ readonly ok: true } | { readonly ok: false; readonly reason: string }> {
    return this.exclusively(async () => {
      if (this.broken) return { ok: false, reason: 'The run has stopped.' };
      const answer = await this.ask({ type: 'goTo', request: this.nextRequest++, ...target });
      if (answer.type === 'commandChecked' && !answer.outcome.ok) return answer.outcome;
      assert(answer.type === 'opened', 'an answer to goTo');
      this.nowUs = target.atUs;
      this.lastMarkUs = target.atUs;
      await prepare();
      await this.seatAll(answer, this.seats);
      return { ok: true };
    });
  }

  /** Every machine there is. */
  hosts(): readonly string[] {
    return this.seats.map((seat) => seat.host);
  }

  /** Shows another line beside the open one. */
  compare(other: Extract<ToHistory, { type: 'compare' }>['with']): void {
    this.options.history.post({ type: 'compare', with: other });
  }

  /** Lets a line go that nobody will go on with. */
  forgetLine(line: number): void {
    this.options.history.post({ type: 'forgetLine', line });
  }

  /** Runs every event before `untilUs`, however many windows that takes. */
  advanceTo(untilUs: InstantUs): Promise<void> {
    return this.exclusively(async () => {
      while (this.nowUs < untilUs && !this.broken) {
        await this.window(untilUs);
        this.options.history.post({ type: 'advance', toUs: this.nowUs });
        await this.markIfDue();
      }
    });
  }

  /** Gives a command at the present moment. Refused commands change nothing. */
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
      this.usesZstd ||= namesZstd(command);
      // From here on the command is part of the run, whatever becomes of the machines.
      await this.handOver(outcome).catch((error: unknown) => this.failWith(error));
      return { ok: true, issued: outcome.issued };
    });
  }

  /** The instant just after the next interesting event of those, or null when none comes within the horizon. */
  findNext(horizonUs: number, of: EventsOf = ANY_EVENT): Promise<InstantUs | null> {
    return this.exclusively(async () => {
      const found = await this.ask({ type: 'findNext', request: this.nextRequest++, horizonUs, of });
      assert(found.type === 'foundNext', 'an answer to findNext');
      return found.atUs;
    });
  }

  /** Every machine's running hash at the present moment, by rank, and the run's. Rejects when the run has stopped. */
  hashes(): Promise<{ readonly atUs: InstantUs; readonly lanes: readonly TraceLanes[]; readonly hash: string }> {
    return this.exclusively(async () => {
      if (this.broken) throw new Error('The run has stopped.');
      const lanes = await Promise.all(this.seats.map((seat) => seat.lanes()));
      return { atUs: this.nowUs, lanes, hash: combinedHash(lanes) };
    });
  }

  /** Waits for what is under way and ends every Worker. */
  async close(): Promise<void> {
    this.broken = true;
    await this.busy.catch(() => undefined);
    for (const seat of this.seats) seat.retire();
  }

  private exclusively<T>(work: () => Promise<T>): Promise<T> {
    const result = this.busy.then(() => (this.mustReseat ? this.seatAnew().then(work) : work()));
    this.busy = result.catch((error: unknown) => this.failWith(error));
    return result;
  }

  private async seatAnew(): Promise<void> {
    this.mustReseat = false;
    this.seats.forEach((seat) => seat.terminate());
    this.broken = false;
    const world = await this.ask({ type: 'checkpoint', request: this.nextRequest++ });
    assert(world.type === 'opened', 'an answer to checkpoint');
    await this.seatAll(world);
  }

  private failWith(error: unknown): void {
    if (error instanceof MachineFailure)
      return this.fail({ kind: error.kind, where: error.host, message: error.message, problem: error.problem });
    if (error instanceof StorageError)
      return this.fail({ kind: 'storage', where: 'runs', message: error.message, problem: error.problem.kind });
    this.fail({
      kind: 'assertion',
      where: 'conductor',
      message: error instanceof Error ? error.message : String(error),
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

  private facts(): BootFacts {
    assert(this.surroundings !== null, 'a run that is open');
    return {
      seed: this.seed,
      epochMs: this.epochMs,
      surroundings: this.surroundings,
      atUs: this.nowUs,
      usesZstd: this.usesZstd,
    };
  }

  /** Workers of `before` that still run take the same machine up again; the others end. */
  private async seatAll(world: Extract<FromHistory, { type: 'opened' }>, before: readonly Seat[] = []): Promise<void> {
    this.seats = [];
    this.surroundings = world.surroundings;
    this.lookaheadUs = world.lookaheadUs;
    const kept = before.filter((seat) => seat.isAwake() && world.machines[seat.rank]?.spec.host === seat.host);
    for (const seat of before) if (!kept.includes(seat)) seat.retire();
    for (const seat of kept) this.seats[seat.rank] = seat;
    await Promise.all(
      world.machines.map(
        (machine) => this.seats[machine.spec.rank]?.bootAgain(machine, this.facts()) ?? this.seat(machine),
      ),
    );
  }

  private seat(machine: RunnerCheckpoint): Promise<void> {
    const seat = new Seat(machine, this.options);
    this.seats[seat.rank] = seat;
    return seat.boot(machine, this.facts());
  }

  /** Brings an accepted command to the machines it concerns. */
  private async handOver(accepted: Extract<CommandChecked, { ok: true }>): Promise<void> {
    this.lookaheadUs = accepted.lookaheadUs;
    this.surroundings = accepted.surroundings;
    for (const seat of this.seats) seat.takeSurroundings(accepted.surroundings);
    if (accepted.added !== null) await this.seat(accepted.added);
    for (const { rank, event } of accepted.events) await this.seatOf(rank).takeEvent(event, this.facts());
  }

  private seatOf(rank: MachineRank): Seat {
    const seat = this.seats[rank];
    assert(seat !== undefined, `a seat for machine ${rank}`);
    return seat;
  }

  private async window(untilUs: InstantUs): Promise<void> {
    const first = this.seats.reduce((least, seat) => Math.min(least, seat.nextUs), Infinity);
    const endUs = Math.min(untilUs, Math.max(this.nowUs + 1, first + this.lookaheadUs));
    const due = this.seats.filter((seat) => seat.nextUs < endUs);
    const facts = this.facts();
    const answers = await Promise.all(due.map((seat) => seat.runWindow(endUs, facts)));
    for (const answer of answers) this.route(answer, endUs);
    this.nowUs = endUs;
  }

  private route(answer: Extract<FromMachine, { type: 'windowDone' }>, endUs: InstantUs): void {
    for (const outbound of answer.packets) {
      assert(outbound.firstArrivalUs >= endUs, 'packets to arrive after the window');
      this.seatOf(outbound.to).takePackets(outbound.buffer, outbound.firstArrivalUs);
    }
  }

  private async markIfDue(): Promise<void> {
    if (this.nowUs - this.lastMarkUs < this.options.markEveryUs) return;
    this.lastMarkUs = this.nowUs;
    this.options.history.post({ type: 'mark', lanes: await Promise.all(this.seats.map((seat) => seat.lanes())) });
    const flushSequences: Record<string, number> = {};
    for (const seat of this.seats) flushSequences[seat.host] = seat.flushSequence;
    await this.options.journal.mark({ atUs: this.nowUs, flushSequences });
  }
}
