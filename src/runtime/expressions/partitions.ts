import { recordsOfReplica, type StoredRecord } from '../../projection/world-queries.ts';
import type { PartitionView, ReplicaView, View } from '../../projection/view.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { ExpressionFunction } from './functions.ts';
import type { Value } from './value.ts';
import { diagnose } from '../../projection/diagnosis/diagnose.ts';
import { isDown } from '../../projection/leading-replica.ts';
import { brokerById, replicaOn } from '../../projection/lookup.ts';

/** Expression functions for a partition, which is named like `orders-0`. */
export const PARTITION_FUNCTIONS = {
  leader: partitionFunction((one) => one.leader ?? -1),
  leaderEpoch: partitionFunction((one) => (one.leader === null ? null : one.leaderEpoch)),
  isr: partitionFunction((one) => one.isr),
  elr: partitionFunction((one) => one.elr ?? []),
  replicas: partitionFunction((one) => one.replicas),
  racks: partitionFunction(({ replicas }, { brokers }) => [
    ...new Set(brokers.flatMap(({ brokerId, rack }) => (replicas.includes(brokerId) ? (rack ?? []) : []))),
  ]),
  isAvailable: partitionFunction((one, view) => diagnose(one, view).kind !== 'unavailable'),
  leaderKnows: partitionFunction(({ key, leader, isr }, view) => {
    const broker = brokerById(view, leader);
    if (broker === undefined || isDown(broker)) return true;
    const own = replicaOn(broker, key);
    return own?.role === 'leader' && own.isr.length === isr.length && isr.every((id) => own.isr.includes(id));
  }),
  acceptsWrites: partitionFunction((one, view) => {
    const diagnosis = diagnose(one, view);
    return diagnosis.kind !== 'unavailable' && diagnosis.acceptsWrites;
  }),
  lostAcknowledged: { min: 0, max: 0, read: countLostAcknowledged },
  highWatermark: replicaFunction((one) => one.highWatermark),
  logEndOffset: replicaFunction((one) => one.logEndOffset),
  logStartOffset: replicaFunction((one) => one.logStartOffset),
  lastStableOffset: replicaFunction((one) => one.lastStableOffset),
  flushedOffset: replicaFunction((one) => one.flushedOffset),
  believedLeader: {
    min: 2,
    max: 2,
    read: (evidence, [key, broker]) => replicaOf(evidence, key, broker)?.leader ?? null,
  },
  value: {
    min: 2,
    max: 3,
    read: (evidence, [key, offset, broker]) =>
      recordsOf(evidence, key, broker).find((one) => one.offset === offset)?.value ?? null,
  },
  key: {
    min: 2,
    max: 3,
    read: (evidence, [key, offset, broker]) =>
      recordsOf(evidence, key, broker).find((one) => one.offset === offset)?.key ?? null,
  },
  values: logFunction(({ value }) => value),
  tombstones: logFunction(({ key, value }) => (value === null ? key : null)),
  offsetOf: {
    min: 2,
    max: 3,
    read: (evidence, [key, value, broker]) =>
      recordsOf(evidence, key, broker).find((one) => one.value === value)?.offset ?? null,
  },
} satisfies Readonly<Record<string, ExpressionFunction>>;

type Argument = Value | undefined;

function partitionFunction(read: (partition: PartitionView, view: View) => Value): ExpressionFunction {
  return {
    min: 1,
    max: 1,
    read: ({ view }, [key]) => {
      const partition = view.partitions.find((one) => one.key === key);
      return partition === undefined ? null : read(partition, view);
    },
  };
}

/** Defines a function of the replica on the broker in the second argument, which defaults to the leader. */
function replicaFunction(read: (replica: ReplicaView) => Value): ExpressionFunction {
  return {
    min: 1,
    max: 2,
    read: (evidence, [key, broker]) => {
      const replica = replicaOf(evidence, key, broker);
      return replica === undefined ? null : read(replica);
    },
  };
}

/** Defines a function that lists one text of each record that has it. Without the replica, the list is unknown. */
function logFunction(read: (record: StoredRecord) => string | null): ExpressionFunction {
  return {
    min: 1,
    max: 2,
    read: (evidence, [key, broker]) =>
      replicaOf(evidence, key, broker) === undefined
        ? null
        : recordsOf(evidence, key, broker).flatMap((record) => read(record) ?? []),
  };
}

function replicaOf({ view }: EvaluationContext, key: Argument, broker: Argument): ReplicaView | undefined {
  const brokerId = broker ?? view.partitions.find((one) => one.key === key)?.leader;
  return view.brokers.find((one) => one.brokerId === brokerId)?.replicas.find((one) => one.key === key);
}

/**
 * Counts the records acknowledged to a producer since the lesson opened that the partition leader does not have.
 * Returns null while one of the partitions is leaderless. Records sent with acks=0 have no offset and are matched by
 * value.
 */
export function countMissingRecords(evidence: EvaluationContext, client: Argument): number | null {
  const acknowledgments = evidence
    .happened('RecordsAcknowledged')
    .flatMap(({ event }) => (event.type === 'RecordsAcknowledged' && event.client === client ? [event] : []));
  const logs = new Map<string, ReadonlyMap<number, string | null>>();
  for (const key of new Set(acknowledgments.map(({ topic, partition }) => `${topic}-${partition}`))) {
    const leader = evidence.view.partitions.find((one) => one.key === key)?.leader ?? -1;
    if (leader < 0) return null;
    logs.set(key, new Map(recordsOf(evidence, key, leader).map(({ offset, value }) => [offset, value])));
  }
  return acknowledgments.reduce((sum, { topic, partition, baseOffset, values }) => {
    const log = logs.get(`${topic}-${partition}`) ?? new Map<number, string | null>();
    const isKept = (value: string, i: number): boolean =>
      baseOffset < 0 ? [...log.values()].includes(value) : log.get(baseOffset + i) === value;
    return sum + values.filter((value, i) => !isKept(value, i)).length;
  }, 0);
}

/**
 * Counts the acknowledged records of the whole run that a working leader has lost or overwritten. Retention and
 * compaction are no loss, and neither is an unavailable partition, whose records may come back.
 */
function countLostAcknowledged(evidence: EvaluationContext): number {
  const { view } = evidence;
  const logs = new Map<string, ReadonlyMap<number, string | null>>();
  const working = view.partitions.filter((one) => diagnose(one, view).kind !== 'unavailable');
  let count = 0;
  for (const { event } of evidence.everHappened('RecordsAcknowledged')) {
    // The invariants follow the records of acks=all, and acks=0 acknowledges nothing.
    if (event.type !== 'RecordsAcknowledged' || event.acks !== 1) continue;
    const key = `${event.topic}-${event.partition}`;
    const leader = working.some((one) => one.key === key) ? replicaOf(evidence, key, undefined) : undefined;
    if (leader === undefined) continue;
    const log =
      logs.get(key) ?? new Map(recordsOf(evidence, key, undefined).map(({ offset, value }) => [offset, value]));
    logs.set(key, log);
    count += event.values.filter(
      (value, i) => event.baseOffset + i >= leader.logEndOffset || (log.get(event.baseOffset + i) ?? value) !== value,
    ).length;
  }
  return evidence.lostCount + count;
}

function recordsOf({ view, world }: EvaluationContext, key: Argument, broker: Argument): readonly StoredRecord[] {
  const brokerId = broker ?? view.partitions.find((one) => one.key === key)?.leader;
  return typeof brokerId === 'number' && typeof key === 'string' ? (recordsOfReplica(world, brokerId, key) ?? []) : [];
}
