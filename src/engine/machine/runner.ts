import { assert, required } from '../kernel/assert.ts';
import { NO_CODECS, type Codecs } from '../kernel/codecs.ts';
import { newArena } from '../kernel/bytes.ts';
import type { FileTree } from '../kernel/files.ts';
import type { InstantUs, MachineRank } from '../kernel/units.ts';
import {
  EVENT_CLASS,
  type MachineEffect,
  type MachineEvent,
  type MachineSpec,
  type MachineState,
  type Packet,
  type Topology,
  type TraceRecord,
  type MachineRoles,
  type ExternalOutput,
} from './contract.ts';
import { newContext, type MachineEnvironment } from './draft.ts';
import { newEventHeap, peekEvent, popEvent, pushEvent, type EventHeap } from './event-heap.ts';
import { newMachine, stepMachine } from './machine.ts';
import type { ProcessSpec, Programs } from './process-kinds.ts';
import { LIMITS } from '../kernel/limits.ts';

/** Runs one machine in any host. It holds the immutable state and the mutable heap of pending events. */
export interface Runner {
  readonly environment: MachineEnvironment;
  readonly heap: EventHeap;
  state: MachineState;
  /** Time of the last event handled. */
  lastUs: InstantUs;
  /** The number of events handled at that time. */
  sameInstantCount: number;
}

/** A snapshot of a runner, which shares the state and copies the events. */
export interface RunnerCheckpoint {
  readonly spec: MachineSpec;
  readonly state: MachineState;
  readonly events: readonly MachineEvent[];
}

export type DeviceChange = Extract<MachineEffect, { type: 'deviceChanged' }>;

/** The ordered output of one machine during a window. */
export interface Output {
  readonly packets: Packet[];
  readonly traces: TraceRecord[];
  readonly deviceChanges: DeviceChange[];
  readonly external: ExternalOutput[];
  stepCount: number;
}

export function newOutput(): Output {
  return { packets: [], traces: [], deviceChanges: [], external: [], stepCount: 0 };
}

export interface RunnerOptions {
  readonly spec: MachineSpec;
  readonly programs: Programs;
  readonly seed: number;
  readonly epochMs: number;
  readonly topology: Topology;
  /** The compression codecs. Without them, nothing can be compressed. */
  readonly codecs?: Codecs;
}

export function newRunner(options: RunnerOptions, files?: FileTree): Runner {
  return {
    environment: newEnvironment(options),
    heap: newEventHeap(),
    state: newMachine(files),
    lastUs: 0,
    sameInstantCount: 0,
  };
}

function newEnvironment(options: RunnerOptions): MachineEnvironment {
  const { spec, programs, seed, epochMs, topology, codecs = NO_CODECS } = options;
  return {
    spec,
    programs,
    seed,
    epochMs,
    topology,
    context: newContext(newArena(), codecs, spec.profile),
    streamKeys: {},
    linkKeys: [],
  };
}

export function checkpointRunner(runner: Runner): RunnerCheckpoint {
  return { spec: runner.environment.spec, state: runner.state, events: runner.heap.items.slice() };
}

export function restoreRunner(options: Omit<RunnerOptions, 'spec'>, checkpoint: RunnerCheckpoint): Runner {
  return {
    environment: newEnvironment({ ...options, spec: checkpoint.spec }),
    heap: newEventHeap(checkpoint.events),
    state: checkpoint.state,
    lastUs: 0,
    sameInstantCount: 0,
  };
}

/** Returns the time of the next event, or Infinity if the machine is idle. */
export function nextEventUs(runner: Runner): InstantUs {
  return peekEvent(runner.heap)?.atUs ?? Infinity;
}

/** Schedules the arrival of a packet. */
export function acceptPacket(runner: Runner, packet: Packet): void {
  pushEvent(runner.heap, {
    atUs: packet.arrivesUs,
    class: EVENT_CLASS.message,
    source: packet.from,
    sequence: packet.sequence,
    input: { type: 'packet', packet },
  });
}

export function acceptEvent(runner: Runner, event: MachineEvent): void {
  pushEvent(runner.heap, event);
}

/** Runs all events before `endUs` and collects packets, traces and device changes in `output`. */
export function runWindow(runner: Runner, endUs: InstantUs, output: Output): void {
  for (;;) {
    const event = peekEvent(runner.heap);
    if (event === undefined || event.atUs >= endUs) return;
    runEvent(runner, output);
  }
}

/** Runs the next event. */
export function runEvent(runner: Runner, output: Output): void {
  const event = popEvent(runner.heap);
  assert(event !== undefined, 'an event to handle');
  assert(event.atUs >= runner.lastUs, 'time to go forward');
  runner.sameInstantCount = event.atUs === runner.lastUs ? runner.sameInstantCount + 1 : 1;
  if (runner.sameInstantCount > LIMITS.eventsAtOneInstant) throw new Error(stallMessage(runner, event));
  runner.lastUs = event.atUs;
  const step = stepMachine(runner.environment, runner.state, event.input, event.atUs);
  runner.state = step.state;
  output.stepCount += 1;
  for (const effect of step.effects) take(runner, effect, output);
}

function stallMessage({ environment }: Runner, { input }: MachineEvent): string {
  const what =
    'owner' in input && 'name' in input ? `its timer "${input.owner} ${input.name}"` : `${input.type} events`;
  return `Virtual time has stopped: ${environment.spec.host} keeps handling ${what} without waiting. Check its configs for an interval or backoff of 0.`;
}

function take(runner: Runner, effect: MachineEffect, output: Output): void {
  switch (effect.type) {
    case 'schedule':
      return pushEvent(runner.heap, effect.event);
    case 'packet':
      if (effect.packet.to === runner.environment.spec.rank) acceptPacket(runner, effect.packet);
      else output.packets.push(effect.packet);
      return;
    case 'trace':
      output.traces.push(effect.record);
      return;
    case 'output':
      output.external.push(effect);
      return;
    case 'deviceChanged':
      output.deviceChanges.push(effect);
      return;
  }
}

/** Returns the program that the machine runs or would run on start. */
export function programOf({ environment, state }: Runner): ProcessSpec {
  return state.program ?? environment.spec.process;
}

/** Returns a machine's roles. They never change, whichever program it runs. */
export function rolesOf({ roles }: Topology, rank: MachineRank): MachineRoles {
  return required(roles[rank], 'a machine of that rank');
}
