import type { ClientTrace, ClientTransaction } from '../client/trace.ts';
import type { TraceRecord } from '../machine/contract.ts';
import { exemptShortLeader, exemptRewritten } from './client-view.ts';
import { partitionKey, type CheckerState } from './invariant.ts';
import { firstWithin, type ShadowBatch } from './shadow-logs.ts';
import { exempt } from './exemptions.ts';

type Outcome = 'COMMIT' | 'ABORT';

/** This allows for the previous controller's ZooKeeper session to expire. */
const JUST_STARTED_US = 30_000_000;

/** A transaction as its application sees it. */
interface Transaction {
  readonly client: string;
  readonly producerId: number;
  /** The entries are keyed by partition. */
  readonly shares: Map<string, PartitionWrites>;
  /** The value of a record that failed in this transaction, or null. */
  failed: string | null;
  /** The outcome reported to the application, or else that of the first marker. */
  outcome: Outcome | null;
}

/** The acknowledged records of one transaction in one partition. */
interface PartitionWrites {
  readonly transaction: Transaction;
  readonly firstOffset: number;
  recordCount: number;
}

/** The checker's state for comparing the logs with the applications' transactions. */
export interface AtomicityState {
  /** The open transactions by client. */
  readonly open: Map<string, Transaction>;
  /** The acknowledged records whose marker is not committed yet, by partition. */
  readonly unended: Map<string, PartitionWrites[]>;
  /** The end offset of the last appended marker until it is committed, by partition. */
  readonly markerEnds: Map<string, number>;
  /** The time at which each client first had each topic's metadata. */
  readonly knownSinceUs: Map<string, number>;
  /** The time at which each host last started its process. */
  readonly startedUs: Map<string, number>;
  /** The partitions for which a coordinator may have skipped a marker. */
  readonly skipped: Set<string>;
  /** The log end offset up to which the latest coordinator loaded each partition of `__transaction_state`. */
  readonly loadedEnds: Map<number, number>;
  /** The partitions that a coordinator may have forgotten to be in a transaction. */
  readonly forgotten: Set<string>;
  /** Whether a coordinator may have decided a transaction again, because its log lost committed records. */
  hasLostDecisions: boolean;
}

export function newAtomicityState(): AtomicityState {
  return {
    open: new Map(),
    unended: new Map(),
    markerEnds: new Map(),
    knownSinceUs: new Map(),
    startedUs: new Map(),
    skipped: new Set(),
    loadedEnds: new Map(),
    forgotten: new Set(),
    hasLostDecisions: false,
  };
}

/**
 * Checks atomicity and returns the violation, or null. A transaction with a failed record never commits, its markers
 * agree with each other and with the application, and a commit marker covers exactly its acknowledged records.
 */
export function checkAtomicity(
  atomicity: AtomicityState,
  record: TraceRecord,
  checkerState: CheckerState,
): string | null {
  const { event, id, host } = record;
  switch (event.type) {
    case 'ProcessStarting':
      atomicity.open.delete(host);
      atomicity.startedUs.set(host, id.atUs);
      return null;
    case 'ProducerReplaced':
      atomicity.open.delete(event.client);
      return null;
    case 'MetadataUpdated':
      for (const { topic } of event.partitions)
        if (!atomicity.knownSinceUs.has(`${event.client} ${topic}`))
          atomicity.knownSinceUs.set(`${event.client} ${topic}`, id.atUs);
      return null;
    case 'TransactionBegun':
      atomicity.open.set(event.client, {
        client: event.client,
        producerId: event.producerId,
        shares: new Map(),
        failed: null,
        outcome: null,
      });
      return null;
    case 'RecordsAcknowledged':
      onAcknowledged(atomicity, event);
      return null;
    case 'RecordsFailed':
      onFailed(atomicity, event, id.atUs);
      return null;
    case 'TransactionCommitted':
      return onEnded(atomicity, event, 'COMMIT', checkerState);
    case 'TransactionAborted':
      return onEnded(atomicity, event, 'ABORT', checkerState);
    case 'LeaderElected':
      recordSkippable(atomicity, id.atUs, checkerState);
      return null;
    case 'BecameLeader':
      if (event.topic !== '__transaction_state') return null;
      recordSkippable(atomicity, id.atUs, checkerState);
      onNewCoordinator(atomicity, event, checkerState);
      return null;
    case 'RecordsAppended':
      if (event.role === 'leader' && event.producer !== null && event.producer.marker !== null)
        atomicity.markerEnds.set(partitionKey(event), event.logEndOffset);
      return null;
    case 'HighWatermarkAdvanced':
      return atomicity.markerEnds.size > 0 && event.role === 'leader'
        ? onMarkersCommitted(atomicity, event, checkerState)
        : null;
    default:
      return null;
  }
}

