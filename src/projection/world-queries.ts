import type { Codecs } from '../engine/kernel/codecs.ts';
import { batchesBetween } from '../engine/log/read.ts';
import { LOG_SUFFIX } from '../engine/log/file-names.ts';
import { listPaths, readFile, type FileTree } from '../engine/kernel/files.ts';
import { mapGet } from '../engine/kernel/persistent-map.ts';
import {
  BATCH_OVERHEAD_BYTES,
  batchSizeBytes,
  isControlBatch,
  partitionLeaderEpoch,
  readRecords,
} from '../engine/protocol/record-batch.ts';
import type { World } from '../engine/world/world-state.ts';
import { type QuorumView, voterCountOf } from './view.ts';
import { brokerOfProgram, brokerInProcess } from '../engine/machine/process-kinds.ts';
import type { ProcessorSpec } from '../engine/client/processor/processor-state.ts';
import { programOf } from '../engine/machine/runner.ts';

/** A record in a replica's log. */
export interface StoredRecord {
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly key: string | null;
  /** Null for a tombstone. */
  readonly value: string | null;
}

/**
 * Returns the records in a broker's log of a partition, or null if it has no such log. It reads from memory if the
 * broker is running, and otherwise from its files, including the page cache. It skips a torn tail, control records and
 * batches whose codec is not loaded.
 */
export function recordsOfReplica(world: World, brokerId: number, key: string): readonly StoredRecord[] | null {
  const runner = world.runners.find((one) => brokerOfProgram(one.environment.spec.process)?.brokerId === brokerId);
  if (runner === undefined) return null;
  const broker = brokerInProcess(runner.state.process.state);
  const log = broker === null ? undefined : mapGet(broker.partitions, key)?.log;
  const { codecs } = world;
  if (log !== undefined)
    return batchesBetween(log, log.logStartOffset, log.logEndOffset).flatMap((batch) => recordsOfBatch(batch, codecs));
  return recordsOfFiles(runner.state.disk.cache, key, codecs);
}

function recordsOfFiles(files: FileTree, key: string, codecs: Codecs): readonly StoredRecord[] | null {
  const paths = listPaths(files, `${key}/`).filter((path) => path.endsWith(LOG_SUFFIX));
  if (paths.length === 0) return null;
  return paths.flatMap((path) =>
    batchesOfFile(readFile(files, path) ?? new Uint8Array(0)).flatMap((batch) => recordsOfBatch(batch, codecs)),
  );
}

/** Splits a segment into its batches, without a torn tail. */
export function batchesOfFile(bytes: Uint8Array): readonly Uint8Array[] {
  const batches: Uint8Array[] = [];
  let at = 0;
  while (at + BATCH_OVERHEAD_BYTES <= bytes.length) {
    const sizeBytes = batchSizeBytes(bytes.subarray(at));
    if (sizeBytes < BATCH_OVERHEAD_BYTES || at + sizeBytes > bytes.length) break;
    batches.push(bytes.subarray(at, at + sizeBytes));
    at += sizeBytes;
  }
  return batches;
}

const UTF8 = new TextDecoder();

export function recordsOfBatch(batch: Uint8Array, codecs: Codecs): readonly StoredRecord[] {
  if (isControlBatch(batch)) return [];
  const read = readRecords(batch, codecs);
  if (!read.ok) return [];
  return read.records.map((record) => ({
    offset: record.offset,
    leaderEpoch: partitionLeaderEpoch(batch),
    key: record.key === null ? null : UTF8.decode(record.key),
    value: record.value === null ? null : UTF8.decode(record.value),
  }));
}

/** Returns the id of the ZooKeeper leader or active controller if a majority of voters is running in its epoch, or null otherwise. */
export function quorumLeader(quorum: QuorumView): number | null {
  const running = quorum.servers.filter((server) => server.process === 'running' && server.isObserver !== true);
  const majority = Math.floor(voterCountOf(quorum) / 2) + 1;
  if (quorum.inQuorumCount < majority) return null;
  const leaders = running.filter((server) => server.role === 'leading').sort((a, b) => b.epoch - a.epoch);
  const leader = leaders[0];
  if (leader === undefined) return null;
  const followers = running.filter((server) => server.role === 'following' && server.epoch === leader.epoch);
  return 1 + followers.length >= majority ? leader.serverId : null;
}

/** Returns the processors by name, including removed ones. */
export function processorsOf({ runners }: World): ReadonlyMap<string, ProcessorSpec> {
  return new Map(
    runners.flatMap((runner) => {
      const program = programOf(runner);
      return program.kind === 'processor' ? [[runner.environment.spec.host, program.config.spec]] : [];
    }),
  );
}
