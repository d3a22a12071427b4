import { batchBytesAt } from '../../engine/log/recovery.ts';
import { utf8Decode } from '../../engine/kernel/bytes.ts';
import { isControlBatch, readRecords } from '../../engine/protocol/record-batch.ts';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { BadInput, runCheck, firstDifference, type Checker, type GoldenFile } from '../checker.ts';
import { readIsolated } from './isolated-read.ts';

/**
 * Checks that each recorded topic's logs hold the produced records in order, for any codec, and that our consumer reads
 * the transactional topic as the real ones did.
 */
export const producedChecker: Checker = {
  knows: (path) => path === 'segments/produced.json',
  check: (file, report) => {
    const topics: unknown = JSON.parse(utf8Decode(file.bytes));
    if (typeof topics !== 'object' || topics === null) throw new BadInput('no topics');
    for (const [topic, steps] of Object.entries(topics)) {
      const all: readonly unknown[] = Array.isArray(steps) ? steps : [];
      const sent = all.filter(isRecord);
      if (sent.length > 0)
        runCheck(report, topic, () => {
          const found = recordsOf(segmentsOf(file, topic)).map(({ timestamp, key, value }) => [timestamp, key, value]);
          return firstDifference([
            ['records', sent.map(({ timestamp, key, value }) => [timestamp, key, value]), found],
          ]);
        });
      for (const provided of all.filter(isReading))
        runCheck(report, `${topic}, ${provided.isolation}`, () => {
          const { records, endOffset } = readIsolated(segmentsOf(file, topic), provided.isolation);
          return firstDifference([
            ['records', provided.read, records],
            ['end', provided.endOffset, endOffset],
          ]);
        });
    }
  },
};

interface Sent {
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
}

interface Reading {
  readonly isolation: string;
  readonly read: readonly string[];
  readonly endOffset: number;
}

function isRecord(step: unknown): step is Sent {
  return typeof step === 'object' && step !== null && 'value' in step && 'timestamp' in step;
}

function isReading(step: unknown): step is Reading {
  return typeof step === 'object' && step !== null && 'isolation' in step && 'read' in step;
}

function recordsOf(segments: ReadonlyMap<string, Uint8Array>): readonly Sent[] {
  const found: Sent[] = [];
  for (const bytes of segments.values()) {
    let position = 0;
    for (let batch = batchBytesAt(bytes, 0); batch !== null; batch = batchBytesAt(bytes, position)) {
      position += batch.length;
      if (isControlBatch(batch)) continue;
      const read = readRecords(batch, codecs);
      if (!read.ok) throw new BadInput(read.detail);
      for (const { timestamp, key, value } of read.records)
        found.push({ timestamp, key: text(key), value: text(value) });
    }
  }
  return found;
}

/**
 * Returns a topic's `.log` files in order, found through their dumps. A compacted log's directory has a suffix for its
 * state.
 */
function segmentsOf(file: GoldenFile, topic: string): ReadonlyMap<string, Uint8Array> {
  const isCleaned = file.beside().some((path) => path.startsWith(`segments/${topic}-before.`));
  const folder = isCleaned ? `${topic}-before` : topic;
  const prefix = `segments/${folder}.`;
  const dumps = file.beside().filter((path) => path.startsWith(prefix) && path.endsWith('.dump.txt'));
  const names = dumps.map((path) => path.slice(prefix.length).replace('.dump.txt', '.log'));
  return new Map(names.map((name) => [name, file.other(`segments/${folder}/${name}`) ?? new Uint8Array()]));
}

function text(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : utf8Decode(bytes);
}
