import { listItems } from '../../engine/kernel/address.ts';
import type { BrokerContainer, ClientContainer, Containers } from '../../engine/world/containers.ts';
import { clientOutcome, listenerNames, protocolOf } from './client-routes.ts';
import type { ConnectionFix } from './connection-report.ts';
import { sentences } from './connection-words.ts';
import { editListeners, endpointsOf, type Change, type ListenerPlan } from './edit-listeners.ts';
import { fixLines } from './fix-lines.ts';
import { losesAddress } from './lost-addresses.ts';
import { playConnections } from './play-connections.ts';
import { predictConnections, sharesNetwork, type Prediction } from './predict-connections.ts';

const MAX_LISTENERS = 4;
const MAX_REPLAYS = 2;
/** A fix costs its number of lines and changes, and this much for each service that it leaves failing. */
const FAILING_SERVICE_COST = 1000;

interface Candidate {
  readonly prediction: Prediction;
  readonly changes: readonly Change[];
  readonly lines: readonly string[];
  readonly cost: number;
}

/**
 * Returns the smallest change that keeps every working address, and after which a replay works from both places. Returns
 * null if nothing certainly fails.
 */
export function suggestFix(before: Prediction): ConnectionFix | null {
  const { containers, host, container, services, replicates } = before;
  if ((containers.broken ?? containers.undecided) !== undefined) return null;
  if (replicates !== false && [host, container, ...services].every(({ works }) => works !== false)) return null;
  const candidates = plansFor(containers).flatMap((plan) => candidateOf(before, plan) ?? []);
  for (const { prediction, changes, lines } of candidates.sort((a, b) => a.cost - b.cost).slice(0, MAX_REPLAYS)) {
    const { connections, scenario, hasReplicated } = playConnections(prediction);
    const expected = [prediction.host, prediction.container, ...prediction.services];
    if (scenario === null || !hasReplicated || connections.some(({ works }, i) => works !== expected[i]?.works))
      continue;
    return {
      summary: sentences((words) => changes.map((change) => words.changes[change]).join(' ')),
      lines: lines.join('\n'),
      connections,
      scenario: { ...scenario, title: sentences((words) => words.fixedTitle) },
    };
  }
  return null;
}

function plansFor({ brokers }: Containers): readonly ListenerPlan[] {
  const controllers = new Set(brokers.flatMap(({ member }) => listItems(member.configs['controller.listener.names'])));
  const all = new Set(
    brokers.map(endpointsOf).flatMap(({ bound, advertised }) => [...advertised.keys(), ...bound.keys()]),
  );
  const own = [...all].filter((name) => !controllers.has(name)).slice(0, MAX_LISTENERS);
  const choices = (name: string): readonly (string | null)[] => [null, ...own, all.has(name) ? `${name}_2` : name];
  return choices('DOCKER').flatMap((inside) =>
    choices('HOST')
      .filter((outside) => outside === null || outside !== inside)
      .flatMap((outside) =>
        (inside === null ? [false] : [false, true]).map((replicatesInside) => ({ inside, outside, replicatesInside })),
      ),
  );
}

function candidateOf(before: Prediction, plan: ListenerPlan): Candidate | null {
  const { containers } = before;
  const { brokers, changes } = editListeners(containers, plan);
  if (!containers.brokers.every((broker, i) => canBeWritten(containers, broker, brokers[i] ?? broker))) return null;
  const edited = predictConnections({ ...containers, brokers });
  if (edited.host.works !== true || edited.container.works !== true || edited.replicates !== true) return null;
  if (opensSecureCluster(containers, edited) || losesAddress(containers, edited)) return null;
  const clients = containers.clients.map((client, i) =>
    edited.services[i]?.works === false ? redirected(client, edited) : client,
  );
  const prediction = predictConnections({ ...containers, brokers, clients });
  if (before.services.some(({ works }, i) => works === true && prediction.services[i]?.works !== true)) return null;
  const lines = fixLines(containers, prediction.containers);
  if (containers.placeholders.some(({ host }) => lines.some((line) => line.includes(host)))) return null;
  const failing = (one: Prediction): number => one.services.filter(({ works }) => works === false).length;
  const worked = before.host.works === true && before.container.works === true && before.replicates === true;
  if (lines.length === 0 || (worked && failing(prediction) >= failing(before))) return null;
  const differs = (field: 'networks' | 'configs'): boolean =>
    clients.some(({ member }, i) => member[field] !== containers.clients[i]?.member[field]);
  const all = [
    ...changes,
    ...(differs('networks') ? ['join' as const] : []),
    ...(differs('configs') ? ['bootstrap' as const] : []),
  ];
  const cost = lines.length + all.length + FAILING_SERVICE_COST * failing(prediction);
  return { prediction, changes: all, lines, cost };
}

/** Returns whether a broker's change can be stated in its service, and suits every version of Kafka. */
function canBeWritten({ brokers }: Containers, before: BrokerContainer, after: BrokerContainer): boolean {
  const [old, next] = [before.member, after.member];
  const isReplica = brokers.filter(({ service }) => service === before.service).length > 1;
  if (isReplica && JSON.stringify([old.ports, old.configs]) !== JSON.stringify([next.ports, next.configs]))
    return false;
  if (before.undecidedPorts !== undefined && old.ports?.join() !== next.ports?.join()) return false;
  if (before.hasMorePorts && old.ports?.some((port) => next.ports?.includes(port) !== true) === true) return false;
  const ports = Array.from(endpointsOf(after).advertised.values(), ({ port }) => port);
  return (
    old.configs['advertised.listeners'] === next.configs['advertised.listeners'] || new Set(ports).size === ports.length
  );
}

/** Returns whether a change adds a plaintext listener to brokers that have only secure ones. */
function opensSecureCluster({ brokers }: Containers, { network }: Prediction): boolean {
  const plain = listenerNames(network).filter((name) => protocolOf(network, name) === 'PLAINTEXT');
  const isSecure = plain.length < listenerNames(network).length;
  return (
    isSecure && plain.length > 0 && !plain.some((name) => brokers.some((one) => endpointsOf(one).advertised.has(name)))
  );
}

/** Returns a service in the brokers' network and with their address, or as it is if that does not help. */
function redirected(client: ClientContainer, prediction: Prediction): ClientContainer {
  const { containers, container } = prediction;
  const stated = client.member.configs['bootstrap.servers'] ?? '';
  const member = sharesNetwork(client.member, containers)
    ? client.member
    : {
        ...client.member,
        networks: [...(client.member.networks ?? []), ...(containers.anyClient.networks ?? [])],
        extraHosts: containers.anyClient.extraHosts ?? {},
      };
  if (clientOutcome(prediction, member, stated).works === true) return { ...client, member };
  const scheme = /^\w+:\/\//.exec(stated)?.[0] ?? '';
  const bootstrap = listItems(container.bootstrap ?? '')
    .map((address) => scheme + address)
    .join(',');
  return client.variables.length > 0 && clientOutcome(prediction, member, bootstrap).works === true
    ? { ...client, member: { ...member, configs: { 'bootstrap.servers': bootstrap } } }
    : client;
}
