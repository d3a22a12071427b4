import {
  registrationOf,
  topicsInOrder,
  UNASSIGNED_DIRECTORY,
  type MetadataImage,
} from '../../engine/control-plane/kraft/image/metadata-image.ts';
import { readStoredMetadata } from '../../engine/control-plane/kraft/loader/read-image.ts';
import { logEndOf } from '../../engine/control-plane/kraft/raft/raft-log.ts';
import { voterSetsIn } from '../../engine/control-plane/kraft/raft/snapshot-files.ts';
import { decodeMetadataBatch } from '../../engine/control-plane/kraft/records/metadata-batch.ts';
import type { FileTree } from '../../engine/kernel/files.ts';
import { metadataLogPrefix } from '../../engine/process/kraft/kraft-config.ts';
import { memoize } from '../memoize.ts';
import {
  isSameReplica,
  type OffsetAndEpoch,
  type RaftRole,
  type ReplicaKey,
} from '../../engine/control-plane/kraft/raft/raft-state.ts';
import type { QuorumServerView, LinkView, QuorumView, BrokerView } from '../view.ts';
import { programOf, type Runner, rolesOf } from '../../engine/machine/runner.ts';
import type { KRaftServerState } from '../../engine/process/kraft/kraft-state.ts';
import type { World } from '../../engine/world/world-state.ts';
import { activeControllerOf } from '../../engine/world/quorum-image.ts';
import { processOf } from './process-view.ts';
import type { MetadataLoader } from '../../engine/control-plane/kraft/loader/metadata-loader.ts';
import { resolveLogDirs } from '../../engine/broker/contract/log-dirs.ts';
import { brokerOfProgram } from '../../engine/machine/process-kinds.ts';
import { readCleanShutdownEpoch } from '../../engine/log/meta-properties.ts';
import { isElrEnabled } from '../../engine/control-plane/kraft/controller/controller-state.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';

/** A broker's metadata is stale if it lacks a committed record that was due this long ago. */
const STALE_METADATA_MS = 3000;

const ROLES: Readonly<Record<RaftRole['name'], QuorumServerView['role']>> = {
  Leader: 'leading',
  Follower: 'following',
  Unattached: 'looking',
  Prospective: 'looking',
  Candidate: 'looking',
  Resigned: 'looking',
};

function serverOf({ state: { process } }: Runner): KRaftServerState | null {
  return process.state?.kind === 'kraft' ? process.state.state : null;
}

/** The end of a controller's log, and the voters that it names if the quorum is dynamic. */
interface LoggedVoters extends OffsetAndEpoch {
  readonly voters: readonly ReplicaKey[] | undefined;
}

/** Only the most up-to-date log is sure to have every change of the voters, and its controller may be down. */
function newestVoterSetOf(runners: readonly Runner[]): readonly ReplicaKey[] | undefined {
  const logs = runners.flatMap((runner): LoggedVoters | [] => {
    const [raft, program] = [serverOf(runner)?.raft, programOf(runner)];
    if (raft !== undefined) return { ...logEndOf(raft), voters: raft.voterHistory.at(-1)?.voters };
    return program.kind === 'kraft' ? storedVotersOf(runner.state.disk.cache, metadataLogPrefix(program.config)) : [];
  });
  return logs.sort((a, b) => a.epoch - b.epoch || a.endOffset - b.endOffset).at(-1)?.voters;
}

const storedVotersOf = memoize((files: FileTree, prefix: string): LoggedVoters => {
  const { snapshot, batches } = readStoredMetadata(files, prefix);
  const last = batches.at(-1);
  const { epoch = 0, endOffset = 0 } = (last === undefined ? snapshot : decodeMetadataBatch(last)) ?? {};
  return { epoch, endOffset, voters: voterSetsIn([...(snapshot?.batches ?? []), ...batches]).at(-1)?.voters };
});

