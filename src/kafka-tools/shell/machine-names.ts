import type { NodeNames } from '../../engine/world/scenario.ts';
import type { MachineView } from '../../projection/machines-view.ts';
import type { View } from '../../projection/view.ts';
import type { ShellHost } from './host.ts';

type Cluster = Pick<View, 'run' | 'brokers' | 'quorum' | 'producers' | 'consumers' | 'externals'>;

/** Returns the names that the terminal offers for all machines. An imported node has the name from its file. */
export function machineNamesOf(view: Cluster): readonly string[] {
  return [...new Set(hostsOf(view).map((host) => displayNameOf(view, host)))];
}

/** Returns the names that the terminal offers for the brokers, controllers and ZooKeeper servers. */
export function nodeNamesOf(view: Cluster): readonly string[] {
  return [...new Set([...view.brokers, ...view.quorum.servers].map(({ host }) => displayNameOf(view, host)))];
}

/** Returns a node's imported name, with its number if its Compose service has replicas, or else its host name. */
export function displayNameOf(view: Cluster, host: string): string {
  const [name] = namedNodes(view).find(({ machine }) => machine === host)?.names ?? [];
  if (name === undefined) return host;
  const replicas = serviceNodes(view, name);
  return replicas.length === 1 ? name : `${name}-${replicas.indexOf(host) + 1}`;
}

/** Returns the machines that a word of a fault command names: an imported name, a host, a `client.id` or a node id. */
export function findMachines(view: Cluster, word: string): readonly string[] {
  const imported = findImported(view, word);
  if (imported.length > 0) return imported;
  // In an imported cluster, the number in a name such as `broker-1` need not be a node id.
  const numbered = hasImportedNames(view) && !/^\d+$/.test(word) ? null : findById(view, word);
  const host = hostsOf(view).includes(word)
    ? word
    : (numbered ?? view.externals.find(({ name }) => name === word)?.host);
  return host === undefined ? [] : [host];
}

/**
 * Returns the machines that a container, service, pod or host name refers to. Only a service with replicas has several.
 * A host name may have a domain or lack it.
 */
export function findContainers(view: Cluster, name: string): readonly string[] {
  const exact = findMachines(view, name);
  if (exact.length > 0) return exact;
  const short = withoutDomain(name);
  if (!hasImportedNames(view)) return [findByNumber(view, name) ?? findByNumber(view, short) ?? []].flat();
  const hosts = namedNodes(view).filter(({ names }) =>
    names.some((one) => one === short || withoutDomain(one) === name),
  );
  return hosts.length === 1 ? hosts.map(({ machine }) => machine) : [];
}

function withoutDomain(name: string): string {
  return name.replace(/\.[a-z].*$/i, '');
}

/** Returns the first machine that a container name refers to, as `docker compose exec` does, or null. */
export function findContainer(view: Cluster, name: string): string | null {
  return findContainers(view, name)[0] ?? null;
}

/**
 * Returns the machine of a node or a client. `billing` selects `billing-1`. On call, a trailing number selects no node, so that
 * a client that was removed is not taken for a broker.
 */
export function findContainerOrClient(host: ShellHost, name: string): MachineView | undefined {
  const view = host.view();
  const found = (host.isOnCall === true ? findMachines : findContainers)(view, name);
  const clients = [...view.producers, ...view.consumers].map((client) => client.host);
  const hosts = found.length > 0 ? found : clients.filter((client) => serviceOf(client) === name);
  return view.machines.find((machine) => hosts.includes(machine.host));
}

/** Returns the machines of some nodes or clients, in their order and each once. */
export function machinesAt({ machines }: View, rows: readonly { readonly host: string }[]): readonly MachineView[] {
  const hosts = new Set(rows.map(({ host }) => host));
  return [...hosts].flatMap((host) => machines.find((machine) => machine.host === host) ?? []);
}

/** Returns a client's name without the number of its instance. */
export function serviceOf(name: string): string {
  return name.replace(/-\d+$/, '');
}

export function hasImportedNames(view: Cluster): boolean {
  return namedNodes(view).length > 0;
}

/**
 * Returns the nodes with an imported name. A service name wins over a container or host name. Compose calls a service's
 * containers `project-service-1`, `project-service-2` and so on.
 */
export function findImported(view: Cluster, name: string): readonly string[] {
  const nodes = namedNodes(view);
  const service = serviceNodes(view, name);
  if (service.length > 0) return service;
  const aliased = nodes.filter(({ names }) => names.includes(name));
  if (aliased.length > 0) return aliased.length === 1 ? aliased.map(({ machine }) => machine) : [];
  const [, stem = '', number] = /^(.+)[-_](\d+)$/.exec(name) ?? [];
  const [longest = ''] = nodes
    .map(({ names: [first = ''] }) => first)
    .filter((one) => stem === one || stem.endsWith(`-${one}`) || stem.endsWith(`_${one}`))
    .sort((a, b) => b.length - a.length);
  return [serviceNodes(view, longest)[Number(number) - 1] ?? []].flat();
}

/** Returns the node whose number ends a name, or null. Compose adds a `-1`, as in `lab-kafka2-1`. */
export function findByNumber(view: Cluster, name: string): string | null {
  const id = (/(?:kafka|broker|controller|zookeeper)[-_]?(\d+)[-_]1$/.exec(name) ?? /(\d+)$/.exec(name))?.[1];
  const role = /(controller|zookeeper|zoo|zk)[-_\d]*$/.exec(name)?.[1];
  const { servers } = view.quorum;
  if (role !== undefined && (role === 'controller') !== (view.run.mode === 'kraft')) return null;
  if (id !== undefined)
    return role === undefined
      ? findById(view, String(Number(id)))
      : ((servers.find(({ serverId }) => serverId === Number(id)) ?? servers[Number(id) - 1])?.host ?? null);
  const [only, another] = role !== undefined ? servers : /(kafka|broker)$/.test(name) ? view.brokers : [];
  return another === undefined ? (only?.host ?? null) : null;
}

/** Returns the node that `2`, `kafka-2` or `controller101` refers to, or null. */
function findById(view: Cluster, word: string): string | null {
  const [, role, id] = /^(?:(broker|kafka|controller)[-_]?)?(\d+)$/.exec(word) ?? [];
  const broker = view.brokers.find(({ brokerId }) => String(brokerId) === id);
  const controller =
    view.run.mode === 'kraft' ? view.quorum.servers.find(({ serverId }) => String(serverId) === id) : undefined;
  return (role === 'controller' ? controller : role === 'broker' ? broker : (broker ?? controller))?.host ?? null;
}

/** Returns the imported names of the machines that exist. A change of mode replaces the control plane's machines. */
function namedNodes(view: Cluster): readonly NodeNames[] {
  const hosts = hostsOf(view);
  return (view.run.nodeNames ?? []).filter(({ machine, names }) => names.length > 0 && hosts.includes(machine));
}

function serviceNodes(view: Cluster, service: string): readonly string[] {
  return namedNodes(view).flatMap(({ machine, names }) => (names[0] === service ? [machine] : []));
}

function hostsOf({ brokers, quorum, producers, consumers, externals }: Cluster): readonly string[] {
  return [...brokers, ...quorum.servers, ...producers, ...consumers, ...externals].map(({ host }) => host);
}
