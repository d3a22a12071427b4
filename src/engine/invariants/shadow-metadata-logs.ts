import type { OffsetAndEpoch } from '../control-plane/kraft/raft/raft-state.ts';
import type { TraceRecord } from '../machine/contract.ts';

/** Each node's metadata log as the end of each of its epochs, rebuilt from the trace. */
export interface ShadowMetadataLogs {
  readonly epochEnds: Map<number, OffsetAndEpoch[]>;
}

export function newShadowMetadataLogs(): ShadowMetadataLogs {
  return { epochEnds: new Map() };
}

export function metadataLogEnd(logs: ShadowMetadataLogs, nodeId: number): OffsetAndEpoch {
  return logs.epochEnds.get(nodeId)?.at(-1) ?? { endOffset: 0, epoch: 0 };
}

/** Returns whether a node has the record before `position`. By log matching, it then has all earlier ones. */
export function hasMetadataRecord(logs: ShadowMetadataLogs, nodeId: number, position: OffsetAndEpoch): boolean {
  return (
    logs.epochEnds
      .get(nodeId)
      ?.some(({ epoch, endOffset }) => epoch === position.epoch && endOffset >= position.endOffset) === true
  );
}

export function applyToShadowMetadataLogs(logs: ShadowMetadataLogs, event: TraceRecord['event']): void {
  switch (event.type) {
    case 'MetadataBatchAppended':
      return setLogEnd(logs, event.nodeId, event);
    case 'MetadataLogOpened':
      return setLogEnd(logs, event.nodeId, { endOffset: event.logEndOffset, epoch: event.lastEpoch });
    case 'MetadataLogTruncated': {
      const last = logs.epochEnds.get(event.nodeId)?.find(({ endOffset }) => endOffset >= event.to);
      return setLogEnd(logs, event.nodeId, { endOffset: event.to, epoch: event.to === 0 ? 0 : (last?.epoch ?? 0) });
    }
    default:
      return;
  }
}

function setLogEnd(logs: ShadowMetadataLogs, nodeId: number, { endOffset, epoch }: OffsetAndEpoch): void {
  const earlier = (logs.epochEnds.get(nodeId) ?? []).filter((end) => end.epoch < epoch && end.endOffset < endOffset);
  logs.epochEnds.set(nodeId, [...earlier, { endOffset, epoch }]);
}
