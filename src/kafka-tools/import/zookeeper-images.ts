import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { splitSetting, type Service } from './compose-services.ts';
import { propertiesOf, type GivenFiles } from './given-files.ts';
import { isBefore, parseVersion } from './kafka-version.ts';
import { UNSET } from './variables.ts';

/** An item of a ZooKeeper server's list of the ensemble. */
export interface EnsembleMember {
  readonly id: number;
  readonly host: string;
  /** The ports for followers and for elections. There are none if the item is malformed. */
  readonly ports: readonly number[];
  readonly isObserver: boolean;
}

/** A service that runs ZooKeeper, as its image reads it. */
export interface ZooKeeperServer {
  readonly service: Service;
  /** It is null if a file or a variable that was not given decides it. */
  readonly id: number | null;
  /** With fewer than two members it runs alone. The list is null if the input does not decide it. */
  readonly members: readonly EnsembleMember[] | null;
  /** The variable from which its image reads the members. */
  readonly listVariable: string | undefined;
  /** Its image exits, or opens no port for clients, unless one of these is set. It is empty if nothing is missing. */
  readonly missingSettings: readonly string[];
  /** The config that an ensemble needs, and that its mounted file lacks. */
  readonly missingConfig: string | undefined;
  /** Whether it runs only its image's entry point. */
  readonly isPlain: boolean;
  readonly dataDirectory: string | undefined;
}

/** How an image forms an ensemble. */
interface ZooKeeperImage {
  readonly pattern: RegExp;
  readonly idVariable: string;
  readonly listVariable: string;
  /** Returns the values of the settings `server.N`, by id. */
  readonly serversOf: (list: string) => readonly (readonly [number, string])[];
  readonly missingSettings: (service: Service) => readonly string[];
  readonly dataDirectory: string;
}

export const DEFAULT_CLIENT_PORT = '2181';
const MAX_SERVERS = 100;

/** The ways of forming an ensemble that are known to work. docs/check/servers.md has this table too. */
const IMAGES: readonly ZooKeeperImage[] = [
  {
    pattern: /^(?:docker\.io\/)?(?:library\/)?zookeeper(?:[:@]|$)/,
    idVariable: 'ZOO_MY_ID',
    listVariable: 'ZOO_SERVERS',
    serversOf: (list) => numberedServers(list.split(/\s+/)),
    missingSettings: ({ image, environment: { ZOO_SERVERS: list = '', ZOO_CFG_EXTRA: extra = '' } }) => {
      const writesPort = isBefore(parseVersion(image.replace(/.*:/, '')), [3, 5]);
      const hasPort = list === '' || /[;\uFDD0]/.test(list) || /clientPort=|\uFDD0/i.test(extra);
      return writesPort || hasPort ? [] : ['ZOO_SERVERS (;2181)', 'ZOO_CFG_EXTRA (clientPort=2181)'];
    },
    dataDirectory: '/data',
  },
  {
    pattern: /(?:^|\/)cp-zookeeper(?:[:@]|$)/,
    idVariable: 'ZOOKEEPER_SERVER_ID',
    listVariable: 'ZOOKEEPER_SERVERS',
    serversOf: (list) => list.split(';').map((server, i) => [i + 1, server]),
    missingSettings: ({ environment }) => [
      ...unlessSet(environment, ['ZOOKEEPER_CLIENT_PORT', 'ZOOKEEPER_SECURE_CLIENT_PORT']),
      ...('ZOOKEEPER_SERVERS' in environment ? unlessSet(environment, ['ZOOKEEPER_SERVER_ID']) : []),
    ],
    dataDirectory: '/var/lib/zookeeper/data',
  },
  {
    pattern: /(?:^|\/)bitnami\w*\/zookeeper(?:[:@]|$)/,
    idVariable: 'ZOO_SERVER_ID',
    listVariable: 'ZOO_SERVERS',
    serversOf: (list) => list.split(/[,;\s]+/).map((server, i) => [Number(server.split('::')[1] ?? i + 1), server]),
    missingSettings: ({ environment }) => unlessSet(environment, ['ALLOW_ANONYMOUS_LOGIN', 'ZOO_ENABLE_AUTH']),
    dataDirectory: '/bitnami/zookeeper/data',
  },
  {
    pattern: /(?:^|\/)debezium\/zookeeper(?:[:@]|$)/,
    idVariable: 'SERVER_ID',
    listVariable: 'SERVER_COUNT',
    serversOf: (count) =>
      Array.from({ length: Math.min(MAX_SERVERS, Number(count)) }, (_, i) => [i + 1, `zookeeper-${i + 1}:2888:3888`]),
    missingSettings: () => [],
    dataDirectory: '/zookeeper/data',
  },
];

