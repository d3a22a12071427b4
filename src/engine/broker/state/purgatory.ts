import { assert } from '../../kernel/assert.ts';
import { msToUs, type InstantUs } from '../../kernel/units.ts';
import type { BrokerScope } from '../contract/contract.ts';

/** A request in a purgatory. Its connection is muted until the response, so the request id identifies it. */
export interface DelayedOperation {
  readonly requestId: number;
  readonly parkedUs: InstantUs;
  readonly expiresUs: InstantUs;
  /** The keys of the partitions that it watches, such as `orders-0`. */
  readonly keys: readonly string[];
}

/**
 * The delayed operations, oldest first (DelayedOperationPurgatory). Each connection has at most one, so the list is
 * short enough to scan for watchers. Each operation has a timer named after its request.
 */
export interface Purgatory<Operation extends DelayedOperation> {
  /** Owner of the expiry timers. */
  readonly owner: string;
  readonly operations: readonly Operation[];
}

export function newPurgatory<Operation extends DelayedOperation>(owner: string): Purgatory<Operation> {
  return { owner, operations: [] };
}

/** Returns the expiry time of an operation that may wait for `maxWaitMs`. */
export function expiryUs(nowUs: InstantUs, maxWaitMs: number): InstantUs {
  return nowUs + msToUs(Math.max(0, maxWaitMs));
}

export function park<Operation extends DelayedOperation>(
  purgatory: Purgatory<Operation>,
  operation: Operation,
  scope: BrokerScope,
): Purgatory<Operation> {
  assert(findOperation(purgatory, operation.requestId) === null, 'a request that is not parked already');
  scope.effects.push({
    type: 'setTimer',
    owner: purgatory.owner,
    name: String(operation.requestId),
    atUs: operation.expiresUs,
  });
  return { owner: purgatory.owner, operations: [...purgatory.operations, operation] };
}

/** Replaces an operation with its updated version and keeps its position. */
export function replaceOperation<Operation extends DelayedOperation>(
  purgatory: Purgatory<Operation>,
  operation: Operation,
): Purgatory<Operation> {
  return {
    owner: purgatory.owner,
    operations: purgatory.operations.map((other) => (other.requestId === operation.requestId ? operation : other)),
  };
}

/** Removes an operation and cancels its timer. */
export function unpark<Operation extends DelayedOperation>(
  purgatory: Purgatory<Operation>,
  operation: Operation,
  scope: BrokerScope,
): Purgatory<Operation> {
  scope.effects.push({ type: 'cancelTimer', owner: purgatory.owner, name: String(operation.requestId) });
  return {
    owner: purgatory.owner,
    operations: purgatory.operations.filter((other) => other.requestId !== operation.requestId),
  };
}

export function findOperation<Operation extends DelayedOperation>(
  purgatory: Purgatory<Operation>,
  requestId: number,
): Operation | null {
  for (const operation of purgatory.operations) if (operation.requestId === requestId) return operation;
  return null;
}

/** Returns the ids of the requests that watch a partition, oldest first. */
export function watchersOf<Operation extends DelayedOperation>(
  purgatory: Purgatory<Operation>,
  key: string,
): readonly number[] {
  const watching: number[] = [];
  for (const { requestId, keys } of purgatory.operations) if (keys.includes(key)) watching.push(requestId);
  return watching;
}
