import { mapEntries } from '../../engine/kernel/persistent-map.ts';
import { memoize } from '../memoize.ts';
import type { PartitionKey } from '../view.ts';
import { processedInLog, type Ledger } from './ledger.ts';
import type { LogOutline } from './log-outline.ts';
import type { ProcessingState } from './processing-state.ts';
import type { GroupProcessingView, PartitionProcessingView } from '../processing-view.ts';
import { overwrite } from './ranges.ts';

/** The length limit of each list of ranges, which is more than a lane can draw. */
const MAX_RANGES = 32;

/** Returns a row for each group in which a member has had a position, sorted by id. */
export const projectProcessing = memoize((state: ProcessingState): readonly GroupProcessingView[] => {
  const all = mapEntries(state.partitions)
    .flatMap(([key, { log, groups }]) => [...groups].map(([groupId, ledger]) => ({ key, log, groupId, ledger })))
    .filter(({ ledger }) => ledger.readers.size > 0);
  return [...new Set(all.map(({ groupId }) => groupId))].sort().map((groupId) => {
    const own = all.filter((row) => row.groupId === groupId);
    return {
      groupId,
      partitions: own.map(({ ledger, log, key }) => partitionRow(ledger, log, key)),
      uncommitted: own.flatMap(({ key, ledger }) =>
        [...ledger.readers].flatMap(([client, { isDown, uncommitted }]) =>
          isDown && uncommitted !== null ? [{ client, key, ...uncommitted }] : [],
        ),
      ),
    };
  });
});

const partitionRow = memoize((ledger: Ledger, log: LogOutline, key: PartitionKey): PartitionProcessingView => {
  const { processedCount, repeatedCount, skippedCount } = ledger;
  const processed = processedInLog(ledger, log);
  return {
    key,
    processedCount,
    repeatedCount,
    skippedCount,
    repeated: processed.filter(({ times }) => times > 1).slice(-MAX_RANGES),
    skipped: ledger.skipped.slice(-MAX_RANGES),
    recent: overwrite(
      [],
      processed.slice(-MAX_RANGES).map(({ from, end, client }) => ({ from, end, client })),
    ),
  };
});
