import { MAX_NAMED_ITEMS } from '../../narration/format.ts';
import { incidentInEnglish } from '../../narration/incidents-en.ts';
import { listWithAnd, nounFor, pluralize } from '../../words-en.ts';

const NUMBERS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine'];

function recordsWere(count: number): string {
  return `${NUMBERS[count] ?? count} ${count === 1 ? 'record was' : 'records were'}`;
}

/** Formats numbers as `partition 1` or `partitions 0 and 2`, or counts them if there are many. */
function partitions(numbers: readonly number[], noun = 'partition'): string {
  if (numbers.length > MAX_NAMED_ITEMS) return `${numbers.length} partitions`;
  return `${nounFor(numbers.length, noun)} ${listWithAnd(numbers.toSorted((a, b) => a - b))}`;
}

function partitionsAre(numbers: readonly number[]): string {
  return `${partitions(numbers, 'Partition')} ${numbers.length === 1 ? 'is' : 'are'}`;
}

function rowsAre(keys: readonly string[]): string {
  if (keys.length === 1) return `${keys[0]} is`;
  return `${keys[0]} and ${keys.length === 2 ? keys[1] : `${keys.length - 1} more partitions`} are`;
}

function killed(host: string, isByUser: boolean): string {
  return isByUser ? `You killed ${host}` : `${host} was killed`;
}

