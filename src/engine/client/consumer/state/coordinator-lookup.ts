import { type InstantUs, msToUs } from '../../../kernel/units.ts';
import type { NodeAddress } from '../../../network-client/contract.ts';
import { exponentialBackoffMs } from '../../../network-client/exponential-backoff.ts';
import { disconnectNode, nodeOf, queueRequest } from '../../../network-client/network-client.ts';
import { errorName, isRetriable, type ErrorName } from '../../../protocol/errors.ts';
import { findCoordinatorRequest } from '../../../protocol/generated/find-coordinator-request.ts';
import type { FindCoordinatorResponse } from '../../../protocol/generated/find-coordinator-response.ts';
import type { ClientWork } from '../../shared/client-network.ts';
import { leastLoadedNode, requestUpdate } from '../../shared/metadata.ts';

/**
 * A member's coordinator discovery state (AbstractCoordinator.lookupCoordinator). Producers have their own in
 * `producer/txn-requests.ts`.
 */
export interface CoordinatorLookup {
  readonly groupId: string;
  /**
   * The coordinator, or null if it is unknown. It has a separate connection, so that a delayed Fetch cannot block
   * heartbeats.
   */
  readonly node: NodeAddress | null;
  readonly asking: boolean;
  readonly notBeforeUs: InstantUs;
  readonly attempts: number;
  /** A non-retriable lookup error. */
  readonly fatalError: ErrorName | null;
}

export const COORDINATOR_TAG = 'find-coordinator';

/** The group value of FindCoordinatorRequest.CoordinatorType. */
const GROUP = 0;
const MAX_NODE_ID = 2147483647;

export function newCoordinatorLookup(groupId: string): CoordinatorLookup {
  return { groupId, node: null, asking: false, notBeforeUs: 0, attempts: 0, fatalError: null };
}

/** Returns the broker id behind a coordinator connection's node id. */
export function coordinatorId(node: NodeAddress): number {
  return MAX_NODE_ID - node.nodeId;
}

/**
 * Sends FindCoordinator to the least loaded node, unless the coordinator is known, a request is in flight or a backoff
 * applies. An unreachable coordinator is rediscovered, because it may have moved.
 */
export function lookUpCoordinator(work: ClientWork, lookup: CoordinatorLookup): CoordinatorLookup {
  const { state, scope } = work;
  const known = lookup.node !== null && isUnavailable(work, lookup.node) ? { ...lookup, node: null } : lookup;
  if (known.node !== null || known.asking || known.fatalError !== null || known.notBeforeUs > scope.context.nowUs)
    return known;
  const node = leastLoadedNode(state, scope);
  if (node === null) return backOff(work, known);
  const body = findCoordinatorRequest({ keyType: GROUP, coordinatorKeys: [known.groupId] });
  state.net = queueRequest(
    state.net,
    { node, api: 'FindCoordinator', body, tag: COORDINATOR_TAG, expectsResponse: true },
    scope,
  ).client;
  return { ...known, asking: true };
}

/** Returns whether the node is disconnected and in reconnect backoff (ConsumerNetworkClient.isUnavailable). */
function isUnavailable({ state, scope }: ClientWork, node: NodeAddress): boolean {
  const known = nodeOf(state.net, node.nodeId);
  return known?.status === 'disconnected' && known.deadlineUs > scope.context.nowUs;
}

export function onCoordinatorFound(
  work: ClientWork,
  lookup: CoordinatorLookup,
  response: FindCoordinatorResponse,
): CoordinatorLookup {
  const entry = response.coordinators.find(({ key }) => key === lookup.groupId);
  const error = entry === undefined ? 'UNKNOWN_SERVER_ERROR' : errorName(entry.errorCode);
  if (entry === undefined || error !== 'NONE')
    return isRetriable(error) ? onCoordinatorNotFound(work, lookup) : { ...lookup, asking: false, fatalError: error };
  const node: NodeAddress = { nodeId: MAX_NODE_ID - entry.nodeId, host: entry.host, port: entry.port };
  return { ...lookup, node, asking: false, attempts: 0, notBeforeUs: 0 };
}

/** Refreshes the metadata and backs off after a failed lookup. */
export function onCoordinatorNotFound(work: ClientWork, lookup: CoordinatorLookup): CoordinatorLookup {
  work.state.metadata = requestUpdate(work.state.metadata);
  return backOff(work, lookup);
}

function backOff({ state, scope }: ClientWork, lookup: CoordinatorLookup): CoordinatorLookup {
  const { retryBackoffMs: initialMs, retryBackoffMaxMs: maxMs } = state.metadata.config;
  const waitMs = exponentialBackoffMs({ initialMs, maxMs }, lookup.attempts, scope.context.draw('coordinator-backoff'));
  return { ...lookup, asking: false, attempts: lookup.attempts + 1, notBeforeUs: scope.context.nowUs + msToUs(waitMs) };
}

/**
 * Clears the coordinator and closes its connection (AbstractCoordinator.markCoordinatorUnknown). Requests in flight are
 * dropped without events, so the caller must fail them.
 */
export function markCoordinatorUnknown({ state, scope }: ClientWork, lookup: CoordinatorLookup): CoordinatorLookup {
  if (lookup.node === null) return lookup;
  state.net = disconnectNode(state.net, lookup.node.nodeId, scope).client;
  return { ...lookup, node: null };
}

/** Returns the time of the next lookup, or Infinity if none is needed. */
export function nextLookupUs(lookup: CoordinatorLookup): InstantUs {
  return lookup.node !== null || lookup.asking || lookup.fatalError !== null ? Infinity : lookup.notBeforeUs;
}
