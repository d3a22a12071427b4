import type { InstantUs, MachineRank } from '../kernel/units.ts';
import type { EventId, MachineInput, TraceRecord } from '../machine/contract.ts';
import { recordSteps } from './record-steps.ts';
import type { WorkQueue } from './waiting-work.ts';
import type { WorldSink } from './world.ts';
import { isRequestFor, isZooKeeperResponse } from './zookeeper-causes.ts';

/** Deterministically replays all events from `fromUs`, or earlier, until just before `toUs`. */
export type Replay = (fromUs: InstantUs, toUs: InstantUs, sink: WorldSink) => void;

/**
 * The origin of a step's input: a command, or the step that sent the packet, set the timer or started the disk
 * operation.
 */
export type Origin =
  | { readonly type: 'command'; readonly commandId: number }
  /** The machine was powered on at the start of the run. */
  | { readonly type: 'start' }
  /** `sequence` is the machine's sequence number for the packet or event. */
  | { readonly type: 'step'; readonly machine: MachineRank; readonly sequence: number };

export interface CausedStep {
  readonly id: EventId;
  readonly input: MachineInput;
  readonly origin: Origin;
  /** The step's trace records, in order. */
  readonly traces: readonly TraceRecord[];
  /** The half-open range of sequence numbers issued in this step. */
  readonly firstSequence: number;
  readonly endSequence: number;
  /** The controller queue that sends requests to this machine. */
  readonly servedFrom: WorkQueue | null;
  /**
   * The queued work that started in this step, each with the step that enqueued it. That step is null if it precedes
   * the recording.
   */
  readonly begun: readonly {
    readonly queue: WorkQueue;
    readonly key: string | null;
    readonly enqueuedBy: CausedStep | null;
  }[];
}

/** The causal graph of a run up to a given time. */
export interface Causes {
  /** Returns the step of an event, or null if there is none. */
  stepOf(id: EventId): CausedStep | null;
  /**
   * Returns the step that caused `step`, or null for a command or the start of the run. A step may finish one task and
   * start a queued one with a different cause. `effect`, the later step being explained, selects the task, and `key`
   * selects the partition. A null `effect` means the step's own trace.
   */
  causeOf(step: CausedStep, effect: CausedStep | null, key?: string | null): CausedStep | null;
  /** Returns the latest matching step before a time, searching at most `withinUs` back. */
  lastStep(
    matches: (step: CausedStep) => boolean,
    before: { readonly atUs: InstantUs; readonly withinUs: number },
  ): CausedStep | null;
}

/** The steps recorded by replaying a time range. */
export interface Recording {
  readonly fromUs: InstantUs;
  /** The steps in global event order. */
  readonly steps: readonly CausedStep[];
  readonly byMachine: readonly (readonly CausedStep[])[];
}

/** The length of the first replay. Most causes are recent, and the length doubles whenever it is not enough. */
const FIRST_REPLAY_US = 4_000_000;

/** The longest time that a ZooKeeper client waits for a response. */
const MAX_ZK_RESPONSE_US = 30_000_000;

/**
 * Returns the causal graph before `endUs`. Nothing is recorded during a run, so each query replays the range before its
 * event.
 */
