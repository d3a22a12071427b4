import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PackedList } from './packed-list.ts';

const place = fc.nat(30);
const change = fc.oneof(
  fc.record({ kind: fc.constant('push' as const), rises: fc.array(fc.nat(2), { maxLength: 12 }) }),
  fc.record({ kind: fc.constant('pack' as const) }),
  fc.record({ kind: fc.constantFrom('drop' as const, 'prefix' as const), count: fc.nat(14) }),
);

test('behaves like an array under any sequence of push, pack, drop and prefix', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(change, place, place), { maxLength: 40, size: 'max' }), (changes) => {
      let list = new PackedList<number>(4);
      let model: number[] = [];
      const left: (readonly [PackedList<number>, number[]])[] = [];
      for (const [one, from, to] of changes) {
        if (one.kind === 'push') {
          for (const rise of one.rises) list.push(model[model.push((model.at(-1) ?? 0) + rise) - 1] ?? 0);
        } else if (one.kind === 'pack') list.pack();
        else if (one.kind === 'drop') {
          list.drop(one.count);
          model.splice(0, one.count);
        } else {
          left.push([list, model]);
          [list, model] = [list.prefix(one.count), model.slice(0, one.count)];
        }
        expect([list.length, list.slice(), list.slice(from, to), list.at(from)]).toEqual([
          model.length,
          model,
          model.slice(from, to),
          model[from],
        ]);
        expect(list.countBelow(Number, from)).toBe(model.filter((item) => item < from).length);
      }
      for (const [other, items] of left) expect(other.slice()).toEqual(items);
    }),
    { numRuns: 300 },
  );
});

test('leaves less than one block unpacked after packing', () => {
  const list = new PackedList(4, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
  expect([list.pack(), list.pack(), list.pack(), list.looseCount]).toEqual([true, true, false, 1]);
});
