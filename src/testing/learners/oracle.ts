import { isUnderMinIsr, type Partition } from '../../engine/broker/partition/partition.ts';
import { isRaftVoter, votersOf } from '../../engine/control-plane/kraft/raft/raft-state.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerInProcess, type ProcessState } from '../../engine/machine/process-kinds.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import type { ClusterImage, PartitionImage } from '../../engine/metadata/cluster-image.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { resolveFeatures } from '../../engine/protocol/features.ts';
import { clusterImage, serversOf } from '../../engine/world/cluster-image.ts';
import { type World, isCut } from '../../engine/world/world-state.ts';
import { required } from '../../engine/kernel/assert.ts';
import { COMMANDS } from '../../engine/world/command.ts';

/** Answers questions about one moment from the engine's state and trace. It uses nothing of the projection. */
export class Oracle {
  readonly world: World;
  readonly trace: readonly TraceRecord[];
  readonly image: ClusterImage;

  constructor(world: World, trace: readonly TraceRecord[]) {
    this.world = world;
    this.trace = trace;
    this.image = clusterImage(world);
  }

  partition(key: string): PartitionImage | undefined {
    return this.image.partitions.find((row) => row.key === key);
  }

  userPartitions(): readonly PartitionImage[] {
    return this.image.partitions.filter(({ topic, leader }) => !topic.startsWith('__') && leader !== null);
  }

  /** Returns a machine by its host, or by its broker or controller id. */
  runner(machine: string | number): Runner {
    const controller = serversOf(this.world).find(({ quorumId }) => this.isKRaft && quorumId === machine);
    const host = typeof machine === 'string' ? machine : (controller?.host ?? brokerHost(machine));
    return required(this.world.runners[this.world.topology.hosts.indexOf(host)], `a machine named ${host}`);
  }

  get isKRaft(): boolean {
    return this.world.scenario.cluster.mode === 'kraft';
  }

  status(machine: string | number): Runner['state']['process']['status'] {
    const { power, process } = this.runner(machine).state;
    return power === 'off' ? 'off' : process.status;
  }

  isDown(machine: string | number): boolean {
    return ['off', 'killed', 'exited'].includes(this.status(machine));
  }

  isCut(a: string | number, b: string | number): boolean {
    return a !== b && (isCut(this.runner(a), this.runner(b)) || isCut(this.runner(b), this.runner(a)));
  }

  replica(key: string, brokerId: number): Partition | undefined {
    const broker = brokerInProcess(this.runner(brokerId).state.process.state);
    return broker === null ? undefined : mapGet(broker.partitions, key);
  }

  hasStoppedFetching(key: string, brokerId: number): boolean {
    return brokerInProcess(this.runner(brokerId).state.process.state)?.failedPartitions.includes(key) === true;
  }

  /** Returns the elected leader if it is running and acts as the leader, otherwise null. */
  workingLeader(key: string): number | null {
    const leader = this.partition(key)?.leader ?? -1;
    return leader >= 0 && this.hasStarted(leader) && this.replica(key, leader)?.role.kind === 'leader' ? leader : null;
  }

  /** A KRaft broker opens its port when a heartbeat response says that it is unfenced. It may be a leader just before that. */
  private hasStarted(brokerId: number): boolean {
    const process = this.runner(brokerId).state.process.state;
    const awaitsResponse = process?.kind === 'kraft' && process.state.brokerServer?.lifecycle.state === 'RECOVERY';
    return this.status(brokerId) === 'running' && !awaitsResponse;
  }

  acceptsWrites(key: string): boolean {
    const leader = this.workingLeader(key);
    const replica = leader === null ? undefined : this.replica(key, leader);
    const { features = {}, mode } = this.world.scenario.cluster;
    return replica?.role.kind === 'leader' && !isUnderMinIsr(replica, replica.role, resolveFeatures(features, mode));
  }

  /** Returns the ISR as the working leader knows it. */
  leaderIsr(key: string): readonly number[] {
    const leader = this.workingLeader(key);
    const role = leader === null ? undefined : this.replica(key, leader)?.role;
    return role?.kind === 'leader' ? role.committedIsr : [];
  }

  /** Returns the assigned replicas in the working leader's ISR, or in the controller's if that leader has an older assignment. */
  knownIsr(key: string): readonly number[] {
    const { replicas = [], isr = [] } = this.partition(key) ?? {};
    const own = this.leaderIsr(key);
    const isCurrent = own.every((id) => replicas.includes(id));
    return (isCurrent ? own : isr).filter((id) => replicas.includes(id));
  }

  /** Returns the followers that the leader waits for although they are stopped or cut off from it. */
  stalledFollowers(key: string): readonly number[] {
    const leader = this.workingLeader(key) ?? -1;
    return this.leaderIsr(key).filter((id) => this.status(id) !== 'running' || this.isCut(id, leader));
  }

