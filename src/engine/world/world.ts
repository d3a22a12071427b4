import { lowestLatencyUs } from './real-time-clients.ts';
import { assert } from '../kernel/assert.ts';
import { emptyMap, mapSet } from '../kernel/persistent-map.ts';
import { combinedHash } from '../kernel/hash.ts';
import type { InstantUs, MachineRank, Offset } from '../kernel/units.ts';
import type {
  MachineEvent,
  MachineRoles,
  MachineSpec,
  Packet,
  Topology,
  TraceRecord,
  ExternalOutput,
} from '../machine/contract.ts';
import { peekEvent } from '../machine/event-heap.ts';
import { programGroupOf } from '../machine/process-kinds.ts';
import {
  acceptEvent,
  acceptPacket,
  checkpointRunner,
  newOutput,
  newRunner,
  nextEventUs,
  restoreRunner,
  runEvent,
  type DeviceChange,
  type Runner,
  type RunnerCheckpoint,
} from '../machine/runner.ts';
import { buildCluster, machineOfTopologyCommand, type BuiltCluster } from './cluster.ts';
import type { Command } from './command.ts';
import { checkCommand, machineEventsOf, type MachineEventFor } from './commands.ts';
import type { Scenario } from './scenario.ts';
import type { TimingProfile } from './timing-profile.ts';
import { commandSequence, type IssuedCommand, type World, type WorldCode, nextCommandId } from './world-state.ts';
import { isFirstReport } from './committed-once.ts';
import { racksOf, withRack } from './zones.ts';

export interface WorldCheckpoint {
  readonly atUs: InstantUs;
  readonly topology: Topology;
  readonly runners: readonly RunnerCheckpoint[];
  readonly commands: readonly IssuedCommand[];
  readonly firstCommandId: number;
  readonly lookaheadUs: number;
  readonly stepCount: number;
  readonly reportedMetadataOffset: Offset;
}

/**
 * Receives a running world's output in global event order. During each call the world is at the step that produced the
 * output, so what a sink reads from it does not depend on the frame rate. A sink must not issue commands.
 */
export interface WorldSink {
  trace?(record: TraceRecord): void;
  deviceChanged?(rank: MachineRank, change: DeviceChange): void;
  afterStep?(runner: Runner): void;
  beforeStep?(runner: Runner, event: MachineEvent): void;
  packets?(packets: readonly Packet[]): void;
  external?(output: ExternalOutput): void;
}

/** Creates a world at time zero with each machine's start scheduled. */
export function newWorldWith(code: WorldCode, given: Scenario, seed: number): World {
  // Cluster and directory ids follow the run's seed, as they do once the run is exported as a scenario.
  const scenario = seed === given.seed ? given : { ...given, seed };
  const cluster = buildCluster(scenario);
  const world = emptyWorld(scenario, cluster, { seed, ...code });
  const racks = racksOf(scenario.cluster);
  for (const spec of cluster.machines) addMachine(world, spec.roles, spec.machine, racks.get(spec.machine.host));
  cluster.machines.forEach(({ startUs }, rank) =>
    acceptEvent(world.runners[rank] as Runner, { ...startEvent(rank), atUs: startUs }),
  );
  return world;
}

function emptyWorld(scenario: Scenario, cluster: BuiltCluster, options: WorldCode & { seed: number }): World {
  return {
    scenario,
    ...options,
    profile: cluster.profile,
    runners: [],
    nowUs: 0,
    commands: [],
    firstCommandId: 0,
    stepCount: 0,
    reportedMetadataOffset: 0,
    lookaheadUs: minLatencyUs(cluster.profile),
    topology: { ranks: emptyMap(), hosts: [], roles: [], links: cluster.profile.links },
  };
}

