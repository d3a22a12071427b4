import type { Scenario } from '../engine/world/scenario.ts';
import { type Guarantee, isAboutProcessing } from '../engine/world/claim.ts';
import { type FaultKind, FAULT_KINDS, faultsFor } from './fault-kinds.ts';
import {
  type RunCheckpoint,
  checkpointRun,
  type GuaranteeRun,
  newGuaranteeRun,
  type Counterexample,
  scenarioOfViolation,
  engineBugIn,
  withCrashScenario,
  viewOfRun,
} from './counterexample.ts';
import { durabilitySettingsOf, searchScenarioOf, withProducers } from './search-scenario.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { nowMs, playSchedule, REPLICATION_MOMENTS, sessionTimeoutMs, type EventType } from './fault-schedule.ts';
import { hostsWith, FAULT_SOURCES, restartsOf } from './faults.ts';
import type { World } from '../engine/world/world-state.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { TraceEvent } from '../projection/view.ts';
import { findViolation } from '../scenario/claims/guarantees.ts';
import { createPrng, oneIn } from './prng.ts';
import { issueCommand } from '../engine/world/world.ts';
import { groupMembersOf, haveMembersSettled, haveShareConsumersJoined, processedCountsOf } from './search-groups.ts';
import { subscribedTopics } from '../engine/client/consumer/state/subscription.ts';
import { type TopicSettings, topicSettingsOf } from './topic-settings.ts';
import { processorsOf } from '../projection/world-queries.ts';
import { programAt } from '../engine/world/client-machines.ts';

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
  readonly topics: SearchTopics;
}

/** The topics that a search does and does not cover. */
export interface SearchTopics {
  readonly searched: readonly string[];
  /** The searched topics for which a producer with Kafka's defaults was added. */
  readonly withDefaultProducer: readonly string[];
  /** Not searched: they have no producer, and a topic with the same durability settings has one. */
  readonly similar: readonly string[];
  /** Not searched: their producer gets no acknowledgement even without faults. */
  readonly unacknowledged: readonly string[];
  readonly settings: readonly TopicSettings[];
  /** For a processing guarantee, the groups that process records without faults. */
  readonly groups?: readonly string[];
  /** Not searched: these groups process no record even without faults. */
  readonly idleGroups?: readonly string[];
}

