import { type Guarantee, isAboutProcessing, type LogGuarantee } from '../../engine/world/claim.ts';
import { type World, runnerOf } from '../../engine/world/world-state.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { TraceEvent, View } from '../../projection/view.ts';
import type { PartitionImage } from '../../engine/metadata/cluster-image.ts';
import type { LogState } from '../../engine/log/log-state.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { recordsOfReplica, type StoredRecord } from '../../projection/world-queries.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { valuesOf } from '../../engine/client/producer/accumulator.ts';
import { parseGeneratedValue } from '../../engine/client/producer/workload.ts';
import { currentReplica, servingLog } from './leader-logs.ts';
import { findOutputViolation, OUTPUT_EVENTS, type ProcessingViolation } from './processor-output.ts';
import { findGroupViolation } from './processing-guarantees.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

export type GuaranteeViolation = LogViolation | ProcessingViolation;

/** The record that violates a guarantee of the log. Every violation except a loss also involves a second record. */
export interface LogViolation {
  readonly guarantee: LogGuarantee;
  readonly topic: string;
  readonly partition: number;
  /** The offset of the lost record (-1 with acks=0), the second copy, the overtaken record or the difference. */
  readonly offset: number;
  readonly value: string | null;
  /** The first copy, the record that overtook, or the follower's record. */
  readonly otherOffset?: number;
  readonly otherValue?: string | null;
  /** The producer, if it is known. */
  readonly client?: string;
  /** The leader, followed by the follower that differs from it. */
  readonly brokerIds: readonly number[];
}

/** The guarantees are judged from the acknowledgements that producers received and what the logs hold, whatever the settings are. */
export interface GuaranteeEvidence {
  readonly world: World;
  /** The run's events so far, of at least the types in `GUARANTEE_EVENTS`. */
  readonly trace: readonly TraceRecord[];
  readonly view: Pick<View, 'processing'>;
}

export const GUARANTEE_EVENTS: readonly TraceEvent['type'][] = ['RecordsFailed', ...OUTPUT_EVENTS];

interface AcknowledgedRecord {
  readonly client: string;
  readonly offset: number;
  readonly value: string;
}

interface PartitionEvidence extends Omit<GuaranteeEvidence, 'view'> {
  readonly image: PartitionImage;
  readonly leader: number;
  readonly log: LogState;
  /** The leader's records by offset, in ascending order. */
  readonly records: ReadonlyMap<number, StoredRecord>;
  readonly acknowledged: readonly AcknowledgedRecord[];
}

type Finding = Omit<LogViolation, 'guarantee' | 'topic' | 'partition' | 'brokerIds'> & {
  readonly follower?: number;
};

const CHECKS: Readonly<Record<LogGuarantee, (partition: PartitionEvidence) => Finding | null>> = {
  'no-loss': findLoss,
  'no-duplicates': findDuplicate,
  ordered: findReordering,
  'no-divergence': findDivergence,
};

/** Returns the first violation of a guarantee. Only partitions whose leader is serving can be judged. */
export function findViolation(
  guarantee: Guarantee,
  { world, trace, view }: GuaranteeEvidence,
  group?: string,
): GuaranteeViolation | null {
  if (isAboutProcessing(guarantee))
    return (
      findOutputViolation(guarantee, world, trace, group) ??
      findGroupViolation(
        guarantee,
        world,
        view.processing.filter(({ groupId }) => group === undefined || groupId === group),
      )
    );
  const acknowledgedByKey = acknowledgedRecordsOf(trace);
  for (const image of clusterImage(world).partitions) {
    const { topic, partition, leader, key } = image;
    const acknowledged = acknowledgedByKey.get(key);
    if (acknowledged === undefined || leader === null) continue;
    const log = servingLog(world, image);
    if (log === null) continue;
    const records = new Map(recordsOfReplica(world, leader, key)?.map((record) => [record.offset, record]));
    const found = CHECKS[guarantee]({ world, trace, image, leader, log, records, acknowledged });
    if (found === null) continue;
    const { follower, ...rest } = found;
    return { guarantee, topic, partition, ...rest, brokerIds: follower === undefined ? [leader] : [leader, follower] };
  }
  return null;
}

/** Returns the acknowledged records of each partition since its topic was last created. */
function acknowledgedRecordsOf(trace: readonly TraceRecord[]): ReadonlyMap<string, readonly AcknowledgedRecord[]> {
  const byKey = new Map<string, AcknowledgedRecord[]>();
  for (const { event } of trace) {
    if (event.type === 'TopicCreated')
      for (const key of byKey.keys()) if (parsePartitionName(key).topic === event.topic) byKey.delete(key);
    if (event.type !== 'RecordsAcknowledged') continue;
    const { client, baseOffset, values, topic, partition } = event;
    const records = byKey.get(`${topic}-${partition}`) ?? [];
    values.forEach((value, i) => records.push({ client, value, offset: baseOffset < 0 ? -1 : baseOffset + i }));
    byKey.set(`${topic}-${partition}`, records);
  }
  return byKey;
}

function holds(record: StoredRecord | undefined, value: string): boolean {
  return record !== undefined && (record.value ?? '') === value;
}

/**
 * Finds an acknowledged record that the leader lacks. While a replica outside the ISR has a copy, an operator could
 * still recover it. Retention and compaction do not count as loss.
 */
