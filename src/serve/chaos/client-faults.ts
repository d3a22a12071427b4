import { GROUP_METADATA_TOPIC } from '../../engine/broker/metadata/internal-topics.ts';
import { errorIn } from '../../engine/client/external/activity.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { producerId } from '../../engine/protocol/record-batch.ts';
import type { RequestFrame, RequestFrameOf, ResponseFrame } from '../../engine/protocol/wire.ts';
import type { CommandFor } from '../../engine/world/command.ts';
import type { World } from '../../engine/world/world-state.ts';
import { createPrng, type Prng } from '../../simulation/prng.ts';
import { hasResponse } from '../gateway/pending-faults.ts';
import type { ReceivedRequest, TrafficObserver } from '../gateway/traffic.ts';
import { coordinatorFor, coordinatorsOf } from '../inspect/leaders.ts';
import type { ServedRun } from '../run/served-run.ts';
import { drawDurationUs, isKill, type ClientFault, type ClientFaultKind } from './applied-fault.ts';

export interface ClientFaultOptions {
  readonly seed: number;
  /** How often to kill the command. If all those kills precede its first commit, it is killed once more there. */
  readonly restarts: number;
  readonly killCommand: () => void;
}

/** The requests of one API from one client or group, which get their kinds of fault in turn. */
interface Schedule {
  faultCount: number;
  /** Null until the client is back, because its first requests after a backoff carry all that has queued up. */
  nextUs: InstantUs | null;
  /** Whether a request has succeeded since the last fault. Faults in a row would use up a correct client's retries. */
  hasRecovered: boolean;
}

type RequestFaultKind = Exclude<ClientFaultKind, 'killAfter'>;

// These times are multiples of the brokers' session timeout. Clients back off from a broker that often disconnects.
const GAP_IN_FIRST_ROUND = [0.1, 0.3] as const;
const GAP = [3, 6] as const;
const GAP_AFTER_RESTART = [0.5, 2] as const;
/** A consumer is killed at its commit, unless it takes longer than this. The default auto-commit interval is 5 s. */
const COMMIT_WAIT_US = 6_000_000;
const COMMIT_APIS = new Set(['OffsetCommit', 'EndTxn', 'ShareAcknowledge']);
const FETCH_APIS = new Set(['Fetch', 'ShareFetch']);

/** Loses requests and responses, forces rebalances, and kills the command at the moments that expose a wrong commit. */
export class ClientFaults implements TrafficObserver {
  readonly applied: ClientFault[] = [];
  private readonly run: ServedRun;
  private readonly options: ClientFaultOptions;
  private readonly prng: Prng;
  private readonly schedules = new Map<string, Schedule>();
  private killCount = 0;
  private commitKillCount = 0;
  /** The earliest time of the next kill. It is null until the command has traffic, and Infinity while it is down. */
  private nextKillUs: InstantUs | null = null;
  private hasFetched = false;

  constructor(run: ServedRun, options: ClientFaultOptions) {
    this.run = run;
    this.options = options;
    this.prng = createPrng(options.seed, 'chaos-clients');
  }

  commandRestarted(): void {
    this.nextKillUs = null;
  }

  sending(request: ReceivedRequest, machine: string): void {
    if (this.nextKillUs === Infinity) return;
    const { frame, connection } = request;
    const kind = this.dueKill(frame) === 'killBefore' ? 'killBefore' : this.nextFault(frame);
    if (kind === null) return;
    const { api, correlationId } = frame;
    this.apply(kind, request);
    this.run.issue({ type: 'injectFault', api, ...actionOf(kind, api), clientId: machine, connection, correlationId });
  }

  completed(request: ReceivedRequest, response: ResponseFrame | null): void {
    const { frame } = request;
    const hasSucceeded = response !== null && errorIn(response) === null;
    const schedule = this.schedules.get(scheduleKeyOf(frame));
    if (schedule !== undefined) schedule.hasRecovered = hasSucceeded || !hasResponse(frame);
    if (hasSucceeded && this.nextKillUs !== Infinity && this.dueKill(frame) === 'killAfter')
      this.apply('killAfter', request);
  }

  private apply(kind: ClientFaultKind, { frame: { api, clientId, correlationId }, connection }: ReceivedRequest): void {
    const fault: ClientFault = {
      type: 'client',
      kind,
      api,
      clientId,
      connection,
      correlationId,
      fromUs: this.run.world.nowUs,
    };
    this.applied.push(fault);
    if (!isKill(fault)) return;
    this.nextKillUs = Infinity;
    this.killCount += 1;
    this.commitKillCount += Number(COMMIT_APIS.has(api));
    this.options.killCommand();
  }

