import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { runConformance, type ConformanceResult } from './conformance.ts';

const goldens = fileURLToPath(new URL('../testing/goldens', import.meta.url));
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'conformance-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

function run(
  where: string,
): ConformanceResult & { readonly lines: readonly string[]; readonly failures: readonly string[] } {
  const lines: string[] = [];
  const result = runConformance(where, (line) => lines.push(line));
  expect(lines.at(-1)).toBe(`${result.passed} passed, ${result.failed} failed`);
  return { ...result, lines, failures: lines.filter((line) => line.startsWith('FAIL')) };
}

/** Kafka's message table is kept with the code generator, and all other recordings in the goldens folder. */
function sourceOf(path: string): string {
  return path === 'messages.json' ? join(goldens, '../../engine/protocol/spec', path) : join(goldens, path);
}

function copy(...paths: string[]): void {
  for (const path of paths) cpSync(sourceOf(path), join(folder, path), { recursive: true });
}

type Edit = (rows: Record<string, unknown>[]) => void;

function edit(path: string, change: Edit): void {
  const rows = JSON.parse(readFileSync(sourceOf(path), 'utf8')) as Record<string, unknown>[];
  change(rows);
  mkdirSync(join(folder, path, '..'), { recursive: true });
  writeFileSync(join(folder, path), JSON.stringify(rows));
}

const set =
  (row: number, field: string, value: unknown): Edit =>
  (rows) => {
    rows[row] = { ...rows[row], [field]: value };
  };

