import { pluralize } from '../../projection/words-en.ts';

/** English strings for topic and partition operations. */
export const operatorEn = {
  reassign: 'Reassign replicas…',
  reassignHint: 'to other brokers',
  cancelMove: 'Cancel reassignment',
  cancelMoveHint: 'keep the original replicas',
  elect: 'Elect a leader…',
  electHint: 'preferred or unclean',
  topicHead: (topic: string) => `Topic ${topic}`,
  addPartitions: 'Add several partitions…',
  deleteTopic: 'Delete the topic…',
  deleteTopicHint: 'with all its records',

  reassignOf: (key: string) => `Reassign the replicas of ${key}`,
  move: 'Reassign',
  pickBrokers: 'Target brokers',
  pickHint: 'The order matters: the first broker you pick is the preferred leader.',
  dead: 'down',
  onRack: (rack: string) => `rack ${rack}`,
  comes: (ids: string) => `Broker ${ids} replicates the whole log, then joins the ISR.`,
  goes: (ids: string) => `Broker ${ids} is removed once the others are in sync, and deletes its log.`,
  sameReplicas: 'This is the current assignment.',
  deadRefused: (ids: string) => `Broker ${ids} is down, so Kafka will reject the reassignment.`,
  deadAwaited: (ids: string) => `Broker ${ids} is down, so the reassignment will wait for it.`,
  oneRack: (rack: string) => `All replicas are on rack ${rack}. If that rack fails, the partition is unavailable.`,
  factorChanges: (before: number, after: number) => `The replication factor changes from ${before} to ${after}.`,

  moving: 'Reassignment in progress',
  moved: 'Reassigned',
  takenBack: 'Reassignment cancelled',
  epochSteps: {
    copies: 'a new leader epoch announces the new replica set',
    leads: (leader: number) => `broker ${leader}, one of the target replicas, becomes the leader`,
    announced: 'the leader stays and the final replica set is announced',
    leaves: (ids: string) => `broker ${ids} is removed and deletes its log`,
  },
  catchesUp: (id: number, has: number, end: number) => `broker ${id} has ${has} of ${end}`,
  waitsToCatchUp: 'waiting for all target replicas to join the ISR',

  electOf: (key: string) => `Elect the leader of ${key}`,
  electNow: 'Elect',
  preferred: 'Preferred election',
  preferredFree: (id: number) => `Broker ${id}, the preferred leader, is in sync, so no records will be lost.`,
  preferredLeads: (id: number) =>
    `Broker ${id}, the preferred leader, is already the leader. Kafka will report that no election is needed.`,
  preferredEmpty: (id: number) =>
    `Broker ${id} will become the leader. Its disk is new, so all earlier records will be lost.`,
  preferredOut: (id: number) =>
    `Broker ${id}, the preferred leader, is down or out of sync. Kafka will reject the election.`,
  unclean: 'Unclean election',
  uncleanNotNeeded: (id: number) =>
    `Broker ${id} is the leader and is running. Kafka will report that no election is needed.`,
  uncleanInSync: (id: number) =>
    `Broker ${id} is running and in sync, so it will become the leader and no records will be lost.`,
  uncleanNoCandidate: 'All replicas are down, so no leader can be elected.',
  uncleanCosts: (id: number, lost: number) =>
    `Broker ${id} was not in sync. It is missing at least ${pluralize(lost, 'committed record')}: ${lost === 1 ? 'it will be' : 'they will be'} lost permanently, even though ${lost === 1 ? 'it was' : 'they were'} acknowledged.`,
  uncleanCheap: (id: number) =>
    `Broker ${id} was not in sync, but it has every record known to be committed. Any later records that it is missing will be lost.`,

  addPartitionsOf: (topic: string) => `Add partitions to ${topic}`,
  partitionsTotal: 'Total partitions',
  partitionsNote: 'Partitions can be added but not removed. Existing keys may map to different partitions afterwards.',
  grow: 'Add',

  deleteTopicOf: (topic: string) => `Delete ${topic}`,
  deleteNow: 'Delete',
  deleteNote: (partitions: number) =>
    `This deletes all records in the topic’s ${pluralize(partitions, 'partition')}, on every broker. The deletion finishes when every replica has confirmed it.`,
  deleteWaits: (ids: string) =>
    `Broker ${ids} is down and hosts replicas of this topic, so the deletion will wait for it.`,
  beingDeleted: (topic: string) => `${topic} is being deleted`,
  deletionRuns: 'The replicas are deleting their logs.',
  deletionWaits: (ids: string) =>
    `The deletion is waiting for broker ${ids}, which hosts replicas and is down. Start it to continue.`,
  deletionWaitsForMove: 'The deletion is waiting for a reassignment to finish.',

  spread: (topic: string) => `${topic} across racks`,
  noRack: 'no rack',
  spreadGood: (racks: number) => `Every partition is on ${racks} racks.`,
  spreadPoor: (keys: string) => `${keys}: all replicas on one rack.`,
};

export type OperatorStrings = typeof operatorEn;
