import { breachesOf, lossesOf, type Checker } from '../engine/invariants/checker.ts';
import { cleanedBelow } from '../engine/invariants/cleaned-below.ts';
import { isRewritten } from '../engine/invariants/lost-tails.ts';
import { outcomeOf } from '../engine/invariants/read-committed.ts';
import { firstWithin, type ShadowBatch } from '../engine/invariants/shadow-logs.ts';
import { presentKey } from '../engine/invariants/own-topics.ts';
import { mapGet } from '../engine/kernel/persistent-map.ts';
import { uuidToBase64 } from '../engine/log/partition-metadata.ts';
import { batchesBetween } from '../engine/log/read.ts';
import type { TraceRecord } from '../engine/machine/contract.ts';
import type { FeatureSwitches } from '../engine/protocol/features.ts';
import { baseOffset, lastOffset, partitionLeaderEpoch, storedCrc } from '../engine/protocol/record-batch.ts';
import type { Command } from '../engine/world/command.ts';
import { runnerOf, type World } from '../engine/world/world-state.ts';
import { give, hashOf, newPlayer, playUntil, type Player, type PlayerOptions } from '../runtime/in-process/player.ts';
import { recordsOfReplica } from '../projection/facts.ts';
import type { PartitionView } from '../projection/view.ts';
import { copyingPlay, noteCopiedOffsets, wronglyCounted, type CopiedOffsets } from './copied-offsets.ts';
import { healing, isTransactional, nextTrouble, TROUBLE_STARTS_MS, troubledScenario } from './fault-generator.ts';
import { forgetfulLeader, formerCoordinator, GROUP, healMembers, nextMemberTrouble } from './members.ts';
import { diceOf, LASTING, nextOperation, revival, stuckDeletion } from './operator.ts';
import { healProducers, isProducerClosing, nextProducerTrouble, PAYER, transactionStateOf } from './producers.ts';
import { SPARES_PRODUCERS } from './regression-seeds.ts';
import { clusterImage } from '../engine/world/cluster-image.ts';
import { brokerHost } from '../engine/metadata/hosts.ts';

const ROUNDS = 14;
const SHUTDOWN_MS = 40_000;
/** Enough for a producer that closes until `delivery.timeout.ms` is over. */
const MOST_PASSES = 8;
const RESTART_MS = 1000;
const HEAL_MS = 75_000;
/** Longer than any member's session. */
const SESSION_MS = 60_000;
/** At the end every partition must have been written and read this lately. */
const LATELY_US = 20_000_000;
const LAST_LINES = 25;

export interface SeedReport {
  readonly seed: number;
  readonly hash: string;
  readonly commands: readonly Command[];
  /** What is not as it must be: broken invariants, then what healing did not bring back. */
  readonly problems: readonly string[];
  /** Losses that faults explain, by kind. */
  readonly losses: readonly string[];
  /** Partitions whose replicas may differ, because a leader wrote one epoch twice. */
  readonly rewritten: readonly string[];
  /** A topic came again under its old name. */
  readonly remade: boolean;
  readonly copied: CopiedOffsets;
  readonly lastLines: readonly string[];
}

export interface SeedOptions extends Pick<PlayerOptions, 'cut' | 'sink' | 'onTrace'> {
  readonly lineCount?: number;
  readonly features?: FeatureSwitches;
}

