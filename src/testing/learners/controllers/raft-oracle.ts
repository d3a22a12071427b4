import { readStoredMetadata } from '../../../engine/control-plane/kraft/loader/read-image.ts';
import { isSameReplica, type ReplicaKey } from '../../../engine/control-plane/kraft/raft/raft-state.ts';
import type { MetadataBatch } from '../../../engine/control-plane/kraft/records/metadata-batch.ts';
import type { MetadataRecord } from '../../../engine/control-plane/kraft/records/metadata-record.ts';
import { assert, required } from '../../../engine/kernel/assert.ts';
import { uuidToBase64 } from '../../../engine/log/partition-metadata.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import { programOf } from '../../../engine/machine/runner.ts';
import { metadataLogPrefix } from '../../../engine/process/kraft/kraft-config.ts';
import type { KRaftServerState } from '../../../engine/process/kraft/kraft-state.ts';
import { ZERO_UUID } from '../../../engine/protocol/codec.ts';
import { lastOffset } from '../../../engine/protocol/record-batch.ts';
import { serversOf } from '../../../engine/world/cluster-image.ts';
import type { Oracle } from '../oracle.ts';
import { ControlOracle, type TracedEvent } from './control-oracle.ts';
import type { ControlRecording } from './control-recording.ts';

/** A metadata log as the batch of each offset, including the offsets that a snapshot has replaced. */
export type TracedLog = readonly MetadataBatch[];

/** Rebuilds the metadata logs, the commits and the roles of a KRaft cluster from its trace. */
export class RaftOracle extends ControlOracle {
  readonly controllerIds: readonly number[];
  readonly committed: MetadataBatch[] = [];
  /** Whether a controller has removed a committed record although no disk was lost. */
  hasTruncatedCommit = false;
  hasLostDisk = false;
  /** The latest election, whether or not its winner still leads. */
  readonly lastElection: TracedEvent<'RaftRoleChanged'> | undefined;
  readonly roleChanges = this.events('RaftRoleChanged');
  /** The log of the latest winner, or else the most up-to-date one. */
  readonly newestLog: TracedLog;
  readonly voters: readonly ReplicaKey[];
  private readonly logs = new Map<number, MetadataBatch[]>();
  private readonly replayedEnds = new Map<number, number>();
  private winnerId = -1;

  constructor(oracle: Oracle, recording: ControlRecording) {
    super(oracle, recording);
    this.controllerIds = serversOf(oracle.world).flatMap(({ quorumId }) => quorumId ?? []);
    for (const record of oracle.trace) this.take(record);
    for (const id of this.controllerIds) if (this.server(id) === null) this.log(id).splice(this.storedEndOf(id));
    this.lastElection = this.roleChanges.findLast(({ role }) => role === 'Leader');
    const byEnd = (a: TracedLog, b: TracedLog): number =>
      (a.at(-1)?.epoch ?? 0) - (b.at(-1)?.epoch ?? 0) || a.length - b.length;
    const logs = (this.leaderId === null ? this.controllerIds : [this.leaderId]).map((id) => this.log(id));
    this.newestLog = required(logs.toSorted(byEnd).at(-1), 'a controller');
    this.voters = this.votersIn(this.newestLog);
  }

  /** The winner of the latest election, if it still considers itself the leader. It may be paused. */
  get leaderId(): number | null {
    const id = this.lastElection?.nodeId;
    return id !== undefined && this.role(id)?.role === 'Leader' ? id : null;
  }

  get voterCount(): number {
    return this.voters.length;
  }

  log(id: number): MetadataBatch[] {
    const log = this.logs.get(id) ?? [];
    this.logs.set(id, log);
    return log;
  }

  server(id: number): KRaftServerState | null {
    const process = this.oracle.runner(id).state.process.state;
    return process?.kind === 'kraft' ? process.state : null;
  }

  hostOf(id: number): string {
    return this.oracle.runner(id).environment.spec.host;
  }

  /** Returns the latest role of a process that runs or is paused. */
  role(id: number): TracedEvent<'RaftRoleChanged'> | undefined {
    return this.server(id) === null ? undefined : this.roleChanges.findLast(({ nodeId }) => nodeId === id);
  }

  /** Returns the end of what a node's current process has replayed. */
  replayedEnd(id: number): number {
    return this.server(id) === null ? 0 : (this.replayedEnds.get(id) ?? 0);
  }

  /** Returns whether a controller is a voter, with the disk that it has now. */
  hasVote(id: number): boolean {
    const program = programOf(this.oracle.runner(id));
    const directoryId = program.kind === 'kraft' ? (program.config.directoryIds[0] ?? '') : '';
    return this.voters.some((voter) => isSameReplica(voter, { id, directoryId }));
  }

  /** Returns whether a node runs, follows a controller that runs as the leader, and can reach it. */
  fetchesFrom(id: number, leaderId: number): boolean {
    const [own, leaders] = [this.role(id), this.role(leaderId)];
    return (
      own?.role === 'Follower' &&
      leaders?.role === 'Leader' &&
      own.epoch === leaders.epoch &&
      this.isRunning(id) &&
      this.isRunning(leaderId) &&
      !this.oracle.isCut(id, leaderId)
    );
  }

  members(): readonly string[] {
    const { leaderId } = this;
    if (leaderId === null || !this.isRunning(leaderId)) return [];
    return this.controllerIds
      .filter((id) => this.hasVote(id) && (id === leaderId || this.fetchesFrom(id, leaderId)))
      .map((id) => this.hostOf(id));
  }

