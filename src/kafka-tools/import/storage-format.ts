import type { Server } from './compose-servers.ts';
import { votersOf } from './declared-cluster.ts';
import { BITNAMI_BOOTSTRAP_SERVER } from './image-listeners.ts';
import { knownQuorumsOf, OWN_COMMAND, type KnownQuorums, type QuorumWay } from './known-quorums.ts';
import { optionValues } from './read-service-commands.ts';
import { isComputed, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

/** How a container formats its storage, and so which quorum it takes part in. */
export interface StorageFormat {
  readonly way: QuorumWay;
  /** The rows of the table that may apply to it, with the newest last. */
  readonly known: readonly KnownQuorums[];
  /** False if it runs with KRaft, and nothing is known to format its storage. */
  readonly isFormatted: boolean;
  /** A `drawn` id is random, and an `assumed` one comes from a variable or a script that is taken to be the same everywhere. */
  readonly clusterId: { readonly id: string } | 'drawn' | 'assumed' | 'missing';
  readonly initialControllers: string | undefined;
}

export function storageFormatOf(server: StartingServer, container: Server): StorageFormat {
  const { service, image, source } = container;
  const { environment } = service;
  const command = formatCommandOf(container);
  // Bitnami's entry point chooses its options by this variable, even if a mounted file has the roles.
  const passesNoOptions = source === 'file' && !Object.keys(environment).some((one) => one.endsWith('PROCESS_ROLES'));
  const ofImage = knownQuorumsOf(image);
  const known = command !== undefined || source === 'command' || passesNoOptions ? [OWN_COMMAND] : ofImage;
  const takesVariables = image.family === 'bitnami' || image.family === 'other';
  const variable = (name: string): string | undefined => {
    if (known !== ofImage || !takesVariables) return undefined;
    return isComputed(container, name) ? UNSET : environment[name] || undefined;
  };
  const isVersion0 = variable('KAFKA_KRAFT_VERSION') === '0';
  const [initialControllers = isVersion0 ? undefined : variable('KAFKA_INITIAL_CONTROLLERS')] = optionValues(
    (command ?? []).map(longOption),
    'initial-controllers',
  );
  const wayOf = (): QuorumWay => {
    if (!usesKRaft(server)) return 'zookeeper';
    const options = (command ?? []).map(longOption);
    if ((server.configs['controller.quorum.voters'] ?? '') !== '') {
      if (initialControllers !== undefined || options.includes('--standalone')) return 'votersAndFlag';
      if (isVersion0) return 'votersOfVersion0';
      return votersOf(server.configs).length === 1 ? 'oneVoter' : 'voters';
    }
    if (initialControllers !== undefined) return 'initialControllers';
    if (options.includes('--no-initial-controllers')) return 'joining';
    const bootstrap = knownValue(server, 'controller.quorum.bootstrap.servers') ?? BITNAMI_BOOTSTRAP_SERVER;
    const acceptsBootstrap = image.family !== 'bitnami' || bootstrap === BITNAMI_BOOTSTRAP_SERVER;
    const isStandalone = known.at(-1)?.formatsStandalone === true && acceptsBootstrap && !isVersion0;
    return isStandalone || options.includes('--standalone') ? 'standalone' : 'bootstrapServers';
  };
  const isSkipped = /^(?:true|yes|1)$/i.test(environment['KAFKA_SKIP_KRAFT_STORAGE_INIT'] ?? '');
  return {
    way: wayOf(),
    known,
    isFormatted: !usesKRaft(server) || command !== undefined || (source !== 'command' && !isSkipped),
    clusterId: clusterIdOf(container, command, ofImage),
    initialControllers,
  };
}

/** Returns the options with which a service's own command formats the storage, also if it writes them into a script. */
function formatCommandOf({ service }: Server): readonly string[] | undefined {
  return service.commands
    .map((words) => words.flatMap((word) => word.trim().split(/\s+/)))
    .find((words) => words.includes('format') && words.some((word) => /kafka-storage(?:\.sh)?$/.test(word)));
}

function longOption(word: string): string {
  const names = {
    '-t': '--cluster-id',
    '-s': '--standalone',
    '-I': '--initial-controllers',
    '-N': '--no-initial-controllers',
  };
  return Object.entries(names).find(([short]) => short === word)?.[1] ?? word;
}

function clusterIdOf(
  container: Server,
  command: readonly string[] | undefined,
  known: readonly KnownQuorums[],
): StorageFormat['clusterId'] {
  const { environment, scriptText } = container.service;
  const computed = scriptText.includes('random-uuid') ? 'drawn' : 'assumed';
  const idOf = (text: string): StorageFormat['clusterId'] =>
    text.includes(UNSET) || text.includes('$') ? computed : { id: text };
  if (command !== undefined) return idOf(optionValues(command.map(longOption), 'cluster-id')[0] ?? UNSET);
  const variables = known.toReversed().flatMap(({ idVariables }) => idVariables);
  if (variables.some((name) => isComputed(container, name) || `${name}_FILE` in environment)) return computed;
  const [stated] = variables.flatMap((name) => environment[name] || []);
  if (stated !== undefined) return idOf(stated);
  const { withoutId = 'unknown' } = known.at(-1) ?? {};
  return typeof withoutId === 'string'
    ? ({ exits: 'missing', draws: 'drawn', unknown: 'assumed' } as const)[withoutId]
    : withoutId;
}
