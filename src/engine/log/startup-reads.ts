import { mapGet } from '../kernel/persistent-map.ts';
import type { FileTree } from '../kernel/files.ts';
import { arrayGet } from '../kernel/persistent-array.ts';
import type { LogScope } from './log-scope.ts';
import { OFFSET_ENTRY_BYTES, TIME_ENTRY_BYTES } from './segment-index.ts';
import type { Segment } from './segment.ts';

/**
 * Emits a startup read of an entire file. The bytes are already in `ProcessStart`, so these effects only model what a
 * real broker would load into the page cache.
 */
export function readEntireFile(files: FileTree, path: string, scope: Pick<LogScope, 'effects'>): void {
  readRange({ path, position: 0, sizeBytes: mapGet(files, path)?.dataEnd ?? 0 }, scope);
}

function readRange(
  part: { readonly path: string; readonly position: number; readonly sizeBytes: number },
  scope: Pick<LogScope, 'effects'>,
): void {
  const { path, position, sizeBytes } = part;
  if (sizeBytes > 0) scope.effects.push({ type: 'read', path, position, sizeBytes, by: 'start' });
}

/**
 * Emits the reads that find the log end: the `.log` from its last offset index entry (LogSegment.readNextOffset), and
 * the last entry of each index, which Kafka reads on opening it.
 */
export function readLogTail(
  { paths, sizeBytes, offsetIndex, timeIndex }: Segment,
  scope: Pick<LogScope, 'effects'>,
): void {
  const lastEntry = arrayGet(offsetIndex, offsetIndex.length - 1);
  if (lastEntry !== undefined)
    readRange(
      { path: paths.index, position: (offsetIndex.length - 1) * OFFSET_ENTRY_BYTES, sizeBytes: OFFSET_ENTRY_BYTES },
      scope,
    );
  const position = lastEntry?.position ?? 0;
  readRange({ path: paths.log, position, sizeBytes: sizeBytes - position }, scope);
  if (timeIndex.length > 0)
    readRange(
      { path: paths.timeIndex, position: (timeIndex.length - 1) * TIME_ENTRY_BYTES, sizeBytes: TIME_ENTRY_BYTES },
      scope,
    );
}