/** English strings for the narrator's reports on a topic and its applications. */
export const applicationEn = {
  welcome: {
    headline: 'See where each record goes, and who reads it',
    detail: 'Add a partition and send a message with a key. Then add a consumer, and kill one.',
  },
  available: (topic: string) => `Topic ${topic} is available for writes and reads.`,
  onePartition: {
    headline: 'Records are appended in order, and reading does not remove them.',
    detail: 'Each consumer keeps its own position in the partition.',
  },
  manyPartitions: {
    headline: 'A record’s key decides its partition.',
    detail: 'Order holds only within a partition. In a consumer group, each partition is read by one consumer.',
  },
  unavailable: (numbers: readonly number[]) => `${partitionsAre(numbers)} unavailable.`,
  untilElection: (numbers: readonly number[]) => `${partitionsAre(numbers)} unavailable until a new leader is elected.`,
  rows: {
    unavailable: (keys: readonly string[]) => `${rowsAre(keys)} unavailable.`,
    untilElection: (keys: readonly string[]) =>
      `${rowsAre(keys)} unavailable until ${keys.length === 1 ? 'a new leader is' : 'new leaders are'} elected.`,
    about: (key: string, sentence: string) => `${key}: ${sentence}`,
  },
  share: {
    members: (group: string, count: number) => `Share group ${group} has ${pluralize(count, 'member')}.`,
    detail: 'In a share group, consumers lock records instead of owning partitions, so several can read one partition.',
    newDetail:
      'Partitions are assigned with a later heartbeat. By default, a new share group starts at the end of the log.',
    record: (offset: number, key: string | null) => `Offset ${offset}${key === null ? '' : ` of ${key}`}`,
    stillLocked: (offset: number) => `Offset ${offset} is still locked for it.`,
    stillLockedDetail: 'The leader has not seen its connection close, so it waits for the lock to expire.',
    failed: {
      release: (record: string, client: string, count: number) =>
        `${record} was released by ${client} in delivery ${count}.`,
      reject: (record: string, client: string) => `${record} was rejected by ${client}.`,
      lockExpired: (record: string, client: string) => `${record} was taken back from ${client}: its lock expired.`,
      sessionClosed: (record: string, client: string) => `${record} was taken back from ${client}: its session ended.`,
    },
    retryDetail: (limit: number) =>
      `Later records need not wait for it, but the start offset does. After ${limit} failed deliveries, it is archived.`,
    accepted: (count: number) => `It was then acknowledged in delivery ${count}.`,
    archived: (record: string, count: number) => `${record} was archived after ${count} deliveries.`,
    archivedDetail: 'The share group will not get it again. Archiving does not remove a record from the log.',
  },
  memberIs: {
    killedByUser: (host: string) => `${killed(host, true)}.`,
    killed: (host: string) => `${killed(host, false)}.`,
    paused: (host: string) => `${host} is paused.`,
    off: (host: string) => `${host} lost power.`,
    stopped: (host: string) => `${host} has stopped.`,
  },
  cannotCommit: (group: string) => `Group ${group} cannot commit offsets.`,
  cannotCommitDetail: (key: string) => `Its coordinator is the leader of ${key}, and that partition is offline.`,
  stillMember: 'It is still a member of its group.',
  notRead: (numbers: readonly number[]) => `${partitionsAre(numbers)} still assigned to it.`,
  awaitsSession: (config: string) =>
    `The coordinator removes a member only after ${config} without a heartbeat. Then the group rebalances.`,
  awaitsStaticMember: (config: string) =>
    `A static member that returns within ${config} keeps its partitions, without a rebalance.`,
  triggers: {
    joined: (host: string) => `${host} joined.`,
    left: (host: string) => `${host} left.`,
    expired: (host: string) => `The session of ${host} expired.`,
  },
  rebalancing: (group: string) => `Group ${group} is rebalancing.`,
  joining: (host: string, group: string) => `${host} is joining group ${group}.`,
  joiningDetail: 'It finds the broker that coordinates the group, and asks to become a member.',
  restarting: (host: string) => `${host} restarts with its new settings.`,
  restartingDetail: 'It leaves its group and joins again. Records that arrive in the meantime add to the lag.',
  slow: (host: string, seconds: number) => `${host} needs ${seconds} s for each record, so it lags behind.`,
  slowDetail: (lag: number) =>
    `Its lag is ${pluralize(lag, 'record')}. Producers do not wait for it: the records stay in the log until it gets to them.`,
  readsFollower: (host: string, id: number) => `The leader told ${host} to read from a follower, broker ${id}.`,
  readsFollowerDetail: 'That replica is in the consumer’s own rack (client.rack). Writes still go to the leader.',
  aborted: (host: string) => `The transaction of ${host} was aborted.`,
  abortedAfterKill: 'Its transaction was aborted.',
  abortedDetail: 'The aborted records stay in the log, but read_committed consumers skip them.',
  rebalancingDetail: {
    untold: 'The members learn of it in the response to their next heartbeat.',
    first: 'In a rebalance, the partitions are divided among the group’s current members.',
    eager: 'Every member gives up its partitions and rejoins. Then the partitions are divided again.',
    incremental: 'The members keep reading, and give up only the partitions that move.',
  },
  awaitsMember: (host: string) =>
    `Every member must rejoin, so the coordinator waits until the old session of ${host} expires.`,
  assigned: (group: string) => `Group ${group} has a new assignment.`,
  assigning: 'The coordinator’s responses are bringing the members their partitions.',
  rebalanced: (group: string) => `Group ${group} finished rebalancing.`,
  owns: (host: string, numbers: readonly number[]) => `${host} has ${partitions(numbers)}.`,
  shared: (memberCount: number, count: number) => `${memberCount} members share ${count} partitions.`,
  idle: (hosts: readonly string[], memberCount: number, count: number) =>
    `${hosts.length === 1 ? `${hosts[0]} is` : `${hosts.length} consumers are`} idle: the group has ${memberCount} members and only ${pluralize(count, 'partition')}.`,
  idleDetail:
    'In a consumer group, each partition is read by one consumer. An idle one can take over when another leaves.',
  empty: (group: string) => `Group ${group} has no members.`,
  emptyDetail: 'Kafka keeps its committed offsets, and the next member resumes there. They can be reset now.',
  noOffsetsDetail: 'It has no committed offset, so auto.offset.reset decides where the next member starts.',
  reset: (group: string, partition: number, offset: number) =>
    `Group ${group} was reset to offset ${offset} of partition ${partition}.`,
  resetDetail: 'Only the committed offset changed, not the records. The next member to start reads from there.',
  killed: {
    repeated: (host: string, isByUser: boolean) => `${killed(host, isByUser)} before it committed.`,
    skipped: (host: string, isByUser: boolean) => `${killed(host, isByUser)} after it committed.`,
  },
  counts: {
    twice: (count: number) => `${recordsWere(count)} processed twice.`,
    repeated: (count: number) => `${recordsWere(count)} processed again.`,
    skipped: (count: number) => `${recordsWere(count)} skipped.`,
  },
  incident: incidentInEnglish,
  guarantees: { repeated: 'This is at-least-once delivery.', skipped: 'This is at-most-once delivery.' },
  failedToStart: (host: string) => `${host} failed to start.`,
  fenced: (host: string) => `${host} was fenced, and has stopped processing.`,
  fencedDetail: 'Its transactional.id has a newer producer epoch, so Kafka rejects its writes and commits.',
  poison: (partition: number, offset: number) => `The record at offset ${offset} blocks partition ${partition}.`,
  poisonDetail: (host: string) =>
    `${host} fails on this poison record and reads it again each time, so the records after it wait.`,
  openTransaction: (offset: number) =>
    `A transaction is open, so the read_committed consumer waits at offset ${offset}.`,
  openTransactionDetail: (host: string, key: string) =>
    `${host} is at the last stable offset of ${key}. The next records are replicated, but wait for a COMMIT or ABORT marker.`,
  ackLost: (host: string) => `The acknowledgment to ${host} was lost.`,
  ackLostDetail: (partition: number, offset: number) =>
    `The leader stored the batch at offset ${offset} of partition ${partition}, but the producer cannot know that.`,
  storedOnce: (host: string, count: number) =>
    `${host} retried, and the ${count === 1 ? 'record was' : 'records were'} stored only once.`,
  storedOnceDetail: (partition: number, offset: number) =>
    `The producer is idempotent: the leader recognized the sequence number, and acknowledged offset ${offset} of partition ${partition} again.`,
  storedTwice: (host: string, count: number) =>
    `${host} retried, and ${count === 1 ? 'the record was' : `${count} records were`} stored twice.`,
  storedTwiceDetail: (partition: number, first: number, second: number) =>
    `Without idempotence, a retry looks like a new batch. The batch was stored at offset ${first} of partition ${partition}, and again at ${second}.`,
};