  /** Returns how many running voters a running quorum leader can reach, including itself. */
  quorumReach(): number {
    return Math.max(0, ...this.quorumLeaders().map(({ reach }) => reach));
  }

  hasQuorum(): boolean {
    return this.quorumLeaders().some(({ reach, voterCount }) => reach > voterCount / 2);
  }

  /** Returns, for each running leader of the quorum, how many voters it has and how many of them it can reach. */
  private quorumLeaders(): readonly { readonly reach: number; readonly voterCount: number }[] {
    const hosts = serversOf(this.world).flatMap(({ host, quorumId }) => (quorumId === null ? [] : host));
    const running = hosts.filter((host) => this.status(host) === 'running');
    const processOf = (host: string): ProcessState | null => this.runner(host).state.process.state;
    return running.flatMap((leader) => {
      const process = processOf(leader);
      const reached = running.filter((host) => !this.isCut(leader, host)).map(processOf);
      if (process?.kind === 'zooKeeper' && process.state.leading?.stage === 'broadcast')
        return { reach: reached.length, voterCount: hosts.length };
      if (process?.kind !== 'kraft' || process.state.activeController === null) return [];
      const { raft } = process.state;
      const voters = reached.filter((one) => one?.kind === 'kraft' && isRaftVoter(raft, one.state.raft.config.local));
      return { reach: voters.length, voterCount: votersOf(raft).length };
    });
  }

  hasPendingAdminCommand(): boolean {
    const answered = this.trace.flatMap(({ event }) =>
      event.type === 'CommandDone' || event.type === 'CommandRefused' ? [event.commandId] : [],
    );
    return this.world.commands.some(
      ({ id, command }) => COMMANDS[command.type].target === 'admin' && !answered.includes(id),
    );
  }

  /** Rebuilds a partition's logs from the trace, record by record. */
  logs(key: string): TracedLogs {
    const replicas = new Map<number, string[]>();
    const logOf = (id: number): string[] => replicas.get(id) ?? replicas.set(id, []).get(id) ?? [];
    const committed: string[] = [];
    let leader = { brokerId: -1, leaderEpoch: -1, topicId: '' };
    let lostAtUs: number | null = null;
    const writtenCrcs = new Map<string, number>();
    let cleanedEnd = 0;
    const commit = (brokerId: number, end: number): void => {
      const [own, current] = [logOf(brokerId), logOf(leader.brokerId)];
      for (let at = committed.length; at < end && own[at] === current[at]; at++) committed.push(own[at] ?? '');
    };
    for (const { event, id } of this.trace) {
      if (!('partition' in event && 'topic' in event) || `${event.topic}-${event.partition}` !== key) continue;
      if (event.type === 'RecordsAppended') {
        const log = logOf(event.brokerId);
        log.length = event.logEndOffset;
        const place = `${event.leaderEpoch} ${event.baseOffset}`;
        if (event.role === 'leader') writtenCrcs.set(place, event.batchCrc);
        // The cleaner gives a batch a new checksum when it removes some of its records.
        const crc = (event.baseOffset < cleanedEnd ? writtenCrcs.get(place) : undefined) ?? event.batchCrc;
        log.fill(`${event.leaderEpoch} ${crc}`, event.baseOffset);
      } else if (event.type === 'LogCleaned') cleanedEnd = Math.max(cleanedEnd, event.endOffset);
      else if (event.type === 'ReplicaStopped' && event.deleted) replicas.delete(event.brokerId);
      else if (event.type === 'HighWatermarkAdvanced' && event.role === 'leader')
        commit(event.brokerId, event.highWatermark);
      else if (event.type === 'BecameLeader') {
        if (event.topicId !== leader.topicId) committed.length = 0;
        else if (event.leaderEpoch < leader.leaderEpoch) continue;
        leader = event;
        const log = logOf(event.brokerId);
        log.length = event.logEndOffset;
        // A gap is a range that was deleted before the replica could fetch it.
        const missing = committed.findIndex((record, at) => at >= log.length || (log[at] ?? record) !== record);
        if (missing >= 0) [committed.length, lostAtUs] = [missing, id.atUs];
        commit(event.brokerId, event.highWatermark);
      }
    }
    return {
      highWatermark: committed.length,
      lostAtUs,
      isCommitted: (brokerId, offset) => offset < committed.length && logOf(brokerId)[offset] === committed[offset],
    };
  }
}

export interface TracedLogs {
  readonly highWatermark: number;
  /** When a leader last took over without some committed records. */
  readonly lostAtUs: number | null;
  isCommitted(brokerId: number, offset: number): boolean;
}
