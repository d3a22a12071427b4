import type { Codecs } from '../../engine/protocol/compression.ts';
import { type ExitStatus, type Io } from '../output.ts';
import { dumpLog } from './dump-batches.ts';
import { dumpIndex, dumpTimeIndex } from './dump-indexes.ts';
import type { DumpOptions } from './dump-options.ts';
import { dumpProducerSnapshot, dumpTxnIndex } from './dump-producers.ts';
import { indexFile, OFFSET_ENTRY_BYTES, TIME_ENTRY_BYTES, type IndexFile } from './index-file.ts';
import { JavaException } from './java-exception.ts';
import { logFile, type LogFile } from './log-file.ts';
import { DumpReport, fileName, startOffsetOf } from './report.ts';

/** The file system that is dumped: the computer's, or a simulated broker's. */
export interface FileSource {
  /** Throws if the file cannot be dumped. */
  readonly check: (path: string) => void;
  readonly read: (path: string) => Uint8Array;
  /** Returns the absolute path. */
  readonly resolve: (path: string) => string;
}

/**
 * Dumps the files of a partition directory like Kafka's DumpLogSegments. Returns 0 if nothing is wrong. Returns 1 if an
 * index does not match its log, a snapshot is corrupt, a file type is unknown, or Kafka's tool would throw.
 */
export function runDumpLog(options: DumpOptions, io: Io, codecs: Codecs, source: FileSource): ExitStatus {
  for (const path of options.files) source.check(path);
  const report = new DumpReport(io, source.resolve);
  let allValid = true;
  try {
    for (const path of options.files) {
      report.out(`Dumping ${path}`);
      allValid = dumpFile(path, { options, report, codecs, source }) && allValid;
    }
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    report.err(error.line);
    return 1;
  }
  return report.printErrors() || !allValid ? 1 : 0;
}

interface Dump {
  readonly options: DumpOptions;
  readonly report: DumpReport;
  readonly codecs: Codecs;
  readonly source: FileSource;
}

function dumpFile(path: string, dump: Dump): boolean {
  const name = fileName(path);
  const { read, check } = dump.source;
  const readLog = (file: string): LogFile => logFile(file, read(file));
  const readIndex = (file: string, entryBytes: number): IndexFile =>
    indexFile({ path: file, bytes: read(file), baseOffset: startOffsetOf(file) }, entryBytes);
  // Returns the path of the same segment's file with another extension.
  const sibling = (suffix: string): string => {
    const other = `${path.slice(0, path.length - name.length)}${name.split('.')[0] ?? ''}${suffix}`;
    check(other);
    return other;
  };
  switch (name.slice(Math.max(0, name.lastIndexOf('.')))) {
    case '.log':
    case '.checkpoint':
      dumpLog(readLog(path), dump.options, dump);
      return true;
    case '.index':
      dumpIndex(readIndex(path, OFFSET_ENTRY_BYTES), readLog(sibling('.log')), dump);
      return true;
    case '.timeindex': {
      const files = {
        log: readLog(sibling('.log')),
        index: readIndex(sibling('.index'), OFFSET_ENTRY_BYTES),
      };
      dumpTimeIndex(readIndex(path, TIME_ENTRY_BYTES), files, dump);
      return true;
    }
    case '.snapshot':
      return dumpProducerSnapshot(read(path), dump.report);
    case '.txnindex':
      dumpTxnIndex(path, read(path), dump.report);
      return true;
    default:
      dump.report.err(`Ignoring unknown file ${path}`);
      return false;
  }
}
