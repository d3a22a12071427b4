import type { TraceRecord } from '../../engine/machine/contract.ts';
import { newRing, pushToRing, type Ring } from './ring.ts';

const MAX_STEPS = 8000;
const MAX_PROCESSED = 2000;
const MAX_GROUP_EVENTS = 2000;

/** The recent events of logs, consumers and groups. `RecordHistory` follows single records. */
export interface ClientsHistory {
  readonly steps: Ring<TraceRecord>;
  /** Events from group members and coordinators. */
  readonly groups: Ring<TraceRecord>;
  readonly processed: Ring<TraceRecord>;
}

const RECORD_EVENTS: ReadonlySet<TraceRecord['event']['type']> = new Set([
  'RecordsAppended',
  'LogTruncated',
  'HighWatermarkAdvanced',
  'RecordsConsumed',
]);
const GROUP_EVENTS: ReadonlySet<TraceRecord['event']['type']> = new Set([
  'GroupRebalanceStarted',
  'GroupMemberAdded',
  'GroupMemberRemoved',
  'GroupGenerationStarted',
  'GroupAssigned',
  'GroupJoining',
  'GenerationJoined',
  'PartitionsAssigned',
]);

export function newClientsHistory(): ClientsHistory {
  return {
    steps: newRing(MAX_STEPS),
    groups: newRing(MAX_GROUP_EVENTS),
    processed: newRing(MAX_PROCESSED),
  };
}

export function recordClientTrace({ steps, groups, processed }: ClientsHistory, record: TraceRecord): void {
  const { type } = record.event;
  if (RECORD_EVENTS.has(type)) pushToRing(steps, record);
  else if (GROUP_EVENTS.has(type)) pushToRing(groups, record);
  else if (type === 'RecordProcessed') pushToRing(processed, record);
}
