import type { QuorumWay } from './known-quorums.ts';
import { list, type Items } from './note-lists.ts';

/** A way of forming a quorum that does not work, or is not known to. `image` is null for a service's own command. */
export interface WayFacts {
  readonly image: string | null;
  readonly way: QuorumWay;
  readonly working: readonly QuorumWay[];
  readonly zooKeeperImage: string | undefined;
}

const WAYS: Readonly<Record<QuorumWay, string>> = {
  zookeeper: 'ZooKeeper',
  oneVoter: 'one controller in controller.quorum.voters',
  voters: 'several controllers in controller.quorum.voters',
  votersOfVersion0: 'controller.quorum.voters together with KAFKA_KRAFT_VERSION=0',
  votersAndFlag: 'controller.quorum.voters on storage that is formatted for a dynamic quorum',
  standalone: 'one standalone controller without controller.quorum.voters',
  initialControllers: 'initial controllers (KAFKA_INITIAL_CONTROLLERS or --initial-controllers)',
  joining: '--no-initial-controllers beside a controller that founds the quorum',
  bootstrapServers: 'controller.quorum.bootstrap.servers alone',
};

function subjectOf({ image }: WayFacts): string {
  return image === null ? 'Kafka' : `The image ${image || 'that is built'}`;
}

function alternatives({ working, zooKeeperImage }: WayFacts): string {
  const instead = zooKeeperImage === undefined ? '' : ` For ZooKeeper, use ${zooKeeperImage}.`;
  return `It is known to work with: ${working.map((way) => WAYS[way]).join('; ')}.${instead}`;
}

function named(servers: Items): string {
  return servers.length === 0 ? 'the servers' : `these servers: ${list(servers)}`;
}

