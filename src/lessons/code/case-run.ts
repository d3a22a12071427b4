import { msToUs, type InstantUs, type Offset } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { programOf } from '../../engine/machine/runner.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { World } from '../../engine/world/world-state.ts';
import { checkpointWorld, type WorldCheckpoint } from '../../engine/world/world.ts';
import { issueCommandNow, playerFrom, playUntil, type Player } from '../../runtime/in-process/player.ts';
import type { SharedCommand } from '../../scenario/links/shared-run.ts';
import type { CodeExercise, Rule } from '../format/code-exercise.ts';
import type { CaseResult, Fault, Violation } from './check-result.ts';
import { findViolation } from './guarantee.ts';
import { isAtRest, readResults, type Reading } from './read-results.ts';
import { completeSpec } from '../../engine/client/application/application-spec.ts';
import { partitionName } from '../../engine/kernel/partition-name.ts';

/** How often a run is looked at. */
const STEP_US = msToUs(1000);
/** A run is over once it has been at rest for this long, which covers a heartbeat and its response. */
const QUIET_US = msToUs(4000);
/** A busy run is given up after this long without a result for another order. */
const STALLED_US = msToUs(60_000);
const DEFAULT_SESSION_MS = 45_000;
const MAX_RUN_US = msToUs(300_000);

/** The events that mean that the run is still going on. `LineReached` counts unless it is idle. */
const ACTIVITY: ReadonlySet<string> = new Set([
  'ProcessStarting',
  'ProcessResumed',
  'ProcessKilled',
  'GroupRebalanceStarted',
  'GenerationLost',
  'PartitionsAssigned',
  'RecordsAcknowledged',
  'LeaderElected',
]);

export type Judgement = Pick<CaseResult, 'outcome' | 'violation' | 'busyWith'>;

/** A run of the learner's code that continues from a checkpoint, and keeps its trace. */
export class CaseRun {
  readonly trace: TraceRecord[];
  readonly commands: SharedCommand[] = [];
  /** The checkpoint before each step, which only the run without faults keeps. */
  readonly checkpoints: WorldCheckpoint[] = [];
  /** The packets that any machine has sent, which only the run without faults keeps. */
  readonly packets: Packet[] = [];
  readonly #player: Player;
  readonly #exercise: CodeExercise;
  readonly #isBaseline: boolean;
  /** The offsets that the application's group has committed since the checkpoint. */
  readonly #committed = new Map<string, Offset>();
  #activeUs: InstantUs;

