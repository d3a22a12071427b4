import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { concatBytes, utf8Encode } from '../../../kernel/bytes.ts';
import { appendToFile, emptyTree, readFile, replaceFile, resizeFile, type FileTree } from '../../../kernel/files.ts';
import { arrayToList } from '../../../kernel/persistent-array.ts';
import { mapGet } from '../../../kernel/persistent-map.ts';
import type { TransactionBody, ZabTransaction } from '../../../protocol/zookeeper-types.ts';
import { adler32 } from './adler32.ts';
import { addText, CRC_START, finishCrc } from '../../../kernel/crc32.ts';
import { encodeLogEntry, encodeLogHeader, logPath, readLogFile, snapshotPath } from './log-file.ts';
import { prepareBody } from './prepare.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot-file.ts';
import { readStoredState } from './stored-state.ts';
import { writeResult } from './write-result.ts';
import { applyTransaction, emptyZnodeTree, statOf, type ZnodeTree } from './znode-tree.ts';

const SESSION = '0100018bcfe56800';
const EPOCH_1 = 4294967296;

function create(
  tree: ZnodeTree,
  path: string,
  kind: { ephemeral?: boolean; sequential?: boolean } = {},
): TransactionBody {
  return prepareBody(
    tree,
    {
      op: 'create',
      path,
      data: `data of ${path}`,
      ephemeral: kind.ephemeral ?? false,
      sequential: kind.sequential ?? false,
    },
    { sessionId: SESSION, zxid: 0, timeMs: 0 },
  );
}

/** Applies one transaction and returns the new tree and the transaction with its digest. */
function after(
  tree: ZnodeTree,
  count: number,
  body: TransactionBody,
): { readonly tree: ZnodeTree; readonly transaction: ZabTransaction } {
  const undigested = { zxid: EPOCH_1 + count, timeMs: 1_700_000_000_000 + count, sessionId: SESSION, xid: count, body };
  const next = applyTransaction(tree, undigested).tree;
  return { tree: next, transaction: { ...undigested, digest: next.digest } };
}

/** Builds `count` transactions as a leader would, with the tree after each. */
function history(count: number): { transactions: ZabTransaction[]; trees: ZnodeTree[]; tree: ZnodeTree } {
  const transactions: ZabTransaction[] = [];
  const trees: ZnodeTree[] = [];
  let tree = emptyZnodeTree();
  for (let i = 1; i <= count; i++) {
    const body =
      i === 1
        ? ({ type: 'createSession', timeoutMs: 18_000 } as const)
        : create(tree, i % 3 === 0 ? `/e${i}` : `/p${i}`, { ephemeral: i % 3 === 0 });
    const next = after(tree, i, body);
    ({ tree } = next);
    transactions.push(next.transaction);
    trees.push(tree);
  }
  return { transactions, trees, tree };
}

function withLog(files: FileTree, transactions: readonly ZabTransaction[]): FileTree {
  const path = logPath(transactions[0]?.zxid ?? 0);
  return transactions.reduce(
    (tree, one) => appendToFile(tree, path, encodeLogEntry(one)),
    replaceFile(files, path, encodeLogHeader()),
  );
}

function withSnapshot(files: FileTree, tree: ZnodeTree): FileTree {
  return replaceFile(files, snapshotPath(tree.lastZxid), encodeSnapshot(tree));
}

/**
 * Reads a file recorded from a real ZooKeeper 3.8 while a broker started, topics were created and deleted, and configs
 * changed.
 */
function recorded(name: string): Uint8Array {
  return new Uint8Array(readFileSync(new URL(`../../../../testing/goldens/zookeeper/${name}`, import.meta.url)));
}

