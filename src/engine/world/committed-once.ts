import type { World } from './world-state.ts';
import type { TraceRecord } from '../machine/contract.ts';

/**
 * Returns whether a trace record is new. A quorum leader traces what each metadata record means when it commits it, but a
 * new leader also replays records that its predecessor has committed and traced. Only the world sees both, so it drops the
 * second report. It must be given the records in their global order.
 */
export function isFirstReport(world: World, { event }: TraceRecord): boolean {
  if (!('metadataOffset' in event)) return true;
  if (event.metadataOffset < world.reportedMetadataOffset) return false;
  if (event.type === 'MetadataRecordsCommitted') world.reportedMetadataOffset = event.endOffset;
  return true;
}
