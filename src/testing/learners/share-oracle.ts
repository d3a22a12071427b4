import type { RecordState } from '../../engine/broker/shares/share-partition.ts';
import type { Oracle } from './oracle.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';

interface TracedRecord {
  readonly state: RecordState;
  readonly deliveryCount: number;
  readonly clientId: string;
  readonly lockedUntilUs: number;
}

export interface TracedShare {
  readonly startOffset: number;
  readonly records: ReadonlyMap<number, TracedRecord>;
}

/** Replays the events of a share partition offset by offset. Returns null unless its current leader has it loaded. */
export function tracedShare(oracle: Oracle, groupId: string, key: string): TracedShare | null {
  const records = new Map<number, TracedRecord>();
  let loadedOn = '';
  let startOffset = 0;
  for (const { id, host, event } of oracle.trace) {
    if (event.type === 'ProcessStarting' && host === loadedOn) loadedOn = '';
    if (!('groupId' in event && 'topic' in event && 'partition' in event)) continue;
    if (event.groupId !== groupId || `${event.topic}-${event.partition}` !== key) continue;
    if (event.type === 'SharePartitionLoaded') {
      loadedOn = host;
      for (const [offset, { state }] of records)
        if (state === 'acquired' || state === 'available' || offset >= event.startOffset) records.delete(offset);
      for (const range of event.records)
        for (let offset = range.firstOffset; offset <= range.lastOffset; offset++)
          records.set(offset, { ...range, clientId: records.get(offset)?.clientId ?? '', lockedUntilUs: 0 });
    }
    if (host !== loadedOn) continue;
    if (event.type === 'SharePartitionUnloaded') loadedOn = '';
    if (event.type === 'SharePartitionLoaded' || event.type === 'ShareStartOffsetMoved')
      startOffset = event.startOffset;
    if (event.type === 'ShareRecordsChanged')
      for (let offset = event.firstOffset; offset <= event.lastOffset; offset++)
        records.set(offset, { ...event, lockedUntilUs: id.atUs + event.lockMs * 1000 });
  }
  const leader = oracle.workingLeader(key);
  return leader !== null && brokerHost(leader) === loadedOn ? { startOffset, records } : null;
}

/** Returns whether a record at this offset has had a change with these fields. */
export function hasChanged(
  { trace }: Oracle,
  offset: number,
  fields: Readonly<Record<string, string | number>>,
): boolean {
  return trace.some(
    ({ event }) =>
      event.type === 'ShareRecordsChanged' &&
      event.firstOffset <= offset &&
      offset <= event.lastOffset &&
      Object.entries(fields).every(([name, value]) => Reflect.get(event, name) === value),
  );
}

export function shareMemberCount({ trace }: Oracle, groupId: string): number {
  const members = new Set<string>();
  for (const { event } of trace) {
    if (event.type === 'ShareMemberJoined' && event.groupId === groupId) members.add(event.memberId);
    if (event.type === 'ShareMemberRemoved') members.delete(event.memberId);
  }
  return members.size;
}
