import { assignFields } from '../kernel/mutable.ts';
import { mapSet } from '../kernel/persistent-map.ts';
import { msToUs, type InstantUs } from '../kernel/units.ts';
import type { NodeAddress } from './contract.ts';
import { copyClient, nodeOf, type NetworkClientState, type NetworkScope, type NodeState } from './network-client.ts';
import { connectEffect } from './handshake.ts';

const TIMER = 'network';

/**
 * Starts connecting to a node without queueing a request, unless it is connected, connecting or in backoff
 * (NetworkClient.ready). Producers and consumers build requests only after `nodeReady`, because the leader may change
 * meanwhile.
 */
export function connectNode(client: NetworkClientState, address: NodeAddress, scope: NetworkScope): NetworkClientState {
  const known = nodeOf(client, address.nodeId);
  const { nowUs } = scope.context;
  if (known !== undefined && (known.status !== 'disconnected' || known.deadlineUs > nowUs)) return client;
  const { config } = client;
  const connection = scope.context.nextConnection();
  const deadlineUs = nowUs + msToUs(config.connectionSetupTimeoutMs);
  const node: NodeState = {
    address,
    status: 'connecting',
    connection,
    deadlineUs,
    failures: known?.failures ?? 0,
    throttledUntilUs: known?.throttledUntilUs ?? 0,
    waiting: known?.waiting ?? [],
    inFlight: [],
  };
  scope.effects.push(connectEffect(config.owner, connection, address));
  const next: NetworkClientState = assignFields(copyClient(client), {
    nodes: mapSet(client.nodes, String(address.nodeId), node),
    connections: mapSet(client.connections, String(connection), address.nodeId),
  });
  if (next.timerUs !== null && next.timerUs <= deadlineUs) return next;
  scope.effects.push({ type: 'setTimer', owner: config.owner, name: TIMER, atUs: deadlineUs });
  return assignFields(copyClient(next), { timerUs: deadlineUs });
}

/** Returns whether a request queued now would be sent immediately (NetworkClient.canSendRequest). */
export function canSend(client: NetworkClientState, nodeId: number): boolean {
  const node = nodeOf(client, nodeId);
  return (
    node !== undefined &&
    node.status === 'ready' &&
    node.throttledUntilUs === 0 &&
    node.waiting.length + node.inFlight.length < client.config.maxInFlightPerConnection
  );
}

/** Returns when a disconnected node's backoff ends, or 0 for any other node. */
export function backoffEndUs(client: NetworkClientState, nodeId: number): InstantUs {
  const node = nodeOf(client, nodeId);
  return node !== undefined && node.status === 'disconnected' ? node.deadlineUs : 0;
}
