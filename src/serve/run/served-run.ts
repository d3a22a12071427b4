import { newChecker, observe, observeCommands, observePackets, type Checker } from '../../engine/invariants/checker.ts';
import type { Codecs } from '../../engine/kernel/codecs.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { ExternalOutput, TraceRecord } from '../../engine/machine/contract.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario, TimedCommand } from '../../engine/world/scenario.ts';
import { dropCommands, type IssuedCommand, type World } from '../../engine/world/world-state.ts';
import {
  issueCommand,
  nextWorldEventUs,
  runUntil,
  type CommandOutcome,
  type WorldSink,
} from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { trimChecker } from '../../engine/invariants/trim.ts';
import { AwakeClock, READ_INTERVAL_MS } from './awake-clock.ts';

/** A subscriber of a served run. Only `advanced` may issue commands, because the others are called within a step. */
export interface RunObserver {
  /** Receives each accepted command, including those of the scenario and of real clients. */
  command?(issued: IssuedCommand): void;
  trace?(record: TraceRecord): void;
  external?(output: ExternalOutput): void;
  packets?: WorldSink['packets'];
  afterStep?: WorldSink['afterStep'];
  /** Is called once all events before `nowUs` have run and the run is about to sleep or yield. */
  advanced?(nowUs: InstantUs): void;
  /** Is called when the run is far behind the wall clock, and not again until it has caught up. */
  fellBehind?(lagMs: number): void;
  /** Is called when the machines' dates have been stepped to follow the computer's. */
  clockStepped?(byMs: number): void;
  /** Is called once when the run ends. The error is that of the engine, or null after `stop`. */
  stopped?(error: Error | null): void;
}

/** Node's timers have a resolution of a millisecond, so events that are closer than that run early. */
const RUN_AHEAD_US = 1000;
/** After this much work, the run lets the event loop serve the sockets. A window is never interrupted. */
const MAX_TURN_MS = 10;
const REPORTED_LAG_US = 2_000_000;
const TRIM_INTERVAL_US = 2_000_000;
/** The machines' dates follow the computer's once they are this far from it. */
const MIN_CLOCK_STEP_MS = 2000;
/** The longest that Node's `setTimeout` can wait. */
const MAX_SLEEP_MS = 2 ** 31 - 1;

/**
 * A world that is paced by the wall clock and sleeps until its next event. It retains no commands and no trace, so an
 * observer that needs the past must store it.
 */
export class ServedRun {
  /** The scenario without its scripted commands. With the commands that observers receive, it replays this run. */
  readonly scenario: Scenario;
  readonly world: World;
  readonly checker: Checker;
  private readonly scripted: TimedCommand[];
  private observers: readonly RunObserver[] = [];
  private readonly sink: WorldSink;
  /** This is null until the clock starts. */
  private clock: AwakeClock | null = null;
  private clockOffsetMs = 0;
  private lastCommandUs = -1;
  private nextTrimUs = 0;
  /** Whether the last turn ended before the world had reached the present. */
  private isBehind = false;
  private hasReportedLag = false;
  private timer: { readonly handle: NodeJS.Timeout; readonly atUs: InstantUs } | null = null;
  private immediate: NodeJS.Immediate | null = null;
  private end: { readonly error: Error | null } | null = null;

  constructor(scenario: Scenario, codecs: Codecs) {
    this.scenario = { ...scenario, commands: [] };
    this.scripted = scenario.commands.toSorted((a, b) => a.atMs - b.atMs);
    this.world = newWorld(this.scenario, scenario.seed, { codecs });
    this.checker = newChecker(this.world);
    this.sink = {
      trace: (record) => {
        observe(this.checker, record);
        for (const observer of this.observers) observer.trace?.(record);
      },
      external: (output) => {
        for (const observer of this.observers) observer.external?.(output);
      },
      afterStep: (runner) => {
        for (const observer of this.observers) observer.afterStep?.(runner);
      },
      packets: (packets) => {
        observePackets(this.checker, packets);
        for (const observer of this.observers) observer.packets?.(packets);
      },
    };
  }

  /** Returns why the run no longer accepts commands, or null while it does. */
  get stopReason(): string | null {
    if (this.end === null) return null;
    return this.end.error === null ? 'The cluster has been stopped.' : `The cluster failed: ${this.end.error.message}`;
  }

  /** Adds an observer and returns the function that removes it. */
  subscribe(observer: RunObserver): () => void {
    this.observers = [...this.observers, observer];
    return () => {
      this.observers = this.observers.filter((other) => other !== observer);
    };
  }

  /** Runs the world up to a virtual time at full speed, and issues the scenario's commands on the way. */
  runTo(untilUs: InstantUs): void {
    while (this.nextScriptedUs() < untilUs) {
      runUntil(this.world, this.nextScriptedUs(), this.sink);
      this.apply((this.scripted.shift() as TimedCommand).command);
    }
    runUntil(this.world, untilUs, this.sink);
  }

  /** Ties virtual time to the wall clock. If the brokers' clock is behind the present, the world first catches up. */
  startClock(): void {
    const elapsedMs = Math.max(this.world.nowUs / 1000, Date.now() - this.scenario.cluster.epochMs);
    this.clock = new AwakeClock(elapsedMs);
    this.guard(() => this.runTo(this.wallUs()));
    this.tick();
  }

