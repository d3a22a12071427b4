import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { allocateFrom, ARENA_BYTES, newArena, utf8Decode, utf8Encode, utf8Length } from './bytes.ts';
import {
  appendToFile,
  truncatedFile,
  deleteFile,
  emptyTree,
  listPaths,
  namesInFolder,
  readFile,
  renameFile,
  replaceFile,
  resizeFile,
} from './files.ts';
import {
  arrayFrom,
  arrayGet,
  arrayPush,
  arraySet,
  arrayToList,
  arrayTruncate,
  emptyArray,
} from './persistent-array.ts';
import { emptyMap, mapDelete, mapEntries, mapForEach, mapGet, mapSet, type PersistentMap } from './persistent-map.ts';
import { changedKeys } from './map-changes.ts';
import { scaleDraw, drawAt, streamKey } from './random.ts';
import { unboxed } from './units.ts';

describe('random streams', () => {
  test('draw n depends only on the seed, owner, purpose and n', () => {
    const key = streamKey({ seed: 7, owner: 'b1', purpose: 'jitter' });
    const first = [0, 1, 2, 3].map((n) => drawAt(key, n));
    expect(
      [3, 2, 1, 0].map((n) => drawAt(streamKey({ seed: 7, owner: 'b1', purpose: 'jitter' }), n)).reverse(),
    ).toEqual(first);
    for (const other of [
      { seed: 8, owner: 'b1', purpose: 'jitter' },
      { seed: 7, owner: 'b2', purpose: 'jitter' },
      { seed: 7, owner: 'b1', purpose: 'loss' },
    ]) {
      expect(drawAt(streamKey(other), 0)).not.toBe(first[0]);
    }
  });

  test('draws are spread evenly over 16 buckets', () => {
    const key = streamKey({ seed: 1, owner: 'zk1', purpose: 'spread' });
    const buckets = Array.from({ length: 16 }, () => 0);
    for (let n = 0; n < 16_000; n++) {
      const bucket = scaleDraw(drawAt(key, n), 16);
      buckets[bucket] = (buckets[bucket] ?? 0) + 1;
    }
    for (const count of buckets) expect(count).toBeGreaterThan(850);
    for (const count of buckets) expect(count).toBeLessThan(1150);
  });
});

describe('persistent collections', () => {
  test('an array behaves like a list and never changes an earlier version', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(60), fc.integer()), { maxLength: 120 }), (operations) => {
        let array = emptyArray<number>();
        let model: number[] = [];
        const versions: { array: typeof array; model: number[] }[] = [];
        for (const [at, value] of operations) {
          if (at >= model.length) {
            array = arrayPush(array, value);
            model = [...model, value];
          } else if (value % 7 === 0) {
            array = arrayTruncate(array, at);
            model = model.slice(0, at);
          } else {
            array = arraySet(array, at, value);
            model = model.with(at, value);
          }
          versions.push({ array, model });
        }
        for (const version of versions) {
          expect(arrayToList(version.array)).toEqual(version.model);
          expect(arrayGet(version.array, version.model.length)).toBeUndefined();
        }
      }),
      { numRuns: 60 },
    );
    expect(arrayToList(arrayFrom([1, 2, 3]))).toEqual([1, 2, 3]);
  });

  test('an array of thousands of items supports push, bulk creation, set and truncate', () => {
    const numbers = Array.from({ length: 5000 }, (_, i) => i);
    let pushed = emptyArray<number>();
    for (const n of numbers) pushed = arrayPush(pushed, n);
    expect(arrayToList(pushed)).toEqual(numbers);
    expect(arrayFrom(numbers)).toEqual(pushed);
    for (const at of [0, 15, 16, 255, 256, 4095, 4096, 4999]) {
      const changed = arraySet(pushed, at, -1);
      expect(arrayGet(changed, at)).toBe(-1);
      expect(arrayGet(pushed, at)).toBe(at);
      const cut = arrayTruncate(pushed, at);
      expect(arrayToList(cut)).toEqual(numbers.slice(0, at));
      expect(arrayToList(arrayPush(cut, -2))).toEqual([...numbers.slice(0, at), -2]);
    }
  });

  test('changedKeys returns exactly the keys that differ between two maps of any size', async () => {
    const operation = fc.tuple(fc.nat(70), fc.option(fc.nat(3)));
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 60 }), fc.array(operation, { maxLength: 60 }), (first, second) => {
        const play = (map: PersistentMap<number>, operations: typeof first): PersistentMap<number> =>
          operations.reduce(
            (now, [key, value]) => (value === null ? mapDelete(now, `k${key}`) : mapSet(now, `k${key}`, value)),
            map,
          );
        const before = play(emptyMap(), first);
        const after = play(before, second);
        const keys = Array.from({ length: 71 }, (_, i) => `k${i}`);
        expect(changedKeys(before, after).toSorted()).toEqual(
          keys.filter((key) => mapGet(before, key) !== mapGet(after, key)).toSorted(),
        );
        expect(changedKeys(before, before)).toEqual([]);
      }),
      { numRuns: 200 },
    );
  });

  test('a map behaves like a dictionary, in order of its keys, and never changes an earlier version', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.string({ maxLength: 3 }), fc.integer(), fc.boolean()), { maxLength: 150 }),
        (operations) => {
          let map: PersistentMap<number> = emptyMap();
          let model = new Map<string, number>();
          const versions: [PersistentMap<number>, Map<string, number>][] = [];
          for (const [key, value, remove] of operations) {
            model = new Map(model);
            if (remove) model.delete(key);
            else model.set(key, value);
            map = remove ? mapDelete(map, key) : mapSet(map, key, value);
            versions.push([map, model]);
          }
          for (const [version, expected] of versions) {
            expect(version.size).toBe(expected.size);
            const sorted = [...expected.entries()].sort((a, b) => (a[0] < b[0] ? -1 : 1));
            expect(mapEntries(version)).toEqual(sorted);
            const visited: [string, unknown][] = [];
            mapForEach(version, (value, key) => visited.push([key, value]));
            expect(visited).toEqual(sorted);
            for (const [key, value] of expected) expect(mapGet(version, key)).toBe(value);
          }
        },
      ),
      { numRuns: 60 },
    );
  });
});

