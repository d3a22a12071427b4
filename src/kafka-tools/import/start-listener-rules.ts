import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { formatEndpoint, type Endpoint } from '../../engine/kernel/address.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import { dedicatedControllerError, LISTENER_CONFIGS, resolveListeners } from '../../engine/networks/listeners.ts';
import { containerNote } from './container-notes.ts';
import { itemsOf } from './declared-cluster.ts';
import { isBefore, type KafkaVersion } from './kafka-version.ts';
import { endpointsOf } from './server-listeners.ts';
import { kafkaError, startText, stops, unknown, unlessCustomized, type StartProblem } from './start-problems.ts';
import { hasRole, isComputed, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

const LIST_CONFIGS = ['listeners', 'advertised.listeners', 'controller.listener.names'];

/** Returns why one server does not start with its listeners, by the rules of the engine and of the server's release. */
export function listenerProblem(server: StartingServer): StartProblem | null {
  const { name, container, version } = server;
  const configs = listenerConfigsOf(server);
  const error = configs === null ? null : listenerError(server, configs);
  const required =
    container?.required?.some((variable) => isComputed(container, variable)) === false ? container.required : null;
  const reason =
    required === null
      ? error === null
        ? null
        : kafkaError(error)
      : containerNote((words) => words.requiredVariable(required));
  if (reason === null) return configs === null ? null : releaseProblem(server, configs);
  // Kafka added its rules for KRaft's listeners one by one, until KRaft was ready for production.
  if (usesKRaft(server) && isBefore(version, [3, 3])) return unknown([server], reason);
  const problem: StartProblem = {
    ...stops(name, reason),
    connections: hasRole(server, 'broker') ? 'fixable' : 'broken',
  };
  return container?.hasOwnStart === true ? unlessCustomized(problem) : problem;
}

/**
 * Returns the listener configs to validate, or null if too little is known. A config whose value is not known gets one
 * that suits the others, so that only a conflict between stated configs is an error.
 */
function listenerConfigsOf(server: StartingServer): ConfigTexts | null {
  const { configs, isComplete, container, version } = server;
  // An image of unknown release gets the benefit of the doubt. Properties are judged as the simulated release.
  const mayBeBefore = (limit: KafkaVersion): boolean =>
    isBefore(version, limit) || (container !== null && version === null);
  const known: Record<string, string> = {};
  for (const name of LISTENER_CONFIGS) {
    // Images drop a variable that is empty, but a file's empty value reaches Kafka.
    const value = container === null && configs[name] === '' ? '' : knownValue(server, name);
    // Before Kafka 4.2, a list may have empty items.
    const isLenientList = LIST_CONFIGS.includes(name) && mayBeBefore([4, 2]);
    if (value !== undefined) known[name] = isLenientList ? itemsOf(value).join() : value;
  }
  if (!usesKRaft(server) && isBefore(version, [3, 1])) delete known['controller.listener.names'];
  // Before Kafka 4.0, a dedicated controller may name its own listener as the inter-broker listener.
  const namesOwnListener = itemsOf(known['controller.listener.names']).includes(
    known['inter.broker.listener.name'] ?? '',
  );
  if (namesOwnListener && !hasRole(server, 'broker') && mayBeBefore([4, 0])) delete known['inter.broker.listener.name'];
  const hasDefaults = container === null ? isComplete : container.hasKnownDefaults;
  if (hasDefaults && !LISTENER_CONFIGS.some((name) => configs[name]?.includes(UNSET))) return known;
  if (!('listeners' in known) || (usesKRaft(server) && !('controller.listener.names' in known))) return null;
  const controllers = itemsOf(known['controller.listener.names']);
  const bound = endpointsOf(known['listeners']);
  const forClients = ({ name }: Endpoint): boolean => !controllers.includes(name);
  const advertised = endpointsOf(known['advertised.listeners'] ?? known['listeners']).filter(forClients);
  const names = new Set([...[...bound, ...advertised].map(({ name }) => name), ...controllers, 'PLAINTEXT']);
  const [first] = advertised;
  return {
    'listener.security.protocol.map': Array.from(names, (name) => `${name}:PLAINTEXT`).join(),
    ...(first === undefined
      ? {}
      : { 'advertised.listeners': advertised.map((one) => formatEndpoint({ ...one, host: '' })).join() }),
    ...(first === undefined || 'security.inter.broker.protocol' in configs
      ? {}
      : { 'inter.broker.listener.name': first.name }),
    ...known,
  };
}

function listenerError(server: StartingServer, configs: ConfigTexts): string | null {
  const controllers = itemsOf(configs['controller.listener.names']);
  const hasMode = knownValue(server, 'process.roles') !== undefined || 'zookeeper.connect' in server.configs;
  if (hasMode && !hasRole(server, 'broker')) return dedicatedControllerError(configs);
  // An excerpt without a mode is taken for the kind of server that its listeners suit.
  const bound = endpointsOf(configs['listeners']).map(({ name }) => name);
  if (!hasMode && controllers.length > 0 && bound.every((name) => controllers.includes(name))) return null;
  const isKRaft = hasMode ? usesKRaft(server) : controllers.length > 0;
  const isController = hasMode ? hasRole(server, 'controller') : bound.some((name) => controllers.includes(name));
  const result = resolveListeners(configs, { release: isKRaft ? '4.4' : '3.9', isController, hostname: '' });
  return typeof result === 'string' ? result : null;
}

/** Returns the rule by which an older Kafka rejects listeners that the simulated releases accept. */
function releaseProblem(server: StartingServer, configs: ConfigTexts): StartProblem | null {
  const { name, version, container } = server;
  const controllers = itemsOf(configs['controller.listener.names']);
  const forControllers = (config: string): readonly Endpoint[] =>
    endpointsOf(configs[config]).filter((one) => controllers.includes(one.name));
  const advertisesController = forControllers('advertised.listeners').length > 0;
  const doubt = (rule: string): LocalizedText =>
    containerNote((words) => words.versionRule(container?.service.image ?? '', rule));
  if (advertisesController && isBefore(version, [3, 9]))
    return stops(
      name,
      startText((words) => words.advertisedController),
    );
  const bindsAll = forControllers('listeners').some(({ host }) => host === '0.0.0.0');
  const patch = /:[37]\.9\.(\d+)/.exec(container?.service.image ?? '')?.[1];
  if (bindsAll && !advertisesController && version?.join('.') === '3.9' && Number(patch ?? 0) === 0) {
    const reason = startText((words) => words.wildcardController);
    return patch === undefined ? unknown([server], reason) : stops(name, reason);
  }
  if (hasRole(server, 'controller') && isBefore(version, [3, 1]) && !('listener.security.protocol.map' in configs))
    return unknown([server], doubt('No security protocol defined for listener CONTROLLER'));
  const ports = endpointsOf(configs['advertised.listeners']).map(({ port }) => port);
  return isBefore(version, [2, 7]) && new Set(ports).size < ports.length
    ? unknown([server], doubt('Each listener must have a different port'))
    : null;
}
