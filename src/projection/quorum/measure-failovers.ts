import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { RunReplayer } from '../flow/recording.ts';
import { callProgressOf, kafkaServerOf, loadProgressOf, runnerOn, triggerOf } from './controller-load.ts';
import type { FailoverView } from './failover-view.ts';

export interface Replayable {
  again(): RunReplayer;
}

/** A KRaft controller becomes active when it commits its first record, so its election is searched for this long before. */
const LEAD_US = 10_000_000;
const CHUNK_US = 100_000;

const metersByBranch = new WeakMap<Replayable, Map<InstantUs, FailoverMeter>>();

/**
 * Returns the failovers that have ended by `nowUs`, of the controllers that took over at the given times. The trace has
 * no reads, so each is replayed once.
 */
export function failoversAt(
  branch: Replayable,
  takeoversUs: readonly InstantUs[],
  nowUs: InstantUs,
): readonly FailoverView[] {
  const meters = metersByBranch.get(branch) ?? new Map<InstantUs, FailoverMeter>();
  metersByBranch.set(branch, meters);
  return takeoversUs
    .filter((atUs) => atUs < nowUs)
    .flatMap((atUs) => {
      const meter = meters.get(atUs) ?? new FailoverMeter(branch.again(), atUs);
      meters.set(atUs, meter);
      return meter.resultBy(nowUs) ?? [];
    });
}

class FailoverMeter {
  private readonly replayer: RunReplayer;
  private readonly takeoverUs: InstantUs;
  /** This is dropped once the failover has ended or was interrupted. */
  private world: World | null;
  private host: HostName | null = null;
  private failover: FailoverView | null = null;
  private dataReadCount: number | undefined;
  private endUs: InstantUs = Infinity;

  constructor(replayer: RunReplayer, takeoverUs: InstantUs) {
    this.replayer = replayer;
    this.takeoverUs = takeoverUs;
    const world = replayer.worldAt(takeoverUs);
    this.world = world.scenario.cluster.mode === 'kraft' ? replayer.worldAt(Math.max(0, takeoverUs - LEAD_US)) : world;
  }

  resultBy(nowUs: InstantUs): FailoverView | null {
    for (let { world } = this; world !== null && world.nowUs < nowUs; { world } = this) {
      const running = world;
      this.replayer.run(running, Math.min(nowUs, running.nowUs + CHUNK_US), {
        trace: (record) => this.world && this.takeEvent(record, running),
        afterStep: (runner) => this.world && this.takeStep(runner),
      });
      if (this.host === null && running.nowUs > this.takeoverUs) this.world = null;
    }
    return this.endUs < nowUs ? this.failover : null;
  }

  private takeEvent({ id: { atUs }, host, event }: TraceRecord, world: World): void {
    if (event.type === 'ControllerElected' && atUs === this.takeoverUs) this.begin(world, host, event.brokerId);
    if (event.type === 'RaftRoleChanged' && event.role === 'Leader') this.begin(world, host, event.nodeId);
    const { failover } = this;
    if (failover === null || host !== this.host) return;
    const totalUs = atUs - failover.electedUs;
    if (event.type === 'LeaderElected')
      this.failover = { ...failover, totalUs, leaderCount: failover.leaderCount + (event.leader >= 0 ? 1 : 0) };
    if (event.type === 'ControllerActivated' && atUs === this.takeoverUs) {
      this.failover = { ...failover, totalUs };
      this.end(atUs);
    }
  }

  private begin(world: World, host: HostName, id: number): void {
    const process = runnerOn(world, host)?.state.process.state;
    const role = process?.kind === 'kraft' ? process.state.raft.role : null;
    this.host = host;
    this.failover = {
      id,
      electedUs: world.nowUs,
      partitionCount: clusterImage(world).partitions.length,
      readCount: 0,
      loadUs: 0,
      totalUs: 0,
      leaderCount: 0,
      logEndOffset: role?.name === 'Leader' ? role.epochStartOffset : null,
    };
  }

  /** Follows a ZooKeeper-mode controller through the event in which it was elected. */
  private takeStep(runner: Runner): void {
    const { failover } = this;
    if (failover?.logEndOffset !== null || runner.environment.spec.host !== this.host) return;
    const server = kafkaServerOf(runner);
    if (server?.controller.active === null || server === null) {
      this.world = null;
      return;
    }
    if (server.controller.current?.awaiting?.step.type === 'failoverData')
      this.dataReadCount = callProgressOf(server)?.total;
    const load = loadProgressOf(server, this.dataReadCount);
    const loadUs = runner.lastUs - failover.electedUs;
    if (load !== null) this.failover = { ...failover, readCount: load.total };
    else if (failover.loadUs === 0) this.failover = { ...failover, loadUs, totalUs: loadUs };
    if (triggerOf(server.controller) !== 'elected') this.end(runner.lastUs);
  }

  private end(atUs: InstantUs): void {
    this.endUs = atUs;
    this.world = null;
  }
}
