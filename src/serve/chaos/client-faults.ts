import { errorIn } from '../../engine/client/external/activity.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import { producerId } from '../../engine/protocol/record-batch.ts';
import type { RequestFrame, RequestFrameOf, ResponseFrame } from '../../engine/protocol/wire.ts';
import type { CommandFor } from '../../engine/world/command.ts';
import type { World } from '../../engine/world/world-state.ts';
import { createPrng, type Prng } from '../../simulation/prng.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { hasResponse } from '../gateway/pending-faults.ts';
import type { ReceivedRequest, TrafficObserver } from '../gateway/traffic.ts';
import type { ServedRun } from '../run/served-run.ts';
import { drawDurationUs, isKill, type ClientFault, type ClientFaultKind, type GroupFault } from './applied-fault.ts';
import { ownersOf, snapshotGroup, type GroupSnapshot } from './group-snapshot.ts';
import { MoveTiming } from './move-timing.ts';
import { PartitionMove } from './partition-move.ts';
import type { ServerFaults } from './server-faults.ts';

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

type RequestFaultKind = Exclude<ClientFaultKind, 'killAfter'> | GroupFault['kind'];

// These times are multiples of the brokers' session timeout. Clients back off from a broker that often disconnects.
const GAP_IN_FIRST_ROUND = [0.1, 0.3] as const;
const GAP = [3, 6] as const;
const GAP_AFTER_RESTART = [0.5, 2] as const;
/** A consumer is killed at its commit, unless it takes longer than this. The default auto-commit interval is 5 s. */
const COMMIT_WAIT_US = 6_000_000;
/** A heartbeat that starts a partition move is held this long, so that its response already reports the rebalance. */
const HEARTBEAT_DELAY_MS = 150;
const COMMIT_APIS = new Set(['OffsetCommit', 'EndTxn', 'ShareAcknowledge']);
const FETCH_APIS = new Set(['Fetch', 'ShareFetch']);

/** Loses requests and responses, rebalances groups, and kills the command at the moments that expose a wrong commit. */
export class ClientFaults implements TrafficObserver {
  readonly applied: (ClientFault | GroupFault)[] = [];
  private readonly run: ServedRun;
  private readonly gateway: Gateway;
  private readonly servers: ServerFaults;
  private readonly moveTiming = new MoveTiming();
  private readonly options: ClientFaultOptions;
  private readonly prng: Prng;
  private readonly schedules = new Map<string, Schedule>();
  /** The latest partition move of each group, by group id. */
  private readonly moves = new Map<string, PartitionMove>();
  private killCount = 0;
  private commitKillCount = 0;
  /** The earliest time of the next kill. It is null until the command has traffic, and Infinity while it is down. */
  private nextKillUs: InstantUs | null = null;
  private hasFetched = false;

  constructor(
    { run, gateway, servers }: { readonly run: ServedRun; readonly gateway: Gateway; readonly servers: ServerFaults },
    options: ClientFaultOptions,
  ) {
    this.run = run;
    this.gateway = gateway;
    this.servers = servers;
    this.options = options;
    this.prng = createPrng(options.seed, 'chaos-clients');
  }

  commandRestarted(): void {
    this.nextKillUs = null;
  }

  isTakingPartitions(): boolean {
    return [...this.moves.values()].some(({ phase }) => phase === 'taking');
  }

  cancelMoves(): void {
    for (const move of this.moves.values()) move.cancel();
  }

  sending(request: ReceivedRequest, machine: string): void {
    if (this.nextKillUs === Infinity) return;
    const { frame, connection } = request;
    const kind = this.dueKill(frame) === 'killBefore' ? 'killBefore' : this.nextFault(frame);
    if (kind === null) return;
    const { api, correlationId } = frame;
    if (kind === 'movePartitions') this.startMove(frame);
    else this.apply(kind, request);
    const action = actionOf(kind, api);
    if (action.action.startsWith('drop')) this.gateway.resetIfUnanswered(connection);
    this.run.issue({ type: 'injectFault', api, ...action, clientId: machine, connection, correlationId });
  }

