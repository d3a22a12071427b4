import { hasConsumer } from '../../../engine/client/application/application-spec.ts';
import { MAX_RESTARTS } from '../../../engine/machine/process-slot.ts';
import type { Violation } from '../../../lessons/code/check-result.ts';
import { findViolation } from '../../../lessons/code/guarantee.ts';
import type { Place, Rule } from '../../../lessons/format/code-exercise.ts';
import type { Instance } from './instance.ts';
import type { InFlight } from './lossy-proxy.ts';
import { isSamePoint, type Point } from './progress.ts';
import type { RealApplication, RealSite } from './real-application.ts';
import type { RealFault, SimulatedCase } from './simulate.ts';

export interface RealOutcome {
  readonly violation: Violation | null;
  readonly ordersIn: (place: Place) => readonly string[];
  readonly thrown: readonly string[];
}

/** An instance's name, with its current JVM. */
interface Slot {
  readonly name: string;
  instance: Instance;
  restartsLeft: number;
}

/** Plays a simulated case with the Java client, and restarts failed instances as the simulation does. */
export class RealCase {
  readonly #site: RealSite;
  readonly #simulated: SimulatedCase;
  readonly #application: RealApplication;
  readonly #failLeader: () => Promise<void>;
  readonly #slots: Slot[] = [];
  readonly #errors: unknown[] = [];
  #writtenCount = 0;
  #hasFault = false;
  #releasePausedLine: (() => void) | null = null;

  /** `failLeader` resolves once the broker has been killed, for which it waits until all its cases are ready. */
  constructor(site: RealSite, simulated: SimulatedCase, application: RealApplication, failLeader: () => Promise<void>) {
    this.#site = site;
    this.#simulated = simulated;
    this.#application = application;
    this.#failLeader = failLeader;
  }

