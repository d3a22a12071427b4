import { assert } from '../../engine/kernel/assert.ts';
import { inEachLanguage, type LocalizedText } from '../../engine/kernel/language.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { hasTarget, type Command } from '../../engine/world/command.ts';
import { checkEnteredCommand } from '../../engine/world/commands.ts';
import type { World } from '../../engine/world/world-state.ts';
import { projectView } from '../../projection/cluster/project.ts';
import { SAMPLE_US } from '../../projection/metrics/recorder.ts';
import type { View } from '../../projection/view.ts';
import { issueCommandNow, newPlayer, playUntil, type Player } from '../../runtime/in-process/player.ts';
import { ALERTS } from './alerts.ts';
import { ACTION_MS, durationOf, type Action, type Attempt, type Step } from './attempt.ts';
import type { ScheduledChange } from './cause.ts';
import { Deployment, type Delayed } from './deployments.ts';
import { Monitor } from './monitor.ts';
import { affectsShop, isOperatorCommand, validateRelease } from './permissions.ts';
import type { CasePlan } from './plan-case.ts';
import { CLIENTS, SHOP, type ClientName } from './shop.ts';

/** Receives what an operator's tools collect. */
export interface RunObserver {
  traced(record: TraceRecord, world: World): void;
  sent(world: World, packets: readonly Packet[]): void;
  sample(world: World): void;
}

/** An action that can affect the shop. The requests of one terminal command are one change. */
export interface Change {
  readonly atMs: number;
  readonly action: Action;
  /** The indexes of its steps in the attempt. */
  readonly steps: number[];
  /** Whether the network team found a fault. */
  readonly foundFault?: boolean;
  /** When the release was deployed that a rollback has undone, unless that was before the run. */
  readonly undoneMs?: number;
}

const SAMPLE_MS = SAMPLE_US / 1000;
const CONSUMERS_START_MS = 10_000;
const CHECKOUT_START_MS = 15_000;
/** The time that the engineer on call needs to get to a computer. */
const RESPONSE_MS = 30_000;
const MAX_ALERT_DELAY_MS = 600_000;
/** The requests of one terminal command are less than this apart. */
export const SAME_COMMAND_MS = 10_000;

/** Plays a case in this thread. */
export class OnCallRun {
  readonly plan: CasePlan;
  readonly monitor = new Monitor();
  readonly steps: Step[] = [];
  readonly changes: Change[] = [];
  alertMs = 0;
  readonly #player: Player;
  readonly #observer: RunObserver | undefined;
  readonly #deployments: Readonly<Record<ClientName, Deployment>>;
  readonly #agenda: { readonly atMs: number; readonly run: () => void }[] = [];

