import type { PartitionImage } from '../../engine/metadata/cluster-image.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import type { Oracle, TracedLogs } from './oracle.ts';

/** The facts against which a statement is checked. `partition` is the one on the stage. */
export interface Subject {
  readonly oracle: Oracle;
  readonly key: string;
  readonly partition: PartitionImage;
  readonly logs: TracedLogs;
}

/** A pattern of English text, and the condition under which it is true. The condition receives the pattern's groups. */
export type Statement<Of = Subject> = readonly [pattern: RegExp, isTrue: (subject: Of, ...groups: string[]) => boolean];

export function numbersIn(text: string): number[] {
  return text.match(/\d+/g)?.map(Number) ?? [];
}

function isSameSet(text: string, ids: readonly number[] = []): boolean {
  return numbersIn(text).length === ids.length && numbersIn(text).every((id) => ids.includes(id));
}

/** Returns whether `count` partitions match. The page may leave out those that are being created. */
function isCountOf(
  oracle: Oracle,
  count: number,
  matches: (oracle: Oracle, partition: PartitionImage) => boolean,
): boolean {
  const matching = oracle.userPartitions().filter((partition) => matches(oracle, partition));
  return count <= matching.length && count >= matching.filter((one) => !isBeingCreated(oracle, one)).length;
}

/** Returns whether a new partition's running leader has yet to learn of it. */
function isBeingCreated(oracle: Oracle, { key, leader, leaderEpoch }: PartitionImage): boolean {
  if (leader === null || leader < 0 || leaderEpoch > 0) return false;
  return oracle.status(leader) === 'running' && oracle.replica(key, leader) === undefined;
}

function isUnderReplicated(oracle: Oracle, { key, replicas, adding }: PartitionImage): boolean {
  return oracle.knownIsr(key).length < replicas.length - adding.length;
}

function isLeaderless(oracle: Oracle, { key }: PartitionImage): boolean {
  return oracle.workingLeader(key) === null;
}

function hasEveryCommittedRecord({ logs }: Subject, brokerId: number): boolean {
  return logs.highWatermark === 0 || logs.isCommitted(brokerId, logs.highWatermark - 1);
}

/** Returns the number of records that a producer's current process has given up on. */
export function failedRecordCount({ trace }: Oracle, client: string): number {
  return trace
    .slice(trace.findLastIndex(({ host, event }) => host === client && event.type === 'ProcessStarting'))
    .reduce(
      (sum, { event }) => sum + (event.type === 'RecordsFailed' && event.client === client ? event.recordCount : 0),
      0,
    );
}