test('a tree that missed any transactions applies the others, and its snapshot can be read back', async () => {
  const path = fc.constantFrom('/a', '/a/b', '/a/b/c', '/d');
  const body = fc.oneof(
    fc.record({
      type: fc.constant('create' as const),
      path,
      data: fc.constant(''),
      ephemeral: fc.boolean(),
      parentCVersion: fc.nat(9),
    }),
    fc.record({ type: fc.constant('setData' as const), path, data: fc.constant('new'), version: fc.nat(9) }),
    fc.record({ type: fc.constant('delete' as const), path }),
    fc.record({ type: fc.constant('closeSession' as const), paths: fc.array(path, { maxLength: 1 }) }),
  );
  await fc.assert(
    fc.property(fc.array(body, { minLength: 20 }), (bodies) => {
      let tree = emptyZnodeTree();
      for (const [i, one] of bodies.entries()) {
        ({ tree } = after(tree, i + 1, one));
        expect(decodeSnapshot(encodeSnapshot(tree), tree.lastZxid)?.digest).toBe(tree.digest);
        expect(one.type === 'closeSession' && tree.ephemerals.size > 0).toBe(false);
      }
    }),
  );
});

test('a server reports the error of a write that did not fit its tree', () => {
  const first = create(emptyZnodeTree(), '/a');
  const { tree } = after(emptyZnodeTree(), 1, first);
  const resultOf = (body: TransactionBody) => writeResult(after(tree, 2, body).tree, body);
  expect(resultOf(first)).toEqual({ error: 'NODEEXISTS' });
  const bodies = [create(tree, '/b'), { type: 'setData', path: '/c', data: '', version: 1 } as const];
  expect(resultOf({ type: 'multi', bodies })).toMatchObject({ error: 'NONODE', failedIndex: 1 });
});

describe('recorded files', () => {
  const snapshot = decodeSnapshot(recorded('snapshot.0'), 0);

  test('encodes the empty tree exactly like the recorded first snapshot', () => {
    expect(encodeSnapshot(emptyZnodeTree())).toEqual(recorded('snapshot.0'));
    expect(encodeSnapshot(snapshot as ZnodeTree)).toEqual(recorded('snapshot.0'));
  });

  test('decodes each recorded transaction, matches its digest and re-encodes it byte for byte', () => {
    const { entries, isDamaged } = readLogFile(recorded('log.1'));
    expect([entries.length, isDamaged]).toEqual([123, false]);
    let tree = snapshot as ZnodeTree;
    for (const { transaction } of entries) {
      ({ tree } = applyTransaction(tree, transaction));
      expect(transaction.digest ?? tree.digest, `after ${transaction.zxid}`).toBe(tree.digest);
    }
    expect(concatBytes([encodeLogHeader(), ...entries.map((entry) => encodeLogEntry(entry.transaction))])).toEqual(
      recorded('log.1'),
    );
  });

  test('recovers the tree of the last snapshot from the recorded log', () => {
    const bytes = recorded('log.1');
    const files = resizeFile(
      replaceFile(replaceFile(emptyTree(), snapshotPath(0), recorded('snapshot.0')), logPath(1), bytes),
      logPath(1),
      67_108_880,
    );
    const stored = readStoredState(files);
    const last = decodeSnapshot(recorded('snapshot.7b'), 0x7b) as ZnodeTree;
    expect(encodeSnapshot(stored?.tree as ZnodeTree)).toEqual(encodeSnapshot(last));
    // A restarted real server adds a second ACL for `/zookeeper/config`.
    expect(encodeSnapshot(last).length).toBe(recorded('snapshot.7b').length - 35);
  });
});