  isCommitted(log: TracedLog, offset: number): boolean {
    return offset < this.committed.length && log[offset] === this.committed[offset];
  }

  /** Returns the first offset at which a log has another record than the newest log, or infinity. */
  divergenceOf(log: TracedLog): number {
    const offset = log.findIndex((batch, at) => batch !== (this.newestLog[at] ?? batch));
    return offset < 0 ? Infinity : offset;
  }

  /**
   * Returns whether a committed record is in the logs of a majority. That is a majority of the voters of its own time
   * or of a later one, and a disk that has been replaced since may be among them.
   */
  isOnMajority(offset: number): boolean {
    const replaced = this.events('DiskReplaced').map(({ host }) => host);
    const hasIt = ({ id }: ReplicaKey): boolean =>
      this.isCommitted(this.log(id), offset) || replaced.includes(this.hostOf(id));
    return this.newestLog.slice(offset).some((_, i) => {
      const voters = this.votersIn(this.newestLog.slice(0, offset + i + 1));
      return 2 * voters.filter(hasIt).length > voters.length;
    });
  }

  /** Returns the voters according to a log. */
  votersIn(log: TracedLog): readonly ReplicaKey[] {
    const record = recordsOf(log).findLast((one) => one.type === 'VotersRecord');
    if (record !== undefined)
      return record.data.voters.map(({ voterId: id, voterDirectoryId: directoryId }) => ({ id, directoryId }));
    const { controllers = [] } = this.oracle.world.scenario.cluster;
    return this.controllerIds
      .filter((id) => !controllers.some(({ nodeId, observer }) => nodeId === id && observer === true))
      .map((id) => ({ id, directoryId: ZERO_UUID }));
  }

  snapshots(): readonly TracedEvent<'MetadataSnapshotWritten' | 'MetadataSnapshotFetched'>[] {
    return [...this.events('MetadataSnapshotWritten'), ...this.events('MetadataSnapshotFetched')];
  }

  /** Returns a topic's id as Kafka prints it, and its name. A snapshot has no name for a topic that was deleted. */
  namesOf(topicId: string): readonly string[] {
    const records = [...this.recording.batches.values()].flatMap((batch) => batch.records);
    const topics = records.filter((one) => one.type === 'TopicRecord').filter(({ data }) => data.topicId === topicId);
    return [uuidToBase64(topicId), ...topics.map(({ data }) => data.name)];
  }

  protected voterHosts(): readonly string[] {
    return this.controllerIds.filter((id) => this.hasVote(id)).map((id) => this.hostOf(id));
  }

  private take({ host, event }: TraceRecord): void {
    const { committed } = this;
    switch (event.type) {
      case 'MetadataBatchAppended': {
        const batch = required(this.recording.batches.get(`${event.baseOffset} ${event.batchCrc}`), 'a known batch');
        this.log(event.nodeId).push(...batch.records.map(() => batch));
        return;
      }
      case 'MetadataLogTruncated':
        this.hasTruncatedCommit ||= !this.hasLostDisk && this.isCommitted(this.log(event.nodeId), event.to);
        return void this.log(event.nodeId).splice(event.to);
      case 'MetadataSnapshotFetched':
        return void this.logs.set(event.nodeId, this.log(event.leaderId).slice(0, event.endOffset));
      case 'MetadataLogOpened': {
        const log = this.log(event.nodeId);
        // A power cut can leave a snapshot that reaches further than the log.
        log.splice(event.logEndOffset, Infinity, ...committed.slice(log.length, event.logEndOffset));
        return;
      }
      case 'MetadataReplayed': {
        const [own, winners] = [this.log(event.nodeId), this.log(this.winnerId)];
        this.replayedEnds.set(event.nodeId, event.endOffset);
        for (let at = committed.length; at < event.endOffset && own[at] === winners[at]; at++)
          committed.push(required(own[at], 'a replayed record'));
        return;
      }
      case 'RaftRoleChanged':
        if (event.reason === 'started') this.replayedEnds.delete(event.nodeId);
        if (event.role !== 'Leader') return;
        this.winnerId = event.nodeId;
        return this.keepCommitsOf([event.nodeId]);
      case 'DiskReplaced': {
        const { quorumId = null, brokerId } = serversOf(this.oracle.world).find((one) => one.host === host) ?? {};
        this.logs.delete(quorumId ?? brokerId ?? -1);
        this.hasLostDisk ||= quorumId !== null;
        return this.keepCommitsOf(this.controllerIds);
      }
      default:
    }
  }

  /** Drops the committed records that none of these controllers has. */
  private keepCommitsOf(ids: readonly number[]): void {
    const lost = this.committed.findIndex((batch, at) => ids.every((id) => this.log(id)[at] !== batch));
    if (lost < 0) return;
    this.hasTruncatedCommit ||= !this.hasLostDisk;
    this.committed.length = lost;
  }

  /** A power cut removes records without a trace event, so the end of a stopped node's log is read from its disk. */
  private storedEndOf(id: number): number {
    const runner = this.oracle.runner(id);
    const program = programOf(runner);
    assert(program.kind === 'kraft', 'a controller');
    const { snapshot, batches } = readStoredMetadata(runner.state.disk.cache, metadataLogPrefix(program.config));
    const last = batches.at(-1);
    return last === undefined ? (snapshot?.endOffset ?? 0) : lastOffset(last) + 1;
  }
}

export function recordsOf(log: TracedLog): readonly MetadataRecord[] {
  return log.flatMap((batch, offset) => batch.records[offset - batch.baseOffset] ?? []);
}
