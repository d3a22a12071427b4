import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { LISTENER_CONFIGS } from '../../engine/networks/listeners.ts';
import { mustStateMode, type Server } from './compose-servers.ts';
import { nodeIdOf, rolesOf, type DeclaredCluster, type DeclaredNode } from './declared-cluster.ts';
import { kindOfNote } from './import-notes.ts';
import { environmentConfigs, UNKNOWN_IMAGE } from './kafka-images.ts';
import type { KafkaVersion } from './kafka-version.ts';
import { isAddressText, withListeners, type ListeningServer } from './server-listeners.ts';
import { UNSET } from './variables.ts';

/** The tag `latest` is judged as this release, which is the newest that Highwater knows. */
const NEWEST_VERSION: KafkaVersion = [4, 4];

/** This replaces a listener config that is neither plain text nor left to a variable or a template. */
export const UNREADABLE = `${UNSET}?`;

/** A server as Kafka would see it at its start, in the same form for every kind of file. */
export interface StartingServer {
  /** Its service, pool or file. It is empty for configs that name no node. */
  readonly name: string;
  /** Its stated configs and its image's defaults. A value that the input does not decide contains `UNSET`. */
  readonly configs: ConfigTexts;
  /** The configs whose value has a comment or quotes when Kafka reads it. */
  readonly decoratedConfigs: readonly string[];
  /** Whether a config that it lacks is known to be missing. */
  readonly isComplete: boolean;
  readonly version: KafkaVersion | null;
  readonly container: ListeningServer | null;
  /** Whether it runs a script or an image whose effect is not known, so that no failure of it is certain. */
  readonly isCustomized: boolean;
}

/** Returns the servers whose static configs the input has. Tool output shows running servers, so it adds none. */
export function startingServersOf(declared: DeclaredCluster): readonly StartingServer[] {
  const { nodes, compose } = declared;
  // There is no verdict anyway if a part of a service's configs was not read.
  const services = (compose?.servers ?? []).filter(
    ({ service, notes }) => service.missingFiles.length === 0 && !notes.some((note) => kindOfNote(note) === 'unread'),
  );
  // Properties with a service's id only add to what is known about that service.
  const serviceIds = nodes.flatMap(({ id, isService }) => (isService === true ? (id ?? []) : []));
  return [
    ...services.flatMap((server) => Array<StartingServer>(server.service.replicas).fill(fromService(server))),
    ...nodes
      .filter(
        ({ id, origin, isService }) => origin !== undefined && isService !== true && !serviceIds.includes(id ?? -1),
      )
      .map((node) => fromNode(node, declared)),
  ];
}

/** Returns the configs that name no node, as one server. Strimzi's operator sets the listeners itself. */
export function sharedConfigsOf({ serverConfigs, mode, version }: DeclaredCluster): StartingServer {
  const stated = Object.entries(serverConfigs).filter(([name]) => mode === undefined || !isListenerConfig(name));
  const configs = withReadableListeners(Object.fromEntries(stated));
  return {
    name: '',
    configs,
    decoratedConfigs: [],
    isComplete: false,
    version: version ?? null,
    container: null,
    isCustomized: false,
  };
}

/** Returns whether the connection check follows every address of these servers, for which it can also suggest a fix. */
export function areLeftToNetworks(servers: readonly StartingServer[]): boolean {
  return servers.every(({ container }) => container !== null && container.undecided === undefined);
}

export function usesKRaft({ configs }: StartingServer): boolean {
  return (configs['process.roles'] ?? '') !== '';
}

export function hasRole({ configs }: StartingServer, role: 'broker' | 'controller'): boolean {
  return rolesOf(configs).includes(role);
}

/** Returns a config's value, unless it is missing, empty or not decided by the input. */
export function knownValue({ configs }: StartingServer, name: string): string | undefined {
  const value = configs[name]?.trim();
  return value === '' || value?.includes(UNSET) === true ? undefined : value;
}

