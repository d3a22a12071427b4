import { encodeStateRecord } from '../../engine/broker/share-coordinator/state-records.ts';
import type { SharePartitionId } from '../../engine/broker/shares/share-partition.ts';
import { uuidFromBase64 } from '../../engine/log/partition-metadata.ts';
import { ZERO_UUID } from '../../engine/protocol/codec.ts';
import { shareSnapshotValue, type ShareSnapshotValue } from '../../engine/protocol/generated/share-snapshot-value.ts';
import { buildBatch, type RecordToWrite } from '../../engine/protocol/record-batch.ts';
import { type GoldenFile, type Report, BadInput } from '../checker.ts';
import { compareDump } from './metadata-dumps.ts';

/**
 * Checks a dump of `__share_group_state` whose log was not recorded. The share coordinator's encoder rebuilds the log from
 * the dumped fields, and our dump of it must have the same lines, including each batch's size and checksum.
 */
export function checkShareStateDump(file: GoldenFile, report: Report): void {
  compareDump(file, { decoder: '--share-group-state-decoder', bytesOf: rebuiltLog }, report);
}

function rebuiltLog({ bytes }: GoldenFile): Uint8Array {
  const batches = new TextDecoder()
    .decode(bytes)
    .split(/^(?=baseOffset: )/m)
    .slice(1)
    .map((text) => {
      const [header = '', ...lines] = text.trimEnd().split('\n');
      if (lines.length === 0)
        throw new BadInput(`the batch at offset ${numberIn(header, 'baseOffset')} has no records`);
      const fields = Object.fromEntries(
        ['baseOffset', 'baseSequence', 'partitionLeaderEpoch'].map((name) => [name, numberIn(header, name)]),
      );
      return buildBatch(lines.map(recordIn), fields, (sizeBytes) => new Uint8Array(sizeBytes));
    });
  return Uint8Array.from(batches.flatMap((batch) => [...batch]));
}

function numberIn(line: string, name: string): number {
  return Number(new RegExp(`${name}: (-?\\d+)`).exec(line)?.[1]);
}

function recordIn(line: string): RecordToWrite {
  const [, type, key, value] =
    / key: \{"type":"([01])","data":(.*)\} payload: (?:<DELETE>|\{"version":"0","data":(.*)\})$/.exec(line) ?? [];
  if (key === undefined) throw new BadInput(`"${line.slice(0, 40)}" does not begin a decoded record`);
  const parsed = JSON.parse(key) as SharePartitionId;
  const id = { ...parsed, topicId: uuidFromBase64(parsed.topicId) ?? ZERO_UUID };
  const fields = value === undefined ? null : shareSnapshotValue(JSON.parse(value) as Partial<ShareSnapshotValue>);
  return {
    timestamp: numberIn(line, 'CreateTime'),
    headers: [],
    ...encodeStateRecord(
      type === '1' && fields !== null ? { type: 'update', id, value: fields } : { type: 'snapshot', id, value: fields },
    ),
  };
}