describe('files', () => {
  test('the checksums are Adler-32 and CRC-32', () => {
    expect(adler32(utf8Encode('Wikipedia'))).toBe(0x11e60398);
    expect(adler32(new Uint8Array(0))).toBe(1);
    expect(adler32(new Uint8Array(100_000).fill(255))).toBe(0x149a302c);
    expect(finishCrc(addText(CRC_START, '123456789'))).toBe(0xcbf43926);
    expect(finishCrc(addText(CRC_START, 'é€😀'))).toBe(0x84d8cda6);
  });

  test('reads a torn log up to its last complete entry and detects a changed byte', () => {
    const { transactions } = history(5);
    const parts = [encodeLogHeader(), ...transactions.map(encodeLogEntry)];
    const bytes = concatBytes(parts);
    const ends = parts.map((_, i) => parts.slice(0, i + 1).reduce((sum, part) => sum + part.length, 0)).slice(1);
    expect(readLogFile(bytes).entries.map((entry) => entry.transaction)).toEqual(transactions);
    for (let size = 0; size < bytes.length; size++) {
      const whole = ends.filter((end) => end <= size).length;
      expect(readLogFile(bytes.slice(0, size))).toMatchObject({ entries: { length: whole }, isDamaged: false });
      const flipped = bytes.slice();
      flipped[size] = (flipped[size] ?? 0) ^ 0x10;
      const read = readLogFile(flipped);
      // An oversized length looks like a torn tail, and the dbid is not checked.
      expect(read.entries.length === whole || (size >= 8 && size < 16)).toBe(true);
    }
    expect(readLogFile(concatBytes([bytes, new Uint8Array(5000)]))).toMatchObject({
      entries: { length: 5 },
      isDamaged: false,
    });
  });

  test('round-trips a snapshot and rejects one with a changed byte', async () => {
    const { tree } = history(12);
    const bytes = encodeSnapshot(tree);
    const read = decodeSnapshot(bytes, tree.lastZxid);
    expect(read).not.toBeNull();
    expect(encodeSnapshot(read as ZnodeTree)).toEqual(bytes);
    expect([read?.lastZxid, read?.digest]).toEqual([tree.lastZxid, tree.digest]);
    expect(mapGet((read as ZnodeTree).ephemerals, SESSION)?.toSorted()).toEqual(
      mapGet(tree.ephemerals, SESSION)?.toSorted(),
    );
    await fc.assert(
      fc.property(fc.nat(bytes.length - 1), fc.integer({ min: 1, max: 255 }), (place, flip) => {
        const damaged = bytes.slice();
        damaged[place] = (damaged[place] ?? 0) ^ flip;
        expect(decodeSnapshot(damaged, tree.lastZxid) === null).toBe(true);
      }),
    );
    for (let size = 0; size < bytes.length; size += 7) expect(decodeSnapshot(bytes.slice(0, size), 1)).toBeNull();
  });
});

