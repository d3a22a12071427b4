import { describe, expect, test } from 'vitest';
import { scenarioOfRun, scenarioText } from '../../scenario/links/exported-scenario.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { parseImport, readImportText } from '../../app/files/parse-import.ts';

const RUN: SharedRun = {
  scenario: killTheLeader,
  seed: 2,
  script: 'played',
  commands: [],
  momentUs: 30_000_000,
  engineVersion: null,
  traceHash: null,
  branch: null,
  look: {},
};
const read = (text: string): ReturnType<typeof parseImport> => parseImport(text, { withProducers: true });

describe('importing text into the page', () => {
  test('accepts a scenario file, a full URL, a bare link and tool output', () => {
    const link = encodeLink(RUN);
    if (!link.ok) throw new Error(link.reason);
    expect(read(scenarioText(scenarioOfRun(RUN)))).toEqual({
      ok: true,
      kind: 'scenario',
      run: { ...RUN, momentUs: 0 },
      notes: [],
    });
    expect(read(`  https://host.example/folder/?theme=dark${link.link}\n`)).toEqual({
      ok: true,
      kind: 'link',
      run: RUN,
      notes: [],
    });
    expect(read(link.link)).toMatchObject({ ok: true, kind: 'link' });
    expect(read('Topic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1')).toMatchObject({
      ok: true,
      kind: 'cluster',
      run: { momentUs: 22_000_000 },
    });
    expect(read('{"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1]}]}')).toMatchObject({
      ok: true,
      kind: 'cluster',
    });
  });

  test('reports the field, character or line of an error', () => {
    expect(read(scenarioText({ ...killTheLeader, seed: -1 }))).toMatchObject({
      ok: false,
      place: { kind: 'field', path: 'seed' },
    });
    expect(read('{"format": 1,\n]')).toMatchObject({ ok: false, reason: expect.stringMatching(/^line 2, column 1/) });
    expect(read('https://h.example/#/1/kill-the-leader?t=soon')).toMatchObject({
      ok: false,
      place: { kind: 'character', character: 41 },
    });
    expect(read('\nTopic: a Partition: 0')).toMatchObject({ ok: false, place: { kind: 'line', line: 2 } });
  });

  test('reads a file only if it is text', async () => {
    const file = (bytes: Uint8Array<ArrayBuffer>, size = bytes.length) => ({
      name: 'x',
      size,
      arrayBuffer: () => Promise.resolve(bytes.buffer),
    });
    expect(await readImportText(file(new TextEncoder().encode('Topic: a')))).toBe('Topic: a');
    expect(await readImportText(file(Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a)))).toBeNull();
    expect(await readImportText(file(Uint8Array.of(65), 10_000_000))).toBeNull();
  });
});