  /** A kill after a commit exposes a commit that came too early. One before it makes the records arrive again. */
  private dueKill(frame: RequestFrame): ClientFaultKind | null {
    const { world } = this.run;
    const isCommit = COMMIT_APIS.has(frame.api);
    const isFetch = FETCH_APIS.has(frame.api);
    const { restarts } = this.options;
    const isFirstCommit = isCommit && this.commitKillCount === 0 && restarts > 0;
    if ((this.killCount >= restarts && !isFirstCommit) || !(isCommit || isFetch || frame.api === 'Produce'))
      return null;
    this.hasFetched ||= isFetch;
    this.nextKillUs ??= world.nowUs + drawDurationUs(world, this.prng, GAP_AFTER_RESTART);
    const dueUs = this.nextKillUs + (this.hasFetched && !isCommit ? COMMIT_WAIT_US : 0);
    if (world.nowUs < dueUs && !isFirstCommit) return null;
    const turn = isCommit ? this.commitKillCount : this.killCount;
    return turn % 2 === 0 && hasResponse(frame) ? 'killAfter' : 'killBefore';
  }

  private nextFault(frame: RequestFrame): RequestFaultKind | null {
    const { world } = this.run;
    const key = scheduleKeyOf(frame);
    const schedule = this.schedules.get(key) ?? { faultCount: 0, nextUs: 0, hasRecovered: true };
    if (!schedule.hasRecovered) return null;
    schedule.nextUs ??= world.nowUs + drawDurationUs(world, this.prng, GAP);
    if (world.nowUs < schedule.nextUs) return null;
    const kinds = faultKindsFor(world, frame);
    const kind = kinds[schedule.faultCount % kinds.length];
    if (kind === undefined) return null;
    const faultCount = schedule.faultCount + 1;
    const nextUs =
      faultCount < kinds.length ? world.nowUs + drawDurationUs(world, this.prng, GAP_IN_FIRST_ROUND) : null;
    this.schedules.set(key, { faultCount, nextUs, hasRecovered: false });
    return kind;
  }
}

/** Clients often share a default client id, so their settings and groups keep them apart. */
function scheduleKeyOf(frame: RequestFrame): string {
  if (frame.api === 'Produce') return `Produce ${frame.body.acks} ${isIdempotent(frame)} ${frame.clientId}`;
  return `${frame.api} ${'groupId' in frame.body ? frame.body.groupId : frame.clientId}`;
}

function isIdempotent({ body }: RequestFrameOf<'Produce'>): boolean {
  const batch = body.topicData[0]?.partitionData[0]?.records?.[0];
  return batch !== undefined && producerId(batch) >= 0;
}

function faultKindsFor(world: World, frame: RequestFrame): readonly RequestFaultKind[] {
  switch (frame.api) {
    case 'Produce':
      if (!hasResponse(frame)) return ['dropRequest'];
      // A rejection lets the next batch overtake, which tests nothing if the broker checks sequence numbers.
      return isIdempotent(frame) ? ['dropResponse', 'dropRequest'] : ['dropResponse', 'reject', 'dropRequest'];
    case 'Heartbeat': {
      // A classic group rebalances when its leader joins again.
      const { groupId, memberId } = frame.body;
      const coordinator = coordinatorFor(coordinatorsOf(world, GROUP_METADATA_TOPIC), groupId);
      const group = coordinator === null ? undefined : mapGet(coordinator.broker.groupCoordinator.groups, groupId);
      return group?.state === 'Stable' && group.leaderId === memberId ? ['rebalance'] : [];
    }
    case 'ConsumerGroupHeartbeat':
    case 'ShareGroupHeartbeat':
      return frame.body.memberEpoch > 0 ? ['rebalance'] : [];
    default:
      return COMMIT_APIS.has(frame.api) ? ['dropResponse'] : [];
  }
}

function actionOf(kind: RequestFaultKind, api: string): Pick<CommandFor<'request'>, 'action' | 'error'> {
  switch (kind) {
    case 'dropResponse':
      return { action: 'dropResponse' };
    case 'dropRequest':
    case 'killBefore':
      return { action: 'dropRequest' };
    case 'reject':
      return { action: 'error', error: 'NOT_LEADER_OR_FOLLOWER' };
    case 'rebalance':
      return { action: 'error', error: api === 'Heartbeat' ? 'REBALANCE_IN_PROGRESS' : 'FENCED_MEMBER_EPOCH' };
  }
}
