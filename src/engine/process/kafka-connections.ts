import { createSocketServer, type AcceptedConnection } from './socket-server.ts';
import {
  type Work,
  setConnections,
  enqueueForBroker,
  enqueueForTopicAdmin,
  enqueueForController,
} from './kafka-server-state.ts';
import type { RequestFrame } from '../protocol/wire.ts';
import { API_HANDLERS } from '../protocol/api-handlers.ts';
import { unreachable } from '../kernel/assert.ts';

/** The socket server of a broker in ZooKeeper mode. */
export const kafkaSockets = createSocketServer<Work>({
  setConnections,
  acceptsConnections: ({ state: { phase } }) => phase.name !== 'stopping' && phase.name !== 'closing',
  servesRequests: ({ state: { phase } }) => phase.name === 'running' || phase.name === 'controlledShutdown',
  route,
});

/** Routes a request to the component for its API. As in Kafka, an unsupported API closes the connection. */
function route(work: Work, { connection: requestId, peer }: AcceptedConnection, frame: RequestFrame): void {
  const handler = API_HANDLERS[frame.api];
  switch (handler) {
    case 'broker':
    case 'groupCoordinator':
    case 'brokerAdapter':
      return enqueueForBroker(work, { type: 'request', requestId, frame, clientHost: peer });
    case 'topicAdmin':
      return enqueueForTopicAdmin(work, { type: 'request', requestId, frame });
    case 'controller':
      return enqueueForController(work, { type: 'request', requestId, frame });
    case 'raft':
    case 'quorumController':
    case 'shareGroups':
    case 'shareCoordinator':
    case 'unserved':
      return kafkaSockets.close(work, requestId);
    default:
      return unreachable(handler);
  }
}
