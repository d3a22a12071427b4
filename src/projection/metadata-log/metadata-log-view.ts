import type { HostName, Offset, LeaderEpoch } from '../../engine/kernel/units.ts';
import type { MetadataRecord } from '../../engine/control-plane/kraft/records/metadata-record.ts';

/** The options of an open Metadata panel. */
export interface MetadataLogWatch {
  /** The controller whose log is shown. If it is null, that is the active one, or else the one with the newest log. */
  readonly host: HostName | null;
  /** Whether to leave out NoOpRecords and the records of internal topics. */
  readonly hidesRoutine: boolean;
}

/** The newest records in a controller's copy of `__cluster_metadata`. */
export interface MetadataLogView {
  readonly host: HostName;
  readonly nodeId: number;
  /** This is -1 until a leader has reported it. */
  readonly highWatermark: Offset;
  /** The records below this offset exist only in a snapshot. */
  readonly logStartOffset: Offset;
  /** The records, newest first. */
  readonly rows: readonly MetadataRow[];
  /** The number of older records that match but are not listed. */
  readonly olderCount: number;
}

export interface MetadataRow {
  readonly offset: Offset;
  readonly epoch: LeaderEpoch;
  readonly record: MetadataRecord;
  /** The name of the topic that the record concerns, or null if it concerns none. */
  readonly topic: string | null;
  /** The fields as `kafka-dump-log.sh --cluster-metadata-decoder` prints them. */
  readonly json: string;
}
