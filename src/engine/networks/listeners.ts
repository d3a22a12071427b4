import type { ConfigTexts } from '../configs/config-def.ts';
import { parseEndpoint, type Endpoint } from '../kernel/address.ts';
import type { Release } from '../kernel/release.ts';

/** The configs of a broker that decide its listeners. */
export const LISTENER_CONFIGS = [
  'listeners',
  'advertised.listeners',
  'listener.security.protocol.map',
  'inter.broker.listener.name',
  'security.inter.broker.protocol',
  'controller.listener.names',
] as const;

const PROTOCOL_MAP = 'listener.security.protocol.map';
const EMPTY_NAME = 'The provided listener name is null or empty string';
const NONROUTABLE = 'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.';
export type SecurityProtocol = 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL';

const SECURE_PROTOCOLS = ['SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];
const PROTOCOLS = ['PLAINTEXT', ...SECURE_PROTOCOLS];

/** A broker's valid listener configs. `Simplified:` every listener speaks plaintext, whatever its security protocol. */
export interface Listeners {
  /** The configs as they were stated. */
  readonly configs: ConfigTexts;
  readonly bound: readonly (Endpoint & { readonly protocol: string; readonly isController: boolean })[];
  /** What the broker registers, which excludes the controller's listeners. */
  readonly advertised: readonly Endpoint[];
  readonly interBroker: string;
}

export interface ListeningServer {
  /** Kafka 3.9 runs with ZooKeeper, and 4.4 with KRaft. */
  readonly release: Release;
  /** Whether the broker's process is also a KRaft controller. */
  readonly isController: boolean;
  /** What a listener without a host advertises. */
  readonly hostname: string;
}

/** The security protocol of each listener name. */
type Protocols = ReadonlyMap<string, string>;

/** The items of the configs that are lists. */
interface Lists {
  readonly bound: readonly string[];
  readonly advertised: readonly string[];
  readonly controllers: readonly string[];
}

interface ParsedListeners {
  readonly bound: readonly Endpoint[];
  readonly advertised: readonly Endpoint[];
  /** Kafka compares these names as they are written, although it converts the listeners' names to upper case. */
  readonly controllers: readonly string[];
  readonly protocols: Protocols;
}

/**
 * Returns a broker's listeners, or Kafka's exception if it would not start with them (KafkaConfig.validateValues).
 * `Simplified:` with KRaft, `controller.listener.names` is CONTROLLER by default, where Kafka requires it.
 */
export function resolveListeners(configs: ConfigTexts, server: ListeningServer): Listeners | string {
  const parsed = parseListeners(configs, server.release);
  if (typeof parsed === 'string') return parsed;
  const { bound, controllers, protocols } = parsed;
  const advertised = parsed.advertised.filter(({ name }) => !controllers.includes(name));
  const interBroker = (
    configs['inter.broker.listener.name'] ??
    configs['security.inter.broker.protocol'] ??
    'PLAINTEXT'
  )
    .trim()
    .toUpperCase();
  const error =
    validateControllerListeners(parsed, server) ??
    requirement(
      advertised.length > 0,
      `There must be at least one broker advertised listener.${server.release === '3.9' ? '' : ' Perhaps all listeners appear in controller.listener.names?'}`,
    ) ??
    validateInterBrokerName(configs, interBroker, protocols) ??
    requirement(
      namesOf(advertised).includes(interBroker),
      `inter.broker.listener.name must be a listener name defined in advertised.listeners. The valid options based on currently configured listeners are ${namesOf(advertised).join()}`,
    ) ??
    requirement(
      advertised.every(({ name }) => namesOf(bound).includes(name)),
      `advertised.listeners listener names must be equal to or a subset of the ones defined in listeners. Found ${namesOf(advertised).join()}. The valid options based on the current configuration are ${namesOf(bound).join()}`,
    ) ??
    requirement(
      // A controller listener that `advertised.listeners` does not name may be bound to 0.0.0.0.
      ('advertised.listeners' in configs ? parsed.advertised : advertised).every(({ host }) => host !== '0.0.0.0'),
      NONROUTABLE,
    );
  return (
    error ?? {
      configs,
      bound: bound.map((one) => ({
        ...one,
        protocol: protocols.get(one.name) ?? '',
        isController: controllers.includes(one.name),
      })),
      advertised: advertised.map((one) => ({ ...one, host: one.host || server.hostname })),
      interBroker,
    }
  );
}

/** Returns Kafka 4.4's exception if a node that is only a controller would not start with its listeners, or null. */
export function dedicatedControllerError(configs: ConfigTexts): string | null {
  const parsed = parseListeners(configs, '4.4');
  if (typeof parsed === 'string') return parsed;
  const { bound, advertised, controllers, protocols } = parsed;
  const own = namesOf([...bound, ...advertised]).filter((name) => controllers.includes(name));
  const interBroker = configs['inter.broker.listener.name']?.trim().toUpperCase() ?? '';
  return (
    requirement(
      controllers.filter((name) => own.includes(name.toUpperCase())).length === bound.length,
      'The listeners config must only contain KRaft controller listeners from controller.listener.names when process.roles=controller',
    ) ??
    validateInterBrokerName(configs, interBroker, protocols) ??
    requirement(
      !controllers.includes(interBroker),
      'controller.listener.names must not contain an explicitly set inter.broker.listener.name configuration value when process.roles=controller',
    ) ??
    validateControllerListeners(parsed, { release: '4.4', isController: true, hostname: '' }) ??
    requirement(!('advertised.listeners' in configs) || advertised.every(({ host }) => host !== '0.0.0.0'), NONROUTABLE)
  );
}

/** Returns the items of a list config, or the message of Kafka 4.4's ConfigException (ConfigDef.ValidList). */
export function parseListConfig(name: string, text: string, release: Release): readonly string[] | string {
  const items = text.split(',').map((item) => item.trim());
  if (release === '3.9') return items.filter((item) => item !== '');
  if (text.trim() === '') return `Configuration '${name}' must not be empty. Valid values include: any non-empty value`;
  return items.includes('') ? `Configuration '${name}' values must not be empty.` : [...new Set(items)];
}

function parseLists(configs: ConfigTexts, release: Release): Lists | string {
  const parse = (name: string, absent: readonly string[]): readonly string[] | string => {
    const text = configs[name];
    return text === undefined ? absent : parseListConfig(name, text, release);
  };
  const controllers = parse('controller.listener.names', release === '3.9' ? [] : ['CONTROLLER']);
  if (typeof controllers === 'string') return controllers;
  const bound = parse('listeners', ['PLAINTEXT://:9092']);
  if (typeof bound === 'string') return bound;
  const advertised = parse('advertised.listeners', bound);
  return typeof advertised === 'string' ? advertised : { bound, advertised, controllers };
}

function parseListeners(configs: ConfigTexts, release: Release): ParsedListeners | string {
  const lists = parseLists(configs, release);
  if (typeof lists === 'string') return configException(lists);
  const protocol = configs['security.inter.broker.protocol']?.trim();
  if (protocol !== undefined && !PROTOCOLS.includes(protocol))
    return configException(
      `Invalid value ${protocol} for configuration security.inter.broker.protocol: String must be one of: ${PROTOCOLS.join(', ')}`,
    );
  const map = configs[PROTOCOL_MAP];
  const protocols = map === undefined ? defaultProtocols(lists, release) : parseProtocols(map, release);
  if (typeof protocols === 'string') return protocols;
  const bound = parseEndpoints(lists.bound, { protocols, release, isBound: true });
  if (typeof bound === 'string') return bound;
  const advertised = parseEndpoints(lists.advertised, { protocols, release, isBound: false });
  return typeof advertised === 'string' ? advertised : { bound, advertised, controllers: lists.controllers, protocols };
}

/** Returns the default map. It includes the controller listeners unless a listener is named after a secure protocol. */
function defaultProtocols({ bound, controllers }: Lists, release: Release): Protocols | string {
  const protocols = new Map(PROTOCOLS.map((name) => [name, name]));
  if (release === '3.9' || controllers.some((name) => SECURE_PROTOCOLS.includes(name))) return protocols;
  for (const item of bound) {
    if (!item.includes(':'))
      return `org.apache.kafka.common.KafkaException: Unable to parse a listener name from ${item}`;
    if (SECURE_PROTOCOLS.includes(item.slice(0, item.indexOf(':')).toUpperCase())) return protocols;
  }
  for (const name of controllers) protocols.set(name, 'PLAINTEXT');
  return protocols;
}

/** Parses `listener.security.protocol.map` (Csv.parseCsvMap). */
function parseProtocols(text: string, release: Release): Protocols | string {
  const items = text.split(',').map((item) => item.trim());
  while (items.at(-1) === '') items.pop();
  if (items.some((item) => !item.includes(':')))
    return illegal(`Error parsing configuration property '${PROTOCOL_MAP}'`);
  const stated = new Map(
    items.map((item) => [item.slice(0, item.lastIndexOf(':')).trim(), item.slice(item.lastIndexOf(':') + 1).trim()]),
  );
  const protocols = new Map<string, string>();
  for (const [key, protocol] of stated) {
    const name = key.toUpperCase();
    if (name === '') return configException(EMPTY_NAME);
    if (!PROTOCOLS.includes(protocol.toUpperCase()))
      return configException(`Invalid security protocol \`${protocol}\` defined in ${PROTOCOL_MAP}`);
    if (release !== '3.9' && protocols.has(name))
      return `java.lang.IllegalStateException: Duplicate key ListenerName(${name})`;
    protocols.set(name, protocol.toUpperCase());
  }
  return protocols;
}

/** Parses listeners (listenerListToEndPoints). Advertised ones may share a port, and no port's range is checked yet. */
function parseEndpoints(
  items: readonly string[],
  {
    protocols,
    release,
    isBound,
  }: { readonly protocols: Protocols; readonly release: Release; readonly isBound: boolean },
): readonly Endpoint[] | string {
  const text = release === '3.9' ? items.join() : `[${items.join(', ')}]`;
  const failed = (cause: string): string => illegal(`Error creating broker listeners from '${text}': ${cause}`);
  const endpoints: Endpoint[] = [];
  for (const item of items) {
    const endpoint = parseEndpoint(item);
    if (endpoint === null) return failed(`Unable to parse ${item} to a broker endpoint`);
    if (endpoint.name === '') return failed(EMPTY_NAME);
    if ((endpoint.port | 0) !== endpoint.port) return failed(`For input string: "${endpoint.port}"`);
    if (!protocols.has(endpoint.name)) return failed(`No security protocol defined for listener ${endpoint.name}`);
    endpoints.push(endpoint);
  }
  const error =
    new Set(namesOf(endpoints)).size < endpoints.length
      ? `Each listener must have a different name, listeners: ${text}`
      : isBound
        ? validatePorts(endpoints, text)
        : null;
  if (error === null) return endpoints;
  return release === '3.9' ? illegal(error) : failed(error);
}

/** Two listeners can share a port only if one has an IPv4 address and the other an IPv6 address (KIP-797). */
function validatePorts(endpoints: readonly Endpoint[], text: string): string | null {
  for (const { port } of endpoints) {
    const hosts = endpoints.filter((one) => one.port === port).map(({ host }) => host);
    if (port === 0 || hosts.length === 1) continue;
    const v4 = hosts.filter((host) => /^\d+(?:\.\d+){3}$/.test(host)).length;
    const v6 = hosts.filter((host) => host.includes(':')).length;
    if (hosts.length - v4 - v6 > 1) return `Each listener must have a different port, listeners: ${text}`;
    if (v4 + v6 !== 2)
      return `Each listener must have a different port unless exactly one listener has an IPv4 address and the other IPv6 address, listeners: ${text}, port: ${port}`;
    if (v4 !== 1 || hosts.length > 2)
      return `If you have two listeners on the same port then one needs to be IPv4 and the other IPv6, listeners: ${text}, port: ${port}`;
  }
  return null;
}

function validateControllerListeners(
  { bound, advertised, controllers, protocols }: ParsedListeners,
  { release, isController }: ListeningServer,
): string | null {
  if (release === '3.9')
    return requirement(
      controllers.length === 0,
      `controller.listener.names must be empty when not running in KRaft mode: [${controllers.join(', ')}]`,
    );
  const isBound = (name: string): boolean => namesOf(bound).includes(name);
  const appearing = "appearing in the 'listeners' configuration when running";
  if (isController)
    return (
      requirement(
        namesOf([...bound, ...advertised]).some((name) => controllers.includes(name)),
        `controller.listener.names must contain at least one value ${appearing} the KRaft controller role`,
      ) ??
      requirement(
        controllers.every(isBound),
        `controller.listener.names must only contain values ${appearing} the KRaft controller role`,
      )
    );
  const unmapped = controllers.find((name) => !protocols.has(name.toUpperCase()));
  return (
    requirement(
      !controllers.some(isBound),
      `controller.listener.names must not contain a value ${appearing} KRaft with just the broker role`,
    ) ??
    (unmapped === undefined
      ? null
      : configException(
          `Controller listener with name ${unmapped.toUpperCase()} defined in controller.listener.names not found in ${PROTOCOL_MAP}`,
        ))
  );
}

function validateInterBrokerName(configs: ConfigTexts, name: string, protocols: Protocols): string | null {
  if (!('inter.broker.listener.name' in configs)) return null;
  if ('security.inter.broker.protocol' in configs)
    return configException('Only one of inter.broker.listener.name and security.inter.broker.protocol should be set.');
  if (name === '') return configException(EMPTY_NAME);
  return protocols.has(name)
    ? null
    : configException(`Listener with name ${name} defined in inter.broker.listener.name not found in ${PROTOCOL_MAP}.`);
}

function namesOf(endpoints: readonly Endpoint[]): readonly string[] {
  return endpoints.map(({ name }) => name);
}

/** Returns the exception of Scala's `require` without its prefix, or null if the condition holds. */
function requirement(holds: boolean, message: string): string | null {
  return holds ? null : illegal(message);
}

function illegal(message: string): string {
  return `java.lang.IllegalArgumentException: ${message}`;
}

function configException(message: string): string {
  return `org.apache.kafka.common.config.ConfigException: ${message}`;
}