/** Plays one seed: set-up, trouble, healing; then says everything that is not as it must be. */
export function playSeed(seed: number, options: SeedOptions = {}): SeedReport {
  const { lineCount = LAST_LINES, features = {}, ...playing } = options;
  const lines: TraceRecord[] = [];
  const copied: CopiedOffsets = { open: [], aborted: [], counted: [] };
  const last: Progress = { written: new Map(), read: new Map(), readInGroup: new Map(), committedUs: 0 };
  const onTrace = (record: TraceRecord, world: World): void => {
    noteProgress(last, record);
    noteCopiedOffsets(copied, record);
    options.onTrace?.(record, world);
    lines.push(record);
    if (lines.length > 4 * lineCount) lines.splice(0, lines.length - lineCount);
  };
  const player = newPlayer(troubledScenario(seed, features), { ...playing, onTrace });
  const commands = trouble(player, seed);
  const problems = [
    ...breachesOf(player.checker).map((breach) => `${breach.invariant}: ${breach.detail}`),
    ...wronglyCounted(copied),
    ...unhealed(player, last),
  ];
  return {
    seed,
    hash: hashOf(player),
    commands,
    problems,
    losses: lossesOf(player.checker).map((loss) => loss.kind),
    rewritten: [...player.checker.ghosts.lostTails.rewritten.keys()],
    remade: [...player.checker.ghosts.topics.ids.values()].some((ids) => ids.length > 1),
    copied,
    lastLines: lines
      .slice(-lineCount)
      .map(({ id, host, event }) => `${(id.atUs / 1e6).toFixed(3)} ${host} ${JSON.stringify(event)}`),
  };
}

/** The whole run of a seed on a new player; gives the commands that it took. */
function trouble(player: Player, seed: number): Command[] {
  const dice = diceOf(seed);
  const operator = diceOf(seed, 'operator');
  const members = diceOf(seed, 'members');
  const producers = diceOf(seed, 'producers');
  const commands: Command[] = [];
  const take = (command: Command | null): void => {
    if (command !== null && give(player, command) === null) commands.push(command);
  };
  const playOn = copyingPlay(player, seed);
  let atMs = TROUBLE_STARTS_MS;
  playUntil(player, atMs);
  for (let round = 0; round < ROUNDS; round++) {
    take(nextTrouble(player.world, dice));
    if (members.below(2) === 0) take(nextMemberTrouble(player.world, members));
    if (!SPARES_PRODUCERS.has(seed) && producers.below(2) === 0) take(nextProducerTrouble(player.world, producers));
    const pauseMs = 200 + dice.below(5000);
    if (operator.below(3) > 0) {
      playOn(atMs + operator.below(pauseMs));
      take(nextOperation(player.world, operator));
    }
    playOn((atMs += pauseMs));
  }
  // Who was on the way down when everything healed is started once it is down; who has to stop for its disk's sake is on the way down.
  for (let pass = 0, stops = true; pass < 2 || (stops && pass < MOST_PASSES); pass++) {
    if (pass > 0) playUntil(player, (atMs += SHUTDOWN_MS));
    const cures = [...healing(player.world), ...healMembers(player.world), ...healProducers(player.world)];
    for (const command of cures) give(player, command);
    stops =
      cures.some((command) => command.type === 'stopProcess' || command.type === 'killProcess') ||
      isProducerClosing(player.world);
  }
  take(revival(player.world, operator));
  // Where the coordinator assigns, a member whose first answer got lost joins again as another one, and the partitions of the first are nobody's until its session is over
  // (KIP-1082 mends that in 4.0).
  const hasLostMembers = player.world.scenario.cluster.features?.consumerGroupProtocol === true;
  playOn((atMs += HEAL_MS + (hasLostMembers ? SESSION_MS : 0)));
  // A transaction that ran out of time in the trouble may be found out only now.
  if (transactionStateOf(player.world, PAYER) === 'FATAL_ERROR') {
    give(player, { type: 'killProcess', machine: PAYER });
    playUntil(player, (atMs += RESTART_MS));
    give(player, { type: 'start', machine: PAYER });
    playUntil(player, (atMs += SHUTDOWN_MS));
  }
  const leader = forgetfulLeader(player.world);
  const stuck = stuckDeletion(player.world) ?? formerCoordinator(player.world) ?? leader;
  if (stuck === null) return commands;
  give(player, { type: 'stopProcess', machine: stuck });
  playUntil(player, (atMs += stuck === leader ? SESSION_MS : SHUTDOWN_MS));
  give(player, { type: 'start', machine: stuck });
  playUntil(player, atMs + SHUTDOWN_MS);
  return commands;
}

interface Progress {
  readonly written: Map<string, number>;
  readonly read: Map<string, number>;
  /** By members of the group. */
  readonly readInGroup: Map<string, number>;
  /** When a transaction was last committed. */
  committedUs: number;
}

