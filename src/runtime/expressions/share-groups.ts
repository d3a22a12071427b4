import { highWatermarkOf } from '../../projection/committed.ts';
import {
  shareLagOf,
  shareStateAt,
  type SharePartitionView,
  type ShareRecords,
} from '../../projection/share-groups-view.ts';
import type { View } from '../../projection/view.ts';
import type { ExpressionFunction } from './functions.ts';
import type { Value } from './value.ts';

/** Expression functions for a share group's state in one partition. */
export const SHARE_GROUP_FUNCTIONS = {
  shareStartOffset: partitionFunction(2, ({ startOffset }) => startOffset),
  shareLag: partitionFunction(2, (partition, view) => shareLagOf(partition, highWatermarkOf(view, partition.key))),
  lockHolders: partitionFunction(2, ({ records }) =>
    [...new Set(records.flatMap(({ lock }) => lock?.host ?? []))].sort(),
  ),
  recordState: recordFunction('state'),
  deliveryCount: recordFunction('deliveryCount'),
} satisfies Readonly<Record<string, ExpressionFunction>>;

function partitionFunction(
  count: number,
  read: (partition: SharePartitionView, view: View, offset: number) => Value,
): ExpressionFunction {
  return {
    min: count,
    max: count,
    read: ({ view }, [group, key, offset]) => {
      const partition = view.shareGroups
        .find(({ groupId }) => groupId === group)
        ?.partitions.find((one) => one.key === key);
      return partition === undefined ? null : read(partition, view, Number(offset));
    },
  };
}

function recordFunction(field: keyof Pick<ShareRecords, 'state' | 'deliveryCount'>): ExpressionFunction {
  return partitionFunction(3, (partition, view, offset) =>
    offset < highWatermarkOf(view, partition.key) ? (shareStateAt(partition, offset)?.[field] ?? null) : null,
  );
}
