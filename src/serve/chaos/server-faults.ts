import type { InstantUs } from '../../engine/kernel/units.ts';
import { brokerHost, brokerIdOf } from '../../engine/metadata/hosts.ts';
import type { RequestFrame, ResponseFrame } from '../../engine/protocol/wire.ts';
import { clusterImage, serversOf } from '../../engine/world/cluster-image.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import { sessionTimeoutMs } from '../../simulation/fault-schedule.ts';
import { createPrng, pick, type Prng } from '../../simulation/prng.ts';
import {
  controllerHostOf,
  expendableServers,
  faultOf,
  hasFailedOver,
  toleratedKindsOf,
  type ToleratedKind,
} from '../../simulation/tolerated-faults.ts';
import type { ReceivedRequest, TrafficObserver } from '../gateway/traffic.ts';
import type { ServedRun } from '../run/served-run.ts';
import { drawDurationUs, type ServerFault, type ServerFaultKind } from './applied-fault.ts';
import { Failovers } from './failovers.ts';
import { fragileTopics } from './obstacles.ts';
import { type BrokerUse, isLeaderUse, brokerUseOf, hasRole } from './broker-use.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { withFetched } from '../../engine/client/external/activity.ts';

interface Target extends BrokerUse {
  /** Whether the client writes with acks=0 or acks=1, so that a leader can hold the only copy of its records. */
  readonly hasWeakAcks: boolean;
  readonly brokerIds: Set<number>;
  faultCount: number;
  lastRequestUs: InstantUs;
}

const STEP_US = 100_000;
// These times are multiples of the brokers' session timeout.
const FIRST_DELAY = [0.02, 0.05] as const;
const DURATION = [0.3, 3] as const;
const ISOLATION_BEFORE_KILL = [0.2, 0.5] as const;
const MAX_FAILOVER = [10, 10] as const;
/** This outlasts the old session of a restarted server, which the controller trusts until then. */
const RECOVERY = [1.5, 2.5] as const;
/** A target without a request for this long is not waited for. With the fast timing, it exceeds a heartbeat interval. */
const IDLE_SESSIONS = 2.5;
/** One fault in this many goes to the active controller, if the cluster tolerates that. */
const CONTROLLER_PERIOD = 5;

/** Fails one server after another. A client's request starts each fault, so it hits a broker that is in use right then. */
export class ServerFaults implements TrafficObserver {
  readonly applied: ServerFault[] = [];
  readonly targets = new Map<string, Target>();
  readonly failovers: Failovers;
  private readonly run: ServedRun;
  private readonly gateway: Gateway;
  /** The ids of the clients that have received records. A fault tests nothing of a consumer that has none. */
  private readonly readers = new Set<string>();
  private readonly prng: Prng;
  /** The remaining steps of the current fault or delay. One is taken whenever the run has advanced. */
  private steps: Generator<void> | null = null;
  private readySinceUs = 0;
  private nextCheckUs = 0;
  private expendable: readonly string[] = [];

  constructor(run: ServedRun, gateway: Gateway, seed: number) {
    this.gateway = gateway;
    this.run = run;
    this.failovers = new Failovers(run.world);
    this.prng = createPrng(seed, 'chaos');
    run.subscribe({ advanced: () => this.step() });
  }

  isFailing(brokerId: number): boolean {
    const last = this.applied.at(-1);
    return last?.brokerId === brokerId && last.untilUs === null;
  }

  isAnyFailing(): boolean {
    return this.applied.at(-1)?.untilUs === null;
  }

  /** Notes what a request uses its broker for, and starts no fault. */
  noteUse(request: ReceivedRequest): Target | null {
    const target = this.targetOf(request.frame);
    target?.brokerIds.add(request.brokerId);
    return target;
  }

  sending(request: ReceivedRequest): void {
    const target = this.noteUse(request);
    const machine = brokerHost(request.brokerId);
    if (target === null || this.steps !== null || !this.isNext(target) || !this.isExpendable(machine)) return;
    const { world } = this.run;
    if (!hasRole(world, request, target)) return;
    const controller = controllerHostOf(world, clusterImage(world)) ?? '';
    const isControllersTurn = (this.applied.length + 1) % CONTROLLER_PERIOD === 0;
    this.steps =
      isControllersTurn && this.isExpendable(controller) ? this.play(controller, null) : this.play(machine, target);
    this.step();
  }

  completed(request: ReceivedRequest, response: ResponseFrame | null): void {
    const { clientId } = request.frame;
    if (response !== null && !this.readers.has(clientId) && withFetched(null, response) !== null)
      this.readers.add(clientId);
    const use = this.testableUseOf(request.frame);
    if (use !== null && isLeaderUse(use)) this.failovers.completed(use, request, response);
  }

  /** Plays the current fault to its end at full speed, because a loss shows only once there is a new leader. */
  finish(): void {
    this.steps ??= this.wait(RECOVERY);
    while (this.run.stopReason === null && this.steps.next().done !== true)
      this.run.runTo(this.run.world.nowUs + STEP_US);
  }

  private step(): void {
    if (this.steps?.next().done !== true) return;
    this.steps = null;
    this.readySinceUs = this.run.world.nowUs;
  }

  private testableUseOf(frame: RequestFrame): BrokerUse | null {
    const use = brokerUseOf(frame);
    return use?.role === 'readLeader' && !this.readers.has(use.name) ? null : use;
  }