function findLoss({ world, trace, image, log, records, acknowledged }: PartitionEvidence): Finding | null {
  const isCompacted = trace.some(
    ({ event }) => event.type === 'LogCleaned' && event.topic === image.topic && event.partition === image.partition,
  );
  const isRemoved = (offset: number): boolean =>
    !records.has(offset) && (offset < log.logStartOffset || (isCompacted && offset < log.logEndOffset));
  const missing = acknowledged.filter(
    ({ offset, value }) => offset >= 0 && !holds(records.get(offset), value) && !isRemoved(offset),
  );
  if (missing.length === 0)
    return isCompacted || log.logStartOffset > 0 ? null : findLossWithoutOffset(records, acknowledged);
  const copies = image.replicas
    .filter((id) => !image.isr.includes(id))
    .flatMap((id) => recordsOfReplica(world, id, image.key) ?? []);
  return missing.find(({ offset, value }) => !copies.some((one) => one.offset === offset && holds(one, value))) ?? null;
}

/** With acks=0, a missing record may still be on its way, until one that its producer sent later has arrived. */
function findLossWithoutOffset(
  records: PartitionEvidence['records'],
  acknowledged: readonly AcknowledgedRecord[],
): Finding | null {
  const sent = acknowledged.filter(({ offset }) => offset < 0);
  if (sent.length === 0) return null;
  const values = new Set([...records.values()].map(({ value }) => value ?? ''));
  const lastArrived = new Map(sent.flatMap(({ client, value }, i) => (values.has(value) ? [[client, i]] : [])));
  return sent.find(({ client, value }, i) => !values.has(value) && i < (lastArrived.get(client) ?? -1)) ?? null;
}

/** Finds a value that is committed more often than it was sent. */
function findDuplicate(partition: PartitionEvidence): Finding | null {
  const offsetsOf = new Map<string, number[]>();
  for (const { offset, value } of partition.records.values()) {
    if (offset >= partition.log.highWatermark) break;
    const offsets = [...(offsetsOf.get(value ?? '') ?? []), offset];
    offsetsOf.set(value ?? '', offsets);
    if (offsets.length === 1 || offsets.length <= sendCount(partition, value ?? '')) continue;
    const client = partition.acknowledged.find((one) => one.value === value)?.client;
    return {
      offset,
      value,
      otherOffset: offsets[0] as number,
      otherValue: value,
      ...(client === undefined ? {} : { client }),
    };
  }
  return null;
}

/** Counts the records with this value that applications sent: acknowledged ones, failed ones and those in progress. */
function sendCount({ world, trace, image, acknowledged }: PartitionEvidence, value: string): number {
  const isHere = ({ topic, partition }: { readonly topic: string; readonly partition: number }): boolean =>
    topic === image.topic && partition === image.partition;
  const failed = trace.flatMap(({ event }) => (event.type === 'RecordsFailed' && isHere(event) ? event.values : []));
  const inProgress = world.runners.flatMap(({ state: { process } }) => {
    const producer = producerInProcess(process.state);
    if (producer === null) return [];
    const { queues, requests } = producer;
    const batches = [...mapValues(queues).flat(), ...mapValues(requests).flatMap((request) => request.batches)];
    return batches.filter(isHere).flatMap(valuesOf);
  });
  return [...acknowledged.map((one) => one.value), ...failed, ...inProgress].filter((one) => one === value).length;
}

/** Finds two committed records of one producer whose offsets contradict the order in which they were sent. */
function findReordering({ world, log, records, acknowledged }: PartitionEvidence): Finding | null {
  const present = acknowledged
    .filter(({ offset, value }) => offset < log.highWatermark && holds(records.get(offset), value))
    .sort((a, b) => a.offset - b.offset);
  const latest = new Map<string, AcknowledgedRecord & { readonly position: number }>();
  for (const record of present) {
    const order = sendOrderOf(world, record.client, record.value);
    if (order === null) continue;
    const source = `${record.client} ${order.source}`;
    const later = latest.get(source);
    if (later !== undefined && later.position > order.position)
      return { ...record, otherOffset: later.offset, otherValue: later.value };
    latest.set(source, { ...record, position: order.position });
  }
  return null;
}

/** Returns a record's position among its producer's `produce` commands, or among those of one process's workload. */
function sendOrderOf(
  world: World,
  client: string,
  value: string,
): { readonly source: string; readonly position: number } | null {
  const [first, second] = world.commands.filter(
    ({ command }) => command.type === 'produce' && command.client === client && command.value === value,
  );
  if (first !== undefined) return second === undefined ? { source: 'commands', position: first.id } : null;
  // A processor forwards the numbers of other producers.
  if (runnerOf(world, client)?.environment.spec.process.kind === 'processor') return null;
  const generated = parseGeneratedValue(value);
  return generated === null ? null : { source: `process ${generated.incarnation}`, position: generated.number };
}

/** Finds a committed offset at which an in-sync follower has another record than the leader. */
function findDivergence({ world, image, leader, log, records }: PartitionEvidence): Finding | null {
  for (const follower of image.isr) {
    if (follower === leader || currentReplica(world, image, follower) === null) continue;
    for (const { offset, value } of recordsOfReplica(world, follower, image.key) ?? []) {
      const own = offset < log.highWatermark ? records.get(offset) : undefined;
      if (own !== undefined && own.value !== value)
        return { offset, value: own.value, otherOffset: offset, otherValue: value, follower };
    }
  }
  return null;
}
