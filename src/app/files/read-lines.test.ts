import { describe, expect, test } from 'vitest';
import type { InputFile } from './dropped-file.ts';
import { LINE_LIMITS, readLines, readTextFile } from './read-lines.ts';

function file(bytes: Uint8Array<ArrayBuffer>, size = bytes.length): InputFile {
  return { name: 'lines.txt', size, arrayBuffer: () => Promise.resolve(bytes.buffer) };
}

describe('lines to replay', () => {
  test('splits on any line ending and keeps empty lines, except after the final ending', () => {
    expect(readLines('one\r\ntwo\n\nfour\rfive\r\n')).toEqual({ ok: true, lines: ['one', 'two', '', 'four', 'five'] });
    expect(readLines('no end')).toEqual({ ok: true, lines: ['no end'] });
    expect(readLines('')).toEqual({ ok: true, lines: [] });
  });

  test('rejects too many lines or bytes', () => {
    expect(readLines('x\n'.repeat(LINE_LIMITS.count))).toMatchObject({ ok: true });
    expect(readLines('x\n'.repeat(LINE_LIMITS.count + 1))).toEqual({ ok: false, reason: 'tooMany' });
    expect(readLines('x'.repeat(LINE_LIMITS.bytes))).toMatchObject({ ok: true });
    expect(readLines('x'.repeat(LINE_LIMITS.bytes + 1))).toEqual({ ok: false, reason: 'tooLarge' });
    expect(readLines('물'.repeat(LINE_LIMITS.bytes / 2))).toEqual({ ok: false, reason: 'tooLarge' });
  });

  test('accepts a text file and rejects an oversized one without reading it', async () => {
    expect(await readTextFile(file(new TextEncoder().encode('\uFEFF물\r\n')))).toEqual({ ok: true, text: '물\r\n' });
    expect(await readTextFile(file(new Uint8Array([0x89, 0x50, 0x4e, 0x47])))).toEqual({
      ok: false,
      reason: 'notText',
    });
    expect(await readTextFile(file(new Uint8Array([65, 0, 66, 0])))).toEqual({ ok: false, reason: 'notText' });
    const unread = { name: 'a', size: LINE_LIMITS.bytes + 1, arrayBuffer: () => Promise.reject(new Error('was read')) };
    expect(await readTextFile(unread)).toEqual({ ok: false, reason: 'tooLarge' });
    expect(await readTextFile({ ...unread, size: 0 })).toEqual({ ok: false, reason: 'unreadable' });
  });
});