describe('conformance', () => {
  test('reports differing tool output with its command', () => {
    mkdirSync(join(folder, 'cli'));
    const lines = [
      '$ kafka-topics.sh --create --topic a',
      'Created topic b.',
      '',
      '$ kafka-topics.sh --list',
      'a',
      '',
      '$ kafka-acls.sh --list',
      '',
    ];
    writeFileSync(join(folder, 'cli/topics.txt'), lines.join('\n'));
    const { passed, failures, lines: printed } = run(folder);
    expect(passed).toBe(1);
    expect(printed).toContain('SKIP cli/topics.txt line 7 (kafka-acls.sh --list): this tool is not offered');
    expect(failures).toEqual([
      'FAIL cli/topics.txt line 1 (kafka-topics.sh --create --topic a): printed line 1: expected "Created topic b.", got "Created topic a."',
    ]);
  });

  test('compares a group description exactly, including whitespace', () => {
    const path = 'cli/groups.txt';
    copy(path);
    expect(run(folder)).toMatchObject({ passed: 6, failed: 0 });
    writeFileSync(
      join(folder, path),
      readFileSync(join(folder, path), 'utf8').replace(
        'HOST            CLIENT-ID        #PARTITIONS',
        'HOST           CLIENT-ID        #PARTITIONS',
      ),
    );
    expect(run(folder).failures).toEqual([expect.stringContaining('FAIL cli/groups.txt line 9 (')]);
  });

  test('reports a differing config response with its line', () => {
    mkdirSync(join(folder, 'configs'));
    const call = {
      call: 'alter',
      resource: ['BROKER', '1'],
      ops: [['SET', 'broker.id', '2']],
      answer: { error: 'InvalidRequestException', message: 'no' },
    };
    writeFileSync(
      join(folder, 'configs/calls.jsonl'),
      [{ server: { 'broker.id': '1' } }, call].map((line) => JSON.stringify(line)).join('\n'),
    );
    expect(run(folder).failures).toEqual([
      'FAIL configs/calls.jsonl line 2: message: expected "no", got "Cannot update these configs dynamically: Set(broker.id)"',
    ]);
  });

  test("fails if the simulated cleaner's output differs from the real cleaner's", () => {
    copy('segments/g-compact-0-before', 'segments/g-compact-0-after');
    const before = join(folder, 'segments/g-compact-0-before/00000000000000000076.log');
    const bytes = readFileSync(before);
    // Remove the last batch, which changes the latest record of some keys.
    writeFileSync(before, bytes.subarray(0, bytes.length - 40));
    expect(run(folder).failures).toContainEqual(
      expect.stringContaining('g-compact-0-after/00000000000000000076.log cleaned by us from the log before'),
    );
  });

  test('passes on the recordings and lists the unchecked files', () => {
    copy('.', 'messages.json');
    const { passed, failed, lines } = run(folder);
    expect(failed).toBe(0);
    expect(passed).toBeGreaterThan(600);
    for (const line of [
      'messages.json: 236 passed, 0 failed',
      'vectors/requests.json: 17 passed, 0 failed',
      'vectors/record-batches.json: 32 passed, 0 failed',
    ])
      expect(lines).toContain(line);
    expect(lines.some((line) => line.includes('compressed batches'))).toBe(false);
    expect(lines).not.toContain('not checked yet: README.md');
  });

  test.each<[string, Edit, string]>([
    [
      'vectors/partitioner.json',
      set(0, 'murmur2', 1),
      'FAIL vectors/partitioner.json [0]: murmur2: expected 1, got 1818166172',
    ],
    [
      'vectors/partitioner.json',
      set(2, 'partitionFor3_6_12', [2, 5, 6]),
      '[2]: partitionFor3_6_12: expected [2,5,6], got [2,5,5]',
    ],
    ['vectors/varints.json', set(3, 'varint', '7f'), '[3]: varint: expected "7f", got "7e"'],
    ['vectors/varints.json', set(5, 'unsignedVarint', '41'), '[5]: unsignedVarint: expected "41", got "40"'],
    ['vectors/replica-placement.json', set(3, 'fixedStartIndex', 0), '[3]: partition 0: expected [3], got [2]'],
    ['vectors/record-batches.json', set(0, 'producerId', 5), '[0]: producerId: expected 5, got -1'],
    ['vectors/record-batches.json', set(6, 'crc', 5), '[6]: crc: expected 5, got 1484237061'],
    [
      'vectors/record-batches.json',
      set(0, 'records', [{ timestamp: 1700000030857, key: 'oytlcdbudjz', value: 'other', headers: [] }]),
      '[0]: records[0]: expected',
    ],
    ['vectors/record-batches.json', set(30, 'control', 'ABORT'), '[30]: control record: expected'],
    ['vectors/record-batches.json', set(1, 'hex', '00'), '[1]: the batch is CORRUPT_MESSAGE'],
    ['vectors/requests.json', set(0, 'correlationId', 9), '[0]: correlationId: expected 9, got 1'],
    ['vectors/requests.json', set(0, 'version', 99), 'FAIL vectors/requests.json [0]'],
    [
      'messages.json',
      set(0, 'validVersions', '0-5'),
      'FAIL messages.json [0] AddOffsetsToTxnRequest: versions: expected 0-5, got 0-4',
    ],
  ])('reports a changed value in %s with its location', (path, change, expected) => {
    edit(path, change);
    const { failed, failures } = run(folder);
    expect(failed).toBe(1);
    expect(failures[0]).toContain(expected);
  });

  test('compares request fields with the text that Kafka printed', () => {
    copy('messages.json');
    edit('vectors/requests.json', (rows) => {
      rows[0] = { ...rows[0], text: String(rows[0]?.['text']).replace('1.0', '1.1') };
    });
    expect(run(folder).failures).toEqual([expect.stringContaining('vectors/requests.json [0]: fields: expected')]);
  });

  test('checks segments under any topic name', () => {
    mkdirSync(join(folder, 'segments'));
    for (const name of readdirSync(join(goldens, 'segments')))
      cpSync(join(goldens, 'segments', name), join(folder, 'segments', name.replace('g-', 'other-')), {
        recursive: true,
      });
    const produced = join(folder, 'segments/produced.json');
    writeFileSync(produced, readFileSync(produced, 'utf8').replaceAll('"g-', '"other-'));
    expect(run(folder)).toMatchObject({ failures: [], skipped: 0 });
  });

  test('reports a flipped bit, a truncated log and a log without its dump', () => {
    copy(
      'segments/g-none-0',
      'segments/g-none-0.00000000000000000000.dump.txt',
      'segments/g-none-0.00000000000000000120.dump.txt',
      'segments/g-lz4-0.00000000000000000000.dump.txt',
    );
    const log = join(folder, 'segments/g-none-0/00000000000000000000.log');
    const bytes = readFileSync(log);
    bytes[100] = (bytes[100] ?? 0) ^ 1;
    writeFileSync(log, bytes);
    const cut = join(folder, 'segments/g-none-0/00000000000000000120.log');
    writeFileSync(cut, readFileSync(cut).subarray(0, -1));
    const { failures } = run(folder);
    expect(failures).toEqual([
      expect.stringContaining(
        'g-lz4-0.00000000000000000000.dump.txt file: segments/g-lz4-0/00000000000000000000.log, which this dump describes, is missing',
      ),
      expect.stringContaining('g-none-0/00000000000000000000.index rebuilt from the .log alone'),
      expect.stringContaining('00000000000000000000.log batch 0 at 0: CORRUPT_MESSAGE'),
      expect.stringContaining('g-none-0/00000000000000000000.timeindex rebuilt from the .log alone'),
      expect.stringMatching(/00000000000000000120\.log end: end of the last whole batch/),
      expect.stringContaining('00000000000000000120.snapshot rebuilt from the .log alone'),
    ]);
  });

  test.each([
    '',
    '{',
    '[]',
    '{}',
    'null',
    '[1, null, "x", [], {}]',
    '\u0000',
    '[{"brokers": [{"id": 1}, {"id": 1}], "partitions": 1, "replicationFactor": 2, "fixedStartIndex": 0, "startPartitionId": 0, "assignment": {"0": [1, 1]}}]',
    '[{"brokers": [], "partitions": 1e15, "assignment": {}}]',
    '[{"value": "zero", "varlong": "0"}]',
    '[{"name": "constructor", "validVersions": "0"}]',
  ])('fails without crashing when every file contains %j', (text) => {
    mkdirSync(join(folder, 'vectors'));
    const paths = [
      'messages.json',
      ...['partitioner', 'varints', 'replica-placement', 'record-batches', 'requests'].map(
        (name) => `vectors/${name}.json`,
      ),
    ];
    for (const path of paths) writeFileSync(join(folder, path), text);
    const { passed, failures } = run(folder);
    expect(passed).toBe(0);
    for (const path of paths)
      expect(
        failures.some((line) => line.startsWith(`FAIL ${path} `)),
        path,
      ).toBe(true);
  });

  test("compares Kafka 4.4's config defaults, messages and metadata dumps", () => {
    for (const path of ['config-defaults.json', 'messages.json', 'metadata-dynamic'])
      cpSync(join(goldens, '../goldens-kraft', path), join(folder, path), { recursive: true });
    expect(run(folder).failures).toEqual([]);
    const replace = (path: string, text: string, other: string): void =>
      writeFileSync(join(folder, path), readFileSync(join(folder, path), 'utf8').replace(text, other));
    replace('config-defaults.json', '"16384"', '"1"');
    replace('metadata-dynamic/00000000000000000000.log.dump.txt', '"fenced":-1', '"fenced":1');
    expect(run(folder).failures).toEqual([
      expect.stringMatching(/^FAIL config-defaults.json .*: default: expected "1", got "16384"/),
      expect.stringMatching(/^FAIL metadata-dynamic.*log.dump.txt line \d+: from column/),
    ]);
  });

  test('still checks the other rows when one is malformed', () => {
    edit('vectors/partitioner.json', (rows) => {
      rows[1] = {};
    });
    expect(run(folder)).toMatchObject({
      passed: 211,
      failed: 1,
      failures: ['FAIL vectors/partitioner.json [1]: key is not a string'],
    });
  });

  test('reports one failure for a missing folder, a plain file or nothing to check', () => {
    expect(run(join(folder, 'nowhere')).failures).toEqual([expect.stringContaining('no such folder')]);
    writeFileSync(join(folder, 'notes.txt'), '');
    expect(run(join(folder, 'notes.txt')).failures).toEqual([expect.stringContaining('not a folder')]);
    expect(run('').failures).toEqual(['FAIL no folder was specified']);
    const nothing = run(folder);
    expect(nothing.failures).toEqual([expect.stringContaining('contains no files that can be checked')]);
    expect(nothing.lines).toContain('not checked yet: notes.txt');
  });
});

