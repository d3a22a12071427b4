import { EMPTY_IMAGE, type MetadataImage } from '../../../engine/control-plane/kraft/image/metadata-image.ts';
import { metadataDirOf } from '../../../engine/control-plane/kraft/raft/snapshot-files.ts';
import { readQuorumState } from '../../../engine/control-plane/kraft/raft/quorum-state-file.ts';
import {
  isRaftVoter,
  isSameReplica,
  leaderHighWatermark,
  NO_NODE,
  votersOf,
  type RaftState,
} from '../../../engine/control-plane/kraft/raft/raft-state.ts';
import type { MetadataRecord } from '../../../engine/control-plane/kraft/records/metadata-record.ts';
import { required } from '../../../engine/kernel/assert.ts';
import type { Offset } from '../../../engine/kernel/units.ts';
import { batchesBetween } from '../../../engine/log/read.ts';
import { programOf, rolesOf, type Runner } from '../../../engine/machine/runner.ts';
import { quorumIdOf } from '../../../engine/metadata/hosts.ts';
import { metadataLogPrefix } from '../../../engine/process/kraft/kraft-config.ts';
import type { KRaftServerState } from '../../../engine/process/kraft/kraft-state.ts';
import { baseOffset, storedCrc } from '../../../engine/protocol/record-batch.ts';
import { serversOf } from '../../../engine/world/cluster-image.ts';
import { kraftServersOf, mostAdvancedLoader } from '../../../engine/world/quorum-image.ts';
import type { World } from '../../../engine/world/world-state.ts';
import {
  divergenceOf,
  hasOtherBatch,
  isComparable,
  mostSignificant,
  runningLogOf,
  storedLogOf,
  type ComparableLog,
} from '../../quorum/metadata-tail.ts';
import type { MetadataChangeView, RaftNodeView, RaftView } from '../../quorum/raft-view.ts';
import { isChange } from './describe-raft.ts';
import { projectElection } from './project-election.ts';
import type { RaftHistory } from './raft-history.ts';

/** A controller, as its process or else its disk has it. */
interface Controller {
  readonly node: Omit<RaftNodeView, 'divergedFrom' | 'unknownFrom' | 'truncation'>;
  readonly log: ComparableLog;
  readonly server: KRaftServerState | null;
  readonly isPaused: boolean;
}

export function projectRaft(world: World, history: RaftHistory): RaftView {
  const image = mostAdvancedLoader(world)?.image ?? EMPTY_IMAGE;
  const controllers = world.runners
    .filter(({ environment }) => rolesOf(world.topology, environment.spec.rank).includes('controller'))
    .flatMap((runner) => controllerOf(runner, image) ?? []);
  const leading = leaderOf(controllers);
  const leader = leading?.server ?? null;
  const role = leader?.raft.role;
  const newest = leading ?? required(controllers.toSorted(byLogEnd).at(-1), 'a controller');
  const servers = kraftServersOf(world);
  const highWatermark = highWatermarkOf(world, newest, history);
  const running = controllers.flatMap(({ server, isPaused }) => (server === null || isPaused ? [] : [server]));
  // A record that was committed with the help of a lost disk may or may not survive the next election.
  const doubtfulFrom = leader === null && mayHaveLostCommits(world) ? highWatermark : null;
  return {
    mode: 'kraft',
    nodes: controllers.map(({ node, log }) => {
      const divergedFrom = divergenceOf(log, newest.log);
      // Without a leader, either of two uncommitted records can still win.
      const isDecided = leader !== null || (divergedFrom ?? Infinity) < (highWatermark ?? 0);
      return {
        ...node,
        divergedFrom: isDecided ? divergedFrom : null,
        unknownFrom: isComparable(log, newest.log) ? doubtfulFrom : Math.max(node.snapshotOffset, node.highWatermark),
        truncation: history.truncations.get(node.host) ?? null,
      };
    }),
    leaderId: leading?.node.id ?? null,
    newestId: newest.node.id,
    highWatermark,
    rise: history.highWatermark === highWatermark ? history.rise : null,
    posts: leader === null ? [] : postsOf(leader.raft),
    election: projectElection({
      running,
      nodes: controllers.map(({ node }) => node),
      leader,
      history,
      nowUs: world.nowUs,
    }),
    change: changeOf(newest.log, highWatermark ?? (role?.name === 'Leader' ? role.epochStartOffset : null), history),
    mine: mineOf(controllers, history),
    forwarded: forwardedOf(servers),
    fetchedSnapshot: history.fetchedSnapshot,
  };
}

/** Returns the end of the records in the newest log that are known to be committed, or null if no node knows of any. */
function highWatermarkOf(world: World, { log, server }: Controller, history: RaftHistory): Offset | null {
  const role = server?.raft.role;
  if (server !== null && leaderHighWatermark(server.raft) >= 0) return server.raft.highWatermark;
  // After the loss of a controller's disk, the newest log can lack committed records, or have others in their place.
  const agreeing = kraftServersOf(world).filter(({ raft }) =>
    batchesBetween(raft.log, Math.max(raft.log.logStartOffset, raft.highWatermark - 1), raft.highWatermark).every(
      (batch) => !hasOtherBatch(log, baseOffset(batch), storedCrc(batch)),
    ),
  );
  const known = Math.max(history.highWatermark, ...agreeing.map(({ raft }) => raft.highWatermark));
  if (known < 0) return null;
  // A leader can die before any other node learns of its last commit, which the world has then still reported.
  const reported = mayHaveLostCommits(world) ? 0 : world.reportedMetadataOffset;
  return Math.min(Math.max(known, reported), role?.name === 'Leader' ? role.epochStartOffset : log.tail.logEndOffset);
}

