import type { Scope } from '../kernel/scope.ts';
import type { SystemEffect } from '../kernel/system.ts';
import type { WireMessage } from '../protocol/wire.ts';
import type { ZkCall, ZkOperation } from '../control-plane/zookeeper/client/contract.ts';
import { callZooKeeper } from '../control-plane/zookeeper/client/session.ts';
import { updateState, type Work } from './kafka-server-state.ts';

/**
 * Narrows the scope for the ZooKeeper session. The cast is safe because the session only adds effects that a
 * kafka-server also has.
 */
export function sessionScope(work: Work): Scope<SystemEffect<WireMessage, never>> {
  return work.scope as Scope<SystemEffect<WireMessage, never>>;
}

export function callFromComponent(work: Work, call: ZkCall): void {
  updateState(work, { session: callZooKeeper(work.state.session, call, sessionScope(work)) });
}

/** The tag prefix of the process's own ZooKeeper calls. */
export const SERVER_TAG = 'server';

export function callFromServer(work: Work, what: string, operations: readonly ZkOperation[]): void {
  callFromComponent(work, { type: 'zk', tag: `${SERVER_TAG}-${what}`, operations });
}
