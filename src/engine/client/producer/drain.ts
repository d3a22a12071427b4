import { assignFields, type Mutable } from '../../kernel/mutable.ts';
import { mapDelete, mapEntries, mapForEach, mapGet, mapMin, mapSet } from '../../kernel/persistent-map.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import { leaderOf, partitionOf, requestUpdate } from '../shared/metadata.ts';
import { copyBatch, isMemoryExhausted } from './accumulator.ts';
import { estimatedBytes } from './compression.ts';
import { assignSequence, mayDrain } from './idempotence.ts';
import type { DrainReason, ProducerBatch, Reading, Work } from './producer-state.ts';
import { isCompleting } from './txn-state.ts';

/** The batches drained for one node (RecordAccumulator.ready and drain). */

export interface Drained {
  readonly nodeId: number;
  /** These are new copies, which the sender completes. */
  readonly batches: readonly Mutable<ProducerBatch>[];
  /** The reason for each batch. */
  readonly reasons: readonly DrainReason[];
}

const NOTHING: readonly Drained[] = [];

/**
 * Drains batches for each available node that leads a ready partition. It takes the first batch of all that node's
 * partitions, ready or not, except those in retry backoff.
 */
export function drain(
  work: Work,
  maySendTo: (nodeId: number) => boolean,
): { readonly drained: readonly Drained[]; readonly nextUs: InstantUs } {
  const { nowUs } = work.scope.context;
  const earliestUs = nextReadyUs(work, -Infinity);
  if (earliestUs > nowUs) return { drained: NOTHING, nextUs: earliestUs };
  const nodes = readyNodes(work, maySendTo);
  // Fast path for a producer that outpaces its brokers: nothing can be sent, and the drain order does not change.
  if (nodes.length === 0 && work.state.drainFrom === null)
    return { drained: NOTHING, nextUs: nextReadyUs(work, nowUs) };
  const drained: {
    readonly nodeId: number;
    batches: Mutable<ProducerBatch>[];
    reasons: DrainReason[];
    bytes: number;
  }[] = [];
  let nextUs = Infinity;
  let drainFrom: string | null = null;
  for (const [key, queue] of queuesInDrainOrder(work)) {
    const first = queue[0];
    if (first === undefined || work.state.muted.includes(key)) continue;
    const leader = leaderOf(work.state.metadata, first.topic, first.partition);
    const atUs = readyAtUs(work, queue);
    const mayWait = atUs > nowUs;
    if (
      leader === null ||
      !nodes.includes(leader.nodeId) ||
      (mayWait && first.attempts > 0) ||
      !canDrain(work, first)
    ) {
      if (mayWait) nextUs = Math.min(nextUs, atUs);
      continue;
    }
    const known = drained.find(({ nodeId }) => nodeId === leader.nodeId);
    const request = known ?? { nodeId: leader.nodeId, batches: [], reasons: [], bytes: 0 };
    const bytes = request.bytes + estimatedBytes(work, first);
    if (request.batches.length > 0 && bytes > work.state.settings.maxRequestBytes) {
      drainFrom ??= key;
      continue;
    }
    request.bytes = bytes;
    request.reasons.push(mayWait ? 'sameBroker' : readyReason(work, queue, first));
    request.batches.push(takeFirst(work, key, queue));
    if (known === undefined) drained.push(request);
  }
  if (work.state.drainFrom !== drainFrom) work.state.drainFrom = drainFrom;
  return { drained, nextUs };
}

/** Returns the earliest time after `afterUs` at which a queue becomes ready. */
function nextReadyUs(work: Work, afterUs: InstantUs): InstantUs {
  const { muted, queues } = work.state;
  return mapMin(queues, (queue, key) => {
    if (queue.length === 0 || muted.includes(key)) return Infinity;
    const atUs = readyAtUs(work, queue);
    return atUs > afterUs ? atUs : Infinity;
  });
}

/**
 * Returns the available leaders of ready partitions, and requests metadata for unknown leaders
 * (RecordAccumulator.ready).
 */
