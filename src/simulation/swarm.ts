import { type Failure, type Shrinking, type Replay, roundTimes, removeParts } from './shrink-scenario.ts';
import { type ScheduleHost, playSchedule, acceptedCommands, nowMs } from './fault-schedule.ts';
import { type Progress, newProgress, trackProgress } from './liveness.ts';
import { type CopiedOffsets, trackCopiedOffsets, createSeedPlayer, abortedButCommitted } from './copied-offsets.ts';
import type { ClusterMode, Scenario } from '../engine/world/scenario.ts';
import { swarmSettingsOf, swarmScenario } from './swarm-scenario.ts';
import { createPrng, pick } from './prng.ts';
import { issueCommand } from '../engine/world/world.ts';
import { SURVIVABLE_SOURCES, SWARM_SOURCES } from './swarm-faults.ts';
import { STABLE_TOPIC } from './operator.ts';
import type { SwarmSettings } from './swarm-settings.ts';
import { heal } from './swarm-healing.ts';
import { rarePathsOf } from './rare-paths.ts';
import { newPlayer, type Player, type PlayerOptions } from '../runtime/in-process/player.ts';
import type { Claim, EventPattern } from '../engine/world/claim.ts';
import { violationsOf } from '../engine/invariants/checker.ts';
import { type World, runnerOf } from '../engine/world/world-state.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { GROUP } from './members.ts';
import { TRANSACTIONAL_PRODUCER } from './producers.ts';
import { isSwarmProcessor, PROCESSOR_GROUP, wrongOutput } from './processors.ts';
import { OUTPUT_EVENTS } from '../scenario/claims/processor-output.ts';
import { describeViolation } from '../scenario/claims/describe-guarantee.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import { exempt, type Exemption, isForLostData } from '../engine/invariants/exemptions.ts';
import { recoverWithoutRepair } from './swarm-recovery.ts';
import { overfullQueues } from './bounded-queues.ts';
import { bulkConsumerFault, burst } from './bulk-load.ts';
import type { FaultSource } from './faults.ts';
import { quotaChange } from './quota-faults.ts';
import { hasBursts, swarmLimitsOf, withLimits, type SwarmLimits } from './swarm-limits.ts';
import { errorMessage } from '../engine/kernel/error-message.ts';

/** A run in which the engine misbehaved. */
export interface SwarmFailure extends Failure {
  /**
   * The id of the violated invariant or processing guarantee, or else `bounded-queues`, `exactly-once-offsets`,
   * `lost-data`, `recovery`, `liveness` or `crash`.
   */
  readonly check: string;
  readonly detail: string;
}

export interface SwarmReport {
  /** The names of the rare paths that the run reached. */
  readonly paths: readonly string[];
  /** The exemptions that the run needed. */
  readonly exemptions: readonly Exemption[];
  readonly failure: SwarmFailure | null;
  /** The run at its end. */
  readonly player: Player;
}

interface SwarmOptions {
  /** Whether the run may lose no data. It then begins with faults from which it must recover without repair. */
  readonly isSurvivable?: boolean;
  /** Whether each transaction also commits an offset. */
  readonly copiesOffsets?: boolean;
  readonly onTrace?: PlayerOptions['onTrace'];
}

interface SwarmRun extends ScheduleHost {
  readonly isSurvivable: boolean;
  readonly progress: Progress;
  readonly copied: CopiedOffsets;
  readonly paths: Set<string>;
  /** The events by which the processors' output is judged. */
  readonly trace: readonly TraceRecord[];
  /** The first queue that was found above its limit. */
  overfull: { readonly detail: string; readonly atMs: number } | null;
}

/** Faults begin when the first record has been read, or else after this time. */
const MAX_BOOT_MS = 60_000;
const RECENT_MS = 30_000;
const QUEUE_CHECK_INTERVAL_US = 250_000;
/** A replay runs this long past the step that threw, because with fewer commands the crash can come later. */
const CRASH_MARGIN_MS = 5000;

interface SeedOptions {
  /** Whether the seed has hardware even if it would not draw any. */
  readonly needsHardware?: boolean;
  readonly onTrace?: PlayerOptions['onTrace'];
}

/** Plays one seed: it draws a cluster, injects faults, heals them and checks that the cluster works again. */
export function playSwarmSeed(
  seed: number,
  mode: ClusterMode | null,
  { needsHardware = false, onTrace }: SeedOptions = {},
): SwarmReport {
  const settings = swarmSettingsOf(seed, mode);
  const copiesOffsets = settings.isTransactional && settings.copiesOffsets;
  const limits = swarmLimitsOf(seed, { needsHardware });
  const scenario = withLimits(swarmScenario(seed, settings), settings, limits);
  const injectFaults = hasBursts(limits) ? faultsUnderLoad(seed, settings, limits) : randomFaults(seed, settings);
  return playAndHeal(scenario, injectFaults, {
    isSurvivable: settings.isSurvivable,
    copiesOffsets,
    onTrace,
  });
}

