import { posix, win32 } from 'node:path';
import * as fc from 'fast-check';
import { unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import type { Session } from '../../runtime/api/session.ts';
import { userText } from '../../testing/user-text.ts';
import { fileDownload, folderDownload } from './download.ts';

const FILES = [
  { path: 'orders-0/00000000000000000000.log', bytes: Uint8Array.from({ length: 300 }, (_, i) => i) },
  { path: 'orders-0/leader-epoch-checkpoint', bytes: new Uint8Array([48, 10]) },
];
const session = {
  readFiles: (host: string, prefix: string) =>
    Promise.resolve(host === 'b1' ? FILES.filter(({ path }) => path.startsWith(prefix)) : []),
} as unknown as Session;

describe('downloads', () => {
  test('returns a file unchanged, or null if it is missing', async () => {
    expect(await fileDownload(session, 'b1', 'orders-0/leader-epoch-checkpoint')).toEqual({
      name: 'leader-epoch-checkpoint',
      bytes: new Uint8Array([48, 10]),
    });
    expect(await fileDownload(session, 'b1', 'orders-0/leader')).toBeNull();
  });

  test('zips a folder without changing its bytes', async () => {
    const { name, bytes } = await folderDownload(session, 'b1', 'orders-0');
    expect([name, unzipSync(bytes)]).toEqual([
      'b1-orders-0.zip',
      Object.fromEntries(FILES.map((file) => [file.path, file.bytes])),
    ]);
  });
});

test('every entry of a zip stays inside the folder that it is extracted to, whatever log.dirs is', async () => {
  await fc.assert(
    fc.property(userText, async (dir) => {
      const files = FILES.map(({ path, bytes }) => ({ path: `${dir}/${path}`, bytes }));
      const disk = { readFiles: () => Promise.resolve(files) } as unknown as Session;
      const { name, bytes } = await folderDownload(disk, 'b1', `${dir}/orders-0`);
      const entries = unzipSync(bytes);
      expect(name).not.toMatch(/[/\\\p{Cc}]/u);
      expect(Object.values(entries)).toEqual(FILES.map((file) => file.bytes));
      for (const entry of Object.keys(entries)) {
        expect(posix.resolve('/target', entry)).toBe(`/target/${entry}`);
        expect(win32.resolve('D:/target', entry)).toBe(`D:/target/${entry}`.replaceAll('/', '\\'));
      }
    }),
    { seed: 33, numRuns: 200, examples: [['../../up'], ['/data']] },
  );
});
