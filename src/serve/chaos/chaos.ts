import type { InstantUs } from '../../engine/kernel/units.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import { sessionTimeoutMs } from '../../simulation/fault-schedule.ts';
import { createPrng } from '../../simulation/prng.ts';
import { hasFailedOver, toleratedFault, type ToleratedKind } from '../../simulation/tolerated-faults.ts';
import type { ServedRun } from '../run/served-run.ts';

export interface AppliedFault {
  readonly kind: ToleratedKind;
  readonly machine: string;
  readonly fromUs: InstantUs;
  /** Null while the fault lasts. */
  untilUs: InstantUs | null;
}

const FINISH_STEP_US = 100_000;
/** A failover that takes more session timeouts than this is not waited for. */
const MAX_FAILOVER_SESSIONS = 10;

/** Applies and undoes one tolerated fault after another, from the first time that a real client produces or fetches. */
export class Chaos {
  readonly faults: AppliedFault[] = [];
  private readonly run: ServedRun;
  /** Each step is taken when the run has advanced. */
  private readonly steps: Generator<void>;
  private hasTraffic = false;
  private isFinishing = false;

  constructor(run: ServedRun, seed: number) {
    this.run = run;
    this.steps = this.play(seed);
    run.subscribe({
      external: ({ message }) => {
        this.hasTraffic ||= message?.kind === 'response' && ['Produce', 'Fetch', 'ShareFetch'].includes(message.api);
      },
      advanced: () => void (this.hasTraffic && this.steps.next()),
    });
  }

  /** Plays the current fault to its end at full speed, because a loss shows only once there is a new leader. */
  finish(): void {
    this.isFinishing = true;
    while (this.run.stopReason === null && this.steps.next().done !== true)
      this.run.runTo(this.run.world.nowUs + FINISH_STEP_US);
  }

  private *play(seed: number): Generator<void> {
    const { run } = this;
    const { world } = run;
    const prng = createPrng(seed, 'chaos');
    const between = (from: number, to: number): number => from + ((to - from) * prng.below(101)) / 100;
    yield* this.wait(between(0, 0.3));
    while (!this.isFinishing) {
      const fault = toleratedFault(world, prng);
      if (fault === null) {
        yield* this.wait(0.1);
        continue;
      }
      const { kind, machine, commands, undo } = fault;
      const applied: AppliedFault = { kind, machine, fromUs: world.nowUs, untilUs: null };
      this.faults.push(applied);
      for (const command of commands) run.issue(command);
      yield* this.wait(between(0.3, 3));
      if (kind === 'power' || kind === 'replaceDisk')
        yield* this.wait(MAX_FAILOVER_SESSIONS, () => hasFailedOver(world, machine));
      if (kind === 'stop')
        yield* this.wait(MAX_FAILOVER_SESSIONS, () => runnerOf(world, machine)?.state.process.status !== 'running');
      for (const command of undo) run.issue(command);
      applied.untilUs = world.nowUs;
      // This outlasts the old session of a restarted server, which the controller trusts until then.
      yield* this.wait(between(1.5, 2.5));
    }
  }

  /** Waits for a number of the brokers' session timeouts, or until `isDone`. */
  private *wait(sessionCount: number, isDone = (): boolean => false): Generator<void> {
    const { world } = this.run;
    const untilUs = world.nowUs + sessionCount * sessionTimeoutMs(world) * 1000;
    while (world.nowUs < untilUs && !isDone()) yield;
  }
}
