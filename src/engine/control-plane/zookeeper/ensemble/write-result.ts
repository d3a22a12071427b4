import { mapGet } from '../../../kernel/persistent-map.ts';
import type { TransactionBody, WireErrorName, WireResult } from '../../../protocol/zookeeper-types.ts';
import { statOf, type ZnodeTree } from './znode-tree.ts';

/** Returns the result that the client receives for the write that the tree has just applied. */
export function writeResult(tree: ZnodeTree, body: TransactionBody): WireResult {
  switch (body.type) {
    case 'create':
    case 'setData': {
      const node = mapGet(tree.nodes, body.path);
      // A tree that differs from the leader's may have skipped the operation.
      if (node === undefined) return { error: 'NONODE' };
      if (body.type === 'create' && node.czxid !== tree.lastZxid) return { error: 'NODEEXISTS' };
      const stat = statOf(node);
      return body.type === 'create' ? { error: null, path: body.path, stat } : { error: null, stat };
    }
    case 'multi': {
      const results = body.bodies.map((inner) => writeResult(tree, inner));
      const failedIndex = results.findIndex(({ error }) => error !== null);
      const failed = results[failedIndex];
      return failed === undefined ? { error: null, results } : { error: failed.error, failedIndex, results };
    }
    case 'error':
      return { error: body.error };
    case 'failedMulti':
      return failedResult(body);
    case 'delete':
    case 'check':
    case 'createSession':
    case 'closeSession':
      return { error: null };
  }
}

/** Returns the result of a failed multi. Operations that were rolled back have no error. */
function failedResult({
  error,
  prepared,
  operationCount,
}: Extract<TransactionBody, { type: 'failedMulti' }>): WireResult {
  const errorAt = (i: number): WireErrorName | null =>
    i < prepared.length ? null : i === prepared.length ? error : 'RUNTIMEINCONSISTENCY';
  return {
    error,
    failedIndex: prepared.length,
    results: Array.from({ length: operationCount }, (_, i) => ({ error: errorAt(i) })),
  };
}
