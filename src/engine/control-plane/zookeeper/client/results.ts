import { assert } from '../../../kernel/assert.ts';
import type { WireErrorName, WireResult } from '../../../protocol/zookeeper-types.ts';
import type { ZkErrorName, ZkOperation, ZkResult } from './contract.ts';

type RequestedOperation = ZkOperation | { readonly op: 'check' };

/** Converts a server's wire result to the result that the caller receives. */
export function resultOf(operation: RequestedOperation, wire: WireResult): ZkResult {
  if (wire.error !== null) return errorResult(operation, errorNameOf(wire.error), wire);
  switch (operation.op) {
    case 'create':
      return { ok: true, op: 'create', path: requireField(wire.path), stat: requireField(wire.stat) };
    case 'setData':
    case 'exists':
      return { ok: true, op: operation.op, stat: requireField(wire.stat) };
    case 'getData':
      return { ok: true, op: 'getData', data: requireField(wire.data), stat: requireField(wire.stat) };
    case 'getChildren':
      return { ok: true, op: 'getChildren', children: requireField(wire.children), stat: requireField(wire.stat) };
    case 'multi':
      return {
        ok: true,
        op: 'multi',
        results: operation.operations.map((inner, i) => resultOf(inner, requireField(wire.results?.[i]))),
      };
    case 'delete':
    case 'sync':
    case 'check':
      return { ok: true, op: operation.op };
  }
}

function errorResult(
  operation: RequestedOperation,
  error: ZkErrorName,
  { failedIndex, results }: WireResult,
): ZkResult {
  if (failedIndex === undefined || results === undefined) return { ok: false, op: operation.op, error };
  return {
    ok: false,
    op: operation.op,
    error,
    failedIndex,
    errors: results.map((inner) => (inner.error === null ? null : errorNameOf(inner.error))),
  };
}

/**
 * Maps SESSIONMOVED to CONNECTIONLOSS, because that error only arrives on a connection that the client has already
 * abandoned.
 */
function errorNameOf(error: WireErrorName): ZkErrorName {
  return error === 'SESSIONMOVED' ? 'CONNECTIONLOSS' : error;
}

function requireField<T>(value: T | undefined): T {
  assert(value !== undefined, 'an answer with what the operation gives');
  return value;
}