/**
 * A coordinator skips a partition that its metadata lacks as deleted (TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue).
 * That can happen to a broker that has just started, because a new ZooKeeper-mode controller sends offline partitions last.
 */
function recordSkippable(atomicity: AtomicityState, nowUs: number, checkerState: CheckerState): void {
  const { isKRaft, states, brokerOfHost } = checkerState;
  const offline = awaitingMarkers(atomicity).filter((key) => states.partitions.get(key)?.leader === -1);
  if (isKRaft || offline.length === 0) return;
  const justStarted = [...atomicity.startedUs].flatMap(([host, atUs]) =>
    nowUs <= atUs + JUST_STARTED_US ? (brokerOfHost.get(host) ?? []) : [],
  );
  const isCoordinatorNew = [...states.partitions].some(
    ([key, { leader }]) => key.startsWith('__transaction_state') && justStarted.includes(leader),
  );
  if (isCoordinatorNew) for (const key of offline) atomicity.skipped.add(key);
}

function awaitingMarkers({ unended }: AtomicityState): string[] {
  return [...unended].filter(([, shares]) => shares.length > 0).map(([key]) => key);
}

/**
 * A coordinator loads its log to the end, and lets a producer write to the partitions that it finds there
 * (TransactionStateManager.loadTransactionMetadata). If those records are never committed, the next one writes no marker there.
 */
function onNewCoordinator(
  atomicity: AtomicityState,
  event: Extract<TraceRecord['event'], { type: 'BecameLeader' }>,
  checkerState: CheckerState,
): void {
  if (exemptShortLeader(checkerState, event)) atomicity.hasLostDecisions = true;
  if (event.leaderEpoch < (checkerState.isr.get(partitionKey(event))?.leaderEpoch ?? 0)) return;
  if (event.logEndOffset < (atomicity.loadedEnds.get(event.partition) ?? 0))
    for (const key of awaitingMarkers(atomicity)) atomicity.forgotten.add(key);
  atomicity.loadedEnds.set(event.partition, event.logEndOffset);
}

function onAcknowledged(atomicity: AtomicityState, event: Extract<ClientTrace, { type: 'RecordsAcknowledged' }>): void {
  const transaction = atomicity.open.get(event.client);
  if (transaction === undefined) return;
  const key = partitionKey(event);
  const known = transaction.shares.get(key);
  if (known !== undefined) {
    known.recordCount += event.recordCount;
    return;
  }
  const share = { transaction, firstOffset: event.baseOffset, recordCount: event.recordCount };
  transaction.shares.set(key, share);
  atomicity.unended.set(key, [...(atomicity.unended.get(key) ?? []), share]);
}

/**
 * Records a failed send(), unless it was called after the commit began. The trace lacks the call time, so a send() that
 * fails just as its topic's metadata arrives is assumed to have been called earlier.
 */
function onFailed(
  atomicity: AtomicityState,
  event: Extract<ClientTrace, { type: 'RecordsFailed' }>,
  atUs: number,
): void {
  const transaction = atomicity.open.get(event.client);
  const cameTooLate =
    event.error === 'IllegalStateException' && atomicity.knownSinceUs.get(`${event.client} ${event.topic}`) !== atUs;
  if (transaction !== undefined && !cameTooLate) transaction.failed ??= event.values[0] ?? '';
}