  completed(request: ReceivedRequest, response: ResponseFrame | null): void {
    const { frame } = request;
    if (response !== null) this.moveTiming.responded(frame.clientId, response, this.run.world.nowUs);
    const hasSucceeded = response !== null && errorIn(response) === null;
    const schedule = this.schedules.get(scheduleKeyOf(frame));
    if (schedule !== undefined) schedule.hasRecovered = hasSucceeded || !hasResponse(frame);
    if (hasSucceeded && this.nextKillUs !== Infinity && this.dueKill(frame) === 'killAfter')
      this.apply('killAfter', request);
  }

  private groupOf(heartbeat: RequestFrame): GroupSnapshot {
    const groupId = required(groupIdOf(heartbeat), 'a heartbeat to name its group');
    return required(snapshotGroup(this.run.world, groupId), 'a stable group');
  }

  /** While a server is down, records do not flow and commits fail, so a move would find no committed work to drop. */
  private isTimeToMove(heartbeat: RequestFrame): boolean {
    const clientIds = this.groupOf(heartbeat).members.map(({ clientId }) => clientId);
    return !this.servers.isAnyFailing() && this.moveTiming.mayHaveWork(clientIds, this.run.world.nowUs);
  }

  private startMove(heartbeat: RequestFrame): void {
    const { run, gateway } = this;
    const move = new PartitionMove({ run, gateway }, this.groupOf(heartbeat));
    this.moves.set(move.fault.groupId, move);
    this.applied.push(move.fault);
  }

  /** Returns whether a request is a heartbeat of a group whose partitions are being moved. */
  private isMoving(frame: RequestFrame): boolean {
    if (frame.api !== 'Heartbeat' && frame.api !== 'ConsumerGroupHeartbeat') return false;
    return this.moves.get(frame.body.groupId)?.fault.untilUs === null;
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
    if (!schedule.hasRecovered || this.isMoving(frame)) return null;
    schedule.nextUs ??= world.nowUs + drawDurationUs(world, this.prng, GAP);
    if (world.nowUs < schedule.nextUs) return null;
    const kinds = faultKindsFor(world, frame);
    const kind = kinds[schedule.faultCount % kinds.length];
    if (kind === undefined || (kind === 'movePartitions' && !this.isTimeToMove(frame))) return null;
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
  return `${frame.api} ${groupIdOf(frame) ?? frame.clientId}`;
}

function groupIdOf({ body }: RequestFrame): string | null {
  return 'groupId' in body ? body.groupId : null;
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
    case 'Heartbeat':
    case 'ConsumerGroupHeartbeat':
      return groupFaultKindsFor(snapshotGroup(world, frame.body.groupId), frame.body.memberId);
    case 'ShareGroupHeartbeat':
      return frame.body.memberEpoch > 0 ? ['rebalance'] : [];
    default:
      return COMMIT_APIS.has(frame.api) ? ['dropResponse'] : [];
  }
}

/** Returns the faults that a member's heartbeat can start. */
function groupFaultKindsFor(snapshot: GroupSnapshot | null, memberId: string): readonly RequestFaultKind[] {
  const member = snapshot?.members.find((candidate) => candidate.memberId === memberId);
  if (snapshot === null || !snapshot.isStable || member === undefined) return [];
  const { consumer, leaderId } = snapshot.group;
  const moves: RequestFaultKind[] = ownersOf(snapshot).size > 0 ? ['movePartitions'] : [];
  // A static member cannot rejoin after a pretended fencing, because the coordinator still reserves its instance id.
  if (consumer !== null) return member.isStatic ? moves : [...moves, 'rebalance'];
  if (memberId !== leaderId) return [];
  // A classic group without partitions, such as that of Kafka Connect's workers, rebalances when its leader joins again.
  return moves.length > 0 ? moves : ['rebalance'];
}

function actionOf(kind: RequestFaultKind, api: string): Pick<CommandFor<'request'>, 'action' | 'error' | 'delayMs'> {
  switch (kind) {
    case 'movePartitions':
      return { action: 'delayRequest', delayMs: HEARTBEAT_DELAY_MS };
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
