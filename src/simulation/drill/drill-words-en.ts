import { pluralize } from '../../projection/words-en.ts';

/** How a cluster did in the failures that were played. A broken one does not work even without a failure. */
export type Survival =
  | { readonly kind: 'all'; readonly count: number }
  | { readonly kind: 'broken' }
  | {
      readonly kind: 'some';
      readonly survivedCount: number;
      readonly playedCount: number;
      readonly isComplete: boolean;
    };

export interface AssumedTopics {
  readonly names: string;
  readonly count: number;
  /** A topic that cannot be created has no replication factor here. */
  readonly factors: readonly number[];
}

interface Comparison {
  readonly subject: string;
  readonly topics: AssumedTopics;
  readonly factor: number;
}

function survives(survival: Survival): string {
  if (survival.kind === 'all') return `survives all ${survival.count} failures`;
  if (survival.kind === 'broken') return 'does not work even without a failure';
  const { survivedCount, playedCount, isComplete } = survival;
  const share = survivedCount === 0 ? 'none' : `only ${survivedCount}`;
  if (isComplete) return `survives ${share} of ${playedCount} failures`;
  return playedCount === 1
    ? 'does not survive the one failure that was played'
    : `survives ${share} of the ${playedCount} failures that were played`;
}

function assumed({ names, count }: AssumedTopics): string {
  return `the assumed ${count === 1 ? 'topic' : 'topics'} ${names}`;
}

function assumedHave(topics: AssumedTopics): string {
  return `${assumed(topics)} ${topics.count === 1 ? 'has' : 'have'}`;
}

function factorsOf({ factors }: AssumedTopics): string {
  return factors.length === 0 ? '' : ` with replication factor ${factors.join(' or ')}`;
}

/** English strings for the result of a drill. */
export const drillEn = {
  header: ['Failure', 'Survived', 'Writes', 'Reads', 'Commits', 'Acked records'],
  failures: {
    none: 'No failure',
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
  notPlayed: 'Not played',
  stop: 'Stop',
  fail: 'Some fail',
  pause: (seconds: number) => `Pause ${seconds} s`,
  allGroups: 'all groups',
  someGroups: 'some groups',
  verdict: {
    ownCluster: 'The cluster',
    assumedCluster: 'The cluster was assumed, and with these settings it',
    sentence: (subject: string, survival: Survival, topics: AssumedTopics | null) =>
      `${subject} ${survives(survival)}${topics === null ? '' : `, given ${assumed(topics)}${factorsOf(topics)}`}`,
    sameIfReplicated: ({ subject, topics, factor }: Comparison, survival: Survival) =>
      `${subject} ${survives(survival)}, whether ${assumedHave(topics)} ${factor} replicas or the default of one`,
    otherIfReplicated: ({ subject, topics, factor }: Comparison, replicated: Survival, own: Survival) =>
      `${subject} ${survives(replicated)} if ${assumedHave(topics)} ${factor} replicas, but it ${survives(own)} with the default of one replica`,
    undecided: (unplayedCount: number, count: number) =>
      `There is no verdict, because the drill played ${unplayedCount === count ? 'none' : `only ${count - unplayedCount}`} of its ${count} failures`,
  },
  survivedIfReplicated: (factor: number) =>
    `The cause is an assumed topic. With ${factor} replicas, the same run succeeds.`,
  noVerdict: 'The drill gives no verdict on input that it could not read.',
  headings: { warnings: 'Warnings', assumptions: 'Assumptions', links: 'Links' },
  cluster: (factor: number | null, isAssumed: boolean, seconds: number) =>
    `Offsets topic: ${factor === null ? 'cannot be created' : `replication factor ${factor}`}${isAssumed ? ' (assumed; with Kafka’s default of 3, no group could commit)' : ''}. Broker session timeout: ${seconds} s`,
  method:
    'A failure is survived if writes, reads and commits resume while it lasts, no application sees a failed send or another error, and no acknowledged record is lost. Clients in a failed zone do not count. Pauses are measured at the brokers. After a power cut, a client can take its request.timeout.ms longer to notice.',
  weakAcks: 'Each failure was played once. Without acks=all, the same failure at another moment can lose records.',
  offsetsOf: (key: string, groups: string | null) =>
    `${key}, which stores the offsets of ${groups === null ? 'any group that hashes to it' : `group ${groups}`},`,
  transactionsOf: (key: string) => `${key}, without which a transactional producer that hashes to it cannot write,`,
  shareStateOf: (key: string) => `${key}, which stores the acknowledgments of share groups,`,
  outsideZones: (hosts: string) => `These servers have no zone, so they are assumed to outlive every zone: ${hosts}.`,
  clientsAssumed: (version: string) =>
    `The applications are assumed to use the Java clients of Kafka ${version}, to set no other configs in their code, to have written to every partition before, and not to repeat a failed send.`,
  warnings: {
    noTransactionLog: (factor: number) =>
      `No transactional producer can start, because transaction.state.log.replication.factor=${factor} exceeds the number of brokers.`,
    weakTransactionLog: (factor: number, minIsr: number) =>
      `The transaction log has replication factor ${factor} and min ISR ${minIsr}, so the failure of one broker can stop a transactional producer.`,
    timeout: (setting: string, seconds: number) =>
      `A client has ${setting}. A real failover can take ${seconds} s, so its calls may time out even where they succeed here.`,
  },
  clients: {
    startFailed: (client: string, error: string) => `Client ${client} does not start. ${error}`,
    clientFailed: (client: string, error: string) => `Client ${client} fails with ${error}`,
    sendsFailed: (client: string, count: number, error: string) =>
      `${pluralize(count, 'send')} of ${client} failed with ${error}`,
    sendsExpired: (
      client: string,
      count: number,
      error: string,
      pause: { readonly seconds: number; readonly deliveryTimeoutMs: number },
    ) =>
      `The pause of ${pause.seconds} s exceeds delivery.timeout.ms=${pause.deliveryTimeoutMs}, so ${pluralize(count, 'send')} of ${client} failed with ${error}.`,
    commitTimedOut: (client: string) =>
      `A commitSync() of ${client} exceeded default.api.timeout.ms, and threw TimeoutException.`,
    producerStalled: (client: string) => `Producer ${client} gets no further with its sends or its transaction.`,
    groupStalled: (group: string) => `Group ${group} reads nothing, although its topics get new records.`,
  },
  causes: {
    works: (): string => 'The servers start, the producers write, and the groups join and read.',
    notPlayed: (): string => 'This was not played, because the run without a failure already fails.',
    tooFewBrokers: (topic: string, factor: number, brokerCount: number) =>
      `Topic ${topic} cannot be created, because it has replication factor ${factor} and the cluster has ${pluralize(brokerCount, 'broker')}.`,
    unwritable: (topic: string) =>
      `Topic ${topic} takes no writes, because it cannot be created or its producer gets no acknowledgment.`,
    unaffected: (): string => 'No partition depends on what failed.',
    quorumKept: (servers: string) => `The other ${servers} are still a majority.`,
    quorumLostHarmlessly: (servers: string) =>
      `The leaders go on without a quorum of ${servers}, but a broker that fails now cannot be replaced.`,
    failover: (): string => 'Once the session has expired, enough in-sync replicas are left to take over.',
    handover: (): string =>
      'Each broker hands over its partitions before it stops, and enough in-sync replicas are left.',
    noOffsetsTopic: (): string =>
      'No group can join or commit, because offsets.topic.replication.factor, which is 3 by default, exceeds the number of brokers.',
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
