import { violationsOf, lossesOf } from '../engine/invariants/checker.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import type { Command } from '../engine/world/command.ts';
import type { World } from '../engine/world/world-state.ts';
import {
  issueCommandNow,
  hashOf,
  newPlayer,
  playUntil,
  type Player,
  type PlayerOptions,
} from '../runtime/in-process/player.ts';
import {
  createSeedPlayer,
  trackCopiedOffsets,
  abortedButCommitted,
  type CopiedOffsets,
  copiesOffsets,
} from './copied-offsets.ts';
import { healAll, isAwaitingShutdown, nextFault, FAULTS_START_MS, faultScenario } from './fault-generator.ts';
import { staleStaticLeader, formerCoordinator, healMembers, nextMemberFault } from './members.ts';
import { nextOperation, recreateChurnedTopic, stuckDeletion, electionsWithoutCandidate } from './operator.ts';
import {
  healProducers,
  isProducerClosing,
  nextProducerFault,
  TRANSACTIONAL_PRODUCER,
  transactionStateOf,
} from './producers.ts';
import { SEEDS_WITHOUT_PRODUCER_FAULTS } from './regression-seeds.ts';
import type { ClusterMode } from '../engine/world/scenario.ts';
import { createPrng } from './prng.ts';
import { newProgress, trackProgress, livenessFailures } from './liveness.ts';

const ROUNDS = 14;
const SHUTDOWN_MS = 40_000;
/** This is enough for a producer that takes `delivery.timeout.ms` to close. */
const MAX_PASSES = 8;
const RESTART_MS = 1000;
const HEAL_MS = 75_000;
/** This is longer than any member's session timeout. */
const SESSION_MS = 60_000;
/** Every partition must have been written and read within this time before the end. */
const RECENT_US = 20_000_000;
const LAST_LINES = 25;

export interface SeedReport {
  readonly seed: number;
  readonly mode: ClusterMode;
  readonly hash: string;
  readonly commands: readonly Command[];
  /** The invariant violations, followed by the liveness failures after healing. */
  readonly problems: readonly string[];
  /** Losses that faults explain, by kind. */
  readonly losses: readonly string[];
  /** Partitions whose replicas may differ, because a leader wrote one epoch twice. */
  readonly rewritten: readonly string[];
  /** Whether a topic was recreated under the same name. */
  readonly remade: boolean;
  readonly copied: CopiedOffsets;
  readonly lastLines: readonly string[];
}

export interface SeedOptions extends Pick<PlayerOptions, 'cut' | 'sink' | 'onTrace'> {
  readonly lineCount?: number;
  readonly features?: FeatureSwitches;
  readonly mode?: ClusterMode;
}

/** Runs one seed through setup, fault injection and healing, and reports all failures. */
export function playSeed(seed: number, options: SeedOptions = {}): SeedReport {
  const { lineCount = LAST_LINES, features = {}, mode = 'zookeeper', ...playing } = options;
  const lines: TraceRecord[] = [];
  const copied: CopiedOffsets = { open: [], aborted: [], counted: [] };
  const last = newProgress();
  const onTrace = (record: TraceRecord, world: World): void => {
    trackProgress(last, record);
    trackCopiedOffsets(copied, record);
    options.onTrace?.(record, world);
    lines.push(record);
    if (lines.length > 4 * lineCount) lines.splice(0, lines.length - lineCount);
  };
  const player = newPlayer(faultScenario(seed, features, mode), { ...playing, onTrace });
  const commands = injectFaultsAndHeal(player, seed);
  const problems = [
    ...violationsOf(player.checker).map((violation) => `${violation.invariant}: ${violation.detail}`),
    ...abortedButCommitted(copied),
    ...livenessFailures(player, last, player.world.nowUs - RECENT_US),
  ];
  return {
    seed,
    mode,
    hash: hashOf(player),
    commands,
    problems,
    losses: lossesOf(player.checker).map((loss) => loss.kind),
    rewritten: [...player.checker.checkerState.lostTails.rewritten.keys()],
    remade: [...player.checker.checkerState.topics.ids.values()].some((ids) => ids.length > 1),
    copied,
    lastLines: lines
      .slice(-lineCount)
      .map(({ id, host, event }) => `${(id.atUs / 1e6).toFixed(3)} ${host} ${JSON.stringify(event)}`),
  };
}

