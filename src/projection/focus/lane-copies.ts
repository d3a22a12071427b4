import { outputValue } from '../../engine/client/processor/processor-state.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import type { World } from '../../engine/world/world-state.ts';
import { shortened } from './log-records.ts';
import type { ClientsHistory } from '../clients/clients-history.ts';
import type { LaneLog, LanesView } from './lanes-view.ts';
import type { Offset } from '../../engine/kernel/units.ts';
import type { Duplicate } from '../records/retries.ts';
import { processorsOf } from '../world-queries.ts';

/** The offset of a record that was stored again, and the offset of the first. */
type Copy = readonly [offset: Offset, firstOffset: Offset];

/** Sets `copyOf` on the records that a client has written a second time. Equal contents alone make no copy. */
export function withCopies(
  world: World,
  history: ClientsHistory,
  duplicates: readonly Duplicate[],
  log: LaneLog,
): LaneLog {
  if (new Set(log.records.map(({ value }) => value)).size === log.records.length) return log;
  const copies = new Map([...retriedCopies(duplicates, log), ...reprocessedCopies(world, history, log)]);
  const records = log.records.map((record) => {
    const copyOf = copies.get(record.offset);
    return copyOf === undefined ? record : { ...record, copyOf };
  });
  return { ...log, records };
}

/** Counts the committed records of each partition that a producer's retry has stored again, as far as the history goes back. */
export function retriedCopyCounts(duplicates: readonly Duplicate[]): LanesView['copyCounts'] {
  const counts = new Map<string, number>();
  for (const { batch, copy } of duplicates)
    if (copy.commit !== null) counts.set(batch.key, (counts.get(batch.key) ?? 0) + batch.recordCount);
  return Array.from(counts, ([key, count]) => ({ key, count })).sort((a, b) => (a.key < b.key ? -1 : 1));
}

function retriedCopies(duplicates: readonly Duplicate[], { key, records }: LaneLog): Copy[] {
  const own = duplicates.filter(({ batch }) => batch.key === key);
  return records.flatMap(({ offset, leaderEpoch }): Copy[] => {
    const found = own.find(
      ({ copy }) => copy.leaderEpoch === leaderEpoch && copy.baseOffset <= offset && offset < copy.endOffset,
    );
    return found === undefined ? [] : [[offset, found.first.baseOffset + offset - found.copy.baseOffset]];
  });
}

/** Finds the outputs of an input that was processed again. They are separate records, which no retry connects. */
function reprocessedCopies(world: World, { processed }: ClientsHistory, { key, records }: LaneLog): Copy[] {
  const { topic } = parsePartitionName(key);
  const processors = processorsOf(world);
  const inputsByOutput = new Map<string, string[]>();
  for (const { event, host } of processed.items) {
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