/** Returns the KRaft controllers. A voter is in the quorum while it follows a running leader that it can reach. */
export function controllerQuorumOf(world: World, links: readonly LinkView[]): QuorumView {
  const active = activeControllerOf(world);
  const runners = world.runners.filter(({ environment }) =>
    rolesOf(world.topology, environment.spec.rank).includes('controller'),
  );
  const logged = active === null ? newestVoterSetOf(runners) : active.raft.voterHistory.at(-1)?.voters;
  const servers = runners.flatMap((runner): QuorumServerView[] => {
    const { host } = runner.environment.spec;
    const process = programOf(runner);
    if (process.kind !== 'kraft') return [];
    const { nodeId, directoryIds, dynamicQuorum } = process.config;
    const raft = serverOf(runner)?.raft;
    const voters = logged ?? process.config.voters;
    const voter = voters.find(({ id }) => id === nodeId);
    const hasLostVote =
      voter !== undefined &&
      (dynamicQuorum || logged !== undefined) &&
      !isSameReplica(voter, { id: nodeId, directoryId: directoryIds[0] ?? '' });
    return [
      {
        host,
        serverId: nodeId,
        process: processOf(runner),
        role: raft === undefined ? 'none' : ROLES[raft.role.name],
        epoch: raft?.epoch ?? 0,
        logPosition: raft?.log.logEndOffset ?? 0,
        ...(voter === undefined ? { isObserver: true } : {}),
        ...(hasLostVote ? { hasLostVote } : {}),
      },
    ];
  });
  const leader = servers.find(({ serverId }) => serverId === active?.config.nodeId);
  const kind = logged !== undefined ? ({ isDynamic: true } as const) : {};
  if (leader === undefined || leader.process === 'paused') return { servers, inQuorumCount: 0, ...kind };
  const isCutFromLeader = (host: string): boolean =>
    host !== leader.host &&
    links.some(({ a, b, cut }) => cut !== 'no' && [a, b].includes(host) && [a, b].includes(leader.host));
  const members = servers.filter(
    ({ host, process, role, epoch, isObserver, hasLostVote }) =>
      isObserver !== true &&
      hasLostVote !== true &&
      process !== 'paused' &&
      (role === 'leading' || role === 'following') &&
      epoch === leader.epoch &&
      !isCutFromLeader(host),
  );
  return { servers, inQuorumCount: members.length, ...kind };
}

/** Adds a broker's registration, as the node with the newest committed metadata has it. */
export function withRegistration(
  broker: BrokerView,
  runner: Runner,
  committed: MetadataLoader | null,
  nowMs: number,
): BrokerView {
  const record = committed === null ? undefined : registrationOf(committed.image, broker.brokerId);
  const state = record === undefined ? 'unregistered' : record.fenced ? 'fenced' : 'unfenced';
  const tracksCrashes = committed !== null && isElrEnabled(committed.image);
  const damage = {
    ...(tracksCrashes && record !== undefined && hasCrashed(runner, record) ? ({ hasCrashed: true } as const) : {}),
    ...(committed !== null && hasNewDisk(runner, committed.image, broker.brokerId)
      ? ({ hasNewDisk: true } as const)
      : {}),
  };
  const server = serverOf(runner);
  if (server === null) return { ...broker, registration: { state, metadataOffset: null, isStale: false, ...damage } };
  const { loader, settings } = server;
  // In an idle cluster, the record after the broker's newest one is written only an interval later.
  const behindMs =
    Math.min(committed?.timestampMs ?? 0, nowMs - settings.controller.noOpIntervalMs) - loader.timestampMs;
  const hasMetadata = loader.endOffset > 0;
  const isOwn =
    record !== undefined && record.incarnationId === server.brokerServer?.lifecycle.registration.incarnationId;
  return {
    ...broker,
    session:
      broker.process === 'starting' || broker.recovering
        ? 'connecting'
        : state === 'unfenced'
          ? 'connected'
          : 'expired',
    registration: {
      state,
      metadataOffset: hasMetadata ? loader.endOffset - 1 : null,
      isStale: hasMetadata && behindMs > STALE_METADATA_MS,
      ...(isOwn && broker.process === 'starting' ? ({ isOfStartingProcess: true } as const) : {}),
      ...damage,
    },
  };
}

/** Returns whether the process that made a registration has ended without a clean shutdown. */
function hasCrashed(
  runner: Runner,
  { brokerEpoch, incarnationId }: NonNullable<ReturnType<typeof registrationOf>>,
): boolean {
  const request = serverOf(runner)?.brokerServer?.lifecycle.registration;
  if (request !== undefined)
    return request.incarnationId !== incarnationId && request.previousBrokerEpoch !== brokerEpoch;
  const logDirs = resolveLogDirs(brokerOfProgram(runner.environment.spec.process)?.configs ?? {});
  return logDirs.some(({ prefix }) => readCleanShutdownEpoch(runner.state.disk.cache, prefix) !== brokerEpoch);
}

function hasNewDisk(runner: Runner, image: MetadataImage, brokerId: number): boolean {
  const program = programOf(runner);
  if (program.kind !== 'kraft' || program === runner.environment.spec.process) return false;
  const known = [UNASSIGNED_DIRECTORY, ...program.config.directoryIds];
  return topicsInOrder(image).some(({ partitions }) =>
    arrayToList(partitions).some(
      ({ replicas, directories }) => !known.includes(directories[replicas.indexOf(brokerId)] ?? UNASSIGNED_DIRECTORY),
    ),
  );
}