/** Only in a static quorum does a controller with a new disk keep its vote. */
function mayHaveLostCommits(world: World): boolean {
  return (
    world.scenario.cluster.dynamicQuorum !== true &&
    world.commands.some(
      ({ command }) => command.type === 'replaceDisk' && quorumIdOf(serversOf(world), command.machine) !== null,
    )
  );
}

function controllerOf(runner: Runner, image: MetadataImage): Controller | null {
  const program = programOf(runner);
  if (program.kind !== 'kraft') return null;
  const { process, disk } = runner.state;
  const server = process.state?.kind === 'kraft' ? process.state.state : null;
  const dir = metadataDirOf(metadataLogPrefix(program.config));
  const log = server === null ? storedLogOf(disk.cache, dir, image) : runningLogOf(server.raft, image);
  const election = server?.raft ?? readQuorumState(disk.cache, dir);
  const node = {
    ...log.tail,
    host: program.config.host,
    id: program.config.nodeId,
    role: server?.raft.role.name ?? null,
    epoch: election?.epoch ?? 0,
    leaderId: election?.leaderId ?? NO_NODE,
    votedFor: election?.votedKey?.id ?? null,
    timer: server === null ? null : timerOf(server.raft),
    highWatermark: server?.raft.highWatermark ?? -1,
  };
  return { node, log, server, isPaused: process.status === 'paused' };
}

/** An election timeout is random, and at most twice the configured one. */
function timerOf(raft: RaftState): RaftNodeView['timer'] {
  const { role, deadlineUs, config } = raft;
  // A voter that is shutting down starts no election.
  if (role.name === 'Leader' || !isRaftVoter(raft) || raft.shuttingDown || deadlineUs === Infinity) return null;
  return {
    atUs: deadlineUs,
    timeoutMs: role.name === 'Follower' ? config.fetchTimeoutMs : 2 * config.electionTimeoutMs,
  };
}

/** A leader that has been replaced without noticing does not count, even if its successor is down. */
function leaderOf(controllers: readonly Controller[]): Controller | undefined {
  const epoch = Math.max(
    ...controllers.map(({ node, log }) => (node.leaderId === NO_NODE ? log.lastEpoch : node.epoch)),
  );
  return controllers.find(({ node }) => node.role === 'Leader' && node.epoch === epoch);
}

function byLogEnd({ log: a }: Controller, { log: b }: Controller): number {
  return a.lastEpoch - b.lastEpoch || a.tail.logEndOffset - b.tail.logEndOffset;
}

function postsOf(raft: RaftState): RaftView['posts'] {
  const replicas = raft.role.name === 'Leader' ? raft.role.replicas : [];
  return votersOf(raft).map((voter) => ({
    id: voter.id,
    endOffset:
      voter.id === raft.config.local.id
        ? raft.log.logEndOffset
        : (replicas.find((replica) => isSameReplica(voter, replica))?.endOffset ?? null),
  }));
}

function changeOf(
  { tail: { groups } }: ComparableLog,
  highWatermark: Offset | null,
  history: RaftHistory,
): MetadataChangeView | null {
  const changes = groups.filter(({ record }) => record.type !== 'NoOpRecord');
  const last = changes.at(-1);
  if (last === undefined || highWatermark === null) return null;
  const { batchOffset, epoch, end } = last;
  const { appendedUs, committedUs } = history.timesOf(epoch, batchOffset);
  const isCommitted = end <= highWatermark;
  if (isCommitted && committedUs === null) return null;
  const batch = changes.filter((group) => group.batchOffset === batchOffset);
  const group = mostSignificant(batch, ({ record }) => record.type) ?? last;
  return { from: batchOffset, end, group, appendedUs: appendedUs ?? 0, isCommitted, committedUs };
}

/** The type of record that each admin request causes. */
const REQUESTED_RECORDS: Readonly<Record<string, MetadataRecord['type']>> = {
  CreateTopics: 'TopicRecord',
  DeleteTopics: 'RemoveTopicRecord',
  CreatePartitions: 'PartitionRecord',
  IncrementalAlterConfigs: 'ConfigRecord',
  AlterConfigs: 'ConfigRecord',
  AlterClientQuotas: 'ClientQuotaRecord',
  ElectLeaders: 'PartitionChangeRecord',
  AlterPartitionReassignments: 'PartitionChangeRecord',
  AddRaftVoter: 'VotersRecord',
  RemoveRaftVoter: 'VotersRecord',
};

/** The leader also writes other batches while a request waits. */
function mineOf(controllers: readonly Controller[], { requestedBatches }: RaftHistory): RaftView['mine'] {
  const groups = controllers.flatMap(({ node }) => node.groups);
  const batch = requestedBatches.findLast(({ from, epoch, api }) =>
    groups.some(
      (group) => group.batchOffset === from && group.epoch === epoch && group.record.type === REQUESTED_RECORDS[api],
    ),
  );
  return batch === undefined ? null : { from: batch.from, end: batch.end, epoch: batch.epoch };
}

function forwardedOf(servers: readonly KRaftServerState[]): RaftView['forwarded'] {
  const requests = servers.flatMap(({ config, brokerServer }) =>
    (brokerServer?.forwarding.queue ?? []).map(({ frame: { api } }) => ({ brokerId: config.nodeId, api })),
  );
  return requests.find(({ api }) => isChange(api)) ?? null;
}
