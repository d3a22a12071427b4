import { utf8Decode } from '../../engine/kernel/bytes.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { bytesAt } from '../../engine/log/batch-list.ts';
import { segmentList } from '../../engine/log/log-state.ts';
import { consumerInProcess } from '../../engine/machine/process-kinds.ts';
import {
  isControlBatch,
  isTransactional,
  partitionLeaderEpoch,
  producerId,
  readRecords,
} from '../../engine/protocol/record-batch.ts';
import { readControlRecord } from '../../engine/protocol/control-batch.ts';
import { memoize } from '../../projection/memoize.ts';
import type { Oracle } from './oracle.ts';

interface StoredRecord {
  readonly leaderEpoch: number;
  readonly key: string;
  readonly value: string;
  readonly producerId: number;
  state: 'plain' | 'open' | 'aborted' | 'marker';
}

/** Decodes the log of a partition's working leader, by offset. Returns null if there is no such leader. */
export function storedRecords(oracle: Oracle, key: string): ReadonlyMap<number, StoredRecord> | null {
  const leader = oracle.workingLeader(key);
  const log = leader === null ? undefined : oracle.replica(key, leader)?.log;
  if (log === undefined) return null;
  const records = new Map<number, StoredRecord>();
  const text = (bytes: Uint8Array | null): string => (bytes === null ? '' : utf8Decode(bytes).trim());
  const stored = segmentList(log).flatMap(({ batches }) =>
    Array.from({ length: batches.length }, (_, i) => bytesAt(batches, i)),
  );
  for (const bytes of stored) {
    const read = readRecords(bytes, oracle.world.codecs);
    const marker = isControlBatch(bytes) ? readControlRecord(bytes) : null;
    if (marker?.ok === true)
      for (const record of records.values())
        if (record.state === 'open' && record.producerId === producerId(bytes))
          record.state = marker.type === 'ABORT' ? 'aborted' : 'plain';
    const state = marker !== null ? 'marker' : isTransactional(bytes) ? 'open' : 'plain';
    for (const record of read.ok ? read.records : [])
      if (record.offset >= log.logStartOffset)
        records.set(record.offset, {
          leaderEpoch: partitionLeaderEpoch(bytes),
          key: text(record.key),
          value: text(record.value),
          producerId: producerId(bytes),
          state,
        });
  }
  return records;
}

/** Counts the values that a topic stores again. Returns null if a partition has no working leader. */
export function duplicateCountOf(oracle: Oracle, topic: string): number | null {
  const logs = oracle.image.partitions
    .filter((row) => row.topic === topic)
    .map(({ key }) => storedRecords(oracle, key));
  if (logs.includes(null)) return null;
  const values = logs.flatMap((log) => [...(log?.values() ?? [])].map(({ value }) => value));
  return values.length - new Set(values).size;
}

/**
 * Returns how many records of a topic can be second copies: those with the value of an earlier record in their partition,
 * and those that compaction or retention has removed since.
 */
export function maxDuplicateCount(oracle: Oracle, topic: string): number {
  return oracle.image.partitions
    .filter((row) => row.topic === topic)
    .map(({ key }) => {
      const records = [...(storedRecords(oracle, key) ?? [])];
      const { highWatermark } = oracle.logs(key);
      const removedCount = highWatermark - records.filter(([offset]) => offset < highWatermark).length;
      return removedCount + records.length - new Set(records.map(([, { value }]) => value)).size;
    })
    .reduce((sum, count) => sum + count, 0);
}

/** One time that a member processed a record. */
interface Processing {
  readonly group: string;
  readonly client: string;
  readonly key: string;
  readonly offset: number;
  readonly leaderEpoch: number;
}

