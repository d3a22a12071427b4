import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { codecs } from '../../runtime/compression/loaded-codecs.ts';
import { runDumpLog } from './dump-log.ts';
import { parseDumpOptions } from './dump-options.ts';
import { batchAt, HEADER_BYTES, logFile } from './log-file.ts';
import { decodeUtf8, readRecords } from './read-records.ts';
import { localFiles } from '../../cli/local-files.ts';

const CASES = fileURLToPath(new URL('../../testing/cases/segments/', import.meta.url));

test.each(readdirSync(CASES))("prints %s as Kafka's tool does", (name) => {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  runDumpLog(
    parseDumpOptions([`${CASES}${name}/00000000000000000000.log`, '--print-data-log']),
    { out: print, err: print },
    codecs,
    localFiles,
  );
  expect(lines.slice(1)).toEqual(readFileSync(`${CASES}${name}/expected.txt`, 'utf8').trimEnd().split('\n').slice(1));
});

test('replaces a truncated surrogate once, and keeps the Hangul that also starts with ED', () => {
  expect(decodeUtf8(Uint8Array.of(0xed, 0xa0, 0x7a, 0xed, 0x95, 0x9c))).toBe('\uFFFDz한');
});

test('calls a gzip batch of 300 MB too large instead of corrupt', () => {
  const bytes = Buffer.concat([Buffer.alloc(HEADER_BYTES), gzipSync('records')]);
  bytes.writeInt32BE(bytes.length - 12, 8);
  // These are the magic byte, the codec in the attributes, the record count and gzip's decompressed size.
  bytes[16] = 2;
  bytes[22] = 1;
  bytes.writeInt32BE(1, 57);
  bytes.writeUInt32LE(300_000_000, bytes.length - 4);
  const log = logFile('0.log', bytes);
  const batch = batchAt(log, 0, bytes.length) ?? expect.unreachable();
  expect(() => [...readRecords(log, batch, codecs)]).toThrow(/too large.*256 MiB/);
});
