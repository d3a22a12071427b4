import type { Scenario } from '../engine/world/scenario.ts';
import {
  type GuaranteeViolation,
  type GuaranteeEvidence,
  GUARANTEE_EVENTS,
  findViolation,
} from '../scenario/claims/guarantees.ts';
import { type ScheduleHost, nowMs, acceptedCommands } from './fault-schedule.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { newPlayer, playerFrom, playUntil } from '../runtime/in-process/player.ts';
import { type WorldCheckpoint, checkpointWorld } from '../engine/world/world.ts';
import type { World } from '../engine/world/world-state.ts';
import { violationsOf } from '../engine/invariants/checker.ts';
import { settleTopicConfigs } from '../engine/invariants/requested-configs.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { ProcessingHistory } from '../projection/processing/processing-history.ts';
import { projectView } from '../projection/cluster/project.ts';
import type { View } from '../projection/view.ts';
import { GUARANTEE_WORDS } from '../scenario/claims/describe-guarantee.ts';
import { localize } from '../engine/kernel/language.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

/** A replay runs this long past the step that threw, because with fewer commands the crash can come later. */
const CRASH_MARGIN_MS = 5000;
/** `written-once` sees a duplicate only after a request timeout and ten more acknowledgements. */
const INVARIANT_DELAY_MS = 45_000;

/** A drill also needs to know which clients failed while the cluster booted. */
const KEPT_EVENTS: readonly string[] = [...GUARANTEE_EVENTS, 'ClientStartFailed', 'ConsumerFailed', 'ProducerFailed'];

/** A run that violates a guarantee. */
export interface Counterexample {
  /** An ordinary scenario with one claim, which fails: that the guarantee holds. */
  readonly scenario: Scenario;
  readonly violation: GuaranteeViolation;
  /** The first invariant that the run violates. If there is none, the settings and faults allow the violation. */
  readonly engineBug: string | null;
  /** The index of the first command that is not part of the cluster's set-up. */
  readonly firstStep: number;
}

/** A run without invariant checks that keeps the events which the guarantees need. */
export interface GuaranteeRun extends ScheduleHost, GuaranteeEvidence {
  readonly trace: TraceRecord[];
  readonly history: ProcessingHistory;
}

/** Starts a run at time zero, or continues from a checkpoint. */
export function newGuaranteeRun(scenario: Scenario, from?: RunCheckpoint): GuaranteeRun {
  const trace = [...(from?.trace ?? [])];
  const onTrace = (record: TraceRecord, world: World): void => {
    history.traced(record, world);
    if (KEPT_EVENTS.includes(record.event.type)) trace.push(record);
    run.watcher?.(record);
  };
  const player =
    from === undefined
      ? newPlayer(scenario, { unchecked: true, onTrace })
      : playerFrom(scenario, from.world, { onTrace });
  const history = new ProcessingHistory(player.world, from?.history);
  const run: GuaranteeRun = {
    player,
    world: player.world,
    trace,
    history,
    get view() {
      return { processing: history.before(Infinity) };
    },
    watcher: null,
    advance: (untilMs) => withCrashScenario(player.world, () => playUntil(player, untilMs)),
  };
  return run;
}

export function viewOfRun({ world, player }: GuaranteeRun): View {
  return projectView({ world, checkerState: player.checker.checkerState, events: [] });
}

/** An exception in the engine, with the scenario that reproduces it. */
export class EngineCrash extends Error {
  readonly scenario: Scenario;

  constructor(world: World, cause: unknown) {
    super(errorMessage(cause), { cause });
    this.name = 'EngineCrash';
    const untilMs = Math.ceil(nowMs(world)) + CRASH_MARGIN_MS;
    const claims = [{ type: 'invariantsHold', atMs: untilMs } as const];
    this.scenario = { ...world.scenario, commands: acceptedCommands(world), claims, untilMs };
  }
}

/** Calls `play`, and rethrows any exception as an `EngineCrash` of this world. */
export function withCrashScenario(world: World, play: () => void): void {
  try {
    play();
  } catch (error) {
    throw error instanceof EngineCrash ? error : new EngineCrash(world, error);
  }
}

export interface RunCheckpoint {
  readonly world: WorldCheckpoint;
  readonly trace: readonly TraceRecord[];
  readonly history: ProcessingHistory;
}

export function checkpointRun({ world, trace, history }: GuaranteeRun): RunCheckpoint {
  return { world: checkpointWorld(world), trace: [...trace], history };
}

/** Returns a run so far as a scenario that ends now and claims that the guarantee holds. */
export function scenarioOfViolation(world: World, { guarantee }: GuaranteeViolation): Scenario {
  const untilMs = nowMs(world);
  return {
    ...world.scenario,
    name: `counterexample-${guarantee}`,
    title: localize(GUARANTEE_WORDS, ({ titles }) => titles[guarantee]),
    commands: acceptedCommands(world),
    claims: [{ type: 'guaranteeHolds', atMs: untilMs, guarantee }],
    untilMs,
  };
}

/** Replays a scenario, and returns the violation of the guarantee that it claims, or null. */
export function violationIn(scenario: Scenario): GuaranteeViolation | null {
  const claim = scenario.claims.find((one) => one.type === 'guaranteeHolds');
  if (claim === undefined) return null;
  const run = newGuaranteeRun(scenario);
  run.advance(claim.atMs);
  return findViolation(claim.guarantee, run, claim.group);
}

/** Replays a counterexample with the invariants, and describes the first one that is violated. Its faults begin after `openMs`. */
export function engineBugIn(scenario: Scenario): string | null {
  const player = newPlayer(scenario);
  withCrashScenario(player.world, () => {
    playUntil(player, scenario.openMs ?? 0);
    settleTopicConfigs(player.checker.checkerState.requested, clusterImage(player.world).topics);
    playUntil(player, scenario.untilMs + INVARIANT_DELAY_MS);
  });
  const [first] = violationsOf(player.checker);
  return first === undefined ? null : `${first.invariant}: ${first.detail}`;
}
