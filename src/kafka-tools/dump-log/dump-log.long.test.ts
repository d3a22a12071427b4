import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runCli } from '../../cli/cli.ts';

const SEGMENTS = fileURLToPath(new URL('../../testing/goldens/segments/', import.meta.url));
const DUMPS = readdirSync(SEGMENTS).filter((name) => name.endsWith('.dump.txt'));

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'highwater-dump-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Printed {
  readonly status: number;
  readonly out: readonly string[];
  readonly err: readonly string[];
}

async function dump(...args: readonly string[]): Promise<Printed> {
  const out: string[] = [];
  const err: string[] = [];
  const status = await runCli(['dump-log', ...args], { out: (line) => out.push(line), err: (line) => err.push(line) });
  return { status, out, err };
}

/** Returns the path of the log that a recorded dump was made from, such as `g-none-0/00000000000000000000.log`. */
function sourceOf(dumpName: string): string {
  return dumpName.replace('.dump.txt', '.log').replace('.', '/');
}

/** Copies a segment's files to a new directory and returns the path of the named one. */
function copyOf(topic: string, name: string): string {
  const to = mkdtempSync(join(folder, 'segment-'));
  for (const one of readdirSync(join(SEGMENTS, topic))) copyFileSync(join(SEGMENTS, topic, one), join(to, one));
  return join(to, name);
}

describe("recorded output of Kafka's tool", () => {
  test('has a recorded dump for each log', () => {
    expect(DUMPS.length).toBe(14);
  });

  test.each(DUMPS)('reproduces %s exactly', async (dumpName) => {
    const path = join(SEGMENTS, sourceOf(dumpName));
    const { status, out, err } = await dump(path, '--print-data-log');
    const text = `${out.join('\n')}\n`.replace(`Dumping ${path}`, `Dumping ${path.slice(path.lastIndexOf('/') + 1)}`);
    expect(text).toBe(readFileSync(join(SEGMENTS, dumpName), 'utf8'));
    expect(status).toBe(0);
    expect(err.filter((line) => !/^Non-consecutive offsets in \/|^ {2}\d+ is followed by \d+$/.test(line))).toEqual([]);
  });

  test('reports the gaps of a compacted log, last one first', async () => {
    const { err } = await dump(join(SEGMENTS, 'g-compact-0-after/00000000000000000076.log'), '--deep-iteration');
    expect(err.slice(0, 2)).toEqual([
      expect.stringMatching(/^Non-consecutive offsets in .*00000000000000000076\.log$/),
      '  141 is followed by 143',
    ]);
    expect(err.at(-1)).toBe('  128 is followed by 130');
  });
});

describe('options', () => {
  const log = join(SEGMENTS, 'g-none-0/00000000000000000120.log');

  test('prints one line per batch by default', async () => {
    const { out } = await dump(log);
    expect(out.slice(0, 2)).toEqual([`Dumping ${log}`, 'Log starting offset: 120']);
    expect(out.slice(2).every((line) => line.startsWith('baseOffset: '))).toBe(true);
  });

  test('prints records without data for --deep-iteration, and without metadata for --skip-record-metadata', async () => {
    expect((await dump(log, '--deep-iteration')).out[3]).toBe(
      '| offset: 120 CreateTime: 1700000039213 keySize: 6 valueSize: 42 sequence: 120 headerKeys: []',
    );
    expect((await dump('--files', log, '--print-data-log', '--skip-record-metadata')).out[3]).toBe(
      '| key: key-10 payload: {"id":120,"what":"order placed","n":92170}',
    );
  });

  test('--max-bytes stops silently before the batch that does not fit', async () => {
    expect((await dump(log, '--max-bytes', '1498')).out).toHaveLength(2);
    expect((await dump(log, '--max-bytes', '1499')).out).toHaveLength(3);
  });

  test('dumps several files in order', async () => {
    const both = `${log},${join(SEGMENTS, 'g-txn-0/00000000000000000004.txnindex')}`;
    expect((await dump('--files', both)).out.filter((line) => line.startsWith('Dumping '))).toHaveLength(2);
  });
});

describe('other segment files', () => {
  const dir = join(SEGMENTS, 'g-none-0');

  test('dumps and verifies an .index file', async () => {
    const { out, err, status } = await dump(join(dir, '00000000000000000120.index'));
    expect(out.slice(1)).toEqual(['offset: 159 position: 1499', 'offset: 199 position: 3809']);
    expect({ err, status }).toEqual({ err: [], status: 0 });
    expect((await dump(join(dir, '00000000000000000120.index'), '--verify-index-only')).out).toHaveLength(1);
    expect((await dump(join(dir, '00000000000000000120.index'), '--index-sanity-check')).out[1]).toMatch(
      /00000000000000000120\.index passed sanity check\.$/,
    );
    expect((await dump(join(SEGMENTS, 'g-txn-0/00000000000000000004.index'))).out[1]).toMatch(/\.index is empty\.$/);
  });

  test('dumps and verifies a .timeindex file', async () => {
    const { out, err, status } = await dump(join(dir, '00000000000000000120.timeindex'));
    expect(out[1]).toMatch(/^timestamp: 17\d{11} offset: \d+$/);
    expect({ err, status }).toEqual({ err: [], status: 0 });
    expect((await dump(join(dir, '00000000000000000120.timeindex'), '--index-sanity-check')).out[1]).toMatch(
      /passed sanity check\.$/,
    );
  });

  test('dumps .txnindex and .snapshot files', async () => {
    expect((await dump(join(SEGMENTS, 'g-txn-0/00000000000000000004.txnindex'))).out.slice(1)).toEqual([
      'version: 0 producerId: 4002 firstOffset: 1 lastOffset: 4 lastStableOffset: 0',
      'version: 0 producerId: 6000 firstOffset: 6 lastOffset: 7 lastStableOffset: 8',
    ]);
    expect((await dump(join(dir, '00000000000000000120.snapshot'))).out.slice(1)).toEqual([
      'producerId: 5001 producerEpoch: 0 coordinatorEpoch: -1 currentTxnFirstOffset: OptionalLong.empty lastTimestamp: 1700000038731' +
        ' firstSequence: 106 lastSequence: 119 lastOffset: 119 offsetDelta: 13 timestamp: 1700000038731',
    ]);
  });

  test('reports an index entry that does not match the log and exits with 1', async () => {
    const path = copyOf('g-none-0', '00000000000000000120.index');
    const bytes = readFileSync(path);
    bytes.writeInt32BE(50, 0);
    writeFileSync(path, bytes);
    const { out, err, status } = await dump(path);
    expect(out[1]).toBe('offset: 170 position: 1499');
    expect(err).toEqual([`Mismatches in :${path}`, '  Index offset: 170, log offset: 159']);
    expect(status).toBe(1);
  });

  test('reports wrong timestamps in a time index', async () => {
    const path = copyOf('g-none-0', '00000000000000000120.timeindex');
    const bytes = readFileSync(path);
    bytes.writeUInt8(bytes.readUInt8(7) ^ 1, 7);
    writeFileSync(path, bytes);
    const { err, status } = await dump(path);
    expect(err.slice(0, 2)).toEqual([
      `Found timestamp mismatch in :${path}`,
      expect.stringMatching(/^ {2}Index timestamp: \d+, log timestamp: \d+$/),
    ]);
    expect(status).toBe(1);
  });
});