function noteProgress(last: Progress, { event, id }: TraceRecord): void {
  if (event.type === 'RecordsAcknowledged' && event.acks === -1)
    last.written.set(`${event.topic}-${event.partition}`, id.atUs);
  if (event.type === 'TransactionCommitted') last.committedUs = id.atUs;
  if (event.type === 'RecordsConsumed')
    (event.client.startsWith('member-') ? last.readInGroup : last.read).set(
      `${event.topic}-${event.partition}`,
      id.atUs,
    );
}

/** After healing everybody leads, is in sync, holds the same records and every promised one; writing, reading and transactions go on. */
function unhealed(player: Player, last: Progress): string[] {
  const { partitions, pendingDeletions: deletions } = clusterImage(player.world);
  const lasting = partitions.filter((part) => part.topic === LASTING);
  if (lasting.length < 3) return [`expected 3 partitions of ${LASTING} or more, the cluster has ${lasting.length}`];
  return [
    ...deletions.map((topic) => `${topic} is still to be deleted after healing`),
    ...partitions.flatMap((part) => unhealedPartition(player, last, part)),
    ...unhealedPayer(player, last, lasting),
  ];
}

function unhealedPayer(
  { world, checker: { ghosts } }: Player,
  last: Progress,
  lasting: readonly PartitionView[],
): string[] {
  // A partition whose followers have failed for good takes no marker, and the next transaction waits for that.
  if (lasting.some((part) => part.isr.length === 1 && ghosts.lostTails.rewritten.has(presentKey(ghosts, part))))
    return [];
  return isTransactional(world.scenario.seed) && last.committedUs < world.nowUs - LATELY_US
    ? [`${PAYER} commits no transaction any more after healing`]
    : [];
}

function unhealedPartition(player: Player, last: Progress, part: PartitionView): string[] {
  const { key, isr, leader, replicas } = part;
  const { ghosts } = player.checker;
  if (leader === null || leader < 0) return [`${key} has no leader after healing`];
  const since = player.world.nowUs - LATELY_US;
  const problems: string[] = [];
  // A follower whose log is longer than what its leader wrote anew in the same epoch fails for good: Kafka needs an operator there.
  if (!ghosts.lostTails.rewritten.has(presentKey(ghosts, part))) {
    const able = replicas.filter((id) => !hasLogOfDeletedTopic(player, id, part));
    if (able.length === replicas.length && part.adding.length + part.removing.length > 0)
      problems.push(`${key} is still being reassigned after healing`);
    if (!able.every((id) => isr.includes(id)))
      problems.push(`${key} has ISR ${isr.join(' ')} of ${replicas.join(' ')} after healing`);
    if (part.topic === LASTING && (last.written.get(key) ?? 0) < since)
      problems.push(`${key} is not written any more after healing`);
    if (part.topic === LASTING && (last.read.get(key) ?? 0) < since)
      problems.push(`${key} is not read any more after healing`);
    if (part.topic === LASTING && (last.readInGroup.get(key) ?? 0) < since)
      problems.push(`${key} is not read any more by group ${GROUP} after healing`);
  }
  return [
    ...problems,
    ...differing(player, part),
    ...lackingPromised(player.checker, part, batchesOf(player, leader, key)),
    ...differentlyCleaned(player, part),
  ];
}

/**
 * The topic was deleted and made anew, and this broker has a log of the one before: it answers INCONSISTENT_TOPIC_ID for good, and an operator has to remove
 * the folder (KIP-516). The README says how such a log comes to be left behind.
 */
function hasLogOfDeletedTopic(player: Player, brokerId: number, { key, topic }: PartitionView): boolean {
  const process = runnerOf(player.world, brokerHost(brokerId))?.state.process.state;
  const broker = process?.kind === 'kafka' ? process.state.broker : null;
  const topicId =
    broker === null ? null : ((mapGet(broker.partitions, key)?.log ?? mapGet(broker.idleLogs, key))?.topicId ?? null);
  return topicId !== null && uuidToBase64(topicId) !== player.checker.ghosts.topics.ids.get(topic)?.at(-1);
}

