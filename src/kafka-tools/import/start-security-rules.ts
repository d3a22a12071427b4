import { itemsOf, type DeclaredCluster } from './declared-cluster.ts';
import { controllerListenerOf, interBrokerListenerOf, protocolOf } from './server-addresses.ts';
import { noCluster, startText, stops, unlessCustomized, type StartProblem } from './start-problems.ts';
import { hasPlaceholder, hasRole, knownValue, usesKRaft, type StartingServer } from './starting-servers.ts';

const CONFLUENT_REPORTER = 'io.confluent.metrics.reporter.ConfluentMetricsReporter';
const DEFAULT_MECHANISM = 'GSSAPI';

/** Returns the mistakes in security settings and plug-in classes that the files alone decide. */
export function securityProblems(
  servers: readonly StartingServer[],
  { plainRoutes = [] }: DeclaredCluster,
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
        (hasOnlyStatedSecurity(server) ? (mechanismProblem(server) ?? anonymousProblem(server)) : null);
      if (problem === null) return [];
      return server.isCustomized ? unlessCustomized(problem) : problem;
    }),
  ];
}

/** Bitnami's entry point derives security configs from variables of its own. */
function hasOnlyStatedSecurity({ isComplete, container }: StartingServer): boolean {
  return isComplete && !(container?.image.family === 'bitnami' && container.source === 'environment');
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

/** The brokers' own SASL mechanism must be enabled on their listener (KafkaConfig.validateValues). */
function mechanismProblem(server: StartingServer): StartProblem | null {
  const { name, configs } = server;
  const listener = interBrokerListenerOf(server);
  if (!hasRole(server, 'broker') || (protocolOf(server, listener) ?? listener)?.startsWith('SASL_') !== true)
    return null;
  const mechanism = configs['sasl.mechanism.inter.broker.protocol']?.trim() ?? DEFAULT_MECHANISM;
  const lists = Object.entries({ 'sasl.enabled.mechanisms': DEFAULT_MECHANISM, ...configs }).flatMap(
    ([config, value]) => (config.endsWith('sasl.enabled.mechanisms') ? value : []),
  );
  const mayBeEnabled =
    [mechanism, ...lists].some(hasPlaceholder) || itemsOf(lists.join().toUpperCase()).includes(mechanism.toUpperCase());
  return mayBeEnabled
    ? null
    : stops(
        name,
        startText((words) => words.mechanismNotEnabled),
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
