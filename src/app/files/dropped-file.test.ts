import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { MAX_DROPPED_BYTES, readDroppedFile, type InputFile } from './dropped-file.ts';

const golden = (path: string): Uint8Array =>
  new Uint8Array(readFileSync(new URL(`../../testing/goldens/segments/${path}`, import.meta.url)));

function given(name: string, bytes: Uint8Array): InputFile {
  return { name, size: bytes.length, arrayBuffer: () => Promise.resolve(Uint8Array.from(bytes).buffer) };
}

describe('dropped files', () => {
  const log = golden('g-zstd-0/00000000000000000000.log');

  test('recognises a file by name, or as a log if it starts with a valid batch', async () => {
    expect(await readDroppedFile(given('00000000000000000000.log', log))).toMatchObject({
      ok: true,
      file: { name: '00000000000000000000.log' },
    });
    expect(await readDroppedFile(given('segment-from-prod', log))).toMatchObject({
      ok: true,
      file: { name: 'segment-from-prod.log' },
    });
    expect(await readDroppedFile(given('00000000000000000000.log', new Uint8Array()))).toMatchObject({ ok: true });
  });

  test('rejects a non-Kafka file, even with a .log name', async () => {
    const text = new TextEncoder().encode(
      '2023-11-14 22:13:20 INFO this is a log, but not of that kind, and long enough for a header',
    );
    expect(await readDroppedFile(given('server.log', text))).toMatchObject({ ok: false, reason: 'notKafka' });
    expect(await readDroppedFile(given('holiday.png', text))).toMatchObject({ ok: false, reason: 'notKafka' });
    expect(
      await readDroppedFile(
        given(
          'flipped',
          log.map((byte, i) => (i === 100 ? byte ^ 1 : byte)),
        ),
      ),
    ).toMatchObject({ ok: false, reason: 'notKafka' });
  });

  test('rejects a file over 100 MB without reading it, and an unreadable folder', async () => {
    let wasRead = false;
    const arrayBuffer = (): Promise<ArrayBuffer> => {
      wasRead = true;
      return Promise.reject(new Error('a folder'));
    };
    expect(await readDroppedFile({ name: 'big.log', size: MAX_DROPPED_BYTES + 1, arrayBuffer })).toMatchObject({
      ok: false,
      reason: 'tooLarge',
    });
    expect(wasRead).toBe(false);
    expect(await readDroppedFile({ name: 'folder', size: 4096, arrayBuffer })).toMatchObject({
      ok: false,
      reason: 'unreadable',
    });
  });
});