  /** `earlier` is the trace of the run that the checkpoint comes from, or null to play the run without faults. */
  constructor(
    exercise: CodeExercise,
    scenario: Scenario,
    checkpoint: WorldCheckpoint,
    earlier: readonly TraceRecord[] | null,
  ) {
    this.#exercise = exercise;
    this.#isBaseline = earlier === null;
    this.#activeUs = checkpoint.atUs;
    this.trace = (earlier ?? []).filter(({ id }) => id.atUs < checkpoint.atUs);
    const commands = scenario.commands.filter(({ atMs }) => Math.round(atMs * 1000) > checkpoint.atUs);
    const packets = (sent: readonly Packet[]): void => {
      this.packets.push(...sent);
    };
    this.#player = playerFrom({ ...scenario, commands }, checkpoint, {
      seed: scenario.seed,
      onTrace: (record) => this.#onTrace(record),
      sink: this.#isBaseline ? { packets } : {},
    });
  }

  get world(): World {
    return this.#player.world;
  }

  #onTrace(record: TraceRecord): void {
    const { event, id } = record;
    this.trace.push(record);
    if (event.type === 'OffsetsCommitted' && event.groupId === completeSpec(this.#exercise.application).group)
      for (const { topic, partition, offset } of event.offsets)
        this.#committed.set(partitionName(topic, partition), offset);
    if (event.type === 'LineReached' ? !event.isIdle : ACTIVITY.has(event.type)) this.#activeUs = id.atUs;
  }

  runTo(atUs: InstantUs): void {
    playUntil(this.#player, atUs / 1000);
  }

  issue(command: Command): void {
    const rejection = issueCommandNow(this.#player, command);
    if (rejection !== null) throw new Error(`The check could not issue ${command.type}: ${rejection.reason}`);
    this.commands.push({ atUs: this.world.nowUs, command });
    this.#activeUs = this.world.nowUs;
  }

  /** Plays until a condition holds, or for at most `limitUs`. */
  runUntil(isDone: () => boolean, limitUs: number): void {
    const endUs = this.world.nowUs + limitUs;
    while (this.world.nowUs < endUs && !isDone()) this.runTo(this.world.nowUs + STEP_US);
  }

  /** Plays until the outcome is certain, and returns it. */
  judge(fault: Fault): Judgement {
    const { guarantee } = this.#exercise;
    const startUs = this.world.nowUs;
    const stalledUs = STALLED_US + (fault.kind === 'none' ? 0 : this.#sessionUs());
    let progress = { count: 0, atUs: startUs };
    for (;;) {
      if (this.#isBaseline) this.checkpoints.push(checkpointWorld(this.world));
      this.runTo(this.world.nowUs + STEP_US);
      const { nowUs } = this.world;
      const reading = readResults(this.world, this.#exercise);
      const violation = reading.isReadable ? this.#findViolation(reading, fault) : null;
      // A table may be judged at once for a duplicate. A topic is read to its end, because a reordering may follow.
      if (violation?.kind === 'duplicate' && 'table' in violation.place) return { outcome: 'failed', violation };
      const count = guarantee.reduce((sum, rule) => sum + new Set(reading.ordersIn(rule)).size, reading.input.length);
      if (count > progress.count || this.#player.pending.length > 0) progress = { count, atUs: nowUs };
      // An automatic commit may come long after the work.
      if (violation?.kind !== 'uncommitted' && this.#isOver(reading))
        return {
          outcome: violation !== null ? 'failed' : reading.input.length > 0 ? 'passed' : 'inconclusive',
          violation,
        };
      if (nowUs - progress.atUs >= stalledUs)
        return violation === null ? this.#giveUp() : { outcome: 'failed', violation };
      if (nowUs - startUs >= MAX_RUN_US) return this.#giveUp();
    }
  }

  /** Returns how long a restarted instance may have to wait for its predecessor's session to expire. */
  #sessionUs(): number {
    const configs = { ...this.world.profile.consumerConfigs, ...this.#exercise.application.consumerConfigs };
    return msToUs(Number(configs['session.timeout.ms'] ?? DEFAULT_SESSION_MS));
  }

  #giveUp(): Judgement {
    const sinceUs = this.world.nowUs - STALLED_US / 2;
    const busyWith = this.trace
      .flatMap(({ event, id }) => (event.type === 'LineReached' && id.atUs > sinceUs ? (event.order ?? []) : []))
      .at(-1);
    return { outcome: 'inconclusive', violation: null, ...(busyWith !== undefined && { busyWith }) };
  }

  #findViolation(reading: Reading, { kind }: Fault): Violation | null {
    const { guarantee, endsWithoutLag = false, application } = this.#exercise;
    const hasCrashed = kind === 'crash';
    const rules = guarantee.map((rule): Rule =>
      hasCrashed && rule.repeatsAfterCrash === true ? { ...rule, times: 'atLeastOnce' } : rule,
    );
    const lostRequests = hasCrashed && application.program.includes('forNewOrders') ? 1 : 0;
    const violation = findViolation(rules, { ...reading, lostRequests });
    const order = endsWithoutLag && kind === 'none' ? reading.firstUncommitted(this.#committed) : undefined;
    return (
      violation ?? (order === undefined ? null : { kind: 'uncommitted', place: { topic: application.topic }, order })
    );
  }

  #isOver({ isCommitted }: Reading): boolean {
    const isQuiet = this.world.nowUs - this.#activeUs >= QUIET_US && this.#player.pending.length === 0;
    return isQuiet && isCommitted && this.areInstancesAtRest();
  }

  /** Returns whether all instances that are not paused have come to rest. */
  areInstancesAtRest(): boolean {
    const { world } = this;
    return world.runners
      .filter((runner) => programOf(runner).kind === 'application' && runner.state.process.status !== 'paused')
      .every((runner) => isAtRest(world, runner));
  }
}
