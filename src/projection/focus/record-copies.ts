import { outputValue } from '../../engine/client/processor/processor-state.ts';
import { parsePartitionName, partitionName } from '../../engine/kernel/partition-name.ts';
import type { World } from '../../engine/world/world-state.ts';
import { shortened } from './log-records.ts';
import type { ClientsHistory } from '../clients/clients-history.ts';
import type { LaneLog, LanesView } from './lanes-view.ts';
import type { LeaderEpoch, Offset } from '../../engine/kernel/units.ts';
import { leaderOf, runningBrokers } from '../leaders.ts';
import { processorsOf } from '../world-queries.ts';

/** The offset of a record that was stored again, and the offset of the first. */
type Copy = readonly [offset: Offset, firstOffset: Offset];

/** Sets `copyOf` on the records that a client has written a second time. Equal contents alone make no copy. */
export function withCopies(world: World, history: ClientsHistory, log: LaneLog): LaneLog {
  if (new Set(log.records.map(({ value }) => value)).size === log.records.length) return log;
  const isStored: IsStored = (offset, leaderEpoch) =>
    log.records.some((one) => one.offset === offset && one.leaderEpoch === leaderEpoch);
  const copies = new Map([...retriedCopies(history, log.key, isStored), ...reprocessedCopies(world, history, log)]);
  const records = log.records.map((record) => {
    const copyOf = copies.get(record.offset);
    return copyOf === undefined ? record : { ...record, copyOf };
  });
  return { ...log, records };
}

/** Counts the committed records of each partition that a producer's retry has stored again, as far as the history goes back. */
export function retriedCopyCounts(world: World, history: ClientsHistory): LanesView['copyCounts'] {
  const keys = new Set<string>();
  for (const { event } of history.attempts.items)
    if (event.type === 'ProduceRetried') keys.add(partitionName(event.topic, event.partition));
  const brokers = runningBrokers(world);
  return [...keys].sort().flatMap((key) => {
    const log = leaderOf(brokers, key)?.log;
    if (log === undefined) return [];
    const isStored: IsStored = (offset, leaderEpoch) =>
      offset < log.highWatermark &&
      log.leaderEpochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch === leaderEpoch;
    const count = retriedCopies(history, key, isStored).length;
    return count === 0 ? [] : [{ key, count }];
  });
}

/** Returns whether the log has a record of this leader epoch at this offset. */
type IsStored = (offset: Offset, leaderEpoch: LeaderEpoch) => boolean;

/** Finds the retried batches of which the log has more than one attempt. */
function retriedCopies({ attempts, steps, batches }: ClientsHistory, key: string, isStored: IsStored): Copy[] {
  const { topic, partition } = parsePartitionName(key);
  const retried = new Set<number>();
  for (const { event } of attempts.items) if (event.type === 'ProduceRetried') retried.add(event.sentCrc);
  const appends = steps.items
    .filter(({ event }) => event.type === 'RecordsAppended' && retried.has(event.sentCrc))
    .flatMap(({ event }) => (event.type === 'RecordsAppended' ? event : []))
    .filter((append) => append.role === 'leader' && append.topic === topic && append.partition === partition)
    .filter((append) => isStored(append.logEndOffset - 1, append.leaderEpoch));
  return appends.flatMap(({ sentCrc, baseOffset, logEndOffset }, i) => {
    const earlier = appends.slice(0, i).filter((append) => append.sentCrc === sentCrc);
    const [first] = earlier;
    if (first === undefined) return [];
    // Equal producers send equal batches in the same millisecond.
    const senders = new Set(
      batches.items.filter((sent) => sent.crc === sentCrc && sent.key === key).map(({ client }) => client),
    );
    if (earlier.length < senders.size) return [];
    return Array.from({ length: logEndOffset - baseOffset }, (_, n): Copy => [baseOffset + n, first.baseOffset + n]);
  });
}

/** Finds the outputs of an input that was processed again. */
function reprocessedCopies(world: World, { attempts }: ClientsHistory, { key, records }: LaneLog): Copy[] {
  const { topic } = parsePartitionName(key);
  const processors = processorsOf(world);
  const inputsByOutput = new Map<string, string[]>();
  for (const { event, host } of attempts.items) {
    const spec = processors.get(host);
    if (event.type !== 'RecordProcessed' || spec?.outputTopic !== topic) continue;
    const output = shortened(outputValue(spec, event.value));
    const inputs = inputsByOutput.get(output) ?? [];
    inputs.push(`${spec.group} ${event.topic}-${event.partition} ${event.offset}`);
    inputsByOutput.set(output, inputs);
  }
  return [...inputsByOutput].flatMap(([output, inputs]) => {
    const offsets = records.filter(({ value }) => value === output).map(({ offset }) => offset);
    // Equal outputs of different inputs can be told apart only by their order, and so only if none is missing.
    if (offsets.length > inputs.length || (offsets.length < inputs.length && new Set(inputs).size > 1)) return [];
    return offsets.flatMap((offset, i): Copy[] => {
      const first = offsets[inputs.indexOf(inputs[i] ?? '')] ?? offset;
      return first < offset ? [[offset, first]] : [];
    });
  });
}
