import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bytesOf, textOf } from './bytes.ts';
import { testShell } from './shell.test-support.ts';

const { run } = testShell();

test.each([
  ['', ['00000000: 6865 6c6c 6f2c 20ed 959c 0a              hello, ....']],
  ['-s 0x2 -l 5 -c 4 -g 1 -u', ['00000002: 6C 6C 6F 2C  llo,', '00000006: 20            ']],
  ['-seek -3 -cols 4 -g0', ['00000008: 959c0a    ...']],
  ['-ps -c8', ['68656c6c6f2c20ed', '959c0a']],
  ['-b -l 2 -c 3', ['00000000: 01101000 01100101           he']],
  ['-l x', ['xxd: invalid number: x']],
])('xxd %s prints its input as the real one does', async (options, lines) => {
  expect(await run(`echo hello, 한 | xxd ${options}`)).toEqual(lines);
});

test('bytes that are not UTF-8 survive the conversion to text, and valid characters stay readable', () => {
  const bytes = [0xef, 0xbb, 0xbf, 0xff, 0xc0, 0x80, 0xed, 0xb2, 0x80, 0xf4, 0x90, 0x80, 0x80, 0xe2, 0x82];
  const text = textOf(Uint8Array.from([...bytes, ...new TextEncoder().encode('한💀'), 0xc3]));
  expect(text).toContain('한💀');
  expect([...bytesOf(text)]).toEqual([...bytes, 0xed, 0x95, 0x9c, 0xf0, 0x9f, 0x92, 0x80, 0xc3]);
});

test('less prints a pipe, with line numbers for -N', async () => {
  expect(await run('seq 8 9 | less -SN')).toEqual(['      1 8', '      2 9']);
});

test("rm removes the shell's files by name, pattern and folder", async () => {
  const files = 'cd /one; echo > a.txt; echo > b.txt; echo > c; echo > sub/d';
  expect(await run(files, 'rm *.txt; rm -f absent; rm sub; rm c absent; ls', 'rm -r sub c; ls')).toEqual([
    "rm: cannot remove 'sub': Is a directory",
    "rm: cannot remove 'absent': No such file or directory",
    'c',
    'sub',
  ]);
});

test.each(['/tmp/kafka-logs', '/data/kafka-logs/orders-0/*.index', 'b2:meta.properties', '/t*', '/'])(
  "rm refuses %s on a node's disk even with -f, and removes nothing else",
  async (path) => {
    expect(await run('echo kept > mine', `rm -rf mine ${path}`, 'cat mine')).toEqual([
      expect.stringContaining("the nodes' files are read-only in this terminal"),
      'kept',
    ]);
  },
);

test('rm leaves a real file alone', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-rm-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'real').replaceAll('\\', '/');
  writeFileSync(file, '');
  expect(await run(`rm -rf '${file}'`)).toEqual([expect.stringContaining("is not among the shell's files")]);
  expect(existsSync(file)).toBe(true);
});

test.each([
  ['tar xvf kafka_2.13-4.1.0.tgz -C /opt', 'skipped'],
  ['wget https://example.org/kafka_2.13-4.1.0.tgz', 'skipped, because'],
  ['tar -czf box.tgz /data', 'archives are not supported'],
  ['wget https://example.org/data.csv', 'has no network'],
])('%s prints a note with "%s"', async (line, note) => {
  expect(await run(line)).toEqual([expect.stringContaining(note)]);
});
