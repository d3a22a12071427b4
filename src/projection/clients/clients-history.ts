import type { HostName, InstantUs } from '../../engine/kernel/units.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { baseTimestamp, recordCount, storedCrc } from '../../engine/protocol/record-batch.ts';
import type { World } from '../../engine/world/world-state.ts';
import { newRing, pushToRing, type Ring } from './ring.ts';
import { topicNameIn } from '../topic-names.ts';

const MAX_STEPS = 8000;
const MAX_BATCHES = 2000;
const MAX_GROUP_EVENTS = 2000;

/** The recent record, batch and group events that the Clients panel needs. */
export interface ClientsHistory {
  readonly steps: Ring<TraceRecord>;
  readonly batches: Ring<SentBatch>;
  /** Events from group members and coordinators. */
  readonly groups: Ring<TraceRecord>;
  /** Producers' retries and processed records, which can store a record a second time. */
  readonly attempts: Ring<TraceRecord>;
}

/** One send attempt of a batch. A retry is a separate entry with the same CRC. */
export interface SentBatch {
  readonly client: HostName;
  readonly broker: HostName;
  /** The partition key, such as `orders-0`. */
  readonly key: string;
  readonly recordCount: number;
  readonly sizeBytes: number;
  /** The timestamp of the first record. */
  readonly baseTimestampMs: number;
  /** Identifies the batch in a log, since appending changes none of the bytes that the CRC covers. */
  readonly crc: number;
  readonly sentUs: InstantUs;
  readonly arrivesUs: InstantUs;
}

const RECORD_EVENTS: ReadonlySet<TraceRecord['event']['type']> = new Set([
  'RecordsAppended',
  'LogTruncated',
  'HighWatermarkAdvanced',
  'RecordsAcknowledged',
  'RecordsFailed',
  'RecordsConsumed',
  'ShareRecordsReceived',
  'OffsetsCommitted',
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
    batches: newRing(MAX_BATCHES),
    groups: newRing(MAX_GROUP_EVENTS),
    attempts: newRing(MAX_BATCHES),
  };
}

export function recordClientTrace({ steps, groups, attempts }: ClientsHistory, record: TraceRecord): void {
  const { type } = record.event;
  if (RECORD_EVENTS.has(type)) pushToRing(steps, record);
  else if (GROUP_EVENTS.has(type)) pushToRing(groups, record);
  else if (type === 'ProduceRetried' || type === 'RecordProcessed') pushToRing(attempts, record);
}

export function recordClientPackets(memory: ClientsHistory, world: World, packets: readonly Packet[]): void {
  for (const batch of sentBatches(world, packets)) recordSentBatch(memory, batch);
}

export function recordSentBatch({ batches }: ClientsHistory, batch: SentBatch): void {
  pushToRing(batches, batch);
}

/** Returns the batches in the Produce requests among these packets. */
export function sentBatches(world: World, packets: readonly Packet[]): SentBatch[] {
  const { topology } = world;
  const sent: SentBatch[] = [];
  for (const { message, from, to, sentUs, arrivesUs } of packets) {
    if (message?.kind !== 'request' || message.api !== 'Produce') continue;
    const [client = '', broker = ''] = [topology.hosts[from], topology.hosts[to]];
    for (const topic of message.body.topicData) {
      for (const part of topic.partitionData) {
        for (const batch of part.records ?? []) {
          sent.push({
            client,
            broker,
            key: `${topicNameIn(world, topic.name, topic.topicId)}-${part.index}`,
            recordCount: recordCount(batch),
            sizeBytes: batch.length,
            baseTimestampMs: baseTimestamp(batch),
            crc: storedCrc(batch),
            sentUs,
            arrivesUs,
          });
        }
      }
    }
  }
  return sent;
}