describe('bytes', () => {
  test('an arena allocates zeroed, disjoint regions and starts a new buffer when full', () => {
    const arena = newArena();
    const regions = [
      allocateFrom(arena, 100),
      allocateFrom(arena, 200),
      allocateFrom(arena, ARENA_BYTES),
      allocateFrom(arena, 16_000),
    ];
    regions.forEach((region, i) => region.fill(i + 1));
    regions.forEach((region, i) => expect(region.every((byte) => byte === i + 1)).toBe(true));
    expect(allocateFrom(arena, 16_384).length).toBe(16_384);
    for (let i = 0; i < 10; i++) expect(allocateFrom(arena, 16_000).every((byte) => byte === 0)).toBe(true);
  });

  test("UTF-8 encoding and decoding match the platform's", async () => {
    const encoder = new TextEncoder();
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme', maxLength: 40 }), (text) => {
        expect(utf8Encode(text)).toEqual(encoder.encode(text));
        expect(utf8Length(text)).toBe(encoder.encode(text).length);
        expect(utf8Decode(utf8Encode(text))).toBe(text);
      }),
    );
    expect(utf8Decode(Uint8Array.of(0xff, 0x41, 0xe2, 0x82))).toBe('\ufffdA\ufffd\ufffd');
    expect(utf8Encode('\ud800')).toEqual(encoder.encode('\ufffd'));
    await fc.assert(fc.property(fc.uint8Array({ maxLength: 20 }), (bytes) => typeof utf8Decode(bytes) === 'string'));
  });
});

describe('files', () => {
  test("lists a folder's direct children in sorted order", () => {
    const one = new Uint8Array([1]);
    const before = ['d/orders-0/b', 'd/orders-0/a', 'd/orders-01/c', 'top'].reduce(
      (tree, path) => replaceFile(tree, path, one),
      emptyTree(),
    );
    expect(namesInFolder(before, 'd/orders-0')).toEqual(['a', 'b']);
    expect(namesInFolder(before, 'd')).toEqual([]);
    expect(namesInFolder(deleteFile(before, 'd/orders-0/a'), 'd/orders-0')).toEqual(['b']);
    expect(namesInFolder(before, 'd/orders-0')).toEqual(['a', 'b']);
  });

  const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);

  test('appends at the end of the data, even in a preallocated file', () => {
    let tree = resizeFile(emptyTree(), 'orders-0/0.index', 100);
    tree = appendToFile(tree, 'orders-0/0.index', bytes(1, 2));
    tree = appendToFile(tree, 'orders-0/0.index', bytes(3));
    expect(readFile(tree, 'orders-0/0.index')).toEqual(bytes(1, 2, 3));
    expect(mapGet(tree, 'orders-0/0.index')?.sizeBytes).toBe(100);
    const trimmed = resizeFile(tree, 'orders-0/0.index', 3);
    expect(readFile(resizeFile(trimmed, 'orders-0/0.index', 2), 'orders-0/0.index')).toEqual(bytes(1, 2));
  });

  test('renames, replaces and deletes without changing earlier trees', () => {
    const before = appendToFile(emptyTree(), 'a.tmp', bytes(1));
    const after = renameFile(before, 'a.tmp', 'a');
    expect(listPaths(before)).toEqual(['a.tmp']);
    expect(listPaths(after)).toEqual(['a']);
    expect(readFile(replaceFile(after, 'a', bytes(9)), 'a')).toEqual(bytes(9));
    expect(readFile(deleteFile(after, 'a'), 'a')).toBeNull();
    expect(readFile(after, 'missing')).toBeNull();
  });

  test('truncates a file across extents', () => {
    let tree = appendToFile(emptyTree(), 'f', bytes(1, 2, 3));
    tree = appendToFile(tree, 'f', bytes(4, 5));
    const file = mapGet(tree, 'f');
    expect(file && truncatedFile(file, 4).dataEnd).toBe(4);
    expect(readFile(resizeFile(tree, 'f', 4), 'f')).toEqual(bytes(1, 2, 3, 4));
  });
});

test('unboxed preserves the value of any number', () => {
  const numbers = [
    0,
    -1,
    600_000_000,
    2 ** 31 - 1,
    2 ** 31,
    -(2 ** 31) - 1,
    2 ** 32 + 5,
    2 ** 53 - 1,
    0.5,
    Infinity,
    Number.NaN,
  ];
  expect(numbers.map(unboxed)).toEqual(numbers);
});
