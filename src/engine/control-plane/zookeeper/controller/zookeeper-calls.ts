import { CONTROLLER_EPOCH_PATH } from '../../../protocol/znodes.ts';
import type { WireStat } from '../../../protocol/zookeeper-types.ts';
import type { ZkMultiOperation, ZkOperation, ZkResult } from '../client/contract.ts';
import type { Work } from './state.ts';

/** Helpers that build ZooKeeper operations and read their results. */
export const read = (path: string, watch = false): ZkOperation => ({ op: 'getData', path, watch });
export const watchChildren = (path: string): ZkOperation => ({ op: 'getChildren', path, watch: true });

/** Wraps a write in a multi that fails if another broker has become the controller. */
export function guarded(work: Work, operation: ZkMultiOperation): ZkOperation {
  const check = { op: 'check', path: CONTROLLER_EPOCH_PATH, version: work.state.active?.epochVersion ?? -1 } as const;
  return { op: 'multi', operations: [check, operation] };
}

/** Returns whether a guarded write failed because of a newer controller epoch or an expired session. */
export function isFenced(result: ZkResult): boolean {
  return !result.ok && result.op === 'multi' && (result.failedIndex === 0 || result.error === 'SESSIONEXPIRED');
}

/** Returns the stat of a successful guarded setData or create, or null. */
export function statOfWrite(result: ZkResult | undefined): WireStat | null {
  const inner = result?.ok === true && result.op === 'multi' ? result.results[1] : undefined;
  return inner?.ok === true && (inner.op === 'setData' || inner.op === 'create') ? inner.stat : null;
}

export interface ZnodeContent {
  readonly data: string;
  readonly stat: WireStat;
}

export function znodeContentOf(result: ZkResult | undefined): ZnodeContent | null {
  return result?.ok === true && result.op === 'getData' ? { data: result.data, stat: result.stat } : null;
}
