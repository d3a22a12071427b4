import type { Offset } from '../kernel/units.ts';
import { batchAt, indexOfOffset, positionAt } from './batch-list.ts';
import { producerHeader } from './batch-header.ts';
import type { LogScope } from './log-scope.ts';
import { segmentList, type LogState } from './log-state.ts';
import type { ProducerBatchHeader } from './producer-state.ts';
import type { ProducerSource } from './producer-store.ts';
import type { Segment } from './segment.ts';

/** Returns the log's batches as a source for rebuilding producer state. */
export function producerSource(log: LogState): ProducerSource {
  return sourceOfSegments(segmentList(log), log.logStartOffset);
}

export function sourceOfSegments(segments: readonly Segment[], logStartOffset: number): ProducerSource {
  return {
    logStartOffset,
    segmentBases: segments.map((segment) => segment.baseOffset),
    headersBetween: (from, to, scope) => segments.flatMap((segment) => headersOf(segment, { from, to }, scope)),
  };
}

function headersOf(
  segment: Segment,
  { from, to }: { readonly from: Offset; readonly to: Offset },
  scope: LogScope,
): readonly ProducerBatchHeader[] {
  const headers: ProducerBatchHeader[] = [];
  const first = indexOfOffset(segment.batches, from);
  let sizeBytes = 0;
  for (let i = first; i < segment.batches.length; i++) {
    const entry = batchAt(segment.batches, i);
    if (entry.baseOffset >= to) break;
    headers.push(producerHeader(entry.bytes));
    sizeBytes += entry.sizeBytes;
  }
  if (sizeBytes > 0)
    scope.effects.push({
      type: 'read',
      path: segment.paths.log,
      position: positionAt(segment.batches, first),
      sizeBytes,
      by: 'read',
    });
  return headers;
}
