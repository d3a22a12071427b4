import {
  type RaftWork,
  isRaftVoter,
  METADATA_TOPIC_ID,
  sendRaftRequest,
  controllerAddress,
  type MetadataSnapshot,
  flushAndBlock,
  traceRaft,
} from './raft-state.ts';
import type { InstantUs } from '../../../kernel/units.ts';
import { becomeProspective } from './election.ts';
import { mapValues } from '../../../kernel/persistent-map.ts';
import { required, assert } from '../../../kernel/assert.ts';
import {
  logEndOf,
  truncateDivergentRecords,
  appendToMetadataLog,
  flushMetadataLog,
  restartLogAtSnapshot,
  onMetadataLogOpened,
} from './raft-log.ts';
import { fetchRequestFetchPartition, fetchRequest } from '../../../protocol/generated/fetch-request.ts';
import type { FetchResponsePartitionData } from '../../../protocol/generated/fetch-response.ts';
import { fetchDeadlineUs } from './transitions.ts';
import { snapshotSizeBytes, writeCheckpointFile, checkpointPath } from './snapshot-files.ts';
import { METADATA_TOPIC } from '../../../log/file-names.ts';
import type { FetchSnapshotResponsePartitionSnapshot } from '../../../protocol/generated/fetch-snapshot-response.ts';

/**
 * Keeps one fetch in flight, and starts an election when a voter's timeout expires. Without a reachable leader it fetches
 * from any controller, whose response names the leader. Returns when more is due (pollFollower, pollUnattached).
 */
export function pollFetcher(work: RaftWork): InstantUs {
  const { raft, scope } = work;
  const { nowUs } = scope.context;
  const { role, config } = raft;
  if (raft.shuttingDown) return Infinity;
  const electionUs = isRaftVoter(raft) ? raft.deadlineUs : Infinity;
  if (electionUs <= nowUs) {
    becomeProspective(
      work,
      role.name !== 'Follower' ? 'electionTimeout' : role.leaderResigned ? 'leaderResigned' : 'fetchTimeout',
    );
    return nowUs;
  }
  // `Simplified:` after any failed fetch, the next one waits for the retry backoff. Kafka backs off for each node.
  const fetchUs = Math.max(0, ...mapValues(raft.busyUntilUs));
  if (fetchUs > nowUs) return Math.min(fetchUs, electionUs);
  const others = config.controllers.filter(({ nodeId }) => nodeId !== config.local.id && nodeId !== raft.leaderId);
  if (role.name === 'Follower' && (!role.leaderFailed || others.length === 0)) {
    if (role.download === null) sendMetadataFetch(work, raft.leaderId);
    else requestSnapshotPart(work, role.download);
  } else if (others.length > 0) {
    // Waiting twice for a silent controller could outlast the broker's session (RequestManager.findReadyBootstrapServer).
    const silentId = role.name === 'Unattached' && others.length > 1 ? role.silentId : undefined;
    const ready = others.filter(({ nodeId }) => nodeId !== silentId);
    sendMetadataFetch(
      work,
      required(ready[scope.context.draw('raft-bootstrap') % ready.length], 'a controller').nodeId,
    );
  }
  return electionUs;
}

function sendMetadataFetch(work: RaftWork, nodeId: number): void {
  const { raft } = work;
  const { config } = raft;
  const { endOffset, epoch } = logEndOf(raft);
  const partition = fetchRequestFetchPartition({
    currentLeaderEpoch: raft.epoch,
    fetchOffset: endOffset,
    lastFetchedEpoch: epoch,
    replicaDirectoryId: config.local.directoryId,
    highWatermark: raft.highWatermark,
  });
  const body = fetchRequest({
    clusterId: config.clusterId,
    replicaState: { replicaId: config.local.id, replicaEpoch: -1 },
    maxWaitMs: config.fetchWaitMs,
    maxBytes: config.fetchMaxBytes,
    topics: [{ topic: '', topicId: METADATA_TOPIC_ID, partitions: [partition] }],
  });
  sendRaftRequest(work, nodeId, 'Fetch', body);
}

