import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import type { Io } from '../kafka-tools/output.ts';
import { writeSite } from './site.ts';

let root = '';
const read = (name: string) => readFileSync(join(root, name), 'utf8');
const course = (name: string, ...lessons: string[]) =>
  write(name, JSON.stringify({ format: 1, title: 'Term', lessons }));

function write(name: string, text: string): string {
  const path = join(root, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

function site(...files: string[]): string {
  const lines: string[] = [];
  writeSite(join(root, 'site'), files, { out: (line: string) => void lines.push(line) } as Io, join(root, 'page'));
  return lines.join('\n');
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'highwater-site-'));
  for (const name of ['index.html', 'sw.js', 'lesson.schema.json', 'assets/a.js']) write(`page/${name}`, 'first');
  return () => rmSync(root, { recursive: true });
});

test('a correction keeps the version of the page, and the file that it replaces', () => {
  expect(site(course('Week 1.json', 'acks'))).toContain('#/1/file/week-1 ');
  write('page/assets/a.js', 'second');
  site(course('Week 1 (1).json', 'order'));
  expect(['assets/a.js', 'week-1.json', 'week-1.1.json'].map((name) => read(`site/${name}`))).toEqual([
    'first',
    expect.stringContaining('order'),
    expect.stringContaining('acks'),
  ]);
});

test('writes nothing if a file is invalid, or two would have one name', () => {
  expect(() => site(course('a.json', 'acks'), course('b.json', 'ack'))).toThrow(/b\.json: lessons\[0\]/);
  expect(() => site(course('a.json', 'acks'), course('b/A.json', 'acks'))).toThrow('both be hosted as a.json');
  expect(existsSync(join(root, 'site'))).toBe(false);
});

test('does not overwrite another site', () => {
  write('site/index.html', 'mine');
  expect(() => site()).toThrow('would be overwritten');
  expect([readdirSync(join(root, 'site')), read('site/index.html')]).toEqual([['index.html'], 'mine']);
});