const SEARCH_ERRORS = {
  'no-topic': 'the cluster has no topic to write to',
  'not-ready': 'the cluster acknowledges no record even without faults, so there is nothing to break',
  'no-group': 'the cluster has no consumer group or processor that processes records even without faults',
  'not-read': 'a part of the input could not be read, so there is no verdict',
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
/** The first schedules fail only the members, because such a counterexample is the easiest to understand. */
const CLIENT_ONLY_SEEDS = 10;
/** How long a cluster may take to recover, in session timeouts. */
const MAX_RECOVERY_SESSIONS = 8;
/** This outlasts the default timeouts of a member's session and of a transaction. */
const MAX_GROUP_RECOVERY_MS = 120_000;

/** The events after which a member has work that is half done. */
const PROCESSING_MOMENTS: readonly EventType[] = [
  'RecordsConsumed',
  'PositionsCommitted',
  'ProcessorStepChanged',
  'TransactionOffsetsSent',
  'PartitionsAssigned',
];

/** Boots the cluster until every producer's records are being acknowledged. */
export function prepareSearch(request: SearchRequest): Search {
  const search = bootSearch(request, searchScenarioOf(request.scenario, request.guarantees));
  if (search.topics.searched.length === 0) throw new SearchError('not-ready');
  if (search.topics.groups === undefined && request.guarantees.some(isAboutProcessing))
    throw new SearchError('no-group');
  return search;
}

/** Boots a cluster with a producer for each kind of topic, whether or not it then works. */
export function bootSearch(request: SearchRequest, setUp: Scenario): Search {
  let scenario = setUp;
  let run = boot(scenario);
  const added = topicsNeedingProducer(run);
  if (added.length > 0) {
    scenario = withProducers(scenario, added);
    run = boot(scenario);
  }
  const written = new Set([...producerTopics(run.world), ...outputTopics(run.world)]);
  if (written.size === 0) throw new SearchError('no-topic');
  const searched = acknowledgedTopics(run);
  const processedCounts = processedCountsOf(run);
  const allGroups = [...processedCounts.keys()].sort();
  const groups = allGroups.filter((group) => processedCounts.get(group) !== 0);
  const idleGroups = allGroups.filter((group) => !groups.includes(group));
  const view = viewOfRun(run);
  const writers = [...view.producers, ...acknowledgementsSince(run, setUpEndMs(scenario))];
  const topics: SearchTopics = {
    searched,
    withDefaultProducer: searched.filter((topic) => added.includes(topic)),
    similar: [...durabilitySettingsOf(run.world).keys()].filter((one) => !written.has(one) && !searched.includes(one)),
    unacknowledged: [...written].filter((topic) => !searched.includes(topic)),
    settings: topicSettingsOf(
      view,
      scenario.assumed,
      writers.filter(({ topic }) => !added.includes(topic)),
    ),
    ...(groups.length === 0 ? {} : { groups }),
    ...(idleGroups.length === 0 ? {} : { idleGroups }),
  };
  const startMs = nowMs(run.world);
  return {
    request,
    scenario: { ...scenario, commands: [], openMs: startMs - STEP_MS, untilMs: startMs },
    booted: checkpointRun(run),
    topics,
  };
}

/** Returns the unwritten topics that a group reads, and one for each combination of durability settings that no written topic has. */
function topicsNeedingProducer(run: GuaranteeRun): readonly string[] {
  const settings = durabilitySettingsOf(run.world);
  const written = [...producerTopics(run.world), ...outputTopics(run.world)];
  const read = groupMembersOf(run.world).flatMap(subscribedTopics);
  const covered = new Set(acknowledgedTopics(run).map((topic) => settings.get(topic)));
  const topics: string[] = [];
  for (const [topic, combination] of settings) {
    if (written.includes(topic) || (covered.has(combination) && !read.includes(topic))) continue;
    covered.add(combination);
    topics.push(topic);
  }
  return topics;
}

/** Returns the topics in which records were acknowledged after the set-up, sorted by name. */
function acknowledgedTopics(run: GuaranteeRun): readonly string[] {
  return [...new Set(acknowledgementsSince(run, setUpEndMs(run.world.scenario)).map(({ topic }) => topic))].sort();
}

/** Returns when the last set-up command, and the start of the last controller, have had time to take effect. */
function setUpEndMs({ untilMs, commands, cluster: { controllers = [] } }: Scenario): number {
  const lastStartMs = Math.max(0, ...controllers.map(({ startMs = 0 }) => startMs));
  const settleMs = commands.length > 0 || lastStartMs > 0 ? 3 * STEP_MS : 0;
  return Math.ceil(Math.max(untilMs, lastStartMs) / STEP_MS) * STEP_MS + settleMs;
}

function boot(scenario: Scenario): GuaranteeRun {
  const run = newGuaranteeRun(scenario);
  const { world } = run;
  const setUpMs = setUpEndMs(scenario);
  const creations = (): readonly TraceRecord[] => run.trace.filter(({ event }) => event.type === 'TopicCreated');
  const isReady = (): boolean => {
    const created = new Set(creations().map(({ event }) => ('topic' in event ? event.topic : null)));
    const writers = new Set(acknowledgementsSince(run, setUpMs).map(({ client }) => client));
    return (
      clusterImage(world).liveBrokers.length === hostsWith(world, 'broker').length &&
      scenario.cluster.topics.every(({ topic }) => created.has(topic)) &&
      writers.size >= producerTopics(world).length &&
      outputTopics(world).every((topic) => acknowledgedTopics(run).includes(topic)) &&
      isFullyReplicated(world) &&
      haveShareConsumersJoined(world) &&
      [...processedCountsOf(run).values()].every((count) => count > 0)
    );
  };
  // Topics are created one after the other, so a cluster with many of them takes longer.
  const deadlineMs = (): number => Math.max(setUpMs, (creations().at(-1)?.id.atUs ?? 0) / 1000) + MAX_BOOT_MS;
  run.advance(setUpMs);
  do run.advance(nowMs(world) + STEP_MS);
  while (!isReady() && nowMs(world) < deadlineMs());
  return run;
}

/** Returns the topic of each producer. */
function producerTopics(world: World): readonly string[] {
  return world.topology.hosts.flatMap((host) => {
    const program = programAt(world, host);
    return program?.kind === 'producer' ? [program.config.workload.topic] : [];
  });
}

function outputTopics(world: World): readonly string[] {
  const processors = processorsOf(world);
  return groupMembersOf(world).flatMap(({ clientId }) => processors.get(clientId)?.outputTopic ?? []);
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
  const kinds = faultsFor(request.guarantees, FAULT_KINDS).filter((kind) => request.faults.includes(kind));
  const chosen =
    seed <= CLIENT_ONLY_SEEDS && kinds.includes('client') ? ['client' as const] : kinds.filter(() => !oneIn(prng, 3));
  withCrashScenario(run.world, () => {
    playSchedule(run, prng, {
      sources: (chosen.length === 0 ? kinds : chosen).map((kind) => FAULT_SOURCES[kind]),
      faultCount: 1 + prng.below(MAX_FAULTS),
      maxPowerCuts: request.powerCuts ?? 1,
      topics: topics.searched,
      moments: topics.groups === undefined ? REPLICATION_MOMENTS : PROCESSING_MOMENTS,
    });
    recover(run);
    if (topics.groups !== undefined) recoverGroups(run, topics.groups);
  });
  return run;
}

/** Plays until all replicas have been in sync for a while, and records were acknowledged meanwhile. */
export function recover(run: GuaranteeRun): void {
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

/** Plays until the members have rejoined and each group has twice processed new records, so that one batch is complete. */
function recoverGroups(run: GuaranteeRun, groups: readonly string[]): void {
  const deadlineMs = nowMs(run.world) + MAX_GROUP_RECOVERY_MS;
  const playUntil = (isReached: () => boolean): void => {
    while (!isReached() && nowMs(run.world) < deadlineMs) run.advance(nowMs(run.world) + STEP_MS);
  };
  playUntil(() => haveMembersSettled(run.world));
  for (let round = 0; round < 2; round++) {
    const before = processedCountsOf(run);
    playUntil(() => groups.every((group) => processedCountsOf(run).get(group) !== before.get(group)));
  }
}