/** Runs a seed's faults and healing on a new player and returns the accepted commands. */
function injectFaultsAndHeal(player: Player, seed: number): Command[] {
  const prng = createPrng(seed);
  const operator = createPrng(seed, 'operator');
  const members = createPrng(seed, 'members');
  const producers = createPrng(seed, 'producers');
  const commands: Command[] = [];
  const take = (command: Command | null): void => {
    if (command !== null && issueCommandNow(player, command) === null) commands.push(command);
  };
  const resumePlayback = createSeedPlayer(player, copiesOffsets(seed));
  let atMs = FAULTS_START_MS;
  playUntil(player, atMs);
  for (let round = 0; round < ROUNDS; round++) {
    take(nextFault(player.world, prng));
    if (members.below(2) === 0) take(nextMemberFault(player.world, members));
    if (!SEEDS_WITHOUT_PRODUCER_FAULTS.has(seed) && producers.below(2) === 0)
      take(nextProducerFault(player.world, producers));
    const pauseMs = 200 + prng.below(5000);
    if (operator.below(3) > 0) {
      resumePlayback(atMs + operator.below(pauseMs));
      take(nextOperation(player.world, operator));
    }
    resumePlayback((atMs += pauseMs));
  }
  // Repeat the healing, because a process that is still shutting down, or must restart to regain a disk, can only be
  // started later.
  for (let pass = 0, stops = true; pass < 2 || (stops && pass < MAX_PASSES); pass++) {
    if (pass > 0) playUntil(player, (atMs += SHUTDOWN_MS));
    const repairs = [...healAll(player.world), ...healMembers(player.world), ...healProducers(player.world)];
    for (const command of repairs) issueCommandNow(player, command);
    stops =
      repairs.some((command) => command.type === 'stopProcess' || command.type === 'killProcess') ||
      isProducerClosing(player.world) ||
      isAwaitingShutdown(player.world);
  }
  if (player.world.scenario.cluster.mode === 'kraft') electionsWithoutCandidate(player.world).forEach(take);
  take(recreateChurnedTopic(player.world, operator));
  // Under KIP-848, a member whose first response is lost rejoins with a new id, and the old id's partitions are unread
  // until its session expires. KIP-1082 fixes this in 4.0.
  const hasLostMembers = player.world.scenario.cluster.features?.consumerGroupProtocol === true;
  resumePlayback((atMs += HEAL_MS + (hasLostMembers ? SESSION_MS : 0)));
  // The producer may only now discover that its transaction timed out during the faults.
  if (transactionStateOf(player.world, TRANSACTIONAL_PRODUCER) === 'FATAL_ERROR') {
    issueCommandNow(player, { type: 'killProcess', machine: TRANSACTIONAL_PRODUCER });
    playUntil(player, (atMs += RESTART_MS));
    issueCommandNow(player, { type: 'start', machine: TRANSACTIONAL_PRODUCER });
    playUntil(player, (atMs += SHUTDOWN_MS));
  }
  const leader = staleStaticLeader(player.world);
  const stuck = stuckDeletion(player.world) ?? formerCoordinator(player.world) ?? leader;
  if (stuck === null) return commands;
  issueCommandNow(player, { type: 'stopProcess', machine: stuck });
  playUntil(player, (atMs += stuck === leader ? SESSION_MS : SHUTDOWN_MS));
  issueCommandNow(player, { type: 'start', machine: stuck });
  playUntil(player, atMs + SHUTDOWN_MS);
  return commands;
}
