import { mapEntries, mapMin, mapSet } from '../../kernel/persistent-map.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import { takeFromQueues } from './accumulator.ts';
import { sequenceOf } from './idempotence.ts';
import type { ProducerBatch, Work } from './producer-state.ts';

/** Batches that are older than `delivery.timeout.ms`. */

interface Expired {
  readonly expired: readonly ProducerBatch[];
  readonly nextUs: InstantUs;
}

function oldestOf(batches: readonly ProducerBatch[]): InstantUs {
  let oldestUs = Infinity;
  for (const batch of batches) oldestUs = Math.min(oldestUs, batch.createdUs);
  return oldestUs;
}

/** Removes and returns the expired batches that are still queued (RecordAccumulator.expiredBatches). */
export function takeExpired(work: Work): Expired {
  const limitUs = msToUs(work.state.settings.deliveryTimeoutMs);
  const { nowUs } = work.scope.context;
  const oldestUs = mapMin(work.state.queues, oldestOf);
  if (nowUs - oldestUs < limitUs) return { expired: [], nextUs: oldestUs + limitUs };
  const expired = takeFromQueues(work, (batch) => nowUs - batch.createdUs >= limitUs);
  return { expired, nextUs: mapMin(work.state.queues, oldestOf) + limitUs };
}

/**
 * Removes and returns the expired batches in flight (Sender.getExpiredInflightBatches). They fail for the application
 * but may still be written, and the partition stays muted until the request ends.
 */
export function takeExpiredInFlight(work: Work): Expired {
  const limitUs = msToUs(work.state.settings.deliveryTimeoutMs);
  const { nowUs } = work.scope.context;
  const expired: ProducerBatch[] = [];
  const oldestUs = mapMin(work.state.requests, (request) => oldestOf(request.batches));
  if (nowUs - oldestUs < limitUs) return { expired, nextUs: oldestUs + limitUs };
  let nextUs = Infinity;
  for (const [tag, request] of mapEntries(work.state.requests)) {
    const left = request.batches.filter((batch) => nowUs - batch.createdUs < limitUs);
    nextUs = Math.min(nextUs, oldestOf(left) + limitUs);
    if (left.length === request.batches.length) continue;
    const gone = request.batches.filter((batch) => nowUs - batch.createdUs >= limitUs);
    for (const batch of gone) expired.push(batch);
    const noted = [...request.expired, ...gone.map((batch) => ({ batch, sequence: sequenceOf(work, batch) }))];
    const crcs = request.batches.flatMap((batch, i) => (left.includes(batch) ? (request.crcs[i] ?? []) : []));
    work.state.requests = mapSet(work.state.requests, tag, {
      nodeId: request.nodeId,
      sentUs: request.sentUs,
      topicNames: request.topicNames,
      batches: left,
      crcs,
      expired: noted,
    });
  }
  return { expired, nextUs };
}
