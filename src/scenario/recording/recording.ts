import type { InstantUs } from '../../engine/kernel/units.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { SharedCommand, SharedRun } from '../links/shared-run.ts';

/**
 * A recording is a file of JSON lines, so that it can be appended to and stays readable if its writer is killed. The
 * header is followed by commands and sync points in time order, and last by the reason why the recording ended.
 */
export type RecordingLine = RecordingHeader | SharedCommand | RecordedSyncPoint | { readonly end: RecordedEnd };

export interface RecordingHeader {
  /** The format's number. A new format gets the next one, and every older format stays readable. */
  readonly highwaterRecording: 1;
  readonly engineVersion: number;
  /** The cluster and seed. Its scripted commands are among the recorded ones. */
  readonly scenario: Scenario;
}

/** The trace hash at a time, after the commands in the lines above it. */
export interface RecordedSyncPoint {
  readonly atUs: InstantUs;
  readonly traceHash: string;
}

/** The cluster was stopped, the recording reached its size or time limit, or the engine threw an error. */
export type RecordedEnd = 'stopped' | 'limit' | 'failed';

export interface Recording {
  /** The run, with the time and hash of the last sync point. Only a recording that ended early has later commands. */
  readonly run: SharedRun;
  readonly syncPoints: readonly RecordedSyncPoint[];
  /** An `interrupted` recording lacks its last line, because its process was killed or is still running. */
  readonly end: RecordedEnd | 'interrupted';
}

export const MAX_RECORDING_BYTES = 64 * 1024 * 1024;

/** Returns whether a file's text is meant to be a recording, even if it has errors. Its first kilobytes are enough. */
export function isRecording(text: string): boolean {
  return /(?<!\\)"highwaterRecording"\s*:/.test(text.slice(0, 4096));
}
