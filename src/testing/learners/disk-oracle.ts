import { required } from '../../engine/kernel/assert.ts';
import { listPaths, readFile, type FileTree } from '../../engine/kernel/files.ts';
import type { DiskState } from '../../engine/machine/contract.ts';
import { brokerHost } from '../../engine/metadata/hosts.ts';
import { checkpointWorld, issueCommand, restoreWorld, runUntil } from '../../engine/world/world.ts';
import { runDumpLog } from '../../kafka-tools/dump-log/dump-log.ts';
import { parseDumpOptions } from '../../kafka-tools/dump-log/dump-options.ts';
import { Oracle } from './oracle.ts';

/** A batch as `kafka-dump-log` prints it. */
export interface DumpedBatch {
  readonly path: string;
  readonly first: number;
  readonly last: number;
  readonly position: number;
  readonly size: number;
  readonly isValid: boolean;
  readonly isCompressed: boolean;
  /** The lines of its records. */
  readonly records: string[];
}

/** Answers questions about one replica's files from the output of `kafka-dump-log`. It uses nothing of the projection. */
export class DiskOracle {
  readonly oracle: Oracle;
  readonly key: string;
  readonly brokerId: number;
  readonly disk: DiskState;
  /** The `.log` files as a program sees them, oldest first. */
  readonly segments: readonly string[];
  readonly batches: readonly DumpedBatch[];
  /** A flipped bit in a header makes the tool misread the rest of its file. */
  readonly hasFlippedBit: boolean;

  constructor(oracle: Oracle, key: string, brokerId: number) {
    this.oracle = oracle;
    this.key = key;
    this.brokerId = brokerId;
    this.disk = oracle.runner(brokerId).state.disk;
    this.segments = this.logsIn(this.disk.cache);
    this.batches = this.batchesIn(this.disk.cache);
    this.hasFlippedBit = (this.disk.faults?.rot.size ?? 0) > 0;
  }

  text(path: string): string {
    return new TextDecoder().decode(readFile(this.disk.cache, path) ?? new Uint8Array());
  }

  sizeOf(path: string, files: FileTree = this.disk.cache): number {
    return readFile(files, path)?.length ?? 0;
  }

  indexEntries(segment: string): readonly { readonly offset: number; readonly position: number }[] {
    return this.dump(this.disk.cache, segment.replace(/log$/, 'index')).flatMap((line) => {
      const [, offset, position] = /^offset: (\d+) position: (\d+)$/.exec(line) ?? [];
      return offset === undefined ? [] : [{ offset: Number(offset), position: Number(position) }];
    });
  }

  /** Returns the batches on the device, which is the least that a power cut leaves. */
  durableBatches(): readonly DumpedBatch[] {
    return this.batchesIn(this.disk.device);
  }

  /** Cuts the power in a copy of the run, and returns the batches that are left. */
  batchesAfterPowerCut(): readonly DumpedBatch[] {
    const { world } = this.oracle;
    const copy = restoreWorld(world, checkpointWorld(world));
    issueCommand(copy, { type: 'powerOff', machine: brokerHost(this.brokerId) });
    runUntil(copy, copy.nowUs + 1);
    return this.batchesIn(new Oracle(copy, []).runner(this.brokerId).state.disk.cache);
  }

  /** A `.swap` file is a cleaned segment that recovery puts in place. */
  private logsIn(files: FileTree, suffix = /\.log$/): readonly string[] {
    return listPaths(files).filter((path) => `/${path}`.includes(`/${this.key}/`) && suffix.test(path));
  }

  private batchesIn(files: FileTree): readonly DumpedBatch[] {
    const batches: DumpedBatch[] = [];
    for (const path of this.logsIn(files, /\.log(\.swap)?$/))
      for (const line of this.dump(files, path)) {
        const [first, last, position, size] = ['baseOffset', 'lastOffset', 'position', 'size'].map((name) =>
          Number(new RegExp(`\\b${name}: (-?\\d+)`).exec(line)?.[1]),
        ) as [number, number, number, number];
        const [isValid, isCompressed] = [line.endsWith('isvalid: true'), !line.includes('compresscodec: none')];
        if (line.startsWith('baseOffset: '))
          batches.push({ path, first, last, position, size, isValid, isCompressed, records: [] });
        else if (line.startsWith('| ')) batches.at(-1)?.records.push(line);
      }
    return batches;
  }

  private dump(files: FileTree, path: string): readonly string[] {
    const lines: string[] = [];
    const name = path.replace(/\.swap$/, '');
    if (readFile(files, path) === null) return lines;
    runDumpLog(
      parseDumpOptions([name, '--print-data-log']),
      { out: (line) => lines.push(line), err: () => undefined },
      this.oracle.world.codecs,
      {
        check: () => undefined,
        read: (wanted) => required(readFile(files, wanted === name ? path : wanted), wanted),
        resolve: (wanted) => wanted,
      },
    );
    return lines;
  }
}