/** Statements about the present, anywhere on the page except in Why?. */
export const STATEMENTS: readonly Statement[] = [
  [
    /Broker (\d+) could not append what it fetched/g,
    ({ oracle, key }, id) => oracle.hasStoppedFetching(key, Number(id)),
  ],
  [/High watermark(?:: |\|)offset (\d+)/g, ({ logs }, offset) => logs.highWatermark === +offset],
  [/Broker (\d+) is the (?:new )?leader/g, ({ partition }, id) => partition.leader === +id],
  [/Broker \d+ is the (?:new )?leader/g, ({ oracle, key }) => oracle.workingLeader(key) !== null],
  [
    /Brokers? ((?:\d|, | and )+) (?:is|are) down/g,
    ({ oracle }, ids) => numbersIn(ids).every((id) => oracle.isDown(id)),
  ],
  [
    /Brokers ((?:\d|, | and )+) are down\./g,
    ({ oracle, partition }, ids) =>
      isSameSet(
        ids,
        partition.replicas.filter((id) => oracle.isDown(id)),
      ),
  ],
  [
    /All brokers are down/g,
    ({ oracle }) => serversOf(oracle.world).every(({ brokerId }) => brokerId === null || oracle.isDown(brokerId)),
  ],
  [/You killed broker (\d+)/g, ({ oracle }, id) => oracle.status(+id) === 'killed'],
  [
    /(?:Broker|Controller) (\d+) (?:is|was) (killed|paused)/g,
    ({ oracle }, id, status) => oracle.status(+id) === status,
  ],
  [
    /(zk\d|\w+[eo]r-\d+) was (killed|paused)(?! before| after)/g,
    ({ oracle }, host, status) => oracle.status(host) === status,
  ],
  [/(?:Broker|Controller) (\d+) is (?:starting|back|shutting down)/g, ({ oracle }, id) => !oracle.isDown(+id)],
  [/(zk\d|\w+er-\d+) is (?:starting|shutting down)/g, ({ oracle }, host) => !oracle.isDown(host)],
  [/Broker (\d+) is fenced/g, ({ oracle }, id) => !oracle.image.liveBrokers.includes(+id)],
  [/Broker (\d+) has caught up with the metadata log/g, ({ oracle }, id) => oracle.image.liveBrokers.includes(+id)],
  [/(\d+) became the (?:active )?controller/g, ({ oracle }, id) => oracle.image.controller === +id],
  [
    /The partition is unavailable|no leader to fetch from|sends them to the next leader/g,
    ({ oracle, key }) => oracle.workingLeader(key) === null,
  ],
  [/(\w+-\d+) is unavailable/g, ({ oracle }, key) => oracle.workingLeader(key) === null],
  [
    /(\w+-\d+) and (\w+-\d+) are unavailable/g,
    ({ oracle }, ...keys) => keys.every((key) => oracle.workingLeader(key) === null),
  ],
  [
    /and (\d+) more partitions are unavailable/g,
    ({ oracle }, count) =>
      +count < oracle.image.partitions.filter(({ key }) => oracle.workingLeader(key) === null).length,
  ],
  [/(\w+-\d+) has no leader/g, ({ oracle }, key) => oracle.partition(key)?.leader === -1],
  [/(\d+) partitions are unavailable/g, ({ oracle }, count) => isCountOf(oracle, +count, isLeaderless)],
  [/(\d+) partitions: under-replicated/g, ({ oracle }, count) => isCountOf(oracle, +count, isUnderReplicated)],
  [/(\d+) (?:more partitions|partitions:)/g, ({ oracle }, count) => +count <= oracle.userPartitions().length],
  [/All replicas are in sync/g, ({ oracle }) => isCountOf(oracle, 0, isUnderReplicated)],
  [
    /all (\d+) replicas are in sync/g,
    ({ oracle, key, partition: { replicas } }, count) =>
      replicas.length === +count && replicas.every((id) => oracle.knownIsr(key).includes(id) && !oracle.isDown(id)),
  ],
  [
    /(?:Only |: )(\d+)(?: of \d+)? replicas? (?:is|are) in sync/g,
    ({ oracle, key }, count) => oracle.knownIsr(key).length === +count,
  ],
  [
    /(\w+-\d+): (?:under-replicated, ISR )?(\d+)(?:\/| in sync)/g,
    ({ oracle }, key, count) => oracle.knownIsr(key).length === +count,
  ],
  [
    /The ISR for (\S+) (?:shrank|expanded) to \[(.*?)\]/g,
    ({ oracle }, key, ids) => isSameSet(ids, oracle.partition(key)?.isr),
  ],
  [
    /Brokers? ((?:\d|, | and )+) (?:is|are) out of the ISR/g,
    ({ oracle, key, partition: { replicas } }, ids) =>
      isSameSet(
        ids,
        replicas.filter((id) => !oracle.knownIsr(key).includes(id)),
      ),
  ],
  [
    /Broker (\d+) caught up and joined/g,
    ({ oracle, key }, id) => oracle.knownIsr(key).includes(+id) && !oracle.isDown(+id),
  ],
  [
    /Broker (\d+) is the preferred leader, but/g,
    ({ partition }, id) => partition.replicas[0] === +id && partition.leader !== +id,
  ],
  [
    /(?<!A leader )rejects writes with acks=all/g,
    ({ oracle, key }) => oracle.workingLeader(key) !== null && !oracle.acceptsWrites(key),
  ],
  [
    /cannot be committed without brokers? ((?:\d|, | and )+)/g,
    ({ oracle, key, partition }, ids) =>
      numbersIn(ids).every((id) => [...oracle.leaderIsr(key), ...partition.isr].includes(id)),
  ],
  [
    /is safe on brokers? ((?:\d|, | and )+)/g,
    (subject, ids) => numbersIn(ids).every((id) => hasEveryCommittedRecord(subject, id)),
  ],
  [/Topic (\S+) is being deleted/g, ({ oracle }, topic) => oracle.image.pendingDeletions.includes(topic)],
  [/only (?:one )?replica/g, ({ partition }) => partition.replicas.length === 1],
  [/(?:KRaft|ZooKeeper)(?: quorum)?[ |](\d)\/\d/g, ({ oracle }, count) => +count <= oracle.quorumReach()],
  [
    /Lag[^|]*\|(\d+)\|next offset (\d+)/g,
    ({ oracle, key, logs }, lag, next) => {
      const behind = Math.max(0, logs.highWatermark - +next);
      // An open transaction holds back the end that a read_committed consumer counts to.
      const hasTransactions = oracle.trace.some(
        ({ event }) => event.type === 'TransactionStateChanged' && event.partitions.includes(key),
      );
      return hasTransactions ? +lag <= behind : +lag === behind;
    },
  ],
  [
    /See how Apache Kafka works|See where each record goes/g,
    ({ oracle: { world } }) =>
      world.commands.every(
        ({ atUs, command }) => command.type === 'produce' || atUs < (world.scenario.openMs ?? 0) * 1000,
      ),
  ],
];

