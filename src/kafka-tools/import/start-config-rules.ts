import { brokerConflict, validateConfigValues } from '../../engine/configs/broker-conflicts.ts';
import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import { configTable, findConfig, minimalServerConfigs } from '../../engine/configs/config-tables.ts';
import { parseAddress } from '../../engine/kernel/address.ts';
import { inOneLanguage, type LocalizedText } from '../../engine/kernel/language.ts';
import type { Release } from '../../engine/kernel/release.ts';
import { containerNote } from './container-notes.ts';
import { itemsOf, nodeIdOf, votersOf } from './declared-cluster.ts';
import { isCheckable, LAYOUT_CONFIG } from './imported-configs.ts';
import { environmentConfigs } from './kafka-images.ts';
import { isBefore } from './kafka-version.ts';
import { zooKeeperImageFor } from './known-quorums.ts';
import { startText, stops, unknown, unlessCustomized, type StartProblem } from './start-problems.ts';
import { hasPlaceholder, hasRole, knownValue, UNREADABLE, usesKRaft, type StartingServer } from './starting-servers.ts';
import { UNSET } from './variables.ts';

const DEFAULT_MAX_BROKER_ID = 1000;

/** Returns why one server does not start with its configs, apart from its listeners (KafkaConfig.validateValues). */
export function configProblem(server: StartingServer, release: Release): StartProblem | null {
  const { name, configs, container, isCustomized } = server;
  const conflict = invalidValue(configs, release) ?? (usesKRaft(server) ? kraftConflict : zooKeeperConflict)(server);
  if (conflict !== null) return stops(name, conflict);
  const rejected = container?.rejected;
  const lacking =
    decoratedValue(server, release) ??
    missingConfig(server) ??
    (rejected === undefined ? null : containerNote((words) => words.rejectedVariable(rejected)));
  if (lacking !== null) return isCustomized ? unlessCustomized(stops(name, lacking)) : stops(name, lacking);
  const doubt = doubtAbout(server) ?? unreadableValue(server);
  return doubt === null ? null : unknown([server], doubt);
}

function invalidValue(stated: ConfigTexts, release: Release): LocalizedText | null {
  const configs = Object.fromEntries(
    Object.entries(stated).filter(([name, value]) => isCheckable(findConfig('broker', name, release), value)),
  );
  const error =
    validateConfigValues(configTable('broker', release), configs) ??
    brokerConflict({ ...configs, ...minimalServerConfigs(release) });
  return error === null ? null : inOneLanguage(error.reason.slice(0, 300).replace(/\.?$/, '.'));
}

/** A comment or quotes stop a server unless the config is free text, which a value that ends in ` #` shows. */
function decoratedValue({ configs, decoratedConfigs }: StartingServer, release: Release): LocalizedText | null {
  const config = decoratedConfigs.find(
    (name) =>
      name in configs &&
      (isParsedLayoutConfig(name) || invalidValue({ [name]: `${configs[name]} #` }, release) !== null),
  );
  return config === undefined ? null : startText((words) => words.decoratedValue(config));
}

function isParsedLayoutConfig(name: string): boolean {
  return LAYOUT_CONFIG.test(name) && !/rack|log\.dir|^group|^bootstrap/.test(name);
}

function zooKeeperConflict(server: StartingServer): LocalizedText | null {
  const { configs, version, container } = server;
  if (!('zookeeper.connect' in configs)) return null;
  if (version !== null && !isBefore(version, [4, 0]))
    return startText((words) => words.noZooKeeperMode(container?.service.image, zooKeeperImageFor(container?.image)));
  const max = Number(configs['reserved.broker.max.id'] ?? DEFAULT_MAX_BROKER_ID);
  return generatesIds(server) && (nodeIdOf(configs) ?? 0) > max ? startText((words) => words.reservedId(max)) : null;
}

function generatesIds({ configs }: StartingServer): boolean {
  return configs['broker.id.generation.enable']?.trim().toLowerCase() !== 'false';
}

