import { completeSpec, type ApplicationSpec } from '../../engine/client/application/application-spec.ts';
import { exceptionName } from '../../engine/client/application/exceptions.ts';
import { statementOf } from '../../engine/client/application/statements.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { FailureStep, Fault, Violation } from './check-result.ts';

type LineReached = Extract<TraceRecord['event'], { type: 'LineReached' }>;

/** A crash loop repeats its steps without end, so an explanation stops here. */
const MAX_STEPS = 12;

interface Reader {
  readonly spec: ApplicationSpec;
  readonly fault: Fault;
  readonly order: string;
  /** The line that each instance has reached last. An instance is listed from its first start on. */
  readonly lines: Map<string, LineReached | null>;
  /** The order's offset in the input topic, once it has been polled. */
  offset: Offset | null;
  committed: Offset | null;
  startCount: number;
}

/** Returns what happened to the order of a violation, from the trace of its case. */
export function failureSteps(
  spec: ApplicationSpec,
  fault: Fault,
  { kind, order }: Violation,
  trace: readonly TraceRecord[],
): readonly FailureStep[] {
  const reader: Reader = { spec, fault, order, lines: new Map(), offset: null, committed: null, startCount: 0 };
  const steps: FailureStep[] = [];
  for (const record of trace) {
    const step = clientStep(reader, record) ?? outsideStep(reader, record);
    const same = steps.filter((one) => JSON.stringify(one) === JSON.stringify(step));
    if (step !== null && same.length < (step.type === 'retried' || step.type === 'lostRequest' ? 1 : 2))
      steps.push(step);
  }
  // A poll() shows where its consumer started, and a commit after the repetition does not explain it.
  const shown = steps.filter(({ type }, i) => type !== 'startedAt' || steps[i + 1]?.type !== 'polled');
  const last = kind === 'duplicate' ? shown.findLastIndex(({ type }) => type === 'inserted' || type === 'polled') : -1;
  return shown.filter(({ type }, i) => type !== 'committed' || last < 0 || i < last).slice(0, MAX_STEPS);
}

/** Returns the step for an event of an instance. */
function clientStep(reader: Reader, { event, host: client }: TraceRecord): FailureStep | null {
  const { order, lines, committed } = reader;
  const last = lines.get(client);
  if (event.type === 'ClientStartFailed') return { type: 'didNotStart', client, message: event.message };
  if (event.type === 'LineReached') {
    lines.set(client, event);
    return last === undefined || last === null ? null : finishedLine(reader, last, event);
  }
  if (last === undefined) return null;
  switch (event.type) {
    case 'RecordsConsumed': {
      const offsets = (event.ranges ?? []).flatMap(({ from, end }) =>
        Array.from({ length: end - from }, (_, i) => from + i),
      );
      const offset = offsets[event.values.indexOf(order)];
      if (offset === undefined) return null;
      reader.offset = offset;
      return { type: 'polled', client, firstOffset: offsets[0] ?? offset, lastOffset: offsets.at(-1) ?? offset };
    }
    case 'PositionReset':
      if (event.cause === 'seek') return null;
      // The first start is worth a mention only if it skips something.
      return reader.startCount++ === 0 && event.offset === 0
        ? null
        : { type: 'startedAt', client, offset: event.offset };
    case 'ExceptionThrown':
      lines.set(client, null);
      return event.isCaught && (last?.order ?? order) !== order
        ? null
        : { type: 'threw', client, line: event.line, error: event.error, isCaught: event.isCaught };
    case 'RecordsFailed':
      return event.values.includes(order) ? { type: 'sendFailed', client, error: exceptionName(event.error) } : null;
    case 'ProduceRetried':
      return { type: 'retried', client };
    case 'GroupLeft':
      return { type: 'exceededPollInterval', client };
    case 'CrashedAtLine':
      return { type: 'crashed', client, line: event.line, committed };
    case 'ProcessKilled':
      lines.set(client, null);
      return { type: 'killed', client, line: last?.line ?? 1, committed };
    case 'ProcessPaused':
      return { type: 'paused', client, line: last?.line ?? 1, committed };
    case 'ProcessResumed':
      return { type: 'resumed', client };
    case 'ProcessExited':
      lines.set(client, null);
      return event.code === 0 ? { type: 'exited', client } : null;
    case 'FaultTriggered':
      return event.action === 'dropRequest'
        ? { type: 'lostRequest', client }
        : { type: 'lostResponse', client, api: event.api };
    default:
      return null;
  }
}

/** Returns the step for a line that has run, if it has passed the order on or has decided about it. */
function finishedLine(
  { spec, order }: Reader,
  { client, line, order: handled }: LineReached,
  next: LineReached,
): FailureStep | null {
  const { effect } = statementOf(spec.program[line - 1] ?? 'end');
  if (effect.call === 'forNewOrders') return next.order === order ? { type: 'tookFromShop', client, line } : null;
  if (handled !== order) return null;
  if (effect.call === 'send') return { type: 'sent', client, line, topic: completeSpec(spec)[effect.to] };
  if (effect.call === 'submit' || effect.call === 'submitAndKeep') return { type: 'submitted', client, line };
  return effect.call === 'continueIfPresent' && next.line > line ? { type: 'foundNoBill', client, line } : null;
}

/** Returns the step for an event of a broker or the database. */
function outsideStep(reader: Reader, { event }: TraceRecord): FailureStep | null {
  const { fault, order, offset, committed } = reader;
  if (event.type === 'RowInserted' || event.type === 'RowDeleted') {
    const type = event.type === 'RowInserted' ? 'inserted' : 'deleted';
    return event.order === order ? { type, client: event.client, table: event.table } : null;
  }
  if (event.type === 'ProcessKilled' && fault.kind === 'leaderFailure')
    return { type: 'leaderKilled', brokerId: fault.brokerId, partition: fault.partition };
  if (event.type !== 'OffsetsCommitted' || event.groupId !== completeSpec(reader.spec).group) return null;
  reader.committed = event.offsets[0]?.offset ?? committed;
  const passes = offset !== null && (committed ?? 0) <= offset && (reader.committed ?? 0) > offset;
  return passes ? { type: 'committed', offset: reader.committed ?? 0 } : null;
}
