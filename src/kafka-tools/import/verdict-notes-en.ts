import { list, type Items } from './note-lists.ts';

const FOREIGN_FORMS = {
  terraform: 'is Terraform, which is not read',
  helm: 'holds Helm values or other YAML that is not Compose, Strimzi, Spring or Quarkus, and is not read',
  kubernetes: 'has Kubernetes manifests other than Strimzi’s, which are not read',
  product: 'configures Kafka Connect, Kafka Streams or a client other than Java’s, and is not read',
  launcher: 'starts servers with commands that are not read',
  unknown: 'is not in a form that is read',
} as const;

export type ForeignForm = keyof typeof FOREIGN_FORMS;
export type Role = 'broker' | 'controller';

const INSTEAD =
  'Give a Compose file, Strimzi resources or the server.properties of each node, with the clients’ properties, or the output of kafka-topics.sh --describe, kafka-broker-api-versions.sh and kafka-metadata-quorum.sh describe --status.';
const TOPICS_INSTEAD =
  'Give plain kafka-topics.sh --create commands in its place, or the output of kafka-topics.sh --describe.';

/** The notes on which a drill's verdict depends: what was not read, what would not start, and the warnings. */
export const verdictNotesEn = {
  foreignForm: (file: string, form: ForeignForm) => `${file || 'The text'} ${FOREIGN_FORMS[form]}. ${INSTEAD}`,
  missingFile: (file: string, missing: string) =>
    `${file || 'The Compose file'} refers to ${missing}, which was not given. Add that file.`,
  unknownServer: (file: string, service: string) =>
    `The server of service ${service} in ${file || 'the Compose file'} cannot be read from its image, variables and command. ${INSTEAD}`,
  unknownTopics: (file: string) => `The topics that ${file || 'the text'} creates cannot be read. ${TOPICS_INSTEAD}`,
  missingNodes: (file: string, names: Items) =>
    `${file || 'The input'} needs these servers, but does not define them: ${list(names)}. Add the files that do.`,
  missingResource: (file: string, kind: string) =>
    `${file || 'The input'} lacks the ${kind} of its Strimzi cluster. Add that resource.`,
  sameId: (files: Items, id: number) =>
    `Several files have node id ${id}: ${list(files)}. Give one file for each node of one cluster.`,
  nodesDisagree: (name: string, nodes: Items) =>
    `${name} differs between ${list(nodes)}, so its effect depends on which of them handles a request. Give all of them one value.`,
  severalBinders: () =>
    'A Spring Cloud Stream application has several binders, which are not read. Give the settings of the binder for this cluster alone.',
  unset: (name: string) => `${name} uses a variable that has no value. Add a .env file that sets the variable.`,
  invalidTopic: (topic: string, reason: string) => `Topic ${topic} cannot be created: ${reason}`,
  minIsrAboveFactor: (topic: string, factor: number, minIsr: number) =>
    `${topic} has replication factor ${factor} and min ISR ${minIsr}. Before Kafka 3.7, it takes no writes with acks=all, which commits also need.`,
  ignoredVariables: (image: string, names: Items) =>
    `The image ${image} ignores these variables, so they have no effect: ${list(names)}.`,
  ignoredFile: (image: string, target: string) =>
    `The image ${image} does not read ${target}, so that file has no effect.`,
  overwrittenFile: (image: string, { target, instead }: { readonly target: string; readonly instead: string }) =>
    `The image ${image} overwrites ${target}, and exits if it cannot. Mount the file at ${instead}.`,
  wrongRole: (name: string, reader: Role) =>
    `${name} is set only on the ${reader === 'broker' ? 'controllers' : 'brokers'}, but the ${reader}s’ value applies, which is Kafka’s default.`,
  rolesDiffer: (name: string) =>
    `${name} differs between the brokers and the controllers, and the controllers’ value applies.`,
  topicDefaultDiffers: (name: string) =>
    `${name} differs between the brokers and the controllers. A topic that an admin client creates gets the controllers’ value, and one that is created automatically gets the brokers’.`,
  wrongOwner: (owner: 'broker' | 'producer' | 'consumer', names: Items) =>
    `A ${owner} ignores these configs, which belong to another program: ${list(names)}.`,
  zonesWithoutRack: () =>
    'The brokers are in several zones, but spec.kafka.rack is not set, so Kafka ignores zones when it places replicas. Here some partitions have several replicas in one zone, as they may in your cluster.',
  singleBootstrap: (clients: Items) =>
    `These clients have a single bootstrap address: ${list(clients)}. Unless several brokers are behind it, they cannot start while that broker is down.`,
  customSettings: (names: Items) =>
    `Only the application’s code knows what these settings do, so they were not applied: ${list(names)}.`,
  otherCluster: (file: string, names: Items) =>
    `${file || 'The input'} also has these parts of another cluster, which were left out: ${list(names)}. Give one cluster at a time.`,
  sameResource: (files: Items, name: string) =>
    `${list(files) || 'The input'} has several different resources named ${name}. Give one complete resource.`,
  notCreated: (topics: Items) =>
    `auto.create.topics.enable is false, and the input does not create these topics: ${list(topics)}. They are assumed to be created elsewhere, with the brokers’ defaults.`,
  profile: (name: string) => `The settings of the profile ${name} were left out, because it is not active.`,
  composeProfiles: (active: Items, services: Items) =>
    `${active.length === 0 ? 'No Compose profile is' : `These Compose profiles are`} assumed to be active${active.length === 0 ? '' : `: ${list(active)}`}.${services.length === 0 ? '' : ` These services were left out: ${list(services)}.`} Set COMPOSE_PROFILES in a .env file to choose others.`,
  version: (stated: string, simulated: string) =>
    `The servers have Kafka ${stated}, but run here as Kafka ${simulated}.`,
  unknownImage: (image: string, source: 'file' | 'variables') =>
    `The image ${image || 'that is built'} is assumed to start Kafka with ${source === 'file' ? 'the mounted file and ' : ''}its KAFKA_ variables as configs, to keep Kafka’s defaults, and to format any storage with one cluster id.`,
  controllerConfigsAssumed: () =>
    'The controllers’ configs were not given, and are assumed to be the brokers’. Since Kafka 4.1, a new cluster takes min.insync.replicas from the controllers.',
  workingAssumed: () =>
    'Addresses, security, plug-ins and serializers are assumed to work, and disks to keep their data across a restart.',
  securityAssumed: () =>
    'The failures are played as if every address worked. Security, plug-ins and serializers are assumed to work, and disks to keep their data across a restart.',
  classAssumed: (name: string) => `The class in ${name} is not Kafka’s, so Kafka’s default is assumed in its place.`,
  identityAssumed: (name: string) => `${name} uses a variable that has no value, so a value was assumed.`,
  frameworkAcks: (framework: string) => `Where acks is not set it is 1, the default of ${framework}.`,
};