/** Returns the function that injects a seed's faults. */
export function randomFaults(
  seed: number,
  settings: SwarmSettings,
  moreSources: readonly FaultSource[] = [],
): (host: ScheduleHost) => void {
  const sources = settings.faults.map((fault) => (settings.isSurvivable ? SURVIVABLE_SOURCES : SWARM_SOURCES)[fault]);
  return (host) =>
    playSchedule(host, createPrng(seed, 'swarm-faults'), {
      sources: [...sources, ...moreSources],
      faultCount: settings.faultCount,
      maxPowerCuts: Infinity,
      topics: [STABLE_TOPIC],
      moments: settings.moments,
    });
}

/** Returns the function that starts a burst and then injects a seed's faults, a third of which change the load or a quota. */
function faultsUnderLoad(
  seed: number,
  settings: SwarmSettings,
  { hasQuotas }: SwarmLimits,
): (host: ScheduleHost) => void {
  const prng = createPrng(seed, 'swarm-load');
  const length = Math.ceil(settings.faults.length / 2);
  const quotaSources = hasQuotas ? [quotaChange, quotaChange, quotaChange] : [];
  const loadSources = Array.from({ length }, () => pick(prng, [burst, burst, bulkConsumerFault, ...quotaSources]));
  return (host) => {
    const { world } = host.player;
    for (const source of [...quotaSources, burst])
      for (const command of source({ world, prng }).commands) issueCommand(world, command);
    randomFaults(seed, settings, loadSources)(host);
  };
}

/** Boots a swarm's cluster, calls `injectFaults`, heals what is left and checks that the cluster works again. */
export function playAndHeal(
  scenario: Scenario,
  injectFaults: (host: ScheduleHost) => void,
  options: SwarmOptions = {},
): SwarmReport {
  const run = newSwarmRun(scenario, options);
  const failure = failureOf(run, () => {
    while (run.progress.read.size === 0 && nowMs(run.player.world) < MAX_BOOT_MS)
      run.advance(nowMs(run.player.world) + 1000);
    const early = run.isSurvivable ? (healed(run) ?? recovered(run) ?? healed(run)) : null;
    if (early !== null) return early;
    injectFaults(run);
    return healed(run);
  });
  return {
    paths: [...run.paths],
    exemptions: [...run.player.checker.checkerState.exemptions.keys()],
    failure,
    player: run.player,
  };
}

type Stall = Pick<SwarmFailure, 'check' | 'detail'>;

function stallOf(check: string, problems: readonly string[]): Stall | null {
  return problems.length === 0 ? null : { check, detail: problems.join('; ') };
}

function healed(run: SwarmRun): Stall | null {
  return stallOf('liveness', heal(run, run.progress));
}

function recovered(run: SwarmRun): Stall | null {
  return stallOf(
    'recovery',
    recoverWithoutRepair(run, run.progress, createPrng(run.player.world.seed, 'tolerated-faults')),
  );
}

/** Shrinks a failure for as long as the same check fails. */
export function* shrinkSwarmFailure(original: SwarmFailure): Shrinking<SwarmFailure> {
  // With fewer machines or repairs, Kafka would no longer promise to survive the same faults.
  if (original.check === 'recovery' || original.check === 'lost-data') return original;
  const isLiveness = original.check === 'liveness';
  const replay: Replay<SwarmFailure> = (candidate) => {
    const { consumers, producers } = candidate.cluster;
    // The liveness check expects the clients to make progress, so it would fail without them.
    const { cluster } = original.scenario;
    if (isLiveness && (consumers.length < cluster.consumers.length || producers.length < cluster.producers.length))
      return null;
    const run = newSwarmRun(candidate, {});
    const failure = failureOf(run, () => {
      run.advance(isLiveness ? (candidate.commands.at(-1)?.atMs ?? 0) + 1 : original.scenario.untilMs);
      return isLiveness ? healed(run) : null;
    });
    // Healing adds commands, so removing one does not always make a scenario shorter.
    const isSmaller = failure !== null && (!isLiveness || sizeOf(failure.scenario) < smallest);
    if (failure?.check !== original.check || !isSmaller) return null;
    smallest = sizeOf(failure.scenario);
    return failure;
  };
  let smallest = sizeOf(original.scenario);
  return yield* roundTimes(yield* removeParts(original, replay), replay);
}

function sizeOf({ commands, cluster }: Scenario): number {
  return JSON.stringify([commands, cluster]).length;
}

