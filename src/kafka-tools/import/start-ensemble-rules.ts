import type { LocalizedText } from '../../engine/kernel/language.ts';
import { isWildcard } from '../../engine/networks/route.ts';
import type { Service } from './compose-services.ts';
import { resolveService } from './container-names.ts';
import { containerNote } from './container-notes.ts';
import { sharedDirectoryProblems, volumePathOf } from './data-directories.ts';
import { itemsOf, zooKeeperAddressesIn, type DeclaredCluster } from './declared-cluster.ts';
import { hostProblems } from './start-host-rules.ts';
import { noCluster, startText, stops, unknown, unlessCustomized, type StartProblem } from './start-problems.ts';
import { hasPlaceholder, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';
import type { UsedZooKeepers } from './used-zookeepers.ts';
import { missingEnsembleConfig, type EnsembleMember, type ZooKeeperServer } from './zookeeper-images.ts';

/** Returns why the brokers' ZooKeeper servers do not, or may not, form one ensemble. */
export function ensembleProblems(
  servers: readonly StartingServer[],
  declared: DeclaredCluster,
): readonly StartProblem[] {
  const brokers = servers.filter((server) => !usesKRaft(server) && 'zookeeper.connect' in server.configs);
  if (brokers.length === 0) return [];
  if (declared.compose === undefined) return fileProblems(brokers, declared);
  const { zooKeepers, services } = declared.compose;
  const candidates = zooKeepers.servers.map(({ service }) => service);
  const problems = serviceProblems(brokers, zooKeepers, services);
  if (problems.length === 0) return hostProblems(brokers, candidates, services);
  if (zooKeepers.areAllUsed) return problems;
  return [
    unknown(
      candidates,
      startText((words) => words.unknownZooKeepers),
    ),
  ];
}

function serviceProblems(
  brokers: readonly StartingServer[],
  { servers: zooKeepers, unused }: UsedZooKeepers,
  services: readonly Service[],
): readonly StartProblem[] {
  const clientAddresses = brokers.flatMap((broker) => zooKeeperAddressesIn(knownValue(broker, 'zookeeper.connect')));
  const stopped = zooKeepers.flatMap((one) => {
    const reason = missingSetting(one) ?? (zooKeepers.length > 1 ? listProblem(one, clientAddresses) : null);
    if (reason === null) return [];
    return one.isPlain ? stops(one.service.name, reason) : unlessCustomized(stops(one.service.name, reason));
  });
  if (stopped.length > 0) return stopped;
  const directories = [...zooKeepers, ...unused].map(({ service, dataDirectory }) => ({
    name: service.name,
    directories: [(dataDirectory === undefined ? undefined : volumePathOf(service, dataDirectory)) ?? []].flat(),
  }));
  return [
    ...zooKeepers.flatMap((one) => memberProblem(one, zooKeepers, services) ?? []),
    ...sharedDirectoryProblems(directories).filter(({ servers }) =>
      zooKeepers.some(({ service }) => servers.includes(service.name)),
    ),
  ];
}

function missingSetting({ missingSettings, missingConfig }: ZooKeeperServer): LocalizedText | null {
  if (missingSettings.length > 0) return containerNote((words) => words.requiredVariable(missingSettings));
  return missingConfig === undefined ? null : startText((words) => words.missingConfig([missingConfig]));
}

function listProblem({ members }: ZooKeeperServer, clientAddresses: readonly string[]): LocalizedText | null {
  const plain = (members ?? []).filter(({ host }) => !hasPlaceholder(host));
  if (plain.some(({ ports }) => ports.length === 0)) return startText((words) => words.malformedEnsemble);
  const shared = plain
    .flatMap(({ host, ports }) => ports.map((port) => `${host}:${port}`))
    .find((address) => clientAddresses.includes(address));
  return shared === undefined ? null : startText((words) => words.clientPortInEnsemble(shared));
}

/** Compares each given zookeeper.properties with the number of servers that the brokers name. */
function fileProblems(
  brokers: readonly StartingServer[],
  { zooKeeperFiles }: DeclaredCluster,
): readonly StartProblem[] {
  const count = Math.max(...brokers.map((broker) => itemsOf(knownValue(broker, 'zookeeper.connect')).length));
  return zooKeeperFiles.flatMap(({ path: name, names }) => {
    const missing = missingEnsembleConfig(names);
    if (missing !== undefined)
      return stops(
        name,
        startText((words) => words.missingConfig([missing])),
      );
    const memberCount = names.filter((one) => /^server\.\d+$/.test(one)).length;
    if (count < 2 || memberCount >= count) return [];
    return memberCount < 2
      ? noCluster(
          [{ name }],
          startText((words) => words.noEnsemble(undefined)),
        )
      : unknown(
          [{ name }],
          startText((words) => words.otherMembers),
        );
  });
}

function memberProblem(
  server: ZooKeeperServer,
  all: readonly ZooKeeperServer[],
  services: readonly Service[],
): StartProblem | null {
  const { service, id, members, listVariable } = server;
  const isScaled = service.replicas > 1;
  if (all.length === 1 && !isScaled && (members?.length ?? 0) < 2) return null;
  if (members === null)
    return unknown(
      [service],
      startText((words) => words.unknownMembers),
    );
  if (members.length < 2)
    return noCluster(
      [service],
      startText((words) => words.noEnsemble(listVariable)),
    );
  if (id !== null && (isScaled || all.some((other) => other !== server && other.id === id)))
    return noCluster(
      [service],
      startText((words) => words.sameId(String(id))),
    );
  if (id !== null && !members.some((member) => member.id === id))
    return stops(
      service.name,
      startText((words) => words.notAMember),
    );
  if (members.length !== all.length || members.some(({ isObserver }) => isObserver))
    return unknown(
      [service],
      startText((words) => words.otherMembers),
    );
  const wrong = members.find((member) => !leadsToMember(server, member, { all, services }));
  return wrong === undefined
    ? null
    : noCluster(
        [service],
        startText((words) => words.wrongMember(wrong.id, wrong.host)),
      );
}

/** Returns false if a member's host is known to lead to another server than the one with its id, or to none. */
function leadsToMember(
  from: ZooKeeperServer,
  { id, host }: EnsembleMember,
  { all, services }: { readonly all: readonly ZooKeeperServer[]; readonly services: readonly Service[] },
): boolean {
  if (all.some(({ service }) => service.sharesNetwork)) return true;
  const target = resolveService(services, from.service, host);
  // A server binds its own entry, so the others cannot reach it on localhost.
  if (target === 'loopback') return isWildcard(host) && (from.id ?? id) === id;
  if (typeof target === 'string') return target !== 'unknown';
  const member = all.find(({ service }) => service === target);
  return member === undefined || (member.id ?? id) === id;
}
