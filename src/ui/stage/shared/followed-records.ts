import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { recordsOnBroker } from '../../../projection/focus/focus-view.ts';
import type { RecordView } from '../../../projection/focus/record-view.ts';

/**
 * Returns a replica's copies of the record that the story follows. The values are compared, because after a failover
 * another record can have the offset of its first attempt.
 */
export function followedRecords(
  { stageStory, focus }: PlaygroundState,
  key: string,
  brokerId: number,
): readonly RecordView[] {
  const record = stageStory?.record;
  if (record?.partition !== key) return [];
  const stored = recordsOnBroker(focus, key, brokerId) ?? [];
  return stored.filter(({ offset, value }) => record.offsets.includes(offset) && record.value === value);
}

/** Returns the record whose batch stands out in a replica: the latest copy of the followed one, or else of the user's. */
export function markedRecord(state: PlaygroundState, key: string, brokerId: number): RecordView | undefined {
  return (
    followedRecords(state, key, brokerId).at(-1) ??
    recordsOnBroker(state.focus, key, brokerId)?.findLast(({ isMine }) => isMine)
  );
}