/** Notes a failed fetch, so that attempts alternate between the leader and the other controllers. */
export function onMetadataFetchFailed({ raft }: RaftWork, nodeId: number): void {
  if (raft.role.name === 'Follower')
    raft.role = { ...raft.role, leaderFailed: nodeId === raft.leaderId, download: null };
}

/** Handles a successful Fetch response from the leader (KafkaRaftClient.handleFetchResponse). */
export function onMetadataFetched(work: RaftWork, response: FetchResponsePartitionData): void {
  const { raft } = work;
  const { divergingEpoch, snapshotId, records } = response;
  onLeaderReached(
    work,
    snapshotId.endOffset < 0 ? null : { endOffset: snapshotId.endOffset, epoch: snapshotId.epoch, batches: [] },
  );
  if (snapshotId.endOffset >= 0) return;
  if (divergingEpoch.epoch >= 0) return truncateDivergentRecords(work, divergingEpoch);
  if (records !== null && records.length > 0) {
    appendToMetadataLog(work, records);
    // The next fetch acknowledges these records. A broker never votes, so nothing depends on its copy.
    if (controllerAddress(raft.config, raft.config.local.id) !== null) flushMetadataLog(work);
  }
  raft.highWatermark = Math.max(raft.highWatermark, Math.min(response.highWatermark, raft.log.logEndOffset));
}

function onLeaderReached(work: RaftWork, download: MetadataSnapshot | null): void {
  const { raft } = work;
  assert(raft.role.name === 'Follower', 'a follower of the leader that answered');
  raft.role = { name: 'Follower', hasFetched: true, leaderResigned: false, leaderFailed: false, download };
  raft.deadlineUs = fetchDeadlineUs(work);
}

function requestSnapshotPart(work: RaftWork, download: MetadataSnapshot): void {
  const { config, epoch, leaderId } = work.raft;
  const partition = {
    partition: 0,
    currentLeaderEpoch: epoch,
    snapshotId: { endOffset: download.endOffset, epoch: download.epoch },
    position: snapshotSizeBytes(download),
    replicaDirectoryId: config.local.directoryId,
  };
  sendRaftRequest(work, leaderId, 'FetchSnapshot', {
    clusterId: config.clusterId,
    replicaId: config.local.id,
    maxBytes: config.fetchSnapshotMaxBytes,
    topics: [{ name: METADATA_TOPIC, partitions: [partition] }],
  });
}

/** Adds a part to the snapshot being fetched. The complete snapshot replaces the log (handleFetchSnapshotResponse). */
export function onSnapshotPartFetched(work: RaftWork, response: FetchSnapshotResponsePartitionSnapshot): void {
  const { raft } = work;
  if (raft.role.name !== 'Follower' || raft.role.download === null) return;
  const snapshot = {
    ...raft.role.download,
    batches: [...raft.role.download.batches, ...(response.unalignedRecords ?? [])],
  };
  const sizeBytes = snapshotSizeBytes(snapshot);
  onLeaderReached(work, sizeBytes < response.size ? snapshot : null);
  if (sizeBytes < response.size) return;
  const { dir } = raft.log;
  raft.snapshots = raft.snapshots.filter(({ endOffset }) => endOffset !== snapshot.endOffset);
  writeCheckpointFile(dir, snapshot, work.scope);
  restartLogAtSnapshot(work, snapshot);
  flushAndBlock(work, checkpointPath(dir, snapshot));
  raft.highWatermark = snapshot.endOffset;
  traceRaft(work, {
    type: 'MetadataSnapshotFetched',
    nodeId: raft.config.local.id,
    leaderId: raft.leaderId,
    endOffset: snapshot.endOffset,
    sizeBytes,
  });
  onMetadataLogOpened(work);
}
