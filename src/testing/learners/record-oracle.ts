import { utf8Decode } from '../../engine/kernel/bytes.ts';
import { batchesBetween } from '../../engine/log/read.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { isControlBatch, readRecords } from '../../engine/protocol/record-batch.ts';
import type { Oracle } from './oracle.ts';

/** The learner's last record, as the engine's logs and trace have it. */
export interface OwnRecord {
  readonly client: string;
  readonly sentUs: number;
  /** Where the leaders of its topic store it. This is null if one of them is not working, or has removed records. */
  readonly places: readonly { readonly key: string; readonly offset: number }[] | null;
  /** The producer's events about it. This is null if they could be about an earlier record with the same value. */
  readonly results: readonly TraceRecord[] | null;
  /** Returns where a running broker stores it in a partition. */
  offsetsOn(key: string, brokerId: number): readonly number[];
}

const REMOVING: readonly TraceRecord['event']['type'][] = [
  'SegmentsDeleted',
  'LogCleaned',
  'LogStartOffsetIncremented',
  'TopicDeleted',
];

/** Returns null if the learner has sent nothing, or two records that the logs cannot tell apart. */
export function ownRecordOf(oracle: Oracle): OwnRecord | null {
  const { world, trace } = oracle;
  const sends = world.commands.flatMap(({ atUs, command }) => (command.type === 'produce' ? { atUs, ...command } : []));
  const last = sends.pop();
  if (last === undefined) return null;
  const { client, topic, value, atUs: sentUs } = last;
  const equal = sends.filter((send) => send.value === value);
  if (equal.some(({ atUs }) => sentUs - atUs < 1000)) return null;
  const minTimestampMs = world.scenario.cluster.epochMs + Math.floor(sentUs / 1000);
  const offsetsOn = (key: string, brokerId: number): readonly number[] => {
    const log = oracle.replica(key, brokerId)?.log;
    if (log === undefined || !key.startsWith(`${topic}-`)) return [];
    return batchesBetween(log, log.logStartOffset, log.logEndOffset).flatMap((bytes) => {
      const read = isControlBatch(bytes) ? null : readRecords(bytes, world.codecs);
      return (read?.ok === true ? read.records : [])
        .filter((record) => record.value !== null && utf8Decode(record.value) === value)
        .filter(({ timestamp, offset }) => timestamp >= minTimestampMs && offset >= log.logStartOffset)
        .map(({ offset }) => offset);
    });
  };
  const leaders = oracle.image.partitions
    .filter((row) => row.topic === topic)
    .map(({ key, leaderEpoch }) => {
      const id = oracle.workingLeader(key);
      return { key, id: id !== null && oracle.replica(key, id)?.leaderEpoch === leaderEpoch ? id : null };
    });
  const isKnown = leaders.every(({ id }) => id !== null) && !trace.some(({ event }) => REMOVING.includes(event.type));
  const results = trace.filter(
    ({ event }) =>
      (event.type === 'RecordsAcknowledged' || event.type === 'RecordsFailed') &&
      event.topic === topic &&
      event.values.includes(value ?? ''),
  );
  const earlierCount = results.filter(({ id }) => id.atUs < sentUs).length;
  return {
    client,
    sentUs,
    offsetsOn,
    places: isKnown
      ? leaders.flatMap(({ key, id }) => offsetsOn(key, id ?? -1).map((offset) => ({ key, offset })))
      : null,
    results: earlierCount === equal.length ? results.slice(earlierCount) : null,
  };
}
