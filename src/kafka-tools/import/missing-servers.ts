import { mustStateMode, type Server } from './compose-servers.ts';
import { NOTES } from './config-notes.ts';
import { nodeIdOf, rolesOf, votersOf } from './declared-cluster.ts';
import type { ImportNote } from './import-notes.ts';

/** Returns a note if the servers of a Compose cluster need others that its files do not define. */
export function missingServerNotes(
  servers: readonly Server[],
  { file, hasZooKeeper }: { readonly file: string; readonly hasZooKeeper: boolean },
): readonly ImportNote[] {
  const inKRaft = servers.filter(({ configs }) => 'process.roles' in configs);
  const inZooKeeper = servers.filter((one) => !inKRaft.includes(one) && 'zookeeper.connect' in one.configs);
  const ids = inKRaft.map(({ configs }) => nodeIdOf(configs));
  const hasRole = (role: string): boolean => servers.some(({ configs }) => rolesOf(configs).includes(role));
  const absent = [
    ...(ids.includes(null)
      ? []
      : inKRaft.flatMap(({ configs }) => votersOf(configs).filter((id) => !ids.includes(id)))),
    ...(hasZooKeeper || inZooKeeper.length === 0 ? [] : ['ZooKeeper']),
    ...(inKRaft.length > 0 && !hasRole('controller') ? ['controllers'] : []),
    ...(servers.length > 0 && !hasRole('broker') ? ['brokers'] : []),
  ];
  const count = servers.reduce((sum, { service }) => sum + service.replicas, 0);
  // An image that adds defaults of its own may run alone. Any other lacks a config, which the start check reports.
  const alone = servers.find((one) => !inKRaft.includes(one) && !inZooKeeper.includes(one) && !mustStateMode(one));
  return [
    ...(absent.length === 0 ? [] : [NOTES.missingNodes(file, absent)]),
    ...(alone !== undefined && count > 1 ? [NOTES.unknownServer(file, alone.service.name)] : []),
  ];
}
