import { pluralize } from '../../projection/words-en.ts';

/** English strings for the result of a drill. */
export const drillEn = {
  header: ['Failure', 'Survived', 'Writes', 'Reads', 'Commits', 'Acknowledged records'],
  failures: {
    broker: (id: number) => `Broker ${id} is killed`,
    kraft: (id: number) => `Controller ${id} is killed`,
    zookeeper: (id: number) => `ZooKeeper server ${id} is killed`,
    zone: (rack: string) => `Zone ${rack} loses power`,
    rollingRestart: 'Rolling restart',
  },
  servers: { kraft: 'controllers', zookeeper: 'ZooKeeper servers' },
  yes: 'Yes',
  no: 'No',
  kept: 'None lost',
  lost: 'Some lost',
  continues: 'Continue',
  stop: 'Stop',
  pause: (seconds: number) => `Pause ${seconds} s`,
  allGroups: 'all groups',
  someGroups: 'some groups',
  verdict: (failed: number, all: number) =>
    failed === 0
      ? `The cluster survives all ${all} failures`
      : `The cluster survives ${failed === all ? 'none' : `only ${all - failed}`} of ${all} failures`,
  cluster: (factor: number | null, isAssumed: boolean, seconds: number) =>
    `Offsets topic: ${factor === null ? 'cannot be created' : `replication factor ${factor}`}${isAssumed ? ' (assumed; with Kafka’s default of 3, no group could commit)' : ''}. Broker session timeout: ${seconds} s`,
  method:
    'A failure is survived if writes, reads and commits resume while it lasts, and no acknowledged record is lost. Pauses are measured at the brokers. After a power cut, a client can take its request.timeout.ms longer to notice.',
  weakAcks: 'Each failure was played once. Without acks=all, the same failure at another moment can lose records.',
  offsetsOf: (key: string, groups: string | null) =>
    `${key}, which stores the offsets of ${groups === null ? 'any group that hashes to it' : `group ${groups}`},`,
  transactionsOf: (key: string) => `${key}, without which a transactional producer that hashes to it cannot write,`,
  shareStateOf: (key: string) => `${key}, which stores the acknowledgments of share groups,`,
  outsideZones: (hosts: string) => `These servers have no zone, so they are assumed to outlive every zone: ${hosts}.`,
  causes: {
    unwritable: (topic: string) =>
      `Topic ${topic} takes no writes even without a failure, because it cannot be created or its producer gets no acknowledgment.`,
    unaffected: (): string => 'No partition depends on what failed.',
    quorumKept: (servers: string) => `The other ${servers} are still a majority.`,
    quorumLostHarmlessly: (servers: string) =>
      `The leaders go on without a quorum of ${servers}, but a broker that fails now cannot be replaced.`,
    failover: (): string => 'Once the session has expired, enough in-sync replicas are left to take over.',
    handover: (): string =>
      'Each broker hands over its partitions before it stops, and enough in-sync replicas are left.',
    noOffsetsTopic: (): string =>
      'No group can commit even without a failure, because offsets.topic.replication.factor exceeds the number of brokers.',
    quorumLost: (servers: string, left: number, voters: number) =>
      `With ${left} of ${voters} ${servers} there is no majority, so no leader can be elected and no ISR can shrink.`,
    lost: (key: string) =>
      `A record of ${key} counted as written before the new leader had it, which acks=all prevents.`,
    noReplica: (partition: string, replicas: readonly number[]) =>
      replicas.length === 1
        ? `${partition} has its only replica on broker ${replicas[0]}.`
        : `${partition} has all its replicas on the brokers that are down (${replicas.join(', ')}).`,
    belowMinIsr: (partition: string, isrSize: number, minIsr: number) =>
      `${partition} has ${pluralize(isrSize, 'in-sync replica')} left, but min.insync.replicas requires ${minIsr}.`,
    noFailover: (partition: string) => `${partition} did not fail over within two session timeouts.`,
  },
};

export type DrillWords = typeof drillEn;
