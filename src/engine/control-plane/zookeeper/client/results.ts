import { assert } from '../../../kernel/assert.ts';
import type { WireErrorName, WireResult } from '../../../protocol/zookeeper-types.ts';
import type { ZkErrorName, ZkOperation, ZkResult } from './contract.ts';

type Asked = ZkOperation | { readonly op: 'check' };

/** Converts a server's wire result to the result that the caller receives. */
export function resultOf(operation: Asked, wire: WireResult): ZkResult {
  if (wire.error !== null) return refused(operation, errorNameOf(wire.error), wire);
  switch (operation.op) {
    case 'create':
      return { ok: true, op: 'create', path: given(wire.path), stat: given(wire.stat) };
    case 'setData':
    case 'exists':
      return { ok: true, op: operation.op, stat: given(wire.stat) };
    case 'getData':
      return { ok: true, op: 'getData', data: given(wire.data), stat: given(wire.stat) };
    case 'getChildren':
      return { ok: true, op: 'getChildren', children: given(wire.children), stat: given(wire.stat) };
    case 'multi':
      return {
        ok: true,
        op: 'multi',
        results: operation.operations.map((inner, i) => resultOf(inner, given(wire.results?.[i]))),
      };
    case 'delete':
    case 'sync':
    case 'check':
      return { ok: true, op: operation.op };
  }
}

function refused(operation: Asked, error: ZkErrorName, { failedIndex, results }: WireResult): ZkResult {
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

function given<T>(value: T | undefined): T {
  assert(value !== undefined, 'an answer with what the operation gives');
  return value;
}