/** Why servers do not start or form no cluster, and what is assumed about their start. */
export const startWordsEn = {
  problems: {
    stops: (servers: Items) =>
      servers.length === 0 ? 'No broker starts.' : `These servers do not start: ${list(servers)}.`,
    noCluster: (servers: Items) => `No working cluster is formed by ${named(servers)}.`,
    unknown: (servers: Items) => `The start cannot be checked for ${named(servers)}.`,
  },
  customized: 'A command, a script or an image that is not known may correct that.',
  missingConfig: (names: readonly string[]) => `${names.join(' or ')} is required, and is not set.`,
  noZooKeeperMode: (image: string | undefined, instead: string | undefined) =>
    image === undefined
      ? 'Kafka 4.0 and newer do not run with ZooKeeper. Use KRaft, or Kafka 3.9.'
      : `The image ${image} has Kafka 4.0 or newer, which does not run with ZooKeeper. Use KRaft, or ${instead}.`,
  reservedId: (max: number) => `broker.id must not be greater than reserved.broker.max.id, which is ${max}.`,
  idsDiffer: 'node.id and broker.id differ.',
  malformedList: (name: string, form: string) => `${name} must be a comma-separated list of ${form}.`,
  notAVoter: 'The id of a controller must be in controller.quorum.voters.',
  brokerIsVoter: 'The id of a node that is only a broker must not be in controller.quorum.voters.',
  migration: 'A migration from ZooKeeper to KRaft is not simulated. Give the configs from before or after it.',
  bothModes:
    'Most builds of Bitnami’s image exit if both process.roles and zookeeper.connect are set. Remove one of them.',
  quotedVariable: (variable: string) =>
    `The quotes in ${variable} reach the container, where Kafka takes them as a part of the value. Remove them.`,
  unreadableValue: (name: string) => `${name} has line breaks or other characters that no listener can have.`,
  advertisedController: 'Before Kafka 3.9, advertised.listeners must not contain a controller listener.',
  wildcardController:
    'Kafka 3.9.0 rejects a controller listener on 0.0.0.0 that is not advertised (KAFKA-18281). Leave its host empty, or use 3.9.1.',
  sameId: (id: string) => `Several servers have the id ${id}, and only one of them can join.`,
  sameContainerName: (name: string) =>
    `They all have the container_name ${name}, which Docker gives to only one container.`,
  disagree: (name: string) =>
    `They differ in ${name}, so they may belong to different clusters. Give all of them one value.`,
  protocolsDiffer: 'They differ in the security protocol of the inter-broker or the controller listener.',
  missingInterBroker: (listener: string) =>
    `They do not advertise ${listener}, which other brokers use as the inter-broker listener.`,
  advertisesLocalhost:
    'They advertise localhost on the inter-broker listener, so followers in other containers or on other machines cannot reach them.',
  sameAddress: (address: string) =>
    `They all advertise ${address} on the inter-broker listener, which can lead to only one of them.`,
  unknownHost: (host: string) =>
    `The inter-broker listener advertises ${host}, which the other containers do not know.`,
  sameVoterAddress: (address: string) => `controller.quorum.voters has ${address} for several voters.`,
  wrongVoter: (id: number, address: string) =>
    `controller.quorum.voters has ${address} for controller ${id}, whose controller listener has another host or port.`,
  boundToLocalhost: (address: string) =>
    `They listen on ${address}, which the servers on other machines cannot reach. Leave that listener’s host empty.`,
  decoratedValue: (name: string) =>
    `${name} has a comment or quotes, which are a part of the value in a properties file. Remove them.`,
  mechanismNotEnabled: (config: string, enabledConfig: string) =>
    `${config}, which is GSSAPI by default, must be one of ${enabledConfig}. The names are case-sensitive.`,
  wrongInterBrokerProtocol: (used: string, expected: string) =>
    `Brokers connect to the listener ${used} with the protocol ${used}, but listener.security.protocol.map makes it expect ${expected}. Set inter.broker.listener.name=${used}, and leave security.inter.broker.protocol unset.`,
  anonymousDenied:
    'The controller listener is PLAINTEXT, so the authorizer sees every server as User:ANONYMOUS and denies its requests. Use authentication, or add that user to super.users.',
  zooKeeperAuthorizer:
    'AclAuthorizer needs ZooKeeper. With KRaft, use org.apache.kafka.metadata.authorizer.StandardAuthorizer.',
  missingClass: (image: string, name: string) =>
    `The image ${image} does not have the class ${name}. Remove that config.`,
  plainRoute: (listener: string) =>
    `Strimzi’s listener ${listener} needs tls: true, because it is a route or an ingress.`,
  awaitedByVoters:
    'Its health check needs a quorum, but too many voters start only once it is healthy. Remove their depends_on, or check only the controller’s port.',
  malformedEnsemble:
    'Each item in the list of the ensemble must be host:port:port, written and separated as its image expects.',
  clientPortInEnsemble: (address: string) =>
    `ZooKeeper would use ${address} both for clients and between its servers. List other ports, such as 2888 and 3888.`,
  samePort: (port: string) => `They run on one machine, and only one of them can have its port ${port}.`,
  sharedDirectory: (directory: string) =>
    `They all keep their data in ${directory}, which only the first of them can use. Give each its own directory.`,
  wayFails: (facts: WayFacts) =>
    `${subjectOf(facts)} cannot form a quorum with ${WAYS[facts.way]}. ${alternatives(facts)}`,
  wayUnknown: (facts: WayFacts) =>
    `${subjectOf(facts)} is not known to form a quorum with ${WAYS[facts.way]}. ${alternatives(facts)}`,
  notFormatted:
    'Nothing in the service formats its storage, which KRaft needs. Run kafka-storage.sh format in its command.',
  invalidClusterId:
    'Before Kafka 3.7, the cluster id must be a UUID of 22 characters, as kafka-storage.sh random-uuid prints it.',
  idsOfClustersDiffer: 'They do not share one cluster id, so they cannot join each other.',
  drawnId: (server: string, variable: string | undefined) =>
    `They do not share one cluster id, because ${server} draws a random one. Give all of them the same ${variable ?? '--cluster-id'}.`,
  separateQuorums: 'The controllers are formatted as separate quorums. Give all of them the same initial controllers.',
  noFounder: 'Every controller is formatted with --no-initial-controllers, so there is no voter.',
  staysObserver:
    'They stay observers until they are added to the quorum, which the input does not show. Use --initial-controllers or controller.quorum.auto.join.enable.',
  undefinedControllers: (name: string) =>
    `${name} lists controllers that the input does not define. Add the files that do.`,
  computedControllers: 'The initial controllers come from a variable or a command whose value is not known.',
  wrongInitialController: (id: number) =>
    `The address of initial controller ${id} does not lead to that controller’s listener.`,
  noEnsemble: (variable: string | undefined) =>
    `These ZooKeeper servers do not list each other${variable === undefined ? '' : ` in ${variable}`}, so each runs alone and they are no ensemble.`,
  unknownZooKeepers:
    'They are not known to form one working ensemble, and zookeeper.connect does not show which of them the brokers use. Use service names in that config.',
  noZooKeeperAt: (addresses: string) =>
    `zookeeper.connect has ${addresses}, which is not known to lead to a ZooKeeper server of the file. Use its service name on a Docker network that both have, or its client port on the host.`,
  unknownMembers:
    'The list of the ZooKeeper ensemble is in a file, a variable or a command that was not read. Add that file.',
  notAMember: 'The id of a ZooKeeper server must be in its list of the ensemble.',
  otherMembers: 'The voters in the list of the ensemble are not exactly the ZooKeeper servers of the input.',
  wrongMember: (id: number, host: string) =>
    `The list of the ensemble has ${host} for server ${id}, but the others cannot reach that server there.`,
  releaseAssumed: (image: string, way: QuorumWay) =>
    `The tag of ${image} does not show its release, which is assumed to be one that works with ${WAYS[way]}.`,
  buildAssumed: (image: string) =>
    `${image} is assumed to be an early build of that release. Later builds may format each controller as a quorum of its own, unless KAFKA_INITIAL_CONTROLLERS is set.`,
  idAssumed: 'The cluster id comes from a variable or a script, and is assumed to be the same for all servers.',
  machinesAssumed:
    'Unless their addresses show otherwise, the servers are assumed to have a machine each, and to use one quorum or ensemble.',
  restAssumed: 'An excerpt or an env file has only some of a server’s configs. The others are assumed to let it start.',
  labelAssumed:
    'Each KafkaNodePool is assumed to get the label strimzi.io/cluster, without which the operator ignores it.',
  formatAssumed:
    'The storage of all servers is assumed to be formatted with one cluster id, and with every listed controller as a voter.',
};
