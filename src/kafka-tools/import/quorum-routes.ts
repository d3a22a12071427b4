import { parseAddress } from '../../engine/kernel/address.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { isWildcard } from '../../engine/networks/route.ts';
import { isZooKeeper } from './compose-servers.ts';
import type { Service } from './compose-services.ts';
import { resolveService } from './container-names.ts';
import { containerNote } from './container-notes.ts';
import { itemsOf, nodeIdOf, rolesOf } from './declared-cluster.ts';
import { isBefore } from './kafka-version.ts';
import { controllerEndpoints, isAddressText, variableOf, type ListeningServer } from './server-listeners.ts';
import { UNSET } from './variables.ts';
import { DEFAULT_CLIENT_PORT, listensOn } from './zookeeper-images.ts';

export interface Deployment {
  readonly servers: readonly ListeningServer[];
  readonly services: readonly Service[];
}

export interface QuorumProblem {
  /** With `someVoters`, the cluster may work, but it has fewer controllers than it seems to have. */
  readonly kind: 'unreachable' | 'someVoters' | 'undecided';
  readonly text: LocalizedText;
}

/** Returns why a server may not reach ZooKeeper or the controllers. The engine does not route that traffic. */
export function quorumProblem(server: ListeningServer, deployment: Deployment): QuorumProblem | null {
  const { effective, service } = server;
  const config = quorumConfigsOf(server).find((name) => (effective[name] ?? '') !== '');
  if (config === undefined)
    return 'process.roles' in effective
      ? null
      : { kind: 'undecided', text: containerNote((words) => words.imageDefault(service.image, 'zookeeper.connect')) };
  const value = effective[config]?.replace(/(?<![:/])\/.*/, '') ?? '';
  if (value.includes(UNSET)) {
    const unset = service.unsetVariables[variableOf(server, config)] ?? [];
    return { kind: 'undecided', text: containerNote((words) => words.unsetVariable(service.name, config, unset)) };
  }
  const routes = itemsOf(value).map((item) => ({
    address: isAddressText(item.replace(/^\d+@/, '')) ? item : '…',
    works: (config === 'zookeeper.connect' ? reachesZooKeeper : reachesController)(server, item, deployment),
  }));
  const needsAll = config === 'controller.quorum.voters';
  if (!needsAll && routes.some(({ works }) => works === true)) return null;
  const [failed, open] = [false, null].map((result) => routes.find(({ works }) => works === result));
  // A voter of a dynamic quorum knows the others from its storage, so it does not need its bootstrap servers.
  const needsAny = !rolesOf(effective).includes('controller');
  if (failed !== undefined && (needsAll || (needsAny && open === undefined)))
    return {
      kind: routes.filter(({ works }) => works === false).length * 2 >= routes.length ? 'unreachable' : 'someVoters',
      text: containerNote((words) => words.unreachableQuorum(service.name, config, failed.address)),
    };
  const address = (open ?? failed)?.address;
  return address === undefined
    ? null
    : { kind: 'undecided', text: containerNote((words) => words.undecidedQuorum(service.name, config, address)) };
}

/** Returns the configs that lead a server to its control plane, in the order in which Kafka prefers them. */
function quorumConfigsOf({ effective, image }: ListeningServer): readonly string[] {
  if (!('process.roles' in effective)) return ['zookeeper.connect'];
  const configs = ['controller.quorum.voters', 'controller.quorum.bootstrap.servers'];
  return rolesOf(effective).includes('controller') || isBefore(image.version, [3, 9]) ? configs : configs.toReversed();
}

function reachesZooKeeper({ service }: ListeningServer, item: string, { services }: Deployment): boolean | null {
  const address = parseAddress(item.includes(':') ? item : `${item}:${DEFAULT_CLIENT_PORT}`);
  const target = address === null ? 'outside' : resolveService(services, service, address.host);
  if (target === 'unknown' || target === 'loopback') return false;
  if (address === null || typeof target === 'string' || !isZooKeeper(target)) return null;
  return listensOn(target, address.port);
}

/** Returns whether an address, with or without a node id, leads to that controller. It is null if the file does not decide. */
export function reachesController(
  from: ListeningServer,
  item: string,
  { servers, services }: Deployment,
): boolean | null {
  const [, id, rest = ''] = /^(?:(\d+)@)?(.*)$/.exec(item) ?? [];
  // A controller connects to itself only for the broker in its process.
  if (Number(id) === nodeIdOf(from.effective) && !rolesOf(from.effective).includes('broker')) return true;
  const address = parseAddress(rest);
  const target = address === null ? 'outside' : resolveService(services, from.service, address.host);
  if (target === 'unknown') return false;
  const server = target === 'loopback' ? from : servers.find(({ service }) => service === target);
  if (server === undefined || server.listeners['listeners'] === undefined) return null;
  if (id !== undefined && (nodeIdOf(server.effective) ?? Number(id)) !== Number(id)) return false;
  const listener = controllerEndpoints(server, 'listeners').find(({ port }) => port === address?.port);
  const isKnown = controllerEndpoints(server, 'listeners').length > 0 || server.effective['process.roles'] === 'broker';
  if (listener === undefined) return isKnown ? false : null;
  if (isWildcard(listener.host)) return true;
  const bound =
    listener.host === server.ownAddress ? server.service : resolveService(services, server.service, listener.host);
  // A connection to 0.0.0.0 goes to the local host's own address in Java.
  return bound === 'outside' || isWildcard(address?.host ?? '') ? null : bound === target;
}
