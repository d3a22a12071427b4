import type { Service } from './compose-services.ts';
import { itemsOf } from './declared-cluster.ts';
import type { KafkaImage } from './kafka-images.ts';
import { noCluster, startText, type StartProblem } from './start-problems.ts';
import { knownValue, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

const KAFKA_LOG_DIR = '/tmp/kafka-logs';

/** The log directory of each image without `log.dirs`. It is null if it has the server's name or id in it, or is not known. */
const IMAGE_LOG_DIRS: Readonly<Record<KafkaImage['family'], string | null>> = {
  apache: KAFKA_LOG_DIR,
  confluent: '/var/lib/kafka/data',
  'confluent-local': '/tmp/kraft-combined-logs',
  bitnami: '/bitnami/kafka/data',
  wurstmeister: null,
  debezium: null,
  other: null,
};

/** Returns a server's log directories. Those of a container are its volumes' paths, and leave out what is not mounted. */
export function logDirsOf(server: StartingServer): readonly string[] {
  const { configs, container, isComplete } = server;
  // Debezium's entry point replaces any stated directory.
  if (container?.image.family === 'debezium' && container.source !== 'command') return [];
  const usesImage = container !== null && container.source === 'environment' && container.image.family !== 'other';
  const fallback = usesImage ? IMAGE_LOG_DIRS[container.image.family] : isComplete ? KAFKA_LOG_DIR : null;
  const stated = configs['log.dirs'] ?? configs['log.dir'] ?? fallback ?? '';
  const paths = [...itemsOf(stated), ...itemsOf(knownValue(server, 'metadata.log.dir'))];
  const known = paths.filter((path) => !/[{$]/.test(path) && !path.includes(UNSET)).map(normalized);
  // A relative path depends on the folder in which each server is started.
  if (container === null) return known.filter((path) => /^(?:[/\\]|[a-z]:)/i.test(path));
  return known.flatMap((path) => volumePathOf(container.service, path) ?? []);
}

/** Returns the volume or the host's folder behind a path of a container, followed by the rest of the path. */
export function volumePathOf({ mounts }: Service, path: string): string | undefined {
  const [mount] = mounts
    .filter(({ target }) => target !== '' && `${path}/`.startsWith(`${normalized(target)}/`))
    .toSorted((a, b) => b.target.length - a.target.length);
  if (mount === undefined || mount.source === '' || mount.source.includes(UNSET)) return undefined;
  return normalized(mount.source) + path.slice(normalized(mount.target).length);
}

/** Returns a problem for each group of servers that keep their data in the same directory. */
export function sharedDirectoryProblems(
  servers: readonly { readonly name: string; readonly directories: readonly string[] }[],
): readonly StartProblem[] {
  return [...new Set(servers.flatMap(({ directories }) => directories))].flatMap((directory) => {
    const users = servers.filter(({ directories }) => directories.includes(directory));
    return users.length < 2
      ? []
      : noCluster(
          users,
          startText((words) => words.sharedDirectory(directory)),
        );
  });
}

function normalized(path: string): string {
  return path.replaceAll(/\/+/g, '/').replace(/\/$/, '');
}