/** Replicas in sync must agree as far as all of them have it committed, but for what was written twice in one epoch. */
function differing(player: Player, part: PartitionView): string[] {
  const { ghosts } = player.checker;
  const logs = part.isr.map((id) => batchesOf(player, id, part.key));
  if (part.topic === LASTING && logs[0]?.length === 0) return [`${part.key} holds no committed record after healing`];
  const key = presentKey(ghosts, part);
  const from = cleanedBelow(ghosts, key);
  const [first = [], ...others] = logs.map((log) =>
    log.filter((batch) => batch.baseOffset >= from && !isRewritten(ghosts.lostTails, key, batch)),
  );
  const differs = others.some((log) => {
    const byOffset = new Map(log.map((batch) => [batch.baseOffset, batch]));
    const end = log.at(-1)?.endOffset ?? 0;
    return first.some((batch) => batch.endOffset <= end && byOffset.get(batch.baseOffset)?.crc !== batch.crc);
  });
  return differs ? [`the replicas of ${part.key} differ after healing`] : [];
}

/** By the bytes in the leader's log, not by what the trace told. */
function lackingPromised(checker: Checker, part: PartitionView, leader: readonly ShadowBatch[]): string[] {
  const key = presentKey(checker.ghosts, part);
  const held = new Map(leader.map((batch) => [batch.baseOffset, batch.crc]));
  const from = cleanedBelow(checker.ghosts, key);
  const missing = (checker.ghosts.acknowledged.get(key) ?? []).find(
    (batch) =>
      batch.baseOffset >= from &&
      held.get(batch.baseOffset) !== batch.crc &&
      !isRewritten(checker.ghosts.lostTails, key, batch),
  );
  return missing === undefined
    ? []
    : [`the leader of ${part.key} lacks the acknowledged record at offset ${missing.baseOffset} after healing`];
}

/** However far each replica's cleaner has come: of every key they must hold the same newest record that is committed. Those of aborted transactions one may have removed already. */
function differentlyCleaned(player: Player, part: PartitionView): string[] {
  const { key, isr } = part;
  const { ghosts } = player.checker;
  const own = presentKey(ghosts, part);
  if (cleanedBelow(ghosts, own) === 0 || ghosts.lostTails.rewritten.has(own)) return [];
  const ends = isr.map((id) => batchesOf(player, id, key).at(-1)?.endOffset ?? 0);
  const end = Math.min(...ends);
  const committed = ghosts.committed.get(own) ?? [];
  const isAborted = (offset: number): boolean => {
    const at = firstWithin(committed, offset);
    return committed[at]?.producer?.isTransactional === true && outcomeOf(committed, at) === 'ABORT';
  };
  const newest = isr.map((id) => {
    const byKey = new Map<string, string>();
    for (const record of recordsOfReplica(player.world, id, key) ?? [])
      if (record.offset < end && !isAborted(record.offset))
        byKey.set(record.key ?? '', `${record.offset} ${record.value ?? ''}`);
    return JSON.stringify([...byKey].sort(([a], [b]) => (a < b ? -1 : 1)));
  });
  return newest.every((one) => one === newest[0])
    ? []
    : [`the replicas of ${key} hold other newest records after healing: ${newest.join(' | ')}`];
}

/** The committed batches in a broker's own log. */
function batchesOf(player: Player, brokerId: number, key: string): ShadowBatch[] {
  const process = runnerOf(player.world, brokerHost(brokerId))?.state.process.state;
  const partition =
    process?.kind === 'kafka' && process.state.broker !== null
      ? mapGet(process.state.broker.partitions, key)
      : undefined;
  if (partition === undefined) return [];
  return batchesBetween(partition.log, partition.log.logStartOffset, partition.log.highWatermark).map((slice) => ({
    baseOffset: baseOffset(slice),
    endOffset: lastOffset(slice) + 1,
    leaderEpoch: partitionLeaderEpoch(slice),
    crc: storedCrc(slice),
    sentCrc: storedCrc(slice),
    producer: null,
  }));
}
