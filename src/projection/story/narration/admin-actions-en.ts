import { MAX_NAMED_ITEMS } from '../../narration/format.ts';
import { listWithAnd, pluralize } from '../../words-en.ts';
import { capitalized, partitions, partitionsWith, subjectWith } from './names-en.ts';

type Names = readonly string[];

const ROLLS = 'The active segment is closed when the next batch would take it past this size.';

/** English strings for the stories of the admin client's requests. */
export const adminActionsEn = {
  awaited: {
    controller: 'The admin client waits for the controller’s response.',
    configs: 'The admin client waits for a broker to write the change to ZooKeeper.',
    coordinator: 'The admin client waits for the group’s coordinator.',
    leader: 'The admin client waits for the partition’s leader.',
    replica: 'The admin client waits for that broker’s response.',
    noBroker: 'No broker is running, so the admin client retries until one is back or its call times out.',
    noQuorum: 'Metadata cannot change without a quorum, so the admin client waits until its call times out.',
    leaders: 'The controller has decided, and the brokers have yet to learn their roles.',
  },
  createTopic: {
    cause: (topics: Names) =>
      topics.length === 1 ? `Topic ${topics.join()} was requested.` : `${topics.length} topics were requested.`,
    outcome: (topic: string, partitionCount: number, replicaCount: number) => ({
      headline: `Topic ${topic} was created with ${pluralize(partitionCount, 'partition')}.`,
      detail: `The controller gave each partition ${pluralize(replicaCount, 'replica')}. A new topic is empty until a producer writes to it.`,
    }),
  },
  createPartitions: {
    more: (topic: string) => `More partitions were requested for ${topic}.`,
    fewer: (topic: string) => `Fewer partitions were requested for ${topic}.`,
    outcome: (topic: string, count: number) => `Topic ${topic} now has ${count} partitions.`,
    awaitsMetadata: (hosts: Names) =>
      `${hosts.length > MAX_NAMED_ITEMS ? `${hosts.length} clients` : listWithAnd(hosts)} will learn of the change with the next metadata refresh (metadata.max.age.ms).`,
    rebalancing: (group: string) => `Group ${group} divides the partitions among its members again.`,
    settled: 'Existing records stay where they are, but a key may go to another partition from now on.',
  },
  deleteTopic: {
    cause: (topic: string) => `The deletion of topic ${topic} was requested.`,
    awaited: 'Every replica has to delete its log first.',
    outcome: (topic: string) => ({
      headline: `Topic ${topic} was deleted.`,
      detail:
        'Its records are gone. A client that still uses it creates it again, empty, if auto.create.topics.enable allows that.',
    }),
  },
  alterConfig: {
    cause: (names: Names) =>
      `A change of ${names.length === 1 ? names.join() : pluralize(names.length, 'config')} was requested.`,
    owners: {
      topic: (topic: string) => `topic ${topic}`,
      group: (group: string) => `group ${group}`,
      allBrokers: 'the cluster',
    },
    outcome: (owner: string, setting: string | null) =>
      `${capitalized(owner)} now has ${setting ?? 'its new configs'}.`,
    applied: 'The brokers apply the change when they learn of it, without a restart.',
    meanings: {
      'min.insync.replicas':
        'A leader rejects writes with acks=all while its ISR is smaller than that. Since Kafka 3.7, the minimum is capped at the replication factor.',
      'unclean.leader.election.enable':
        'This decides whether an out-of-sync replica may become the leader when no in-sync one can, which can lose records.',
      'segment.bytes': ROLLS,
      'internal.segment.bytes': ROLLS,
    },
  },
  alterClientQuotas: {
    cause: 'A change of a quota was requested.',
    set: (clientId: string | null) => ({
      headline: clientId === null ? 'The default quota was set.' : `The quota of client id ${clientId} was set.`,
      detail: 'Each broker measures the rate by itself, and throttles a client that exceeds the quota.',
    }),
    removed: (clientId: string | null) => ({
      headline: clientId === null ? 'A default quota was removed.' : `A quota of client id ${clientId} was removed.`,
      detail: 'A client id without its own quota has the default quota, if there is one.',
    }),
  },
  reassign: {
    cause: (keys: Names) => `A reassignment of ${partitions(keys)} was requested.`,
    cancelling: (keys: Names) => `The reassignment of ${partitions(keys)} was called off.`,
    copying: (names: Names) =>
      `${subjectWith(names, 'has', 'have')} to fetch the whole log and join the ISR before an old replica is removed.`,
    finishing: 'The controller removes the old replicas once enough of the remaining ones are in sync.',
    outcome: (keys: Names) => `${partitionsWith(keys, 'was', 'were')} reassigned.`,
    cancelled: (keys: Names) => `${partitionsWith(keys, 'keeps its', 'keep their')} original replicas.`,
    replicas: (key: string, names: Names) => `${key} is on ${listWithAnd(names)}.`,
  },
  elect: {
    cause: {
      PREFERRED: 'A preferred leader election was requested.',
      UNCLEAN: 'An unclean leader election was requested.',
    },
    outcome: 'The election is over.',
    unchanged: 'The election changed no leader.',
  },
  fetchRecords: {
    cause: (offset: number, brokerId: number) => `A Fetch from offset ${offset} was requested from broker ${brokerId}.`,
    fetched: (offsets: string) => ({
      headline: `The Fetch returned ${offsets.includes('–') ? 'offsets' : 'offset'} ${offsets}.`,
      detail: 'A broker returns whole batches, from one segment.',
    }),
    nothing: (offset: number) => ({
      headline: `The Fetch from offset ${offset} returned no records.`,
      detail: 'A consumer gets only the records below the high watermark.',
    }),
  },
  deleteRecords: {
    cause: (key: string) => `A deletion of records in ${key} was requested.`,
    outcome: (key: string, offset: number) => ({
      headline: `The log of ${key} now starts at offset ${offset}.`,
      detail: 'Earlier records can no longer be read. The later ones keep their offsets.',
    }),
  },
  resetOffsets: {
    cause: (group: string) => `An offset reset was requested for group ${group}.`,
    outcome: (group: string, key: string, offset: number | null) => ({
      headline: `Group ${group} has a new committed offset.`,
      detail: `The next member reads ${key} from ${offset === null ? 'there' : `offset ${offset}`}. The records did not change.`,
    }),
  },
  deleteGroup: {
    cause: (group: string) => `The deletion of group ${group} was requested.`,
    outcome: (group: string) => ({
      headline: `Group ${group} was deleted.`,
      detail: 'Kafka has forgotten how far it had read. The records stay in their topics.',
    }),
  },
  alterShareGroupOffsets: {
    cause: (group: string) => `New start offsets were requested for ${group}.`,
    outcome: (group: string) => ({
      headline: `Share group ${group} has new start offsets.`,
      detail: 'Its earlier deliveries are forgotten, and the next member starts there.',
    }),
  },
  deleteShareGroupOffsets: {
    cause: (group: string) => `A deletion of offsets was requested for ${group}.`,
    outcome: (group: string) => ({
      headline: `Share group ${group} has forgotten that topic.`,
      detail: 'The group config share.auto.offset.reset decides where the next member starts.',
    }),
  },
  updateFeatures: {
    cause: 'A change of feature levels was requested.',
    outcome: (levels: Readonly<Record<string, number>>) => ({
      headline: 'The cluster has its new feature levels.',
      detail: `The metadata log records ${listWithAnd(Object.entries(levels).map(([name, level]) => `${name}=${level}`))}.`,
    }),
  },
  unregisterBroker: {
    cause: (id: number) => `The unregistration of broker ${id} was requested.`,
    outcome: (id: number) => `The controller removed the registration of broker ${id}.`,
  },
  voters: {
    cause: 'A change of the quorum’s voters was requested.',
    addRaftVoter: (id: number) => ({
      headline: `Controller ${id} is now a voter.`,
      detail: 'It counts towards the majority that commits metadata and elects the active controller.',
    }),
    removeRaftVoter: (id: number) => ({
      headline: `Controller ${id} is no longer a voter.`,
      detail: 'The majority is now counted among the remaining voters.',
    }),
  },
};