function readyNodes(work: Work, maySendTo: (nodeId: number) => boolean): readonly number[] {
  const { nowUs } = work.scope.context;
  const checked: number[] = [];
  const free: number[] = [];
  mapForEach(work.state.queues, (queue, key) => {
    const first = queue[0];
    if (first === undefined || work.state.muted.includes(key) || readyAtUs(work, queue) > nowUs) return;
    const leader = leaderOf(work.state.metadata, first.topic, first.partition);
    if (leader === null) work.state.metadata = requestUpdate(work.state.metadata);
    else if (!checked.includes(leader.nodeId) && canDrain(work, first)) {
      checked.push(leader.nodeId);
      if (maySendTo(leader.nodeId)) free.push(leader.nodeId);
    }
  });
  return free;
}

function canDrain(work: Work, first: ProducerBatch): boolean {
  return work.state.transactionManager === null || mayDrain(work.state.transactionManager, first);
}

/** Returns the queues starting at the one that did not fit last time, so that none starves. */
function queuesInDrainOrder(work: Work): readonly (readonly [string, readonly ProducerBatch[]])[] {
  const entries = mapEntries(work.state.queues);
  const { drainFrom } = work.state;
  const at = drainFrom === null ? -1 : entries.findIndex(([key]) => key === drainFrom);
  return at <= 0 ? entries : [...entries.slice(at), ...entries.slice(0, at)];
}

function takeFirst(work: Work, key: string, queue: readonly ProducerBatch[]): Mutable<ProducerBatch> {
  const batch = assignFields(copyBatch(queue[0] as ProducerBatch), { closed: true });
  batch.sentLeaderEpoch = leaderEpochOf(work, batch);
  assignSequence(work, batch);
  work.state.queues = mapSet(work.state.queues, key, queue.slice(1));
  if (work.state.settings.maxInFlight === 1) work.state.muted = [...work.state.muted, key];
  return batch;
}

function leaderEpochOf(work: Reading, batch: ProducerBatch): number {
  return partitionOf(work.state.metadata, batch.topic, batch.partition)?.leaderEpoch ?? -1;
}

/**
 * Returns when a queue's first batch is ready. It is ready when it is full, has others behind it or has lingered, when
 * memory is exhausted, or when the transaction ends or the producer closes. A retry waits for its backoff unless the
 * leader changed (shouldBackoff).
 */
export function readyAtUs(work: Reading, queue: readonly ProducerBatch[]): InstantUs {
  const first = queue[0];
  if (first === undefined) return Infinity;
  const { settings, transactionManager, successor } = work.state;
  if (first.attempts > 0) return leaderEpochOf(work, first) > first.sentLeaderEpoch ? 0 : first.notBeforeUs;
  const isWanted =
    isMemoryExhausted(work) || successor !== null || (transactionManager !== null && isCompleting(transactionManager));
  return isFull(work, queue, first) || isWanted ? 0 : first.createdUs + msToUs(settings.lingerMs);
}

function isFull(work: Reading, queue: readonly ProducerBatch[], first: ProducerBatch): boolean {
  return queue.length > 1 || first.closed || estimatedBytes(work, first) >= first.bufferBytes;
}

/** Returns why the first batch of a queue is ready. */
function readyReason(work: Work, queue: readonly ProducerBatch[], first: ProducerBatch): DrainReason {
  if (first.attempts > 0 || first.isSplit) return 'retry';
  if (isFull(work, queue, first)) return first.isFlushed ? 'flush' : 'full';
  const overdueUs = work.scope.context.nowUs - first.createdUs - msToUs(work.state.settings.lingerMs);
  if (overdueUs >= 0) return overdueUs < msToUs(1) ? 'linger' : 'late';
  if (isMemoryExhausted(work)) return 'memory';
  return work.state.successor === null ? 'transaction' : 'closing';
}

/**
 * Tracks how long a node with ready batches has been unavailable, for `partitioner.availability.timeout.ms`
 * (RecordAccumulator.updateNodeLatencyStats).
 */
export function updateNodeReadiness(work: Work, nodeId: number, isReady: boolean): void {
  if (work.state.settings.partitioner.availabilityTimeoutMs <= 0) return;
  const key = String(nodeId);
  const sinceUs = mapGet(work.state.unreadySinceUs, key);
  if (isReady && sinceUs !== undefined) work.state.unreadySinceUs = mapDelete(work.state.unreadySinceUs, key);
  if (!isReady && sinceUs === undefined)
    work.state.unreadySinceUs = mapSet(work.state.unreadySinceUs, key, work.scope.context.nowUs);
}
