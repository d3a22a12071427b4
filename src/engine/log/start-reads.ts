import { mapGet } from '../kernel/persistent-map.ts';
import type { FileTree } from '../kernel/files.ts';
import { arrayGet } from '../kernel/persistent-array.ts';
import type { LogScope } from './log-scope.ts';
import { OFFSET_ENTRY_BYTES, TIME_ENTRY_BYTES } from './segment-index.ts';
import type { Segment } from './segment.ts';

/**
 * What a start reads of a log dir, file by file, is what Kafka's start reads: it is in the page cache afterwards, the rest stays on the device until
 * somebody asks for it. The state itself has all bytes at hand (`ProcessStart`); these effects say which of them a real broker would have looked at.
 */
export function readWhole(files: FileTree, path: string, scope: Pick<LogScope, 'effects'>): void {
  readPart({ path, position: 0, sizeBytes: mapGet(files, path)?.dataEnd ?? 0 }, scope);
}

function readPart(
  part: { readonly path: string; readonly position: number; readonly sizeBytes: number },
  scope: Pick<LogScope, 'effects'>,
): void {
  const { path, position, sizeBytes } = part;
  if (sizeBytes > 0) scope.effects.push({ type: 'read', path, position, sizeBytes, by: 'start' });
}

/**
 * Where a log ends is found from the last entry of its last offset index on (LogSegment.readNextOffset). Both its indexes are opened, to be given their full
 * size, and an index that is opened reads its last entry.
 */
export function readEnd({ paths, sizeBytes, offsetIndex, timeIndex }: Segment, scope: Pick<LogScope, 'effects'>): void {
  const lastEntry = arrayGet(offsetIndex, offsetIndex.length - 1);
  if (lastEntry !== undefined)
    readPart(
      { path: paths.index, position: (offsetIndex.length - 1) * OFFSET_ENTRY_BYTES, sizeBytes: OFFSET_ENTRY_BYTES },
      scope,
    );
  const position = lastEntry?.position ?? 0;
  readPart({ path: paths.log, position, sizeBytes: sizeBytes - position }, scope);
  if (timeIndex.length > 0)
    readPart(
      { path: paths.timeIndex, position: (timeIndex.length - 1) * TIME_ENTRY_BYTES, sizeBytes: TIME_ENTRY_BYTES },
      scope,
    );
}