function newSwarmRun(
  scenario: Scenario,
  { isSurvivable = false, copiesOffsets = false, onTrace }: SwarmOptions,
): SwarmRun {
  const progress = newProgress();
  const copied: CopiedOffsets = { open: [], aborted: [], counted: [] };
  const paths = new Set<string>();
  const trace: TraceRecord[] = [];
  const rarePaths = rarePathsOf(scenario.cluster.mode);
  let queuesCheckedUs = 0;
  const checkQueues = (): void => {
    const { world } = player;
    if (run.overfull !== null || world.nowUs < queuesCheckedUs + QUEUE_CHECK_INTERVAL_US) return;
    queuesCheckedUs = world.nowUs;
    const [detail] = overfullQueues(world);
    if (detail !== undefined) run.overfull = { detail, atMs: nowMs(world) };
  };
  const player = newPlayer(scenario, {
    sink: scenario.cluster.hardware === undefined ? {} : { packets: checkQueues },
    onTrace: (record, world) => {
      trackProgress(progress, record);
      trackCopiedOffsets(copied, record);
      for (const path of rarePaths) if (path.isReachedBy(record.event)) paths.add(path.name);
      if (scenario.cluster.processors !== undefined && OUTPUT_EVENTS.includes(record.event.type)) trace.push(record);
      run.watcher?.(record);
      onTrace?.(record, world);
    },
  });
  const advance = createSeedPlayer(player, copiesOffsets);
  const run: SwarmRun = {
    isSurvivable,
    player,
    progress,
    copied,
    paths,
    trace,
    advance,
    watcher: null,
    overfull: null,
  };
  return run;
}

/** Calls `play`, which returns a lack of progress, and returns the first thing that went wrong. */
function failureOf(run: SwarmRun, play: () => Stall | null): SwarmFailure | null {
  const { player, copied, trace, isSurvivable } = run;
  const { world } = player;
  const failure = (check: string, detail: string, atMs: number, claims: readonly Claim[] = []): SwarmFailure => {
    const untilMs = Math.ceil((atMs + 1) / 1000) * 1000;
    const commands = acceptedCommands(world).filter((one) => one.atMs <= atMs);
    const safety: Claim = { type: 'invariantsHold', atMs: untilMs };
    const allClaims = [safety, ...claims.map((claim) => ({ ...claim, atMs: untilMs }))];
    return { check, detail, scenario: { ...world.scenario, commands, claims: allClaims, untilMs } };
  };
  let stalled: Stall | null = null;
  let crash: string | null = null;
  try {
    stalled = play();
  } catch (error) {
    crash = errorMessage(error);
  }
  const [violation] = violationsOf(player.checker);
  if (violation !== undefined) return failure(violation.invariant, violation.detail, violation.at.atUs / 1000);

  if (crash !== null) return failure('crash', crash, nowMs(world) + CRASH_MARGIN_MS);
  if (run.overfull !== null) return failure('bounded-queues', run.overfull.detail, run.overfull.atMs);
  const { checkerState } = player.checker;
  // A power cut can erase an abort marker from every replica, and the next commit then includes the aborted offsets.
  const hasLostMarkers = [...checkerState.lostTails.lost.keys()].some((key) => key.startsWith('__'));
  const [counted] = abortedButCommitted(copied);
  if (counted !== undefined && !exempt(checkerState, { 'lost-on-disk': hasLostMarkers }))
    return failure('exactly-once-offsets', counted, nowMs(world));
  const wrong = wrongOutput(player, trace);
  if (wrong !== null) {
    // Kafka promises less to the other group, which has no transactions.
    const { guarantee, group } = wrong;
    return failure(guarantee, describeViolation(wrong, 'en'), nowMs(world), [
      { type: 'guaranteeHolds', atMs: nowMs(world), guarantee, group },
    ]);
  }
  const forbidden = isSurvivable ? [...checkerState.exemptions.keys()].filter(isForLostData) : [];
  if (forbidden.length > 0)
    return failure(
      'lost-data',
      `Kafka promises to survive these faults, but the run needed ${forbidden.join(', ')}`,
      nowMs(world),
    );
  if (stalled === null) return null;
  // A failed server stays outside the ISR.
  const claims = livenessClaims(world).filter(({ type }) => type !== 'isr' || stalled.check === 'liveness');
  return failure(stalled.check, stalled.detail, nowMs(world), claims);
}

/** Returns the liveness check as claims, as far as they can express it. */
function livenessClaims(world: World): Claim[] {
  const span = { atMs: nowMs(world), sinceMs: nowMs(world) - RECENT_MS };
  const happens = (event: string, where: EventPattern['where'] = {}): Claim => ({
    type: 'traceCount',
    ...span,
    event,
    where,
    atLeast: 1,
  });
  const partitions = clusterImage(world).partitions.filter(({ topic }) => topic === STABLE_TOPIC);
  return [
    ...partitions.flatMap(({ topic, partition, replicas }): Claim[] => [
      { type: 'isr', atMs: span.atMs, topic, partition, isr: replicas, anyOrder: true },
      happens('RecordsAcknowledged', { topic, partition, acks: -1 }),
      happens('RecordsConsumed', { topic, partition, client: 'reader' }),
    ]),
    happens('OffsetsCommitted', { groupId: GROUP }),
    ...(world.topology.hosts.some(isSwarmProcessor) ? [happens('OffsetsCommitted', { groupId: PROCESSOR_GROUP })] : []),
    ...(runnerOf(world, TRANSACTIONAL_PRODUCER) === undefined ? [] : [happens('TransactionCommitted')]),
  ];
}
