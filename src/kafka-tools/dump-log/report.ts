import { printable, type Io } from '../output.ts';
import { JavaException } from './java-exception.ts';

type Pair = readonly [bigint, bigint];

export function fileName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Parses the base offset from a segment file's name. */
export function startOffsetOf(path: string): bigint {
  return parseLong(fileName(path).split('.')[0] ?? '');
}

export function parseLong(digits: string): bigint {
  if (!/^[+-]?\d{1,20}$/.test(digits))
    throw new JavaException('java.lang.NumberFormatException', `For input string: "${digits}"`);
  return BigInt(digits);
}

/** Writes a dump's output and collects the errors to print at the end. */
export class DumpReport {
  /** Returns a file's absolute path. */
  readonly resolve: (path: string) => string;
  private readonly io: Io;
  private readonly mismatches = new Map<string, Pair[]>();
  private readonly gaps = new Map<string, Pair[]>();
  private readonly timestampMismatches = new Map<string, Pair[]>();
  private readonly outOfOrderTimestamps = new Map<string, Pair[]>();
  private readonly notFound = new Map<string, Pair[]>();

  constructor(io: Io, resolve: (path: string) => string) {
    this.resolve = resolve;
    this.io = io;
  }

  out(line: string): void {
    this.io.out(this.io.isTerminal === true ? printable(line) : line);
  }

  err(line: string): void {
    this.io.err(printable(line));
  }

  /**
   * Records an offset index entry that points to a batch with a different last offset. These are printed newest first.
   */
  mismatch(path: string, indexOffset: bigint, logOffset: bigint): void {
    listOf(this.mismatches, this.resolve(path)).unshift([indexOffset, logOffset]);
  }

  /** Records a gap between offsets, as compaction leaves them. These are printed newest first. */
  nonConsecutive(path: string, first: bigint, second: bigint): void {
    listOf(this.gaps, this.resolve(path)).unshift([first, second]);
  }

  timestampMismatch(path: string, indexTimestamp: bigint, logTimestamp: bigint): void {
    listOf(this.timestampMismatches, this.resolve(path)).push([indexTimestamp, logTimestamp]);
  }

  outOfOrderTimestamp(path: string, indexTimestamp: bigint, previous: bigint): void {
    listOf(this.outOfOrderTimestamps, this.resolve(path)).push([indexTimestamp, previous]);
  }

  offsetNotFound(path: string, indexOffset: bigint, logOffset: bigint): void {
    listOf(this.notFound, this.resolve(path)).push([indexOffset, logOffset]);
  }

  /** Prints the collected errors in the same order as Kafka's tool. Returns true if there were any. */
  printErrors(): boolean {
    this.print(this.mismatches, 'Mismatches in :', ([index, log]) => `  Index offset: ${index}, log offset: ${log}`);
    this.print(
      this.timestampMismatches,
      'Found timestamp mismatch in :',
      ([index, log]) => `  Index timestamp: ${index}, log timestamp: ${log}`,
    );
    this.print(
      this.outOfOrderTimestamps,
      'Found out of order timestamp in :',
      ([index, before]) => `  Index timestamp: ${index}, Previously indexed timestamp: ${before}`,
    );
    for (const pairs of this.notFound.values()) {
      this.err('The following indexed offsets are not found in the log.');
      for (const [index, log] of pairs) this.err(`Indexed offset: ${index}, found log offset: ${log}`);
    }
    this.print(this.gaps, 'Non-consecutive offsets in ', ([first, second]) => `  ${first} is followed by ${second}`);
    return [this.mismatches, this.timestampMismatches, this.outOfOrderTimestamps, this.notFound].some(
      (one) => one.size > 0,
    );
  }

  private print(found: ReadonlyMap<string, readonly Pair[]>, title: string, text: (pair: Pair) => string): void {
    for (const [path, pairs] of found) {
      this.err(`${title}${path}`);
      for (const pair of pairs) this.err(text(pair));
    }
  }
}

function listOf(map: Map<string, Pair[]>, key: string): Pair[] {
  const list = map.get(key) ?? [];
  map.set(key, list);
  return list;
}