function minLatencyUs(profile: TimingProfile): number {
  let min = Infinity;
  const { zookeeperToZookeeper, brokerToZookeeper, brokerToBroker, clientToBroker } = profile.links;
  for (const settings of [zookeeperToZookeeper, brokerToZookeeper, brokerToBroker, clientToBroker])
    min = Math.min(min, settings.latencyUs);
  assert(min > 0 && min < Infinity, 'every link to have a latency above zero');
  return min;
}

function startEvent(rank: MachineRank): MachineEventFor['event'] {
  return { atUs: 0, class: 0, source: -1, sequence: rank, input: { type: 'command', command: { type: 'start' } } };
}

function addMachine(world: World, roles: MachineRoles, spec: MachineSpec, rack: string | undefined): Runner {
  const { topology } = world;
  assert(spec.rank === world.runners.length, `rank ${world.runners.length} for the next machine, got ${spec.rank}`);
  world.topology = {
    ...withRack(world, rack),
    ranks: mapSet(topology.ranks, spec.host, spec.rank),
    hosts: [...topology.hosts, spec.host],
    roles: [...topology.roles, roles],
  };
  const { idSeed } = world.scenario.cluster;
  const runner = newRunner({
    spec: idSeed === undefined ? spec : { ...spec, idSeed },
    programs: world.programsOf(programGroupOf(spec.process)),
    seed: world.seed,
    epochMs: world.scenario.cluster.epochMs,
    topology: world.topology,
    codecs: world.codecs,
  });
  const clockSteps = world.runners[0]?.state.clockSteps ?? null;
  if (clockSteps !== null) runner.state = { ...runner.state, clockSteps };
  world.runners.push(runner);
  for (const other of world.runners) other.environment.topology = world.topology;
  return runner;
}

export type CommandOutcome =
  | { readonly ok: true; readonly issued: IssuedCommand }
  | { readonly ok: false; readonly reason: string };

/**
 * Issues a command at the current time, before any event at that time. An invalid command, such as one for an unknown
 * machine, is rejected with a reason and changes nothing.
 */
export function issueCommand(world: World, command: Command): CommandOutcome {
  const reason = checkCommand(world, command);
  if (reason !== null) return { ok: false, reason };
  const issued: IssuedCommand = { id: nextCommandId(world), atUs: world.nowUs, command };
  applyIssued(world, issued);
  return { ok: true, issued };
}

/** Applies a command that already has its time and id, as in a replay. */
export function applyIssued(world: World, issued: IssuedCommand): void {
  assert(issued.atUs === world.nowUs && issued.id === nextCommandId(world), 'commands in their order at their time');
  world.commands.push(issued);
  const added = machineOfTopologyCommand(world, issued.command);
  if (added !== null) {
    const runner = addMachine(
      world,
      added.roles,
      added.machine,
      'rack' in issued.command ? issued.command.rack : undefined,
    );
    acceptEvent(runner, {
      ...startEvent(added.machine.rank),
      atUs: added.startUs,
      sequence: commandSequence(issued.id, 0),
    });
  }
  world.lookaheadUs = Math.min(world.lookaheadUs, lowestLatencyUs(issued.command));
  for (const { rank, event } of machineEventsOf(world, issued)) {
    const runner = world.runners[rank];
    assert(runner !== undefined, `a machine of rank ${rank}`);
    acceptEvent(runner, event);
  }
}

/** Returns the time of the world's next event, or Infinity if there is none. */
export function nextWorldEventUs(world: World): InstantUs {
  let first = Infinity;
  for (const runner of world.runners) first = Math.min(first, nextEventUs(runner));
  return first;
}

/** Returns the end of the next window, within which no machine can affect another. */
function windowEnd(world: World, limitUs: InstantUs): InstantUs {
  return Math.min(limitUs, nextWorldEventUs(world) + world.lookaheadUs);
}

