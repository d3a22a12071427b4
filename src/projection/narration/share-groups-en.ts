import { say } from './sentence.ts';
import { partitionName, type Templates, offsetRange } from './format.ts';
import type { ShareTrace } from '../../engine/broker/shares/trace.ts';
import type { ShareConsumerTrace } from '../../engine/client/trace.ts';

export const shareGroupsInEnglish: Pick<Templates, (ShareTrace | ShareConsumerTrace)['type']> = {
  ShareMemberJoined: (event) => say`${event.clientId} joined share group ${event.groupId}.`,
  ShareMemberRemoved: (event) =>
    say`${event.clientId} ${event.reason === 'left' ? 'left' : 'timed out and was removed from'} share group ${event.groupId}.`,
  ShareGroupAssigned: (event) => say`Share group ${event.groupId} has a new assignment in epoch ${event.groupEpoch}.`,
  ShareStateReset: (event) =>
    say`Broker ${event.brokerId} reset the stored state of share group ${event.groupId} for ${partitionName(event)}.`,
  SharePartitionLoaded: (event) =>
    say`Broker ${event.brokerId} loaded the state of share group ${event.groupId} for ${partitionName(event)}, from offset ${event.startOffset}.`,
  SharePartitionUnloaded: (event) =>
    say`Broker ${event.brokerId} no longer keeps the state of share group ${event.groupId} for ${partitionName(event)} in memory.`,
  ShareRecordsChanged: (event) =>
    say`In share group ${event.groupId}, the state of ${partitionName(event)} at ${offsetRange(event.firstOffset, event.lastOffset + 1)} is now ${event.state}.`,
  ShareStartOffsetMoved: (event) =>
    say`The start offset of share group ${event.groupId} in ${partitionName(event)} moved to ${event.startOffset}.`,
  ShareRecordsReceived: (event) => say`${event.client} received records from ${partitionName(event)}.`,
  ShareRecordProcessed: (event) =>
    say`${event.client} will ${event.outcome} offset ${event.offset} of ${partitionName(event)}.`,
  ShareAcknowledgeCompleted: (event) =>
    say`The acknowledgment from ${event.client} for ${partitionName(event)} ${event.error === null ? 'was confirmed' : `failed with ${event.error}`}.`,
};
