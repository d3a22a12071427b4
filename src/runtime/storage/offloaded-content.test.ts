import 'fake-indexeddb/auto';
import { describe, expect, test } from 'vitest';
import { appendToFile, emptyTree, readFile, resizeFile } from '../../engine/kernel/files.ts';
import { mapGet, mapKeys } from '../../engine/kernel/persistent-map.ts';
import { newMachine } from '../../engine/machine/machine.ts';
import { openDiskWriter, reopenDevice } from './disk-writer.ts';
import { withContent, withoutContent } from './offloaded-content.ts';

const files = resizeFile(
  appendToFile(appendToFile(emptyTree(), 'log', Uint8Array.of(1, 2)), 'log', Uint8Array.of(3)),
  'index',
  10_485_760,
);
const left = { ...newMachine(files).disk, flushSequence: 7 };

describe('the disk of a powered-off machine', () => {
  test('restores its content from the database on the next boot', async () => {
    await (await openDiskWriter({ kind: 'indexeddb', database: 'dark' }, { files, flushSequence: 7, atUs: 5 })).close();
    const { disk, hashes } = withoutContent(left);
    expect(readFile(disk.device, 'log')).toHaveLength(0);
    const { kept: retained, image } = await reopenDevice('dark');
    const booted = withContent(disk, hashes, image);
    await retained.close();
    expect(mapKeys(booted.cache)).toEqual(['index', 'log']);
    expect(readFile(booted.cache, 'log')).toEqual(Uint8Array.of(1, 2, 3));
    expect(mapGet(booted.device, 'index')).toMatchObject({ sizeBytes: 10_485_760, dataEnd: 0 });
    expect(booted.recentDevices).toEqual([{ flushSequence: 7, step: 0, atUs: 0, device: booted.device }]);
  });

  test('rejects different content and names the difference', () => {
    const { disk, hashes } = withoutContent(left);
    const index = { path: 'index', bytes: new Uint8Array(0), sizeBytes: 10_485_760 };
    const image = (bytes: Uint8Array, flushSequence = 7) => ({
      files: [index, { path: 'log', bytes, sizeBytes: bytes.length }],
      flushSequence,
      atUs: 5,
    });
    expect(() => withContent(disk, hashes, image(Uint8Array.of(1, 2, 4)))).toThrow('the content of log differs');
    expect(() => withContent(disk, hashes, image(Uint8Array.of(1, 2)))).toThrow('the content of log differs');
    expect(() => withContent(disk, hashes, image(Uint8Array.of(1, 2, 3), 6))).toThrow('flush 6');
    expect(() => withContent(disk, hashes, { files: [index], flushSequence: 7, atUs: 5 })).toThrow('1 files');
  });
});
