import { expect, it } from 'vitest';
import { fromTaggedJson, toTaggedJson } from './tagged-json.ts';

const roundTrip = (value: unknown): unknown => fromTaggedJson(toTaggedJson(value));

it('preserves bytes, big integers, undefined and numbers that are not finite', () => {
  const bytes = Uint8Array.from({ length: 20_000 }, (_, i) => i);
  const value = {
    bytes,
    offset: 2n ** 62n,
    patch: [undefined],
    series: [1.5, NaN, Infinity, -Infinity, null],
    absent: undefined,
  };
  expect(roundTrip(value)).toStrictEqual(value);
  expect(roundTrip(Buffer.from([1, 2]))).toStrictEqual(Uint8Array.of(1, 2));
});

it('preserves objects whose keys look like a tag or a prototype', () => {
  const value: unknown = JSON.parse('{"configs":{"$":["bytes","AA=="]},"buffers":{"__proto__":{"$":1}}}');
  expect(JSON.stringify(roundTrip(value))).toBe(JSON.stringify(value));
});

it('rejects a Map instead of sending an empty object', () => {
  expect(() => toTaggedJson({ rows: new Map([[1, 2]]) })).toThrow('expected plain data, got a Map');
});
