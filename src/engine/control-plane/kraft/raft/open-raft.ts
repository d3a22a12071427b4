import {
  type RaftConfig,
  type RaftScope,
  type RaftState,
  copyRaft,
  METADATA_TOPIC_ID,
  RAFT,
  type RaftWork,
  type OffsetAndEpoch,
  NO_NODE,
  isRaftVoter,
  votersOf,
  otherVoters,
} from './raft-state.ts';
import type { FileTree } from '../../../kernel/files.ts';
import { metadataDirOf, readCheckpointFiles, checkpointPath } from './snapshot-files.ts';
import { readQuorumState, writeQuorumState } from './quorum-state-file.ts';
import { METADATA_TOPIC } from '../../../log/file-names.ts';
import { loadLog } from '../../../log/load.ts';
import { deleteDueFiles } from '../../../log/delayed-deletion.ts';
import { assignTopicId } from '../../../log/close.ts';
import { newNetworkClient } from '../../../network-client/network-client.ts';
import { emptyMap } from '../../../kernel/persistent-map.ts';
import { restartLogAtSnapshot, onMetadataLogOpened, flushMetadataLog, logEndOf } from './raft-log.ts';
import { incrementLogStartOffset } from '../../../log/retention.ts';
import { updateHighWatermark, type LogState, latestLeaderEpoch } from '../../../log/log-state.ts';
import { assignFields } from '../../../kernel/mutable.ts';
import { randomElectionDeadlineUs, NEW_FOLLOWER, fetchDeadlineUs, traceRaftRole } from './transitions.ts';

const RECONNECT_BACKOFF_MS = 50;
const RECONNECT_BACKOFF_MAX_MS = 500;

/**
 * Recovers the metadata log and resumes the stored role, or returns why the files cannot be used (KafkaRaftLog.createLog,
 * QuorumState.initialize).
 */
export function openRaft(config: RaftConfig, files: FileTree, scope: RaftScope): RaftState | string {
  const dir = metadataDirOf(config.prefix);
  const snapshots = readCheckpointFiles(files, dir);
  const latest = snapshots.at(-1);
  if (latest?.batches.length === 0) return `The snapshot ${checkpointPath(dir, latest)} is corrupt`;
  const election = readQuorumState(files, dir);
  if (election === null) return `Error while reading the Quorum status from the file ${dir}/quorum-state`;
  const options = { topic: METADATA_TOPIC, partition: 0, parent: config.prefix, logId: 0, config: config.logConfig };
  const loaded = loadLog(files, { ...options, cleanShutdown: false, recoveryPoint: 0, logStartOffset: 0 }, scope);
  if (!loaded.ok) return loaded.message;
  const raft = copyRaft({
    config,
    log: deleteDueFiles(assignTopicId(loaded.log, METADATA_TOPIC_ID, scope).log, scope),
    snapshots: snapshots.filter(({ batches }) => batches.length > 0),
    voterHistory: [],
    ...election,
    role: { name: 'Unattached' },
    deadlineUs: 0,
    highWatermark: -1,
    client: newNetworkClient({
      owner: RAFT,
      clientId: `raft-client-${config.local.id}`,
      requestTimeoutMs: config.requestTimeoutMs,
      reconnectBackoffMs: RECONNECT_BACKOFF_MS,
      reconnectBackoffMaxMs: RECONNECT_BACKOFF_MAX_MS,
      connectionSetupTimeoutMs: config.requestTimeoutMs,
      maxInFlightPerConnection: 1,
      discoverApiVersions: false,
    }),
    generation: 0,
    busyUntilUs: emptyMap(),
    timerUs: Infinity,
    flushCount: 0,
    backlog: [],
    heldResponses: [],
    shuttingDown: false,
  });
  const work: RaftWork = { raft, scope };
  if (raft.log.logStartOffset > (latest?.endOffset ?? 0))
    return `Inconsistent snapshot state: there must be a snapshot at an offset larger then the current log start offset ${raft.log.logStartOffset}`;
  if (latest !== undefined && !continuesSnapshot(raft.log, latest)) restartLogAtSnapshot(work, latest);
  // The oldest snapshot describes the start of the log.
  const earliestOffset =
    raft.snapshots.length > 1 || raft.log.logStartOffset > 0 ? (raft.snapshots[0]?.endOffset ?? 0) : 0;
  raft.log = incrementLogStartOffset(updateHighWatermark(raft.log, earliestOffset), earliestOffset, scope).log;
  onMetadataLogOpened(work);
  resumeRole(work);
  // A killed process may have left records in the page cache, which the next fetch would acknowledge.
  flushMetadataLog(work);
  return raft;
}

/** Returns whether the log starts at the snapshot's end or reaches it (KafkaRaftLog.truncateToLatestSnapshot). */
function continuesSnapshot(log: LogState, { endOffset, epoch }: OffsetAndEpoch): boolean {
  return log.logStartOffset === endOffset || (log.logEndOffset >= endOffset && latestLeaderEpoch(log) >= epoch);
}

/** A former leader comes back as resigned, because it may have lost records that it had already sent to its followers. */
function resumeRole(work: RaftWork): void {
  const { raft } = work;
  const { id } = raft.config.local;
  const logEpoch = logEndOf(raft).epoch;
  if (raft.epoch < logEpoch) assignFields(raft, { epoch: logEpoch, leaderId: NO_NODE, votedKey: null });
  const isOnlyVoter = isRaftVoter(raft) && votersOf(raft).length === 1;
  raft.deadlineUs = isOnlyVoter ? work.scope.context.nowUs : randomElectionDeadlineUs(work);
  if (raft.leaderId === id)
    raft.role = { name: 'Resigned', successors: [], unacknowledged: otherVoters(raft).map((voter) => voter.id) };
  else if (raft.leaderId !== NO_NODE) assignFields(raft, { role: NEW_FOLLOWER, deadlineUs: fetchDeadlineUs(work) });
  else if (raft.votedKey?.id === id) raft.role = { name: 'Candidate', granted: [id], rejected: [] };
  writeQuorumState(work);
  traceRaftRole(work, 'started');
}
