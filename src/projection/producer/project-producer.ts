import type { ProducerState } from '../../engine/client/producer/producer-state.ts';
import type { TransactionManager } from '../../engine/client/producer/transaction-manager.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { share } from '../share.ts';
import type { ProducerIdView, ProducerInternalsView, TransactionView } from './producer-view.ts';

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

function internalsOf(host: string, { transactionManager }: ProducerState): ProducerInternalsView {
  return {
    host,
    producerId: transactionManager === null ? null : producerIdOf(transactionManager),
    transaction: transactionManager === null ? null : transactionOf(transactionManager),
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