/** Reads a ZooKeeper service. An image that is not known is assumed to be a copy of the one whose variables it has. */
export function zooKeeperServerOf(service: Service, files: GivenFiles): ZooKeeperServer {
  const { image: name, environment, commands, isBuilt, missingFiles } = service;
  const own = IMAGES.find(({ pattern }) => pattern.test(name));
  // wurstmeister's image reads no variable at all.
  const runsAlone = /(?:^|\/)wurstmeister\/zookeeper/.test(name);
  const image =
    own ?? IMAGES.find((one) => !runsAlone && one.idVariable in environment && one.listVariable in environment);
  const isPlain = commands.length === 0 && !isBuilt && missingFiles.length === 0;
  const file = mountedConfig(service, files);
  const list = image === undefined ? '' : (environment[image.listVariable] ?? '').trim();
  const written = numberedServers([...commands.flat(), ...(environment['ZOO_CFG_EXTRA'] ?? '').split(/\s+/)]);
  const listed =
    file === undefined
      ? [...(list === '' ? [] : (image?.serversOf(list) ?? [])), ...written]
      : numberedServers(file ?? []);
  const servers = listed.filter(([, server]) => server !== '');
  const hasOtherSource =
    file === undefined && !(isPlain && (own !== undefined || runsAlone || !hasServerList(environment)));
  const isUndecided = file === null || list.includes(UNSET) || (servers.length === 0 && hasOtherSource);
  const id =
    image === undefined
      ? undefined
      : (environment[image.idVariable] ?? (isPlain && !mountsId(service) ? '1' : undefined));
  return {
    service,
    id: /^\d+$/.test(id ?? '') ? Number(id) : null,
    members: isUndecided
      ? null
      : servers.map(([memberId, server]) => ({
          id: memberId,
          host: server.trim().replace(/:\d+:.*/, ''),
          ports: /^[^\s=,;]+?:(\d+):(\d+)(?:$|[:;|])/.exec(server.trim())?.slice(1).map(Number) ?? [],
          isObserver: server.includes(':observer'),
        })),
    listVariable: own?.listVariable,
    missingSettings: isPlain && file === undefined ? (own?.missingSettings(service) ?? []) : [],
    missingConfig: missingEnsembleConfig((file ?? []).map((line) => splitSetting(line)[0])),
    isPlain,
    dataDirectory: file === undefined ? (environment['ZOO_DATA_DIR'] ?? own?.dataDirectory) : undefined,
  };
}

/** Returns the client port in the variable that a service's image reads, or else the default. */
export function clientPortOf({ image, environment }: Service): string {
  if (image.includes('cp-zookeeper')) return environment['ZOOKEEPER_CLIENT_PORT'] ?? DEFAULT_CLIENT_PORT;
  return (image.includes('bitnami') ? environment['ZOO_PORT_NUMBER'] : undefined) ?? DEFAULT_CLIENT_PORT;
}

/** Returns whether a ZooKeeper service takes clients on a port of its container. It is null if the file does not decide. */
export function listensOn(service: Service, port: number): boolean | null {
  const { environment, commands, mounts } = service;
  if (String(port) === clientPortOf(service)) return true;
  const settings = Object.values(environment).join(' ');
  if (settings.includes(`;${port}`) || environment['ZOOKEEPER_SECURE_CLIENT_PORT'] === String(port)) return true;
  const mayListen =
    commands.length > 0 ||
    service.isBuilt ||
    service.missingFiles.length > 0 ||
    mounts.some((mount) => /conf|\.cfg$|\.properties$/.test(mount.target)) ||
    Object.keys(environment).some((variable) => variable.includes('TLS')) ||
    [UNSET, String(port)].some((text) => settings.includes(text));
  return mayListen ? null : false;
}

/** Returns the config that a whole file of an ensemble's server lacks, given its names (QuorumPeerConfig.checkValidity). */
export function missingEnsembleConfig(names: readonly string[]): string | undefined {
  const isOfEnsemble = names.includes('dataDir') && names.filter((name) => /^server\.\d+$/.test(name)).length > 1;
  return isOfEnsemble ? ['initLimit', 'syncLimit'].find((name) => !names.includes(name)) : undefined;
}

/** Returns the lines of a service's mounted config. It is undefined if there is none, and null if it was not given. */
function mountedConfig({ mounts }: Service, files: GivenFiles): readonly string[] | null | undefined {
  const [path] = mounts.flatMap(({ source, target }) => {
    if (/(?:\.cfg|zoo\w*\.properties)$/.test(target)) return source;
    return /\/conf\/?$/.test(target) && /[./]/.test(source) ? `${source}/zoo.cfg` : [];
  });
  if (path === undefined) return undefined;
  const file = files.find(path);
  return file === undefined ? null : Object.entries(propertiesOf(file)).map((entry) => entry.join('='));
}

function numberedServers(settings: readonly string[]): readonly (readonly [number, string])[] {
  return settings
    .map(splitSetting)
    .flatMap(([name, value]) => (/^server\.\d+$/.test(name) ? [[Number(name.slice(7)), value] as const] : []));
}

function hasServerList(environment: ConfigTexts): boolean {
  return Object.keys(environment).some((variable) => /SERVERS|SERVER_\d/.test(variable));
}

function mountsId({ mounts }: Service): boolean {
  return mounts.some(({ target }) => target.endsWith('/myid'));
}

function unlessSet(environment: ConfigTexts, variables: readonly string[]): readonly string[] {
  return variables.some((variable) => !/^(?:no|false|)$/i.test(environment[variable] ?? '')) ? [] : variables;
}
