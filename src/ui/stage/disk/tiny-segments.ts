import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { focusPartition } from '../../../app/store/selectors.ts';
import { shownDisk } from '../../../app/store/shown-disk.ts';
import type { Command } from '../../../engine/world/command.ts';
import { TILES_PER_COLUMN } from '../../../projection/disk/replica-disk-view.ts';
import { segmentSizeChange } from '../../menus/segment-size.ts';

/** A broker rejects a batch that is larger than a segment, so there must be room for a typed message. */
const MIN_SEGMENT_BYTES = 400;
const MIB = 1024 * 1024;

/** Returns the size of a segment that holds about five of the latest batches, and its index interval. */
function tinySizes(state: PlaygroundState): { readonly segmentBytes: number; readonly intervalBytes: number } {
  const sizes = (shownDisk(state)?.segments ?? [])
    .flatMap(({ tiles }) => tiles)
    .flatMap(({ batchCount, sizeBytes }) => (batchCount === 1 ? [sizeBytes] : []))
    .sort((a, b) => a - b);
  const batchBytes = sizes[sizes.length >> 1] ?? 0;
  const rounded = (bytes: number): number => Math.round(bytes / 10) * 10;
  const segmentBytes = rounded(
    Math.max(MIN_SEGMENT_BYTES, batchBytes * (TILES_PER_COLUMN + 0.5), 2 * (sizes.at(-1) ?? 0)),
  );
  // Every second batch gets an index entry.
  return { segmentBytes, intervalBytes: rounded((segmentBytes * 1.5) / (TILES_PER_COLUMN + 0.5)) };
}

/**
 * Returns the commands that make the topic's segments roll within seconds. They also lower `batch.size`, because the
 * batches that fill during an outage would otherwise be rejected.
 */
export function tinySegmentsCommands(state: PlaygroundState): readonly Command[] {
  const topic = state.view.topics.find((row) => row.topic === focusPartition(state)?.topic);
  if (topic === undefined) return [];
  const { segmentBytes, intervalBytes } = tinySizes(state);
  const command = segmentSizeChange(state.view, topic, segmentBytes);
  const configs = { 'batch.size': String(segmentBytes) };
  return [
    ...state.view.producers
      .filter((row) => row.topic === topic.topic && row.process === 'running')
      .map(({ host }): Command => ({ type: 'alterProducer', client: host, configs })),
    { ...command, set: { ...command.set, 'index.interval.bytes': String(intervalBytes) } },
  ];
}

/** Returns whether the segments are so large that none will roll while the user watches. */
export function offersTinySegments(state: PlaygroundState): boolean {
  const { uiState, status } = state;
  const isGuided = uiState.lesson !== null || status?.host === 'served';
  const partition = focusPartition(state);
  const topic = state.view.topics.find((row) => row.topic === partition?.topic);
  const { action } = state.view.commands;
  const isRequested =
    action?.commands.some((one) => one.type === 'alterConfig' && 'index.interval.bytes' in (one.set ?? {})) === true;
  // A follower that is behind could not append the large segment.
  const isInSync = partition !== null && partition.isr.length === partition.replicas.length;
  return (
    !isGuided &&
    // The offer changes batch.size, which decides the throughput of a run under load.
    state.view.load === null &&
    !isRequested &&
    isInSync &&
    topic?.internal === false &&
    (shownDisk(state)?.config?.segmentBytes ?? 0) >= MIB
  );
}
