import { required } from '../kernel/assert.ts';
import { allocateFrom, type Arena } from '../kernel/bytes.ts';
import { mixA, mixB } from '../kernel/hash.ts';
import type { Codecs } from '../kernel/codecs.ts';
import type { StepContext } from '../kernel/machine-contract.ts';
import { mapGet, mapSet } from '../kernel/persistent-map.ts';
import { drawAt, streamKey } from '../kernel/random.ts';
import type { EpochMs, InstantUs } from '../kernel/units.ts';
import type {
  MachineEffect,
  MachineEvent,
  MachineProfile,
  MachineSpec,
  MachineState,
  MachineTrace,
  ProcessSlot,
  Topology,
} from './contract.ts';
import { firstFailure } from './disk-failures.ts';
import type { Mutable } from '../kernel/mutable.ts';
import type { ProcessTrace, Programs } from './process-kinds.ts';
import type { Network } from '../networks/network.ts';
import type { SocketBuffers } from './load-state.ts';

/** The environment shared by a machine's steps: its spec, the network topology and the allocator. */
export interface MachineEnvironment {
  readonly spec: MachineSpec;
  readonly programs: Programs;
  readonly seed: number;
  /** The epoch milliseconds at simulated time zero. */
  readonly epochMs: number;
  readonly context: ReusedContext;
  /** Replaced by the world when a machine is added. */
  topology: Topology;
  /** Memoizes the keys of the random streams. */
  readonly streamKeys: Record<string, number>;
  /** Memoizes the random stream keys of this machine's links, by peer rank. */
  readonly linkKeys: (number | undefined)[];
}

/**
 * The state and effects of a step in progress, used only inside `stepMachine`. The state and its process slot are
 * private copies that are mutated in place and become immutable when the step ends.
 */
export interface Draft {
  readonly environment: MachineEnvironment;
  readonly nowUs: InstantUs;
  readonly effects: MachineEffect[];
  readonly state: DraftState;
  hashWordA: number;
  hashWordB: number;
  /** The disk delay added to everything sent in the rest of this step. */
  stallUs: number;
  /** The part of that delay for which the step's own thread is blocked. A wait in sendfile comes after its work. */
  blockedUs: number;
  /** Whether this step's device changes come from an fsync. */
  flushing: boolean;
  /** The end of the flushes that this step's appends wait for, or 0. */
  flushedUs: InstantUs;
  /** The private copies of the buffers that this step has changed, by socket id, or null if there are none. */
  changedBuffers: Map<number, Mutable<SocketBuffers>> | null;
}

type DraftState = Mutable<Omit<MachineState, 'process'>> & { process: Mutable<ProcessSlot> };

export function beginDraft(environment: MachineEnvironment, state: MachineState, nowUs: InstantUs): Draft {
  return {
    environment,
    nowUs,
    effects: [],
    state: copyState(state),
    hashWordA: state.lanes.a,
    hashWordB: state.lanes.b,
    stallUs: 0,
    blockedUs: 0,
    flushing: false,
    flushedUs: 0,
    changedBuffers: null,
  };
}

/** Returns a shallow mutable copy. Modify it only before it is shared. */
export function copyState(state: MachineState): DraftState {
  const { process } = state;
  return {
    program: state.program,
    power: state.power,
    isRetired: state.isRetired,
    process: {
      status: process.status,
      state: process.state,
      incarnation: process.incarnation,
      nextConnection: process.nextConnection,
      listening: process.listening,
      timers: process.timers,
      backlog: process.backlog,
      exitCode: process.exitCode,
      exitReason: process.exitReason,
      statusSinceUs: process.statusSinceUs,
      restartsLeft: process.restartsLeft,
      startsAgain: process.startsAgain,
    },
    sockets: state.sockets,
    connections: state.connections,
    nextSocket: state.nextSocket,
    links: state.links,
    requestFaults: state.requestFaults,
    network: state.network,
    crashLine: state.crashLine,
    isRealTime: state.isRealTime,
    clockSteps: state.clockSteps,
    disk: state.disk,
    load: state.load,
    draws: state.draws,
    unanswered: state.unanswered,
    sequence: state.sequence,
    stepCount: state.stepCount,
    lanes: state.lanes,
  };
}

