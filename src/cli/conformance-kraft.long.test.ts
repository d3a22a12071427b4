import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { runConformance } from './conformance.ts';

const timelines = fileURLToPath(new URL('../testing/goldens-kraft/timelines', import.meta.url));

/** Replays one recording of Kafka 4.4 under another name, and returns the failures. */
function failuresOf(name: string, edit = (text: string) => text): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, 'timelines'));
  writeFileSync(join(folder, 'timelines/recording.jsonl'), edit(readFileSync(join(timelines, name), 'utf8')));
  const lines: string[] = [];
  expect(runConformance(folder, (line) => lines.push(line)).passed).toBeGreaterThan(0);
  return lines.filter((line) => line.startsWith('FAIL'));
}

test.each(readdirSync(timelines))('the engine behaves as Kafka 4.4 did in %s', (name) => {
  expect(failuresOf(name)).toEqual([]);
});

test.each([
  ['a different metadata record', '"isr": [2, 3], "leader": 2', '"isr": [2, 3], "leader": 3'],
  ['an event that it cannot compare', '"event": "describe"', '"event": "unheardOf"'],
])('a KRaft timeline fails on %s', (_, recorded, changed) => {
  expect(failuresOf('quorum-majority-lost.jsonl', (text) => text.replace(recorded, changed))).not.toEqual([]);
});
