import type { InstantUs, MachineRank } from '../kernel/units.ts';
import type { EventId, MachineInput, TraceRecord } from '../machine/contract.ts';
import { recordSteps } from './record-steps.ts';
import type { WorkQueue } from './waiting-work.ts';
import type { WorldSink } from './world.ts';
import { isAskedBy, isZooKeeperAnswer } from './zookeeper-causes.ts';

/** Runs a stretch of the run again just as it was: every event from `fromUs` on, or from an earlier moment, and before `toUs`. */
export type Replay = (fromUs: InstantUs, toUs: InstantUs, sink: WorldSink) => void;

/**
 * Where an input came from. Each step of a machine has one input, and an input has one origin: a command, or the step that sent the
 * packet, set the timer or began the disk operation.
 */
export type Origin =
  | { readonly type: 'command'; readonly commandId: number }
  /** The machine was switched on as the run began. */
  | { readonly type: 'start' }
  /** `sequence` is the number that the machine gave to what it sent or scheduled. */
  | { readonly type: 'step'; readonly machine: MachineRank; readonly sequence: number };

export interface CausedStep {
  readonly id: EventId;
  readonly input: MachineInput;
  readonly origin: Origin;
  /** What it told, in order. */
  readonly traces: readonly TraceRecord[];
  /** Numbers that the machine gave in this step: from the first to below the end. */
  readonly firstSequence: number;
  readonly endSequence: number;
  /** The queue of a controller from which requests to this machine come. */
  readonly servedFrom: WorkQueue | null;
  /** Work that had waited for its turn and began in this step, with the step that put it in the queue; null when that lies before the stretch. */
  readonly begun: readonly {
    readonly queue: WorkQueue;
    readonly key: string | null;
    readonly putBy: CausedStep | null;
  }[];
}

/** The causal graph of a run up to a moment. */
export interface Causes {
  /** The step of an event; null when there is none such. */
  stepOf(id: EventId): CausedStep | null;
  /**
   * The step that caused another one; null for what a command or the beginning of the run caused. A step may end one thing and begin the next that had
   * waited, and each has a cause of its own: `effect`, the step that one came here from, tells which is meant, and `key` the partition where several
   * began at once. Null: what the step told.
   */
  causeOf(step: CausedStep, effect: CausedStep | null, key?: string | null): CausedStep | null;
  /** The latest step before an instant that is like this, looking back no further than `withinUs`. */
  lastStep(
    isIt: (step: CausedStep) => boolean,
    before: { readonly atUs: InstantUs; readonly withinUs: number },
  ): CausedStep | null;
}

/** What a replay of a stretch gave. */
export interface Recording {
  readonly fromUs: InstantUs;
  /** In the one order of events. */
  readonly steps: readonly CausedStep[];
  readonly byMachine: readonly (readonly CausedStep[])[];
}

/** What is replayed first: most causes lie close by. Each time that this is not enough, twice as much is. */
const FIRST_STRETCH_US = 4_000_000;

/** No client of ZooKeeper waits longer for an answer. */
const ANSWERED_US = 30_000_000;

/**
 * Causes of what happened before `endUs`. Nothing is recorded while a run plays: for whoever asks, the stretch before the event that he asks about is
 * replayed event by event.
 */
export function causesOf(replay: Replay, endUs: InstantUs): Causes {
  let known: Recording = { fromUs: endUs, steps: [], byMachine: [] };
  /** Since when it was recorded in one go: only there is work that waited the same object when it began as when it was put in its queue. */
  let wholeFromUs = endUs;
  /** False once the beginning of the run is known. */
  const knowMore = (fromUs: InstantUs): boolean => {
    if (known.fromUs === 0) return false;
    let stretchUs = Math.max(FIRST_STRETCH_US, 2 * (endUs - known.fromUs));
    while (endUs - stretchUs > fromUs) stretchUs *= 2;
    known = joined(recordSteps(replay, Math.max(0, endUs - stretchUs), known.fromUs), known);
    return true;
  };
  const recordWhole = (): void => {
    known = recordSteps(replay, known.fromUs, endUs);
    wholeFromUs = known.fromUs;
  };
  const stepOf = ({ atUs, machine, step }: EventId): CausedStep | null => {
    if (atUs >= endUs) return null;
    if (atUs < known.fromUs) knowMore(atUs);
    const steps = known.byMachine[machine];
    return steps?.[step - (steps[0]?.id.step ?? 0)] ?? null;
  };
  /** Who put the work in the queue that `effect` comes of; null where `step` did not take any up for it. */
  const putBy = (step: CausedStep, effect: CausedStep, key: string | null): CausedStep | null => {
    const queue = queueOf(effect);
    for (;;) {
      const begun = queue === null ? [] : (stepOf(step.id)?.begun.filter((one) => one.queue === queue) ?? []);
      const work = begun.find((one) => one.key === key) ?? begun[0];
      if (work === undefined) return null;
      if (work.putBy !== null) return work.putBy;
      if (wholeFromUs > known.fromUs) recordWhole();
      else if (!knowMore(known.fromUs - 1)) return null;
    }
  };
  const lastStep: Causes['lastStep'] = (isIt, { atUs, withinUs }) => {
    const limitUs = Math.max(0, atUs - withinUs);
    for (;;) {
      const found = latest(known.steps, isIt, { atUs, limitUs });
      if (found !== null || known.fromUs <= limitUs || !knowMore(known.fromUs - 1)) return found;
    }
  };
  /** The earlier step in which a ZooKeeper server got the request that `step` answers; null where it answers none, or at once. */
  const askedIn = (step: CausedStep, { input: answer }: CausedStep): CausedStep | null => {
    if (answer.type !== 'packet' || answer.packet.from !== step.id.machine || !isZooKeeperAnswer(answer.packet))
      return null;
    const isIt = ({ input }: CausedStep): boolean => input.type === 'packet' && isAskedBy(input.packet, answer.packet);
    return isIt(step) ? null : lastStep(isIt, { atUs: step.id.atUs, withinUs: ANSWERED_US });
  };
  return {
    stepOf,
    lastStep,
    causeOf: (step, effect, key = null) => {
      const waited = effect === null ? null : (putBy(step, effect, key) ?? askedIn(step, effect));
      if (waited !== null || step.origin.type !== 'step') return waited;
      const { machine, sequence } = step.origin;
      for (;;) {
        const found = madeBy(known.byMachine[machine] ?? [], sequence);
        if (found !== null || !knowMore(known.fromUs - 1)) return found;
      }
    },
  };
}

function joined(earlier: Recording, later: Recording): Recording {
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
  isIt: (step: CausedStep) => boolean,
  { atUs, limitUs }: { readonly atUs: InstantUs; readonly limitUs: InstantUs },
): CausedStep | null {
  for (let i = steps.length - 1; i >= 0; i--) {
    const step = steps[i] as CausedStep;
    if (step.id.atUs < limitUs) return null;
    if (step.id.atUs < atUs && isIt(step)) return step;
  }
  return null;
}

/** The queue of its sender that a packet may have waited in. */
function queueOf({ input, servedFrom }: CausedStep): WorkQueue | null {
  const message = input.type === 'packet' ? input.packet.message : null;
  if (message?.kind === 'zkRequest') return 'events';
  if (message?.kind !== 'request') return null;
  return message.api === 'AlterPartition' ? 'isrChanges' : servedFrom;
}

/** The step within which a machine gave this number. */
function madeBy(steps: readonly CausedStep[], sequence: number): CausedStep | null {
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