/** Statements on the card of a broker. */
export const CARD_STATEMENTS: readonly Statement<Subject & { readonly id: number }>[] = [
  [/\|Leader\|/g, ({ partition, id }) => partition.leader === id],
  [/\|Follower\|/g, ({ oracle, partition, id }) => partition.leader !== id && !oracle.isDown(id)],
  [
    /\|Stale leader\|/g,
    ({ oracle, partition, key, id }) => partition.leader !== id && oracle.replica(key, id)?.role.kind === 'leader',
  ],
  [
    /\|Elected\|/g,
    ({ oracle, partition, key, id }) => partition.leader === id && oracle.replica(key, id)?.role.kind !== 'leader',
  ],
  [
    /\|It stays the leader, and in the ISR/g,
    ({ partition, id }) => partition.leader === id && partition.isr.includes(id),
  ],
  [/\|Offline\|/g, ({ oracle, key, id }) => oracle.replica(key, id) === undefined],
  [/\|takes writes\|/g, ({ oracle, key, id }) => oracle.workingLeader(key) === id && oracle.acceptsWrites(key)],
  [/\|under min ISR\|/g, ({ oracle, key }) => !oracle.acceptsWrites(key)],
  [/\|in sync\|/g, ({ oracle, partition, id }) => partition.isr.includes(id) && oracle.status(id) === 'running'],
  [/\|out of sync\|/g, ({ partition, id }) => !partition.isr.includes(id)],
  [/\|leader: broker (\d+)\|(?!stale|actual)/g, ({ partition }, leader) => partition.leader === +leader],
  [/\|link to leader cut\|/g, ({ oracle, partition, id }) => oracle.isCut(id, partition.leader ?? -1)],
  [/\|(killed|paused)\b/g, ({ oracle, id }, status) => oracle.status(id) === status],
  [/\|fenced\|/g, ({ oracle, id }) => !oracle.image.liveBrokers.includes(id)],
  [
    /\|HW (\d+)\|/g,
    ({ oracle, key, id }, offset) => (oracle.replica(key, id)?.log.highWatermark ?? +offset) === +offset,
  ],
  [
    /\|LEO (\d+)\|/g,
    ({ oracle, key, id }, offset) => (oracle.replica(key, id)?.log.logEndOffset ?? +offset) === +offset,
  ],
];

/** Statements in Why?. Only the question and the first step are about the present. */
export const WHY_STATEMENTS: readonly Statement[] = [
  [
    /^Why is the high watermark of (\S+) at (\d+)/g,
    ({ oracle }, key, offset) => oracle.logs(key).highWatermark === +offset,
  ],
  [
    /^Why is broker (\d+) the leader of (\w+-\d+)/g,
    ({ oracle }, id, key) => oracle.partition(key)?.leader === +id && !oracle.isDown(+id),
  ],
  [/^Why does (\S+) have no/g, ({ oracle }, key) => oracle.workingLeader(key) === null],
  [
    /^Why is broker (\d+) (in|out of|not in) the ISR \w+ (\w+-\d+)/g,
    ({ oracle }, id, where, key) => oracle.partition(key)?.isr.includes(+id) === (where === 'in'),
  ],
  [
    /\?\|[^|]*\(ELR\) \{(.*?)\} is fenced/g,
    ({ oracle }, ids) => !numbersIn(ids).some((id) => oracle.image.liveBrokers.includes(id)),
  ],
  [
    /^Why[^|]* (\w+-\d+)[^|]*\?\|The leader is still broker (\d+)/g,
    ({ oracle }, key, id) =>
      key.includes('er-') || (oracle.partition(key)?.leader === +id && oracle.workingLeader(key) === null),
  ],
  [
    /^Why is the high watermark of \S+ at (\d+)\?\|(?:All in-sync[^|]*|The high watermark is[^|]*) (\d+)\./g,
    (_, asked, answered) => asked === answered,
  ],
];