/** Returns the final state, with the hash and step count updated. */
export function endDraft(draft: Draft): MachineState {
  draft.state.stepCount += 1;
  draft.state.lanes = { a: draft.hashWordA, b: draft.hashWordB };
  return draft.state;
}

/** Folds one 32-bit word into the machine's trace hash. */
export function fold(draft: Draft, word: number): void {
  draft.hashWordA = mixA(draft.hashWordA, word);
  draft.hashWordB = mixB(draft.hashWordB, word);
}

export function draw(draft: Draft, purpose: string): number {
  const { environment } = draft;
  let key = environment.streamKeys[purpose];
  if (key === undefined) {
    const idSeed = purpose === 'cluster-id' || purpose === 'topic-id' ? environment.spec.idSeed : undefined;
    key = streamKey({ seed: idSeed ?? environment.seed, owner: environment.spec.host, purpose });
    environment.streamKeys[purpose] = key;
  }
  const n = mapGet(draft.state.draws, purpose) ?? 0;
  draft.state.draws = mapSet(draft.state.draws, purpose, n + 1);
  return drawAt(key, n);
}

/** A step context that is allocated once per machine, because it is valid only during a step. */
export interface ReusedContext extends Mutable<StepContext> {
  draft: Draft | null;
}

export function newContext(arena: Arena, codecs: Codecs, { hardware }: MachineProfile): ReusedContext {
  const context: ReusedContext = {
    hasFlowControl: hardware !== null,
    draft: null,
    nowUs: 0,
    nowMs: 0,
    codecs,
    draw: (purpose) => draw(required(context.draft, 'a step under way'), purpose),
    allocate: (sizeBytes) => allocateFrom(arena, sizeBytes),
    nextConnection: () => {
      const { process } = required(context.draft, 'a step under way').state;
      const connection = process.nextConnection;
      process.nextConnection = connection + 1;
      return connection;
    },
    diskFailure: (effects) => {
      const { disk } = required(context.draft, 'a step under way').state;
      return disk.faults === null ? null : firstFailure(disk, effects);
    },
    flippedBits: (path) => {
      const { disk, process } = required(context.draft, 'a step under way').state;
      const bits = disk.faults === null ? undefined : mapGet(disk.faults.rot, path);
      const unread = bits?.filter((bit) => bit.incarnation === process.incarnation) ?? [];
      return unread.length === 0 ? null : unread;
    },
  };
  return context;
}

/** Returns the context for the process's step. */
export function processContext(draft: Draft): StepContext {
  const { context } = draft.environment;
  context.draft = draft;
  context.nowUs = draft.nowUs;
  context.nowMs = clockMs(draft);
  return context;
}

/** Returns the machine's wall-clock time, which is used for file timestamps. */
export function clockMs(draft: Draft): EpochMs {
  return draft.environment.epochMs + Math.floor(draft.nowUs / 1000) + (draft.state.clockSteps?.at(-1)?.offsetMs ?? 0);
}

/** Returns the machine's next sequence number, which orders the events that it schedules and sends. */
export function nextSequence(draft: Draft): number {
  const sequence = draft.state.sequence;
  draft.state.sequence = sequence + 1;
  return sequence;
}

export function schedule(draft: Draft, event: Pick<MachineEvent, 'atUs' | 'class' | 'input'>): void {
  const full: MachineEvent = {
    atUs: event.atUs,
    class: event.class,
    source: draft.environment.spec.rank,
    sequence: nextSequence(draft),
    input: event.input,
  };
  draft.effects.push({ type: 'schedule', event: full });
}

export function trace(draft: Draft, event: MachineTrace | ProcessTrace): void {
  const { spec } = draft.environment;
  const id = { atUs: draft.nowUs, machine: spec.rank, step: draft.state.stepCount };
  draft.effects.push({ type: 'trace', record: { id, host: spec.host, event } });
}

/** Returns the cluster's container network as a machine knows it, or null if there is none. */
export function networkOf({
  state,
  environment,
}: {
  readonly state: MachineState;
  readonly environment: MachineEnvironment;
}): Network | null {
  return state.network ?? environment.spec.network ?? null;
}
