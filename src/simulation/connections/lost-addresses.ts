import { resolveName } from '../../engine/networks/route.ts';
import type { Containers } from '../../engine/world/containers.ts';
import { addressProblem, advertisedOn, asMember, HOST, type Deployment } from './client-routes.ts';
import { endpointsOf } from './edit-listeners.ts';

/**
 * Returns whether a change takes away an advertised address that works, or may work, from some place. An application can
 * have that address in its code or in a mounted file, so it counts even if no service states it. The old addresses are
 * tried on the changed brokers, because those before the change may not start.
 */
export function losesAddress(before: Containers, after: Deployment): boolean {
  const { network } = after;
  const clients = [HOST, before.anyClient, ...before.clients.map(({ member }) => member)].map(asMember);
  // A health check runs in the broker's own container, where localhost is enough to reach a cluster of one broker.
  const places = network.length === 1 ? [...clients, ...network] : clients;
  return before.brokers.some((container, i) =>
    [...endpointsOf(container).advertised.values()].some(({ name: listener, host, port }) => {
      const broker = network[i];
      const next = broker && advertisedOn(broker, listener);
      // Kafka never advertises 0.0.0.0, and a controller's listener is not for clients.
      if (broker === undefined || next === undefined || host === '0.0.0.0') return false;
      const old = { host: host || broker.hostname, port };
      if (old.host === next.host && old.port === next.port) return false;
      // The connection check reports such a name as a mistake, although the host's DNS might know it.
      const isMistake = resolveName(network, asMember(before.anyClient), old.host) === 'unknownHost';
      return places.some((client) => {
        const connection = { client, broker, listener };
        const problem = addressProblem(after, connection, old);
        return problem === null
          ? addressProblem(after, connection, next) !== null
          : problem.works === null && !isMistake;
      });
    }),
  );
}
