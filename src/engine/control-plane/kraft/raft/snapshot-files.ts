import { logDirName, METADATA_TOPIC, filenamePrefix } from '../../../log/file-names.ts';
import {
  type OffsetAndEpoch,
  type MetadataSnapshot,
  type RaftConfig,
  type ReplicaKey,
  controllerAddress,
  CONTROLLER_LISTENER,
  type VoterSetEntry,
} from './raft-state.ts';
import { type MetadataRecord, newRecord } from '../records/metadata-record.ts';
import { isControlBatch } from '../../../protocol/record-batch.ts';
import { decodeMetadataBatch, encodeMetadataBatch, validBatchesOf } from '../records/metadata-batch.ts';
import type { EpochMs } from '../../../kernel/units.ts';
import type { StepContext } from '../../../kernel/machine-contract.ts';
import { type LogScope, LOG_OWNER, UNAWAITED_OPERATION } from '../../../log/log-scope.ts';
import { concatBytes } from '../../../kernel/bytes.ts';
import { type FileTree, namesInFolder, readFile } from '../../../kernel/files.ts';

const CHECKPOINT_NAME = /^(\d{20})-(\d{10})\.checkpoint$/;
/** `Simplified:` a snapshot's batches are limited by their record count, whereas Kafka limits them to 8 MiB. */
const RECORDS_PER_BATCH = 1000;

/** Returns the directory of the metadata log within the log dir at `prefix`. */
export function metadataDirOf(prefix: string): string {
  return prefix + logDirName(METADATA_TOPIC, 0);
}

export function checkpointPath(dir: string, { endOffset, epoch }: OffsetAndEpoch): string {
  return `${dir}/${filenamePrefix(endOffset)}-${String(epoch).padStart(10, '0')}.checkpoint`;
}

export function snapshotSizeBytes({ batches }: MetadataSnapshot): number {
  return batches.reduce((sum, batch) => sum + batch.length, 0);
}

/** Returns the records that state a dynamic quorum's version and voters. */
export function voterSetRecords(
  config: RaftConfig,
  voters: readonly ReplicaKey[],
): readonly [MetadataRecord, MetadataRecord] {
  return [
    newRecord('KRaftVersionRecord', { kRaftVersion: 1 }),
    newRecord('VotersRecord', {
      voters: voters.map(({ id, directoryId }) => ({
        voterId: id,
        voterDirectoryId: directoryId,
        endpoints: listenersOf(config, id),
        kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
      })),
    }),
  ];
}

export function listenersOf(
  config: RaftConfig,
  nodeId: number,
): readonly { readonly name: string; readonly host: string; readonly port: number }[] {
  const address = controllerAddress(config, nodeId);
  return address === null ? [] : [{ name: CONTROLLER_LISTENER, host: address.host, port: address.port }];
}

/** Returns the voter sets in the control batches among `batches`. */
export function voterSetsIn(batches: readonly Uint8Array[]): readonly VoterSetEntry[] {
  return batches.filter(isControlBatch).flatMap((bytes) => {
    const batch = decodeMetadataBatch(bytes);
    return batch.records.flatMap(({ type, data }, i) =>
      type === 'VotersRecord'
        ? [
            {
              offset: batch.baseOffset + i,
              voters: data.voters.map((voter) => ({ id: voter.voterId, directoryId: voter.voterDirectoryId })),
            },
          ]
        : [],
    );
  });
}

export interface SnapshotContent extends OffsetAndEpoch {
  /** The timestamp of the last record that the snapshot covers. */
  readonly timestampMs: EpochMs;
  /** The voters of a dynamic quorum, which are empty if they are not known yet, or null for a static quorum. */
  readonly voters: readonly ReplicaKey[] | null;
  readonly records: readonly MetadataRecord[];
}

/** Encodes a snapshot as a header batch, the records and a footer batch (RecordsSnapshotWriter). */
export function encodeMetadataSnapshot(
  config: RaftConfig,
  content: SnapshotContent,
  context: StepContext,
): MetadataSnapshot {
  const { endOffset, epoch, voters, records } = content;
  const header = newRecord('SnapshotHeaderRecord', { lastContainedLogTimestamp: content.timestampMs });
  const quorumRecords = voters === null ? [] : voterSetRecords(config, voters).slice(0, voters.length === 0 ? 1 : 2);
  const groups: (readonly MetadataRecord[])[] = [[header, ...quorumRecords]];
  for (let i = 0; i < records.length; i += RECORDS_PER_BATCH) groups.push(records.slice(i, i + RECORDS_PER_BATCH));
  groups.push([newRecord('SnapshotFooterRecord')]);
  let offset = 0;
  const batches = groups.map((group) => {
    const batch = encodeMetadataBatch(
      { baseOffset: offset, epoch, timestampMs: context.nowMs, records: group },
      context,
    );
    offset += group.length;
    return batch;
  });
  return { endOffset, epoch, batches };
}

/** Writes a snapshot under a temporary name, flushes it and renames it (FileRawSnapshotWriter). */
export function writeCheckpointFile(dir: string, snapshot: MetadataSnapshot, scope: Pick<LogScope, 'effects'>): void {
  const path = checkpointPath(dir, snapshot);
  scope.effects.push({ type: 'replace', path: `${path}.part`, bytes: concatBytes(snapshot.batches) });
  scope.effects.push({ type: 'flush', owner: LOG_OWNER, operation: UNAWAITED_OPERATION, path: `${path}.part` });
  scope.effects.push({ type: 'rename', from: `${path}.part`, to: path });
}

/** Reads the snapshots in a directory, oldest first. One that is damaged has no batches. */
export function readCheckpointFiles(files: FileTree, dir: string): readonly MetadataSnapshot[] {
  return namesInFolder(files, dir).flatMap((name) => {
    const [, endOffset, epoch] = CHECKPOINT_NAME.exec(name) ?? [];
    const file = endOffset === undefined ? null : readFile(files, `${dir}/${name}`);
    if (file === null) return [];
    const snapshot = { endOffset: Number(endOffset), epoch: Number(epoch), batches: validBatchesOf(file) };
    return [snapshotSizeBytes(snapshot) === file.length ? snapshot : { ...snapshot, batches: [] }];
  });
}