  /** Issues a command at the present time. Each command has a time of its own, so it sees the effects of earlier ones. */
  issue(command: Command): CommandOutcome {
    if (this.end === null)
      this.guard(() => {
        this.followDate();
        if (!this.isBehind) this.catchUp(0);
        this.runTo(this.lastCommandUs + 1);
      });
    const reason = this.stopReason;
    if (reason !== null) return { ok: false, reason };
    this.wake();
    return this.apply(command);
  }

  /** Brings the world up to the present soon, and then calls the observers' `advanced`. */
  wake(): void {
    if (this.end !== null) return;
    this.immediate ??= setImmediate(() => {
      this.immediate = null;
      this.tick();
    });
  }

  /** Works like `setTimeout`, but does not count the computer's sleep. Returns the function that cancels it. */
  setTimeout(action: () => void, delayMs: number): () => void {
    const dueUs = this.wallUs() + delayMs * 1000;
    const arm = (): NodeJS.Timeout =>
      setTimeout(onTimer, Math.max(0, Math.min(MAX_SLEEP_MS, (dueUs - this.wallUs()) / 1000)));
    const onTimer = (): void => (this.wallUs() < dueUs ? void (handle = arm()) : action());
    let handle = arm();
    return () => clearTimeout(handle);
  }

  stop(): void {
    this.finish(null);
  }

  private apply(command: Command): CommandOutcome {
    const outcome = issueCommand(this.world, command);
    if (!outcome.ok) return outcome;
    this.lastCommandUs = this.world.nowUs;
    for (const observer of this.observers) observer.command?.(outcome.issued);
    observeCommands(this.checker);
    dropCommands(this.world);
    return outcome;
  }

  private tick(): void {
    this.guard(() => {
      const wallUs = this.wallUs();
      this.followDate();
      this.catchUp(RUN_AHEAD_US);
      for (const observer of this.observers) observer.advanced?.(this.world.nowUs);
      if (wallUs >= this.nextTrimUs) {
        trimChecker(this.checker);
        this.nextTrimUs = wallUs + TRIM_INTERVAL_US;
      }
      if (this.isBehind) this.wake();
      else if (this.end === null) this.sleepUntil(this.nextUs());
    });
  }

  /** Steps the machines' dates if the computer's has jumped. The step is a command, so every replay has it too. */
  private followDate(): void {
    const offsetMs = this.clock?.dateOffsetMs() ?? 0;
    const byMs = offsetMs - this.clockOffsetMs;
    if (Math.abs(byMs) < MIN_CLOCK_STEP_MS) return;
    this.runTo(this.lastCommandUs + 1);
    if (!this.apply({ type: 'stepClock', offsetMs }).ok) return;
    this.clockOffsetMs = offsetMs;
    for (const observer of this.observers) observer.clockStepped?.(byMs);
  }

  /** Runs the events that are due, or will be within `aheadUs`, for at most one turn. */
  private catchUp(aheadUs: number): void {
    const wallUs = this.wallUs();
    const deadlineMs = performance.now() + MAX_TURN_MS;
    const lagUs = wallUs - this.nextUs();
    if (lagUs > REPORTED_LAG_US && !this.hasReportedLag) {
      this.hasReportedLag = true;
      for (const observer of this.observers) observer.fellBehind?.(lagUs / 1000);
    }
    for (let nextUs = this.nextUs(); nextUs < wallUs + aheadUs; nextUs = this.nextUs()) {
      this.isBehind = performance.now() > deadlineMs;
      if (this.isBehind) return;
      this.runTo(nextUs + 1);
    }
    this.runTo(wallUs);
    this.isBehind = false;
    this.hasReportedLag = false;
  }

  private sleepUntil(atUs: InstantUs): void {
    if (this.timer !== null && this.timer.atUs <= atUs) return;
    clearTimeout(this.timer?.handle);
    const delayMs = Math.min(READ_INTERVAL_MS, Math.ceil((atUs - this.wallUs()) / 1000));
    const handle = setTimeout(
      () => {
        this.timer = null;
        this.tick();
      },
      Math.max(0, delayMs),
    );
    this.timer = { handle, atUs };
  }

  /** Returns the virtual time that the wall clock has reached. It leaves out the computer's sleep. */
  wallUs(): InstantUs {
    return this.clock === null ? this.world.nowUs : Math.floor(this.clock.nowMs() * 1000);
  }

  private nextUs(): InstantUs {
    return Math.min(nextWorldEventUs(this.world), this.nextScriptedUs());
  }

  private nextScriptedUs(): InstantUs {
    const next = this.scripted[0];
    return next === undefined ? Infinity : Math.round(next.atMs * 1000);
  }

  /** Ends the run if the engine throws, because the world is then in the middle of a window. */
  private guard(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.finish(error instanceof Error ? error : new Error(String(error)));
    }
  }

  private finish(error: Error | null): void {
    if (this.end !== null) return;
    this.end = { error };
    clearTimeout(this.timer?.handle);
    clearImmediate(this.immediate ?? undefined);
    for (const observer of this.observers) observer.stopped?.(error);
  }
}