  private targetOf(frame: RequestFrame): Target | null {
    const use = this.testableUseOf(frame);
    if (use === null) return null;
    if (this.targets.size === 0 && !isLeaderUse(use)) return null;
    if (this.targets.size === 0) this.steps = this.wait(FIRST_DELAY);
    const acks = frame.api === 'Produce' ? frame.body.acks : -1;
    const key = `${use.role} ${acks} ${use.name}`;
    const target = this.targets.get(key) ?? {
      ...use,
      hasWeakAcks: acks !== -1,
      brokerIds: new Set(),
      faultCount: 0,
      lastRequestUs: 0,
    };
    target.lastRequestUs = this.run.world.nowUs;
    this.targets.set(key, target);
    return target;
  }

  /** Returns whether a target has its turn, or the targets before it have taken too long. */
  private isNext(target: Target): boolean {
    const { world } = this.run;
    const activeSinceUs = world.nowUs - IDLE_SESSIONS * sessionTimeoutMs(world) * 1000;
    // A short run has time for only one fault, so the first does not wait for a client that may have finished.
    const isFirst = this.applied.length === 0 && isLeaderUse(target);
    const sinceUs = isFirst ? world.nowUs - STEP_US : activeSinceUs;
    return (
      this.readySinceUs < activeSinceUs ||
      [...this.targets.values()].every((other) => other.lastRequestUs < sinceUs || rankOf(other) >= rankOf(target))
    );
  }

  /** Returns whether the cluster tolerates a server's failure. The check reads every partition, so a "no" is cached. */
  private isExpendable(machine: string): boolean {
    const { world } = this.run;
    if (world.nowUs >= this.nextCheckUs || this.expendable.includes(machine)) {
      this.expendable = expendableServers(world);
      this.nextCheckUs = world.nowUs + STEP_US;
    }
    return this.expendable.includes(machine);
  }

  private *play(machine: string, target: Target | null): Generator<void> {
    const { run } = this;
    const { world } = run;
    const brokerId = brokerIdOf(serversOf(world), machine);
    const kinds: ServerFaultKind[] = [...toleratedKindsOf(world, machine), 'isolateThenKill'];
    const kind =
      target?.hasWeakAcks === true && target.faultCount % 2 === 0 ? 'isolateThenKill' : pick(this.prng, kinds);
    const fault: ServerFault = {
      type: 'server',
      kind,
      machine,
      brokerId,
      use: target,
      fromUs: world.nowUs,
      untilUs: null,
      fragileTopics: [],
    };
    this.applied.push(fault);
    this.failovers.faultStarting(fault);
    if (target !== null) target.faultCount += 1;
    if (kind === 'isolateThenKill') yield* this.isolateThenKill(machine);
    else yield* this.fail(machine, kind);
    // As TCP keepalive would, this ends the half-open connections, on which a client could outwait its transaction.
    if (brokerId !== null && (kind === 'power' || kind === 'replaceDisk')) this.gateway.resetConnections(brokerId);
    fault.untilUs = world.nowUs;
    fault.fragileTopics = fragileTopics(world).filter(({ brokerIds }) => brokerIds.includes(brokerId ?? -1));
    yield* this.wait(RECOVERY);
  }

  private *fail(machine: string, kind: ToleratedKind): Generator<void> {
    const { run } = this;
    const { world } = run;
    const { commands, undo } = faultOf(world, kind, machine);
    for (const command of commands) run.issue(command);
    yield* this.wait(DURATION);
    if (kind === 'power' || kind === 'replaceDisk') yield* this.wait(MAX_FAILOVER, () => hasFailedOver(world, machine));
    if (kind === 'stop')
      yield* this.wait(MAX_FAILOVER, () => runnerOf(world, machine)?.state.process.status !== 'running');
    for (const command of undo) run.issue(command);
  }

  /** Lets a leader take writes that it cannot replicate, and kills it. Without the controller, it cannot shrink its ISRs. */
  private *isolateThenKill(machine: string): Generator<void> {
    const { run } = this;
    const links = serversOf(run.world).flatMap(({ host }) => (host === machine ? [] : [{ from: machine, to: host }]));
    for (const link of links) run.issue({ type: 'cutLink', ...link });
    yield* this.wait(ISOLATION_BEFORE_KILL);
    run.issue({ type: 'killProcess', machine });
    yield* this.wait(MAX_FAILOVER, () => hasFailedOver(run.world, machine));
    // The followers must have learnt of the new leader before a response that the cut has held back reaches them.
    yield* this.wait(ISOLATION_BEFORE_KILL);
    for (const link of links) run.issue({ type: 'healLink', ...link });
    run.issue({ type: 'start', machine });
  }

  private *wait(sessions: readonly [number, number], isDone = (): boolean => false): Generator<void> {
    const { world } = this.run;
    const untilUs = world.nowUs + drawDurationUs(world, this.prng, sessions);
    while (world.nowUs < untilUs && !isDone()) yield;
  }
}

/** Orders the targets by their number of faults, and then producers with weak acks, other leaders and coordinators. */
function rankOf(target: Target): number {
  return 3 * target.faultCount + Number(!target.hasWeakAcks) + Number(!isLeaderUse(target));
}
