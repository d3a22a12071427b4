import { describe, expect, test } from 'vitest';
import { appendToFile, emptyTree, resizeFile } from '../../engine/kernel/files.ts';
import { mapDelete, mapGet, mapSet } from '../../engine/kernel/persistent-map.ts';
import { emptyDisk } from '../../engine/machine/disk-state.ts';
import { fileStatus } from '../../engine/machine/disk-view.ts';
import { utf8Encode } from '../../engine/kernel/bytes.ts';
import { buildBatch } from '../../engine/protocol/record-batch.ts';
import { cutPart, filesSignature, PART_BYTES, type FilesView } from './files-view.ts';

function log(batchCount: number, valueBytes: number): Uint8Array {
  const value = utf8Encode('x'.repeat(valueBytes));
  const batches = Array.from({ length: batchCount }, (_, i) =>
    buildBatch(
      [{ timestamp: 1, key: null, value, headers: [] }],
      { baseOffset: i },
      (sizeBytes) => new Uint8Array(sizeBytes),
    ),
  );
  const whole = new Uint8Array(batches.reduce((sum, batch) => sum + batch.length, 0));
  let at = 0;
  for (const batch of batches) {
    whole.set(batch, at);
    at += batch.length;
  }
  return whole;
}

function partsOf(path: string, whole: Uint8Array): { readonly starts: number[]; readonly joined: number[] } {
  const starts: number[] = [];
  const joined: number[] = [];
  for (let from: number | null = 0; from !== null;) {
    const part = cutPart(path, whole, from);
    starts.push(part.from);
    for (const byte of part.bytes) joined.push(byte);
    expect(cutPart(path, whole, part.from).previous ?? null).toBe(starts[starts.length - 2] ?? null);
    from = part.next;
  }
  return { starts, joined };
}

describe('splitting a file into parts', () => {
  test('splits a .log at batch boundaries without losing bytes, even with a torn tail or oversized batches', () => {
    const whole = log(40, 5000);
    const { starts, joined } = partsOf('orders-0/00000000000000000000.log', whole);
    expect(joined).toEqual([...whole]);
    const batch = whole.length / 40;
    expect(starts.length).toBeGreaterThan(2);
    for (const start of starts) expect(start % batch).toBe(0);
    const torn = whole.slice(0, whole.length - 10);
    expect(partsOf('x.log', torn).joined).toEqual([...torn]);
    const large = log(3, PART_BYTES + 1);
    expect(partsOf('x.log.deleted', large).starts).toEqual([0, large.length / 3, (large.length / 3) * 2]);
    expect(partsOf('x.log', new Uint8Array(PART_BYTES * 2 + 5)).starts.length).toBe(3);
  });

  test('splits indexes at entry boundaries and does not split snapshots or checkpoints', () => {
    const whole = new Uint8Array(PART_BYTES * 2 + 1).fill(1);
    for (const [name, entryBytes] of [['x.timeindex', 12] as const, ['x.txnindex', 34] as const]) {
      const { starts, joined } = partsOf(name, whole);
      expect(starts.map((start) => start % entryBytes)).toEqual(starts.map(() => 0));
      expect([starts.length, joined.length]).toEqual([3, whole.length]);
    }
    for (const name of ['1.snapshot', 'replication-offset-checkpoint', 'meta.properties'])
      expect(partsOf(name, whole).starts).toEqual([0]);
  });

  test('splits other files into equal parts, and returns the last part for a position past the end', () => {
    const whole = new Uint8Array(PART_BYTES * 2 + 1);
    expect(partsOf('x.index', whole).starts).toEqual([0, PART_BYTES, PART_BYTES * 2]);
    expect(cutPart('x.index', whole, 1e9).from).toBe(PART_BYTES * 2);
    expect(cutPart('x.index', new Uint8Array(), 0)).toEqual({
      from: 0,
      bytes: new Uint8Array(),
      previous: null,
      next: null,
    });
  });
});

describe('file status', () => {
  test('reports exactly how many bytes are on the device, and which changes are not flushed', () => {
    const first = appendToFile(emptyTree(), 'a', new Uint8Array(5000));
    const disk = emptyDisk(first);
    expect(fileStatus(disk, 'a')).toMatchObject({
      dataEnd: 5000,
      onDeviceUpTo: 5000,
      journalOnly: false,
      dirtySinceUs: null,
    });
    const grown = {
      ...disk,
      cache: appendToFile(first, 'a', new Uint8Array(4000)),
      dirtySinceUs: mapSet(disk.dirtySinceUs, 'a', 7),
    };
    const status = fileStatus(grown, 'a');
    expect(status).toMatchObject({ dataEnd: 9000, onDeviceUpTo: 5000, journalOnly: true, dirtySinceUs: 7 });
    expect(fileStatus({ ...disk, device: mapDelete(disk.device, 'a') }, 'a')).toMatchObject({
      onDeviceUpTo: 0,
      journalOnly: true,
    });
    const other = mapGet(first, 'a');
    if (other === undefined) throw new Error('a file expected');
    expect(fileStatus({ ...disk, cache: mapSet(first, 'a', { ...other, generation: 9 }) }, 'a')?.onDeviceUpTo).toBe(0);
    expect(fileStatus({ ...disk, cache: resizeFile(first, 'a', 10_000) }, 'a')).toMatchObject({
      sizeBytes: 10_000,
      dataEnd: 5000,
      onDeviceUpTo: 5000,
      journalOnly: true,
    });
    expect(fileStatus(disk, 'b')).toBeNull();
  });

  test('changes the signature for every visible difference', () => {
    const file = {
      path: 'a',
      sizeBytes: 1,
      dataEnd: 1,
      onDeviceUpTo: 0,
      journalOnly: true,
      dirtySinceUs: 3,
      flushing: false,
      coldPages: [],
      version: '1.1.1',
    };
    const view: FilesView = {
      host: 'b1',
      files: [file],
      chosen: { path: 'a', from: 0, bytes: new Uint8Array(1), previous: null, next: null, version: '1.1.1' },
    };
    const others: FilesView[] = [
      { ...view, host: 'b2' },
      { ...view, files: [{ ...file, onDeviceUpTo: 1 }] },
      { ...view, files: [{ ...file, flushing: true }] },
      { ...view, files: [{ ...file, dirtySinceUs: null }] },
      { ...view, files: [{ ...file, coldPages: [{ from: 0, to: 2 }] }] },
      { ...view, files: [] },
      { ...view, chosen: null },
    ];
    for (const other of others) expect(filesSignature(other)).not.toBe(filesSignature(view));
    expect(filesSignature({ ...view, files: [{ ...file }] })).toBe(filesSignature(view));
  });
});
