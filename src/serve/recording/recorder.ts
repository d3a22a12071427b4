import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { LIMITS } from '../../engine/kernel/limits.ts';
import type { InstantUs } from '../../engine/kernel/units.ts';
import type { IssuedCommand } from '../../engine/world/world-state.ts';
import { traceHash } from '../../engine/world/world.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { MAX_RECORDING_BYTES, type RecordedEnd, type RecordingLine } from '../../scenario/recording/recording.ts';
import { ClusterError } from '../run/api.ts';
import type { RunObserver, ServedRun } from '../run/served-run.ts';

export interface RecorderOptions {
  readonly path: string;
  readonly log: (line: string) => void;
  readonly maxBytes?: number;
}

/** A run without commands gets a sync point this often. */
const IDLE_SYNC_US = 1_000_000;
/** The space that is reserved for the last line. */
const END_BYTES = 32;

/**
 * Records a run from virtual time zero until it stops. Lines are written whenever the run is about to sleep, so the
 * file can be replayed even if the process is killed. Returns the function that creates the file, or throws a
 * `ClusterError`. Until it is called, the lines stay in memory, so that a failed start overwrites nothing.
 */
export function recordRun(run: ServedRun, options: RecorderOptions): () => void {
  const recorder = new Recorder(run, options);
  run.subscribe(recorder);
  return () => recorder.open();
}

class Recorder implements RunObserver {
  private readonly run: ServedRun;
  private readonly options: Required<RecorderOptions>;
  /** The file's descriptor, or null while it is not open. */
  private file: number | null = null;
  private hasEnded = false;
  private unwritten = '';
  private sizeBytes = 0;
  private syncedUs: InstantUs = 0;

  constructor(run: ServedRun, options: RecorderOptions) {
    this.run = run;
    this.options = { maxBytes: MAX_RECORDING_BYTES, ...options };
    this.append({ highwaterRecording: 1, engineVersion: ENGINE_VERSION, scenario: run.scenario });
  }

  open(): void {
    const { path } = this.options;
    try {
      mkdirSync(dirname(path), { recursive: true });
      this.file = openSync(path, 'w');
    } catch (error) {
      throw new ClusterError(`cannot record to ${path}: ${(error as Error).message}`, { cause: error });
    }
    this.flush();
    if (this.hasEnded) this.close();
  }

  command({ atUs, command }: IssuedCommand): void {
    if (this.hasEnded) return;
    this.append({
      atUs,
      command: command.type === 'externalSend' ? { ...command, frame: base64Of(command.frame) } : command,
    });
  }

  advanced(nowUs: InstantUs): void {
    if (this.hasEnded || (this.unwritten === '' && nowUs - this.syncedUs < IDLE_SYNC_US)) return;
    this.appendSyncPoint();
    this.flush();
  }

  stopped(error: Error | null): void {
    // After an error, the world is in the middle of a window, where it has no reproducible hash.
    if (error === null) this.appendSyncPoint();
    this.end(error === null ? 'stopped' : 'failed');
  }

  private appendSyncPoint(): void {
    const { world } = this.run;
    this.syncedUs = world.nowUs;
    this.append({ atUs: world.nowUs, traceHash: traceHash(world) });
  }

  private append(line: RecordingLine): void {
    if (this.hasEnded) return;
    const { path, log, maxBytes } = this.options;
    const text = `${JSON.stringify(line)}\n`;
    this.sizeBytes += Buffer.byteLength(text);
    if (this.sizeBytes + END_BYTES <= maxBytes && this.run.world.nowUs <= LIMITS.timeMs * 1000) {
      this.unwritten += text;
      return;
    }
    log(`The recording ${path} has reached its limit of ${maxBytes} bytes or one day. The cluster runs on unrecorded.`);
    this.end('limit');
  }

  private end(reason: RecordedEnd): void {
    this.unwritten += `${JSON.stringify({ end: reason } satisfies RecordingLine)}\n`;
    this.flush();
    this.close();
  }

  private flush(): void {
    if (this.file === null) return;
    const text = this.unwritten;
    this.unwritten = '';
    try {
      writeFileSync(this.file, text);
    } catch (error) {
      this.options.log(
        `Cannot write ${this.options.path}: ${(error as Error).message}. The cluster runs on unrecorded.`,
      );
      this.close();
    }
  }

  private close(): void {
    if (this.file !== null) closeSync(this.file);
    this.file = null;
    this.hasEnded = true;
  }
}

function base64Of(frame: Uint8Array | string): string {
  return typeof frame === 'string'
    ? frame
    : Buffer.from(frame.buffer, frame.byteOffset, frame.length).toString('base64');
}
