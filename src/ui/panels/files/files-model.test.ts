import { describe, expect, test } from 'vitest';
import { readFileSync } from 'node:fs';
import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import { codecs } from '../../../runtime/compression/loaded-codecs.ts';
import { decodeFile } from '../../../projection/files/decode-file.ts';
import { firstFile, treeRows } from './file-tree.ts';
import { pageState } from './pages.ts';
import { pathToByte, spanRows } from './span-rows.ts';

function status(path: string, dataEnd: number, onDeviceUpTo = dataEnd, fields: Partial<FileStatus> = {}): FileStatus {
  return {
    path,
    sizeBytes: dataEnd,
    dataEnd,
    onDeviceUpTo,
    journalOnly: false,
    dirtySinceUs: null,
    flushing: false,
    coldPages: [],
    version: '1',
    ...fields,
  };
}

const DISK = [
  status('meta.properties', 80),
  status('orders-0/0.log', 900, 300),
  status('orders-0/9.log', 0),
  status('orders-10/0.log', 5),
  status('orders-9/0.log', 5),
];

describe('file tree', () => {
  test('lists folders in numeric order with their unflushed bytes, then loose files', () => {
    const rows = treeRows(DISK, (folder) => folder !== 'orders-10');
    expect(rows.map((row) => `${'-'.repeat(row.level)}${row.name} ${row.dataBytes} ${row.unwrittenBytes}`)).toEqual([
      '-orders-0 900 600',
      '--0.log 900 600',
      '--9.log 0 0',
      '-orders-9 5 0',
      '--0.log 5 0',
      '-orders-10 5 0',
      '-meta.properties 80 0',
    ]);
  });

  test('opens the newest segment of the focused partition', () => {
    expect([firstFile(DISK, 'orders-0'), firstFile(DISK, 'gone-0'), firstFile([], null)]).toEqual([
      'orders-0/9.log',
      'orders-0/0.log',
      null,
    ]);
  });
});

describe('pages', () => {
  test('classifies pages as clean, dirty or cold, with a partly flushed page as dirty', () => {
    const file = status('a.log', 4096 * 4 + 1, 4096 + 7, { coldPages: [{ from: 0, to: 1 }] });
    expect([0, 1, 2, 4].map((page) => pageState(file, page))).toEqual(['cold', 'dirty', 'dirty', 'dirty']);
  });
});

describe('mapping bytes to fields', () => {
  const bytes = new Uint8Array(
    readFileSync(new URL('../../../testing/goldens/segments/g-none-0/00000000000000000000.log', import.meta.url)),
  );
  const { spans } = decodeFile('00000000000000000000.log', bytes, codecs);

  test("finds each byte's field and the rows that must be expanded to show it", () => {
    const second = spans[1];
    if (second === undefined) throw new Error('a second batch expected');
    expect(pathToByte(spans, second.from + 17).map(({ span }) => span.field)).toEqual(['batch', 'crc']);
    const inRecord = pathToByte(spans, second.from + 61);
    expect(inRecord.map(({ span }) => span.field)).toEqual(['batch', 'record', 'recordLength']);
    const rows = spanRows(spans, new Set(inRecord.map(({ key }) => key)));
    const deepest = inRecord.at(-1);
    expect(rows.filter((row) => row.key === deepest?.key)).toHaveLength(1);
    expect(rows.length).toBeGreaterThan(spanRows(spans, new Set()).length);
  });

  test('finds no field past the end or in an empty file', () => {
    expect(pathToByte(spans, bytes.length)).toEqual([]);
    expect(pathToByte([], 0)).toEqual([]);
  });

  test('highlights compressed records as one range', () => {
    const compressed = new Uint8Array(
      readFileSync(new URL('../../../testing/goldens/segments/g-lz4-0/00000000000000000000.log', import.meta.url)),
    );
    const decoded = decodeFile('00000000000000000000.log', compressed, codecs);
    const path = pathToByte(decoded.spans, 80);
    expect(path.at(-1)?.span).toMatchObject({ field: 'records', kind: 'compressed', from: 61 });
    expect(path.at(-1)?.span.children.length).toBeGreaterThan(0);
  });
});