  constructor(plan: CasePlan, observer?: RunObserver) {
    const { cause, seed } = plan;
    this.plan = plan;
    this.#observer = observer;
    const { title } = ALERTS[plan.alert];
    this.#player = newPlayer(
      { format: 1, name: 'on-call', title, seed, cluster: SHOP, commands: [], claims: [], untilMs: 0 },
      {
        unchecked: true,
        onTrace: (record, world) => {
          this.monitor.ledger.traced(record, world);
          observer?.traced(record, world);
        },
        sink: {
          packets: (packets) => {
            this.monitor.ledger.sent(this.world, packets);
            observer?.sent(this.world, packets);
          },
        },
      },
    );
    this.#deployments = {
      checkout: new Deployment('checkout', cause),
      billing: new Deployment('billing', cause),
      analytics: new Deployment('analytics', cause),
    };
    for (const client of CLIENTS)
      this.#at(client === 'checkout' ? CHECKOUT_START_MS : CONSUMERS_START_MS, () =>
        this.#schedule(this.#deployments[client].scale(1)),
      );
    for (const change of cause.changes) this.#planChange(plan.causeMs, change);
    for (const change of plan.distraction.changes) this.#planChange(plan.distractionMs, change);
  }

  get world(): World {
    return this.#player.world;
  }

  get nowMs(): number {
    return this.world.nowUs / 1000;
  }

  get openedMs(): number {
    return this.alertMs + RESPONSE_MS;
  }

  project(): View {
    const checkerState = { violations: [], losses: [], permittedLosses: [] };
    return projectView({ world: this.world, checkerState, events: [] });
  }

  /** Issues a command without recording a step. The world rejects a needless one, such as killing a stopped process. */
  issue(command: Command): void {
    issueCommandNow(this.#player, command);
  }

  /** Plays until the case opens, and then repeats an attempt. Returns the number of steps that were rejected. */
  open({ steps, elapsedMs }: Pick<Attempt, 'steps' | 'elapsedMs'>): number {
    const hasFired = (): boolean => this.monitor.firing.has(this.plan.alert);
    this.runUntil(this.plan.causeMs + MAX_ALERT_DELAY_MS, hasFired);
    assert(hasFired(), `the alert ${this.plan.alert} to fire with the seed ${this.plan.seed}`);
    this.alertMs = this.nowMs;
    const rejected = steps.filter(({ atMs, action }) => {
      this.runUntil(this.openedMs + atMs);
      const isRejected = this.perform(action) !== null;
      // Another engine version may reject a stored step, which the attempt still keeps.
      if (isRejected) this.steps.push({ atMs, action });
      return isRejected;
    });
    this.runUntil(this.openedMs + elapsedMs);
    return rejected.length;
  }

  runUntil(untilMs: number, stopsEarly?: () => boolean): void {
    while (this.nowMs < untilMs && stopsEarly?.() !== true) {
      while ((this.#agenda[0]?.atMs ?? Infinity) <= this.nowMs) this.#agenda.shift()?.run();
      const sampleMs = (Math.floor(this.nowMs / SAMPLE_MS) + 1) * SAMPLE_MS;
      playUntil(this.#player, Math.min(untilMs, sampleMs, this.#agenda[0]?.atMs ?? Infinity));
      if (this.nowMs === sampleMs) this.#observer?.sample(this.world);
      if (this.nowMs % 1000 === 0) this.monitor.sample(this.world);
    }
  }

  /** Carries out an action to its end. Returns the reason if it is rejected, which takes no time. */
  perform(action: Action): LocalizedText | null {
    const rejection = this.#validate(action);
    if (rejection !== null) return rejection;
    const atMs = this.nowMs;
    const isReadOnly = action.type === 'terminal' && !affectsShop(action.command);
    const step =
      this.steps.push({ atMs: atMs - this.openedMs, action: isReadOnly ? { ...action, line: '' } : action }) - 1;
    const findings = this.#begin(action);
    if (!isReadOnly) this.#recordChange({ atMs, action, steps: [step], ...findings });
    this.runUntil(atMs + durationOf(action));
    return null;
  }

  #validate(action: Action): LocalizedText | null {
    if (action.type === 'redeploy')
      return validateRelease(action.client, { ...this.#deployments[action.client].release.configs, ...action.configs });
    if (action.type !== 'terminal') return null;
    const reason = isOperatorCommand(action.command)
      ? checkEnteredCommand(this.world, action.command)
      : 'not available on call.';
    return reason === null ? null : inEachLanguage(() => reason);
  }

  #begin(action: Action): Pick<Change, 'foundFault' | 'undoneMs'> {
    switch (action.type) {
      case 'terminal':
        this.issue(action.command);
        break;
      case 'restart':
      case 'replaceDisk': {
        const { type, machine } = action;
        this.#schedule([
          [0, { type: 'stopProcess', machine }],
          [30_000, { type: type === 'restart' ? 'killProcess' : type, machine }],
          [ACTION_MS[type] - 10_000, { type: 'start', machine }],
        ]);
        break;
      }
      case 'redeploy':
        this.#schedule(this.#deployments[action.client].deploy({ configs: action.configs }, this.nowMs));
        break;
      case 'scale':
        this.#schedule(this.#deployments[action.client].scale(action.count));
        break;
      case 'rollBack': {
        const undoneMs = this.#deployments[action.client].release.atMs;
        this.#schedule(this.#deployments[action.client].rollBack());
        return undoneMs === 0 ? {} : { undoneMs };
      }
      case 'checkLink': {
        const repair = linkRepair(this.world, action);
        if (repair !== null) this.#schedule([[ACTION_MS.checkLink - 15_000, repair]]);
        return { foundFault: repair !== null };
      }
    }
    return {};
  }

  #recordChange(change: Change): void {
    const last = this.changes.at(-1);
    const isSameLine =
      last?.action.type === 'terminal' && change.action.type === 'terminal' && last.action.line === change.action.line;
    const lastStepMs = this.openedMs + (this.steps[last?.steps.at(-1) ?? 0]?.atMs ?? 0);
    if (isSameLine && change.atMs - lastStepMs < SAME_COMMAND_MS) last.steps.push(...change.steps);
    else this.changes.push(change);
  }

  #planChange(fromMs: number, change: ScheduledChange): void {
    this.#at(fromMs + (change.afterMs ?? 0), () =>
      this.#schedule(
        'command' in change
          ? [[0, change.command]]
          : this.#deployments[change.client].deploy(change.release, this.nowMs),
      ),
    );
  }

  #schedule(commands: readonly Delayed[]): void {
    for (const [afterMs, command] of commands) this.#at(this.nowMs + afterMs, () => this.issue(command));
  }

  #at(atMs: number, run: () => void): void {
    this.#agenda.splice(this.#agenda.findLastIndex((one) => one.atMs <= atMs) + 1, 0, { atMs, run });
  }
}

/** Returns the command that restores a link, or null if nothing is wrong with it. */
function linkRepair(
  { commands, profile }: World,
  { from, to }: { readonly from: string; readonly to: string },
): Command | null {
  const last = commands.findLast(
    ({ command }) =>
      hasTarget(command, 'link') && [command.from, command.to].every((end) => end === from || end === to),
  )?.command;
  if (last?.type === 'cutLink') return { type: 'healLink', from, to };
  const usual = { latencyMs: profile.links.clientToBroker.latencyUs / 1000, lossPercent: 0 };
  return last?.type === 'slowLink' && last.latencyMs > usual.latencyMs ? { ...last, ...usual } : null;
}