  async play(): Promise<RealOutcome> {
    const { fault, exercise, backlogCount, input } = this.#simulated;
    const application = this.#application;
    try {
      await application.prepare(this.#site, 'topic' in fault ? fault.topic : null);
      await this.#writeInput(backlogCount);
      if ('api' in fault) this.#loseMessages(fault);
      const first = this.#addInstance(exercise.client);
      await this.#superviseUntil('the fault', () => this.#hasFault || first.instance.exitCode !== null);
      if (!this.#hasFault) throw new Error(`Java ended before the fault:\n${first.instance.log}`);
      await this.#writeInput(input.length);
      if (fault.kind === 'pause') {
        const second = this.#addInstance('second');
        await this.#superviseUntil('the takeover', () => this.#areAtRest([second]));
        first.instance.signal('SIGCONT');
        this.#releasePausedLine?.();
      }
      await this.#superviseUntil(
        'its end',
        async () => this.#areAtRest(this.#slots) || (await this.#hasDuplicateRow()),
      );
      application.stop();
      return await this.#judge();
    } finally {
      application.stop();
    }
  }

  #loseMessages(fault: RealFault & InFlight): void {
    const { proxy } = this.#site.brokers;
    const clientId = this.#application.prefix + this.#simulated.exercise.client;
    const noteFault = (): boolean => (this.#hasFault = true);
    if (fault.kind === 'lostResponse') proxy.lose(clientId, 'responses', fault, noteFault);
    // To the client and the next leader, a batch that was never replicated equals one that never arrived.
    else proxy.lose(clientId, 'requests', fault, () => void this.#failLeader().then(noteFault));
  }

  #addInstance(name: string): Slot {
    const slot = { name, instance: this.#start(name), restartsLeft: MAX_RESTARTS };
    this.#slots.push(slot);
    return slot;
  }

  #start(name: string): Instance {
    return this.#application.start(this.#site, {
      name,
      route: 'api' in this.#simulated.fault ? 'proxied' : 'direct',
      beforeLine: (point, instance) =>
        this.#beforeLine(point, instance).catch((error: unknown) => {
          this.#errors.push(error);
        }),
    });
  }

  async #beforeLine(point: Point, instance: Instance): Promise<void> {
    const { fault, spec, pollEnds } = this.#simulated;
    if (this.#hasFault) return;
    if ('at' in fault && isSamePoint(point, fault.at)) {
      if (fault.kind === 'leaderFailure') await this.#failLeader();
      else instance.signal(fault.kind === 'crash' ? 'SIGKILL' : 'SIGSTOP');
      this.#hasFault = true;
      // SIGSTOP takes a while to reach every thread, in which the line could still run.
      if (fault.kind === 'pause') await new Promise<void>((resolve) => void (this.#releasePausedLine = resolve));
    } else if (fault.kind === 'none') this.#hasFault = point.received > 0;
    else if (spec.program[point.line - 1] === 'poll' && point.received === this.#writtenCount) {
      // Up to the fault, the later orders arrive in the batches in which the simulated consumer has polled them.
      const needed = 'at' in fault ? fault.at.received : Infinity;
      await this.#writeInput(pollEnds.find((end) => end > point.received && end <= needed) ?? 0);
    }
  }

  /** Writes to the input topic until it has this many orders. */
  async #writeInput(count: number): Promise<void> {
    const { spec, input } = this.#simulated;
    const orders = input.slice(this.#writtenCount, count);
    if (!hasConsumer(spec) || orders.length === 0) return;
    this.#writtenCount += orders.length;
    await this.#site.operator.call('writeTopic', this.#application.prefix + spec.topic, orders);
  }

  #superviseUntil(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    return this.#application.waitUntil(what, async () => {
      if (this.#errors.length > 0) throw new Error(`A hook failed: ${String(this.#errors[0])}`);
      if (await holds()) return true;
      for (const slot of this.#slots.filter((one) => this.#hasFault && willRestart(one))) {
        slot.restartsLeft -= 1;
        slot.instance = this.#start(slot.name);
      }
      return false;
    });
  }

  /** Returns whether each instance has ended for good or is idle, and one of them has read all input if any runs. */
  #areAtRest(slots: readonly Slot[]): boolean {
    const { spec, input } = this.#simulated;
    const running = slots.map(({ instance }) => instance).filter(({ exitCode }) => exitCode === null);
    if (slots.some(willRestart) || !running.every(({ isIdle }) => isIdle)) return false;
    return running.length === 0 || !hasConsumer(spec) || running.some(({ position }) => position === input.length);
  }

  /** Returns whether a table has a forbidden duplicate. That ends a case at once, as it does in the check. */
  async #hasDuplicateRow(): Promise<boolean> {
    for (const rule of this.#rules()) {
      if (!('table' in rule) || rule.times !== 'exactlyOnce') continue;
      const rows = await this.#application.read(this.#site, rule);
      if (new Set(rows).size < rows.length) return true;
    }
    return false;
  }

  #rules(): readonly Rule[] {
    const { exercise, fault } = this.#simulated;
    return exercise.guarantee.map((rule) =>
      fault.kind === 'crash' && rule.repeatsAfterCrash === true ? { ...rule, times: 'atLeastOnce' } : rule,
    );
  }

  async #judge(): Promise<RealOutcome> {
    const { exercise, spec, input, fault } = this.#simulated;
    const contents = new Map<string, readonly string[]>();
    for (const rule of exercise.guarantee)
      contents.set(describePlace(rule), await this.#application.read(this.#site, rule));
    const ordersIn = (place: Place): readonly string[] => contents.get(describePlace(place)) ?? [];
    const lostRequests = spec.program.includes('forNewOrders') && fault.kind === 'crash' ? 1 : 0;
    return {
      violation: findViolation(this.#rules(), { input, ordersIn, lostRequests }),
      ordersIn,
      thrown: this.#application.instances.flatMap(({ thrown }) => thrown.map(({ error }) => error)),
    };
  }
}

function willRestart({ instance: { exitCode }, restartsLeft }: Slot): boolean {
  return exitCode !== null && exitCode !== 0 && restartsLeft > 0;
}

export function describePlace(place: Place): string {
  return 'table' in place ? `table ${place.table}` : `topic ${place.topic}`;
}
