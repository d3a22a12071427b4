import { completeSpec, type ApplicationSpec } from '../../engine/client/application/application-spec.ts';
import { exceptionName } from '../../engine/client/application/exceptions.ts';
import { statementOf } from '../../engine/client/application/statements.ts';
import type { InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import type { TableName } from '../../engine/protocol/database-messages.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { FailureStep, Fault, Violation } from './check-result.ts';

type TraceEvent<Type> = Extract<TraceRecord['event'], { type: Type }>;

/** A crash loop repeats its steps without end, so an explanation stops here. */
const MAX_STEPS = 12;

/** The steps that are told once. Any other is told twice at most. */
const TOLD_ONCE: readonly FailureStep['type'][] = ['retried', 'overtaken', 'lostRequest'];

/** The errors of a batch that has got no response. */
const NO_RESPONSE: readonly string[] = ['NETWORK_EXCEPTION', 'REQUEST_TIMED_OUT'];

interface Reader extends Violation {
  readonly spec: ApplicationSpec;
  readonly fault: Fault | undefined;
  readonly servers: Servers;
  /** The line that each instance has reached last. An instance is listed from its first start on. */
  readonly lines: Map<string, TraceEvent<'LineReached'> | null>;
  /** The transactional.id of each instance that is in a transaction. */
  readonly transactions: Map<string, string>;
  /** The transactions that have the order and have not ended. */
  readonly openTransactions: Set<string>;
  /** The tables that get the order at any time of the run. */
  readonly tables: readonly TableName[];
  /** The order's offset in the input topic, once it has been polled. */
  offset: Offset | null;
  committed: Offset | null;
  startCount: number;
}

/** Returns what happened to the order of a violation, from the trace of its run. */
export function failureSteps(
  spec: ApplicationSpec,
  violation: Violation,
  { trace, world }: { readonly trace: readonly TraceRecord[]; readonly world: World },
  fault?: Fault,
): readonly FailureStep[] {
  const reader: Reader = {
    ...violation,
    spec,
    fault,
    servers: serversOf(world),
    lines: new Map(),
    transactions: new Map(),
    openTransactions: new Set(),
    tables: trace.flatMap(({ event }) =>
      (event.type === 'RowInserted' || event.type === 'InsertIgnored') && event.order === violation.order
        ? event.table
        : [],
    ),
    offset: null,
    committed: null,
    startCount: 0,
  };
  const timed: { readonly atUs: InstantUs; readonly step: FailureStep }[] = [];
  const lineStartsUs = new Map<string, InstantUs>();
  for (const record of trace) {
    const { event, host, id } = record;
    // Only the end of a line shows that it has run, but a send comes before all that it has waited for.
    const startUs = lineStartsUs.get(host) ?? id.atUs;
    const hasRun =
      event.type === 'LineReached' ||
      event.type === 'ExceptionThrown' ||
      (event.type === 'ProcessKilled' && id.atUs > startUs + world.profile.lineUs);
    const sent = hasRun ? sendStep(reader, host) : null;
    if (sent !== null) timed.push({ atUs: startUs, step: sent });
    if (event.type === 'LineReached' || event.type === 'ProcessResumed') lineStartsUs.set(host, id.atUs);
    const step = clientStep(reader, record) ?? transactionStep(reader, record) ?? outsideStep(reader, record);
    if (step !== null) timed.push({ atUs: id.atUs, step });
  }
  if (reader.openTransactions.size > 0 && violation.kind === 'missing')
    timed.push({ atUs: world.nowUs, step: { type: 'notCommitted' } });
  return shorten(
    timed.sort((a, b) => a.atUs - b.atUs).map(({ step }) => step),
    violation,
  );
}

function shorten(all: readonly FailureStep[], { kind }: Violation): readonly FailureStep[] {
  const steps: FailureStep[] = [];
  for (const step of all) {
    const same = steps.filter((one) => JSON.stringify(one) === JSON.stringify(step));
    if (same.length < (TOLD_ONCE.includes(step.type) ? 1 : 2)) steps.push(step);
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
      if (event.cause === 'seek') return { type: 'seek', client, offset: event.offset };
      // The first start is worth a mention only if it skips something.
      return reader.startCount++ === 0 && event.offset === 0
        ? null
        : { type: 'startedAt', client, offset: event.offset };
    case 'ExceptionThrown':
      lines.set(client, null);
      return exceptionStep(reader, event, last?.order ?? order);
    case 'RecordsFailed':
      return event.values.includes(order) ? { type: 'sendFailed', client, error: exceptionName(event.error) } : null;
    case 'ProduceRetried':
      return NO_RESPONSE.includes(event.error)
        ? { type: reader.kind === 'reordered' ? 'overtaken' : 'retried', client }
        : null;
    case 'GroupLeft':
      return { type: 'exceededPollInterval', client };
    case 'CrashedAtLine':
      lines.set(client, null);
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

/** An exception that is caught for another order matters only if it may have kept the program from this one. */
function exceptionStep(
  { kind, order }: Reader,
  event: TraceEvent<'ExceptionThrown'>,
  handled: string,
): FailureStep | null {
  const { client, line, error, isCaught } = event;
  const otherOrder = handled === order ? null : handled;
  if (isCaught && otherOrder !== null && kind !== 'missing') return null;
  const message = error === 'IllegalStateException' ? event.message : null;
  return { type: 'threw', client, line, error, isCaught, otherOrder, message };
}

/** Returns the step for the line that an instance has just run, if it has sent the order. */
function sendStep({ spec, order, lines, transactions, openTransactions }: Reader, client: string): FailureStep | null {
  const last = lines.get(client);
  if (last?.order !== order) return null;
  const { effect } = statementOf(spec.program[last.line - 1] ?? 'end');
  if (effect.call !== 'send') return null;
  const transaction = transactions.get(client);
  if (transaction !== undefined) openTransactions.add(transaction);
  return { type: 'sent', client, line: last.line, topic: completeSpec(spec)[effect.to] };
}

/** Follows Kafka's transactions, and returns the step for one that has the order and ends without a commit. */
function transactionStep({ transactions, openTransactions }: Reader, { event, host }: TraceRecord): FailureStep | null {
  if (event.type === 'TransactionBegun') {
    transactions.set(host, event.transactionalId);
    // The coordinator has nothing to abort if a crash came before any of the transaction's sends was accepted.
    return openTransactions.delete(event.transactionalId) ? { type: 'notCommitted' } : null;
  }
  if (event.type === 'TransactionCommitted' || event.type === 'TransactionAborted') transactions.delete(host);
  if (event.type !== 'TransactionStateChanged' && event.type !== 'TransactionAborted') return null;
  const state = event.type === 'TransactionAborted' ? 'PrepareAbort' : event.state;
  if (state === 'PrepareCommit') openTransactions.delete(event.transactionalId);
  return state === 'PrepareAbort' && openTransactions.delete(event.transactionalId) ? { type: 'aborted' } : null;
}

/** Returns the step for a line that has run, if it has passed the order on or has decided about it. */
function finishedLine(
  { spec, order, kind, tables }: Reader,
  { client, line, order: handled }: TraceEvent<'LineReached'>,
  next: TraceEvent<'LineReached'>,
): FailureStep | null {
  const { effect } = statementOf(spec.program[line - 1] ?? 'end');
  if (effect.call === 'forNewOrders') return next.order === order ? { type: 'tookFromShop', client, line } : null;
  if (effect.call === 'break' && kind === 'missing') return { type: 'leftLoop', client, line };
  if (handled !== order) return null;
  if ((effect.call === 'insert' || effect.call === 'insertIfAbsent') && !tables.includes(effect.table))
    return { type: 'insertedWithoutCommit', client, table: effect.table };
  if (effect.call === 'submit' || effect.call === 'submitAndKeep') return { type: 'submitted', client, line };
  return effect.call === 'continueIfPresent' && next.line > line ? { type: 'foundNoBill', client, line } : null;
}

/** Returns the step for an event of a broker or the database. */
function outsideStep(reader: Reader, { event, host }: TraceRecord): FailureStep | null {
  const { fault, order, offset, committed } = reader;
  if (event.type === 'RowInserted' || event.type === 'RowDeleted') {
    const type = event.type === 'RowInserted' ? 'inserted' : 'deleted';
    return event.order === order ? { type, client: event.client, table: event.table } : null;
  }
  const brokerId = event.type === 'ProcessKilled' ? brokerIdOf(reader.servers, host) : null;
  if (brokerId !== null)
    return { type: 'brokerKilled', brokerId, leaderOf: fault?.kind === 'leaderFailure' ? fault.partition : null };
  if (event.type !== 'OffsetsCommitted' || event.groupId !== completeSpec(reader.spec).group) return null;
  reader.committed = event.offsets[0]?.offset ?? committed;
  const passes = offset !== null && (committed ?? 0) <= offset && (reader.committed ?? 0) > offset;
  return passes ? { type: 'committed', offset: reader.committed ?? 0 } : null;
}