function kraftConflict(server: StartingServer): LocalizedText | null {
  const { configs } = server;
  if (knownValue(server, 'process.roles') === undefined) return null;
  const [id, voters] = [nodeIdOf(configs), votersOf(configs)];
  const statedIds = ['node.id', 'broker.id'].flatMap((config) => knownValue(server, config) ?? []).map(Number);
  if (new Set(statedIds).size > 1) return startText((words) => words.idsDiffer);
  if (!hasAddresses(server, 'controller.quorum.voters', /^\d+@/))
    return startText((words) => words.malformedList('controller.quorum.voters', 'id@host:port'));
  if (!hasAddresses(server, 'controller.quorum.bootstrap.servers', /^/))
    return startText((words) => words.malformedList('controller.quorum.bootstrap.servers', 'host:port'));
  if (id === null || voters.length === 0 || configs['controller.quorum.voters']?.includes(`${UNSET}@`) === true)
    return null;
  const isController = hasRole(server, 'controller');
  if (isController === voters.includes(id)) return null;
  return startText((words) => (isController ? words.notAVoter : words.brokerIsVoter));
}

/** Returns whether each item of a list is a prefix and an address, as far as the input decides that (QuorumConfig). */
function hasAddresses(server: StartingServer, config: string, prefix: RegExp): boolean {
  const value = knownValue(server, config) ?? '';
  return (
    hasPlaceholder(value) ||
    itemsOf(value).every((item) => prefix.test(item) && parseAddress(item.replace(prefix, '')) !== null)
  );
}

/** Returns what a server lacks in order to start, if all its configs are known. */
function missingConfig(server: StartingServer): LocalizedText | null {
  const { configs, isComplete, version, container } = server;
  const lacks = (...names: readonly string[]): boolean => names.every((name) => /^(?:-1)?$/.test(configs[name] ?? ''));
  const missing = (...names: readonly string[]): LocalizedText => startText((words) => words.missingConfig(names));
  if (container?.image.family === 'bitnami' && container.source === 'environment' && isBefore(version, [3, 2])) {
    const isSecure = /SSL|SASL/.test(`${configs['listeners']} ${configs['listener.security.protocol.map']}`);
    if (!isSecure && !('ALLOW_PLAINTEXT_LISTENER' in container.service.environment))
      return missing('ALLOW_PLAINTEXT_LISTENER');
  }
  if (!isComplete) return null;
  if (!usesKRaft(server)) {
    if (!lacks('zookeeper.connect'))
      return generatesIds(server) || !lacks('broker.id', 'node.id') ? null : missing('broker.id');
    const needsKRaft = container?.image.family === 'apache' || (version !== null && !isBefore(version, [4, 0]));
    return needsKRaft ? missing('process.roles') : missing('process.roles', 'zookeeper.connect');
  }
  if (lacks('node.id', 'broker.id')) return missing('node.id');
  const quorumConfigs = isBefore(version, [3, 9])
    ? ['controller.quorum.voters']
    : ['controller.quorum.voters', 'controller.quorum.bootstrap.servers'];
  if (lacks(...quorumConfigs)) return missing(...quorumConfigs);
  if (lacks('controller.listener.names')) return missing('controller.listener.names');
  return hasRole(server, 'controller') && lacks('listeners', 'advertised.listeners') ? missing('listeners') : null;
}

function unreadableValue({ configs }: StartingServer): LocalizedText | null {
  const config = Object.keys(configs).find((name) => configs[name] === UNREADABLE);
  return config === undefined ? null : startText((words) => words.unreadableValue(config));
}

/** Returns why a server's start cannot be checked, although none of its configs is known to be wrong. */
function doubtAbout(server: StartingServer): LocalizedText | null {
  const { configs, container, version } = server;
  if (configs['zookeeper.metadata.migration.enable']?.trim().toLowerCase() === 'true')
    return startText((words) => words.migration);
  if (container === null) return null;
  const { service, image, source } = container;
  const isBitnami = image.family === 'bitnami' && source === 'environment';
  if (isBitnami && usesKRaft(server) && 'zookeeper.connect' in configs && isBefore(version, [4, 0]))
    return startText((words) => words.bothModes);
  const quoted = service.quotedVariables.find((variable) =>
    Object.keys(environmentConfigs({ [variable]: '' }, image).configs).some(isParsedLayoutConfig),
  );
  return quoted === undefined || source !== 'environment' ? null : startText((words) => words.quotedVariable(quoted));
}
