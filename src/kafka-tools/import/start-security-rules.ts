import type { LocalizedText } from '../../engine/kernel/language.ts';
import { itemsOf, type DeclaredCluster } from './declared-cluster.ts';
import { controllerListenerOf, interBrokerListenerOf, protocolOf } from './server-addresses.ts';
import { noCluster, startText, stops, unlessCustomized, type StartProblem } from './start-problems.ts';
import { hasPlaceholder, hasRole, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';

const CONFLUENT_REPORTER = 'io.confluent.metrics.reporter.ConfluentMetricsReporter';
const DEFAULT_MECHANISM = 'GSSAPI';
const ENABLED_MECHANISMS = 'sasl.enabled.mechanisms';

/** Returns the mistakes in security settings and plug-in classes that the files alone decide. */
export function securityProblems(
  servers: readonly StartingServer[],
  { plainRoutes = [] }: DeclaredCluster,
  brokerCount: number,
): readonly StartProblem[] {
  return [
    ...plainRoutes.map((listener) =>
      stops(
        '',
        startText((words) => words.plainRoute(listener)),
      ),
    ),
    ...servers.flatMap((server) => {
      const problem =
        classProblem(server) ??
        (hasOnlyStatedSecurity(server)
          ? (mechanismProblem(server) ?? controllerMechanismProblem(server, servers) ?? anonymousProblem(server))
          : null) ??
        protocolProblem(server, brokerCount);
      if (problem === null) return [];
      return server.isCustomized ? unlessCustomized(problem) : problem;
    }),
  ];
}

/** Bitnami's entry point derives security configs from variables of its own. */
function derivesSecurity({ container }: StartingServer): boolean {
  return container?.image.family === 'bitnami' && container.source === 'environment';
}

function hasOnlyStatedSecurity(server: StartingServer): boolean {
  return server.isComplete && !derivesSecurity(server);
}

function classProblem(server: StartingServer): StartProblem | null {
  const { name, container } = server;
  if (usesKRaft(server) && knownValue(server, 'authorizer.class.name') === 'kafka.security.authorizer.AclAuthorizer')
    return stops(
      name,
      startText((words) => words.zooKeeperAuthorizer),
    );
  if (container === null || !itemsOf(knownValue(server, 'metric.reporters')).includes(CONFLUENT_REPORTER)) return null;
  const { image, mounts, environment } = container.service;
  const mayHaveClass =
    server.isCustomized ||
    /cp-server|enterprise/.test(image) ||
    'CLASSPATH' in environment ||
    mounts.some(({ target }) => /\.jar$|\/(?:libs|java)\b/.test(target));
  return mayHaveClass
    ? null
    : stops(
        name,
        startText((words) => words.missingClass(image, CONFLUENT_REPORTER)),
      );
}

/**
 * Returns the protocol with which a server connects to brokers. Kafka looks it up in the protocol map only if
 * `inter.broker.listener.name` is set. Otherwise `security.inter.broker.protocol` is both the listener's name and the protocol.
 */
function interBrokerProtocolOf(server: StartingServer): string | undefined {
  const listener = interBrokerListenerOf(server);
  return 'inter.broker.listener.name' in server.configs ? (protocolOf(server, listener) ?? listener) : listener;
}

/** The inter-broker SASL mechanism must be enabled on its listener, even on a controller (KafkaConfig.validateValues). */
function mechanismProblem(server: StartingServer): StartProblem | null {
  const listener = interBrokerListenerOf(server);
  if (listener === undefined || interBrokerProtocolOf(server)?.startsWith('SASL_') !== true) return null;
  const reason = whyMechanismIsRejected(server, 'sasl.mechanism.inter.broker.protocol', { server, listener });
  return reason === null ? null : stops(server.name, reason);
}

/** Kafka does not validate the mechanism for controllers, but a server cannot connect with one that they have not enabled. */
function controllerMechanismProblem(client: StartingServer, servers: readonly StartingServer[]): StartProblem | null {
  const [reason] = servers
    .filter((server) => hasRole(server, 'controller') && hasOnlyStatedSecurity(server) && !server.isCustomized)
    .flatMap((server) => {
      const listener = controllerListenerOf(server);
      if (listener === undefined || protocolOf(server, listener)?.startsWith('SASL_') !== true) return [];
      return whyMechanismIsRejected(client, 'sasl.mechanism.controller.protocol', { server, listener }) ?? [];
    });
  return reason === undefined ? null : noCluster([client], reason);
}

/** Returns null if a listener may accept the mechanism in a client's config. The listener's own list replaces the general one. */
function whyMechanismIsRejected(
  client: StartingServer,
  config: string,
  { server, listener }: { readonly server: StartingServer; readonly listener: string },
): LocalizedText | null {
  const mechanism = client.configs[config]?.trim() ?? DEFAULT_MECHANISM;
  const ownList = `listener.name.${listener.toLowerCase()}.${ENABLED_MECHANISMS}`;
  const list = ownList in server.configs ? ownList : ENABLED_MECHANISMS;
  const enabled = itemsOf(server.configs[list] ?? DEFAULT_MECHANISM);
  const mayBeEnabled = [mechanism, ...enabled].some(hasPlaceholder) || enabled.includes(mechanism);
  return mayBeEnabled ? null : startText((words) => words.mechanismNotEnabled(config, list));
}

/**
 * Kafka starts even if the inter-broker listener expects another protocol than the brokers use. Its followers cannot connect
 * then, and neither can a ZooKeeper-mode controller. A single KRaft broker has neither.
 */
function protocolProblem(server: StartingServer, brokerCount: number): StartProblem | null {
  if (!hasRole(server, 'broker') || (usesKRaft(server) && brokerCount === 1)) return null;
  const hasKnownDefaults = server.isComplete || server.container?.hasKnownDefaults === true;
  if (!hasKnownDefaults || derivesSecurity(server)) return null;
  const used = interBrokerProtocolOf(server);
  const expected = protocolOf(server, interBrokerListenerOf(server));
  return used === undefined || expected === undefined || used === expected
    ? null
    : noCluster(
        [server],
        startText((words) => words.wrongInterBrokerProtocol(used, expected)),
      );
}

/** Without authentication, the servers are ANONYMOUS to a controller, whose authorizer has no ACL for that user. */
function anonymousProblem(server: StartingServer): StartProblem | null {
  const { configs } = server;
  const hasAuthorizer = knownValue(server, 'authorizer.class.name')?.endsWith('.StandardAuthorizer') === true;
  if (!hasAuthorizer || !hasRole(server, 'controller')) return null;
  const isPlaintext =
    !('listener.security.protocol.map' in configs) || protocolOf(server, controllerListenerOf(server)) === 'PLAINTEXT';
  const [superUsers = '', allowsEveryone = ''] = [configs['super.users'], configs['allow.everyone.if.no.acl.found']];
  const mayBeAllowed =
    superUsers.includes('User:ANONYMOUS') ||
    allowsEveryone.trim().toLowerCase() === 'true' ||
    [superUsers, allowsEveryone].some(hasPlaceholder) ||
    Object.keys(configs).some((config) => config.endsWith('principal.builder.class'));
  return isPlaintext && !mayBeAllowed
    ? noCluster(
        [server],
        startText((words) => words.anonymousDenied),
      )
    : null;
}