/** Lists every processing in the trace, one record at a time. One in a transaction counts once that commits. */
export const processings = memoize(({ trace }: Oracle): readonly Processing[] => {
  let done: Processing[] = [];
  const members = new Map<string, { readonly group: string; readonly works: boolean }>();
  const polled: Processing[] = [];
  const open = new Map<string, Processing[]>();
  const sent = new Map<string, readonly Processing[]>();
  for (const { event, host: client } of trace) {
    const [member, results] = [members.get(client), open.get(client) ?? done];
    const key = 'topic' in event && 'partition' in event ? `${event.topic}-${event.partition}` : '';
    if (event.type === 'PartitionsAssigned') members.set(client, event);
    else if (event.type === 'ProcessStarting') open.delete(client);
    else if (event.type === 'TransactionBegun') open.set(client, []);
    else if (event.type === 'TransactionOffsetsSent') sent.set(event.transactionalId, results);
    else if (event.type === 'TransactionStateChanged' && event.state !== 'Ongoing') {
      if (event.state.endsWith('Commit')) done.push(...(sent.get(event.transactionalId) ?? []));
      sent.delete(event.transactionalId);
    } else if (event.type === 'TopicCreated') done = done.filter((one) => !one.key.startsWith(`${event.topic}-`));
    else if (event.type === 'GroupDeleted') done = done.filter(({ group }) => group !== event.groupId);
    else if (event.type === 'RecordProcessed')
      results.push(
        ...polled.filter((one) => one.client === client && one.key === key && one.offset === event.offset).slice(-1),
      );
    else if (event.type === 'RecordsConsumed' && member !== undefined)
      for (const { from, end, leaderEpoch } of event.ranges ?? [])
        for (let offset = from; offset < end; offset++)
          (member.works ? polled : results).push({ group: member.group, client, key, offset, leaderEpoch });
  }
  return done;
});

/** Returns how often each record was processed, among the processings that match. */
export function timesProcessed(oracle: Oracle, matches: (one: Processing) => boolean): readonly number[] {
  const times = new Map<string, number>();
  for (const { group, key, offset, leaderEpoch } of processings(oracle).filter(matches)) {
    const id = [group, key, offset, leaderEpoch].join();
    times.set(id, (times.get(id) ?? 0) + 1);
  }
  return [...times.values()];
}

export function consumerOn(oracle: Oracle, host: string): ReturnType<typeof consumerInProcess> {
  return consumerInProcess(oracle.runner(host).state.process.state);
}

export function positionOf(oracle: Oracle, host: string, key: string): number | null {
  const consumer = consumerOn(oracle, host);
  return consumer === null ? null : (mapGet(consumer.partitions, key)?.position ?? null);
}

/** Returns whether a coordinator may have changed, after which a group's state no longer follows from its events. */
export function hasServerFault({ world }: Oracle): boolean {
  return world.commands.some(
    ({ command }) => command.type === 'siteReload' || /"(b|c|zk)\d+"/.test(JSON.stringify(command)),
  );
}

export interface TracedMember {
  readonly groupId: string;
  readonly clientId: string;
  readonly partitions: readonly string[];
}

/** Returns the members that the coordinators have added and not removed, each with its latest assignment. */
export function tracedMembers({ trace }: Oracle): readonly TracedMember[] {
  const members = new Map<string, TracedMember>();
  const generations = new Map<string, readonly (readonly [memberId: string, TracedMember])[]>();
  for (const { event } of trace) {
    if (event.type === 'GroupMemberAdded') members.set(event.memberId, { ...event, partitions: [] });
    else if (event.type === 'GroupMemberRemoved') members.delete(event.memberId);
    else if (event.type === 'GroupAssigned' || event.type === 'GroupLoaded') {
      // A new coordinator loads the last stored generation, even if an isolated one has removed its members since.
      const { groupId, generationId } = event;
      const generation = `${groupId} ${generationId}`;
      if (event.type === 'GroupAssigned')
        generations.set(
          generation,
          event.assignment.map((member) => [member.memberId, { ...member, groupId }]),
        );
      for (const [memberId, member] of generations.get(generation) ?? []) members.set(memberId, member);
    }
  }
  return [...members.values()];
}

export function lastCommit({ trace }: Oracle, groupId: string, key: string): number | undefined {
  return trace
    .flatMap(({ event }) => (event.type === 'OffsetsCommitted' && event.groupId === groupId ? event.offsets : []))
    .findLast(({ topic, partition }) => `${topic}-${partition}` === key)?.offset;
}