function onEnded(
  atomicity: AtomicityState,
  { client }: ClientTransaction,
  outcome: Outcome,
  checkerState: CheckerState,
): string | null {
  const transaction = atomicity.open.get(client);
  if (transaction === undefined) return null;
  atomicity.open.delete(client);
  if (outcome === 'COMMIT' && transaction.failed !== null)
    return `${client} committed a transaction without its record ${transaction.failed}`;
  return agrees(atomicity, transaction, outcome, checkerState)
    ? null
    : `${client} saw the ${outcome} of a transaction whose markers say otherwise`;
}

/** Returns whether an outcome matches the first one recorded for the transaction. */
function agrees(
  atomicity: AtomicityState,
  transaction: Transaction,
  outcome: Outcome,
  checkerState: CheckerState,
): boolean {
  transaction.outcome ??= outcome;
  return transaction.outcome === outcome || exemptMarkers(atomicity, transaction, checkerState);
}

function exemptMarkers(
  { hasLostDecisions, skipped, forgotten }: AtomicityState,
  { shares, client }: Transaction,
  checkerState: CheckerState,
): boolean {
  return exempt(checkerState, {
    'lost-commits': hasLostDecisions,
    'skipped-marker': [...skipped].some((key) => shares.has(key)),
    'uncommitted-state': [...forgotten].some((key) => shares.has(key)),
    'injected-error': checkerState.misledProducers.has(client),
  });
}

function onMarkersCommitted(
  atomicity: AtomicityState,
  part: { readonly topic: string; readonly partition: number },
  checkerState: CheckerState,
): string | null {
  const key = partitionKey(part);
  const log = checkerState.committed.get(key) ?? [];
  if ((log.at(-1)?.endOffset ?? 0) < (atomicity.markerEnds.get(key) ?? Infinity)) return null;
  atomicity.markerEnds.delete(key);
  const shares = exemptRewritten(checkerState, part) ? [] : (atomicity.unended.get(key) ?? []);
  const unended: PartitionWrites[] = [];
  atomicity.unended.set(key, unended);
  let wrong: string | null = null;
  for (const share of shares) {
    const { transaction, firstOffset, recordCount } = share;
    const logged = loggedAround(log, share);
    const what = `the transaction of ${transaction.client} at offset ${firstOffset} of ${key}`;
    if (logged === null) unended.push(share);
    else if (!agrees(atomicity, transaction, logged.outcome, checkerState))
      wrong ??= `${what} has a marker of ${logged.outcome}, and ended otherwise`;
    else if (
      logged.outcome === 'COMMIT' &&
      logged.recordCount !== recordCount &&
      !exemptMarkers(atomicity, transaction, checkerState)
    )
      wrong ??= `${what} is committed with ${logged.recordCount} records, and ${recordCount} were acknowledged`;
  }
  return wrong;
}

/** Returns the transaction in the log between two markers of its producer, or null if it has not ended. */
function loggedAround(
  log: readonly ShadowBatch[],
  { transaction, firstOffset }: PartitionWrites,
): { readonly outcome: Outcome; readonly recordCount: number } | null {
  const markerAt = (i: number): Outcome | null => {
    const producer = log[i]?.producer;
    return producer?.producerId === transaction.producerId ? producer.marker : null;
  };
  let first = firstWithin(log, firstOffset);
  while (first > 0 && markerAt(first - 1) === null) first--;
  let recordCount = 0;
  for (let i = first; i < log.length; i++) {
    const outcome = markerAt(i);
    if (outcome !== null) return { outcome, recordCount };
    const batch = log[i] as ShadowBatch;
    if (batch.producer?.producerId === transaction.producerId) recordCount += batch.endOffset - batch.baseOffset;
  }
  return null;
}
