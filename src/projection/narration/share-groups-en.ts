import { say } from './sentence.ts';
import { partitionName, type Templates, offsetRange } from './format.ts';
import type { ShareTrace } from '../../engine/broker/shares/trace.ts';
import type { ShareConsumerTrace } from '../../engine/client/trace.ts';
import type { RecordStateCause } from '../../engine/broker/shares/share-partition.ts';

const CAUSES: Readonly<Record<RecordStateCause, (client: string) => string>> = {
  fetch: (client) => `${client} fetched`,
  accept: (client) => `${client} accepted`,
  release: (client) => `${client} released`,
  reject: (client) => `${client} rejected`,
  renew: (client) => `${client} renewed its lock on`,
  gap: (client) => `${client} found no record at`,
  lockExpired: (client) => `The lock expired while ${client} held`,
  sessionClosed: (client) => `The share session of ${client} ended while it held`,
  aborted: () => 'An aborted transaction had written',
  compacted: () => 'Compaction had removed',
  deleted: () => 'The log no longer had',
};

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
    say`${CAUSES[event.cause](event.clientId)} ${event.firstOffset === event.lastOffset ? 'offset' : 'offsets'} ${offsetRange(event.firstOffset, event.lastOffset + 1)} of ${partitionName(event)}${event.deliveryCount === 0 ? '' : ` in delivery ${event.deliveryCount}`}. The state in share group ${event.groupId} became ${event.state}.`,
  ShareStartOffsetMoved: (event) =>
    say`The start offset of share group ${event.groupId} in ${partitionName(event)} moved to ${event.startOffset}.`,
  ShareRecordsReceived: (event) => say`${event.client} received records from ${partitionName(event)}.`,
  ShareRecordProcessed: (event) =>
    say`${event.client} will ${event.outcome} offset ${event.offset} of ${partitionName(event)}.`,
  ShareAcknowledgeCompleted: (event) =>
    say`The acknowledgment from ${event.client} for ${partitionName(event)} ${event.error === null ? 'was confirmed' : `failed with ${event.error}`}.`,
};
