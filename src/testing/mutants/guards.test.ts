import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { drawGuards, guardsIn, withSwitches } from './guards.ts';

const SOURCE = `function accept(epoch) {
  if (epoch === null || epoch < 3 || epoch > 5) return false;
  if (epoch === 4) epoch++;
  return true;
}
[2, 4, 6].map(accept).join();`;
const GUARDS = guardsIn('a.ts', SOURCE);

test('finds each alternative of an early exit, apart from tests for a missing value', () => {
  expect(GUARDS.map(({ condition }) => condition)).toEqual(['epoch < 3', 'epoch > 5']);
});

test('a switch disables only its own guard', () => {
  const guardFires = (id: string): boolean => id !== GUARDS[0]?.id;
  expect(runInNewContext(withSwitches(SOURCE, GUARDS), { guardFires })).toBe('true,true,false');
});

test('draws have no guard in common', () => {
  expect(new Set([1, 2].flatMap((draw) => drawGuards(GUARDS, { draw, count: 1 })))).toEqual(new Set(GUARDS));
});
