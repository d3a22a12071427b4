import type { BrokerId } from '../../kernel/units.ts';
import type { LogState } from '../../log/log-state.ts';
import { deleteOldSegments } from '../../log/retention.ts';
import type { BrokerScope } from '../contract/contract.ts';
import { replicaTraceFields, type Partition } from '../partition/partition.ts';
import { scheduleFileDeletion } from './file-deletion.ts';

/** Deletes and traces the segments that are below the log start offset or exceed the retention size or time. */
export function applyRetention(partition: Partition, brokerId: BrokerId, scope: BrokerScope): LogState {
  const { log, deleted } = deleteOldSegments(partition.log, scope);
  if (deleted.length > 0) scheduleFileDeletion(log, scope);
  for (const { reason, baseOffsets } of deleted)
    scope.effects.push({
      type: 'trace',
      event: {
        type: 'SegmentsDeleted',
        ...replicaTraceFields(partition, brokerId),
        reason,
        baseOffsets,
        logStartOffset: log.logStartOffset,
      },
    });
  return log;
}
