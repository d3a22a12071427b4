import { ACKNOWLEDGE_TYPES } from '../engine/protocol/share-protocol.ts';

const onGroup = { brokerId: 'number', groupId: 'text' } as const;
const member = { memberId: 'text', clientId: 'text' } as const;
const onPartition = { ...onGroup, topic: 'text', partition: 'number', leaderEpoch: 'number' } as const;
const byConsumer = { client: 'text', group: 'text', topic: 'text', partition: 'number' } as const;
const range = { firstOffset: 'number', lastOffset: 'number' } as const;

/** The part of `TRACE_FIELDS` for share groups. */
export const SHARE_TRACE_FIELDS = {
  ShareMemberJoined: { ...onGroup, ...member },
  ShareMemberRemoved: { ...onGroup, ...member, reason: ['left', 'sessionExpired'] },
  ShareGroupAssigned: { ...onGroup, groupEpoch: 'number', assignment: 'structure' },
  ShareStateReset: { ...onPartition, startOffset: 'number' },
  SharePartitionLoaded: { ...onPartition, startOffset: 'number', records: 'structure' },
  SharePartitionUnloaded: { ...onPartition, reason: ['notLeader', 'fenced', 'noSessions'] },
  ShareRecordsChanged: {
    ...onPartition,
    ...range,
    ...member,
    state: ['available', 'acquired', 'acknowledged', 'archived'],
    cause: [...ACKNOWLEDGE_TYPES, 'fetch', 'lockExpired', 'sessionClosed', 'aborted', 'compacted', 'deleted'],
    deliveryCount: 'number',
    lockMs: 'number',
  },
  ShareStartOffsetMoved: { ...onPartition, startOffset: 'number' },
  ShareRecordsReceived: { ...byConsumer, ranges: 'structure' },
  ShareRecordProcessed: {
    ...byConsumer,
    offset: 'number',
    value: 'text',
    deliveryCount: 'number',
    outcome: ['accept', 'release', 'reject'],
    record: 'structure',
  },
  ShareAcknowledgeCompleted: { ...byConsumer, ...range, acknowledgeType: ACKNOWLEDGE_TYPES, error: 'text' },
} as const;
