import { partitionName } from '../../engine/kernel/partition-name.ts';
import type { BrokerId } from '../../engine/kernel/units.ts';
import type { ClientsHistory } from '../clients/clients-history.ts';
import type { RecordHistory } from '../records/record-history.ts';
import type { PartitionKey } from '../view.ts';
import type { TruncatedRecord } from './focus-view.ts';
import { shortened } from './log-records.ts';

/** More records than this are drawn as one range. */
const MAX_RECORDS = 4;

/** Returns the records that a replica's latest truncation removed, or none if there were too many or a value is unknown. */
export function truncatedRecords(
  { steps }: ClientsHistory,
  records: RecordHistory,
  key: PartitionKey,
  brokerId: BrokerId,
): readonly TruncatedRecord[] {
  const events = steps.items.flatMap(({ event }) =>
    (event.type === 'RecordsAppended' || event.type === 'LogTruncated') &&
    event.brokerId === brokerId &&
    partitionName(event.topic, event.partition) === key
      ? [event]
      : [],
  );
  const truncation = events.findLast((event) => event.type === 'LogTruncated');
  if (truncation === undefined || truncation.from - truncation.to > MAX_RECORDS) return [];
  const truncated: TruncatedRecord[] = [];
  for (let offset = truncation.to; offset < truncation.from; offset++) {
    const append = events.findLast(
      (event) => event.type === 'RecordsAppended' && event.baseOffset <= offset && offset < event.logEndOffset,
    );
    const value = append === undefined ? null : records.sentValueAt(key, offset, append.leaderEpoch);
    if (value === null) return [];
    truncated.push({ offset, value: shortened(value) });
  }
  return truncated;
}
