import { estimatedBytes } from '../../engine/client/producer/compression.ts';
import type { ProducerBatch, ProducerState } from '../../engine/client/producer/producer-state.ts';
import type { TransactionManager } from '../../engine/client/producer/transaction-manager.ts';
import { partitionOf } from '../../engine/client/shared/metadata.ts';
import { mapEntries, mapValues } from '../../engine/kernel/persistent-map.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { share } from '../share.ts';
import type {
  AccumulatorView,
  BatchView,
  ProducerIdView,
  ProducerInternalsView,
  TransactionView,
} from './producer-view.ts';
import { partitionName, parsePartitionName } from '../../engine/kernel/partition-name.ts';

/** A view with the state that it was computed from, so that an unchanged producer costs one comparison. */
export interface ProducerPanelSnapshot {
  readonly state: ProducerState;
  readonly view: ProducerInternalsView;
}

/**
 * Projects the internals of the producer on a host, or returns null if it is not running. Unchanged parts keep their
 * identity.
 */
export function projectProducer(
  world: World,
  host: string,
  before: ProducerPanelSnapshot | null,
): ProducerPanelSnapshot | null {
  const process = runnerOf(world, host)?.state.process.state;
  if (process?.kind !== 'producer') return null;
  const { state } = process;
  return before?.state === state ? before : { state, view: share(before?.view, internalsOf(host, state)) };
}

function internalsOf(host: string, state: ProducerState): ProducerInternalsView {
  const { settings, transactionManager } = state;
  return {
    host,
    lingerMs: settings.lingerMs,
    memoryBytes: settings.bufferBytes,
    usedBytes: state.usedBytes,
    blockedCount: state.blocked.length,
    partitions: mapEntries(state.queues).map(([key, queue]) => accumulatorOf(state, key, queue)),
    requests: mapValues(state.requests)
      .map(({ nodeId, batches }) => ({
        brokerId: nodeId,
        batches: batches.map((batch) => ({
          key: partitionName(batch.topic, batch.partition),
          ...batchOf(state, batch),
        })),
      }))
      .sort((a, b) => a.brokerId - b.brokerId || (a.batches[0]?.id ?? 0) - (b.batches[0]?.id ?? 0)),
    producerId: transactionManager === null ? null : producerIdOf(transactionManager),
    transaction: transactionManager === null ? null : transactionOf(transactionManager),
  };
}

function accumulatorOf(state: ProducerState, key: string, queue: readonly ProducerBatch[]): AccumulatorView {
  const { topic, partition } = parsePartitionName(key);
  return {
    key,
    leader: partitionOf(state.metadata, topic, partition)?.leader ?? -1,
    batches: queue.map((batch) => batchOf(state, batch)),
  };
}

function batchOf(state: ProducerState, batch: ProducerBatch): BatchView {
  return {
    id: batch.id,
    recordCount: batch.records.length,
    sizeBytes: estimatedBytes({ state }, batch),
    bufferBytes: batch.bufferBytes,
    createdUs: batch.createdUs,
    attempts: batch.attempts,
  };
}

function producerIdOf({ producerId, producerEpoch }: TransactionManager): ProducerIdView {
  return { producerId, producerEpoch };
}

function transactionOf(manager: TransactionManager): TransactionView | null {
  if (manager.transactionalId === null) return null;
  return {
    transactionalId: manager.transactionalId,
    state: manager.state,
    coordinator: manager.coordinator?.nodeId ?? null,
    partitions: manager.addedPartitions,
    pendingPartitions: [...manager.pendingPartitions, ...manager.newPartitions],
    request: (manager.inFlight ?? manager.pending[0])?.kind ?? null,
    lastError: manager.lastError?.error ?? null,
  };
}