export function causesOf(replay: Replay, endUs: InstantUs): Causes {
  let known: Recording = { fromUs: endUs, steps: [], byMachine: [] };
  /** The start of the range recorded in a single replay. Queued work can be matched by identity only within it. */
  let onePassFromUs = endUs;
  /** Extends the recording backwards. Returns false if it already reaches the start of the run. */
  const extendRecording = (fromUs: InstantUs): boolean => {
    if (known.fromUs === 0) return false;
    let rangeUs = Math.max(FIRST_REPLAY_US, 2 * (endUs - known.fromUs));
    while (endUs - rangeUs > fromUs) rangeUs *= 2;
    known = joinRecordings(recordSteps(replay, Math.max(0, endUs - rangeUs), known.fromUs), known);
    return true;
  };
  const recordInOnePass = (): void => {
    known = recordSteps(replay, known.fromUs, endUs);
    onePassFromUs = known.fromUs;
  };
  const stepOf = ({ atUs, machine, step }: EventId): CausedStep | null => {
    if (atUs >= endUs) return null;
    if (atUs < known.fromUs) extendRecording(atUs);
    const steps = known.byMachine[machine];
    return steps?.[step - (steps[0]?.id.step ?? 0)] ?? null;
  };
  /** Returns the step that enqueued the work behind `effect`, or null if `step` started no such work. */
  const enqueuedBy = (step: CausedStep, effect: CausedStep, key: string | null): CausedStep | null => {
    const queue = queueOf(effect);
    for (;;) {
      const begun = queue === null ? [] : (stepOf(step.id)?.begun.filter((one) => one.queue === queue) ?? []);
      const work = begun.find((one) => one.key === key) ?? begun[0];
      if (work === undefined) return null;
      if (work.enqueuedBy !== null) return work.enqueuedBy;
      if (onePassFromUs > known.fromUs) recordInOnePass();
      else if (!extendRecording(known.fromUs - 1)) return null;
    }
  };
  const lastStep: Causes['lastStep'] = (matches, { atUs, withinUs }) => {
    const limitUs = Math.max(0, atUs - withinUs);
    for (;;) {
      const found = latest(known.steps, matches, { atUs, limitUs });
      if (found !== null || known.fromUs <= limitUs || !extendRecording(known.fromUs - 1)) return found;
    }
  };
  /**
   * Returns the earlier step in which a ZooKeeper server received the request that `step` responds to, or null if there
   * is none.
   */
  const requestStepOf = (step: CausedStep, { input: response }: CausedStep): CausedStep | null => {
    if (response.type !== 'packet' || response.packet.from !== step.id.machine || !isZooKeeperResponse(response.packet))
      return null;
    const matches = ({ input }: CausedStep): boolean =>
      input.type === 'packet' && isRequestFor(input.packet, response.packet);
    return matches(step) ? null : lastStep(matches, { atUs: step.id.atUs, withinUs: MAX_ZK_RESPONSE_US });
  };
  return {
    stepOf,
    lastStep,
    causeOf: (step, effect, key = null) => {
      const waited = effect === null ? null : (enqueuedBy(step, effect, key) ?? requestStepOf(step, effect));
      if (waited !== null || step.origin.type !== 'step') return waited;
      const { machine, sequence } = step.origin;
      for (;;) {
        const found = stepOfSequence(known.byMachine[machine] ?? [], sequence);
        if (found !== null || !extendRecording(known.fromUs - 1)) return found;
      }
    },
  };
}

function joinRecordings(earlier: Recording, later: Recording): Recording {
  const machines = Math.max(earlier.byMachine.length, later.byMachine.length);
  return {
    fromUs: earlier.fromUs,
    steps: [...earlier.steps, ...later.steps],
    byMachine: Array.from({ length: machines }, (_, rank) => [
      ...(earlier.byMachine[rank] ?? []),
      ...(later.byMachine[rank] ?? []),
    ]),
  };
}

function latest(
  steps: readonly CausedStep[],
  matches: (step: CausedStep) => boolean,
  { atUs, limitUs }: { readonly atUs: InstantUs; readonly limitUs: InstantUs },
): CausedStep | null {
  for (let i = steps.length - 1; i >= 0; i--) {
    const step = steps[i] as CausedStep;
    if (step.id.atUs < limitUs) return null;
    if (step.id.atUs < atUs && matches(step)) return step;
  }
  return null;
}

/** Returns the sender's queue in which a packet may have waited. */
function queueOf({ input, servedFrom }: CausedStep): WorkQueue | null {
  const message = input.type === 'packet' ? input.packet.message : null;
  if (message?.kind === 'zkRequest') return 'events';
  if (message?.kind !== 'request') return null;
  return message.api === 'AlterPartition' ? 'isrChanges' : servedFrom;
}

/** Returns the step in which a machine issued this sequence number. */
function stepOfSequence(steps: readonly CausedStep[], sequence: number): CausedStep | null {
  let low = 0;
  let high = steps.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((steps[middle] as CausedStep).endSequence <= sequence) low = middle + 1;
    else high = middle;
  }
  const found = steps[low];
  return found !== undefined && found.firstSequence <= sequence ? found : null;
}
