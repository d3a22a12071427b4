import type { Scenario } from '../engine/world/scenario.ts';
import type { Guarantee } from '../engine/world/claim.ts';
import { type FaultKind, FAULT_KINDS } from './fault-kinds.ts';
import {
  type RunCheckpoint,
  checkpointRun,
  type GuaranteeRun,
  newGuaranteeRun,
  type Counterexample,
  scenarioOfViolation,
  engineBugIn,
} from './counterexample.ts';
import { searchScenarioOf, withProducers } from './search-scenario.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { nowMs, playSchedule, REPLICATION_MOMENTS, sessionTimeoutMs } from './fault-schedule.ts';
import { hostsWith, FAULT_SOURCES, restartsOf } from './faults.ts';
import type { World } from '../engine/world/world-state.ts';
import type { TraceEvent } from '../projection/view.ts';
import { findViolation } from '../scenario/claims/guarantees.ts';
import { createPrng, oneIn } from './prng.ts';
import { issueCommand } from '../engine/world/world.ts';

export interface SearchRequest {
  readonly scenario: Scenario;
  readonly guarantees: readonly Guarantee[];
  /** At least one. */
  readonly faults: readonly FaultKind[];
  /** The most power cuts in one schedule, 1 by default. */
  readonly powerCuts?: number;
}

/** A booted cluster from which every schedule starts. */
export interface Search {
  readonly request: SearchRequest;
  readonly scenario: Scenario;
  readonly booted: RunCheckpoint;
  /** The topics that are being written. */
  readonly topics: readonly string[];
}

const SEARCH_ERRORS = {
  'no-topic': 'the cluster has no topic to write to',
  'not-ready': 'the cluster acknowledges no record even without faults, so there is nothing to break',
} as const;

/** The cluster cannot be searched. */
export class SearchError extends Error {
  readonly reason: keyof typeof SEARCH_ERRORS;

  constructor(reason: keyof typeof SEARCH_ERRORS) {
    super(SEARCH_ERRORS[reason]);
    this.name = 'SearchError';
    this.reason = reason;
  }
}

const STEP_MS = 1000;
const MAX_BOOT_MS = 90_000;
const MAX_FAULTS = 6;
/** How long a cluster may take to recover, in session timeouts. */
const MAX_RECOVERY_SESSIONS = 8;

/** Boots the cluster until every producer's records are being acknowledged. */
export function prepareSearch(request: SearchRequest): Search {
  let scenario = searchScenarioOf(request.scenario);
  let run = boot(scenario);
  if (producerCount(run.world) === 0) {
    const topics = clusterImage(run.world).topics.flatMap(({ topic, internal }) => (internal ? [] : [topic]));
    if (topics.length === 0) throw new SearchError('no-topic');
    scenario = withProducers(scenario, topics);
    run = boot(scenario);
  }
  const topics = [...new Set(acknowledgementsSince(run, 0).map(({ topic }) => topic))];
  if (topics.length === 0) throw new SearchError('not-ready');
  const startMs = nowMs(run.world);
  return {
    request,
    scenario: { ...scenario, commands: [], openMs: startMs - STEP_MS, untilMs: startMs },
    booted: checkpointRun(run),
    topics,
  };
}

function boot(scenario: Scenario): GuaranteeRun {
  const run = newGuaranteeRun(scenario);
  const { world } = run;
  // The last set-up command needs some time to take effect.
  const setUpMs = Math.ceil(scenario.untilMs / STEP_MS) * STEP_MS + (scenario.commands.length > 0 ? 3 * STEP_MS : 0);
  const isReady = (): boolean => {
    const { liveBrokers, topics } = clusterImage(world);
    const writers = new Set(acknowledgementsSince(run, setUpMs).map(({ client }) => client));
    return (
      liveBrokers.length === hostsWith(world, 'broker').length &&
      (topics.length > 0 || scenario.cluster.topics.length === 0) &&
      writers.size >= producerCount(world) &&
      isFullyReplicated(world)
    );
  };
  run.advance(setUpMs);
  do run.advance(nowMs(world) + STEP_MS);
  while (!isReady() && nowMs(world) < setUpMs + MAX_BOOT_MS);
  return run;
}

function producerCount({ runners }: World): number {
  return runners.filter(({ state }) => state.process.state?.kind === 'producer').length;
}

function isFullyReplicated(world: World): boolean {
  return clusterImage(world).partitions.every(({ isr, replicas }) => isr.length === replicas.length);
}

function acknowledgementsSince(
  { trace }: GuaranteeRun,
  sinceMs: number,
): Extract<TraceEvent, { type: 'RecordsAcknowledged' }>[] {
  return trace.flatMap(({ id, event }) =>
    event.type === 'RecordsAcknowledged' && id.atUs >= sinceMs * 1000 ? [event] : [],
  );
}

/** Plays the random schedule of one seed on the booted cluster, lets the cluster recover, and checks the guarantees. */
export function trySchedule(search: Search, seed: number): Counterexample | null {
  const run = playSearchSchedule(search, seed);
  for (const guarantee of search.request.guarantees) {
    const violation = findViolation(guarantee, run);
    if (violation === null) continue;
    const scenario = scenarioOfViolation(run.world, violation);
    return { scenario, violation, engineBug: engineBugIn(scenario), firstStep: search.booted.world.commands.length };
  }
  return null;
}

/** Plays the schedule of one seed and the recovery after it. */
export function playSearchSchedule({ request, scenario, booted, topics }: Search, seed: number): GuaranteeRun {
  const run = newGuaranteeRun(scenario, booted);
  const prng = createPrng(seed, 'search');
  // Leaving out some kinds makes schedules likely that need several faults of the others.
  const kinds = FAULT_KINDS.filter((kind) => request.faults.includes(kind));
  const chosen = kinds.filter(() => !oneIn(prng, 3));
  playSchedule(run, prng, {
    sources: (chosen.length === 0 ? kinds : chosen).map((kind) => FAULT_SOURCES[kind]),
    faultCount: 1 + prng.below(MAX_FAULTS),
    maxPowerCuts: request.powerCuts ?? 1,
    topics,
    moments: REPLICATION_MOMENTS,
  });
  recover(run);
  return run;
}

/** Plays until all replicas have been in sync for a while, and records were acknowledged meanwhile. */
function recover(run: GuaranteeRun): void {
  const { world } = run;
  const sessionMs = sessionTimeoutMs(world);
  const deadlineMs = nowMs(world) + MAX_RECOVERY_SESSIONS * sessionMs;
  const stepMs = Math.ceil(sessionMs / 3);
  // A broker that was restarted quickly stays in the ISR until its old session ends.
  let healthySteps = 0;
  while (healthySteps < 2 && nowMs(world) < deadlineMs) {
    const fromMs = nowMs(world);
    run.advance(fromMs + stepMs);
    const restarts = restartsOf(world);
    const isServing = isFullyReplicated(world) && acknowledgementsSince(run, fromMs).length > 0;
    healthySteps = restarts.length === 0 && isServing ? healthySteps + 1 : 0;
    for (const command of restarts) issueCommand(world, command);
  }
}
