import { memo } from 'react';
import type { RecordView, StoredBatch } from '../../../projection/focus/record-view.ts';
import { batchOutlinePath } from '../../layout/batch-outline.ts';
import type { TankWindow } from '../../layout/tank-window.ts';

interface BatchOutlinesProps {
  readonly records: readonly RecordView[] | null;
  /** The batch of the record that the user or the story follows. */
  readonly followed: StoredBatch | undefined;
  readonly logEndOffset: number;
  readonly window: TankWindow;
  readonly width: number;
  readonly rowHeight: number;
}

/** Outlines each batch of several records in a tank. All but the followed batch share one path. */
export const BatchOutlines = memo(function BatchOutlines({ records, followed, ...tank }: BatchOutlinesProps) {
  const others = new Map<number, StoredBatch>();
  for (const { batch } of records ?? [])
    if (batch !== undefined && batch.from !== followed?.from) others.set(batch.from, batch);
  const path = Array.from(others.values(), (batch) => batchOutlinePath(batch, tank)).join('');
  return (
    <>
      {path === '' ? null : <path className="batch-outline" d={path} />}
      {followed === undefined ? null : <path className="batch-outline followed" d={batchOutlinePath(followed, tank)} />}
    </>
  );
});
