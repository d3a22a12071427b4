import type { InvariantViolation, Loss, PermittedLoss } from '../../engine/invariants/invariant.ts';
import type { Claim } from '../../engine/world/claim.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { hashOf, newPlayer, playUntil, type Player } from './player.ts';
import { projectView } from '../../projection/cluster/project.ts';
import type { View } from '../../projection/view.ts';
import { eventsOf, claimTimes, type ClaimContext } from '../../scenario/claims/claim-context.ts';
import { evaluateClaim } from '../../scenario/claims/evaluate-claim.ts';
import type { ClaimResult } from '../../scenario/claims/claim-result.ts';
import { isExpected, rejectedCommands, type RejectedCommand } from '../../scenario/claims/rejected-commands.ts';
import { ProcessingHistory } from '../../projection/processing/processing-history.ts';
import { sampleLoad, type LoadSample } from '../../projection/load/load-sample.ts';
import { required } from '../../engine/kernel/assert.ts';

export interface PlayOptions {
  readonly seed?: number;
  /** Defaults to the scenario's duration. */
  readonly untilMs?: number;
  readonly onTrace?: (record: TraceRecord, world: World) => void;
}

export interface EvaluatedClaim {
  readonly claim: Claim;
  /** Null if the run ended before the claim's time. */
  readonly verdict: ClaimResult | null;
}

/** The result of playing a scenario to its end. */
export interface ScenarioRun {
  readonly untilMs: number;
  /** In the scenario's order. */
  readonly claims: readonly EvaluatedClaim[];
  /** Rejected commands that no claim expects. */
  readonly unexpected: readonly RejectedCommand[];
  readonly violations: readonly InvariantViolation[];
  /** Records lost because faults exceeded the durability guarantee. They are reported but do not fail the run. */
  readonly losses: readonly Loss[];
  /** Records that a leader acknowledged with acks=1, and that a later leader lacks. */
  readonly permittedLosses: readonly PermittedLoss[];
  readonly traceHash: string;
  readonly stepCount: number;
  /** The final state. */
  readonly world: World;
}

/**
 * Returns true if every claim was evaluated and holds, no invariant was violated and no command was unexpectedly
 * rejected.
 */
export function passed(run: ScenarioRun): boolean {
  return (
    run.claims.every(({ verdict }) => verdict?.holds === true) &&
    run.violations.length === 0 &&
    run.unexpected.length === 0
  );
}

/** Plays a scenario in this thread and evaluates each claim at exactly its time. */
export function playScenario(scenario: Scenario, options: PlayOptions = {}): ScenarioRun {
  const untilMs = options.untilMs ?? scenario.untilMs;
  const { claims } = scenario;
  const trace: TraceRecord[] = [];
  const retained = new Set(['CommandRefused', ...claims.flatMap(eventsOf)]);
  const onTrace = (record: TraceRecord, world: World): void => {
    if (retained.has(record.event.type)) trace.push(record);
    processing?.traced(record, world);
    options.onTrace?.(record, world);
  };
  const player = newPlayer(scenario, { ...(options.seed === undefined ? {} : { seed: options.seed }), onTrace });
  const processing = claims.some(({ type }) => type === 'guaranteeHolds') ? new ProcessingHistory(player.world) : null;
  const judgements = new Map<Claim, ClaimResult>();
  const views = new Map<number, View>();
  const loads = new Map<number, LoadSample>();
  for (const ms of [...new Set(claims.flatMap(claimTimes))].filter((one) => one <= untilMs).sort((a, b) => a - b)) {
    playUntil(player, ms);
    loads.set(ms, sampleLoad(player.world));
    const evidence = claimContextOf(player, { trace, views, loads, processing: processing?.before(Infinity) ?? [] });
    views.set(ms, evidence.view);
    for (const claim of claims) if (claim.atMs === ms) judgements.set(claim, evaluateClaim(claim, evidence));
  }
  playUntil(player, untilMs);
  return {
    untilMs,
    claims: claims.map((claim) => ({ claim, verdict: judgements.get(claim) ?? null })),
    unexpected: rejectedCommands({ rejections: player.rejections, trace, world: player.world }).filter(
      (one) => !isExpected(one, claims),
    ),
    violations: player.checker.checkerState.violations,
    losses: player.checker.checkerState.losses,
    permittedLosses: player.checker.checkerState.permittedLosses,
    traceHash: hashOf(player),
    stepCount: player.world.stepCount,
    world: player.world,
  };
}

function claimContextOf(
  player: Player,
  run: {
    readonly trace: readonly TraceRecord[];
    readonly views: ReadonlyMap<number, View>;
    readonly loads: ReadonlyMap<number, LoadSample>;
  } & Pick<View, 'processing'>,
): ClaimContext {
  const { world, checker, rejections } = player;
  const view = projectView({ world, checkerState: checker.checkerState, events: [], processing: run.processing });
  return {
    world,
    view,
    rejections,
    trace: run.trace,
    checkerState: checker.checkerState,
    loadAt: (ms) => required(run.loads.get(ms), `a sample of the load at ${ms} ms`),
    viewAt: (ms) => {
      const earlier = run.views.get(ms);
      if (earlier === undefined) throw new Error(`no view was kept at ${ms} ms`);
      return earlier;
    },
  };
}