/** Returns whether a value has an unset variable, or a template's placeholder such as `{{ host }}`, `<host>` or `%HOST%`. */
export function hasPlaceholder(value: string): boolean {
  return value.includes(UNSET) || /[{<$]|%\w+%/.test(value);
}

/** Returns whether a command or a script of a service sets a variable, whose value the input then does not decide. */
export function isComputed({ service }: Server, variable: string): boolean {
  return computedVariables(service).includes(variable);
}

function fromNode(node: DeclaredNode, declared: DeclaredCluster): StartingServer {
  const { origin = '', isListed, isWholeFile = false, decoratedConfigs = [] } = node;
  const shared = sharedConfigsOf(declared);
  const id = nodeIdOf(node.configs) ?? node.id;
  // Strimzi's nodes have roles in either mode.
  const { 'process.roles': _roles, ...withoutRoles } = node.configs;
  const own =
    isListed && declared.mode === 'zookeeper' ? { ...withoutRoles, 'zookeeper.connect': UNSET } : node.configs;
  return {
    ...shared,
    name: origin === '' && id !== null ? String(id) : origin,
    configs: { ...(isListed ? {} : shared.configs), ...withReadableListeners(own) },
    decoratedConfigs,
    isComplete: isWholeFile,
  };
}

function fromService(server: Server): StartingServer {
  const container = withListeners(server);
  const { service, image, source, effective, listeners, hasOwnStart } = container;
  const { family, version, release } = image;
  const variables = computedVariables(service).map((variable) => [variable, UNSET] as const);
  const computed = environmentConfigs(Object.fromEntries(variables), UNKNOWN_IMAGE).configs;
  const stated = Object.entries(effective).filter(([name]) => isListenerConfig(name));
  const unknownValues = stated.map(([name, value]) => [name, unknownValueFor(value)] as const);
  const followsKafka = release === 'latest' && family !== 'debezium' && family !== 'other';
  return {
    name: service.name,
    configs: { ...effective, ...Object.fromEntries(unknownValues), ...listeners, ...computed },
    decoratedConfigs: server.decoratedConfigs,
    isComplete: mustStateMode(server) || family === 'confluent-local',
    version: followsKafka ? NEWEST_VERSION : version,
    container,
    isCustomized: hasOwnStart || (source !== 'command' && (service.isBuilt || family === 'other')),
  };
}

/** Several images set a variable to the output of the command in the same variable with `_COMMAND`. */
function computedVariables({ scriptText, environment }: Server['service']): readonly string[] {
  return [
    ...Array.from(scriptText.matchAll(/\b([A-Z][A-Z\d_]{0,99})=/g), ([, variable = '']) => variable),
    ...Object.keys(environment).flatMap((variable) => /^(.+)_COMMAND$/.exec(variable)?.[1] ?? []),
  ];
}

/** Replaces each listener config that is not plain text, because messages quote these configs and it may hold a secret. */
function withReadableListeners(configs: ConfigTexts): ConfigTexts {
  const readable = (name: string, value: string): string => {
    if (!isListenerConfig(name)) return value;
    // Only its host is unknown in `PLAINTEXT://${HOST}:9092`. An empty host stands for the machine's own name.
    const withHosts = value.replaceAll(/(?<=:\/\/)[^:,]+(?=:)/g, (host) => (hasPlaceholder(host) ? '' : host));
    return isAddressText(withHosts) ? withHosts : unknownValueFor(value);
  };
  return Object.fromEntries(Object.entries(configs).map(([name, value]) => [name, readable(name, value)]));
}

function unknownValueFor(text: string): string {
  if (text.trim() === '') return '';
  // A backslash continues a line of the properties that an image writes.
  return hasPlaceholder(text) || text.includes('\\') ? UNSET : UNREADABLE;
}

function isListenerConfig(name: string): boolean {
  return LISTENER_CONFIGS.some((one) => one === name);
}