describe('recovery at startup', () => {
  const { transactions, trees, tree } = history(9);
  const [first, rest] = [transactions.slice(0, 4), transactions.slice(4)];
  const middle = trees[3] as ZnodeTree;
  const firstPath = logPath(EPOCH_1 + 1);
  const oldFiles = withLog(withSnapshot(emptyTree(), emptyZnodeTree()), first);

  test('starts as a new server on an empty disk', () => {
    expect(readStoredState(emptyTree())).toMatchObject({
      acceptedEpoch: 0,
      currentEpoch: 0,
      log: { snapshotZxid: null, lastZxid: 0 },
    });
  });

  test("replays the logs after the newest snapshot and raises the epochs to the log's epoch", () => {
    const files = withSnapshot(withLog(oldFiles, rest), trees[5] as ZnodeTree);
    const stored = readStoredState(files);
    expect(encodeSnapshot(stored?.tree as ZnodeTree)).toEqual(encodeSnapshot(tree));
    expect(stored?.committed.lastZxid).toBe(EPOCH_1 + 6);
    expect(stored).toMatchObject({ acceptedEpoch: 1, currentEpoch: 1 });
    const ends = readLogFile(readFile(files, logPath(EPOCH_1 + 5)) ?? new Uint8Array(0)).entries.map(
      (entry) => entry.endBytes,
    );
    expect(stored?.log).toMatchObject({
      windowZxid: EPOCH_1 + 6,
      lastZxid: tree.lastZxid,
      flushedZxid: -1,
      files: [{ path: logPath(EPOCH_1 + 5), from: 0, fromBytes: ends[1] }],
      snapshotZxid: EPOCH_1 + 6,
    });
    expect(arrayToList(stored?.log.transactions as never).length).toBe(3);
  });

  test('falls back to the previous snapshot and both logs if a snapshot is corrupt', () => {
    const files = replaceFile(
      withLog(withSnapshot(oldFiles, middle), rest),
      snapshotPath(middle.lastZxid),
      new Uint8Array(50),
    );
    const stored = readStoredState(files);
    expect(encodeSnapshot(stored?.tree as ZnodeTree)).toEqual(encodeSnapshot(tree));
    expect(stored?.log).toMatchObject({
      windowZxid: 0,
      files: [
        { path: firstPath, from: 0 },
        { path: logPath(EPOCH_1 + 5), from: 4 },
      ],
    });
  });

  test('skips a torn tail and continues with the next file', () => {
    const whole = readFile(oldFiles, firstPath) ?? new Uint8Array(0);
    const torn = replaceFile(oldFiles, firstPath, whole.slice(0, whole.length - 1));
    expect(readStoredState(torn)?.log.lastZxid).toBe(EPOCH_1 + 3);
    const next = after(trees[2] as ZnodeTree, 4, create(trees[2] as ZnodeTree, '/other'));
    const gone = readStoredState(withLog(torn, [next.transaction]));
    expect(encodeSnapshot(gone?.tree as ZnodeTree)).toEqual(encodeSnapshot(next.tree));
  });

  test('fails on a corrupt log or a log without a snapshot', () => {
    expect(readStoredState(withLog(emptyTree(), first))).toBeNull();
    const rotten = (readFile(oldFiles, firstPath) ?? new Uint8Array(0)).slice();
    rotten[60] = (rotten[60] ?? 0) ^ 1;
    expect(readStoredState(replaceFile(oldFiles, firstPath, rotten))).toBeNull();
  });
});

describe('znodes', () => {
  test('numbers sequential names by children created, while cversion also counts deletions', () => {
    let tree = emptyZnodeTree();
    let count = 0;
    const does = (body: TransactionBody): string => {
      ({ tree } = after(tree, ++count, body));
      return body.type === 'create' || body.type === 'delete' ? body.path : body.type;
    };
    does(create(tree, '/p'));
    expect(does(create(tree, '/p/n-', { sequential: true }))).toBe('/p/n-0000000000');
    does({ type: 'delete', path: '/p/n-0000000000' });
    expect(does(create(tree, '/p/n-', { sequential: true }))).toBe('/p/n-0000000001');
    const parent = mapGet(tree.nodes, '/p');
    expect(parent === undefined ? null : statOf(parent)).toMatchObject({
      cversion: 3,
      numChildren: 1,
      version: 0,
      pzxid: EPOCH_1 + 4,
      czxid: EPOCH_1 + 1,
    });
    const root = mapGet(emptyZnodeTree().nodes, '/');
    expect(root === undefined ? null : statOf(root)).toMatchObject({ cversion: -1, numChildren: 1 });
  });

  test.each([
    ['a', 'BADARGUMENTS'],
    ['/a/', 'BADARGUMENTS'],
    ['//a', 'BADARGUMENTS'],
    ['/a/../b', 'BADARGUMENTS'],
    ['/a\0b', 'BADARGUMENTS'],
    ['/', 'NODEEXISTS'],
    ['/x/y', 'NONODE'],
    ['/zookeeper', 'NODEEXISTS'],
  ])('rejects creating %j with %s', (path, error) => {
    expect(create(emptyZnodeTree(), path)).toEqual({ type: 'error', error });
  });

  test('ZooKeeper’s own znodes cannot be deleted', () => {
    expect(
      prepareBody(
        emptyZnodeTree(),
        { op: 'delete', path: '/zookeeper/quota', version: -1 },
        { sessionId: SESSION, zxid: 1, timeMs: 0 },
      ),
    ).toEqual({
      type: 'error',
      error: 'BADARGUMENTS',
    });
  });
});
