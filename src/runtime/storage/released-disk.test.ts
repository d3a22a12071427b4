import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { restoreReleasedDatabases } from '../../testing/released/released-storage.test-support.ts';
import { openIndexedDbDisk } from './indexed-db-disk.ts';

test('a disk written by release c74dcc64 loads with its contents and preallocated sizes', async () => {
  await restoreReleasedDatabases('c74dcc64');
  const opened = await openIndexedDbDisk('highwater-run-1-b1');
  if (!opened.ok) throw new Error(opened.problem.message);
  const { files } = await opened.store.load();
  const sizes = Object.fromEntries(files.map(({ path, sizeBytes }) => [path, sizeBytes]));
  expect(files).toHaveLength(11);
  expect(sizes).toMatchObject({ '.lock': 0, 'orders-0/00000000000000000000.index': 10_485_760, 'meta.properties': 88 });
});
