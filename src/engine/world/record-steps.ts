import { assert } from '../kernel/assert.ts';
import type { InstantUs } from '../kernel/units.ts';
import type { MachineEvent, TraceRecord } from '../machine/contract.ts';
import type { Runner } from '../machine/runner.ts';
import type { CausedStep, Origin, Recording, Replay } from './causes.ts';
import { hasSameWork, queueTowards, kafkaServerOf, workOf, type WorkOfProcess } from './waiting-work.ts';

const FIRST_COMMAND_SEQUENCE = 1000;

/** Replays a time range and records every step with its origin. */
export function recordSteps(replay: Replay, fromUs: InstantUs, toUs: InstantUs): Recording {
  const steps: CausedStep[] = [];
  const byMachine: CausedStep[][] = [];
  /** The step that enqueued each work item. */
  const enqueuedBy = new Map<object, CausedStep>();
  let traces: TraceRecord[] = [];
  let before: {
    readonly event: MachineEvent;
    readonly sequence: number;
    readonly stepCount: number;
    readonly worker: ReturnType<typeof kafkaServerOf>;
  } | null = null;
  replay(fromUs, toUs, {
    beforeStep: (runner, event) => {
      const { sequence, stepCount } = runner.state;
      before = { event, sequence, stepCount, worker: kafkaServerOf(runner) };
    },
    trace: (record) => traces.push(record),
    afterStep: (runner: Runner) => {
      assert(before !== null, 'a step that began');
      const { event, sequence, stepCount, worker } = before;
      const { state, environment, lastUs } = runner;
      const stepTraces = traces;
      traces = [];
      // The event of a reset or cancelled timer is not a step.
      if (state.stepCount === stepCount) return;
      const { rank } = environment.spec;
      const step: CausedStep = {
        id: { atUs: lastUs, machine: rank, step: stepCount },
        input: event.input,
        origin: originOf(event),
        traces: stepTraces,
        firstSequence: sequence,
        endSequence: state.sequence,
        servedFrom: queueTowards(runner),
        begun: hasSameWork(worker, kafkaServerOf(runner))
          ? NOTHING
          : begunBetween(workOf(worker), workOf(kafkaServerOf(runner)), enqueuedBy),
      };
      if (!hasSameWork(worker, kafkaServerOf(runner)))
        recordEnqueued(enqueuedBy, step, workOf(worker), workOf(kafkaServerOf(runner)));
      steps.push(step);
      (byMachine[rank] ??= []).push(step);
    },
  });
  return { fromUs, steps, byMachine };
}

const NOTHING: CausedStep['begun'] = [];

/** Returns the work that was waiting before a step and is in progress after it. */
function begunBetween(
  before: WorkOfProcess,
  after: WorkOfProcess,
  enqueuedBy: ReadonlyMap<object, CausedStep>,
): CausedStep['begun'] {
  if (before.waiting.length === 0) return NOTHING;
  return after.underWay
    .filter(({ item }) => before.waiting.some((other) => other.item === item))
    .map(({ queue, item, key }) => ({ queue, key, enqueuedBy: enqueuedBy.get(item) ?? null }));
}

function recordEnqueued(
  enqueuedBy: Map<object, CausedStep>,
  step: CausedStep,
  before: WorkOfProcess,
  after: WorkOfProcess,
): void {
  const known = [...before.waiting, ...before.underWay];
  for (const { item } of [...after.waiting, ...after.underWay])
    if (!known.some((other) => other.item === item)) enqueuedBy.set(item, step);
}

function originOf({ source, sequence }: MachineEvent): Origin {
  if (source >= 0) return { type: 'step', machine: source, sequence };
  return sequence < FIRST_COMMAND_SEQUENCE
    ? { type: 'start' }
    : { type: 'command', commandId: Math.floor(sequence / FIRST_COMMAND_SEQUENCE) - 1 };
}
