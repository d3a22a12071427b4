import { list, type Items } from './note-lists.ts';
import type { ConfigOwner } from '../../engine/configs/config-tables.ts';

const FORMS = {
  compose: 'a Docker Compose file',
  strimzi: 'Strimzi resources',
  settings: 'Kafka settings',
  script: 'a shell script',
  output: 'the output of Kafka’s tools',
} as const;

export type InputForm = keyof typeof FORMS;

/** The notes about config files, nodes and limits. */
export const configNotesEn = {
  form: (form: InputForm, files: Items) => `Read ${FORMS[form]}${files.length === 0 ? '' : ` from ${list(files)}`}.`,
  configs: (owner: ConfigOwner, entries: Items) => `Read these ${owner} configs: ${list(entries)}.`,
  kraft: (brokers: Items, controllers: Items) =>
    `The cluster runs as Kafka 4.4 with KRaft. Brokers: ${list(brokers)}. Controllers: ${list(controllers)}.`,
  zookeeper: (brokers: Items, count: number) =>
    `The cluster runs as Kafka 3.9 with ${count === 1 ? 'one ZooKeeper server' : `${count} ZooKeeper servers`}. Brokers: ${list(brokers)}.`,
  racks: (racks: Items) => `The brokers are in these racks: ${list(racks)}.`,
  controllersAssumed: (ids: Items) =>
    `The input names no controllers, so Kafka 4.4 with KRaft and these controllers is assumed: ${list(ids)}.`,
  zookeepersAssumed: () => 'Nothing in the input shows KRaft, so Kafka 3.9 with three ZooKeeper servers is assumed.',
  springCommits: () =>
    'The consumers have enable.auto.commit=false and commit after processing, as Spring’s listeners do by default.',
  observersAssumed: () =>
    'The quorum’s output is assumed to name every broker. It leaves out one that is down, and does not show whether a voter is also a broker.',
  nodesAssumed: (ids: Items) =>
    `These nodes were assumed, because the quorum or the replication factors need them: ${list(ids)}.`,
  idsAssumed: (ids: Items) => `Nodes without a fixed id were given these ids: ${list(ids)}.`,
  controllerRenumbered: (from: number, to: number) =>
    `Controller ${from} was renumbered to ${to}, because node ids are unique and at most 1000.`,
  zonesAssumed: () =>
    'The resources do not name every zone, so the nodes are assumed to be spread evenly over three zones.',
  racksAssumed: (ids: Items) =>
    `These brokers have no stated rack, so each is assumed to be in a rack of its own: ${list(ids)}.`,
  imageDefaults: (names: Items) =>
    `The image starts from Kafka’s sample server.properties, so these configs are assumed to be 1: ${list(names)}.`,
  internalTopicsLowered: (names: Items, count: number) =>
    `These configs are assumed to be ${count}, because Kafka’s defaults need more brokers: ${list(names)}.`,
  topicAssumed: (topic: string, partitions: number, factor: number) =>
    `Topic ${topic} was assumed, with ${partitions === 1 ? 'one partition' : `${partitions} partitions`} and replication factor ${factor}.`,
  consumerAssumed: (group: string) => `A consumer was added in group ${group}.`,
  topicsAssumed: () => 'A producer whose settings name no topic is assumed to write to every topic.',
  settingsAssumed: (entries: Items) =>
    `These settings are assumed where the input does not state them: ${list(entries)}.`,
  valuesDiffer: (names: Items) =>
    `The brokers differ in these configs, and here all use the first value that is stated: ${list(names)}.`,
  overridden: (owner: ConfigOwner, name: string) =>
    `The ${owner} config ${name} has several values, and the last one applies.`,
  noEffect: (owner: ConfigOwner, names: Items) =>
    `These ${owner} settings were left out, because they have no effect here: ${list(names)}.`,
  security: () => 'Security settings and credentials were left out.',
  invalid: (owner: ConfigOwner, name: string, reason: string) =>
    `The ${owner} config ${name} was left out: ${reason.slice(0, 300)}`,
  services: (names: Items) => `These services were left out: ${list(names)}.`,
  resources: (kinds: Items) => `Resources of these kinds were left out: ${list(kinds)}.`,
  quorumSize: (from: number, to: number) =>
    `The quorum has ${to} of the ${from} servers, because Highwater cannot run that number. The real quorum needs ${Math.floor(from / 2) + 1} of them to be up.`,
  limit: (what: ConfigOwner | 'partition', max: number, names: Items) =>
    `An import has at most ${max} ${what}s, so it is a representative part of the cluster. ${what === 'partition' ? 'Partitions of these topics' : `These ${what}s`} were left out: ${list(names)}.`,
};