describe('bad input', () => {
  test("reports an invalid log with Kafka's messages", async () => {
    const cut = copyOf('g-none-0', '00000000000000000120.log');
    truncateSync(cut, 1600);
    expect((await dump(cut)).out.at(-1)).toBe('Found 101 invalid bytes at the end of 00000000000000000120.log');
    const nothing = join(folder, '7.log');
    writeFileSync(nothing, new Uint8Array(100));
    expect(await dump(nothing)).toMatchObject({
      status: 1,
      err: [
        `Exception in thread "main" org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum record overhead (14) in file ${nothing}.`,
      ],
    });
    const snapshot = copyOf('g-txn-0', '00000000000000000004.snapshot');
    truncateSync(snapshot, 50);
    expect((await dump(snapshot)).err[0]).toMatch(
      /^Snapshot failed schema validation: Error reading field 'producer_entries'/,
    );
    const picture = join(folder, 'holiday.jpg');
    writeFileSync(picture, 'JFIF');
    expect(await dump(picture)).toMatchObject({ status: 1, err: [`Ignoring unknown file ${picture}`] });
  });

  test.each([
    [[], /needs a file/],
    [['no-such.log'], /no-such\.log: no such file/],
    [[tmpdir()], /not a regular file/],
    [
      ['a.log', '--value-decoder-class', 'com.example.Mine'],
      /supports only org\.apache\.kafka\.tools\.api\.StringDecoder/,
    ],
    [['a.log', '--remote-log-metadata-decoder'], /--remote-log-metadata-decoder is not supported/],
    [['a.log', '--max-bytes', 'many'], /--max-bytes must be a number of bytes/],
    [['a.log', '--quick'], /unknown option "--quick"/],
  ])('rejects %j with a one-line error and exits with 2', async (args, sentence) => {
    const { status, out, err } = await dump(...args);
    expect({ status, out }).toEqual({ status: 2, out: [] });
    expect(err).toEqual([expect.stringMatching(sentence)]);
  });

  test('rejects an index without its log and a file over 100 MB', async () => {
    const lonely = join(folder, '00000000000000000009.index');
    writeFileSync(lonely, new Uint8Array(8));
    expect(await dump(lonely)).toMatchObject({
      status: 2,
      err: [expect.stringMatching(/00000000000000000009\.log: no such file/)],
    });
    const large = join(folder, '00000000000000000001.log');
    writeFileSync(large, '');
    truncateSync(large, 100 * 1024 * 1024 + 1);
    expect(await dump(large)).toMatchObject({
      status: 2,
      err: [expect.stringMatching(/the file has 104857601 bytes; files over 100 MB are not read/)],
    });
  });

  test('never crashes or hangs on a corrupted or truncated file', async () => {
    const files = readdirSync(SEGMENTS)
      .filter((name) => statSync(join(SEGMENTS, name)).isDirectory())
      .flatMap((topic) => readdirSync(join(SEGMENTS, topic)).map((name) => join(SEGMENTS, topic, name)))
      .filter((path) => /\.(log|index|timeindex|txnindex|snapshot)$/.test(path) && statSync(path).size > 0);
    const work = mkdtempSync(join(folder, 'spoilt-'));
    await fc.assert(
      fc.property(fc.constantFrom(...files), fc.nat(), fc.integer({ min: 0, max: 255 }), async (path, where, flip) => {
        const name = path.slice(path.lastIndexOf('/') + 1);
        for (const suffix of ['.log', '.index']) {
          const other = `${name.split('.')[0] ?? ''}${suffix}`;
          copyFileSync(join(dirname(path), other), join(work, other));
        }
        const bytes = readFileSync(path);
        const at = where % bytes.length;
        bytes.writeUInt8(bytes.readUInt8(at) ^ flip, at);
        writeFileSync(join(work, name), flip === 0 ? bytes.subarray(0, at) : bytes);
        const { status, err } = await dump(join(work, name), '--print-data-log');
        expect([0, 1]).toContain(status);
        expect(err.join('\n')).not.toMatch(/engine stopped/);
      }),
      { numRuns: import.meta.env.MODE === 'fuzz' ? 2000 : 200 },
    );
  });
});
