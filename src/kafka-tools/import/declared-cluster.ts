import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import type { ClusterMode, ClusterSpec } from '../../engine/world/scenario.ts';
import type { ComposeCluster } from './compose-servers.ts';
import type { ImportNote } from './import-notes.ts';
import type { ClientRole } from './application-settings.ts';
import type { KafkaVersion } from './kafka-version.ts';
import { UNSET } from './variables.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';

/**
 * What the input states about nodes, configs and clients. Each reader adds to it. Its configs are unchecked and may
 * hold secrets, so they reach a scenario only through `importedConfigs`.
 */
export interface DeclaredCluster {
  mode?: ClusterMode;
  version?: KafkaVersion;
  /** False if the brokers are in zones that Kafka does not know about. */
  isRackAware?: false;
  /** Whether this is Highwater's own export, to which no topics or clients are added. */
  isExport?: boolean;
  /** Whether the input has a file that sets up servers or topics. Such a file cannot show the groups. */
  hasConfigFiles?: boolean;
  compose?: ComposeCluster;
  /** The names of Strimzi's route and ingress listeners that have no TLS. */
  plainRoutes?: readonly string[];
  readonly nodes: DeclaredNode[];
  voters?: readonly number[];
  /** Whether the input lists the quorum's observers, which include every running broker that is not a voter. */
  hasObservers?: true;
  isDynamicQuorum?: boolean;
  readonly zookeepers: { readonly rack?: string; readonly names?: readonly string[] }[];
  /** The ZooKeeper configs that no service mounts, each with the names of its settings. */
  readonly zooKeeperFiles: { readonly path: string; readonly names: readonly string[] }[];
  /** The dynamic configs of all brokers, which override their static ones. */
  readonly clusterConfigs: Record<string, string>;
  /** The static configs that name no node, and so apply to all servers. */
  readonly serverConfigs: Record<string, string>;
  readonly applications: DeclaredApplication[];
  readonly topics: DeclaredTopic[];
  /** The clients that services run with Kafka's tools. */
  readonly producers: ClusterSpec['producers'][number][];
  readonly consumers: ClusterSpec['consumers'][number][];
  readonly notes: ImportNote[];
}

export type SettingOwner = 'broker' | 'producer' | 'consumer';

export interface DeclaredApplication {
  /** The prefix of its clients' names. It is empty if the input gives the application no name. */
  readonly name: string;
  readonly clients: readonly DeclaredClient[];
}

export interface DeclaredClient {
  readonly role: ClientRole;
  /** It is empty if only the application's code knows its topics. */
  readonly topics: readonly string[];
  readonly configs: ConfigTexts;
}

export interface DeclaredNode {
  /** Null if the id is generated or computed when the node starts. */
  readonly id: number | null;
  /** Whether it comes from a list of all brokers, such as a Compose file. */
  readonly isListed: boolean;
  /** The service, pool or file that holds all its static configs. A node from a tool's output has none. */
  readonly origin?: string;
  readonly isService?: true;
  /** Whether `configs` are a whole server.properties, so that any config which they lack is missing. */
  readonly isWholeFile?: boolean;
  /** Its properties, which include its roles and rack. */
  readonly configs: ConfigTexts;
  /** The configs that have a comment or quotes in its properties file, which `configs` lack. */
  readonly decoratedConfigs?: readonly string[];
  /** The values that its image gives to configs which it does not state. */
  readonly imageDefaults?: ConfigTexts;
  readonly dynamicConfigs?: ConfigTexts;
  /** The name of its service or pod, followed by its other names. */
  readonly names?: readonly string[];
}

export interface DeclaredTopic {
  readonly topic: string;
  readonly configs: ConfigTexts;
  readonly partitionCount?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly assignment?: readonly (readonly number[])[] | undefined;
}

export function emptyDeclaration(): DeclaredCluster {
  return {
    nodes: [],
    zookeepers: [],
    zooKeeperFiles: [],
    clusterConfigs: {},
    serverConfigs: {},
    applications: [],
    topics: [],
    producers: [],
    consumers: [],
    notes: [],
  };
}

export function declaresAnything(declared: DeclaredCluster): boolean {
  const { nodes, voters = [], topics, clusterConfigs, serverConfigs, applications } = declared;
  return [nodes, voters, topics, clusterConfigs, serverConfigs, applications].some(
    (part) => Object.keys(part).length > 0,
  );
}

/** Returns the applications' clients of one role, each with the start of its machines' names. */
export function applicationClients(
  declared: DeclaredCluster,
  role: DeclaredClient['role'],
): readonly (DeclaredClient & { readonly prefix: string })[] {
  return declared.applications.flatMap(({ name, clients }) =>
    clients
      .filter((client) => client.role === role)
      .map((client) => ({ ...client, prefix: name === '' ? role : `${name}-${role}` })),
  );
}

/** Returns whether the input has a node's static configs. A list of brokers states only their racks. */
export function statesConfigs({ configs, origin }: DeclaredNode): boolean {
  return origin !== undefined || Object.keys(configs).some((name) => name !== 'broker.rack');
}

export function rolesOf(configs: ConfigTexts): readonly string[] {
  const roles = itemsOf(configs['process.roles']).filter((role) => !role.includes(UNSET));
  return roles.length === 0 ? ['broker'] : roles;
}

export function votersOf(configs: ConfigTexts): readonly number[] {
  return itemsOf(configs['controller.quorum.voters']).flatMap((voter) => /^\d+(?=@)/.exec(voter)?.map(Number) ?? []);
}

/** Returns the topics in a list, without patterns and other texts that only the application can resolve. */
export function topicNamesOf(text: string | undefined): readonly string[] {
  return itemsOf(text).filter(
    (topic) => topic.length <= LIMITS.nameChars && !topic.includes(UNSET) && !/[*+?#{}$|()[\]\\^]/.test(topic),
  );
}

export function nodeIdOf(configs: ConfigTexts): number | null {
  const id = [configs['node.id'], configs['broker.id']].find((text = '') => /^\d{1,10}$/.test(text.trim()));
  return id === undefined ? null : Number(id);
}

/** Splits a comma-separated config value. */
export function itemsOf(text = ''): string[] {
  return text
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/** Returns a `rack` field, or nothing if the text names no rack. */
export function rackField(text = ''): { readonly rack?: string } {
  return text === '' ? {} : { rack: text.slice(-60) };
}

/** Returns the addresses in a value of `zookeeper.connect`, without its chroot. */
export function zooKeeperAddressesIn(connect: string | undefined): readonly string[] {
  return itemsOf(connect?.replace(/\/.*/, ''));
}