describe('timelines', () => {
  const timeline = (name: string, change: (lines: Record<string, unknown>[]) => void): void => {
    const lines = readFileSync(join(goldens, `timelines/${name}.jsonl`), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    change(lines);
    mkdirSync(join(folder, 'timelines'), { recursive: true });
    writeFileSync(join(folder, `timelines/${name}.jsonl`), lines.map((line) => JSON.stringify(line)).join('\n'));
  };
  const lineWith = (lines: Record<string, unknown>[], fields: Record<string, unknown>): Record<string, unknown> => {
    const found = lines.find((line) => Object.entries(fields).every(([name, value]) => line[name] === value));
    if (found === undefined) throw new Error(`no line with ${JSON.stringify(fields)}`);
    return found;
  };

  test('detects a different record offset or error', () => {
    timeline('isr-shrink-expand', (lines) => (lineWith(lines, { value: 'b1' })['offset'] = 5));
    expect(run(folder).failures).toContainEqual(expect.stringContaining('offset: expected 5, got 2'));
  });

  test('detects a missing or reordered state change', () => {
    timeline('reassign', (lines) => {
      const states = lines.filter((line) => String(line['path']).endsWith('/state'));
      const [, second] = states;
      if (second !== undefined) second['data'] = { ...(second['data'] as object), isr: [2, 1] };
    });
    const { failures } = run(folder);
    expect(failures).toContainEqual(
      expect.stringContaining('line 15 (znode): /brokers/topics/f9/partitions/0/state: expected'),
    );
  });

  test('detects a different set of surviving records', () => {
    timeline(
      'acks1-divergence',
      (lines) =>
        (lineWith(lines, { event: 'read' })['records'] = ['0:0:a0', '1:0:a1', '2:0:a2', '3:0:lost0', '4:0:lost1']),
    );
    expect(run(folder).failures).toContainEqual(expect.stringContaining('records: expected'));
  });

  test('detects a different leader in a topic description', () => {
    timeline('reassign', (lines) => {
      const line = lineWith(lines, { event: 'describe' });
      line['f9'] = String(line['f9']).replace('(id: 2 rack: r2)', '(id: 3 rack: r3)');
    });
    expect(run(folder).failures.join()).toContain('(describe): partitions');
  });

  test('detects a change with very different timing and one that was not recorded', () => {
    timeline('reassign', (lines) => {
      for (const line of lines) if (Number(line['ms']) >= 566) line['ms'] = Number(line['ms']) + 4000;
    });
    expect(run(folder).failures).toContainEqual(expect.stringContaining('but 4150 ms in the recording'));
    timeline('reassign', (lines) =>
      lines.splice(
        lines.findIndex((line) => (line['data'] as { leader_epoch?: number } | undefined)?.leader_epoch === 3),
        1,
      ),
    );
    expect(run(folder).failures).toContainEqual(expect.stringContaining('which was not recorded'));
  });

  test('detects a different file, file size or checkpoint', () => {
    timeline('reassign', (lines) => {
      const dirs = lines
        .filter((line) => line['event'] === 'dir')
        .map((line) => line['files'] as Record<string, string>);
      if (dirs[0] !== undefined) dirs[0]['00000000000000000000.log'] = '281 bytes';
      if (dirs[1] !== undefined) dirs[1]['00000000000000000004.snapshot'] = '10 bytes';
      lineWith(lines, { event: 'checkpoint', broker: 2, file: 'replication-offset-checkpoint' })['entries'] = [
        'f9 0 7',
      ];
      lineWith(lines, { event: 'checkpoint', broker: 1, file: 'replication-offset-checkpoint' })['entries'] = [
        'f8 0 0',
      ];
    });
    const { failures } = run(folder);
    expect(failures).toHaveLength(4);
    expect(failures).toContainEqual(expect.stringContaining('replication-offset-checkpoint: expected f9 0 7, got'));
  });

  test('fails on an event that it cannot compare', () => {
    timeline('reassign', (lines) => lines.push({ ms: 6000, event: 'rebalance' }, { ms: 6000, event: 'refused' }));
    expect(run(folder).failures).toEqual([
      expect.stringContaining('(rebalance): cannot be compared: this kind of event is unknown'),
      expect.stringContaining('(refused): cannot be compared: it names no known call'),
    ]);
  });

  test("uses the recorded producer's request timeout", () => {
    // Without idempotence, each request that times out while the follower is stopped appends the record again.
    timeline('isr-shrink-expand', (lines) =>
      Object.assign(lineWith(lines, { event: 'producer' }), { idempotence: false, requestTimeoutMs: 4000 }),
    );
    expect(run(folder).failures).toContainEqual(expect.stringMatching(/offset: expected 1, got [2-9]/));
  });

  test('applies the recorded server settings', () => {
    timeline('isr-shrink-expand', (lines) =>
      lines.unshift({ ms: 0, event: 'settings', all: { 'replica.lag.time.max.ms': '2000' } }),
    );
    expect(run(folder).failures).toContainEqual(expect.stringContaining('but 14299 ms in the recording'));
  });

  test('detects a session expiry that is more than 3 s off', () => {
    timeline('controller-failover', (lines) => {
      for (const line of lines) if (Number(line['ms']) > 20_000) line['ms'] = Number(line['ms']) + 4000;
    });
    expect(run(folder).failures).toContainEqual(expect.stringContaining('but 24634 ms in the recording'));
  });

  test('reports invalid lines with their line number', () => {
    timeline('isr-shrink-expand', (lines) => (lineWith(lines, { event: 'signal' })['signal'] = 'HUP'));
    expect(run(folder).failures).toContainEqual(
      expect.stringContaining('"signal" must be one of KILL, TERM, STOP, CONT, got HUP'),
    );
    writeFileSync(join(folder, 'timelines/isr-shrink-expand.jsonl'), '{"ms": 1, "event": "signal"\n');
    expect(run(folder).failures).toContainEqual(expect.stringContaining('line 1: '));
    writeFileSync(join(folder, 'timelines/isr-shrink-expand.jsonl'), '{"event": "signal"}\n');
    expect(run(folder).failures).toContainEqual(expect.stringContaining('line 1: "ms" must be a number'));
  });
});
