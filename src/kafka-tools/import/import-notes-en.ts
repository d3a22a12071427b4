import { idList } from './note-lists.ts';
import type { NoteTemplates } from './import-notes.ts';

export const importNotesEn: NoteTemplates = {
  brokersRenumbered: (note) =>
    `Brokers ${idList(note.from)} were renumbered to ${idList(note.to)}, because the largest broker id is 1000.`,
  brokersUnknown: (note) => `No replicas were described, so the brokers are ${idList(note.brokerIds)}.`,
  fewBrokers: (note) =>
    `With ${note.count === 1 ? 'one broker' : `${note.count} brokers`}, offsets.topic.replication.factor, transaction.state.log.replication.factor and transaction.state.log.min.isr are ${note.count}: with Kafka's defaults, consumer groups need three brokers.`,
  internalTopic: (note) => `${note.topic} was skipped, because Kafka creates it when it is needed.`,
  placedByKafka: (note) => `The replicas of topic ${note.topic} were not described, so they are placed automatically.`,
  partitionsAdded: (note) =>
    `Partitions ${idList(note.partitions)} of ${note.topic} were not described; they use the replicas of the first described partition.`,
  configLeftOut: (note) =>
    `${note.name} of topic ${note.topic} was skipped: ${note.reason ?? `it is not a Kafka ${note.release} config.`}`,
  configWarning: (note) => note.text.en,
  dead: (note) => `Brokers that are not a leader or in any ISR are assumed to be down: ${idList(note.brokerIds)}.`,
  cut: (note) =>
    `Broker ${note.from} is out of the ISR of partitions whose leader is broker ${note.to}. To reproduce this, the network link between them is cut.`,
  isrNotTaken: (note) =>
    `The ISR [${idList(note.isr)}] of ${note.partition} may differ here: no broker or network failure produces it together with the other partitions.`,
  elrNotTaken: (note) =>
    `The ELR [${idList(note.elr)}] or the last known leader of ${note.partition} may differ here: the import stops each broker at most once, and no order of those failures produces them.`,
  minIsrInferred: (note) =>
    `min.insync.replicas of topic ${note.topic} is assumed to be ${note.count}, the size of its ISR and ELR together.`,
  kraft: (note) =>
    `The output is from a KRaft cluster, so it runs as Kafka 4.4. Controllers ${idList(note.controllerIds)} were added.`,
  offlineNotTaken: (note) =>
    `${note.partition} has no leader in the description, but may have one here, because a broker that can lead it is running.`,
  observers: (note) =>
    `Apache Kafka has no observers, so those of topic ${note.topic} are ordinary replicas and join the ISR.`,
  brokerAdded: (note) =>
    `Broker ${note.brokerId} was added to answer requests, because every described broker is down.`,
  moreNotes: (note) => `Similar notes that are not listed: ${note.count}.`,
  groupNotNamed: (note) => `A table does not name its group, so the group is called ${note.group}.`,
  recordsNotTaken: () => 'Records and committed offsets are not imported, so the logs start empty.',
  groupWithoutMembers: (note) => `Group ${note.group} has no members, so it was skipped.`,
  groupWithoutTopics: (note) =>
    `The topics of group ${note.group} are unknown, so its members were skipped. Add the output of --describe without --members.`,
  membersNotNamed: (note) =>
    `The members of group ${note.group} are not listed, so they were skipped. Add the output of --describe, taken while the group is stable.`,
  assignorUnknown: (note) =>
    `The assignor ${note.assignor} of group ${note.group} is not built into Kafka, so its members use the default assignor.`,
  producersAdded: (note) =>
    note.count === 1
      ? 'A producer was added to generate traffic.'
      : `${note.count} producers were added to generate traffic.`,
  planAsCommands: (note) =>
    `The plan reassigns ${note.count === 1 ? 'a partition' : `${note.count} partitions`} at ${note.atMs / 1000} seconds.`,
  sentence: (note) => note.text.en,
  // The line is not quoted, because it could be a secret.
  unread: (note) => `Line ${note.line}${note.file === undefined ? '' : ` of ${note.file}`} could not be parsed.`,
};