/** Runs all events before `untilUs` and advances the clock to it. */
export function runUntil(
  world: World,
  untilUs: InstantUs,
  sink: WorldSink = {},
  cut?: (from: InstantUs, to: InstantUs) => InstantUs,
): void {
  while (world.nowUs < untilUs) {
    let endUs = windowEnd(world, untilUs);
    if (cut !== undefined) endUs = Math.max(world.nowUs + 1, Math.min(endUs, cut(world.nowUs, endUs)));
    runOneWindow(world, endUs, sink);
  }
}

/** Runs a window in global order of time, rank and step. No packet can wake an idle machine within it. */
function runOneWindow(world: World, endUs: InstantUs, sink: WorldSink): void {
  const due = world.runners.filter((runner) => nextEventUs(runner) < endUs);
  for (let runner = earliestBefore(due, endUs); runner !== null; runner = earliestBefore(due, endUs))
    runStep(world, runner, endUs, sink);
  world.nowUs = endUs;
}

/** Returns the machine with the earliest event before `endUs`, if there is one. Ties go to the lowest rank. */
function earliestBefore(runners: readonly Runner[], endUs: InstantUs): Runner | null {
  let earliest: Runner | null = null;
  let earliestUs = endUs;
  for (const runner of runners) {
    const atUs = nextEventUs(runner);
    if (atUs >= earliestUs) continue;
    earliest = runner;
    earliestUs = atUs;
  }
  return earliest;
}

function runStep(world: World, runner: Runner, windowEndUs: InstantUs, sink: WorldSink): void {
  const output = newOutput();
  world.nowUs = nextEventUs(runner);
  sink.beforeStep?.(runner, peekEvent(runner.heap) as MachineEvent);
  runEvent(runner, output);
  world.stepCount += 1;
  for (const external of output.external) sink.external?.(external);
  for (const change of output.deviceChanges) sink.deviceChanged?.(runner.environment.spec.rank, change);
  for (const packet of output.packets) {
    assert(packet.arrivesUs >= windowEndUs, 'no packet to arrive within the window it was sent in');
    const receiver = world.runners[packet.to];
    assert(receiver !== undefined, 'a machine that the packet is for');
    acceptPacket(receiver, packet);
  }
  if (output.packets.length > 0) sink.packets?.(output.packets);
  for (const record of output.traces) if (isFirstReport(world, record)) sink.trace?.(record);
  sink.afterStep?.(runner);
}

/** Returns the run's trace hash as 16 hex digits, combining the machines' hashes by rank. */
export function traceHash(world: World): string {
  return combinedHash(world.runners.map((runner) => runner.state.lanes));
}

export function checkpointWorld(world: World): WorldCheckpoint {
  return {
    atUs: world.nowUs,
    topology: world.topology,
    runners: world.runners.map(checkpointRunner),
    commands: world.commands.slice(),
    firstCommandId: world.firstCommandId,
    lookaheadUs: world.lookaheadUs,
    stepCount: world.stepCount,
    reportedMetadataOffset: world.reportedMetadataOffset,
  };
}

/** Restores a world from a checkpoint of the same scenario and seed. */
export function restoreWorld(world: World, checkpoint: WorldCheckpoint): World {
  const { topology } = checkpoint;
  const options = {
    seed: world.seed,
    epochMs: world.scenario.cluster.epochMs,
    topology,
    codecs: world.codecs,
  };
  return {
    scenario: world.scenario,
    seed: world.seed,
    codecs: world.codecs,
    programsOf: world.programsOf,
    profile: world.profile,
    runners: checkpoint.runners.map((runner) =>
      restoreRunner({ ...options, programs: world.programsOf(programGroupOf(runner.spec.process)) }, runner),
    ),
    topology,
    nowUs: checkpoint.atUs,
    lookaheadUs: checkpoint.lookaheadUs,
    commands: checkpoint.commands.slice(),
    firstCommandId: checkpoint.firstCommandId,
    stepCount: checkpoint.stepCount,
    reportedMetadataOffset: checkpoint.reportedMetadataOffset,
  };
}
